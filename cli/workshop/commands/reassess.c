/* trac reassess: lists the devices that no longer count as erased, with their donors. */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/contacts/contacts.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/core/wording/name.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "cli/workshop/export/export.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/donation/donation.h"
#include "proto/history/history.h"
#include "proto/verdict/verdict.h"
#include "proto/wire/unpack.h"
#include "store/home/saved.h"
#include "store/private/certificates.h"

struct cause {
	const char *name, *label;
};

static const struct cause causes[] = {
	[LOST_SEEN_AGAIN] = { "seen_again", N_("seen again after it left the workshop") },
	[LOST_USED_AGAIN] = { "used_again", N_("somebody may have used it since its wipe") },
	[LOST_BELOW_LEVEL] = { "below_level", N_("its wipe is too weak for the donor's data") },
	[LOST_DISK_MOVED] = { "disk_moved", N_("a disk is not accounted for") },
	[LOST_AMBIGUOUS] = { "ambiguous_disk", N_("a record may be about another disk") },
	[LOST_ORIGIN_UNKNOWN] = { "origin_unknown", N_("a disk that may hold old data was "
						       "installed") },
	[LOST_NOT_KEEPER] = { "not_keeper", N_("erased by a workshop that did not have it") },
	[LOST_BEFORE_ARRIVAL] = { "before_arrival",
				  N_("erased before it arrived at the workshop") },
	[LOST_OTHER_DISK] = { "other_disk", N_("an unerased disk was later found in the device") },
	[LOST_FAILED] = { "failed", N_("an erasure failed") },
};

static const struct cause certified = { "certified",
					N_("only a certificate says that it is erased") };

struct listing {
	const char *home;
	struct rows rows, edits, phones;
	struct private_db *db; /* NULL if it cannot be read */
	struct buffer wrong;   /* a line for each certificate that has counted a listed device */
	unsigned certificates; /* rows that affect the certificate of a donor */
};

struct certificate_search {
	struct listing *list;
	const struct life *life;
	unsigned cycle;
	json_t *found;
};

static void match_certificate(void *search, const struct issued_certificate *row)
{
	struct certificate_search *s = search;
	const int zone = clock_zone(row->time_ms), name = life_ident(s->life);
	char day[TIME_TEXT];
	if (name < 0 || !claims_state_erased(row, s->life, s->cycle))
		return;
	json_array_append_new(s->found,
			      json_pack("{s:o, s:s, s:i}", "created", json_time(row->time_ms, zone),
					"donor", row->donor, "year", row->year));
	write_format(&s->list->wrong, _("The certificate of %s counts %s as erased.\n"),
		     date_text(row->time_ms, zone, s->list->rows.french, day),
		     safe(s->life->ident[name].value));
}

static void add_row(struct listing *list, const struct life *l, unsigned cycle,
		    const struct cause *cause, json_t *certificates)
{
	struct rows *r = &list->rows;
	const struct device_origin d = life_origin(l, cycle);
	const Trac__Event *arrival = d.arrival ? d.arrival->input->event : NULL;
	const struct life_input *listed = cycle_lot(l, cycle);
	const enum life_state fate = l->cycle[cycle].fate;
	const int name = life_ident(l);
	char known[DONOR_NAME_SIZE];
	const bool has_name = d.donor && donors_name(list->home, d.donor, known);
	const char *type = word_label(&trac__donor_type__descriptor, d.donor_type, r->french);
	row_next(r);
	row_name(r, "device", _("DEVICE"), name < 0 ? NULL : l->ident[name].value);
	row_text(r, NULL, _("DONOR"), has_name ? known : d.donor ? d.donor : type);
	row_name(r, "donor", NULL, d.donor);
	row_text(r, "donor_name", NULL, has_name ? known : NULL);
	row_name(r, "donor_type", NULL,
		 word_of(&trac__donor_type__descriptor, d.donor_type, false));
	row_text(r, "lot", _("LOT"), d.lot || !listed ? d.lot : listed->event->lot);
	row_day(r, "arrived", _("ARRIVED"), arrival ? arrival->time_ms : 0,
		arrival ? event_zone(arrival) : 0);
	row_word(r, "state", _("NOW"), life_state_name(fate), life_state_label(fate, r->french));
	row_text(r, "cause", _("WHY"), r->list ? cause->name : _(cause->label));
	const bool affects_certificate = json_array_size(certificates)
					 || (cause != &causes[LOST_SEEN_AGAIN]
					     && cause != &causes[LOST_USED_AGAIN]);
	row_json(r, "affects_certificate", json_boolean(affects_certificate));
	row_json(r, "certificates", certificates);
	list->certificates += affects_certificate;
}

static void add_edit(struct rows *r, const struct life *l)
{
	const struct ident *old = life_mistyped_serial(l);
	if (!old)
		return;
	row_next(r);
	row_name(r, "device", _("DEVICE"), life_corrected_serial(l)->value);
	row_name(r, "old_serial", _("OLD NUMBER"), old->value);
	row_word(r, "state", _("NOW"), life_state_name(l->state),
		 life_state_label(l->state, r->french));
}

static int print_edits(struct context *c, struct rows *edits, struct fault *f)
{
	if (edits->count)
		wrap_format(
			c->out, "\n%s\n\n",
			_("An earlier version has linked these corrected serial numbers to the "
			  "old ones. A device that really has an old number would share their "
			  "history, and their wipe. Undo each edit on the page of its device, and "
			  "edit the number again:"));
	return rows_print(edits, c->out, f);
}

static void add_phone(struct rows *r, const struct life *l)
{
	const struct ident *serial = life_shared_serial(l), *imei = life_imei(l);
	if (!serial || !imei || life_is_void(l))
		return;
	row_next(r);
	row_name(r, "device", _("DEVICE"), imei->value);
	row_name(r, "serial", _("SHARED NUMBER"), serial->value);
	row_word(r, "state", _("NOW"), life_state_name(l->state),
		 life_state_label(l->state, r->french));
	row_word(r, "data", _("DATA"), data_state_name(l->data),
		 data_state_label(l->data, r->french));
}

static int print_phones(struct context *c, struct rows *phones, struct fault *f)
{
	if (phones->count)
		wrap_format(c->out, "\n%s\n\n",
			    _("These phones have the same serial number as another one. Earlier "
			      "versions counted them as one device, so the wipe of one counted for "
			      "all. Check each phone by its IMEI, and record what is missing:"));
	return rows_print(phones, c->out, f);
}

/* Returns why a device is listed, or NULL. */
static const struct cause *find_cause(const struct view *v, unsigned life, unsigned cycle,
				      bool has_wrong_certificate)
{
	const enum lost_erasure lost = reassess_cycle(&v->history, life, cycle,
						      has_wrong_certificate);
	if (lost != LOST_NOTHING)
		return &causes[lost];
	return has_wrong_certificate ? &certified : NULL;
}

static int take_device(void *ctx, const struct export_row *row, struct fault *f)
{
	const struct lives *all = &row->view->lives;
	const unsigned life = (unsigned)(row->life - all->life);
	struct listing *list = ctx;
	add_edit(&list->edits, row->life);
	add_phone(&list->phones, row->life);
	for (unsigned cycle = 0; cycle < row->life->cycle_count; cycle++) {
		struct certificate_search s = { list, row->life, cycle, json_array() };
		int rc = 0;
		if (list->db && !reassess_is_certified(&row->view->history, life, cycle))
			rc = certificates_each(list->db, match_certificate, &s, f);
		const struct cause *cause = find_cause(row->view, life, cycle,
						       json_array_size(s.found) > 0);
		if (cause)
			add_row(list, row->life, cycle, cause, json_incref(s.found));
		json_decref(s.found);
		if (rc < 0)
			return -1;
	}
	return 0;
}

static int print_text(struct context *c, struct listing *list, struct fault *f)
{
	const unsigned count = list->rows.count;
	if (count)
		fprintf(c->out,
			dngettext(
				"trac",
				"%u device does not count as erased, despite a wipe or a certificate:\n\n",
				"%u devices do not count as erased, despite a wipe or a certificate:\n\n",
				count),
			count);
	else if (!list->phones.count)
		fputs(_("This check found no device that was wrongly counted as erased.\n"),
		      c->out);
	if (rows_print(&list->rows, c->out, f) < 0)
		return -1;
	if (list->wrong.used)
		fprintf(c->out, "\n%s", text_end(&list->wrong));
	if (print_edits(c, &list->edits, f) < 0 || print_phones(c, &list->phones, f) < 0)
		return -1;
	if (c->quiet)
		return 0;
	if (count)
		fputs(_("\nTo see what to do about a device: trac show DEVICE\n"), c->out);
	if (list->certificates)
		fputs(_("If a listed donor has already received a certificate, make a new one with "
			"trac certificate.\n"),
		      c->out);
	if (list->wrong.used)
		fputs(_("If you have informed the donors in another way, run: trac reassess "
			"--acknowledge\n"),
		      c->out);
	fputs(_("Earlier versions of tracd did not record every disk and every failure in a wipe "
		"report.\n"
		"To add the missing ones from the stored reports, run: trac import --again\n"),
	      c->out);
	return 0;
}

static int create_marker(const char *home, const char *name, struct fault *f)
{
	char path[PATH_MAX];
	const int fd = home_path(home, name, path)
			       ? open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0660)
			       : -1;
	return fd < 0 ? fault_set(f, FAULT_IO, "cannot create %s: %s", name, strerror(errno))
		      : close(fd);
}

static void dismiss_reminder(const char *home)
{
	if (home_has(home, REASSESS_DUE))
		create_marker(home, REASSESS_DONE, &(struct fault){ 0 });
}

/* tracd checks its alerts before it reports its status. */
static int acknowledge(const char *home, struct fault *f)
{
	if (create_marker(home, CERTIFICATES_ACKNOWLEDGED, f) < 0)
		return -1;
	Trac__Reply *reply = client_ask_plain(home, TRAC__REQUEST__BODY_STATUS,
					      TRAC__REPLY__BODY_STATUS, f);
	unpack_free(reply);
	return reply ? 0 : -1;
}
static void discard_rows(struct rows *r)
{
	json_decref(r->list);
	buffer_clear(&r->table.text);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct member self;
	if (home_member_read(c->home, &self, f) < 0)
		return -1;
	const struct export_choice choice = { .home = c->home,
					      .is_quiet = c->quiet,
					      .member = self.role == TRAC__ROLE__WORKSHOP
								? self.name
								: NULL };
	struct listing list = { .home = c->home, .wrong.max = SIZE_MAX };
	list.db = private_open(c->home, PRIVATE_READ, f);
	rows_start(&list.rows, c, a);
	rows_start(&list.edits, c, a);
	rows_start(&list.phones, c, a);
	list.rows.keys = "device,donor,donor_name,donor_type,lot,arrived,state,cause";
	int rc = export_each(&choice, take_device, &list, f);
	private_close(list.db);
	/* FAULT_ABSENT only means that the workshop has no devices. */
	if (rc < 0 && f->code != FAULT_ABSENT) {
		buffer_clear(&list.wrong);
		discard_rows(&list.rows);
		discard_rows(&list.edits);
		discard_rows(&list.phones);
		return -1;
	}
	if (c->json) {
		rc = json_print(c->out,
				json_pack("{s:o, s:o, s:o}", "devices", rows_json(&list.rows),
					  "edits", rows_json(&list.edits), "phones",
					  rows_json(&list.phones)),
				f);
	} else if (given(a, "csv")) {
		rc = rows_print(&list.rows, c->out, f);
		discard_rows(&list.edits);
		discard_rows(&list.phones);
	} else {
		rc = print_text(c, &list, f);
	}
	buffer_clear(&list.wrong);
	if (rc == 0)
		dismiss_reminder(c->home);
	return rc == 0 && given(a, "acknowledge") ? acknowledge(c->home, f) : rc;
}

static const struct option_row option[] = {
	ROWS_CSV_OPTION,
	{ "acknowledge", 0, NULL, false, N_("end the alert about certificates that are wrong") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_reassess = {
	.name = "reassess",
	.operands = "",
	.summary = N_("list devices that no longer count as erased, with their donors"),
	.manual = N_(
		"Lists devices that have a successful wipe on record, but do not count as erased. "
		"For example,\n"
		"a failed wipe or another disk was recorded later, or an earlier version of tracd "
		"applied\n"
		"a weaker rule. If you have sent a certificate for such a device, it may be wrong. "
		"Run\n"
		"this command after an upgrade, and again after trac import --again. It also lists "
		"the\n"
		"corrected serial numbers that may hide a second device, and the phones that\n"
		"share a serial number.\n\n"
		"Example:\n"
		"  trac reassess --csv >to-correct.csv"),
	.json = "{\"devices\": [{\"device\", \"donor\", \"donor_name\", \"donor_type\", \"lot\",\n"
		" \"arrived\": time, \"state\", \"affects_certificate\": bool,\n"
		" \"certificates\": [{\"created\": time, \"donor\", \"year\"}],\n"
		" \"cause\": \"failed\", \"other_disk\", \"before_arrival\", \"origin_unknown\",\n"
		"   \"not_keeper\", \"ambiguous_disk\", \"disk_moved\", \"seen_again\",\n"
		"   \"used_again\", \"below_level\" or \"certified\"}],\n"
		" \"edits\": [{\"device\", \"old_serial\", \"state\"}],\n"
		" \"phones\": [{\"device\", \"serial\", \"state\", \"data\"}]}",
	.option = option,
	.paged = true,
	.run = run,
};
