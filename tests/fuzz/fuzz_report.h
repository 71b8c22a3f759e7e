/* Shared by the fuzz targets for files: a reader must refuse its input with a message or
 * return findings that fulfil their contract. */
#ifndef TRAC_FUZZ_FUZZ_REPORT_H
#define TRAC_FUZZ_FUZZ_REPORT_H

#include "cli/workshop/files/report.h"
#include "tests/fuzz/fuzz.h"

static inline void fuzz_text(const char *text)
{
	REQUIRE(strlen(text) <= TEXT_MAX && text_is_clean(text, strlen(text)));
}

static inline void fuzz_erasure(const struct report *f, const struct report_wipe *e,
				bool is_certificate)
{
	REQUIRE(e->result <= TRAC__OUTCOME__FAILURE);
	/* a person reads what no word is known for */
	REQUIRE(e->result >= TRAC__OUTCOME__SUCCESS || is_certificate || e->by_hand);
	/* A success has no doubt, and any verification of it succeeded. */
	REQUIRE((e->result == TRAC__OUTCOME__SUCCESS) == (!e->doubt[0] && !e->by_hand));
	if (e->result == TRAC__OUTCOME__SUCCESS) {
		REQUIRE(e->verified <= TRAC__OUTCOME__SUCCESS);
		REQUIRE(is_certificate || e->verified
			|| e->verification == TRAC__VERIFICATION_TYPE__NO_VERIFICATION);
		REQUIRE(e->hidden != TRAC__HIDDEN_AREAS__HIDDEN_LEFT);
	}
	REQUIRE(e->line > 0);
	fuzz_text(e->method);
	fuzz_text(e->said);
	fuzz_text(wiped_disk(f, e)->serial);
	fuzz_text(wiped_disk(f, e)->model);
}

static inline void fuzz_findings(const struct report *f)
{
	const struct found_device *d = &f->device;
	fuzz_text(d->serial);
	fuzz_text(d->maker);
	fuzz_text(d->model);
	fuzz_text(d->uuid);
	fuzz_text(d->asset_tag);
	fuzz_text(d->board_serial);
	fuzz_text(d->cpu);
	REQUIRE(f->disk_count <= REPORT_MEDIA_MAX && f->part_count <= REPORT_PARTS_MAX);
	for (unsigned i = 0; i < f->disk_count; i++) {
		fuzz_text(f->disk[i].serial);
		fuzz_text(f->disk[i].model);
		fuzz_text(f->disk[i].wwn);
	}
	for (unsigned i = 0; i < f->part_count; i++)
		REQUIRE(f->part[i].serial[0] && f->part[i].component);
	for (unsigned i = 0; i < f->wipe_count; i++)
		fuzz_erasure(f, &f->wipe[i], f->format == REPORT_BLANCCO
			     || (f->is_wipe_log && f->format != REPORT_NWIPE));
}

/* Reads the input as that format, whatever format is recognised. */
static inline void fuzz_read(enum report_format format, const uint8_t *data, size_t size)
{
	static const uint8_t nothing[1];
	struct span bytes = { size ? data : nothing, size };
	struct report found;
	struct fault f = { .code = FAULT_NONE };
	REQUIRE(report_recognise(bytes) < REPORT_FORMAT_COUNT);
	if (report_read(format, bytes, &found, &f) < 0)
		REQUIRE(f.code != FAULT_NONE && f.text[0]);
	else
		fuzz_findings(&found);
	report_clear(&found);
}

#endif
