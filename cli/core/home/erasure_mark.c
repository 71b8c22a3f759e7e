/* Writes and reads the file by which running programs learn that a name was erased. */
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "daemon/common/random.h"

void home_note_erasure(const char *home)
{
	char path[PATH_MAX], mark[ERASURE_MARK_SIZE];
	uint8_t random[ERASURE_MARK_SIZE / 2];
	struct fault ignored; /* The name is erased all the same. */
	random_bytes(random, sizeof random);
	hex_write(mark, random, sizeof random);
	if (home_path(home, ERASURE_MARK, path))
		file_write(path, (struct span){ (const uint8_t *)mark, strlen(mark) }, 0660,
			   FILE_REPLACE, &ignored);
}

void home_read_erasure(const char *directory, const char *name, char out[ERASURE_MARK_SIZE])
{
	char path[PATH_MAX];
	struct buffer text = { .max = ERASURE_MARK_SIZE };
	struct fault ignored;
	const bool is_read = home_path(directory, name, path)
			     && file_read(path, &text, &ignored) == 0;
	snprintf(out, ERASURE_MARK_SIZE, "%.*s", is_read ? (int)text.used : 0,
		 text.data ? (const char *)text.data : "");
	buffer_clear(&text);
}
