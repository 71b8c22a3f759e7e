/* Reports activation locks. No event has a field for them, so they are kept as local notes. */
#include "cli/import/activation_lock.h"

#include <string.h>

#include "cli/home/remarks.h"
#include "cli/output/clock.h"
#include "cli/output/lang.h"
#include "cli/output/text.h"
#include "cli/output/wrap.h"
#include "store/private/saved_answers.h"

/* Adds the note once for each report, so that importing the report again completes an interrupted
 * import, but does not restore a note that a person removed. Returns 1 if the note is new. */
static int add_note_once(struct private_db *db, const char *home, const struct import_file *file,
			 const char *text, struct fault *f)
{
	const struct found_device *d = &file->found.device;
	struct ident id = ident_of(TRAC__IDENTIFIER_KIND__SERIAL, d->serial, d->maker);
	struct remark note = { .ident = id.value, .text = (char *)text };
	const int64_t now_ms = clock_now_ms();
	char now[30], key[2 * HASH_SIZE + 1];
	struct buffer mark;
	civil_format(now_ms, clock_zone(now_ms), now);
	memcpy(note.day, now, sizeof note.day - 1);
	hex_write(key, file->hash.b, HASH_SIZE);
	buffer_init(&mark, TEXT_MAX);
	const int rc = saved_answers_get(db, SAVED_ACTIVATION_LOCK, key, &mark, f);
	const bool is_noted = mark.used > 0;
	buffer_clear(&mark);
	if (rc < 0 || is_noted)
		return rc;
	if (remarks_add(home, &note, 1, f) < 0)
		return -1;
	return saved_answers_set(db, SAVED_ACTIVATION_LOCK, key, "noted", f) < 0 ? -1 : 1;
}

static int note_lock(const struct context *c, const struct import_file *file, struct fault *f)
{
	const char *text = _(
		"Activation lock is enabled. The device cannot be reused until its donor "
		"removes it from their Apple account.");
	struct private_db *db = private_open(c->home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(db, add_note_once(db, c->home, file, text, f), f);
	private_close(db);
	if (rc > 0 && !c->json && !c->quiet)
		wrap_format(c->err, "%s%s%s\n", safe(file->found.device.serial), _(": "), text);
	return rc;
}

int activation_locks_note(const struct import *i, struct fault *f)
{
	for (unsigned k = 0; k < i->files.count; k++) {
		const struct import_file *file = &i->files.at[k];
		const struct found_device *d = &file->found.device;
		const bool is_recorded = file->state == FILE_RECORDED || file->state == FILE_KNOWN;
		if (is_recorded && d->is_locked && d->serial[0] && note_lock(i->c, file, f) < 0)
			return -1;
	}
	return 0;
}
