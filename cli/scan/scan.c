/* trac scan: runs the dialogue of talk.h for recording at the workbench. */
#include "cli/scan/scan.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/actions/actions.h"
#include "cli/core/corrections/corrections.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/lines.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "cli/core/review/review.h"
#include "cli/core/unsent/unsent.h"
#include "cli/core/wording/event_sentence.h"
#include "cli/core/wording/name.h"
#include "cli/render/brief.h"
#include "cli/scan/talk_event.h"
#include "cli/scan/talk_say.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/calendar/civil.h"
#include "proto/device/device.h"
#include "proto/input/value.h"

/* So soon after a question comes what a scanner types, and no answer. */
#define SCANNER_MS 300
/* So long after the last scan another one begins a new heap. */
#define HEAP_MS (30 * 60 * INT64_C(1000))

struct scan {
	struct context *c;
	struct talk talk;
	struct batch batch;
	struct fields always;
	struct buffer out;
	char kept[PATH_MAX];           /* the file that is asked about first; "": none */
	struct fields heap;            /* devices scanned since the last act */
	int64_t heap_ms;
	struct selection all;          /* one act for all of them; without devices: none is open */
	struct talk group;             /* asks about the first device of that act */
	char person[TEXT_MAX + 1];     /* who gets what is to be recorded; "": not said */
	unsigned refusals;             /* of all events of a pipe */
};

/* Who is spoken with: of several devices, the first one is asked about. */
static struct talk *scan_talk(struct scan *b)
{
	return b->all.count ? &b->group : &b->talk;
}

static struct fields *last_event(struct talk *s)
{
	return &s->pending[s->pending_count - 1];
}

/* Whether what a person is to agree to hands a device to somebody. */
static bool is_given(struct scan *b)
{
	struct talk *s = scan_talk(b);
	const char *kind = s->want == WANT_RECORD && s->form.known.ident.count
		? fields_value(last_event(s), "kind") : NULL;
	return kind && !strcmp(kind, "made_available") && !is_hand_back(last_event(s));
}

void scan_print(FILE *out, struct buffer *text)
{
	char *copy = strndup((const char *)text->data, text->used), *at = copy, *line;
	while ((line = strsep(&at, "\n")) != NULL) {
		char indent[16];
		snprintf(indent, sizeof indent, "%.*s", (int)strspn(line, " "), line);
		if (at)
			said_print(out, indent, line + strlen(indent));
		else
			fputs(line, out);
	}
	free(copy);
	fflush(out);
	buffer_reset(text);
	text->failed = false;
}

/* --- what was recorded --- */

/* Entries at the end of the own log among which events are looked for. */
#define OWN_ENTRIES_MAX 60
/* More than these entries can belong to. */
#define ACTS_AT_ONCE (2 * OWN_ENTRIES_MAX)
/* Older events are offered by their device. */
#define OWN_DAYS_MAX 7

/* The newest event of ours before that entry, of the device or disk that is asked about, and its
 * device; NULL: there is none. */
static const struct life_line *own_before(const struct scan *b, const struct lives *l,
					  uint64_t entry, const struct life **is_of)
{
	const char *about = b->talk.about;
	const int64_t since_ms = *about ? 0 : clock_now_ms() - OWN_DAYS_MAX * DAY_MS;
	const struct life_line *line, *newest = NULL;
	for (unsigned i = 0, n = 0; (line = lives_next(l, &i, &n));) {
		const struct life *of = i < l->count ? &l->life[i] : NULL;
		const struct life_input *at = line->input;
		const Trac__Event *e = at->event;
		const Trac__Medium *m = brief_medium(e);
		const bool is_about = !*about || (of && life_is_meant(of, about))
				      || (m && m->serial && form_disk_same(m->serial, about));
		/* another member may use the id of an event of ours */
		if (at->index >= entry || strcmp(at->author, b->batch.member) || !is_about
		    || !line_stands(line) || e->body_case == TRAC__EVENT__BODY_CORRECTED
		    || e->id.len != EVENT_ID_SIZE || e->recorded_ms <= since_ms
		    || (newest && at->index <= newest->input->index))
			continue;
		newest = line;
		*is_of = of;
	}
	return newest;
}

/* Asks for the last entries of the own log, whoever recorded them, or for all about a device. */
static int recall_ask(const struct scan *b, struct query *k, struct fault *f)
{
	char entry[OWN_ENTRIES_MAX][REFERENCE_MAX];
	char *list[OWN_ENTRIES_MAX] = { (char *)b->talk.about };
	struct batch own;
	unsigned count = 0;
	if (*b->talk.about)
		return query_run(
			k, &(struct query_request){ .home = b->c->home, .list = list, .count = 1 },
			f);
	int rc = batch_open(&own, b->c->home, f);
	for (uint64_t i = own.result.next; rc == 0 && i-- > 0 && count < OWN_ENTRIES_MAX; count++) {
		list[count] = entry[count];
		member_reference(own.member, own.epoch, i, entry[count]);
	}
	batch_close(&own);
	return count ? query_run(k,
				 &(struct query_request){
					 .home = b->c->home, .list = list, .count = count },
				 f)
		     : rc;
}

/* The next older act that counts; NULL: there is none. Earlier results become invalid. */
static const struct activity_entry *act_before(struct activity *all, unsigned *at)
{
	struct fault ignored;                  /* then older acts are not offered */
	while (all->home) {
		if (*at == all->count && (activity_find_more(all, ACTS_AT_ONCE, &ignored) < 0
					  || *at == all->count))
			break;
		const struct activity_entry *one = &all->at[(*at)++];
		if (*one->references && !one->undone_by)
			return one;
	}
	return NULL;
}

/* Offers what was recorded last: whole acts of any day, and what was recorded otherwise. */
static void recall(struct scan *b)
{
	struct talk *s = &b->talk;
	struct talk_done done[TALK_DONE_MAX] = { 0 };
	char entry[REFERENCE_MAX] = "", time[TIME_TEXT];
	const struct life *of = NULL;
	struct query k = { 0 };
	const bool has_acts = !*s->about;
	struct activity all = { .home = has_acts ? b->c->home : NULL, .with_recipients = true };
	struct fault f;
	unsigned count = 0, left = s->older, at = 0;
	if (recall_ask(b, &k, &f) < 0
	    || (has_acts && activity_find(&all, ACTIONS_EXCEPT_UNDO, NULL, ACTS_AT_ONCE, &f) < 0)) {
		form_append_fault(&f, &b->out);
		activity_clear(&all);
		query_clear(&k);
		return;
	}
	const struct brief brief = { .view = &k.view, .french = s->form.french };
	const struct activity_entry *act = act_before(&all, &at);
	const struct life_line *line = own_before(b, &k.view.lives, UINT64_MAX, &of);
	while (count < TALK_DONE_MAX && (act || line)) {
		const bool is_act = act && (!line || act->ms >= line->input->event->recorded_ms);
		const char *what = is_act ? act->id : entry;
		struct buffer text;
		buffer_init(&text, sizeof done->text - 4);
		if (is_act) {
			write_format(&text, "%s, ",
				     time_text(act->ms, clock_zone(act->ms), s->form.french, time));
			action_describe(&all, act, s->form.french, &text);
			act = act_before(&all, &at);
		} else {
			bundle_reference(view_entry(&k.view, line), entry);
			bool is_of_act = false;
			for (unsigned i = 0; i < all.count; i++)
				is_of_act |= activity_has_reference(&all.at[i], entry);
			if (!is_of_act)
				brief_entry(&brief, line, of, &text);
			line = own_before(b, &k.view.lives, line->input->index, &of);
		}
		if (text.used && !left) {
			snprintf(done[count].what, sizeof done->what, "%s", what);
			snprintf(done[count++].text, sizeof done->text, "%s", text_end(&text));
		}
		left -= text.used && left;
		buffer_clear(&text);
	}
	talk_void_found(s, done, count, &b->out);
	activity_clear(&all);
	query_clear(&k);
}

static void say_recorded(struct scan *b, unsigned count)
{
	write_format(&b->out, dngettext("trac", "recorded: %u event\n",
					"recorded: %u events\n", count), count);
}

/* Takes back what a person chose. */
static void take_back(struct scan *b)
{
	const struct talk_done *wrong = b->talk.wrong;
	struct fault f;
	json_t *effects = json_array();
	const int count = correction_withdraw(b->c->home, "", wrong->what, false, effects, &f);
	if (count < 0)
		form_append_fault(&f, &b->out);
	else
		write_format(&b->out, "%s %s\n", _("Undone:"), wrong->text);
	for (size_t i = 0; i < json_array_size(effects); i++) {
		if (!json_object_get(json_array_get(effects, i), "document"))
			continue;
		effect_write(json_array_get(effects, i), &b->out);
		write_format(&b->out, "\n");
	}
	json_decref(effects);
	if (count >= 0)
		say_recorded(b, (unsigned)count);
}

/* --- recording --- */

/* Returns the pending event that has this line in the batch. A removal is sent before them. */
static struct fields *find_pending(struct talk *s, unsigned line)
{
	const unsigned first = 1 + (s->form.removal.count > 0);
	return &s->pending[line > first ? line - first : 0];
}

/* The next yes for a refused event confirms it. The lines of a pipe answer no question. */
static void offer_confirmation(struct scan *b, struct fields *event, const struct warnings *w)
{
	if (warnings_first(w) == WARNING_COUNT)
		return;
	b->refusals += b->talk.is_piped;
	if (b->talk.is_piped)
		return;
	talk_confirm(event, w);
	form_append_line(&b->out, _("If the event is true, answer yes again to record it anyway."));
}

/* Puts a refused event of a pipe into the review list. */
static bool set_aside(void *scan, const struct fault *why)
{
	struct scan *b = scan;
	struct fault ignored; /* The event then stays pending. */
	if (!why->about.codes || b->talk.form.removal.count
	    || waiting_keep_action(b->c->home, "trac scan", find_pending(&b->talk, why->about.line),
				   why, &ignored)
		       < 0)
		return false;
	form_append_fault(why, &b->out);
	b->talk.set_aside++;
	b->refusals++;
	return true;
}

/* Opens the batch again if tracd has closed its connection. */
static int reconnect(struct scan *b, struct fault *f)
{
	const struct batch_options options = b->batch.options;
	if (b->batch.client.fd >= 0)
		return 0;
	batch_close(&b->batch);
	const int rc = batch_open(&b->batch, b->c->home, f);
	b->batch.options = options;
	return rc;
}

/* An act is recorded whole. Otherwise each event is an action of its own, with its line. */
static int add_pending(struct scan *b, bool is_act, struct fault *f)
{
	const struct talk *s = &b->talk;
	const unsigned removals = s->form.removal.count > 0;
	int rc = 0;
	for (unsigned i = 0; i < s->pending_count; i++)
		batch_expect_fields(&b->batch, &s->pending[i]);
	for (unsigned i = 0; rc == 0 && i < removals + s->pending_count; i++) {
		const struct fields *answers = i < removals ? &s->form.removal
							    : &s->pending[i - removals];
		struct action a = action_from_dialogue(answers, is_act ? 0 : i + 1);
		a.continues = is_act && i > 0;
		a.knows_old_disk = is_act;
		rc = batch_add_action(&b->batch, &a, f);
	}
	return rc;
}

/* Sets *sent to the number of events that are on disk, also after a failure. Each has a fixed id,
 * so sending it twice records it once. `act` may be NULL. */
static int send_events(struct scan *b, struct activity_commit *act, unsigned *sent, struct fault *f)
{
	const struct talk *s = &b->talk;
	int rc = reconnect(b, f);
	const uint64_t before = b->batch.result.acknowledged - b->batch.result.implied;
	b->batch.options.reports_warnings = true;
	b->batch.listener = (struct batch_listener){ .refused = s->is_piped ? set_aside : NULL,
						     .ctx = b };
	b->batch.result.refused = (struct warnings){ 0 };
	if (act)
		activity_commit_begin(act, &b->batch);
	if (rc == 0)
		rc = add_pending(b, act, f) < 0 ? -1 : batch_send(&b->batch, f);
	batch_truncate(&b->batch, 0);
	batch_forget(&b->batch);
	if (act)
		activity_commit_end(act);
	*sent = (unsigned)(b->batch.result.acknowledged - b->batch.result.implied - before);
	return rc;
}

/* Sends the one pending event as an act. The act has the id of the event, which a retry keeps. */
static int send_act(struct scan *b, unsigned *sent, struct fault *f)
{
	struct talk *s = &b->talk;
	struct form complete = s->form;        /* borrows its contents */
	complete.event = *s->pending;
	struct selection a = { .context = { .home = b->c->home },
				     .count = 1,
				     .device = &complete };
	const char *id = fields_value(s->pending, "id");
	struct action said = action_from_dialogue(s->pending, 0);
	char action_id[2 * EVENT_ID_SIZE + 1];
	if (!id || hex_read(said.id, EVENT_ID_SIZE, id) < 0)
		random_event_id(clock_now_ms(), said.id);
	said.selection = &a;
	struct activity_commit commit = action_prepare_commit(&said, action_id);
	const int rc = send_events(b, &commit, sent, f);
	if (*sent)
		fields_clear(&b->heap);
	return rc;
}

static void send_pending(struct scan *b)
{
	char words[FAULT_TEXT_MAX];
	struct talk *s = &b->talk;
	unsigned sent;
	struct fault f;
	const bool is_act = s->pending_count == 1 && s->form.known.ident.count
			    && action_of_event(s->pending);
	const int rc = is_act ? send_act(b, &sent, &f) : send_events(b, NULL, &sent, &f);
	struct fields *refused = find_pending(s, rc < 0 ? f.about.line : 0);
	talk_sent(s, sent, rc < 0 ? lang_fault(&f, words) : NULL, &b->out);
	if (rc < 0)
		offer_confirmation(b, refused - sent, &b->batch.result.refused);
}

/* Looks the device up. An error of tracd is printed and the dialogue goes on; the user can scan
 * again. */
static void scan_look(struct scan *b)
{
	const struct form_now now = action_now();
	struct talk *s = &b->talk;
	struct form_known known;
	struct fault f;
	if (action_look_up(b->c->home, s->form.typed, b->c->french, &known, &f) < 0) {
		form_append_fault(&f, &b->out);
		return;
	}
	action_find_containing(b->c->home, s->form.typed, &known);
	talk_looked(s, &known, &b->out);
	talk_ask_alike(s);
	talk_go_on(s, &now, &b->out);
	if (now.ms - b->heap_ms > HEAP_MS)
		fields_clear(&b->heap);
	b->heap_ms = now.ms;
	if (s->want != WANT_DEVICE)
		fields_set(&b->heap, s->form.query, s->form.typed, &f);
}

/* --- one act for all devices that were scanned --- */

/* Starts a new dialogue about the first device, whose history stays with the act. */
static void ask_about_first(struct scan *b)
{
	struct talk *s = &b->group;
	struct fault ignored;                  /* an event without an identifier is refused later */
	talk_clear(s);
	*s = (struct talk){ .form = *b->all.device };
	s->form.known.ident = (struct fields){ 0 };
	s->form.given = s->form.event = (struct fields){ 0 };
	/* No answer for all devices can name a disk of the first one. */
	s->form.known.storage.disk = NULL;
	s->form.known.storage.disks = 0;
	fields_copy(&s->form.known.ident, &b->all.device->known.ident, &ignored);
	talk_start(s);
	talk_kind_propose(s);
}

/* Begins it with what happened, which nobody has said yet. */
static void open_all(struct scan *b)
{
	const struct action_context by = { b->c->home, b->batch.member, b->c->french, .thing = "" };
	char *list[LOOKUP_LIST_MAX];
	struct fault f;
	unsigned count = 0;
	if (b->talk.pending_count) {
		form_append_line(&b->out, _("These events are not recorded yet. Press Enter to record "
					    "them, or type < to drop the last one."));
		return;
	}
	for (; count < b->heap.count && count < LOOKUP_LIST_MAX; count++)
		list[count] = b->heap.at[count].value;
	if (count < 2) {
		form_append_line(&b->out, _("First scan several devices, one after the other."));
		return;
	}
	if (action_select(&b->all, &by, list, count, &f) < 0) {
		form_append_fault(&f, &b->out);
		selection_clear(&b->all);
		return;
	}
	talk_drop_device(&b->talk);
	for (unsigned i = 0; i < b->all.count;) {
		const struct form *s = &b->all.device[i];
		if (form_is_ready(s)) {
			i++;
			continue;
		}
		write_format(&b->out, _("  skipped: %s, %s\n"), safe(s->typed),
			_("scan it separately"));
		action_deselect(&b->all, i);
	}
	write_format(&b->out, dngettext("trac", "The next answers apply to %u device.\n",
					"The next answers apply to all %u devices.\n",
					b->all.count),
		     b->all.count);
	if (b->all.count)
		ask_about_first(b);
	else
		selection_clear(&b->all);
}

/* Leaves those for which it cannot be, with the reason, and asks the rest of one of the others. */
static void begin_all(struct scan *b, const struct kind *k, const struct form_now *now)
{
	const struct action_type *act = action_named(k->name);
	struct buffer why;
	buffer_init(&why, FORM_LINE_MAX);
	for (unsigned i = 0; i < b->all.count;) {
		struct form *s = &b->all.device[i];
		buffer_reset(&why);
		const struct action_advice advice = action_check(s, act->id);
		s->kind = k;
		if (!form_kind_fits(s, k)) {
			write_format(&why, "%s", _("is a disk"));
		} else if (advice.severity == ADVICE_WARNING) {
			write_format(&why, "%s", advice.reason);
		} else if (form_needs_disk(s, ANSWER_DISK)) {
			write_format(&why, "%s", _("scan it separately"));
		} else {
			i++;
			continue;
		}
		write_format(&b->out, _("  skipped: %s, %s\n"), safe(s->typed), text_end(&why));
		action_deselect(&b->all, i);
	}
	buffer_clear(&why);
	if (!b->all.count) {
		form_append_line(&b->out, _("This action applies to none of the devices, so nothing "
					 "was recorded."));
		selection_clear(&b->all);
		return;
	}
	struct talk *s = &b->group;
	const struct fields given = s->form.given; /* such as a date that was typed first */
	s->form.given = (struct fields){ 0 };
	ask_about_first(b);
	s->form.given = given;
	action_ask_for_all(&b->all, &s->form);
	s->want = WANT_KIND;
	s->warned = k->tag;                    /* what speaks against it was said */
	talk_kind_begin(s, k, now, &b->out);
}

/* Records it of each, as all of them are now. */
static void record_all(struct scan *b)
{
	const struct talk *s = &b->group;
	struct action said = { FROM_FORM, .type = action_of_event(s->pending) };
	char *list[LOOKUP_LIST_MAX], name[128], grams[FORM_LINE_MAX + 1];
	struct fields answers = { 0 };
	struct form_step q;
	struct selection a;
	struct fault f;
	for (unsigned i = 0; i < b->all.count; i++)
		list[i] = b->all.device[i].typed;
	fields_add(&answers, "commune", b->talk.form.commune, &f);
	fields_add(&answers, ANSWER_PERSON, b->person, &f);
	fields_say(&answers, &f, ANSWER_CONFIRMED, fields_value(s->pending, FIELD_CONFIRM), NULL);
	for (unsigned i = 0; form_step_of(s->form.kind->name, i, &q); i++) {
		snprintf(name, sizeof name, "%s.%s", s->form.kind->name, q.field);
		/* place=A3 is an answer, too, which no question remembers */
		const char *value = NULL;
		if (strncmp(q.field, "medium.", 7) != 0)
			value = fields_value(s->pending, q.field);
		value = value ? value : talk_recall(s, name);
		if (value && !form_is_single(q.field))
			fields_set(&answers, q.field, form_keep_grams(q.field, value, grams), &f);
	}
	random_event_id(clock_now_ms(), said.id);
	said.fields = answers;
	said.selection = &a;
	int rc = action_select(&a, &b->all.context, list, b->all.count, &f);
	if (rc == 0)
		rc = fields_copy(&a.always, &b->always, &f);
	/* what was given as FIELD=VALUE; the time of the answer itself has a T */
	static const char *const told[] = { "lot", "date", "operator", "agreement" };
	for (unsigned i = 0; rc == 0 && i < sizeof told / sizeof *told; i++) {
		const char *value = fields_value(s->pending, told[i]);
		snprintf(name, sizeof name, "%s.%s", s->form.kind->name, told[i]);
		if (value && !talk_recall(s, name) && !(strlen(value) > 10 && value[10] == 'T'))
			rc = fields_set(&a.always, told[i], value, &f);
	}
	if (rc == 0)
		rc = selection_submit(&said, false, &f);
	if (rc < 0) {
		write_format(&b->out, "%s", text_end(&a.notes));
		form_append_fault(&f, &b->out);
		offer_confirmation(b, b->group.pending, &a.unconfirmed);
	} else {
		say_recorded(b, a.count);
		fields_clear(&b->heap);
		selection_clear(&b->all);
	}
	selection_clear(&a);
	fields_clear(&answers);
}

/* Takes a line about all of them. A scan leaves them, and is the next device. */
static enum talk_act line_all(struct scan *b, const char *line, bool is_known_device,
			      const struct form_now *now)
{
	struct talk *s = &b->group;
	const struct kind *k = talk_kind_typed(s, line);
	char typed[TEXT_MAX + 1];
	if (k) {
		begin_all(b, k, now);
		return TALK_ASK;
	}
	const enum talk_act act = talk_enter(s, line, is_known_device, now, &b->out);
	snprintf(typed, sizeof typed, "%s", s->form.typed);
	if (act == TALK_SEND)
		record_all(b);
	else if (act != TALK_ASK || s->want == WANT_DEVICE)
		selection_clear(&b->all);
	return act == TALK_LOOKUP ? talk_identifier(&b->talk, typed, &b->out) : TALK_ASK;
}

/* --- lines --- */

/* Takes the name of who gets it, which is neither an answer nor a device. */
static bool take_person(struct scan *b, const char *line)
{
	struct fault ignored;
	bool yes;
	if (!is_given(b) || !*line || strlen(line) > TEXT_MAX || strpbrk(line, "0123456789=")
	    || talk_command(line) != COMMAND_NONE || talk_kind_named(line)
	    || value_yes("", line, &yes, &ignored) == 0)
		return false;
	memcpy(b->person, line, strlen(line) + 1);
	return true;
}

static enum talk_act take_line(struct scan *b, const char *text, size_t size)
{
	char line[FORM_LINE_MAX + 1];
	const struct form_now now = action_now();
	struct talk *s = scan_talk(b);
	/* some scanners add spaces */
	for (; size && strchr(" \t\r", text[0]) && text[0]; size--)
		text++;
	while (size && strchr(" \t\r", text[size - 1]) && text[size - 1])
		size--;
	if (size > FORM_LINE_MAX || !text_is_clean(text, size)) {
		write_format(&b->out, _("That line is too long or contains control characters.\n"));
		return TALK_ASK;
	}
	snprintf(line, sizeof line, "%.*s", (int)size, text);
	if (take_person(b, line))
		return TALK_ASK;
	/* a device may be scanned where a text is asked for; a sticker may be that of a device, and
	 * a SIRET has digits alone */
	const bool is_known = s->want == WANT_FIELD && strlen(line) <= TEXT_MAX
			      && strpbrk(line, "0123456789") && line[strspn(line, "0123456789")]
			      && !talk_tag_in(s, line) && action_names_device(b->c->home, line);
	if (b->all.count)
		return line_all(b, line, is_known, &now);
	if (is_given(b) && talk_command(line) != COMMAND_UNDO)
		action_set_recipient(last_event(s), b->person);
	const bool is_open = s->want != WANT_DEVICE;
	const enum talk_act act = talk_enter(s, line, is_known, &now, &b->out);
	/* who leaves a device without another one has scanned the wrong one */
	if (is_open && s->want == WANT_DEVICE && act == TALK_ASK && b->heap.count)
		fields_drop_at(&b->heap, b->heap.count - 1);
	return act;
}

/* --- the session --- */

/* Asks about what an older version noted and did not record. */
static void open_kept(struct scan *b)
{
	if (!b->talk.is_piped)
		b->talk.pending_count = scan_kept_read(KEPT_BY_SCAN, b->c->home, b->talk.pending,
						       b->kept);
	if (!*b->kept)
		return;
	write_format(&b->out, "%s\n", _("These events were entered in the last session, and are "
					"not recorded yet:"));
	b->talk.want = WANT_RECORD;
}

/* Forgets it when it was answered. */
static void settle_kept(struct scan *b)
{
	if (!*b->kept || b->talk.pending_count)
		return;
	const bool is_gone = unlink(b->kept) == 0;
	b->kept[0] = '\0';
	talk_start(&b->talk);
	if (is_gone)
		open_kept(b);                  /* two people had a file each */
}

/* If input ends in the middle of an event, trac must not report success. */
static int check_end(const struct scan *b, struct fault *f)
{
	const bool is_asked = b->talk.want == WANT_RECORD && !*b->kept && !b->talk.is_piped;
	if (b->talk.want != WANT_FIELD && b->talk.want != WANT_MORE && !is_asked)
		return 0;
	return fault_set(f, FAULT_USAGE, "the input ended in the middle of an event for device %s, "
					 "so that event was not recorded. Number of earlier events "
					 "that were waiting to be recorded, and were not recorded "
					 "either: %u",
					 safe(b->talk.form.typed),
			 b->talk.pending_count - is_asked);
}

static void prompt(struct scan *b)
{
	const struct talk *s = scan_talk(b);
	if (!is_given(b))
		b->person[0] = '\0';
	else if (*b->person)
		write_format(&b->out, _("To %s.\n"), safe(b->person));
	else
		form_append_line(&b->out, _("Who receives the device? Type the name before you "
					 "confirm. The name never leaves this workshop."));
	if (b->all.count && s->want == WANT_RECORD) {
		write_format(&b->out, "%s ", _("Record:"));
		action_describe_pending(&b->all, s->pending, &b->out);
		write_format(&b->out, "%s", _("? (y/n): "));
	} else {
		talk_prompt(s, &b->out);
	}
}

static enum talk_act run_line(struct scan *b, const char *text, size_t size)
{
	struct fault lost;
	client_begin_operation();
	const enum talk_act act = take_line(b, text, size);
	if (act == TALK_LOOKUP)
		scan_look(b);
	else if (act == TALK_SEND)
		send_pending(b);
	else if (act == TALK_RECALL)
		recall(b);
	else if (act == TALK_VOID)
		take_back(b);
	else if (act == TALK_ALL)
		open_all(b);
	/* The steps above report their own errors. */
	if (client_end_operation(0, &lost) < 0 && act == TALK_ASK)
		form_append_fault(&lost, &b->out);
	return act;
}

static int talk(struct scan *b, struct fault *f)
{
	struct lines l;
	char *text;
	size_t size;
	enum talk_act act = TALK_ASK;
	lines_open(&l, STDIN_FILENO);
	int rc = 0;
	while (rc == 0 && act != TALK_QUIT) {
		settle_kept(b);
		prompt(b);
		scan_print(b->c->out, &b->out);
		/* nobody answers a question so soon after it was asked: an empty line is then the
		 * LF of a scanner that ends codes with CR LF */
		const int64_t asked_ms = clock_steady_ms();
		int got;
		do
			got = lines_next(&l, &text, &size, f);
		while (got > 0 && !size && !b->talk.is_piped
		       && clock_steady_ms() - asked_ms < SCANNER_MS);
		if (got <= 0) {
			rc = got < 0 ? -1 : check_end(b, f);
			break;
		}
		if (b->talk.is_piped)
			write_format(&b->out, "\n");   /* the Enter that a terminal echoes */
		act = run_line(b, text, size);
	}
	lines_close(&l);
	scan_print(b->c->out, &b->out);
	return rc;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	/* options whose values go into every event of this session */
	static const char *const always[] = { "lot", "operator", "agreement", "commune" };
	struct scan *b = calloc(1, sizeof *b);
	int rc = 0;
	b->c = c;
	buffer_init(&b->out, FORM_TEXT_MAX);
	b->talk.form.french = c->french;
	b->talk.form.member = b->batch.member;
	b->talk.form.always = &b->always;
	b->talk.is_piped = !isatty(STDIN_FILENO);
	for (unsigned i = 0; rc == 0 && i < sizeof always / sizeof *always; i++) {
		if (given(a, always[i]))
			rc = fields_add(&b->always, always[i], given(a, always[i]), f);
	}
	if (rc == 0)
		rc = batch_open(&b->batch, c->home, f);
	else
		b->batch.client.fd = -1;
	b->batch.options.reports_names = true;
	memcpy(b->talk.form.commune, b->batch.commune, sizeof b->talk.form.commune);
	talk_start(&b->talk);
	if (rc == 0) {
		open_kept(b);
		rc = talk(b, f);
	}
	if (rc == 0 && b->talk.pending_count && b->talk.is_piped)
		rc = fault_set(f, FAULT_USAGE, "the input ended, and the pending events (%u) were "
					       "not recorded. End the input with an empty line to "
					       "record them", b->talk.pending_count);
	if (rc == 0 && b->refusals)
		rc = fault_set(f, FAULT_INPUT, "events that were refused: %u. Run trac review to "
					       "decide about them", b->refusals);
	talk_clear(&b->talk);
	talk_clear(&b->group);
	selection_clear(&b->all);
	fields_clear(&b->heap);
	fields_clear(&b->always);
	batch_close(&b->batch);
	buffer_clear(&b->out);
	free(b);
	return rc;
}

static const struct option_row option[] = {
	{ "lot", 'l', "LOT", false, N_("add this lot to every event") },
	{ "operator", 'o', "ROLE", false, N_("role of the person who does the work, never their "
					     "name") },
	{ "agreement", 0, "CODE", false, N_("code of the partnership agreement under which the "
					    "work is done") },
	{ "commune", 0, "INSEE", false, N_("INSEE code of the town where the work is done, if not "
					   "this node's town") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_scan = {
	.name = "scan", .operands = "",
	.summary = N_("record events interactively, with a keyboard or a bar code scanner"),
	.manual = N_("Asks for the identifier of a device and shows what is known about the "
		     "device. Then asks\n"
		     "what happened, and a few details, most of which have a default. Nothing is "
		     "recorded until\n"
		     "you confirm with yes; a scan alone never records anything. Type ? for help.\n"
		     "When the input is a pipe, events stay pending until an empty line records "
		     "them.\n\n"
		     "Example:\n"
		     "  trac scan --lot MAIRIE-7"),
	.option = option, .serves = true, .run = run,
	.records = true,
};
