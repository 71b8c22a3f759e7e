/* Adds the actions that have no form, and whose events may fill many batches. */
#include <inttypes.h>
#include <string.h>

#include "cli/core/activity/internal.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"

static const char *worker = "";

void activity_set_worker(const char *name)
{
	worker = name;
}

static void write_runs(const struct batch *b, struct buffer *out)
{
	char first[REFERENCE_MAX];
	for (const struct batch_run *run = b->result.run; run < b->result.run + b->result.runs;
	     run++) {
		member_reference(b->member, b->epoch, run->first, first);
		write_format(out, "%s%s-%" PRIu64, run > b->result.run ? "," : "", first,
			     run->first + run->count - 1);
	}
}

static void write_file_name(const char *path, bool has_more, struct buffer *out)
{
	const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;
	if (*name && strcmp(name, "-") != 0 && text_is_clean(name, strlen(name)))
		write_format(out, "%s%s", name, has_more ? "…" : "");
}

static void make_id(char out[2 * EVENT_ID_SIZE + 1])
{
	uint8_t random[EVENT_ID_SIZE];
	random_event_id(clock_now_ms(), random);
	hex_write(out, random, EVENT_ID_SIZE);
}

/* Completes the row with the acknowledged entries of the batch, and stores it. */
static int store_batch(const struct batch *b, struct action_row row, const char *path,
		       bool has_more, struct fault *f)
{
	struct buffer entries, subject;
	if (b->result.runs > BATCH_RUNS_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "other users or programs recorded too many events while yours "
				 "were being recorded");
	buffer_init(&entries, ACTIVITY_BYTES_MAX);
	buffer_init(&subject, FORM_LINE_MAX);
	write_runs(b, &entries);
	write_file_name(path, has_more, &subject);
	row.ms = clock_now_ms();
	row.worker = worker;
	row.subject = text_end(&subject);
	row.entries = text_end(&entries);
	struct private_db *db = private_open(b->client.home, PRIVATE_WRITE, f);
	int rc = -1;
	if (db && !b->result.runs && !row.is_pending)
		rc = actions_discard(db, row.id, f);
	else if (db)
		rc = (*b->action ? actions_put : actions_add_entries)(db, &row, f);
	private_close(db);
	buffer_clear(&entries);
	buffer_clear(&subject);
	return rc;
}

int activity_stage_import(struct batch *b, const char *path, bool has_more, struct fault *f)
{
	char first[NUMBER_TEXT];
	if (!*b->action)
		make_id(b->action);
	snprintf(first, sizeof first, "%" PRIu64, b->result.next);
	const struct action_row row = {
		.id = b->action,
		.kind = activity_name(ACTION_IMPORTED),
		.answers = first,
		.events = { batch_id(b, 0), (size_t)b->count * EVENT_ID_SIZE },
		.is_pending = true,
	};
	return batch_check_space(b, f) < 0 ? -1 : store_batch(b, row, path, has_more, f);
}

void activity_add_batch(const struct batch *b, enum action_id action, const char *path,
			bool has_more)
{
	static char answers_id[2 * EVENT_ID_SIZE + 1];
	char why[FAULT_TEXT_MAX];
	struct fault f;
	/* If tracd did not answer, the staged row is more complete. */
	if (*b->action ? b->result.unsure : !b->result.runs)
		return;
	if (!*answers_id || action != ACTION_ANSWERED)
		make_id(answers_id);
	const struct action_row row = { .id = *b->action ? b->action : answers_id,
					.kind = activity_name(action),
					.answers = "" };
	if (store_batch(b, row, path, has_more, &f) < 0 && b->result.runs)
		observer_notice(
			_("The events are recorded, but could not be added to the history of "
			  "recent actions: %s\n"),
			safe_sentence(lang_fault(&f, why)));
}

void activity_add_command(const struct batch *b, const char *command)
{
	if (b->queue && b->result.recorded > 1)
		activity_add_batch(b, ACTION_RECORDED, command, false);
}
