/* trac stock: lists the devices that are here, lent or gone. */
#include "cli/render/stock_rows.h"

#include <string.h>
#include <strings.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/fne_gap.h"
#include "cli/render/brief.h"
#include "cli/terminal/complete.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/wrap.h"
#include "proto/calendar/commune.h"
#include "proto/event/kind.h"
#include "proto/event/reflect.h"
#include "proto/wire/control.pb-c.h"

/* Devices that are listed unless more are asked for. */
#define SHOWN_ROWS 50

static int print_json(struct context *c, const struct stock *s, struct rows *stages,
		      struct rows *devices, struct rows *disks, struct fault *f)
{
	return json_print(c->out,
			  json_pack("{s:I, s:I, s:I, s:I, s:o, s:I, s:o, s:o, s:o, s:o*}", "held",
				    (json_int_t)s->held, "in_repair", (json_int_t)s->in_repair,
				    "with_data", (json_int_t)s->with_data, "doubtful",
				    (json_int_t)s->doubted, "stages", rows_json(stages), "found",
				    (json_int_t)s->found, "devices", rows_json(devices), "disks",
				    rows_json(disks), "totals", stock_totals_json(s), "workshops",
				    stock_workshops_json(c, s)),
			  f);
}

static int print_summary(struct context *c, struct rows *rows, struct fault *f)
{
	if (!rows->count)
		return 0;
	const int rc = rows_print(rows, c->out, f);
	fputc('\n', c->out);
	return rc;
}

static int print_text(struct context *c, const struct stock *s, struct rows *stages,
		      struct rows *devices, struct fault *f)
{
	char number[2][NUMBER_TEXT];
	struct buffer words;
	buffer_init(&words, BRIEF_TEXT_MAX);
	(s->is_away ? stock_write_totals : stock_words)(s, c->french, &words);
	wrap_format(c->out, "%s\n", text_end(&words));
	buffer_clear(&words);
	struct rows workshops;
	rows_start(&workshops, c, NULL);
	stock_say_workshops(&workshops, s);
	if (s->is_away ? !s->found : !s->held && !workshops.count)
		return 0;
	fputc('\n', c->out);
	if (print_summary(c, &workshops, f) < 0 || print_summary(c, stages, f) < 0)
		return -1;
	if (!s->found)
		fprintf(c->out, "%s\n", _("No device matches these options."));
	else if (rows_print(devices, c->out, f) < 0)
		return -1;
	if (s->found > s->count && !c->quiet)
		fprintf(c->out, _("\n"
				  "Showing the first %s of %s devices. Use --limit to see "
				  "more.\n"),
			number_text(s->count, c->french, number[0]),
			number_text(s->found, c->french, number[1]));
	return 0;
}

static void print_fne_advice(struct context *c, const struct stock *s)
{
	struct buffer text = { .max = BRIEF_TEXT_MAX };
	fputc('\n', c->out);
	wrap_format(
		c->out, "%s\n",
		_("State the missing details. The FNE indicator counts the situations low_income "
		  "and precarious. For any other household, state everyone."));
	for (const struct stock_row *d = s->row; d < s->row + s->count; d++) {
		buffer_reset(&text);
		fne_gap_write_commands(d->fne_gaps, d->device, d->reference, &text);
		fputs(text_end(&text), c->out);
		if (!d->is_declared)
			wrap_format(
				c->out, "    %s\n",
				_("The device also had to be declared refurbished before it left."));
	}
	buffer_clear(&text);
}

static void print_fne_reminder(struct context *c, const struct stock *s)
{
	const struct incomplete_count incomplete = stock_count_incomplete(c->home, s, false);
	struct buffer text = { .max = BRIEF_TEXT_MAX };
	if (!incomplete.count)
		return;
	stock_write_incomplete(incomplete, c->french, &text);
	fprintf(c->out, "\n%s.\n  trac stock --step incomplete\n", text_end(&text));
	buffer_clear(&text);
}

/* Disks in no device, of which each has data on it. */
static void disks_say(struct rows *r, const struct stock *s)
{
	for (unsigned i = 0; i < s->count; i++) {
		const struct stock_row *d = &s->row[i];
		row_next(r);
		row_day(r, "since", _("SINCE"), d->since_ms, d->zone_minutes);
		row_word(r, "data", _("DATA"), data_state_name(d->data),
			 data_state_label(d->data, r->french));
		row_name(r, "disk", _("DISK"), d->device);
		row_name(r, "reference", NULL, d->reference);
	}
}

static int print(struct context *c, const struct arguments *a, const struct stock *s,
		 const struct stock *disks, struct fault *f)
{
	struct rows stages, devices, loose;
	char commune[COMMUNE_SIZE + 1];
	rows_start(&devices, c, a);
	stock_say(&devices, s);
	if (devices.as == ROWS_CSV)
		return rows_print(&devices, c->out, f);
	rows_start(&stages, c, a);
	home_commune(c->home, commune);
	for (unsigned i = 0; i < STOCK_STAGES; i++) {
		const int64_t since_ms = s->stage[i].oldest_ms;
		if (!s->stage[i].count || (s->is_away && !c->json))
			continue;
		row_next(&stages);
		row_word(&stages, "stage", _("STAGE"), life_state_name((enum life_state)i),
			 life_state_label((enum life_state)i, stages.french));
		row_count(&stages, "count", _("DEVICES"), s->stage[i].count);
		row_count(&stages, "with_data", _("WITH DATA"), s->stage[i].with_data);
		row_count(&stages, "unknown", s->unknown ? _("NO DISK KNOWN") : NULL,
			  s->stage[i].unknown);
		row_count(&stages, "days", NULL, stock_age(s, since_ms));
		row_day(&stages, NULL, _("THE OLDEST SINCE"), since_ms,
			commune_zone(commune, since_ms, clock_zone(since_ms)));
	}
	rows_start(&loose, c, a);
	disks_say(&loose, disks);
	if (c->json)
		return print_json(c, s, &stages, &devices, &loose, f);
	if (print_text(c, s, &stages, &devices, f) < 0)
		return -1;
	if (s->has_fne_gaps && s->count && !c->quiet)
		print_fne_advice(c, s);
	else if (!s->has_fne_gaps && !c->quiet)
		print_fne_reminder(c, s);
	if (disks->count)
		fprintf(c->out, dngettext("trac", "\n"
						  "%u loose disk with DATA ON IT, to be erased\n\n",
					  "\n%u loose disks with DATA ON THEM, to be erased\n\n",
					  (unsigned)disks->found), (unsigned)disks->found);
	return rows_print(&loose, c->out, f);
}

/* --- the verb --- */

static const char *option_value(const void *arguments, const struct stock_filter *filter)
{
	return given(arguments, filter->option);
}

/* Loose disks have no stage, main disk or other facts, and only wait for a wipe. */
static bool includes_disks(const Trac__StockRequest *q)
{
	return !q->has_state && q->view <= TRAC__DEVICE_VIEW__VIEW_WIPE && !q->disk && !q->n_fact;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct stock_filters filters;
	struct stock_query q = {
		.filters = &filters.request,
		.area = filters.area,
		.most = c->json || given(a, "csv") ? LISTED_ROWS_MAX : SHOWN_ROWS,
	};
	struct stock s, disks = { 0 };
	if (given_number(a, "limit", 1, LISTED_ROWS_MAX, &q.most, f) < 0 ||
	    stock_filters_read(&filters, c->home, option_value, a, f))
		return -1;
	int rc = stock_ask(&s, c->home, &q, f);
	q.disks = true;
	if (rc == 0 && includes_disks(q.filters))
		rc = stock_ask(&disks, c->home, &q, f);
	if (rc == 0)
		rc = print(c, a, &s, &disks, f);
	stock_clear(&disks);
	stock_clear(&s);
	return rc;
}

#define OPTION(parameter, name, letter, placeholder, kind, maximum, help, ...) \
	{ name, letter, placeholder, false, help },

static void complete(const struct completion *request)
{
	for (int s = STATE_COLLECTED; complete_is_option(request, "stage") && s <= STATE_LOST; s++)
		complete_offer(request, life_state_name((enum life_state)s));
	for (const struct stock_filter *filter = stock_filter_table; filter->name; filter++) {
		if (!complete_is_option(request, filter->option))
			continue;
		for (const struct stock_choice *c = filter->choice; c && c->word; c++)
			complete_offer(request, c->word);
		if (filter->words)
			complete_words(request, filter->words);
	}
}

static const char *find_listed(const struct stock_filter *filter, const char *word)
{
	if (filter->words)
		return word_of(filter->words, word_value(filter->words, word), false);
	for (const struct stock_choice *c = filter->choice; c && c->word; c++) {
		if (*word && word_is(word, c->word))
			return c->word;
	}
	return NULL;
}

/* The first filter that lists the word has it. A type of device may be in the plural. */
static const char *find_option(const char *word, const char **value)
{
	char singular[FIELD_NAME_SIZE];
	const size_t size = strlen(word);
	snprintf(singular, sizeof singular, "%.*s", (int)size - (size && word[size - 1] == 's'),
		 word);
	for (const struct stock_filter *filter = stock_filter_table; filter->name; filter++) {
		if (filter->fact)
			continue;
		*value = filter->choice == stock_orders ? NULL : find_listed(filter, word);
		if (!*value && filter->words)
			*value = find_listed(filter, singular);
		if (*value)
			return filter->option;
	}
	*value = word;
	return stock_stage(word, &(struct fault){ 0 }) < 0 ? NULL : "stage";
}

static const struct option_row option[] = {
	STOCK_FILTERS(OPTION)
	{ "limit", 'n', "N", false, N_("list at most N devices (default: 50, or 100000 with --json "
				       "or --csv)") },
	ROWS_CSV_OPTION,
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_stock = {
	.name = "stock",
	.operands = "",
	.summary = N_("list the devices in this workshop, its loans and its departures"),
	.manual = N_(
		"Prints the number of devices at each stage, then the devices, longest "
		"waiting first.\n"
		"Loose disks are listed until they are wiped or destroyed, except with "
		"--stage or --csv.\n"
		"For devices that were sent but have not arrived, run trac overdue.\n\n"
		"At a hub, also prints the ready devices of all workshops, by workshop, type and "
		"model.\n"
		"A workshop sends its number of open requests about once an hour.\n\n"
		"With --step left, prints all departures, newest first, and the total of the sales.\n"
		"With --step incomplete, prints the hand-overs that lack a detail for the FNE indicator.\n"
		"The types are desktop, laptop, tablet, smartphone, screen, printer, server,\n"
		"network_device, console and other.\n\n"
		"A step, a type or a stage may be given without its option.\n\n"
		"Examples:\n"
		"  trac stock ready laptops\n"
		"  trac stock --stage received --older 30\n"
		"  trac stock --way sold --from 2026-03-01 --to 2026-03-31 --csv"),
	.json = "{\"held\": N, \"with_data\": N, \"doubtful\": N, \"in_repair\": N,\n"
		" \"stages\": [{\"stage\", \"count\": N, \"with_data\": N, \"unknown\": N, \"days\": N}],\n"
		" \"found\": N, \"totals\": {\"sold\": N, \"price_cents\": N, \"unpriced\": N,\n"
		"   \"reported\": N, \"reported_cents\": N, \"not_counted\": N} or null,\n"
		" \"devices\": [{\"device\", \"type\", \"brand\", \"model\", \"stage\", \"data\",\n"
		"   \"since\": time, \"days\": N, \"lot\", \"reference\", \"in_repair\": bool,\n"
		"   \"locked\": bool, \"below_level\": bool, \"donor\", \"donor_type\", \"grade\",\n"
		"   \"system\", \"cpu\", \"memory_bytes\": N, \"disk_bytes\": N, \"battery_percent\": N,\n"
		"   \"arrived\", \"seen\";\n"
		"   for departures also \"way\", \"price_cents\": N, \"came_back\": time,\n"
		"   \"sale\", \"replacement\": bool; for loans also \"due\";\n"
		"   with --step incomplete also \"not_stated\", \"declared\": bool;\n"
		"   at a hub also \"workshop\"}],\n"
		" at a hub \"workshops\": [{\"name\", \"title\", \"department\", \"ready\": N,\n"
		"   \"open_requests\": N or null}],\n"
		" \"disks\": [{\"disk\", \"data\", \"since\": time, \"reference\"}]}",
	.option = option,
	.paged = true,
	.run = run,
	.complete = complete,
	.find_option = find_option,
};
