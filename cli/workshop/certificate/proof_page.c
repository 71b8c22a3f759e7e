/* The proof for a donor: a first page that says it all, one line for each device, and the annex. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/wording/erasure_text.h"
#include "cli/workshop/certificate/proof.h"
#include "cli/workshop/documents/signature.h"
#include "proto/calendar/commune.h"
#include "proto/event/fact.h"

#define FRAME_HEIGHT_MM 28
/* The note on weights above the frames. */
#define NOTE_HEIGHT_MM 16
/* Bytes of a name that leave room for the rest of the foot. */
#define FOOT_NAME_MAX 50

void proof_code(const struct donation *p, const struct proof_frame *by, struct buffer *out)
{
	char bundle[2 * HASH_SIZE + 1];
	hex_write(bundle, by->bundle.b, HASH_SIZE);
	/* a telephone opens the page; what follows # is for who compares the hash */
	if (by->pages) {
		write_format(out, "%s/verify#sha256:%s", by->pages, bundle);
		return;
	}
	/* no accents in any language: readers guess in which characters it is */
	write_format(out, _("tracd proof of reuse v1\n%s/%s\ndonor %s\nyear %u\nbundle sha256:%s\n"
			    "trac verify"), by->network, by->member, p->donor, p->choice.year,
		     bundle);
}

bool proof_is_nameless(const struct donation *p, const struct proof_frame *by)
{
	char label[TEXT_MAX + 1];
	choice_label(&by->choice, label);
	return *label && !strcmp(label, p->donor);
}

const char *proof_subject(const struct donation *p, const struct proof_frame *by,
			  char out[2 * TEXT_MAX])
{
	const unsigned listed = by->choice.device_count;
	if (by->name && proof_is_nameless(p, by))
		snprintf(out, 2 * TEXT_MAX, "%s", by->name);
	else if (by->name)
		snprintf(out, 2 * TEXT_MAX, "%s (%s)", by->name, p->donor);
	else if (listed && proof_is_nameless(p, by))
		snprintf(out, 2 * TEXT_MAX, dngettext("trac", "%u device", "%u devices", listed),
			 listed);
	else
		snprintf(out, 2 * TEXT_MAX, "%s", p->donor);
	return out;
}

void proof_take_reach(struct proof_frame *by, const struct reach *r)
{
	by->here = reach_is_here(r);
	by->known = !by->here && r->kept;
	by->hub = r->limited && r->hub_count == 1 ? r->hub[0] : NULL;
}

void proof_put_reach(struct pdf *pdf, const struct proof_frame *by)
{
	if (by->here)
		pdf_text(pdf, _("No hub was consulted, so events recorded by other workshops may "
				"be missing."));
	if (by->known)
		pdf_text(pdf, _("This document covers only devices known to %s. Other workshops "
				"may have received more."), by->title);
	if (by->hub)
		pdf_text(pdf, _("The data comes from one hub alone, %s: no second hub was "
				"available for comparison."), by->hub);
}

static void put_signatures(struct pdf *pdf, const struct donation *p,
			   const struct proof_frame *by)
{
	char ours[2 * TEXT_MAX], theirs[3 * TEXT_MAX];
	snprintf(ours, sizeof ours, _("For %s: name, date, signature and stamp"), by->title);
	if (!by->name && proof_is_nameless(p, by))
		snprintf(theirs, sizeof theirs, "%s", _("For the donor: name, date, signature and stamp"));
	else
		snprintf(theirs, sizeof theirs, _("For %s: name, date, signature and stamp"),
			 by->name ? by->name : p->donor);
	pdf_space(pdf);
	pdf_frames(pdf, (const char *const []){ ours, theirs, NULL }, FRAME_HEIGHT_MM);
}

/* --- the other pages --- */

/* A line of the table of devices. */
struct sorted_line {
	const struct donor_device *device;
	const char *number;                /* in the donor's inventory; NULL: none */
};

/* The donor compares the table with their inventory, so it is in that order. */
static int by_number(const void *left, const void *right)
{
	const struct sorted_line *a = left, *b = right;
	const int order = a->number && b->number ? strverscmp(a->number, b->number)
						 : !a->number - !b->number;
	return order ? order : (a->device > b->device) - (a->device < b->device);
}

/* Returns the lines, which the caller frees. */
static struct sorted_line *sort_lines(const struct donation *p)
{
	struct sorted_line *all = calloc(p->count + p->absent, sizeof *all);
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		const struct donor_device *d = &p->device[i];
		const char *number[NUMBERS_MAX] = { NULL };
		proof_numbers(d, &p->lives->life[d->life], number);
		all[i] = (struct sorted_line){ d, number[0] };
	}
	qsort(all, p->count + p->absent, sizeof *all, by_number);
	return all;
}

/* Fewer devices take less than a fifth of a second. */
#define PROGRESS_DEVICES_MIN 500

static void start_progress(struct progress *progress, const char *what, const struct donation *p,
			   const struct proof_frame *by)
{
	progress_start(progress, what, by->shows_progress && p->count >= PROGRESS_DEVICES_MIN);
}

static void put_lines(struct pdf *pdf, const struct donation *p, const struct proof_frame *by)
{
	const bool fr = by->french;
	struct progress progress;
	const struct pdf_column column[] = {
		{ _("Inventory"), 22 }, { _("Serial"), 24 }, { _("Device"), 38 },
		{ _("Disks"), 48 },     { _("Fate"), 38 },   { NULL, 0 },
	};
	struct proof_line *line = malloc(sizeof *line);
	const char *cell[PROOF_CELLS];
	struct sorted_line *sorted = sort_lines(p);
	pdf_heading(pdf, _("Device by device"));
	pdf_table(pdf, column);
	start_progress(&progress, _("Device by device"), p, by);
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		progress_update(&progress, i, p->count + p->absent, i);
		proof_line(p, sorted[i].device, fr, line);
		for (unsigned c = 0; c < PROOF_CELLS; c++)
			cell[c] = line->cell[c];
		/* signatures are never alone on a page */
		if (i + 1 == p->count + p->absent)
			pdf_keep(pdf, FRAME_HEIGHT_MM + NOTE_HEIGHT_MM);
		if (sorted[i].device->trouble & ~(unsigned)PROOF_PLAIN)
			pdf_row_strong(pdf, cell);
		else
			pdf_row(pdf, cell);
	}
	progress_end(&progress);
	pdf_table_end(pdf);
	free(sorted);
	free(line);
}

static void put_disks(struct pdf *pdf, const struct donation *p, bool fr)
{
	const struct pdf_column column[] = {
		{ _("Disk"), 60 }, { _("Came on"), 30 }, { _("Data"), 80 }, { NULL, 0 },
	};
	pdf_heading(pdf, _("Disks that arrived separately"));
	pdf_table(pdf, column);
	for (unsigned i = 0; i < p->loose_count; i++) {
		const struct donor_loose *one = &p->loose[i];
		const Trac__Event *came = one->arrival->input->event;
		const Trac__Event *by = one->by ? one->by->input->event : NULL;
		char name[2 * TEXT_MAX], day[TIME_TEXT], wiped[TIME_TEXT], data[120];
		snprintf(name, sizeof name, "%s, %s", one->part->said,
			 proof_disk_type(one->part->medium_type, fr));
		snprintf(data, sizeof data, "%s%s%s", data_state_label(one->data, fr), by ? ", " : "",
			 by ? event_day_text(by, fr, wiped) : "");
		(one->clean ? pdf_row : pdf_row_strong)(pdf, (const char *const []){
			name, event_day_text(came, fr, day), data });
	}
	pdf_table_end(pdf);
}

/* --- the annex: the details of each device, and the logs that prove them --- */

static const char *word(const ProtobufCEnumDescriptor *e, int value, bool french)
{
	const char *w = word_label(e, value, french);
	return w ? w : value ? "-" : _("not stated");
}

/* Sixteen digits of the hash of the report, by which its file is named; "": none is on record. */
static const char *report_text(const Trac__Event *e, char out[2 * HASH_SIZE + 1])
{
	const ProtobufCBinaryData *hash = event_cited_report(e);
	out[0] = '\0';
	if (hash)
		hex_write(out, hash->data, hash->len);
	out[REPORT_DIGITS] = '\0';
	return out;
}

/* "09:12 - 11:40", if a program said how long it took. */
static void put_hours(const Trac__Event *e, struct buffer *out)
{
	const uint32_t seconds = e->body_case == TRAC__EVENT__BODY_DATA_ERASED
		? e->data_erased->duration_seconds : 0;
	struct civil from, to;
	civil_from_ms(e->time_ms - (int64_t)seconds * 1000, event_zone(e), &from);
	civil_from_ms(e->time_ms, event_zone(e), &to);
	/* of what was typed with its day alone, the time is noon */
	if (!seconds || (to.hour == 12 && !to.minute && !to.second))
		return;
	write_format(out, "\n%02d:%02d - %02d:%02d", from.hour, from.minute, to.hour, to.minute);
}

static void put_erasure(struct pdf *pdf, const struct life_line *line, bool fr)
{
	const Trac__Event *e = line->input->event;
	const Trac__Medium *m = erasure_medium(line);
	const struct ProtobufCEnumDescriptor *outcome = &trac__outcome__descriptor;
	char day[TIME_TEXT], reference[REFERENCE_MAX], report[2 * HASH_SIZE + 1];
	char how[160], tool[3 * TEXT_MAX], check[80], size[NUMBER_TEXT] = "";
	struct buffer when, what;
	buffer_init(&when, 400);
	buffer_init(&what, 800);
	write_format(&when, "%s", event_day_text(e, fr, day));
	put_hours(e, &when);
	write_format(&when, "\n%s", member_reference(line->input->author, line->input->epoch,
						     line->input->index, reference));
	if (m->has_capacity_bytes)
		size_text(m->capacity_bytes, fr, size);
	write_format(&what, "%s %s %s", m->serial ? m->serial : medium_wwn(m) ? m->wwn : "-",
		     proof_disk_type(m->type, fr), size);
	if (*report_text(e, report))
		write_format(&what, _("\nreport %s"), report);
	const char *date = proof_text(&when), *medium = proof_text(&what);
	if (e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED) {
		const Trac__MediumDestroyed *d = e->medium_destroyed;
		pdf_row(pdf, (const char *const []){
			date, medium, _("destruction"),
			word(&trac__destruction_method__descriptor, d->method, fr), "-",
			word(outcome, d->result, fr) });
		goto out;
	}
	const Trac__DataErased *d = e->data_erased;
	snprintf(how, sizeof how, "%s, %s", word(&trac__erasure_level__descriptor, d->level, fr),
		 word(&trac__erasure_technique__descriptor, d->technique, fr));
	snprintf(tool, sizeof tool, "%s %s%s%s",
		 d->tool ? erasure_tool_text(d->tool) : _("not stated"),
		 d->tool_version ? d->tool_version : "", e->operator_ ? _("\nby ") : "",
		 e->operator_ ? e->operator_ : "");
	snprintf(check, sizeof check, "%s%s%s",
		 word(&trac__verification_type__descriptor, d->verification, fr),
		 d->has_verification_result ? ", " : "",
		 d->has_verification_result ? word(outcome, d->verification_result, fr) : "");
	pdf_row(pdf, (const char *const []){ date, medium, how, tool, check,
					     word(outcome, d->result, fr) });
out:
	buffer_clear(&when);
	buffer_clear(&what);
}

static void put_erasures(struct pdf *pdf, const struct life *l, unsigned cycle, bool fr)
{
	const struct pdf_column column[] = {
		{ _("Date"), 18 }, { _("Medium"), 48 }, { _("Level, technique"), 34 },
		{ _("Tool"), 26 }, { _("Verification"), 24 }, { _("Result"), 20 }, { NULL, 0 },
	};
	const struct life_line *first = donor_next_erasure(l, cycle, NULL);
	if (first)
		pdf_table(pdf, column);
	for (const struct life_line *at = first; at; at = donor_next_erasure(l, cycle, at))
		put_erasure(pdf, at, fr);
	if (first)
		pdf_table_end(pdf);
	else
		pdf_text(pdf, "%s", _("No erasure or destruction is on record."));
}

/* Whether the reason may be printed: these three rules could reveal more about a household than
 * month, département and mode. */
static bool is_reason_public(enum rule r)
{
	return r != RULE_FINAL_FATE && r != RULE_REUSE_TARGET && r != RULE_PUBLIC_DONATION;
}

static void put_verdicts(struct pdf *pdf, const struct donation *p, const struct donor_device *d,
			 bool fr)
{
	struct verdict verdict[RULE_COUNT];
	donor_verdicts(p, d, verdict);
	for (unsigned i = 0; i < RULE_COUNT; i++) {
		const struct verdict *v = &verdict[i];
		if (v->rule == RULE_PRICE_CAP || v->truth == NOT_APPLICABLE)
			continue;
		/* if the reason may not be printed, print its legal source */
		const char *why = !is_reason_public(v->rule) ? v->source
			: fr ? v->reason_fr : v->reason;
		pdf_text(pdf, fr ? "%s : %s ; %s" : "%s: %s; %s", rule_label(v->rule, fr),
			 truth_label(v->truth, fr), why ? why : "");
	}
}

static void put_device(struct pdf *pdf, const struct donation *p, unsigned i, bool fr)
{
	const struct donor_device *d = &p->device[i];
	const struct life *l = &p->lives->life[d->life];
	struct buffer name, fate;
	buffer_init(&name, 512);
	buffer_init(&fate, 512);
	write_format(&name, "%u. ", i + 1);
	life_name(l, fr, &name);
	write_format(&name, ", %s", word(&trac__device_type__descriptor, l->type, fr));
	if (l->cycle_count > 1)
		write_format(&name, _(", cycle %u of %u"), d->cycle + 1, l->cycle_count);
	proof_fate(p, d, fr, &fate);
	pdf_space(pdf);
	pdf_strong(pdf, proof_text(&name));
	pdf_text(pdf, _("Fate: %s"), proof_text(&fate));
	buffer_clear(&name);
	buffer_clear(&fate);
	put_verdicts(pdf, p, d, fr);
	put_erasures(pdf, l, d->cycle, fr);
}

/* Lists the logs that support the proof, and how many of their entries are signed. */
static void put_logs(struct pdf *pdf, const struct proof_frame *by)
{
	const struct opened_bundle *b = by->proved;
	const struct pdf_column column[] = {
		{ _("Log"), 90 }, { _("Entries here"), 30 }, { _("Signed at size"), 30 }, { NULL, 0 },
	};
	pdf_heading(pdf, _("Logs that prove it"));
	pdf_table(pdf, column);
	for (unsigned i = 0; i < b->count;) {
		const struct member *author = b->entry[i].author;
		char n[NUMBER_TEXT], tree[NUMBER_TEXT];
		uint64_t size = 0;
		unsigned count = 0;
		for (; i < b->count && b->entry[i].author == author; i++, count++) {
			if (b->entry[i].tree_size > size)
				size = b->entry[i].tree_size;
		}
		pdf_row(pdf, (const char *const []){ author->origin,
						     number_text(count, by->french, n),
						     number_text(size, by->french, tree) });
	}
	pdf_table_end(pdf);
}

static void put_annex(struct pdf *pdf, const struct donation *p, const struct proof_frame *by)
{
	struct progress progress;
	pdf_page(pdf);
	pdf_heading(pdf, _("Annex: device by device"));
	start_progress(&progress, _("Annex: device by device"), p, by);
	for (unsigned i = 0; i < p->count; i++) {
		progress_update(&progress, i, p->count, i);
		put_device(pdf, p, i, by->french);
	}
	progress_end(&progress);
	put_logs(pdf, by);
}

/* --- the whole --- */

/* "Mairie de Blagnac · 2026" */
static void format_foot(const struct donation *p, const struct proof_frame *by,
			char out[3 * TEXT_MAX])
{
	char subject[2 * TEXT_MAX];
	const char *who = by->name && strlen(by->name) <= FOOT_NAME_MAX ? by->name
		: proof_is_nameless(p, by) ? proof_subject(p, by, subject) : p->donor;
	snprintf(out, 3 * TEXT_MAX, "%s · %u", who, p->choice.year);
}

int proof_page(const struct donation *p, const struct proof_frame *by, struct buffer *out,
	       struct fault *f)
{
	char foot[3 * TEXT_MAX], first_foot[4 * TEXT_MAX];
	struct pdf *pdf = pdf_create_readable(_("Proof of erasure and reuse"), by->french,
					      by->unicode);
	int rc = proof_put_head(pdf, p, by, f);
	proof_put_figures(pdf, p, by);
	const unsigned left = trouble_put(pdf, p, by);
	proof_put_fates(pdf, p, by->french);
	proof_put_rate(pdf, p, by);
	proof_put_verify(pdf, p, by);
	if (pdf_page_number(pdf) == 1)
		pdf_page(pdf);
	format_foot(p, by, foot);
	snprintf(first_foot, sizeof first_foot, _("%s · the details of each device begin on page %u"),
		 foot, pdf_page_number(pdf));
	pdf_first_foot(pdf, first_foot);
	if (left)
		trouble_put_all(pdf, p, by->french);
	if (p->loose_count)
		put_disks(pdf, p, by->french);
	if (rc == 0 && (p->count || p->absent))
		put_lines(pdf, p, by);
	proof_put_weights(pdf, p, by);
	put_signatures(pdf, p, by);
	if (by->annex)
		put_annex(pdf, p, by);
	if (rc == 0)
		rc = pdf_finish(pdf, foot, out, f);
	if (rc == 0)
		pdf_embed_bundle(out, by->embedded, by->embedding);
	pdf_destroy(pdf);
	return rc;
}

void certificate_put_reach(struct pdf *pdf, const char *title, const struct reach *r)
{
	struct proof_frame by = { .title = title };
	proof_take_reach(&by, r);
	proof_put_reach(pdf, &by);
}
