/* Builds the monthly reports of seeded workshops, as daemon/indicators/sent_totals.c does. */
#include "tests/bench/reports.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/common/seal.h"
#include "proto/calendar/civil.h"
#include "proto/counting/counting.h"
#include "proto/event/event.h"
#include "tests/bench/measure.h"

#define MONTHS_MAX 120
#define REPORT_BYTES_MAX (1 << 20)

static unsigned month_of(unsigned day)
{
	struct civil date;
	civil_from_ms(day * DAY_MS, 0, &date);
	return (unsigned)(date.year * 12 + date.month - 1);
}

static void add_hand_over(struct total *sums, const struct course *course)
{
	struct private_use use = { .device_type = (uint8_t)course->type };
	strncpy(use.place.department, workshop_department(course->workshop),
		sizeof use.place.department - 1);
	course_destination(course, use.place.destination);
	use.trait[TRAIT_HIDDEN] = use.trait[TRAIT_COUNTABLE] = 1;
	use.measure[MEASURE_FNE] = course->solidarity;
	use.measure[MEASURE_OUT_PUBLIC] = UINT64_MAX;
	total_add_use(sums, &use);
}

static void write_sheet(struct total *sums, const Trac__HandOvers *report,
			const uint8_t hub[LINK_KEY_SIZE], struct buffer *out)
{
	static const uint8_t key[LOCK_KEY_SIZE];
	uint8_t box[LOCK_KEY_SIZE + SEAL_BYTES];
	struct buffer body;
	buffer_init(&body, REPORT_BYTES_MAX);
	write_u32(&body, 0);
	total_write(sums, report, &body);
	uint8_t *locked = malloc(body.used + LOCK_BYTES);
	if (body.failed || !locked || seal_make(hub, (struct span){ key, sizeof key }, box) < 0)
		die("cannot seal a monthly report");
	put_u32(body.data, (uint32_t)(body.used - 4));
	lock_make(key, (struct span){ body.data, body.used }, locked);
	write_bytes(out, "TRS1", 4);
	write_u32(out, 1);
	write_bytes(out, box, sizeof box);
	write_bytes(out, locked, body.used + LOCK_BYTES);
	free(locked);
	buffer_clear(&body);
}

static void append_report(struct txn *t, uint32_t log, unsigned month, struct total *sums,
			  const uint8_t hub[LINK_KEY_SIZE])
{
	static uint8_t packed[REPORT_BYTES_MAX];
	const struct civil due = { .year = (int)(month + 1) / 12,
				   .month = (int)(month + 1) % 12 + 1,
				   .day = 3 };
	uint64_t id[2] = { mix(log), mix(month) }, index;
	Trac__HandOvers report = TRAC__HAND_OVERS__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	struct buffer sheet;

	Trac__CoveredMonth covered = TRAC__COVERED_MONTH__INIT, *months = &covered;
	report.has_month = covered.has_month = covered.has_hand_overs = true;
	report.month = covered.month = month;
	covered.department = sums->row->department;
	covered.hand_overs = (uint32_t)total_hand_overs(sums, NULL);
	report.n_covered = 1;
	report.covered = &months;
	buffer_init(&sheet, REPORT_BYTES_MAX);
	write_sheet(sums, &report, hub, &sheet);
	report.has_total = true;
	report.total = (ProtobufCBinaryData){ sheet.used, sheet.data };
	e.has_id = e.has_time_ms = e.has_recorded_ms = true;
	e.id = (ProtobufCBinaryData){ sizeof id, (uint8_t *)id };
	e.time_ms = e.recorded_ms = civil_to_ms(&due);
	e.hand_overs = &report;
	log_append(t, log, &(struct span){ packed, trac__event__pack(&e, packed) }, 1, &index);
	buffer_clear(&sheet);
}

void reports_seed(const struct seeding *s, uint64_t events, const uint8_t hub[LINK_KEY_SIZE])
{
	static struct total sums[WORKSHOPS][MONTHS_MAX];
	const unsigned first = month_of(s->country->first_day);
	char origin[ORIGIN_MAX + 1];
	struct fault f = { 0 };
	struct course course;

	for (uint64_t device = 0; device < events / EVENTS_PER_DEVICE; device++) {
		course_of(s->country, device, &course);
		const unsigned month = month_of(course.day[EVENTS_PER_DEVICE - 1]);
		if (course.reused)
			add_hand_over(&sums[course.workshop][month - first], &course);
	}
	struct txn *t = txn_begin(s->store, true, &f);
	for (unsigned w = 0; t && w < WORKSHOPS; w++) {
		seeding_origin(s, w, origin);
		for (unsigned m = 0; m < MONTHS_MAX; m++) {
			if (sums[w][m].count)
				append_report(t, log_open(t, origin), first + m, &sums[w][m], hub);
			total_clear(&sums[w][m]);
		}
	}
	if (!t || txn_commit(t, &f) < 0)
		die("%s", f.text);
}
