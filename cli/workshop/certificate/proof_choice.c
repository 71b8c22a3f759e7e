/* Which devices a proof is about. */
#include "cli/workshop/certificate/proof.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/workshop/files/list.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/input/value.h"

int choice_number(const char *name, const char *text, uint64_t least, uint64_t most,
		  uint64_t *out, struct fault *f)
{
	char *end;
	errno = 0;
	unsigned long long n = strtoull(text, &end, 10);
	if (*text < '0' || *text > '9' || *end || errno || n < least || n > most)
		return fault_set(f, FAULT_USAGE, MESSAGE_NUMBER_OUT_OF_RANGE, name,
				 text, (unsigned long long)least, (unsigned long long)most);
	*out = n;
	return 0;
}

void choice_label(const struct donor_choice *c, char out[TEXT_MAX + 1])
{
	out[0] = '\0';
	if (c->device_count)
		snprintf(out, TEXT_MAX + 1, "%u devices", c->device_count);
	else if (c->receipt)
		snprintf(out, TEXT_MAX + 1, "%s", c->receipt);
	else if (c->lot)
		snprintf(out, TEXT_MAX + 1, "lot %.*s", TEXT_MAX - 4, c->lot);
}

static int choice_add(struct proof_choice *p, const char *text, struct fault *f)
{
	if (strlen(text) > TEXT_MAX || !text_is_clean(text, strlen(text)))
		return fault_set(f, FAULT_INPUT, "a serial number must have at most %d bytes, and "
						 "no control characters", TEXT_MAX);
	if (p->choice.device_count == LOOKUP_LIST_MAX)
		return fault_set(f, FAULT_LIMIT, "the list has more than %d devices. Split it, and "
						 "make a document for each part", LOOKUP_LIST_MAX);
	char *copy = strdup(text);
	p->device[p->choice.device_count++] = copy;
	return 0;
}

/* --- a list with titles --- */

/* What names the device best. What is wrong with other cells does not matter here. */
static int take_row(struct proof_choice *p, const struct fields *row, struct fault *f)
{
	static const char *const kinds[] = {
		"serial", "imei", "asset_tag", "label", "uuid", "mac", "board_serial",
	};
	for (unsigned i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		const char *typed = fields_value(row, kinds[i]);
		if (typed && *typed)
			return choice_add(p, typed, f);
	}
	return fault_set(f, FAULT_INPUT, "this line identifies no device. Add the serial number, "
					 "or remove the line");
}

static int take_rows(struct proof_choice *p, struct list *l, struct fault *f)
{
	int rc = 0;
	while (rc == 0) {
		struct fields row = { 0 };
		struct fault bad;
		const int got = list_next(l, &row, &bad);
		if (got < 0 && bad.code != FAULT_INPUT)
			rc = fault_take(f, bad.code, bad.text, bad.parts);
		else
			rc = got == 0 ? 1 : take_row(p, &row, f);
		fields_clear(&row);
	}
	return rc < 0 ? fault_prefix(f, "line %u", l->line) : 0;
}

/* Returns 1 if nobody knows its titles, or it has none. */
static int read_titled(struct proof_choice *p, const char *path, struct fault *f)
{
	static const struct map nothing;
	struct list *l = malloc(sizeof *l);
	int rc = list_open(l, path, NULL, &nothing, f);
	if (rc == 0)
		rc = take_rows(p, l, f);
	else if (l->is_untitled)
		rc = 1;
	list_close(l);
	free(l);
	return rc;
}

/* --- a list without --- */

static bool has_digit(const char *text)
{
	return text[strcspn(text, "0123456789")] != '\0';
}

static char *trim(char *text)
{
	text += strspn(text, " \t");
	for (size_t size = strlen(text); size && strchr(" \t\r", text[size - 1]);)
		text[--size] = '\0';
	return text;
}

/* Reads the first cell of each row. A title has no digit, and other columns may hold remarks, so
 * those cells count only if they name a known device. */
static int read_cells(struct proof_choice *p, struct csv *rows, const char *home, struct fault *f)
{
	int more;
	while ((more = csv_next(rows, f)) > 0) {
		for (unsigned i = 0; i < rows->cells && *trim(rows->cell[0]) != '#'; i++) {
			const char *text = trim(rows->cell[i]);
			const bool is_certain = i == 0
						&& (p->choice.device_count || has_digit(text));
			if (*text && (is_certain || action_names_device(home, text))
			    && choice_add(p, text, f) < 0)
				return fault_prefix(f, "line %u", rows->row_line);
		}
	}
	return more < 0 ? fault_prefix(f, "line %u", rows->row_line) : 0;
}

static char separator_of(FILE *in)
{
	int c;
	do
		c = getc(in);
	while (c != EOF && c != ';' && c != ',' && c != '\t');
	rewind(in);
	return c == ',' || c == '\t' ? (char)c : ';';
}

static int read_untitled(struct proof_choice *p, const char *path, const char *home,
			 struct fault *f)
{
	struct source s;
	struct csv rows = { 0 };
	int rc = source_open(&s, path, NULL, f);
	if (rc == 0 && !s.in)
		rc = source_sheet(&s, 0, f);
	if (rc == 0)
		rc = csv_open(&rows, s.in, s.workbook ? ',' : separator_of(s.in), f);
	if (rc == 0)
		rc = read_cells(p, &rows, home, f);
	csv_close(&rows);
	source_close(&s);
	return rc;
}

static int choice_list(struct proof_choice *p, const char *path, const char *home, struct fault *f)
{
	int rc = read_titled(p, path, f);
	if (rc == 1)
		rc = read_untitled(p, path, home, f);
	if (rc == 0 && !p->choice.device_count)
		rc = fault_set(f, FAULT_INPUT, "the list contains no device. Write one serial "
					       "number per line, in the first column");
	return rc < 0 ? fault_prefix(f, "%s", path) : 0;
}

static int choice_act(struct proof_choice *p, const char *home, const struct choice_request *r,
		      char name[TEXT_MAX + 1], struct fault *f)
{
	struct buffer list;
	char *at, *line;
	buffer_init(&list, LOOKUP_LIST_MAX * (TEXT_MAX + 1));
	int rc = parties_write_devices(home, r->act, r->with_missing, &list, name, f);
	write_u8(&list, 0);
	at = (char *)list.data;
	while (rc == 0 && (line = strsep(&at, "\n")) != NULL && *line)
		rc = choice_add(p, line, f);
	if (rc == 0 && !p->choice.device_count)
		rc = fault_set(f, FAULT_ABSENT, "there are no devices to put in the document, "
						"because the action that you selected has been "
						"completely undone");
	buffer_clear(&list);
	return rc;
}

/* --- the request --- */

/* The name of the file without its folder and its ending. */
static void take_name(const char *path, char out[TEXT_MAX + 1])
{
	const char *slash = strrchr(path, '/');
	snprintf(out, TEXT_MAX + 1, "%s", slash ? slash + 1 : path);
	char *dot = strrchr(out, '.');
	if (dot && dot > out)
		*dot = '\0';
}

static int check_request(const struct choice_request *r, struct fault *f)
{
	if (!!r->lot + !!r->list + !!r->act > 1)
		return fault_set(f, FAULT_USAGE, "use either --lot or --devices, not both");
	if (r->device_count && (r->lot || r->list || r->act || r->receipt) && r->is_typed)
		return fault_set(f, FAULT_USAGE, "serial numbers select the devices. Remove the other selection");
	if (r->receipt && (r->lot || r->list || r->act))
		return fault_set(f, FAULT_USAGE, "--receipt selects the devices. Remove the other selection");
	return 0;
}

/* Without a selection, a command is about the workshop's only donor. It never picks one of
 * several, because the document could then be sent to the wrong one. */
static int select_only_donor(struct proof_choice *p, const struct choice_request *r,
			     const char *home, struct fault *f)
{
	struct donor_roster all = { 0 };
	struct fault ignored; /* The refusal below also holds if the donors cannot be listed. */
	if (r->receipt || r->lot || r->list || r->act || r->donor || r->device_count)
		return 0;
	if (r->is_typed && parties_list_donors(&all, home, 2, false, &ignored) == 0
	    && all.count == 1) {
		const struct donor *only = &all.at->donor;
		snprintf(p->only_donor, sizeof p->only_donor, "%s",
			 *only->number ? only->number : only->name);
	}
	free(all.at);
	p->choice.donor = p->only_donor;
	if (*p->only_donor)
		return 0;
	return fault_set(f, FAULT_USAGE, "no donor was specified. Run trac certificate --donor "
					 "SIRET (add --year YYYY for an earlier year), or "
					 "select the devices by their serial numbers, with --lot or with --devices");
}

static int list_donations(struct proof_choice *p, const struct donations *all, struct fault *f)
{
	for (const struct donor_row *one = all->at; one < all->at + all->count; one++) {
		if (!one->is_in_year || !one->has_arrived)
			continue;
		if (!one->is_current)
			return fault_set(f, FAULT_INPUT, MESSAGE_DONATED_AGAIN, one->device);
		if (choice_add(p, one->device, f) < 0)
			return -1;
	}
	choice_label(&p->choice, p->label);
	return 0;
}

/* A name also finds the devices that were recorded without the donor's number. If events alone do
 * not yield all of them, the certificate is made for the list of these devices. */
static int widen_to_name(struct proof_choice *p, const char *home, const char *typed,
			 struct fault *f)
{
	struct donations all = { 0 };
	struct donor donor;
	int rc = donor_find(home, typed, &donor, f);
	if (rc < 0 || (*donor.number && p->name != typed))
		return rc;
	rc = donations_ask(&all, home, &donor, p->choice.year, f);
	if (rc == 0 && !*all.key)
		rc = list_donations(p, &all, f);
	p->is_listed_by_name = p->choice.device_count > 0;
	if (rc == 0 && *all.key)
		snprintf(p->donor, sizeof p->donor, "%s", all.key);
	if (rc == 0 && strcmp(p->donor, typed) != 0)
		p->name = typed;
	if (rc == 0 && p->choice.device_count && !*donor.number) {
		p->name = typed;
		p->choice.donor = p->label;
	}
	donations_clear(&all);
	return rc;
}

/* Returns the typed text, or the donor's name in p->known if the text is a merged spelling. */
static const char *follow_merge(struct proof_choice *p, const char *home, const char *typed)
{
	struct people book;
	people_open(&book, home);
	const struct people_row *one = people_code_size(typed) ? NULL : people_find(&book, typed);
	if (one && people_find(&book, one->name) != one) {
		snprintf(p->known, sizeof p->known, "%s", one->name);
		typed = p->known;
	}
	people_close(&book);
	return typed;
}

static int take_donor(struct proof_choice *p, const char *home, struct fault *f)
{
	const char *typed = follow_merge(p, home, p->choice.donor);
	const int found = donors_typed(home, typed, p->donor, f);
	if (found < 0)
		return -1;
	p->choice.donor = p->donor;
	p->name = found > 0 || typed == p->known ? typed
		: donors_name(home, p->donor, p->known) ? p->known : NULL;
	return p->choice.lot || p->choice.device_count ? 0 : widen_to_name(p, home, typed, f);
}

int proof_collect(const struct query *query, const struct donor_choice *choice,
		  struct donation *out, struct fault *f)
{
	char label[TEXT_MAX + 1], member[MEMBER_NAME_MAX + 1] = "";
	struct donor_choice c = *choice;
	choice_label(choice, label);
	if (c.donor && !strcmp(c.donor, label))
		c.donor = NULL;
	if (!c.issuer && query->view.home)
		home_member(query->view.home, member);
	c.workshop = c.issuer ? c.issuer : member;
	donor_collect(&query->view.lives, &query->view.parts, &c, out);
	snprintf(out->donor, sizeof out->donor, "%s", choice->donor ? choice->donor : "");
	if (out->clash == CLASH_WORKSHOPS)
		return fault_set(f, FAULT_USAGE, MESSAGE_LOT_OF_WORKSHOPS, c.lot);
	if (out->clash == CLASH_DONORS && !c.for_next && !c.accepts_any_donors)
		return fault_set(f, FAULT_USAGE, MESSAGE_LOT_OF_DONORS, c.lot);
	return 0;
}

/* A receipt determines its donor, so a typed one is only checked. It also has a default year. */
static int take_receipt_donor(struct proof_choice *p, const char *home, bool has_year,
			      struct fault *f)
{
	const char *typed = p->choice.donor;
	struct donation gift = { 0 };
	struct donor donor;
	struct query q;
	int rc = choice_ask(p, home, &q, f) < 0 ? -1 : proof_collect(&q, &p->choice, &gift, f);
	const struct life_line *line = rc == 0 ? receipt_find_donor(&gift) : NULL;
	const char *named = line ? event_donor(line->input->event) : NULL;
	snprintf(p->donor, sizeof p->donor, "%s", named ? named : "");
	if (line)
		rc = parties_find_donor(home, line, &donor, f);
	snprintf(p->known, sizeof p->known, "%s", line ? donor.name : "");
	const struct life_line *dated = line ? line : gift.receipt;
	if (rc == 0 && dated && !has_year)
		line_month(dated, &p->choice.year, &(unsigned){ 0 });
	p->choice.donor = named ? p->donor : NULL;
	p->name = *p->known && strcmp(p->known, p->donor) != 0 ? p->known : NULL;
	donor_clear(&gift);
	query_clear(&q);
	if (rc < 0 || !line || !typed || is_same_donor(p->donor, typed))
		return rc;
	if (donor_find(home, typed, &donor, f) < 0)
		return -1;
	if (donor_matches(home, &donor, named ? p->donor : p->known))
		return 0;
	return fault_set(f, FAULT_USAGE, "receipt %s is not for the donor \"%s\". Check the "
			 "reference, or omit --donor", p->choice.receipt, typed);
}

int choice_read(struct proof_choice *p, const struct choice_request *r, const char *home,
		struct fault *f)
{
	const int64_t now_ms = clock_now_ms();
	struct donor_choice *c = &p->choice;
	struct civil now;
	uint64_t year;
	*p = (struct proof_choice){ .choice = { .donor = r->donor, .receipt = r->receipt } };
	p->choice.lot = typed_lot(home, r->lot, p->lot);
	civil_from_ms(now_ms, clock_zone(now_ms), &now);
	year = (uint64_t)now.year;
	if (check_request(r, f) < 0 || select_only_donor(p, r, home, f) < 0
	    || (r->year && choice_number("year", r->year, 2000, 2999, &year, f) < 0)
	    || (r->list && choice_list(p, r->list, home, f) < 0)
	    || (r->act && choice_act(p, home, r, p->known, f) < 0))
		return -1;
	for (unsigned i = 0; i < r->device_count; i++) {
		if (choice_add(p, r->device[i], f) < 0)
			return -1;
	}
	p->name = *p->known ? p->known : NULL;
	c->year = (unsigned)year;
	c->device = p->device;
	choice_label(c, p->label);
	if (c->receipt ? take_receipt_donor(p, home, r->year != NULL, f) < 0
		       : c->donor && take_donor(p, home, f) < 0)
		return -1;
	if (!c->donor)
		c->donor = p->label;
	if (r->list)
		take_name(r->list, p->file);
	else if (r->is_typed && r->device_count == 1)
		snprintf(p->file, sizeof p->file, "%s", r->device[0]);
	else if (r->is_typed && r->device_count)
		snprintf(p->file, sizeof p->file, "%.64s-%.48s", r->device[0],
			 r->device[r->device_count - 1]);
	else if (c->device_count && c->donor == p->label)     /* The label is always English. */
		snprintf(p->file, sizeof p->file,
			 dngettext("trac", "%u device", "%u devices", c->device_count),
			 c->device_count);
	else if (c->receipt)
		snprintf(p->file, sizeof p->file, "%s", c->receipt);
	else
		snprintf(p->file, sizeof p->file, "%s", c->lot ? c->lot : c->donor);
	return 0;
}

void choice_clear(struct proof_choice *p)
{
	for (unsigned i = 0; i < p->choice.device_count; i++)
		free(p->device[i]);
	p->choice.device_count = 0;
}

int choice_check_found(const struct proof_choice *p, const struct view *v, struct fault *f)
{
	const char *first = NULL;
	unsigned unknown = 0;
	for (unsigned i = 0; i < p->choice.device_count; i++) {
		if (donor_list(&v->lives, p->device[i], NULL)
		    || parts_find(&v->parts, p->device[i]))
			continue;
		first = first ? first : p->device[i];
		unknown++;
	}
	return !unknown ? 0 : fault_set(f, FAULT_ABSENT, MESSAGE_UNKNOWN_DEVICES,
		unknown, p->choice.device_count, first);
}

/* Whether the document has this disk, by itself or in one of its devices. */
static bool has_disk(const struct donation *all, const struct part_life *part)
{
	struct donor_disks disks;
	for (unsigned i = 0; i < all->loose_count; i++) {
		if (all->loose[i].part == part)
			return true;
	}
	for (unsigned i = 0; i < all->count; i++) {
		donor_disks(all, &all->device[i], &disks);
		for (unsigned k = 0; k < disks.count; k++) {
			const char *serial = disks.item[k].serial;
			if (serial && ident_is(&part->ident, serial))
				return true;
		}
	}
	return false;
}

/* False if all events of the device were undone. */
static bool has_valid_event(const struct life *l)
{
	return life_find_first(l, ANY_CYCLE, ANY_KIND & ~EVENT_KIND(CORRECTED)) != NULL;
}

/* listed: room for a flag for each history. */
static int check_included(const char *typed, const struct donation *all, bool *listed,
			  struct fault *f)
{
	memset(listed, 0, all->lives->count * sizeof *listed);
	donor_list(all->lives, typed, listed);
	for (unsigned i = 0; i < all->count; i++) {
		const unsigned life = all->device[i].life;
		if (listed[life] && has_valid_event(&all->lives->life[life]))
			return 0;
	}
	const struct part_life *part = parts_find(all->parts, typed);
	if (!part)
		return fault_set(f, FAULT_ABSENT, MESSAGE_NO_VALID_EVENT, typed);
	if (has_disk(all, part))
		return 0;
	return fault_set(f, FAULT_ABSENT, MESSAGE_PART_IN_LIST, typed);
}

int choice_check_complete(const struct proof_choice *p, const struct donation *all,
			  struct fault *f)
{
	bool *listed = calloc(all->lives->count + 1, sizeof *listed);
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < p->choice.device_count; i++)
		rc = check_included(p->device[i], all, listed, f);
	free(listed);
	return rc;
}

/* A hub can attest only all devices of a donor, so a year is asked for only if those are too
 * many. */
int choice_fetch(const struct proof_choice *p, struct query_request request, struct query *q,
		 struct fault *f)
{
	const struct donor_choice *c = &p->choice;
	request.text = c->receipt        ? c->receipt
		       : c->device_count ? NULL
		       : c->lot          ? c->lot
					 : c->donor;
	request.scope = c->receipt ? TRAC__LOOKUP_SCOPE__LOOKUP_RECEIPT
		: c->device_count ? 0
		: c->lot ? TRAC__LOOKUP_SCOPE__LOOKUP_LOT : TRAC__LOOKUP_SCOPE__LOOKUP_DONOR;
	request.list = request.text ? NULL : p->device;
	request.count = request.text ? 0 : c->device_count;
	if (query_run(q, &request, f) < 0)
		return -1;
	if (!q->view.bundle.message->cut || request.scope != TRAC__LOOKUP_SCOPE__LOOKUP_DONOR
	    || !c->year)
		return 0;
	query_clear(q);
	request.year = c->year;
	return query_run(q, &request, f) < 0 ? -1 : 1;
}

int choice_ask(const struct proof_choice *p, const char *home, struct query *q, struct fault *f)
{
	if (choice_fetch(p, (struct query_request){ .home = home }, q, f) < 0)
		return -1;
	return choice_check_found(p, &q->view, f);
}
