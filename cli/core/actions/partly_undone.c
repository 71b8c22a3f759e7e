/* Counts the devices for which an action was undone. */
#include "cli/core/actions/partly_undone.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "store/private/action_of_event.h"

/* True if an entry from the first to the last of "alpha/12-16,alpha/20" was undone by itself. */
static bool may_be_undone(const char *home, const char *entries)
{
	const char *last = entries + strlen(entries);
	struct fault ignored; /* the sentence then stays as it is */
	if (!strchr(entries, '/'))
		return false;
	const char *comma = strchr(entries, ',');
	const char *first = memrchr(entries, '/', (size_t)((comma ? comma : last) - entries));
	while (last[-1] >= '0' && last[-1] <= '9')
		last--;
	struct private_db *db = first ? private_open(home, PRIVATE_READ, &ignored) : NULL;
	const int found = db ? actions_undo_entry(db,
						  (struct span){ (const uint8_t *)entries,
								 (size_t)(first + 1 - entries) },
						  strtoll(first + 1, NULL, 10),
						  strtoll(last, NULL, 10), &ignored)
			     : 0;
	private_close(db);
	return found > 0;
}

void partly_undone_say(const struct acts *all, const struct act_done *one, struct buffer *out)
{
	struct buffer devices;
	struct fault ignored;
	unsigned count = 0;
	if (one->undone_by || all->is_offline || strchr(one->what, '=')
	    || !may_be_undone(all->home, one->entries))
		return;
	for (const char *at = one->what; (at = strchr(at, ':')) != NULL; at++)
		count += (unsigned)strtoul(at + 1, NULL, 10);
	buffer_init(&devices, CONTROL_BYTES_MAX);
	const int rc = act_write_devices(all->home, one, &devices, &ignored);
	for (size_t i = 0; i < devices.used && count; i++)
		count -= devices.data[i] == '\n';
	buffer_clear(&devices);
	if (rc == 0 && count)
		write_format(out,
			     dngettext("trac", " (undone for %u device)",
				       " (undone for %u devices)", count),
			     count);
}
