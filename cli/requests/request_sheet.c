/* Finds the columns of a list of requests or hand-overs by their titles, and reads its rows. */
#include "cli/requests/request_sheet.h"

#include <stdlib.h>
#include <string.h>

#include "cli/files/cell.h"
#include "cli/files/header.h"
#include "cli/files/source.h"
#include "cli/output/lang.h"
#include "proto/event/name.h"
#include "proto/wire/array.h"

#define SEPARATORS ";,\t"

/* A title is compared without these words. */
#define FILLERS " d de des du l la le les a au of the usage souhaite souhaitee "

/* Only whole titles are recognised: "Date de naissance" must not be taken for the date. */
static const struct {
	const char *field, *titles;
} columns[] = {
	{ "serial", "|serial|serial number|numero serie|n serie|no serie|serie|sn|s n|" },
	{ "person", "|person|name|household|beneficiary|nom|nom prenom|nom et prenom|prenom nom|"
		    "beneficiaire|nom beneficiaire|menage|nom menage|famille|nom famille|pour|"
		    "pour qui|demandeur|remis|last name|" },
	{ "first_name", "|first name|prenom|prenom beneficiaire|" },
	{ "prescriber", "|prescriber|prescripteur|structure|organisme|structure prescriptrice|"
			"nom prescripteur|partenaire|" },
	{ "device_type", "|device type|device|type|appareil|materiel|equipement|besoin|"
			 "type appareil|type materiel|type equipement|appareil demande|"
			 "materiel demande|equipement demande|" },
	{ "public", "|public|target group|situation|" },
	{ "urgent", "|urgent|urgence|urgente|urgency|priorite|" },
	{ "date", "|date|date demande|demande|date remise|remise|" },
	{ "commune", "|commune|ville|town|commune menage|commune residence|" },
	{ "priority_district", "|priority district|qpv|quartier prioritaire|" },
	{ "charter_signed", "|charter signed|charter|charte|charte signee|" },
	{ "reference",
	  "|reference|ref|dossier|n dossier|numero dossier|n demande|numero demande|" },
};

struct reading {
	struct csv csv;
	const char *field[CSV_COLUMNS_MAX]; /* by column; NULL: it is not read */
	enum date_order dates;
};

/* --- titles --- */

static const char *find_field(const char *title)
{
	char folded[NAME_FOLDED_SIZE], word[NAME_FOLDED_SIZE + 2];
	/* "Remis le" is a date, and "Remis à" a name. */
	name_fold(title, folded);
	if (!strcmp(folded, "remis le"))
		return "date";
	name_fold_without(title, FILLERS, folded);
	snprintf(word, sizeof word, "|%s|", folded);
	for (size_t i = 0; i < sizeof columns / sizeof *columns; i++) {
		if (strstr(columns[i].titles, word))
			return columns[i].field;
	}
	return NULL;
}

static bool has_column(const struct reading *r, const char *field)
{
	for (unsigned i = 0; i < CSV_COLUMNS_MAX; i++) {
		if (r->field[i] && !strcmp(r->field[i], field))
			return true;
	}
	return false;
}

/* Returns true if the current row has the titles. Of two columns for a field, the first counts. */
static bool take_titles(struct reading *r)
{
	unsigned known = 0;
	memset((void *)r->field, 0, sizeof r->field);
	for (unsigned i = 0; i < r->csv.cells; i++) {
		const char *field = find_field(r->csv.cell[i]);
		if (field && !has_column(r, field)) {
			r->field[i] = field;
			known++;
		}
	}
	return known >= 2;
}

/* Returns 1 with the titles as the current row, 0 if there are none, or -1. */
static int find_titles(struct reading *r, struct fault *f)
{
	for (const char *separator = SEPARATORS; *separator; separator++) {
		int got = csv_again(&r->csv, *separator, f) < 0 ? -1 : 1;
		if (got < 0)
			return -1;
		for (unsigned row = 0; got != 0 && row < HEADER_ROWS; row++) {
			got = csv_next(&r->csv, f);
			if (got > 0 && take_titles(r))
				return 1;
		}
	}
	return 0;
}

/* --- rows --- */

static char *trim(char *text)
{
	size_t size = strlen(text);
	while (size && text[size - 1] == ' ')
		text[--size] = '\0';
	return text + strspn(text, " ");
}

/* Turns the usual ways to tick a cell into yes and no. */
static const char *read_flag(const char *text)
{
	char folded[NAME_FOLDED_SIZE], word[NAME_FOLDED_SIZE + 2];
	name_fold(text, folded);
	snprintf(word, sizeof word, "|%s|", folded);
	if (strstr("|x|1|urgent|urgente|haute|high|signee|signed|qpv|", word))
		return "yes";
	return strstr("|0|normal|normale|basse|low|non urgent|non signee|", word) ? "no" : text;
}

static const char *read_cell(const char *field, const char *text)
{
	if (!strcmp(field, "device_type") || !strcmp(field, "public"))
		return cell_word(field, text);
	return strstr("urgent priority_district charter_signed", field) ? read_flag(text) : text;
}

static int join_names(struct fields *row, struct fault *f)
{
	const char *first = fields_value(row, "first_name"), *last = fields_value(row, "person");
	char name[2 * TEXT_MAX];
	if (!first)
		return 0;
	snprintf(name, sizeof name, "%s%s%s", first, last ? " " : "", last ? last : "");
	fields_drop(row, "first_name");
	return fields_set(row, "person", name, f);
}

static int read_cells(struct reading *r, struct fields *row, struct fault *f)
{
	for (unsigned i = 0; i < r->csv.cells; i++) {
		const char *field = r->field[i], *text = trim(r->csv.cell[i]);
		if (!field || !*text || !strcmp(text, "-") || cell_is_error(text))
			continue;
		if (!strcmp(field, "date"))
			r->dates |= date_order_shown(text);
		if (fields_add(row, field, read_cell(field, text), f) < 0)
			return -1;
	}
	return join_names(row, f);
}

static int read_rows(struct reading *r, struct request_sheet *s, struct fault *f)
{
	for (int got; (got = csv_next(&r->csv, f)) != 0;) {
		if (got < 0 && f->code != FAULT_INPUT)
			return -1;
		if (!ARRAY_MORE(s->row, s->count, s->room))
			return fault_set(f, FAULT_IO, "no memory");
		struct request_row *row = &s->row[s->count++];
		*row = (struct request_row){ .line = r->csv.row_line };
		if (got < 0)
			row->problem = N_("the row is not valid CSV. Check its quotation marks");
		else if (read_cells(r, &row->fields, f) < 0)
			return -1;
		s->count -= !row->problem && !row->fields.count;
		if (s->count > REQUEST_ROWS_MAX)
			return fault_set(
				f, FAULT_LIMIT,
				"the list has more than %d rows. Split it into smaller files",
				REQUEST_ROWS_MAX);
	}
	return 0;
}

static int order_dates(enum date_order order, struct request_sheet *s, struct fault *f)
{
	char room[DATE_TEXT_SIZE];
	for (unsigned i = 0; i < s->count; i++) {
		struct request_row *row = &s->row[i];
		const char *typed = fields_value(&row->fields, "date");
		const char *date = typed ? date_normalise(typed, order, room) : NULL;
		if (typed && !date)
			row->problem = N_(
				"the list has dates with the day first and with the month "
				"first. Write all dates in one way");
		if (date == room && fields_set(&row->fields, "date", room, f) < 0)
			return -1;
	}
	return 0;
}

int request_sheet_parse(FILE *in, struct request_sheet *out, struct fault *f)
{
	struct reading r = { 0 };
	int rc = csv_open(&r.csv, in, *SEPARATORS, f) < 0 ? -1 : find_titles(&r, f);
	out->has_devices = has_column(&r, "serial");
	out->has_dates = has_column(&r, "date");
	for (unsigned i = 0; rc > 0 && i < r.csv.cells; i++) {
		const char *title = trim(r.csv.cell[i]);
		if (!r.field[i] && *title && fields_add(&out->ignored, title, "", f) < 0)
			rc = -1;
	}
	if (rc > 0 && (read_rows(&r, out, f) < 0 || order_dates(r.dates, out, f) < 0))
		rc = -1;
	csv_close(&r.csv);
	return rc;
}

static int read_workbook(struct source *source, struct request_sheet *out, struct fault *f)
{
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < source->sheets; i++) {
		if (source->sheet[i].hidden)
			continue;
		rc = source_sheet(source, i, f) < 0 ? -1 : request_sheet_parse(source->in, out, f);
		for (unsigned k = 0; rc > 0 && k < out->count; k++) {
			if (sheet_is_struck(&source->sheet[i], out->row[k].line))
				out->row[k].problem = N_("the row is struck out");
		}
	}
	return rc;
}

int request_sheet_read(const char *path, struct request_sheet *out, struct fault *f)
{
	struct source source;
	int rc = source_open(&source, path, f);
	if (rc == 0)
		rc = source.workbook ? read_workbook(&source, out, f)
				     : request_sheet_parse(source.in, out, f);
	source_close(&source);
	if (rc != 0)
		return rc;
	return fault_set(
		f, FAULT_INPUT,
		"no column titles were recognised. A list of requests needs titles such as "
		"Name and Device, and a partner's list needs Serial number and Date");
}

void request_sheet_clear(struct request_sheet *s)
{
	for (unsigned i = 0; i < s->count; i++)
		fields_clear(&s->row[i].fields);
	free(s->row);
	fields_clear(&s->ignored);
	*s = (struct request_sheet){ 0 };
}
