/* trac record: records one event from the command line, or one per line from a stream. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/actions/batch_warnings.h"
#include "cli/actions/recording.h"
#include "cli/device/attach.h"
#include "cli/device/known.h"
#include "cli/output/clock.h"
#include "cli/output/json.h"
#include "cli/output/lang.h"
#include "cli/output/lines.h"
#include "cli/output/text.h"
#include "cli/output/wrap.h"
#include "cli/record/lot_record.h"
#include "cli/verb.h"

/* "--from ", a line number and an id */
#define WORDS_MAX 64

struct command {
	struct context *c;
	struct recording recording;
	/* for streams: */
	uint8_t id[EVENT_ID_SIZE];   /* id of line 0; see line_id() */
	unsigned from, line;         /* the first line to record, and the current line */
	bool was_sent;               /* an earlier command sent that line and got no reply */
	char serial[TEXT_MAX + 1], alike[TEXT_MAX + 1];   /* a new one, and a known one like it */
};

static void print_event(void *out, const char *reference, bool is_new)
{
	fprintf(out, is_new ? _("recorded: %s\n") : _("already recorded: %s\n"), reference);
}

/* Prints a new token. Only a retry of this event shows it again. */
static void print_token(void *out, const char *token)
{
	fprintf(out, _("beneficiary: %s (write this token down: it is not shown again)\n"), token);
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

/* Records one event from FIELD=VALUE operands. */
static int record_words(struct command *r, const char *kind, const struct arguments *a,
			struct fault *f)
{
	struct fields l = { 0 };
	int rc = fields_add(&l, "kind", kind, f);
	if (rc == 0)
		rc = fields_add_words(&l, kind_by_name(kind), a->operand, a->count, f);
	if (rc == 0)
		rc = fields_check_typed(&l, NULL, f);
	if (rc == 0)
		rc = known_check_serials(&r->recording.batch.client, &l, f);
	const char *serial = rc == 0 && !r->c->quiet ? fields_value(&l, "serial") : NULL;
	if (serial) {
		device_alike(&r->recording.batch.client, serial, r->alike);
		snprintf(r->serial, sizeof r->serial, "%s", serial);
	}
	if (rc == 0)
		rc = add_fields(r, &l, 0, f);
	fields_clear(&l);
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
	const bool unsure = r->recording.batch.unsure || r->was_sent;
	char id[2 * EVENT_ID_SIZE + 1];
	hex_write(id, stream ? r->id : r->recording.batch.id[0], EVENT_ID_SIZE);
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
	const unsigned valid = (unsigned)r->recording.batch.acknowledged;
	if (rc == 0 || valid)
		fprintf(r->c->out, dngettext("trac", "nothing was recorded in this dry run: %u event "
						     "is valid\n",
					     "nothing was recorded in this dry run: %u events are "
					     "valid\n", valid), valid);
}

/* An O for a zero makes another serial; a file may name people. */
static void say_doubts(const struct command *r)
{
	if (r->recording.files > 0 && !r->recording.batch.is_dry_run && !r->c->quiet)
		attach_say_kept(r->c);
	if (*r->alike)
		wrap_format(r->c->err, _("%s is new here, and looks like %s, a known identifier. "
					 "If they are the same device, run: trac same %s %s\n"),
				       safe(r->serial), safe(r->alike),
			    safe(r->alike), safe(r->serial));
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
	const unsigned line = b->stopped_at ? b->stopped_at : b->count ? b->line[0] : r->line;
	if (!b->member[0])
		return rc;
	if (rc < 0 && !b->is_dry_run)
		repeat_words(r, stream, line, words);
	if (!r->c->json) {
		if (b->is_dry_run)
			say_tried(r, rc);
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
	r->recording.context = c->out;
	r->recording.on_event = c->quiet || c->json ? NULL : print_event;
	r->recording.on_token = c->json ? NULL : print_token;
	r->recording.batch.people.tell = c->quiet || c->json ? NULL : c->err;
	r->recording.batch.warns_on = r->recording.batch.people.tell;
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
		return fault_set(f, FAULT_USAGE, "specify one event with trac record --kind KIND "
						 "FIELD=VALUE ..., or read JSON lines from "
						 "standard input with trac record -");
	struct command *r = calloc(1, sizeof *r);
	if (!r)
		return fault_set(f, FAULT_IO, "no memory");
	r->c = c;
	int rc = take_from(r, given(&a, "from"), f);
	if (rc == 0) {
		rc = open_recording(r, &a, f);
		if (rc == 0)
			rc = stream ? record_stream(r, STDIN_FILENO, f)
				    : record_words(r, kind, &a, f);
		rc = finish(r, stream, rc, f);
		recording_close(&r->recording);
	}
	free(r);
	return rc;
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
	.name = "record", .operands = "FIELD=VALUE... | -",
	.summary = N_("record what happened to a device"),
	.manual = N_("By default, an event gets the current time and this node's commune. An "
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
		     "  trac record --kind received serial=5CD1234XYZ maker=HP origin=external \\\n"
		     "    donor_type=company\n"
		     "  trac record - < events.jsonl"),
	.json = "{\"recorded\": N, \"repeated\": N,\n"
		" \"events\": [{\"reference\": \"member/index\", \"id\": hex, \"new\": bool}],\n"
		" \"beneficiaries\": [newly generated token],\n " WARNINGS_JSON "}\n"
		"\"events\" lists at most the first 1,000 events. If an event is refused, "
		"\"repeat_with\"\n"
		"gives the argument to add to the command to record the rest without duplicates.\n"
		"\"looks_like\" is a known device with a serial that looks the same.\n"
		"With --dry-run, \"recorded\" is 0, and \"would_record\" counts the new events.",
	.option = option, .most = OPERANDS_ANY, .run = run, .explain = explain_kind,
};
