/*
 * The one table of rules: what each warning means for its event.
 *
 * An event that contradicts the history is signed only if its warning is confirmed. Bad news is
 * always signed, because a refusal would hide it.
 */
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/internal.h"
#include "proto/base/shell.h"
#include "proto/calendar/commune.h"
#include "proto/event/check.h"
#include "proto/event/wipe.h"
#include "proto/verdict/verdict.h"

#define DATE_UNKNOWN "DATE"

enum ruling {
	NOTICE,
	RISK, /* A person confirms it in a form, and a program is only told. */
	CONTRADICTION,
	ERROR, /* No confirmation helps. */
};

static const struct {
	const char *code;
	enum ruling verdict;
	const char *advice; /* the command that was probably meant, up to its device, or NULL */
} rules[WARNING_COUNT] = {
	[WARNING_ALREADY_GONE] = { "already_gone", CONTRADICTION, "record returned" },
	[WARNING_HELD_ELSEWHERE] = { "held_elsewhere", CONTRADICTION, "show" },
	[WARNING_NEVER_RECEIVED] = { "never_received", CONTRADICTION, "record received" },
	[WARNING_ALREADY_HERE] = { "already_here", CONTRADICTION, "show" },
	[WARNING_NEVER_LEFT] = { "never_left", CONTRADICTION, "show" },
	[WARNING_NOT_ERASED] = { "not_erased", RISK, NULL },
	[WARNING_BELOW_LEVEL] = { "below_level", RISK, NULL },
	[WARNING_LOCKED] = { "locked", RISK, NULL },
	[WARNING_NOT_WORKING] = { "not_working", CONTRADICTION, "record tested" },
	[WARNING_LEAVES_AGAIN] = { "leaves_again", CONTRADICTION, "show" },
	[WARNING_OVER_PRICE_CAP] = { "over_price_cap", RISK, NULL },
	[WARNING_WRONG_REASON] = { "wrong_reason", CONTRADICTION, "record returned" },
	[WARNING_STILL_AWAY] = { "still_away", CONTRADICTION, "record returned" },
	[WARNING_OPEN_SHIPMENT] = { "open_shipment", CONTRADICTION, "record arrived" },
	[WARNING_REPEATED] = { "repeated", CONTRADICTION, "show" },
	[WARNING_RESERVED] = { "reserved", CONTRADICTION, "record unreserved" },
	[WARNING_REQUEST_MET] = { "request_met", CONTRADICTION, NULL },
	[WARNING_REQUEST_TAKEN] = { "request_taken", CONTRADICTION, NULL },
	[WARNING_MAY_REPLACE] = { "may_replace", CONTRADICTION, NULL },
	[WARNING_UNKNOWN_REQUEST] = { "unknown_request", CONTRADICTION, NULL },
	[WARNING_NOT_REFURBISHED] = { "not_refurbished", NOTICE, NULL },
	[WARNING_OVER_VALUE_LIMIT] = { "over_value_limit", NOTICE, NULL },
	[WARNING_UNKNOWN_EVENT] = { "unknown_event", ERROR, NULL },
	[WARNING_ALREADY_UNDONE] = { "already_undone", ERROR, NULL },
	[WARNING_UNRELATED_REPLACEMENT] = { "unrelated_replacement", ERROR, NULL },
	[WARNING_REPLACED_NUMBER] = { "replaced_number", ERROR, NULL },
	[WARNING_NOT_COUNTED] = { "not_counted", CONTRADICTION, "show" },
	[WARNING_DISPUTED] = { "disputed", CONTRADICTION, "record received" },
	[WARNING_REVOKED_RECIPIENT] = { "revoked_recipient", CONTRADICTION, NULL },
	[WARNING_UNKNOWN_RECIPIENT] = { "unknown_recipient", CONTRADICTION, NULL },
	[WARNING_OTHER_MAKER] = { "other_maker", CONTRADICTION, "show" },
	[WARNING_AMBIGUOUS_DISK] = { "ambiguous_disk", NOTICE, NULL },
	[WARNING_OLD_DISK_UNKNOWN] = { "old_disk_unknown", NOTICE, NULL },
	[WARNING_STORAGE_REPAIRED] = { "storage_repaired", ERROR, NULL },
	[WARNING_NOT_CHECKED] = { "not_checked", NOTICE, NULL },
	[WARNING_FOREIGN_DISK] = { "foreign_disk", CONTRADICTION, "show" },
	[WARNING_DEVICE_AS_DISK] = { "device_as_disk", CONTRADICTION, "show" },
	[WARNING_FOREIGN_ASSET_TAG] = { "foreign_asset_tag", CONTRADICTION, NULL },
	[WARNING_NOT_ARRIVED] = { "not_arrived", CONTRADICTION, "record received" },
	[WARNING_SIMILAR_NUMBER] = { "similar_number", CONTRADICTION, NULL },
	[WARNING_BEHIND_REVIEW] = { "behind_review", CONTRADICTION, NULL },
	[WARNING_ARRIVAL_IMPLIED] = { "arrival_implied", NOTICE, NULL },
};

static enum ruling find_verdict(const struct queued_event *one, enum warning w)
{
	const bool is_bad_news = event_counts_despite_fork(one->event);
	/* A workshop may run its tools before it records the arrivals. */
	const bool is_early_report = w == WARNING_NOT_ARRIVED && one->context.is_report;
	/* The other workshop has yet to record its shipment. */
	const bool is_explained = w == WARNING_DISPUTED && event_is_from_workshop(one->event);
	if (is_bad_news || is_early_report || is_explained || one->found->excused & WARNING_BIT(w))
		return NOTICE;
	return rules[w].verdict;
}

bool rule_needs_confirmation(const struct queued_event *one, enum warning w)
{
	return find_verdict(one, w) == CONTRADICTION;
}

/* --- codes --- */

const char *warning_code(enum warning w)
{
	return rules[w].code;
}

void warnings_write_set(uint64_t set, struct buffer *out)
{
	const size_t start = out->used;
	for (enum warning w = 0; w < WARNING_COUNT; w++) {
		if (set & WARNING_BIT(w))
			write_format(out, "%s%s", out->used > start ? "," : "", rules[w].code);
	}
}

int warnings_read_codes(const char *codes, uint64_t *set, struct fault *f)
{
	for (size_t size; codes && *(codes += strspn(codes, ", ")); codes += size) {
		enum warning w = 0;
		size = strcspn(codes, ", ");
		while (w < WARNING_COUNT
		       && (strlen(rules[w].code) != size
			   || strncmp(rules[w].code, codes, size) != 0))
			w++;
		if (w == WARNING_COUNT)
			return fault_set(
				f, FAULT_INPUT,
				"%1s: \"%s\" is not the code of a warning. Copy the code from "
				"the refusal, such as not_arrived",
				FIELD_CONFIRM, quote_text(codes).text);
		*set |= WARNING_BIT(w);
	}
	return 0;
}

/* Such advice records the event in another way, on its own day. Other advice records a step that
 * is missing, on a day that only the user knows. */
static bool is_instead(enum warning w)
{
	return w == WARNING_WRONG_REASON || w == WARNING_STILL_AWAY || w == WARNING_OPEN_SHIPMENT
	       || w == WARNING_DISPUTED;
}

static bool has_own_advice(const struct queued_event *one, enum warning w)
{
	const unsigned tag = one->event->body_case;
	if (!strcmp(rules[w].advice, "record returned"))
		return one->found->reason;
	if (w == WARNING_DISPUTED)
		return tag == TRAC__EVENT__BODY_RECEIVED && !one->found->precedes_dispute;
	return strcmp(rules[w].advice, "show") != 0 && !*one->found->arrival_day
	       && tag != TRAC__EVENT__BODY_RETURNED;
}

static void write_advice(const struct queued_event *one, enum warning w, const char *device,
			 struct buffer *out)
{
	const Trac__Event *e = one->event;
	const struct finding *found = one->found;
	const bool is_about_arrival = w == WARNING_ALREADY_HERE || w == WARNING_NOT_ARRIVED
				      || w == WARNING_NEVER_RECEIVED;
	char day[TIME_TEXT];
	date_text(e->time_ms, event_zone(e), false, day);
	if (is_about_arrival && *found->arrival) {
		write_format(out, "trac edit %s date=%s", found->arrival,
			     w == WARNING_ALREADY_HERE ? day : DATE_UNKNOWN);
		return;
	}
	const bool is_own = has_own_advice(one, w);
	write_format(out, "trac %s %s", is_own ? rules[w].advice : "show",
		     shell_command("%s", device).text);
	if (!is_own)
		return;
	if (!strcmp(rules[w].advice, "record returned"))
		write_format(out, " reason=%s", found->reason);
	if (w == WARNING_NOT_WORKING)
		write_format(out, " OUTCOME");
	if (w == WARNING_DISPUTED)
		write_format(out, " origin=network");
	if (is_instead(w) ? event_has_only_day(e) : w != WARNING_RESERVED)
		write_format(out, " date=%s", is_instead(w) ? day : DATE_UNKNOWN);
}

json_t *rule_advise(const struct queued_event *one, enum warning w)
{
	const bool has_owner = w == WARNING_FOREIGN_DISK && *one->found->owner;
	const char *device = has_owner ? one->found->owner : event_lookup_key(one->event);
	if (!rules[w].advice || !device)
		return NULL;
	struct buffer text = { .max = 2 * SHELL_COMMAND_MAX };
	write_advice(one, w, device, &text);
	json_t *advice = json_string(text_end(&text));
	buffer_clear(&text);
	return advice;
}

/* --- refusals --- */

static const char unconfirmed[] = FAULT_WORDS("not recorded without confirm=%s");
static const char in_strict_mode[] =
	FAULT_WORDS("refused in strict mode, because of the warning %s");
static const char in_error[] = FAULT_WORDS("not recorded (%s)");

bool refusal_is_confirmable(const struct refusal *r)
{
	for (enum warning w = 0; w < WARNING_COUNT; w++) {
		if (r->codes & WARNING_BIT(w) && rules[w].verdict == ERROR)
			return false;
	}
	return r->codes;
}

static void describe_refusal(const struct queued_event *one, const struct warnings *open,
			     enum ruling worst, struct fault *why)
{
	const char *device = event_lookup_key(one->event), *similar = one->found->similar;
	struct buffer codes = { .max = FAULT_TEXT_MAX };
	if (open->text[WARNING_SIMILAR_NUMBER]) {
		fault_set(why, FAULT_INPUT, MESSAGE_SIMILAR_SERIAL, device, similar,
			  shell_command("%s", similar).text, shell_command("%s", device).text);
		return;
	}
	warnings_write_set(warnings_set(open), &codes);
	fault_set(why, FAULT_INPUT,
		  worst == ERROR    ? in_error
		  : worst == NOTICE ? in_strict_mode
				    : unconfirmed,
		  text_end(&codes));
	buffer_clear(&codes);
	if (open->text[WARNING_REPLACED_NUMBER])
		fault_prefix(why,
			     "if it is the same device, use its number %s. If it is another one, "
			     "attach a label from trac label, and record it with label= alone",
			     similar);
	if (*one->found->arrival_day)
		fault_prefix(why, "it arrived on %s", one->found->arrival_day);
	for (enum warning w = WARNING_COUNT; w-- > 0;) {
		if (open->text[w])
			fault_prefix(why, "%s", open->text[w]);
	}
	if (device)
		fault_prefix(why, "%s", device);
}

/* Refuses a waiting event unless its warnings let it pass. */
static void decide(struct batch *b, unsigned position)
{
	static const enum ruling least[] = { [REFUSES_CONTRADICTIONS] = CONTRADICTION,
					     [REFUSES_RISKS] = RISK,
					     [REFUSES_NOTICES] = NOTICE };
	const struct queued_event *one = &b->queue->event[position];
	const uint64_t confirmed = b->options.confirmed | one->context.confirmed;
	struct warnings open = { 0 };
	enum ruling worst = NOTICE;
	struct fault why;
	if (!one->found || one->found->is_retry)
		return;
	for (enum warning w = 0; w < WARNING_COUNT; w++) {
		const char *text = one->found->warnings.text[w];
		const enum ruling verdict = text ? find_verdict(one, w) : NOTICE;
		if (!text || verdict < least[b->options.strictness])
			continue;
		if (verdict != ERROR)
			b->result.refused.text[w] = text;
		if (verdict != ERROR && confirmed & WARNING_BIT(w))
			continue;
		open.text[w] = text;
		if (verdict > worst)
			worst = verdict;
	}
	const bool is_refused = warnings_first(&open) != WARNING_COUNT;
	if (one->found->has_twin && !(confirmed & WARNING_BIT(WARNING_REPEATED))
	    && (is_refused || one->found->is_replayed)) {
		repetition_adopt_twin(b, position);
		return;
	}
	if (!is_refused)
		return;
	if (worst == RISK && b->options.strictness == REFUSES_NOTICES)
		worst = NOTICE;
	describe_refusal(one, &open, worst, &why);
	why.about = (struct refusal){ .codes = warnings_set(&open) };
	report_warnings(b, position, b->result.acknowledged + position, true);
	batch_refuse(b, position, &why);
}

int rules_apply(struct batch *b, bool has_histories, struct fault *f)
{
	for (unsigned i = 0; i < b->count; i++) {
		const struct queued_event *one = &b->queue->event[i];
		if (one->is_refused)
			continue;
		if (one->event->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
			warnings_add_obligations(&batch_finding(b, i)->warnings,
						 obligations_broken_alone(one->event));
		else if (!has_histories && warnings_concern(one->kind))
			batch_finding(b, i)->warnings.text[WARNING_NOT_CHECKED] =
				warning_not_checked;
		else if (has_histories && kind_is_judged(one->kind) && event_lookup_key(one->event)
			 && judge_event(b, i, f) < 0)
			return -1;
		decide(b, i);
	}
	if (!b->queue->refusal.code)
		b->result.refused = (struct warnings){ 0 };
	return 0;
}
