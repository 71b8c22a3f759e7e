/* Names locks, and lists the devices that have one. */
#include "cli/core/wording/lock.h"

#include "cli/core/provenance/provenance.h"
#include "proto/device/device.h"
#include "proto/history/history.h"

void locks_write(unsigned locks, bool french, struct buffer *out)
{
	const char *separator = "";
	for (int lock = 1; lock <= TRAC__LOCK_TYPE__LOCK_OTHER; lock++) {
		if (!(locks >> lock & 1))
			continue;
		write_format(out, "%s%s", separator,
			     word_label(&trac__lock_type__descriptor, lock, french));
		separator = ", ";
	}
}

int locks_add_fields(unsigned locks, struct fields *event, struct fault *f)
{
	int rc = fields_add(event, "kind", "locked", f);
	for (int lock = 1; rc == 0 && lock <= TRAC__LOCK_TYPE__LOCK_OTHER; lock++) {
		if (locks >> lock & 1)
			rc = fields_add(event, "lock",
					word_of(&trac__lock_type__descriptor, lock, false), f);
	}
	return rc;
}

json_t *locks_json(unsigned locks)
{
	json_t *words = json_array();
	for (int lock = 1; lock <= TRAC__LOCK_TYPE__LOCK_OTHER; lock++) {
		if (locks >> lock & 1)
			json_array_append_new(words,
					      json_string(word_of(&trac__lock_type__descriptor,
								  lock, false)));
	}
	return words;
}
