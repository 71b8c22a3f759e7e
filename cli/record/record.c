/* trac record: records one event from the command line, or one per line from a stream. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/lines.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "cli/core/wording/event_sentence.h"
#include "cli/record/correct.h"
#include "cli/record/lot_record.h"
#include "cli/record/record_ask.h"
#include "cli/record/record_complete.h"
#include "cli/record/record_refuse.h"
#include "cli/render/brief.h"
#include "cli/terminal/person.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/wire/unpack.h"

/* "--from ", a line number and an id */
#define WORDS_MAX 64

struct command {
	struct context *c;
	struct recording recording;
	bool is_abandoned; /* The batch holds half of an action, and must not be sent. */
	/* for streams: */
	uint8_t id[EVENT_ID_SIZE];   /* id of line 0; see line_id() */
	unsigned from, line;         /* the first line to record, and the current line */
	bool was_sent;               /* an earlier command sent that line and got no reply */
	char serial[TEXT_MAX + 1], alike[TEXT_MAX + 1];   /* a new one, and a known one like it */
	/* for terminals: */
	char sentence[2 * FORM_LINE_MAX];   /* It describes the only event, or is empty. */
	bool is_counted;             /* The events of a stream are counted instead of listed. */
	struct progress progress;
	uint64_t count;
};

static void print_event(void *command, const char *reference, bool is_new)
{
	struct command *r = command;
	if (r->is_counted)
		progress_update(&r->progress, 0, 0, ++r->count);
	else if (*r->sentence && is_new)
		wrap_format(r->c->out, "%s (%s)\n", r->sentence, reference);
	else
		fprintf(r->c->out, is_new ? _("recorded: %s\n") : _("already recorded: %s\n"),
			reference);
}

/* Prints a new token. Only a retry of this event shows it again. */
static void print_token(void *command, const char *token)
{
	const struct command *r = command;
	fprintf(r->c->out, _("beneficiary: %s (write this token down: it is not shown again)\n"),
		token);
}

/* Derives the ids of a stream from the id of line 0, one millisecond apart. --from LINE:ID
 * therefore sends the same ids again. */
static void line_id(const struct command *r, unsigned line, uint8_t id[EVENT_ID_SIZE])
{
	memcpy(id, r->id, EVENT_ID_SIZE);
	/* The first 48 bits are the time. The last 32 must differ, too: tracd uses them as the
	 * hash when it looks for repeated ids in a batch. */
	put_u64(id, get_u64(id) + ((uint64_t)line << 16));
	put_u32(id + 12, get_u32(id + 12) + line);
}

static int add_fields(struct command *r, const struct fields *l, unsigned line, struct fault *f)
{
	uint8_t id[EVENT_ID_SIZE];
	line_id(r, line, id);
	return recording_add(&r->recording, l, id, line, f);
}

/* Refuses an event with problems, unless they are questions that a person can answer now. */
static int settle_problems(struct context *c, const struct arguments *a, struct typed_event *t,
			   struct fault *f)
{
	struct problems *problems = malloc(sizeof *problems);
	if (!problems)
		return fault_set(f, FAULT_IO, "no memory");
	/* A script gets a warning instead of this question, as its command used to work. */
	t->lacks_disk |= t->is_ambiguous && !form_names_disk(&t->event) && !c->json && !c->quiet
			 && person_is_there(c->out);
	problems_find(t, problems);
	int rc = 0;
	/* An arrival needs other fields if the device is on its way to this workshop. */
	if (problems->missing && t->kind->tag == TRAC__EVENT__BODY_RECEIVED && !t->form.is_open) {
		struct fault ignored; /* the usual fields are then listed */
		if (typed_event_open_form(t, &ignored) > 0)
			problems_find(t, problems);
	}
	for (unsigned i = 0; rc == 0 && i < problems->count; i++) {
		*f = problems->at[i].why;
		rc = home_blame_settings(c->home, f) ? -1 : 0;
	}
	if (rc == 0 && problems->count) {
		const bool may_ask = problems->missing == problems->count && !c->json && !c->quiet
				     && action_named(t->kind->name) && person_is_there(c->out);
		rc = may_ask ? typed_event_open_form(t, f) : 0;
		if (rc >= 0)
			rc = rc ? record_ask(c, t, f) : record_refuse(c, a, t, problems, f);
	}
	free(problems);
	return rc;
}

/* Writes "5CG8123ABC: received from a company". An event with special fields gets no sentence. */
static void describe(struct command *r, const struct typed_event *t)
{
	struct fault ignored;
	struct buffer text;
	const char *serial = fields_value(&t->event, "serial");
	const char *device = t->device ? t->device : serial;
	const char *to = fields_value(&t->event, "recipient");
	Trac__Event *e = device ? form_event_open(&t->event, NULL, NULL, &ignored) : NULL;
	if (!e)
		return;
	buffer_init(&text, FORM_LINE_MAX);
	event_sentence(e, to ? to : t->form.known.status.sender, r->c->french, &text);
	snprintf(r->sentence, sizeof r->sentence, "%s%s%s", safe(device), _(": "), text_end(&text));
	buffer_clear(&text);
	unpack_free(e);
}

/* Prepares the removal with which a change of disks begins. Both events are recorded,
 * or neither. */
static int prepare_removal(struct command *r, struct typed_event *t, struct typed_event *removal,
			   struct fault *f)
{
	struct context *c = r->c;
	r->recording.batch.options.is_atomic = true;
	if (typed_event_split_removal(t, removal, f) < 0 || typed_event_complete(removal, f) < 0)
		return -1;
	const bool lacks_destination = !fields_value(&removal->event, ANSWER_OLD_DESTINATION);
	if ((lacks_destination || removal->is_ambiguous) && removal->form.is_open && !c->json
	    && !c->quiet && person_is_there(c->out))
		return record_ask(c, removal, f);
	t->lacks_old_disk = removal->is_ambiguous;
	t->lacks_destination = lacks_destination;
	return 0;
}

/* The id of the fitting follows from that of the removal, so one id= repeats both. */
static int add_disk_change(struct command *r, const struct fields *removal,
			   const struct fields *fitting, struct fault *f)
{
	struct batch *b = &r->recording.batch;
	uint8_t id[EVENT_ID_SIZE];
	if (add_fields(r, removal, 0, f) < 0)
		return -1;
	memcpy(id, batch_id(b, 0), sizeof id);
	id[EVENT_ID_SIZE - 1] ^= 1;
	r->is_abandoned = recording_add(&r->recording, fitting, id, 0, f) < 0;
	return r->is_abandoned ? -1 : 0;
}

/* Records one event from the operands that follow its kind. */
static int record_words(struct command *r, const char *kind, const struct arguments *a,
			struct fault *f)
{
	struct context *c = r->c;
	struct client *client = &r->recording.batch.client;
	const struct action_context by = { c->home, r->recording.batch.member, c->french,
					   .thing = "" };
	struct typed_event t, removal = { 0 };
	int rc = typed_event_read(&t, &by, kind, a->operand, a->count, f);
	const bool changes_disk = rc == 0 && t.action && t.action->id == ACTION_DISK_CHANGED;
	if (changes_disk)
		rc = prepare_removal(r, &t, &removal, f);
	if (rc == 0)
		rc = typed_event_complete(&t, f);
	if (rc == 0)
		rc = settle_problems(c, a, &t, f);
	if (rc == 0)
		rc = known_check_serials(client, &t.event, f);
	const char *serial = rc == 0 && !c->quiet ? fields_value(&t.event, "serial") : NULL;
	if (serial) {
		device_alike(client, serial, r->alike);
		snprintf(r->serial, sizeof r->serial, "%s", serial);
	}
	if (rc == 0 && screen_columns(c->out) > 0 && !changes_disk)
		describe(r, &t);
	if (rc == 0)
		rc = changes_disk ? add_disk_change(r, &removal.event, &t.event, f)
				  : add_fields(r, &t.event, 0, f);
	typed_event_clear(&removal);
	typed_event_clear(&t);
	return rc;
}

static int record_line(struct command *r, const char *text, size_t size, unsigned line,
		       struct fault *f)
{
	struct fields l = { 0 };
	while (size && strchr("\r \t", text[size - 1]) && text[size - 1])
		size--;
	if (!size)
		return 0;
	int rc = fields_from_json(&l, text, size, f);
	if (rc < 0)
		fault_prefix(f, "line %u", line);
	else
		rc = add_fields(r, &l, line, f);
	fields_clear(&l);
	return rc;
}

/* Records a stream. A batch is sent before the next read would block, so that a program that
 * waits for the reply to each event gets it at once. */
static int record_stream(struct command *r, int fd, struct fault *f)
{
	struct lines l;
	char *text;
	size_t size;
	int rc = lines_open(&l, fd, f);
	while (rc == 0) {
		if (lines_would_wait(&l)) {
			if (batch_send(&r->recording.batch, f) < 0) {
				rc = -1;
				break;
			}
			fflush(r->c->out);
		}
		int got = lines_next(&l, &text, &size, f);
		r->line = l.number + (got < 0);
		if (got <= 0) {
			rc = got;
			break;
		}
		if (r->line >= r->from)
			rc = record_line(r, text, size, r->line, f);
	}
	lines_close(&l);
	return rc;
}

/* Writes the option to add when the command is repeated for events that may be missing; "": none
 * needed. */
static void repeat_words(const struct command *r, bool stream, unsigned line, char out[WORDS_MAX])
{
	const bool unsure = r->recording.batch.result.unsure || r->was_sent;
	char id[2 * EVENT_ID_SIZE + 1];
	hex_write(id, stream ? r->id : batch_id(&r->recording.batch, 0), EVENT_ID_SIZE);
	out[0] = '\0';
	if (stream && unsure)
		snprintf(out, WORDS_MAX, "--from %u:%s", line, id);
	else if (stream && line > 1)
		snprintf(out, WORDS_MAX, "--from %u", line);
	else if (unsure)
		snprintf(out, WORDS_MAX, "id=%s", id);
}

/* After a failure: prints what was recorded and how to continue. */
static void say_rest(const struct command *r, bool stream, unsigned line, const char *words)
{
	if (stream && *words && line > 1)
		fprintf(r->c->err, _("the input was recorded up to line %u; for the rest, repeat "
				     "the command with %s\n"),
			line - 1, words);
	else if (stream && *words)
		fprintf(r->c->err, _("some input lines may have been recorded despite the error. "
				     "Run the command again with the option %s. No line will be "
				     "recorded twice\n"), words);
	else if (*words)
		fprintf(r->c->err, _("the event may have been recorded despite the error. Repeat "
				     "the command with %s, which does not record it twice\n"),
				   words);
}

static void say_tried(const struct command *r, int rc)
{
	const unsigned valid = (unsigned)r->recording.batch.result.acknowledged;
	if (rc == 0 || valid)
		fprintf(r->c->out, dngettext("trac", "nothing was recorded in this dry run: %u event "
						     "is valid\n",
					     "nothing was recorded in this dry run: %u events are "
					     "valid\n", valid), valid);
}

static void say_total(const struct command *r)
{
	const struct batch *b = &r->recording.batch;
	const unsigned recorded = (unsigned)b->result.recorded;
	char number[NUMBER_TEXT];
	fprintf(r->c->out, dngettext("trac", "recorded: %u event\n", "recorded: %u events\n",
				     recorded), recorded);
	if (b->result.known_before + b->result.repeated > 0)
		fprintf(r->c->out, _("already recorded: %s\n"),
			number_text(b->result.known_before + b->result.repeated, r->c->french,
				    number));
}

/* An O for a zero makes another serial; a file may name people. */
static void say_doubts(const struct command *r)
{
	if (r->recording.files > 0 && !r->recording.batch.options.is_dry_run && !r->c->quiet)
		attach_say_kept(r->c);
	if (*r->alike)
		wrap_format(r->c->err, _("%s is new here, and looks like %s, a known identifier. "
					 "If it was mistyped, run: trac edit %s serial=%s --merge\n"),
			    safe(r->serial), safe(r->alike), safe(r->serial), safe(r->alike));
}

/* Sends the remaining events, so that valid ones before an invalid one are recorded. Keeps the
 * first fault. */
static int finish(struct command *r, bool stream, int rc, struct fault *f)
{
	struct fault later = { 0 };
	struct batch *b = &r->recording.batch;
	char words[WORDS_MAX] = "";
	if (!r->is_abandoned && batch_send(b, &later) < 0 && rc == 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	progress_end(&r->progress);
	const unsigned line = b->result.stopped_at ? b->result.stopped_at : r->line;
	if (!b->member[0])
		return rc;
	if (rc < 0 && !b->options.is_dry_run)
		repeat_words(r, stream, line, words);
	if (!r->c->json) {
		if (b->options.is_dry_run)
			say_tried(r, rc);
		else if (r->is_counted)
			say_total(r);
		say_rest(r, stream, line, words);
		if (rc == 0)
			say_doubts(r);
		return rc;
	}
	json_t *j = recording_result(&r->recording);
	if (*words)
		json_object_set_new(j, "repeat_with", json_string(words));
	if (*r->alike)
		json_object_set_new(j, "looks_like", json_string(r->alike));
	if (json_print(r->c->out, j, &later) < 0 && rc == 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	return rc;
}

/* Parses --from: LINE, or LINE:ID if it is not known whether that line was recorded. */
static int take_from(struct command *r, const char *text, struct fault *f)
{
	char *end;
	random_event_id(clock_now_ms(), r->id);
	if (!text)
		return 0;
	const unsigned long line = strtoul(text, &end, 10);
	r->from = (unsigned)line;
	r->was_sent = *end == ':';
	if (*text >= '1' && *text <= '9' && line < UINT32_MAX
	    && (r->was_sent ? hex_read(r->id, EVENT_ID_SIZE, end + 1) == 0 : !*end))
		return 0;
	return fault_set(f, FAULT_USAGE, "--from %.60s is not valid. Specify a line number, or "
					 "copy the whole --from option that trac record suggested "
					 "when it stopped", text);
}

/* Also accepts `record KIND FIELD=VALUE`, without --kind. */
static const char *kind_given(struct arguments *a)
{
	const char *kind = given(a, "kind");
	if (kind || !a->count || strchr(a->operand[0], '=') || !strcmp(a->operand[0], "-"))
		return kind;
	a->count--;
	return *a->operand++;
}

static int open_recording(struct command *r, const struct arguments *a, struct fault *f)
{
	const struct context *c = r->c;
	const struct recording_options options = {
		.waits = true, .reads_files = true, .no_names = given(a, "no-names"),
		.is_dry_run = given(a, "dry-run"), .is_strict = given(a, "strict"),
		.events_max = c->json ? BATCH_EVENTS : 0,
	};
	const int rc = recording_open(&r->recording, c->home, &options, f);
	r->recording.context = r;
	r->recording.on_event = c->quiet || c->json ? NULL : print_event;
	r->recording.on_token = c->json ? NULL : print_token;
	r->recording.batch.options.reports_names = !c->quiet && !c->json;
	r->recording.batch.options.reports_warnings = r->recording.batch.options.reports_names;
	return rc;
}

static int run(struct context *c, const struct arguments *given_arguments, struct fault *f)
{
	struct arguments a = *given_arguments;
	const char *kind = kind_given(&a);
	bool stream = a.count == 1 && !strcmp(a.operand[0], "-");
	if (!kind && !a.count && isatty(STDIN_FILENO))
		return verb_scan.run(c, &a, f);
	if (!stream && given(&a, "from"))
		return fault_set(f, FAULT_USAGE, "--from applies only to standard input: trac "
						 "record --from LINE -");
	if (kind && given(&a, "lot"))
		return lot_record(c, kind, &a, f);
	if (given(&a, "lot") || given(&a, "except"))
		return fault_set(f, FAULT_USAGE, "--lot needs a kind of event, and --except needs "
						 "--lot: trac record KIND --lot LOT --except IDENT "
						 "FIELD=VALUE ...");
	if (stream == (kind != NULL))
		return fault_set(f, FAULT_USAGE, "specify one event with trac record KIND DEVICE "
						 "FIELD=VALUE ..., or read JSON lines from "
						 "standard input with trac record -");
	const int is_edit = kind ? record_as_edit(c, kind, &a, f) : 0;
	if (is_edit)
		return is_edit < 0 ? -1 : 0;
	struct command *r = calloc(1, sizeof *r);
	if (!r)
		return fault_set(f, FAULT_IO, "no memory");
	r->c = c;
	r->is_counted = stream && !c->quiet && !c->json && !isatty(STDIN_FILENO)
			&& screen_columns(c->out) > 0;
	progress_start(&r->progress, _("recorded"), r->is_counted);
	int rc = take_from(r, given(&a, "from"), f);
	if (rc == 0) {
		rc = open_recording(r, &a, f);
		if (rc == 0)
			rc = stream ? record_stream(r, STDIN_FILENO, f)
				    : record_words(r, kind, &a, f);
		rc = finish(r, stream, rc, f);
		activity_add_command(&r->recording.batch, "trac record");
		recording_close(&r->recording);
	}
	free(r);
	return rc;
}

static int explain_record(struct context *c, const char *topic, struct fault *f)
{
	const bool is_action = topic && !kind_by_name(topic);
	const struct action *action = is_action ? action_typed(topic) : NULL;
	if (action && action->id == ACTION_DISK_CHANGED && !c->json)
		fputs(_("The removal of the old disk is recorded first. State where it went with destination=,\n"
			"and add old_disk=NUMBER if you have its serial number.\n"), c->out);
	if (action && action->field && !c->json)
		fprintf(c->out, _("\"%s\" records the event below, with %s=%s.\n\n"), activity_name(action->id),
			action->field, action->word);
	const int rc = explain_kind(c, action ? action_kind(action)->name : topic, f);
	if (topic || rc < 0)
		return rc;
	fprintf(c->out, "\n%-22s%s\n", _("ACTION"), _("WHAT HAPPENED"));
	for (unsigned i = 0; (action = action_get(i)); i++) {
		if (action->group != GROUP_NONE && action->id != ACTION_EDITED)
			fprintf(c->out, "%-22s%s\n", activity_name(i),
				lang_plural(action->one, action->many, 1));
	}
	return 0;
}

static const struct option_row option[] = {
	{ "kind", 'k', "KIND", false, N_("the kind of event; trac record --help lists the kinds") },
	{ "lot", 'l', "LOT", false, N_("record the event for each device of this lot; devices that "
				       "have not arrived or, for most kinds, have left are "
				       "skipped") },
	{ "except", 0, "IDENT", true, N_("with --lot: skip this device; repeatable") },
	{ "from", 0, "LINE", true, N_("when reading standard input: resume at the line that an "
				      "interrupted run printed") },
	{ "no-names", 0, NULL, false,
	  N_("confirm that no value is a person's name; values that look like names are then "
	     "published as typed, except for an operator, carrier, witness or private donor") },
	{ "strict", 0, NULL, false, N_("refuse an event that has a warning, such as the sale of a "
				       "device that is not erased") },
	{ "dry-run", 'n', NULL, false, N_("report the errors and warnings, but record nothing") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_record = {
	.name = "record", .operands = "KIND [DEVICE] [FIELD=VALUE...] | -",
	.summary = N_("record what happened to a device"),
	.manual = N_("KIND is an action of the application, such as wiped, given or sold, or a kind\n"
		     "of event. DEVICE is a serial number, an IMEI or a label. At a terminal, the\n"
		     "command asks for missing fields. Otherwise one error lists them all.\n\n"
		     "By default, an event gets the current time and this node's commune. An "
		     "event\n"
		     "is safely on disk once the command reports it as recorded.\n"
		     "With the argument -, each line of standard input is one event in JSON:\n"
		     "  {\"kind\": \"audited\", \"serial\": \"5CD1234XYZ\", \"decision\": "
		     "\"reuse\"}\n\n"
		     "Special fields:\n"
		     "  id=TEXT            names the event, so that a retry does not record it\n"
		     "                     twice. A different event with the same id is refused.\n"
		     "  target=TEXT        in a correction, the id of the event to correct\n"
		     "  attachment=FILE    stores the file and puts its hash in the event\n"
		     "  beneficiary=new    creates a token that represents a person\n"
		     "  beneficiary=TOKEN  links another event to that person\n\n"
		     "To list the fields, run trac record --help KIND, or trac record --help all.\n"
		     "Fields also have French names: fabricant=HP modèle=T480.\n\n"
		     "Examples:\n"
		     "  trac record received 5CD1234XYZ maker=HP donor_type=company\n"
		     "  trac record given 5CD1234XYZ recipient_type=final_user public=low_income department=31\n"
		     "  trac record - < events.jsonl"),
	.json = "{\"recorded\": N, \"repeated\": N,\n"
		" \"events\": [{\"reference\": \"member/index\", \"id\": hex, \"new\": bool}],\n"
		" \"beneficiaries\": [newly generated token],\n " WARNINGS_JSON "}\n"
		"\"events\" lists at most the first 1,000 events. If an event is refused, "
		"\"repeat_with\"\n"
		"gives the argument to add to the command to record the rest without duplicates.\n"
		"\"looks_like\" is a known device with a serial that looks the same.\n"
		"With --dry-run, \"recorded\" is 0, and \"would_record\" counts the new events.",
	.option = option, .most = OPERANDS_ANY, .run = run, .explain = explain_record,
	.complete = record_complete,
	.records = true,
};
