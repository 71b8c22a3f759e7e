/* trac record: records one event from the command line, or one per line from a stream. */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/lines.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "cli/node/await.h"
#include "cli/record/correct.h"
#include "cli/record/help.h"
#include "cli/record/lot_record.h"
#include "cli/record/record_complete.h"
#include "cli/record/record_confirm.h"
#include "cli/record/typed_action.h"
#include "cli/render/brief.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"

/* "--from ", a line number and an id */
#define WORDS_MAX 64

struct command {
	struct context *c;
	struct recording recording;
	struct typed_action typed;   /* Its plan is empty for a stream. */
	/* for streams: */
	uint8_t id[EVENT_ID_SIZE];   /* id of line 0; see line_id() */
	unsigned from, line;         /* the first line to record, and the current line */
	bool was_sent;               /* an earlier command sent that line and got no reply */
	char serial[TEXT_MAX + 1], alike[TEXT_MAX + 1];   /* a new one, and a known one like it */
	/* for terminals: */
	bool is_counted;             /* The events of a stream are counted instead of listed. */
	struct progress progress;
	uint64_t count;
};

/* Prints "5CG8123ABC: received from a company". `reference` is NULL in a dry run. */
static void print_sentence(const struct command *r, unsigned device, enum planned_event which,
			   const char *reference)
{
	const struct fields *event = action_planned_event(&r->typed.plan, device, which);
	const struct form *form = &r->typed.selection.device[device];
	const char *name = form->is_open ? form->typed : fields_device(event);
	const bool is_terminal = screen_columns(r->c->out) > 0;
	struct buffer text = { .max = FORM_TEXT_MAX };
	if (name)
		write_format(&text, "%s%s", safe(name), _(": "));
	typed_action_describe(&r->typed, device, event, &text);
	if (reference && is_terminal)
		write_format(&text, " (%s)", reference);
	fflush(r->c->out);
	wrap_format(is_terminal ? r->c->out : r->c->err, "%s\n", text_end(&text));
	buffer_clear(&text);
	if (which == PLANNED_MAIN)
		typed_action_advise(&r->typed, device, reference);
}

static void print_event(void *command, const char *reference, bool is_new)
{
	struct command *r = command;
	const struct action_plan *plan = &r->typed.plan;
	const uint64_t position = r->count++;
	enum planned_event which;
	unsigned device;
	const bool has_sentence = is_new && action_event_at(plan, position, &device, &which);
	if (r->is_counted)
		progress_update(&r->progress, 0, 0, r->count);
	else if (!has_sentence || !screen_columns(r->c->out))
		fprintf(r->c->out, is_new ? _("recorded: %s\n") : _("already recorded: %s\n"),
			reference);
	if (has_sentence)
		print_sentence(r, device, which, reference);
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

static int add_event(void *recording, const struct fields *event, const uint8_t id[EVENT_ID_SIZE],
		     struct fault *f)
{
	return recording_add(recording, event, id, 0, f);
}

static int apply(const struct action_plan *plan, struct recording *recording, struct fault *f)
{
	return action_apply(plan, &(struct action_sink){ &recording->batch, add_event,
							 .context = recording }, f);
}

/* A dry run comes first if a person can confirm a misfit, and if the action has several events,
 * which may need several requests. */
static int try_all(struct command *r, struct fault *f)
{
	struct recording_options options = r->recording.options;
	const bool is_attended = r->recording.batch.options.is_attended;
	if (options.is_dry_run || !(is_attended || action_is_compound(&r->typed.plan)))
		return 0;
	struct recording *trial = calloc(1, sizeof *trial);
	options.is_dry_run = true;
	int rc = recording_open(trial, r->c->home, &options, f);
	if (rc == 0)
		rc = apply(&r->typed.plan, trial, f);
	if (rc < 0)
		json_array_extend(r->recording.batch.result.warnings, trial->batch.result.warnings);
	else if (is_attended)
		rc = record_confirm(&r->typed, &trial->batch.result, f);
	recording_close(trial);
	free(trial);
	return rc;
}

/* Finds the first new serial number that looks like a known one. */
static void find_alike(struct command *r)
{
	const struct selection *all = &r->typed.selection;
	for (unsigned i = 0; i < all->count && !*r->alike && !r->c->quiet; i++) {
		const char *serial = fields_value(&all->device[i].event, "serial");
		if (!serial)
			continue;
		device_alike(&r->recording.batch.client, serial, r->alike);
		snprintf(r->serial, sizeof r->serial, "%s", serial);
	}
}

/* Returns true if a device is said to arrive, and another workshop may still be sending the event
 * of its shipment. */
static bool lacks_shipment(const struct typed_action *t)
{
	const struct statement *s = &t->statement;
	if (s->kind->tag != TRAC__EVENT__BODY_TRANSFER_RECEIVED
	    || fields_value(&s->event, "shipment"))
		return false;
	for (unsigned i = 0; i < t->selection.count; i++) {
		const struct form *form = &t->selection.device[i];
		if (!*form->known.place.shipment && (form->known.is_new || form_is_elsewhere(form)))
			return true;
	}
	return false;
}

static int select_devices(struct typed_action *t, struct fault *f)
{
	struct await wait = { 0 };
	for (;;) {
		const int rc = action_select_stated(&t->selection, &t->statement, t->batch, f);
		if (!lacks_shipment(t) || !await_other_nodes(&wait, t->context->home))
			return rc;
		action_clear(&t->selection);
	}
}

/* Records an action from the operands that follow its word. */
static int record_words(struct command *r, const char *word, const struct arguments *a,
			struct fault *f)
{
	struct typed_action *t = &r->typed;
	enum planned_event which;
	unsigned device;
	*t = (struct typed_action){ r->c, a, .batch = &r->recording.batch };
	memcpy(t->id, r->id, sizeof t->id);
	t->batch->options.is_attended = record_is_attended(r->c, a);
	if (statement_read_words(&t->statement, word, a->operand, a->count, f) < 0
	    || select_devices(t, f) < 0 || typed_action_plan(t, f) < 0)
		return -1;
	/* An event without a device that could be looked up gets no question. */
	t->batch->options.is_attended &= t->statement.action || t->selection.device->is_open;
	if (try_all(r, f) < 0)
		return -1;
	memcpy(r->id, t->plan.device->id, sizeof r->id);
	find_alike(r);
	if (apply(&t->plan, &r->recording, f) < 0)
		return -1;
	if (t->batch->options.reports_warnings && !t->batch->options.is_attended)
		record_advise_unknown(t, t->batch->result.warnings, r->c->err);
	if (!t->batch->options.is_dry_run || !r->recording.on_event)
		return 0;
	for (unsigned i = 0; action_event_at(&t->plan, i, &device, &which); i++)
		print_sentence(r, device, which, NULL);
	return 0;
}

static int record_line(struct command *r, const char *text, size_t size, unsigned line,
		       struct fault *f)
{
	struct fields l = { 0 };
	uint8_t id[EVENT_ID_SIZE];
	line_id(r, line, id);
	while (size && strchr("\r \t", text[size - 1]) && text[size - 1])
		size--;
	if (!size)
		return 0;
	int rc = fields_from_json(&l, text, size, f);
	if (rc < 0)
		fault_prefix(f, "line %u", line);
	else
		rc = action_add_object(&r->recording, &l, id, line, f);
	fields_clear(&l);
	return rc;
}

static volatile sig_atomic_t interruption; /* the number of the signal, or 0 */

/* Replacing the input also ends a read that is about to begin. */
static void end_input(int number)
{
	const int saved = errno;
	interruption = number;
	dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
	errno = saved;
}

/* The first such signal ends the stream after the current line. A second one ends the process. */
static void catch_signal(int number)
{
	struct sigaction action;
	if (sigaction(number, NULL, &action) < 0 || action.sa_handler == SIG_IGN)
		return;
	action = (struct sigaction){ .sa_handler = end_input,
				     .sa_flags = SA_RESTART | (int)SA_RESETHAND };
	sigaction(number, &action, NULL);
}

/* Records a stream. A batch is sent before the next read would block, so that a program that
 * waits for the reply to each event gets it at once. */
static int record_stream(struct command *r, int fd, struct fault *f)
{
	struct lines l;
	char *text;
	size_t size;
	int rc = lines_open(&l, fd, f);
	catch_signal(SIGINT);
	catch_signal(SIGTERM);
	while (rc == 0) {
		if (lines_would_wait(&l)) {
			if (batch_send(&r->recording.batch, f) < 0) {
				rc = -1;
				break;
			}
			fflush(r->c->out);
		}
		int got = lines_next(&l, &text, &size, f);
		r->line = l.number + (got <= 0);
		if (interruption) { /* This line may be incomplete. */
			r->line = r->line > r->from ? r->line : r->from;
			got = fault_set(f, FAULT_REFUSED, "the command was interrupted");
		}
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
	hex_write(id, r->id, EVENT_ID_SIZE);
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
	if (batch_send(b, &later) < 0 && rc == 0)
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

static bool is_action(const char *word)
{
	return kind_by_name(word) || action_typed(word);
}

/* Also accepts `record KIND FIELD=VALUE`, without --kind, and the device before the action. */
static const char *kind_given(struct arguments *a)
{
	const char *kind = given(a, "kind");
	if (kind || !a->count || strchr(a->operand[0], '=') || !strcmp(a->operand[0], "-"))
		return kind;
	if (a->count > 1 && !is_action(a->operand[0]) && is_action(a->operand[1])
	    && strpbrk(a->operand[0], "0123456789")) {
		char *device = a->operand[0];
		a->operand[0] = a->operand[1];
		a->operand[1] = device;
	}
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
		typed_action_clear(&r->typed);
		recording_close(&r->recording);
	}
	free(r);
	if (interruption) { /* The caller must see the status of the signal. */
		fflush(NULL);
		raise(interruption);
	}
	return rc;
}

static const struct option_row option[] = {
	{ "kind", 'k', "KIND", false, N_("the action or the kind of event") },
	{ "lot", 'l', "LOT", false, N_("record the event for each device of this lot; devices that "
				       "have not arrived or, for most kinds, have left are "
				       "skipped") },
	{ "except", 0, "IDENT", true, N_("with --lot: skip this device; repeatable") },
	{ "from", 0, "LINE", true, N_("when reading standard input: resume at the line that an "
				      "interrupted run printed") },
	{ "no-names", 0, NULL, false,
	  N_("confirm that no value is a person's name; values that look like names are then "
	     "published as typed, except for an operator, carrier, witness or private donor") },
	{ "strict", 0, NULL, false, N_("refuse an event that lacks a detail or has a warning, such "
				       "as the sale of a device that is not erased") },
	{ "dry-run", 'n', NULL, false, N_("report the errors and warnings, but record nothing") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_record = {
	.name = "record", .operands = "ACTION [DEVICE...] [FIELD=VALUE...] | -",
	.summary = N_("record what happened to a device"),
	.manual = N_("Devices come before the first field, and are recorded all or none. A field may\n"
		     "also be written --FIELD VALUE. By default, an event gets the current time and\n"
		     "this node's commune. It is on disk once the command reports it as recorded.\n\n"
		     "With the argument -, each line of standard input is one action in JSON:\n"
		     "  {\"action\": \"wiped\", \"serial\": \"5CD1234XYZ\"}\n"
		     "A kind of event with all its details is recorded exactly as it is written,\n"
		     "which is much faster. Any other line is completed from the device's history.\n\n"
		     "Special fields:\n"
		     "  note=TEXT          a note that stays at this workshop\n"
		     "  shelf=TEXT         where the device is kept\n"
		     "  due=DATE           the end of a loan\n"
		     "  unit_price=EUROS   the price of each of several devices\n"
		     "  id=TEXT            names the event, so that a retry does not record it\n"
		     "                     twice. A different event with the same id is refused.\n"
		     "  target=TEXT        in a correction, the id of the event to correct\n"
		     "  attachment=FILE    stores the file and puts its hash in the event\n"
		     "  beneficiary=new    creates a token that represents a person\n"
		     "  beneficiary=TOKEN  links another event to that person"),
	.json = "{\"recorded\": N, \"repeated\": N,\n"
		" \"events\": [{\"reference\": \"member/index\", \"id\": hex, \"new\": bool}],\n"
		" \"beneficiaries\": [newly generated token],\n " WARNINGS_JSON "}\n"
		"\"events\" lists at most the first 1,000 events. If an event is refused, "
		"\"repeat_with\"\n"
		"gives the argument to add to the command to record the rest without duplicates.\n"
		"\"looks_like\" is a known device with a serial that looks the same.\n"
		"With --dry-run, \"recorded\" is 0, and \"would_record\" counts the new events.",
	.option = option, .most = OPERANDS_ANY, .run = run, .explain = record_help,
	.takes_field = statement_is_field,
	.complete = record_complete,
	.records = true,
};
