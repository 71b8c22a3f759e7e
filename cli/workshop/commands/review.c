/* trac review */
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/person.h"
#include "cli/terminal/wrap.h"
#include "cli/workshop/commands/inbox.h"

static int print_items(const struct context *c, const struct waiting *r, bool all, struct fault *f)
{
	struct text_table t;
	if (!waiting_count(r) && !all) {
		wrap_format(c->out, _("nothing to review\n"));
		return 0;
	}
	review_tabulate(r, all, &t);
	if (table_print(&t, c->out, f) < 0)
		return -1;
	for (unsigned i = 0; i < r->count; i++)
		review_tell_list(r, &r->item[i]);
	if (waiting_count(r))
		wrap_format(c->out, "\n%s\n",
			    _("To record an item: trac review --accept N\n"
			      "To dismiss an item: trac review --dismiss N"));
	return 0;
}

static int list(struct context *c, bool all, struct fault *f)
{
	struct waiting r;
	struct inbox in = { 0 };
	int rc = waiting_open(&r, c->home, f) < 0 ? -1 : inbox_load(&in, c->home, f);
	const bool has_items = all || waiting_count(&r) > 0;
	if (rc == 0 && c->json)
		rc = json_print(c->out,
				json_pack("{s:o, s:I, s:o}", "items", review_list(&r, all),
					  "waiting", (json_int_t)waiting_count(&r), "inbox",
					  inbox_benches_json(&in)),
				f);
	if (rc == 0 && !c->json && (has_items || !in.bench_count))
		rc = print_items(c, &r, all, f);
	if (rc == 0 && !c->json && in.bench_count) {
		fputs(has_items ? "\n" : "", c->out);
		rc = inbox_print_benches(c, &in, f);
	}
	inbox_clear(&in);
	waiting_close(&r);
	return rc;
}

static int decide(const struct context *c, struct review_request *q, struct fault *f)
{
	struct fault later;
	q->decided = c->json ? json_array() : NULL;
	int rc = q->is_retry ? review_retry(q, f) : review_decide(q, f);
	for (size_t k = 0; k < json_array_size(q->decided); k++)
		rc |= json_print(c->out, json_incref(json_array_get(q->decided, k)),
				 rc < 0 ? &later : f);
	json_decref(q->decided);
	return rc;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *accepted = given(a, "accept"), *dismissed = given(a, "dismiss");
	struct import_range recorded = { 0 };
	struct review_request q = { .caller = { c->home, c->french, c->json, &recorded },
				    .dismisses = dismissed,
				    .field = a->operand,
				    .count = a->count,
				    .date = given(a, "date"),
				    .reason = given(a, "reason") };
	struct buffer items = { .max = SIZE_MAX };
	if (given(a, "retry") && (accepted || dismissed || q.count || q.date))
		return fault_set(f, FAULT_USAGE,
				 "--retry cannot be used with other options or fields");
	if (given(a, "retry")) {
		q.is_retry = true;
		q.items = given(a, "retry");
		return decide(c, &q, f);
	}
	if (accepted && dismissed)
		return fault_set(f, FAULT_USAGE, "--accept and --dismiss cannot be used together");
	/* Further numbers may precede the fields. */
	for (; (accepted || dismissed) && q.count && review_is_numbers(*q.field); q.count--)
		q.field++;
	if (!accepted && q.count)
		return fault_set(f, FAULT_USAGE, "FIELD=VALUE can be used only with --accept N");
	if (!accepted && q.date)
		return fault_set(f, FAULT_USAGE, "--date can be used only with --accept N");
	if (!accepted && !dismissed)
		return list(c, given(a, "all") != NULL, f);
	write_format(&items, "%s", accepted ? accepted : dismissed);
	for (char *const *word = a->operand; word < q.field; word++)
		write_format(&items, "%s%s",
			     items.used && items.data[items.used - 1] == ',' ? "" : ",", *word);
	q.items = text_end(&items);
	const int rc = decide(c, &q, f);
	if (person_typed_command(c->out))
		import_ask_disks(&q.caller);
	buffer_clear(&items);
	return rc;
}

static const struct option_row option[] = {
	{ "accept", 0, "N", false,
	  N_("record item N, or several items (2-6 or 2,3,5); FIELD=VALUE applies to each item") },
	{ "dismiss", 0, "N", false,
	  N_("dismiss item N, or several items (2-6 or 2,3,5), without recording them") },
	{ "retry", 0, "N", false,
	  N_("record those of the items that no longer contradict anything; this also happens "
	     "whenever you record an event of their device") },
	{ "date", 0, "DATE", false,
	  N_("the date of items whose own date is missing or rejected; also corrects the date of "
	     "a report that you accept alone. mtime uses the file's modification time") },
	{ "reason", 0, "WORD", false,
	  N_("reason for --dismiss: duplicate, not_ours, test, unusable or other") },
	{ "all", 'a', NULL, false, N_("also list accepted and dismissed items") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_review = {
	.name = "review",
	.operands = "[FIELD=VALUE...]",
	.summary = N_("accept or dismiss the items that an import could not record"),
	.manual = N_("An import keeps every file or row that identifies no device, or is in doubt, "
		     "as a numbered\n"
		     "item. Without options, this command lists the items.\n"
		     "--accept records the item. In a terminal, you are asked for any missing "
		     "values. You can\n"
		     "also specify them as FIELD=VALUE, which overrides the values in a row of a "
		     "list.\n"
		     "device= accepts any identifier of a known device. A wipe is recorded for the "
		     "device that\n"
		     "contains the disk, if that device is known.\n\n"
		     "Examples:\n"
		     "  trac review --accept 3 serial=5CD1234XYZ maker=HP\n"
		     "  trac review --accept 3 device=5CD1234XYZ\n"
		     "  trac review --accept 4 kind=data_erased serial=5CD1234XYZ maker=HP ...\n"
		     "  trac review --dismiss 5 --reason duplicate"),
	.json = "{\"items\": [ITEM], \"waiting\": N, \"inbox\": the benches of trac inbox};\n"
		"with --accept and --dismiss: ITEM, one after the other for several\n"
		"ITEM: {\"number\": N, \"state\": \"waits\", \"accepted\" or \"dismissed\", \"file\",\n"
		" \"sha256\", \"format\", \"line\": N, \"what\", \"why\", \"reason\", \"at\": time,\n"
		" \"what_parts\", \"why_parts\": the templates of \"what\" and \"why\",\n"
		" \"row\": the fields of the imported row, while it waits,\n"
		" \"event\": the reference of its event (if undone, a file waits again),\n"
		" \"likely\": the serial of the device that is probably meant,\n"
		" \"may_be_other\": true if another device has its serial, so serial=none is accepted,\n"
		" \"questions\": the values to ask for, [{\"field\", \"ask\", \"help\", \"value\",\n"
		" \"needed\", \"choices\": [[word, in English, in French]]}]}",
	.option = option,
	.most = OPERANDS_ANY,
	.run = run,
	.records = true,
};
