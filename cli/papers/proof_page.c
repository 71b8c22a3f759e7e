/* The proof for a donor: a first page that says it all, one line for each device, and the annex. */
#include <stdlib.h>
#include <string.h>

#include "cli/home/typed.h"
#include "cli/output/lang.h"
#include "cli/output/qr.h"
#include "cli/papers/proof_choice.h"
#include "proto/bundle/bundle_said.h"
#include "proto/event/commune.h"
#include "proto/members/cosign.h"
#include "proto/members/standalone.h"

#define QR_SIDE_MM 30
#define FIRST_PAGE_SIZE 10
#define OTHER_PAGES_SIZE 9
#define LOGO_HEIGHT_MM 16
#define FRAME_HEIGHT_MM 32
/* The lines above the frames. */
#define NOTE_HEIGHT_MM 21
#define WORKSHOPS_MAX 4

void proof_code(const struct donor_year *p, const struct proof_frame *by, struct buffer *out)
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
			    "trac verify"), by->network, by->member, p->donor, p->year, bundle);
}

/* Whether a lot or a list stands for the donor. */
static bool is_nameless(const struct donor_year *p, const struct proof_frame *by)
{
	char label[TEXT_MAX + 1];
	choice_label(&by->choice, label);
	return *label && !strcmp(label, p->donor);
}

const char *proof_subject(const struct donor_year *p, const struct proof_frame *by,
			  char out[2 * TEXT_MAX])
{
	const unsigned listed = by->choice.device_count;
	if (by->name && is_nameless(p, by))
		snprintf(out, 2 * TEXT_MAX, "%s", by->name);
	else if (by->name)
		snprintf(out, 2 * TEXT_MAX, "%s (%s)", by->name, p->donor);
	else if (listed && is_nameless(p, by))
		snprintf(out, 2 * TEXT_MAX, dngettext("trac", "%u device", "%u devices", listed),
			 listed);
	else
		snprintf(out, 2 * TEXT_MAX, "%s", p->donor);
	return out;
}

static int put_code(struct pdf *pdf, const struct donor_year *p, const struct proof_frame *by,
		    struct fault *f)
{
	struct buffer text;
	struct qr q;
	buffer_init(&text, 1024);
	proof_code(p, by, &text);
	int rc = qr_make(&q, proof_text(&text), f);
	if (rc == 0) {
		pdf_qr(pdf, &q, QR_SIDE_MM,
		       _("QR code with the hash of the file that proves this"));
		qr_clear(&q);
	}
	buffer_clear(&text);
	return rc;
}

/* --- who --- */

/* "Atelier Garonne (73282932000074)": a SIRET or an RNA, if the member log has it. */
static void put_workshop(const struct proof_frame *by, const char *member, struct buffer *out)
{
	const struct member *m = registry_by_name(by->proved->registry, member);
	write_format(out, "%s", m && *m->title ? m->title : member);
	if (m && *m->structure)
		write_format(out, " (%s)", m->structure);
}

/* Whether who records this has worked on the device; others have received it or passed it on. */
static bool is_work(const Trac__Event *e)
{
	static const Trac__Event__BodyCase work[] = {
		TRAC__EVENT__BODY_IDENTIFIED, TRAC__EVENT__BODY_AUDITED,
		TRAC__EVENT__BODY_DATA_ERASED, TRAC__EVENT__BODY_MEDIUM_DESTROYED,
		TRAC__EVENT__BODY_REPAIRED, TRAC__EVENT__BODY_UPGRADED, TRAC__EVENT__BODY_TESTED,
		TRAC__EVENT__BODY_OS_INSTALLED, TRAC__EVENT__BODY_REFURBISHED_DECLARED,
		TRAC__EVENT__BODY_DISMANTLED,
	};
	for (unsigned i = 0; i < sizeof work / sizeof *work; i++) {
		if (e->body_case == work[i])
			return true;
	}
	return false;
}

/* Finds the members that worked on the devices, in the order of the events. */
static unsigned find_workshops(const struct donor_year *p, const char *name[WORKSHOPS_MAX])
{
	unsigned count = 0;
	for (unsigned i = 0; i < p->count; i++) {
		const struct life *l = &p->lives->life[p->device[i].life];
		for (unsigned k = 0; k < l->line_count; k++) {
			const char *author = l->line[k].input->author;
			unsigned at = 0;
			if (l->line[k].cycle != p->device[i].cycle
			    || !is_work(l->line[k].input->event))
				continue;
			while (at < count && at < WORKSHOPS_MAX && strcmp(name[at], author))
				at++;
			if (at < count || at == WORKSHOPS_MAX)
				continue;
			name[count++] = author;
		}
	}
	return count;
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
		pdf_text(pdf, _("Made without a hub: what other workshops recorded may be missing."));
	if (by->known)
		pdf_text(pdf, _("Only devices that are known to %s: other workshops may have received more "
				"of them."), by->title);
	if (by->hub)
		pdf_text(pdf, _("From one hub alone, %s: no second one was there to compare."), by->hub);
}

static void put_who(struct pdf *pdf, const struct donor_year *p, const struct proof_frame *by)
{
	const char *name[WORKSHOPS_MAX];
	const unsigned count = find_workshops(p, name);
	char date[TIME_TEXT], subject[2 * TEXT_MAX], contact[NOTICE_MAX + 1];
	struct buffer all, maker;
	buffer_init(&all, 2048);
	buffer_init(&maker, 512);
	for (unsigned i = 0; i < count; i++) {
		write_format(&all, "%s", i ? ", " : "");
		put_workshop(by, name[i], &all);
	}
	put_workshop(by, by->member, &maker);
	if (by->name || !is_nameless(p, by))
		pdf_text(pdf, _("Donor: %s"), proof_subject(p, by, subject));
	else if (p->only_donor)
		pdf_text(pdf, _("Donor: %s"), p->only_donor);
	if (by->choice.lot) {
		char lot[TYPED_LOT_SIZE];
		typed_say_lot(by->typed, by->choice.lot, lot);
		pdf_text(pdf, _("Lot: %s"), lot);
	} else if (!by->choice.device_count) {
		pdf_text(pdf, _("Year: %u"), p->year);
	}
	if (count)
		pdf_text(pdf, _("Refurbished by: %s"), proof_text(&all));
	pdf_text(pdf, _("Made on %s by %s"), date_text(by->made_ms, 0, by->french, date),
		 proof_text(&maker));
	bundle_contact(by->proved, by->member, contact);
	if (*contact)
		pdf_text(pdf, _("Questions: %s"), contact);
	proof_put_reach(pdf, by);
	if (is_standalone(by->network))
		pdf_text(pdf, "%s", _("This workshop belongs to no network. It has signed these records "
				      "itself, and no third party has cosigned them."));
	else if (cosign_marks_all(by->proved->registry) == 0)
		pdf_text(pdf, "%s", _("Each workshop has signed its own records. This network has no hub that "
				      "cosigns them."));
	pdf_small(pdf, "%s", _("The code beside this contains the hash of the file that proves this."));
	if (by->pages)
		pdf_small(pdf, _("It opens %s/verify, which checks both files in a browser."), by->pages);
	buffer_clear(&all);
	buffer_clear(&maker);
}

/* Says how to verify the file. The key is printed to be compared: whoever forges the document
 * prints his own. */
static void put_key(struct pdf *pdf, const struct proof_frame *by)
{
	const struct member *authority = registry_member(by->proved->registry, 0);
	const char *title = *authority->title ? authority->title : authority->name;
	char name[ORIGIN_MAX + 1], key[VKEY_TEXT_MAX] = "";
	struct verifier v;
	struct fault ignored;
	snprintf(name, sizeof name, "%s/members", by->network);
	if (verifier_init(&v, name, KEY_ED25519, by->authority, &ignored) == 0)
		verifier_format(&v, key);
	pdf_small(pdf, "%s", _("The electronic signature is in the PDF file, not on paper. Keep that file, with "
			       "the file .bundle that came with it: by both, anyone checks each line without "
			       "trust in whoever made it, with trac verify FILE.pdf --authority KEY."));
	if (is_standalone(by->network))
		pdf_small(pdf, _("KEY is the public key of the workshop. Ask %s for it directly. Compare it "
				 "with this one, which proves nothing by itself:"), title);
	else
		pdf_small(pdf, _("KEY is the public key of the network %s. Ask its authority, %s, for it, or read it "
				 "where it publishes it. Compare it with this one, which proves nothing by itself:"),
			  by->network, title);
	pdf_small(pdf, "%s", key);
	if (!by->pages && cosign_marks_all(by->proved->registry) != 0)
		pdf_small(pdf, "%s", _("Without a command line: each hub of the network has a page /verify, "
				       "which checks both files in a browser."));
}

static void put_signatures(struct pdf *pdf, const struct donor_year *p,
			   const struct proof_frame *by)
{
	char ours[2 * TEXT_MAX], theirs[3 * TEXT_MAX];
	snprintf(ours, sizeof ours, _("For %s: name, date, signature and stamp"), by->title);
	if (!by->name && is_nameless(p, by))
		snprintf(theirs, sizeof theirs, "%s", _("For the donor: name, date, signature and stamp"));
	else
		snprintf(theirs, sizeof theirs, _("For %s: name, date, signature and stamp"),
			 by->name ? by->name : p->donor);
	pdf_sink(pdf, FRAME_HEIGHT_MM + NOTE_HEIGHT_MM);
	put_key(pdf, by);
	pdf_frames(pdf, (const char *const []){ ours, theirs, NULL }, FRAME_HEIGHT_MM);
}

/* --- the other pages --- */

static int put_lines(struct pdf *pdf, const struct donor_year *p, bool fr, struct fault *f)
{
	const struct pdf_column column[] = {
		{ _("Inventory"), 24 }, { _("Device"), 42 }, { _("Serial"), 22 }, { _("Disks"), 50 },
		{ _("Fate"), 32 }, { NULL, 0 },
	};
	struct proof_line *line = malloc(sizeof *line);
	const char *cell[PROOF_CELLS];
	if (!line)
		return fault_set(f, FAULT_IO, "no memory for a PDF");
	pdf_heading(pdf, _("Device by device"));
	pdf_table(pdf, column);
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		proof_line(p, &p->device[i], fr, line);
		for (unsigned c = 0; c < PROOF_CELLS; c++)
			cell[c] = line->cell[c];
		if (p->device[i].trouble & ~(unsigned)PROOF_PLAIN)
			pdf_row_strong(pdf, cell);
		else
			pdf_row(pdf, cell);
	}
	pdf_table_end(pdf);
	free(line);
	return 0;
}

static void put_disks(struct pdf *pdf, const struct donor_year *p, bool fr)
{
	const struct pdf_column column[] = {
		{ _("Disk"), 60 }, { _("Came on"), 30 }, { _("Data"), 80 }, { NULL, 0 },
	};
	pdf_heading(pdf, _("Disks that came by themselves"));
	pdf_table(pdf, column);
	for (unsigned i = 0; i < p->loose_count; i++) {
		const struct donor_loose *one = &p->loose[i];
		const int is = one->part->medium_type;
		const char *type = word_label(&trac__medium_type__descriptor, is, fr);
		const Trac__Event *came = one->came->input->event;
		const Trac__Event *by = one->by ? one->by->input->event : NULL;
		char name[2 * TEXT_MAX], day[TIME_TEXT], wiped[TIME_TEXT], data[120];
		snprintf(name, sizeof name, "%s%s%s", one->part->said, type ? ", " : "", type ? type : "");
		snprintf(data, sizeof data, "%s%s%s", data_state_label(one->data, fr), by ? ", " : "",
			 by ? date_text(by->time_ms, event_zone(by), fr, wiped) : "");
		(one->clean ? pdf_row : pdf_row_strong)(pdf, (const char *const []){
			name, date_text(came->time_ms, event_zone(came), fr, day), data });
	}
	pdf_table_end(pdf);
}

/* --- the annex: the details of each device, and the logs that prove them --- */

static const char *word(const ProtobufCEnumDescriptor *e, int value, bool french)
{
	const char *w = word_label(e, value, french);
	return w ? w : "-";
}

/* Sixteen digits of the hash of the report, by which its file is named; "": none is on record. */
static const char *report_text(const Trac__Event *e, char out[2 * HASH_SIZE + 1])
{
	const ProtobufCBinaryData *hash = proof_report(e);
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
	write_format(&when, "%s", date_text(e->time_ms, event_zone(e), fr, day));
	put_hours(e, &when);
	write_format(&when, "\n%s", member_reference(line->input->author, line->input->epoch,
						     line->input->index, reference));
	if (m->has_capacity_bytes)
		size_text(m->capacity_bytes, fr, size);
	write_format(&what, "%s %s %s", m->serial ? m->serial : m->wwn ? m->wwn : "-",
		     word(&trac__medium_type__descriptor, m->type, fr), size);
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
	snprintf(tool, sizeof tool, "%s %s%s%s", d->tool ? d->tool : "-",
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
	bool any = false;
	for (unsigned i = 0; i < l->line_count; i++) {
		if (l->line[i].cycle != cycle || !erasure_medium(&l->line[i]))
			continue;
		if (!any)
			pdf_table(pdf, column);
		any = true;
		put_erasure(pdf, &l->line[i], fr);
	}
	if (any)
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

static void put_verdicts(struct pdf *pdf, const struct donor_device *d, bool fr)
{
	for (unsigned i = 0; i < RULE_COUNT; i++) {
		const struct verdict *v = &d->verdict[i];
		if (v->rule == RULE_PRICE_CAP || v->truth == NOT_APPLICABLE)
			continue;
		/* if the reason may not be printed, print its legal source */
		const char *why = !is_reason_public(v->rule) ? v->source
			: fr ? v->reason_fr : v->reason;
		pdf_text(pdf, fr ? "%s : %s ; %s" : "%s: %s; %s", rule_label(v->rule, fr),
			 truth_label(v->truth, fr), why ? why : "");
	}
}

static void put_device(struct pdf *pdf, const struct donor_year *p, unsigned i, bool fr)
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
	put_verdicts(pdf, d, fr);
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

static void put_annex(struct pdf *pdf, const struct donor_year *p, const struct proof_frame *by)
{
	pdf_page(pdf);
	pdf_heading(pdf, _("Annex: device by device"));
	for (unsigned i = 0; i < p->count; i++)
		put_device(pdf, p, i, by->french);
	put_logs(pdf, by);
}

/* --- the whole --- */

int proof_page(const struct donor_year *p, const struct proof_frame *by, struct buffer *out,
	       struct fault *f)
{
	char foot[3 * TEXT_MAX], subject[2 * TEXT_MAX];
	struct pdf *pdf = pdf_create_readable(_("Proof of erasure and reuse"), by->french);
	if (!pdf)
		return fault_set(f, FAULT_IO, "no memory for a PDF");
	int rc = put_code(pdf, p, by, f);
	pdf_picture(pdf, &by->logo, LOGO_HEIGHT_MM, by->title);
	pdf_title(pdf, _("Proof of erasure and reuse"));
	pdf_size(pdf, FIRST_PAGE_SIZE);
	put_who(pdf, p, by);
	proof_put_figures(pdf, p, by);
	const unsigned left = trouble_put(pdf, p, by->french);
	proof_put_limits(pdf, p, by);
	proof_put_rate(pdf, p, by);
	put_signatures(pdf, p, by);
	pdf_size(pdf, OTHER_PAGES_SIZE);
	pdf_page(pdf);
	if (left)
		trouble_put_all(pdf, p, by->french);
	if (rc == 0 && (p->count || p->absent))
		rc = put_lines(pdf, p, by->french, f);
	proof_put_weights(pdf, p, by);
	if (p->loose_count)
		put_disks(pdf, p, by->french);
	if (by->annex)
		put_annex(pdf, p, by);
	/* of a long name the end is cut */
	if (is_nameless(p, by) || !by->name)
		snprintf(foot, sizeof foot, "%s, %u", proof_subject(p, by, subject), p->year);
	else
		snprintf(foot, sizeof foot, "%s, %u, %s", p->donor, p->year, by->name);
	if (rc == 0)
		rc = pdf_finish(pdf, foot, out, f);
	pdf_destroy(pdf);
	return rc;
}
