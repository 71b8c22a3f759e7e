/* Reads the lines of a stream, and sets aside those that a rule refuses. */
#include "cli/record/stream.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lines.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/terminal/wrap.h"

struct stream_row {
	struct fields fields;
	uint8_t id[EVENT_ID_SIZE]; /* unless the fields have one */
	unsigned line;
	struct fault refusal;
};

/* --- signals --- */

static volatile sig_atomic_t interruption; /* the number of the signal, or 0 */

/* Replacing the input also ends a read that is about to begin. */
static void end_input(int number)
{
	const int saved = errno;
	interruption = number;
	const int empty = open("/dev/null", O_RDONLY);
	if (empty >= 0)
		dup2(empty, STDIN_FILENO);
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

void stream_raise_signal(void)
{
	if (!interruption)
		return;
	fflush(NULL);
	raise(interruption);
}

/* --- refused lines --- */

bool stream_refuse(struct stream *s, const struct fault *why)
{
	for (unsigned i = 0; why->about.codes && i < s->count; i++) {
		if (s->row[i].line == why->about.line)
			s->row[i].refusal = *why;
	}
	return why->about.codes;
}

static void report_refusal(const struct stream *s, unsigned line, struct fault why)
{
	char words[FAULT_TEXT_MAX];
	json_array_append_new(s->refused, json_pack("{s:I, s:o}", "line", (json_int_t)line,
						    "detail", json_path(why.text)));
	fault_prefix(&why, "line %u", line);
	observer_clear_status();
	if (!s->context->json)
		wrap_format(s->context->err, "%s\n", safe_sentence(lang_fault(&why, words)));
}

static int set_aside(struct stream *s, struct fault *f)
{
	const bool is_real = !s->batch->options.is_dry_run;
	struct waiting review = {};
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < s->count; i++) {
		struct stream_row *row = &s->row[i];
		if (!row->refusal.code)
			continue;
		report_refusal(s, row->line, row->refusal);
		if (is_real
		    && ((!review.home && waiting_open(&review, s->context->home, f) < 0)
			|| attach_fields(&s->batch->client, &row->fields, f) < 0
			|| !waiting_add_action(&review, "trac record -", &row->fields,
					       &row->refusal, f)))
			rc = -1;
	}
	if (rc == 0 && review.home)
		rc = waiting_save(&review, f);
	waiting_close(&review);
	return rc;
}

/* --- lines --- */

void record_print_tokens(const struct context *c, const struct batch *b, size_t *printed)
{
	const json_t *token;
	for (; !c->json && (token = json_array_get(b->result.beneficiaries, *printed)); ++*printed)
		fprintf(c->out,
			_("beneficiary: %s (write this token down: it is not shown again)\n"),
			json_string_value(token));
}

static int add_row(struct batch *b, const struct stream_row *row, struct fault *f)
{
	struct action a = { .line = row->line };
	memcpy(a.id, row->id, sizeof a.id);
	const int rc = action_read_fields(&a, &row->fields, f) < 0 ? -1
								   : batch_add_action(b, &a, f);
	action_clear(&a);
	return rc;
}

static int announce_rows(const struct stream *s, struct fault *f)
{
	struct hashtable devices = {};
	int rc = 0;
	batch_forget(s->batch);
	for (unsigned i = 0; rc == 0 && i < s->count; i++) {
		batch_expect_fields(s->batch, &s->row[i].fields);
		rc = action_count_row(&devices, &s->row[i].fields, f);
	}
	hashtable_clear(&devices);
	return rc;
}

/* The lines before an invalid one are recorded. A fault has the first line that is not. */
static int record_rows(const struct stream *s, struct fault *f)
{
	struct fault why;
	unsigned added = 0;
	int rc = announce_rows(s, &why);
	s->batch->result.stopped_at = 0;
	while (rc == 0 && added < s->count && (rc = add_row(s->batch, &s->row[added], &why)) == 0)
		added++;
	if (rc < 0 && !s->batch->result.stopped_at)
		why.about.line = s->row[added].line;
	if (batch_send(s->batch, f) < 0)
		return -1;
	if (rc < 0)
		*f = why;
	return rc;
}

/* Closes the items of the lines that are recorded now. */
static int settle_items(struct stream *s, unsigned stopped_at, struct fault *f)
{
	struct hash key;
	for (unsigned i = 0; s->pending.count && i < s->count; i++) {
		const struct stream_row *row = &s->row[i];
		if (row->refusal.code || (stopped_at && row->line >= stopped_at))
			continue;
		waiting_action_key(&row->fields, &key);
		waiting_done(&s->pending, &key, 0);
	}
	return waiting_save(&s->pending, f);
}

/* The stream ends at an invalid line. That must not hide the failed wipes that it has received. */
static void sign_failures(const struct stream *s, unsigned stopped_at)
{
	for (unsigned i = 0; i < s->count; i++) {
		if (s->row[i].line >= stopped_at || s->row[i].refusal.code)
			action_sign_failure(s->context->home, &s->row[i].fields, &(struct fault){});
	}
}

static int send_rows(struct stream *s, struct fault *f)
{
	struct fault later;
	int rc = record_rows(s, f) < 0 ? fault_prefix(f, "line %u", f->about.line) : 0;
	record_print_tokens(s->context, s->batch, &s->tokens_printed);
	fflush(s->context->out);
	if (!s->batch->options.is_dry_run) {
		const bool is_invalid = rc < 0
					&& (f->code == FAULT_INPUT || f->code == FAULT_USAGE
					    || f->code == FAULT_LIMIT);
		sign_failures(s, is_invalid ? f->about.line : UINT_MAX);
		if (rc == 0 || is_invalid)
			settle_items(s, rc < 0 ? f->about.line : 0, &later);
	}
	if (set_aside(s, &later) < 0) {
		/* The stream must be repeated from its first line that is kept nowhere. */
		const struct stream_row *first = s->row;
		while (!first->refusal.code)
			first++;
		s->batch->result.unsure = true;
		*f = later;
		f->about.line = first->line;
		rc = -1;
	}
	while (s->count)
		fields_clear(&s->row[--s->count].fields);
	return rc;
}

/* The ids are one millisecond apart, so --from LINE:ID sends the same ids again. */
static void derive_id(const struct stream *s, uint8_t id[EVENT_ID_SIZE])
{
	memcpy(id, s->id, EVENT_ID_SIZE);
	/* The first 48 bits are the time. The last 32 must differ, too: tracd uses them as the
	 * hash when it looks for repeated ids in a batch. */
	put_u64(id, get_u64(id) + ((uint64_t)s->line << 16));
	put_u32(id + 12, get_u32(id + 12) + s->line);
}

static int add_line(struct stream *s, const char *text, size_t size, struct fault *f)
{
	struct stream_row *row = &s->row[s->count];
	while (size && strchr("\r \t", text[size - 1]) && text[size - 1])
		size--;
	if (!size || s->line < s->from)
		return 0;
	row->fields = (struct fields){};
	row->line = s->line;
	row->refusal.code = FAULT_NONE;
	derive_id(s, row->id);
	if (fields_from_json(&row->fields, text, size, f) < 0) {
		fields_clear(&row->fields);
		return fault_prefix(f, "line %u", s->line);
	}
	s->count++;
	return 0;
}

/* Returns 1, 0 at the end of the input, or -1. */
static int read_line(struct stream *s, struct lines *l, struct fault *f)
{
	char *text;
	size_t size;
	const int got = lines_next(l, &text, &size, f);
	s->line = l->number + (got <= 0);
	if (interruption) { /* This line may be incomplete. */
		s->line = s->line > s->from ? s->line : s->from;
		return fault_set(f, FAULT_REFUSED, "the command was interrupted");
	}
	return got <= 0 ? got : add_line(s, text, size, f) < 0 ? -1 : 1;
}

/* The lines are sent before a read would block, so that a program gets each reply at once. */
int stream_record(struct stream *s, int fd, struct fault *f)
{
	struct lines l;
	lines_open(&l, fd);
	s->row = calloc(BATCH_ROWS, sizeof *s->row);
	s->batch->options.keeps_order = s->batch->options.skips_repeats = true;
	int rc = waiting_open_pending(&s->pending, s->context->home, f) < 0 ? -1 : 1;
	waiting_hold_back(&s->pending, s->batch);
	catch_signal(SIGINT);
	catch_signal(SIGTERM);
	while (rc > 0) {
		struct fault why;
		rc = read_line(s, &l, f);
		const bool is_due = rc <= 0 || s->count == BATCH_ROWS || lines_would_wait(&l);
		if (is_due && s->count && send_rows(s, &why) < 0) {
			*f = why;
			rc = -1;
		}
	}
	free(s->row);
	waiting_close(&s->pending);
	lines_close(&l);
	return rc;
}
