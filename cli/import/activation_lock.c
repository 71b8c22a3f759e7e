/* Reports activation locks. No event has a field for them, so they are kept as local notes. */
#include "cli/import/activation_lock.h"

#include <string.h>

#include "cli/home/remarks.h"
#include "cli/output/clock.h"
#include "cli/output/lang.h"
#include "cli/output/text.h"
#include "cli/output/wrap.h"

static void note_lock(const struct context *c, const struct found_device *d)
{
	const char *text = _(
		"Activation lock is enabled. The device cannot be reused until its donor "
		"removes it from their Apple account.");
	struct ident id = ident_of(TRAC__IDENTIFIER_KIND__SERIAL, d->serial, d->maker);
	struct remark note = { .ident = id.value, .text = (char *)text };
	const int64_t now_ms = clock_now_ms();
	char now[30], words[FAULT_TEXT_MAX];
	struct remarks all;
	struct fault f;
	civil_format(now_ms, clock_zone(now_ms), now);
	memcpy(note.day, now, sizeof note.day - 1);
	if (!c->json && !c->quiet)
		wrap_format(c->err, "%s%s%s\n", safe(d->serial), _(": "), text);
	remarks_open(&all, c->home);
	if (remarks_add(&all, &note, 1, &f) < 0)
		wrap_format(c->err, "%s\n", safe_sentence(lang_fault(&f, words)));
	remarks_close(&all);
}

void activation_locks_note(const struct import *i)
{
	for (unsigned k = 0; k < i->files.count; k++) {
		const struct import_file *file = &i->files.at[k];
		/* A file that was imported before must not restore a note that a person removed. */
		if (file->state == FILE_RECORDED && file->found.device.is_locked
		    && file->found.device.serial[0])
			note_lock(i->c, &file->found.device);
	}
}
