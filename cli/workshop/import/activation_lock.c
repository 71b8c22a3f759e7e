/* Records the locks that reports state. */
#include "cli/workshop/import/activation_lock.h"

#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/lock.h"

/* Earlier versions recorded no lock. If such a report is imported again after its device was
 * refurbished, the lock has been released since. */
static bool is_outdated(struct import *i, const struct import_file *file)
{
	struct query k;
	if (file->state != FILE_KNOWN)
		return false;
	const struct found_device *d = &file->found.device;
	const struct life *l = known_device(&i->batch.client, *d->imei ? d->imei : d->serial, &k);
	const bool is_finished = !l || l->state >= STATE_REFURBISHED;
	query_clear(&k);
	return is_finished;
}

static void print_locks(const struct import_caller *c, const struct found_device *d)
{
	struct buffer names;
	buffer_init(&names, TEXT_MAX);
	locks_write(d->locks, c->french, &names);
	observer_notice(
		_("%s is locked (%s). The device cannot be reused until its donor removes the "
		  "lock.\n"),
		safe(*d->serial ? d->serial : d->imei), text_end(&names));
	buffer_clear(&names);
}

/* The id follows from the report, so importing it again does not restore a released lock. */
static int record_lock(struct import *i, struct import_file *file, struct fault *f)
{
	const struct report *r = &file->found;
	const unsigned before = file->recorded;
	const int64_t now_ms = clock_now_ms();
	char today[TIME_TEXT];
	struct fields l = { 0 };
	struct fault ignored;
	uint8_t id[EVENT_ID_SIZE];
	int rc = locks_add_fields(r->device.locks, &l, f);
	if (rc == 0 && date_field(i, &r->time, file, &l, &ignored) < 0)
		rc = fields_add(&l, "date", date_text(now_ms, clock_zone(now_ms), false, today), f);
	if (rc == 0
	    && (device_fields(&r->device, &l, f) < 0
		|| import_id(i, "locked", &file->hash, 1, &r->time, id, f) < 0
		|| import_send(i, file, &l, id, f) < 0))
		rc = -1;
	fields_clear(&l);
	if (file->recorded > before && observer_explains())
		print_locks(i->c, &r->device);
	return rc;
}

int activation_locks_record(struct import *i, struct fault *f)
{
	for (unsigned k = 0; k < i->files.count; k++) {
		struct import_file *file = &i->files.at[k];
		const struct found_device *d = &file->found.device;
		const bool is_recorded = file->state == FILE_RECORDED || file->state == FILE_KNOWN;
		if (is_recorded && d->locks && (*d->serial || *d->imei) && !is_outdated(i, file)
		    && record_lock(i, file, f) < 0)
			return -1;
	}
	return 0;
}
