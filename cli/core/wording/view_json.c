/* A view as JSON, in the format of VIEW_JSON in view.h. */
#include "cli/core/wording/view_json.h"

#include "cli/core/client/client.h"
#include "cli/core/fields/body.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/disk_text.h"
#include "cli/core/wording/erasure_text.h"
#include "cli/core/wording/lock.h"
#include "cli/core/wording/name.h"
#include "proto/bundle/bundle.h"
#include "proto/bundle/bundle_said.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/history/history.h"
#include "proto/members/policy.h"
#include "proto/verdict/verdict.h"

static json_t *reference_json(const struct view *v, const struct life_input *at)
{
	return at ? entry_json(view_entry_at(v, at)) : json_null();
}

static json_t *time_json(const struct life_input *at)
{
	return at ? json_time(at->event->time_ms, event_zone(at->event)) : json_null();
}

/* --- events --- */

static json_t *notes_json(unsigned notes)
{
	static const struct { unsigned bit; const char *name; } row[] = {
		{ NOTE_CORRECTED, "corrected" }, { NOTE_OUT_OF_ORDER, "out_of_order" },
		{ NOTE_REPEATED, "repeated" }, { NOTE_INVALID, "invalid" },
		{ NOTE_CLOCK_SUSPECT, "clock_suspect" }, { NOTE_CUSTODY, "custody" },
		{ NOTE_IMPLAUSIBLE, "implausible" },     { NOTE_SHIPMENT, "shipment" },
		{ NOTE_NOT_KEEPER, "not_counted" },      { NOTE_DISPUTED, "disputed" },
		{ NOTE_AMBIGUOUS, "ambiguous_disk" },
	};
	json_t *list = json_array();
	for (unsigned i = 0; i < sizeof row / sizeof *row; i++) {
		if (notes & row[i].bit)
			json_array_append_new(list, json_string(row[i].name));
	}
	return list;
}

static const char *proof_word(enum line_proof proof)
{
	return proof == LINE_PROVED ? "proved" : proof == LINE_PENDING ? "pending" :
		proof == LINE_ORPHAN ? "orphan" : "revoked";
}

json_t *view_event_json(const struct view *v, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	const struct proved_entry *p = view_entry(v, line);
	const struct kind *k = NULL;
	char reference[REFERENCE_MAX];
	event_body(e, &k);
	json_t *body = body_json(e);
	return json_pack("{s:s, s:o, s:o, s:o, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:s, "
			 "s:I, s:b, s:b, s:b, s:o, s:s, s:i, s:o*}",
			 "reference", bundle_reference(p, reference),
			 "id", json_hex((struct span){ e->id.data, e->id.len }),
			 "time", json_time(e->time_ms, event_zone(e)),
			 "recorded", json_time(e->recorded_ms, event_zone(e)),
			 "author", p->author->name, "title", json_text(p->author->title),
			 "commune", json_text(e->commune), "kind", json_text(k ? k->name : NULL),
			 "lot", json_text(e->lot), "operator", json_text(e->operator_),
			 "agreement", json_text(e->agreement), "body", body ? body : json_null(),
			 "attachments", attachments_json(e),
			 "proof", proof_word(p->proof), "tree_size", (json_int_t)p->tree_size,
			 "contested", (int)(p->contested || entry_is_discarded(p)),
			 "branch", (int)p->branch,
			 "counted", p->counts && !(line->notes & NOTE_NOT_KEEPER),
			 "notes", notes_json(line->notes),
			 "state", life_state_name(line->state), "cycle", (int)line->cycle,
			 "estimated", e->estimated ? json_true() : NULL);
}

static json_t *events_json(const struct view *v, const struct life_line *line, unsigned count)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < count; i++)
		json_array_append_new(list, view_event_json(v, &line[i]));
	return list;
}

/* --- parts and alarms --- */

static json_t *part_json(const struct part_life *p)
{
	return json_pack("{s:o, s:s, s:o, s:o, s:o, s:o}", "kind",
			 json_text(word_of(&trac__identifier_kind__descriptor, p->ident.kind,
					   false)),
			 "value", p->said, "component",
			 json_text(word_of(&trac__component__descriptor, p->component, false)),
			 "type", json_text(word_of(&trac__medium_type__descriptor,
						   p->medium_type, false)),
			 "capacity_bytes", p->capacity_bytes
				 ? json_integer((json_int_t)p->capacity_bytes) : json_null(),
			 "model", json_text(p->model));
}

static json_t *data_json(const struct part_life *p, const struct stay *s)
{
	bool disk = p->component == TRAC__COMPONENT__DISK;
	return disk ? json_string(data_state_name(s->data)) : json_null();
}

static json_t *wipe_json(const struct view *v, const struct life_line *by)
{
	json_t *doubts = json_array();
	for (unsigned i = 0; by && i < DOUBTS; i++) {
		const enum doubt one = (enum doubt)(1u << i);
		if (by->doubts & one)
			json_array_append_new(doubts, json_string(doubt_name(one)));
	}
	json_t *wipe = !by ? json_null() : json_pack(
		"{s:o, s:o, s:b, s:O}", "reference", reference_json(v, by->input), "time",
		time_json(by->input), "verified", !event_is_unverified(by->input->event), "doubts",
		doubts);
	json_decref(doubts);
	return wipe;
}

/* The disks of a device that have neither serial nor WWN. */
static json_t *view_unnamed_json(const struct view *v, unsigned life)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < v->parts.unnamed_count; i++) {
		const struct unnamed *u = &v->parts.unnamed[i];
		if (u->device != life)
			continue;
		json_array_append_new(list, json_pack(
			"{s:o, s:o, s:s, s:o}", "type",
			json_text(word_of(&trac__medium_type__descriptor, u->type, false)),
			"capacity_bytes", u->capacity_bytes
				? json_integer((json_int_t)u->capacity_bytes) : json_null(),
			"data", data_state_name(u->data), "wipe", wipe_json(v, u->by)));
	}
	return list;
}

static json_t *view_disks_json(const struct life *l)
{
	json_t *list = json_array();
	char word[DISK_WORD_SIZE];
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		const ProtobufCBinaryData *id = d->opened ? &d->opened->event->id : NULL;
		json_array_append_new(
			list,
			json_pack("{s:s, s:o, s:s, s:s, s:o, s:i}", "disk", disk_word(l, d, word),
				  "serial", json_text(d->serial), "place",
				  disk_place_name(d->place), "data", data_state_name(d->data),
				  "entry",
				  id ? json_hex((struct span){ id->data, id->len }) : json_null(),
				  "entry_position", (int)d->position));
	}
	return list;
}

static json_t *view_parts_json(const struct view *v, unsigned life)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < v->parts.count; i++) {
		const struct part_life *p = &v->parts.part[i];
		const struct stay *now = &p->stay[p->stay_count - 1];
		if (now->device != (int)life)
			continue;
		json_t *one = part_json(p);
		json_object_set_new(one, "data", data_json(p, now));
		json_object_set_new(one, "wipe", wipe_json(v, now->by));
		json_array_append_new(list, one);
	}
	return list;
}

static json_t *view_alarms_json(const struct view *v, int life)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < v->parts.alarm_count; i++) {
		const struct alarm *a = &v->parts.alarm[i];
		if (a->device != life)
			continue;
		json_array_append_new(list, json_pack(
			"{s:s, s:o, s:o, s:o, s:b}", "kind", alarm_name(a->kind), "medium",
			json_text(a->said), "time", time_json(a->at), "reference",
			reference_json(v, a->at), "healed", a->healed));
	}
	return list;
}

static json_t *device_json(const struct view *v, int device)
{
	bool known = device >= 0 && v->lives.life[device].ident_count;
	return known ? json_text(v->lives.life[device].ident[0].value) : json_null();
}

static json_t *stay_json(const struct view *v, const struct part_life *p, const struct stay *s)
{
	return json_pack("{s:b, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "stock",
			 s->device < 0, "device", device_json(v, s->device), "since",
			 time_json(s->from), "from", reference_json(v, s->from), "until",
			 time_json(s->to), "to", reference_json(v, s->to), "holder",
			 json_text(s->holder), "data", data_json(p, s), "erased",
			 reference_json(v, s->erased), "wipe", wipe_json(v, s->by));
}

static json_t *view_stays_json(const struct view *v)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < v->parts.count; i++) {
		const struct part_life *p = &v->parts.part[i];
		if (!view_asks_for(v, p))
			continue;
		json_t *one = part_json(p), *stays = json_array();
		for (unsigned k = 0; k < p->stay_count; k++)
			json_array_append_new(stays, stay_json(v, p, &p->stay[k]));
		json_object_set_new(one, "stays", stays);
		json_array_append_new(list, one);
	}
	return list;
}

/* --- one device --- */

static const char *how_name(enum evidence_how how)
{
	static const char *const name[] = {
		[BY_ENTRY] = "entry", [BY_LINK] = "link", [BY_BARE_SERIAL] = "bare_serial",
		[BY_MEDIUM_PAIR] = "medium_pair", [BY_ANNOUNCEMENT] = "announcement",
	};
	return name[how];
}

static json_t *view_why_json(const struct view *v, const struct life *l)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < l->evidence_count; i++) {
		const struct join_reason *e = &l->evidence[i];
		json_array_append_new(list, json_pack(
			"{s:o, s:o, s:s, s:o}", "a", ident_json(&l->ident[e->a]), "b",
			ident_json(&l->ident[e->b]), "how", how_name(e->how), "reference",
			e->at ? entry_json(view_entry_at(v, e->at)) : json_null()));
	}
	return list;
}

json_t *view_idents_json(const struct life *l)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < l->ident_count; i++) {
		const struct ident *id = &l->ident[i];
		json_array_append_new(list, json_pack(
			"{s:o, s:s, s:o}", "kind",
			json_text(word_of(&trac__identifier_kind__descriptor, id->kind, false)),
			"value", id->value, "scope", json_text(id->scope)));
	}
	return list;
}

/* JSON has verdicts for this many of the last cycles. More cycles suggest a junk identifier, and
 * each verdict needs a scan of the whole history. */
#define SHOWN_CYCLES 16

static json_t *verdict_json(const struct view *v, unsigned cycle, const struct verdict *d)
{
	json_t *events = json_array();
	char reference[REFERENCE_MAX];
	for (unsigned i = 0; i < d->count && i < VERDICT_EVENTS_MAX; i++)
		json_array_append_new(events, json_string(bundle_reference(
			view_entry_at(v, d->event[i]), reference)));
	return json_pack("{s:i, s:s, s:s, s:s, s:s, s:i, s:o}", "cycle", (int)cycle, "rule",
			 rule_name(d->rule), "verdict", truth_name(d->truth), "reason",
			 d->reason, "source", d->source, "decided_by", (int)d->count, "events",
			 events);
}

static json_t *view_verdicts_json(const struct view *v, unsigned life)
{
	struct verdict all[RULE_COUNT];
	json_t *list = json_array();
	unsigned count = v->lives.life[life].cycle_count;
	for (unsigned c = count > SHOWN_CYCLES ? count - SHOWN_CYCLES : 0; c < count; c++) {
		verdicts_judge(&v->lives, &v->parts, life, c, all);
		for (int r = 0; r < RULE_COUNT; r++)
			json_array_append_new(list, verdict_json(v, c, &all[r]));
	}
	return list;
}

json_t *view_life_json(const struct view *v, unsigned life)
{
	const struct life *l = &v->lives.life[life];
	const struct device_erasure erasure = device_erasure(&v->lives, l);
	return json_pack(
		"{s:o, s:o, s:o, s:s, s:s, s:b, s:s, s:b, s:o, s:o, s:i, s:o, s:o, s:o, s:o, s:o"
		", s:s, s:o, s:b}",
		"identifiers", view_idents_json(l), "why_one", view_why_json(v, l), "type",
		json_text(word_of(&trac__device_type__descriptor, l->type, false)), "state",
		life_state_name(l->state), "data", data_state_name(l->data), "below_level",
		l->data == DATA_WEAK, "required_method", erasure_method_name(erasure.method),
		"in_repair", life_holds_user_files(l), "locks",
		locks_json(life_locks(l, l->cycle_count)), "holder", json_text(l->holder), "cycles",
		(int)l->cycle_count, "parts", view_parts_json(v, life), "unnamed_disks",
		view_unnamed_json(v, life), "alarms", view_alarms_json(v, (int)life), "verdicts",
		view_verdicts_json(v, life), "events", events_json(v, l->line, l->line_count),
		"donor_data", data_state_name(donor_data(&v->parts, l, l->cycle_count - 1)),
		"disks", view_disks_json(l), "holder_closed", life_is_abandoned(l));
}

/* --- what the answer rests on --- */

static json_t *by_json(const struct vouches *v)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < v->count; i++)
		json_array_append_new(list, json_pack(
			"{s:s, s:o}", "hub", v->vouch[i].hub->name,
			"time", json_time(v->vouch[i].time_s * 1000, 0)));
	return list;
}

static json_t *said_json(const struct view *v, const struct proved_log *l)
{
	struct said said;
	bool found = l->key && bundle_key_said(&v->bundle, l->key->key, &said);
	return found ? json_integer((json_int_t)said.index) : json_null();
}

static json_t *view_vouched_json(const struct view *v)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < v->bundle.log_count; i++) {
		const struct proved_log *l = &v->bundle.log[i];
		struct policy_word w;
		policy_judge(&w, &l->vouches, v->bundle.registry, l->origin, v->reach.need);
		json_array_append_new(list, json_pack(
			"{s:o, s:o, s:o, s:I, s:I, s:i, s:i, s:i, s:b, s:o, s:o}", "log",
			json_text(l->origin), "key", l->key
			? json_hex((struct span){ l->key->id, sizeof l->key->id }) : json_null(),
			"statement", said_json(v, l), "size", (json_int_t)l->size,
			"vouched_size", (json_int_t)l->vouched_size, "hubs", (int)w.count,
			"of", (int)w.of, "wanted", (int)w.need, "enough", w.enough,
			"since", w.count ? json_time(w.since_s * 1000, 0) : json_null(),
			"by", by_json(&l->vouches)));
	}
	return list;
}

static json_t *view_forks_json(const struct view *v)
{
	const struct opened_bundle *b = &v->bundle;
	json_t *list = json_array();
	for (unsigned i = 0; i < b->fork_count; i++) {
		const struct fork_evidence *e = &b->fork[i].evidence;
		json_array_append_new(list, json_pack(
			"{s:o, s:I, s:I, s:I, s:o}", "log", json_text(b->fork[i].origin),
			"small", (json_int_t)e->small.head.size, "large",
			(json_int_t)e->large.head.size, "common", (json_int_t)e->common,
			"shown_by", json_text(*b->fork[i].from ? b->fork[i].from : NULL)));
	}
	return list;
}

static json_t *missing_json(const struct view *v)
{
	json_t *list = json_array();
	for (size_t i = 0; i < v->bundle.message->n_known; i++) {
		const Trac__KnownHead *k = v->bundle.message->known[i];
		if (k->size > k->held)
			json_array_append_new(list, json_pack(
				"{s:o, s:I, s:I}", "log", json_text(k->origin), "known",
				(json_int_t)k->size, "held", (json_int_t)k->held));
	}
	return list;
}

/* --- all of it --- */

json_t *view_json(const struct view *v)
{
	const Trac__Bundle *m = v->bundle.message;
	json_t *devices = json_array();
	for (unsigned i = 0; i < v->lives.count; i++) {
		if (v->asked[i])
			json_array_append_new(devices, view_life_json(v, i));
	}
	for (unsigned i = 0; i < v->lives.count; i++) {
		if (view_is_other_version(v, i))
			json_array_append_new(devices, view_life_json(v, i));
	}
	json_t *all = json_pack(
		"{s:o, s:o, s:o, s:b, s:b, s:i, s:i, s:i, s:i, s:i, s:i, s:o, s:o, s:o, s:o, s:o, "
		"s:o}",
		"network", json_text(m->network), "query", json_text(m->query), "made",
		json_time(m->made_ms, 0), "ambiguous", v->asked_count > 1 && !view_asks_part(v),
		"cut", (int)m->cut, "proved", (int)v->proved, "pending", (int)v->pending, "revoked",
		(int)v->revoked, "orphans", (int)v->orphans, "contested", (int)v->contested,
		"unreadable", (int)v->unreadable, "devices", devices, "vouched",
		view_vouched_json(v), "other", events_json(v, v->lives.other, v->lives.other_count),
		"missing", missing_json(v), "forks", view_forks_json(v), "part",
		view_stays_json(v));
	reach_json(&v->reach, all);
	return view_complete_json(v, all);
}
