/*
 * All detail of a view as text: each device with its alarms, parts, events and rules, then hubs,
 * forks and what may be missing.
 */
#include <stdio.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/contacts/contacts.h"
#include "cli/core/fields/body.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/core/output/zone.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/name.h"
#include "cli/render/brief.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/bundle/bundle.h"
#include "proto/bundle/bundle_said.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/history/history.h"
#include "proto/members/final.h"
#include "proto/members/policy.h"
#include "proto/verdict/verdict.h"

static const char *when_text(const struct life_input *at, bool french, char out[TIME_TEXT])
{
	return zone_time(at->event->time_ms, french, out);
}

/* --- events: when, by whom, under which reference and how proved; then all that they say --- */

/* Of the entries of an open fork, only failures count. */
static const char *doubt_text(const struct proved_entry *e)
{
	if (e->counts)
		return _("IN DOUBT: this event comes from a log that exists in two conflicting "
			 "versions. As a precaution, the failed wipe that it reports is taken into "
			 "account");
	return e->branch ? _("IN DOUBT: this event is only in the second of two conflicting "
			     "versions of its author's log") :
		_("IN DOUBT: this event comes from a log that exists in two conflicting versions");
}

static void write_proof(const struct proved_entry *e, bool french, struct buffer *out)
{
	char size[NUMBER_TEXT];
	if (e->contested && e->proof != LINE_PENDING) {
		write_format(out, "%s", doubt_text(e));
		return;
	}
	if (entry_is_discarded(e)) {
		write_format(out, "%s", _("signed, but not in the version of the log that the "
					  "authority chose"));
		return;
	}
	switch (e->proof) {
	case LINE_PROVED:
		write_format(out, _("proved (log size %s)"),
				  number_text(e->tree_size, french, size));
		break;
	case LINE_PENDING:
		write_format(out, "%s", _("pending"));
		break;
	case LINE_REVOKED:
		write_format(out, "%s", _("author revoked"));
		break;
	case LINE_ORPHAN:
		write_format(out, _("this event is signed, but in doubt. Its author has since "
				    "replaced the log (epoch %u) with a new one. Nothing proves "
				    "that the final version of the old log includes this "
				    "event"), e->closed->epoch);
		break;
	}
}

static void write_notes(unsigned notes, struct buffer *out)
{
	static const struct { unsigned bit; const char *text; } row[] = {
		{ NOTE_CORRECTED, N_("corrected") },
		{ NOTE_OUT_OF_ORDER, N_("event not expected at this stage of the device's "
					"history") },
		{ NOTE_REPEATED, N_("repeated, counted once") },
		{ NOTE_INVALID, N_("not valid") },
		{ NOTE_CLOCK_SUSPECT, N_("date doubtful") },
		{ NOTE_CUSTODY, N_("the event's author did not hold the device") },
		{ NOTE_IMPLAUSIBLE, N_("erasure doubtful") },
		{ NOTE_SHIPMENT, N_("no matching shipment to this workshop is recorded") },
		{ NOTE_NOT_KEEPER, N_("not counted") },
		{ NOTE_DISPUTED, N_("disputed") },
		{ NOTE_AMBIGUOUS, N_("not counted: it can mean several disks") },
	};
	for (unsigned i = 0; i < sizeof row / sizeof *row; i++) {
		if (notes & row[i].bit)
			write_format(out, "%s%s", out->used ? ", " : "! ", _(row[i].text));
	}
}

/* Prints what was written, if anything, below the first line of the event. */
static void print_below(FILE *out, struct buffer *text)
{
	if (text->used) {
		fputs("  ", out);
		wrap_print(out, text_end(text), 2, 4);
	}
	buffer_reset(text);
}

/* Who is named in the events of this node, and by which member name it writes them. */
struct own_people {
	char member[MEMBER_NAME_MAX + 1];  /* "": the view is of no node */
	struct people book;
};

/* Appends the reference of the author's event with that id. Returns false if the view lacks it. */
static bool write_cited(const struct view *v, const char *author, const ProtobufCBinaryData *id,
			const char *label, struct buffer *out)
{
	char reference[REFERENCE_MAX];
	for (const struct life_input *at = v->input; at < v->input + v->count; at++) {
		if (id->len && at->event->id.len == id->len && !strcmp(at->author, author)
		    && !memcmp(at->event->id.data, id->data, id->len)) {
			write_format(out, ", %s%s%s", label, _(": "),
				     member_reference(at->author, at->epoch, at->index, reference));
			return true;
		}
	}
	return false;
}

/* People know events by their references, so these replace the ids wherever possible. */
static void write_correction(const struct view *v, const struct life_input *at, bool french,
			     struct buffer *out)
{
	Trac__Event event = *at->event;
	Trac__Corrected body = *event.corrected;
	struct buffer cited = { .max = BRIEF_TEXT_MAX };
	event.corrected = &body;
	body.has_target &= !write_cited(v, at->author, &body.target, field_label("target", french),
					&cited);
	body.has_replacement &= !write_cited(v, at->author, &body.replacement,
					     field_label("replacement", french), &cited);
	body_words(&event, french, out);
	write_format(out, "%s", text_end(&cited));
	buffer_clear(&cited);
}

static void print_event(const struct view *v, const struct life_line *line, struct own_people *own,
			bool french, FILE *out)
{
	const Trac__Event *e = line->input->event;
	const struct proved_entry *p = view_entry(v, line);
	char when[TIME_TEXT], reference[REFERENCE_MAX];
	struct buffer text;
	struct buffer said;
	buffer_init(&text, BRIEF_TEXT_MAX);
	zone_time(e->time_ms, french, when);
	write_format(&text, "%s  %s", date_mark(when, e->estimated),
		     safe(*p->author->title ? p->author->title : p->author->name));
	if (e->commune && *e->commune)
		write_format(&text, " (%s)", safe(e->commune));
	write_format(&text, "  %s  ", safe(bundle_reference(p, reference)));
	write_proof(p, french, &text);
	wrap_print(out, text_end(&text), 0, 4);
	buffer_reset(&text);
	buffer_init(&said, BRIEF_TEXT_MAX);
	if (e->body_case == TRAC__EVENT__BODY_CORRECTED)
		write_correction(v, line->input, french, &said);
	else
		body_words(e, french, &said);
	if (e->lot)
		write_format(&said, ", %s%s%s", field_label("lot", french), _(": "), safe(e->lot));
	if (e->agreement)
		write_format(&said, ", %s%s%s", field_label("agreement", french), _(": "),
			     safe(e->agreement));
	if (e->operator_)
		write_format(&said, ", %s%s%s", field_label("operator", french), _(": "),
			     safe(e->operator_));
	if (*own->member && !strcmp(own->member, p->author->name))
		people_write(&own->book, text_end(&said), &text);
	else
		write_format(&text, "%s", text_end(&said));
	buffer_clear(&said);
	print_below(out, &text);
	write_notes(line->notes, &text);
	print_below(out, &text);
	buffer_clear(&text);
}

/* Prints the events, the newest first, with all that they say. */
static void print_events(const struct view *v, const struct life_line *line, unsigned count,
			 bool french, FILE *out)
{
	struct own_people own = { .member = "" };
	if (v->home) {
		home_member(v->home, own.member);
		people_open(&own.book, v->home);
	}
	for (unsigned i = count; i-- > 0;)
		print_event(v, &line[i], &own, french, out);
	people_close(&own.book);
}

/* --- parts and alarms --- */

/* Appends "disk S3Z9NB0K (SSD, 256 GB)". */
static void write_part(const struct part_life *p, bool french, struct buffer *out)
{
	char size[NUMBER_TEXT];
	const char *component = word_label(&trac__component__descriptor, p->component, french);
	const char *type = word_label(&trac__medium_type__descriptor, p->medium_type, french);
	write_format(out, "%s %s", component ? component : _("part"), safe(p->said));
	if (type || p->capacity_bytes)
		write_format(out, " (%s%s%s)", type ? type : "",
			     type && p->capacity_bytes ? ", " : "",
			     p->capacity_bytes ? size_text(p->capacity_bytes, french, size) : "");
}

/* Prints the parts that a device holds. */
static void print_parts(const struct view *v, unsigned life, bool french, FILE *out)
{
	struct buffer text;
	buffer_init(&text, BRIEF_TEXT_MAX);
	for (unsigned i = 0; i < v->parts.count; i++) {
		const struct part_life *p = &v->parts.part[i];
		const struct stay *now = &p->stay[p->stay_count - 1];
		if (now->device != (int)life)
			continue;
		write_format(&text, "%s", text.used ? french ? "\u00a0; " : "; " : _("parts: "));
		write_part(p, french, &text);
		if (p->component == TRAC__COMPONENT__DISK)
			write_format(&text, _(": %s"),
				     data_state_label(now->data, french));
	}
	for (unsigned i = 0; i < v->parts.unnamed_count; i++) {
		const struct unnamed *u = &v->parts.unnamed[i];
		const struct part_life disk = {
			.component = TRAC__COMPONENT__DISK, .said = _("without a serial"),
			.medium_type = u->type, .capacity_bytes = u->capacity_bytes,
		};
		if (u->device != life)
			continue;
		write_format(&text, "%s", text.used ? french ? "\u00a0; " : "; " : _("parts: "));
		write_part(&disk, french, &text);
		write_format(&text, _(": %s"), data_state_label(u->data, french));
	}
	if (text.used)
		wrap_print(out, text_end(&text), 0, 2);
	buffer_clear(&text);
}

/* Prints the alarms about a device; life -1: about disks by themselves. */
static void print_alarms(const struct view *v, int life, bool french, FILE *out)
{
	char when[TIME_TEXT], reference[REFERENCE_MAX];
	for (unsigned i = v->parts.alarm_count; i-- > 0;) {
		const struct alarm *a = &v->parts.alarm[i];
		if (a->device != life)
			continue;
		fputs(a->healed ? "" : ink(out, INK_ALARM), out);
		fprintf(out, a->healed ? _("alarm, now resolved: %s") : _("ALARM: %s"),
			alarm_label(a->kind, french));
		fprintf(out, ", %s, %s (%s)\n", a->said ? safe(a->said) : _("disk not known"),
			when_text(a->at, french, when),
			safe(bundle_reference(view_entry_at(v, a->at), reference)));
		fputs(a->healed ? "" : ink(out, INK_PLAIN), out);
	}
}

/* --- where a part has been --- */

/* The device by its first identifier, by which lists are sorted. */
static const char *device_text(const struct view *v, int device)
{
	if (device < 0)
		return _("in stock");
	const struct life *l = &v->lives.life[device];
	return l->ident_count ? safe(l->ident[0].value) : _("device without identifier");
}

static int print_stays(const struct view *v, const struct part_life *p, bool french, FILE *out,
		       struct fault *f)
{
	struct text_table t;
	struct buffer text;
	buffer_init(&text, BRIEF_TEXT_MAX);
	write_part(p, french, &text);
	fprintf(out, "%s%s\n", text_end(&text), _(": location history"));
	buffer_clear(&text);
	table_start(&t);
	table_column(&t, _("DEVICE"), COLUMN_LEFT);
	table_column(&t, _("FROM"), COLUMN_LEFT);
	table_column(&t, _("UNTIL"), COLUMN_LEFT);
	table_column(&t, _("HELD BY"), COLUMN_WRAP);
	if (p->component == TRAC__COMPONENT__DISK) {
		table_column(&t, _("DATA AT THE END"), COLUMN_LEFT);
		table_column(&t, _("ERASED OR DESTROYED"), COLUMN_LEFT);
	}
	for (unsigned i = 0; i < p->stay_count; i++) {
		const struct stay *s = &p->stay[i];
		char when[TIME_TEXT];
		table_line(&t);
		table_cell(&t, "%s", device_text(v, s->device));
		table_cell(&t, "%s", when_text(s->from, french, when));
		table_cell(&t, "%s", s->to ? when_text(s->to, french, when) : _("now"));
		table_cell(&t, "%s", member_title(v, s->holder));
		if (p->component != TRAC__COMPONENT__DISK)
			continue;
		table_cell(&t, "%s", data_state_label(s->data, french));
		table_cell(&t, "%s", s->by ? when_text(s->by->input, french, when) : "");
	}
	return table_print(&t, out, f);
}

/* Prints where the part in the query has been; nothing if the query names no part. */
static int print_all_stays(const struct view *v, bool french, FILE *out, struct fault *f)
{
	for (unsigned i = 0; i < v->parts.count; i++) {
		const struct part_life *p = &v->parts.part[i];
		if (view_asks_for(v, p) && print_stays(v, p, french, out, f) < 0)
			return -1;
	}
	return 0;
}

/* --- one device --- */

/* References shown with a verdict; JSON lists all that a verdict holds. */
#define SHOWN_EVENTS 4

/* Of the last cycle; JSON has the others, too. */
static void print_verdicts(const struct view *v, unsigned life, bool french, FILE *out)
{
	struct verdict all[RULE_COUNT];
	const struct life *l = &v->lives.life[life];
	if (!l->cycle_count)
		return;
	verdicts_judge(&v->lives, &v->parts, life, l->cycle_count - 1, all);
	fprintf(out, "\n%s\n", _("Rule checks, each with its result, its reason and the events "
				 "that it is based on:"));
	for (int r = 0; r < RULE_COUNT; r++) {
		const struct verdict *d = &all[r];
		struct buffer text;
		if (d->truth == NOT_APPLICABLE)
			continue;
		buffer_init(&text, BRIEF_TEXT_MAX);
		fprintf(out, "%s%s%s\n  ", rule_label((enum rule)r, french),
			french ? "\u00a0: " : ": ", truth_label(d->truth, french));
		write_format(&text, "%s", safe(french ? d->reason_fr : d->reason));
		char reference[REFERENCE_MAX];
		const unsigned shown = d->count < SHOWN_EVENTS ? d->count : SHOWN_EVENTS;
		for (unsigned i = 0; i < shown; i++)
			write_format(&text, "%s%s", i ? ", " : " - ",
				     safe(bundle_reference(view_entry_at(v, d->event[i]),
							   reference)));
		if (d->count > shown)
			write_format(&text, " +%u", d->count - shown);
		wrap_print(out, text_end(&text), 2, 2);
		buffer_clear(&text);
	}
}

static void print_life(const struct view *v, unsigned life, bool french, FILE *out)
{
	const struct life *l = &v->lives.life[life];
	struct buffer text;
	print_alarms(v, (int)life, french, out);
	const char *type = word_label(&trac__device_type__descriptor, l->type, french);
	buffer_init(&text, BRIEF_TEXT_MAX);
	write_format(&text, "%s", _("device: "));
	for (unsigned i = 0; i < l->ident_count; i++) {
		const char *kind = word_label(&trac__identifier_kind__descriptor, l->ident[i].kind,
					      french);
		write_format(&text, "%s", i ? ", " : "");
		identifier_words(kind, l->ident[i].value, l->ident[i].scope, &text);
	}
	wrap_print(out, text_end(&text), 0, 2);
	buffer_reset(&text);
	write_format(&text, _("type: %s; state: %s; data: %s; held by: %s"),
		     type ? type : _("not stated"),
		     life_state_label(l->state, french), life_data_label(l, french),
		     l->state == STATE_DISTRIBUTED && !*l->holder ? _("no workshop")
								  : member_title(v, l->holder));
	if (life_is_abandoned(l))
		write_format(&text, "%s", _(", which has closed or left the network"));
	wrap_print(out, text_end(&text), 0, 2);
	buffer_clear(&text);
	/* why its identifiers are taken to belong to one device */
	static const char *const how[] = {
		[BY_ENTRY] = N_("treated as one device, because a single event lists the two "
				"identifiers together"),
		[BY_LINK] = N_("linked manually"),
		[BY_BARE_SERIAL] = N_("treated as one device, because the serial numbers match. "
				      "One record omits the maker, but only one maker is known to "
				      "use this number"),
		[BY_MEDIUM_PAIR] = N_("treated as one device, because the records have two "
				      "identifiers in common (one would not be enough)"),
		[BY_ANNOUNCEMENT] = N_("treated as one device, because the donor listed this "
				       "serial number for a lot, and a matching device arrived in "
				       "that lot"),
	};
	char name[2][NAME_TEXT];
	for (unsigned i = 0; i < l->evidence_count; i++) {
		const struct join_reason *e = &l->evidence[i];
		fprintf(out, "%s%s = %s%s%s", _("identifiers linked: "),
			ident_text(&l->ident[e->a], french, name[0]),
			ident_text(&l->ident[e->b], french, name[1]), _(": "),
			_(how[e->how]));
		if (e->at) {
			char reference[REFERENCE_MAX];
			fprintf(out, " (%s)", safe(bundle_reference(view_entry_at(v, e->at),
								    reference)));
		}
		fputc('\n', out);
	}
	print_parts(v, life, french, out);
	fputc('\n', out);
	print_events(v, l->line, l->line_count, french, out);
	print_verdicts(v, life, french, out);
}

/* --- what the answer rests on --- */

/* The number of hubs that vouch for each log, and since when. */
static void print_vouched(const struct view *v, bool french, FILE *out)
{
	const struct opened_bundle *b = &v->bundle;
	if (b->log_count == 0 || (cosign_marks_all(b->registry) == 0 && v->reach.need == 0))
		return;
	if (v->home && home_is_standalone(v->home)) {
		fprintf(out, "\n%s\n", _("This workshop is standalone, so no hub cosigns its log."));
		return;
	}
	fprintf(out, "\n%s\n", _("Cosignatures by hubs, which confirm that they saw only one "
				 "version of each log:"));
	for (unsigned i = 0; i < b->log_count; i++) {
		const struct proved_log *l = &b->log[i];
		struct policy_word w;
		char when[TIME_TEXT], at[NUMBER_TEXT], of[NUMBER_TEXT];
		policy_judge(&w, &l->vouches, v->bundle.registry, l->origin, v->reach.need);
		int64_t since_ms = w.since_s * 1000;
		/* skip the other branch of a forked log: print_forks() reports the fork */
		if (l->size == 0 || l->branch || (w.of == 0 && w.enough && w.count == 0))
			continue;
		if (w.count > 0)
			fprintf(out, dngettext("trac",
				"  %s: cosigned by %u hub since %s (eligible hubs: %u)",
				"  %s: cosigned by %u hubs since %s (eligible hubs: %u)", w.count),
				safe_log(l->origin), w.count,
				zone_time(since_ms, french, when), w.of);
		else if (w.of > 0)
			fprintf(out, _("  %s: not yet cosigned by any hub (eligible hubs: %u)"),
				     safe_log(l->origin), w.of);
		else
			fprintf(out, _("  %s: there is no hub that can cosign this log"),
				     safe_log(l->origin));
		if (w.count > 0 && l->vouched_size < l->size) {
			fputs(_("; "), out);
			fprintf(out, _("the cosignatures cover the first %s of %s entries"),
				number_text(l->vouched_size, french, at),
				number_text(l->size, french, of));
		}
		if (!w.enough) {
			fputs(_("; "), out);
			fprintf(out, _("NOT ENOUGH cosignatures: %u required"), w.need);
		}
		fputc('\n', out);
	}
}

static uint64_t count_valid(const struct closed_log *final, const struct member *author)
{
	const bool has_void = final->epoch == author->epoch && final->size > author->revoked_from;
	return has_void ? author->revoked_from : final->size;
}

/* The forked logs that the view depends on. */
static void print_forks(const struct view *v, bool french, FILE *out)
{
	const struct opened_bundle *b = &v->bundle;
	if (!b->fork_count)
		return;
	fprintf(out, "\n%s\n", _("FORKED: each of these logs exists in two conflicting signed "
				 "versions (branches).\n"
				 "Entries found in only one branch are in doubt."));
	for (unsigned i = 0; i < b->fork_count; i++) {
		const struct proved_fork *fork = &b->fork[i];
		const struct fork_evidence *e = &fork->evidence;
		const struct closed_log *closed = registry_final_of(b->registry, fork->origin);
		char small[NUMBER_TEXT], large[NUMBER_TEXT];
		fprintf(out, _("  the log %s has two signed branches, with %s and %s entries"),
			safe_log(fork->origin), number_text(e->small.head.size, french, small),
			number_text(e->large.head.size, french, large));
		fputs(_("; "), out);
		if (e->common)
			fprintf(out, _("the first %s entries are in both branches of the log"),
				     number_text(e->common, french, small));
		else
			fputs(_("it is not yet known how many entries the log's two conflicting "
				"branches share"), out);
		if (*fork->from) {
			fputs(_("; "), out);
			fprintf(out, _("the conflicting version of this log was reported by %s"),
				safe(fork->from));
		}
		fputc('\n', out);
		if (!fork->author)
			continue;
		/* which of its entries count */
		if (closed)
			fprintf(out, _("    The log exists in two conflicting versions, and the "
				       "network's authority chose one.\n"
				       "    The first %s entries of that version are valid, as are "
				       "entries common to both versions.\n"),
				     number_text(count_valid(closed, fork->author), french, small));
		else
			fputs(_("    The log exists in two conflicting versions. Until the "
				"network's authority chooses one,\n"
				"    only the entries common to both versions are used.\n"), out);
	}
}

/* --- all of it --- */

/* An edit of the maker leaves the original events in a device of their own, which is void. */
static void print_others(const struct view *v, bool french, FILE *out)
{
	unsigned others = v->lives.count - v->asked_count;
	for (unsigned i = 0; i < v->lives.count; i++) {
		const struct life *l = &v->lives.life[i];
		if (v->asked[i] || view_is_other_version(v, i) || !life_is_void(l))
			continue;
		fprintf(out, "\n%s\n", _("corrected events with another number or maker:"));
		print_events(v, l->line, l->line_count, french, out);
		others--;
	}
	if (others)
		fprintf(out, _("\nother devices named in these events: %u\n"), others);
}

static int print_detail(const struct view *v, bool french, FILE *out, struct fault *f)
{
	struct buffer text;
	char number[NUMBER_TEXT];
	if (v->asked_count > 1 && !view_asks_part(v))
		fprintf(out, _("ambiguous: %u devices have this identifier\n\n"), v->asked_count);
	print_alarms(v, -1, french, out);
	if (print_all_stays(v, french, out, f) < 0)
		return -1;
	bool first = !view_asks_part(v);
	for (unsigned i = 0; i < v->lives.count; i++) {
		if (!v->asked[i] && !view_is_other_version(v, i))
			continue;
		fputs(first ? "" : "\n", out);
		first = false;
		print_life(v, i, french, out);
	}
	if (v->lives.other_count) {
		fprintf(out, "%s%s\n", first ? "" : "\n",
			_("events about a lot, or about no particular device:"));
		print_events(v, v->lives.other, v->lives.other_count, french, out);
	}
	print_others(v, french, out);
	if (v->unreadable)
		fprintf(out, _("\nunreadable entries, written by a newer version of tracd: %u\n"),
			v->unreadable);
	buffer_init(&text, BRIEF_TEXT_MAX);
	reach_write(&v->reach, &text);
	for (unsigned i = 0; v->reach.hub_count > 1 && i < v->reach.hub_count; i++)
		write_format(&text, "%s%s", i ? ", " : _("hubs also queried: "),
			     safe(v->reach.hub[i]));
	if (text.used) {
		fputc('\n', out);
		wrap_print(out, text_end(&text), 0, 2);
	}
	buffer_clear(&text);
	print_vouched(v, french, out);
	print_forks(v, french, out);
	if (v->bundle.message->cut)
		fprintf(out, "\n%s\n", _("The result is incomplete, because there are too many "
					 "events. Use a more specific identifier."));
	if (!view_missing(v))
		return 0;
	fprintf(out, "\n%s\n", _("Entries that this node has not received yet:"));
	for (size_t i = 0; i < v->bundle.message->n_known; i++) {
		const Trac__KnownHead *k = v->bundle.message->known[i];
		if (k->size <= k->held)
			continue;
		fprintf(out, dngettext("trac", "  %s: %s entry missing\n",
				       "  %s: %s entries missing\n", k->size - k->held),
			safe_log(k->origin),
			number_text(k->size - k->held, french, number));
	}
	return 0;
}

int view_print(const struct view *v, bool detail, bool french, FILE *out, struct fault *f)
{
	const struct brief b = { .view = v, .french = french, .out = out };
	if (detail)
		return print_detail(v, french, out, f);
	brief_print(&b);
	return 0;
}

void attach_say_kept(const struct context *c)
{
	wrap_format(c->err, "%s\n", _("The file is stored unchanged. If it contains personal data, "
				      "you can delete it with trac attach --delete HASH"));
}
