/* trac record: records one event from the command line, or one per line from a stream. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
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
#include "cli/record/stream.h"
#include "cli/record/typed_action.h"
#include "cli/render/brief.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"

/* "--from ", a line number and an id */
#define WORDS_MAX 64

struct command {
	struct context *c;
	struct batch batch;
	struct typed_action typed;   /* Its plan is empty for a stream. */
	struct stream stream;        /* Its id is also that of a typed action. */
	bool was_sent;               /* an earlier command sent the first line and got no reply */
	char serial[TEXT_MAX + 1], alike[TEXT_MAX + 1];   /* a new one, and a known one like it */
	/* for terminals: */
	bool is_counted;             /* The events of a stream are counted instead of listed. */
	struct progress progress;
	uint64_t count;
};

/* Prints "5CG8123ABC: received from a company". `reference` is NULL in a dry run. */
static void print_sentence(const struct command *r, const struct planned_event *one,
			   const char *reference)
{
	const struct fields *event = &one->fields;
	const struct form *form = &r->typed.selection.device[one->device];
	const char *name = form->is_open ? form->typed : fields_device(event);
	const bool is_terminal = screen_columns(r->c->out) > 0;
	struct buffer text = { .max = FORM_TEXT_MAX };
	if (name)
		write_format(&text, "%s%s", safe(name), _(": "));
	typed_action_describe(&r->typed, one, &text);
	if (reference && is_terminal)
		write_format(&text, " (%s)", reference);
	fflush(r->c->out);
	wrap_format(is_terminal ? r->c->out : r->c->err, "%s\n", text_end(&text));
	buffer_clear(&text);
	if (one->is_main)
		typed_action_advise(&r->typed, one->device, reference);
}

static void print_event(void *command, const Trac__Event *, uint64_t index, bool is_new)
{
	struct command *r = command;
	char reference[REFERENCE_MAX];
	member_reference(r->batch.member, r->batch.epoch, index, reference);
	const struct plan *plan = &r->typed.selection.plan;
	const uint64_t position = r->count++;
	const bool has_sentence = is_new && position < plan->count;
	if (r->is_counted)
		progress_update(&r->progress, 0, 0, r->count);
	else if (!has_sentence || !screen_columns(r->c->out))
		fprintf(r->c->out, is_new ? _("recorded: %s\n") : _("already recorded: %s\n"),
			reference);
	if (has_sentence)
		print_sentence(r, &plan->event[position], reference);
}

static bool refuse_line(void *command, const struct fault *why)
{
	return stream_refuse(&((struct command *)command)->stream, why);
}

/* Finds the first new serial number that looks like a known one. */
static void find_alike(struct command *r)
{
	const struct selection *all = &r->typed.selection;
	/* A question to the hubs for each device would take too long. */
	client_avoid_hubs(all->count > 1);
	for (unsigned i = 0; i < all->count && !*r->alike && !r->c->quiet; i++) {
		const char *serial = fields_value(&all->device[i].event, "serial");
		if (!serial)
			continue;
		device_alike(&r->batch.client, serial, r->alike);
		snprintf(r->serial, sizeof r->serial, "%s", serial);
	}
	client_avoid_hubs(false);
}

/* Returns true if a device is said to arrive, and another workshop may still be sending the event
 * of its shipment. */
static bool lacks_shipment(const struct typed_action *t)
{
	const struct action *s = &t->action;
	if (s->kind->tag != TRAC__EVENT__BODY_TRANSFER_RECEIVED
	    || fields_value(&s->fields, "shipment"))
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
		const int rc = typed_action_select(t, f);
		if (!lacks_shipment(t) || !await_other_nodes(&wait, t->context->home))
			return rc;
		batch_forget(t->batch);
	}
}

/* Signs a failed wipe although the command is refused, if its devices are known. */
static void sign_failure(const struct typed_action *t, const struct fault *why)
{
	const struct action *a = &t->action;
	if (t->batch->options.is_dry_run || t->batch->result.acknowledged || !a->kind
	    || (why->code != FAULT_INPUT && why->code != FAULT_USAGE))
		return;
	for (unsigned i = 0; i < t->selection.count; i++) {
		const struct form *form = &t->selection.device[i];
		struct fields row = {};
		struct fault ignored; /* The command has already failed. */
		if ((form->known.candidates || form->known.is_loose)
		    && fields_copy(&row, &a->fields, &ignored) == 0
		    && fields_say(&row, &ignored, STATED_DEVICE,
				  a->devices.count ? form->typed : NULL, NULL) == 0)
			action_sign_failure(t->context->home, &row, &ignored);
		fields_clear(&row);
	}
}

/* Records an action from the operands that follow its word. */
static int record_words(struct command *r, const char *word, const struct arguments *a,
			struct fault *f)
{
	struct typed_action *t = &r->typed;
	*t = (struct typed_action){ r->c, a, .batch = &r->batch };
	memcpy(t->action.id, r->stream.id, EVENT_ID_SIZE);
	if (action_read_words(&t->action, word, a->operand, a->count, f) < 0
	    || select_devices(t, f) < 0 || typed_action_plan(t, f) < 0) {
		sign_failure(t, f);
		return -1;
	}
	memcpy(r->stream.id, typed_action_find_main(t)->id, EVENT_ID_SIZE);
	find_alike(r);
	const int rc = record_typed(t, f);
	record_print_tokens(r->c, t->batch, &(size_t){ 0 });
	if (rc < 0) {
		sign_failure(t, f);
		return -1;
	}
	if (!t->batch->options.is_dry_run || !t->batch->listener.acknowledged)
		return 0;
	for (unsigned i = 0; i < t->selection.plan.count; i++)
		print_sentence(r, &t->selection.plan.event[i], NULL);
	return 0;
}

/* Writes the option to add when the command is repeated for events that may be missing; "": none
 * needed. */
static void repeat_words(const struct command *r, bool stream, unsigned line, char out[WORDS_MAX])
{
	const bool unsure = r->batch.result.unsure || r->was_sent;
	char id[2 * EVENT_ID_SIZE + 1];
	hex_write(id, r->stream.id, EVENT_ID_SIZE);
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
	const unsigned valid = (unsigned)r->batch.result.acknowledged;
	if (rc == 0 || valid)
		fprintf(r->c->out, dngettext("trac", "nothing was recorded in this dry run: %u event "
						     "is valid\n",
					     "nothing was recorded in this dry run: %u events are "
					     "valid\n", valid), valid);
}

static void say_total(const struct command *r)
{
	const struct batch *b = &r->batch;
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
	if (r->batch.result.files > 0 && !r->batch.options.is_dry_run && !r->c->quiet)
		attach_say_kept(r->c);
	if (*r->alike)
		wrap_format(r->c->err, _("%s is new here, and looks like %s, a known identifier. "
					 "If it was mistyped, run: trac edit %s serial=%s --merge\n"),
			    safe(r->serial), safe(r->alike), safe(r->serial), safe(r->alike));
}

/* Fails if lines of a stream were set aside. */
static int check_refused(const struct command *r, struct fault *f)
{
	const unsigned count = (unsigned)json_array_size(r->stream.refused);
	if (!count)
		return 0;
	if (r->batch.options.is_dry_run)
		return fault_set(f, FAULT_INPUT, "lines that would be refused: %u", count);
	return fault_set(f, FAULT_INPUT,
			 "lines that were refused, and wait in trac review: %u. All others are "
			 "recorded",
			 count);
}

/* Reports the result. Keeps the first fault. */
static int finish(struct command *r, bool stream, int rc, struct fault *f)
{
	struct fault later = { 0 };
	struct batch *b = &r->batch;
	char words[WORDS_MAX] = "";
	progress_end(&r->progress);
	const unsigned line = rc < 0 && f->about.line ? f->about.line : r->stream.line;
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
		return rc < 0 ? -1 : check_refused(r, f);
	}
	json_t *j = batch_result_json(b, BATCH_EVENTS);
	if (stream)
		json_object_set(j, "refused", r->stream.refused);
	if (*words)
		json_object_set_new(j, "repeat_with", json_string(words));
	if (*r->alike)
		json_object_set_new(j, "looks_like", json_string(r->alike));
	if (json_print(r->c->out, j, &later) < 0 && rc == 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	return rc < 0 ? -1 : check_refused(r, f);
}

/* Parses --from: LINE, or LINE:ID if it is not known whether that line was recorded. */
static int take_from(struct command *r, const char *text, struct fault *f)
{
	char *end;
	random_event_id(clock_now_ms(), r->stream.id);
	if (!text)
		return 0;
	const unsigned long line = strtoul(text, &end, 10);
	r->stream.from = (unsigned)line;
	r->was_sent = *end == ':';
	if (*text >= '1' && *text <= '9' && line < UINT32_MAX
	    && (r->was_sent ? hex_read(r->stream.id, EVENT_ID_SIZE, end + 1) == 0 : !*end))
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
	r->c = c;
	r->stream = (struct stream){ c, &r->batch, .refused = json_array() };
	r->is_counted = stream && !c->quiet && !c->json && !isatty(STDIN_FILENO)
			&& screen_columns(c->out) > 0;
	progress_start(&r->progress, _("recorded"), r->is_counted);
	int rc = take_from(r, given(&a, "from"), f);
	if (rc == 0) {
		rc = record_open(&r->batch, c, &a, f);
		r->batch.listener = (struct batch_listener){
			.acknowledged = c->quiet || c->json ? NULL : print_event,
			.refused = stream ? refuse_line : NULL,
			.ctx = r,
		};
		if (rc == 0)
			rc = stream ? stream_record(&r->stream, STDIN_FILENO, f)
				    : record_words(r, kind, &a, f);
		rc = finish(r, stream, rc, f);
		activity_add_command(&r->batch, "trac record");
		typed_action_clear(&r->typed);
		batch_close(&r->batch);
	}
	json_decref(r->stream.refused);
	free(r);
	stream_raise_signal();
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
	     "published as typed, except for an inventory number, operator, carrier, witness or "
	     "private donor") },
	{ "confirm", 0, "CODE", true, N_("record the events that contradict the history in this "
					 "way, such as not_arrived; repeatable") },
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
		     "An event that contradicts the history is refused, with the code that confirms\n"
		     "it. Such a line of standard input waits in trac review, and the others go on.\n\n"
		     "Special fields:\n"
		     "  confirm=CODE       records the event despite that contradiction\n"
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
		"\"refused\": [{\"line\", \"detail\"}] lists the lines that wait in trac review.\n"
		"\"looks_like\" is a known device with a serial that looks the same.\n"
		"With --dry-run, \"recorded\" is 0, and \"would_record\" counts the new events.",
	.option = option, .most = OPERANDS_ANY, .run = run, .explain = record_help,
	.takes_field = statement_is_field,
	.complete = record_complete,
	.records = true,
};
