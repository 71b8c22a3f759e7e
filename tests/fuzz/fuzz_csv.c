/* Fuzz target for lists: titles, rows and cells of a CSV file, in any character set. */
#include <unistd.h>

#include "cli/workshop/files/list.h"
#include "tests/fuzz/fuzz.h"

/* Reads all rows; those that are good have clean names and values. */
static void read_rows(struct list *l, struct fault *f)
{
	int got;
	unsigned rows = 0;
	do {
		struct fields row = { .count = 0 };
		got = list_next(l, &row, f);
		REQUIRE(got >= 0 || (f->code != FAULT_NONE && f->text[0]));
		for (unsigned i = 0; i < row.count; i++) {
			REQUIRE(is_field(row.at[i].name));
			REQUIRE(text_is_clean(row.at[i].value, strlen(row.at[i].value)));
		}
		rows += got != 0;
		fields_clear(&row);
	} while (got > 0 || (got < 0 && f->code == FAULT_INPUT));
	REQUIRE(l->rows == rows);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct map nothing = { .accepts_any_table = true };
	static struct list l;
	struct fault f = { .code = FAULT_NONE };
	char path[] = "/tmp/trac-fuzz-XXXXXX";
	const int fd = mkstemp(path);
	REQUIRE(fd >= 0 && write(fd, data, size) == (ssize_t)size);
	close(fd);
	if (list_open(&l, path, NULL, &nothing, &f) == 0) {
		read_rows(&l, &f);
		REQUIRE(list_again(&l, &f) == 0);
		read_rows(&l, &f);
	} else {
		REQUIRE(f.code != FAULT_NONE && f.text[0]);
	}
	list_close(&l);
	unlink(path);
	return 0;
}
