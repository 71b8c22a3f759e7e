/*
 * /photos/add takes a photo that pictures.js has made upright and small. /photos/ID shows one and
 * deletes it, /photos/ID.jpg is its file, and /photos deletes the old ones.
 */
#include "cli/workshop/app/page_photos.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/app/device_page.h"
#include "cli/workshop/files/jpeg.h"
#include "proto/calendar/civil.h"
#include "store/home/clock_history.h"
#include "store/private/photos.h"

/* Two records that were joined may each have had the full number. */
#define LISTED_MAX (4 * PHOTOS_PER_DEVICE)

/* Lists the photos under all identifiers of the device. Returns their number, or -1. */
static int list(struct private_db *db, const struct life *life, struct photo out[LISTED_MAX],
		struct fault *f)
{
	int count = 0;
	for (unsigned i = 0; i < life->ident_count; i++) {
		const char *value = life->ident[i].value;
		bool is_skipped = ident_is_of_part(life->ident[i].kind)
				  || (life->ident[i].strength == WEAK
				      && (int)i != life_ident(life));
		for (unsigned k = 0; k < i; k++)
			is_skipped |= !strcmp(life->ident[k].value, value);
		const int more = is_skipped ? 0
					    : photos_list(db, value, out + count,
							  (unsigned)(LISTED_MAX - count), f);
		if (more < 0)
			return -1;
		count += more;
	}
	return count;
}

static const char *title_of(const struct photo *p)
{
	return ui_text(_("Photo of %s"), ui_local_day(p->time_ms));
}

static void write_inputs(struct visit *v)
{
	static const char input[] = "<label class=\"button%s\"%s>%s<input class=\"unseen\" "
				    "type=\"file\" accept=\"image/*\" %s></label>\n";
	html(v, input, " narrow", ICON("camera"), _("Take a photo"), "capture=\"environment\"");
	html(v, input, "", ICON("image"), _("Add photos"), "multiple");
}

void photos_write(struct visit *v, const struct life *life, const char *typed)
{
	struct photo photo[LISTED_MAX];
	struct fault f;
	struct private_db *db = private_open(v->web->c->home, PRIVATE_READ, &f);
	const int count = db ? list(db, life, photo, &f) : -1;
	private_close(db);
	if (count < 0) {
		frame_fault(v, &f);
		return;
	}
	html(v,
	     "<div id=\"photos\" class=\"stack\" data-add=\"/photos/add?form=%s&amp;device=%s\" ",
	     v->who->form, coded(typed));
	html(v, "data-side=\"%d\" data-bytes=\"%d\">\n<div class=\"photos\">\n", PHOTO_SIDE_MAX,
	     PHOTO_BYTES_MAX);
	for (int i = 0; i < count; i++)
		html(v,
		     "<a href=\"/photos/%lld?device=%s\">"
		     "<img src=\"/photos/%lld.jpg\" alt=\"%s\" loading=\"lazy\"></a>\n",
		     (long long)photo[i].id, coded(typed), (long long)photo[i].id,
		     title_of(&photo[i]));
	if (count < PHOTOS_PER_DEVICE)
		write_inputs(v);
	html(v, "</div>\n");
	if (count >= PHOTOS_PER_DEVICE)
		html(v, "<small>%s</small>\n",
		     _("To add another photo, first open an existing "
		       "photo and delete it."));
	html(v, "<p role=\"status\" hidden>%s</p>\n", _("Sending the photo…"));
	html(v,
	     "<div class=\"note warn\" role=\"alert\" data-unreadable=\"%s\" hidden>"
	     "<p></p></div>\n</div>\n",
	     _("This file is not a picture that the browser can read. Choose a JPEG or PNG file."));
}

static int store(const char *home, const struct life *life, struct span jpeg, struct fault *f)
{
	struct photo photo[LISTED_MAX];
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0) {
		rc = photos_add(db, life->ident[life_ident(life)].value, clock_now_ms(), jpeg, f);
		if (rc == 0)
			rc = list(db, life, photo, f);
		if (rc > PHOTOS_PER_DEVICE)
			rc = fault_set(
				f, FAULT_LIMIT,
				"a device can have at most %d photos: delete one before you add another",
				PHOTOS_PER_DEVICE);
		rc = private_end(db, rc, f);
	}
	private_close(db);
	return rc < 0 ? -1 : 0;
}

/* Answers with the new content of the card. */
static int add_photo(struct visit *v, struct fault *f)
{
	const char *home = v->web->c->home, *device = visit_arg(v, "device");
	struct buffer *jpeg = text_new();
	struct query k;
	if (jpeg_strip(v->body, PHOTO_SIDE_MAX, jpeg, f) < 0)
		return -1;
	int rc = query_ask(&k, home, device, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	const struct life *life = rc == 0 ? life_meant(&k.view.lives, device) : NULL;
	if (life && life_ident(life) >= 0)
		rc = store(home, life, (struct span){ jpeg->data, jpeg->used }, f);
	else if (rc == 0)
		rc = fault_set(
			f, FAULT_ABSENT,
			"\"%s\" does not identify a known device. Record its arrival, then add the "
			"photo",
			device);
	if (rc == 0 && life)
		photos_write(v, life, device);
	query_clear(&k);
	return rc;
}

static int show_one(struct visit *v, struct private_db *db, struct fault *f)
{
	const char *device = visit_arg(v, "device");
	const char *back = ui_text("/device/%s", coded(device));
	char *end;
	const long long id = strtoll(v->rest, &end, 10);
	const bool is_file = !strcmp(end, ".jpg");
	struct photo photo;
	if (v->is_post)
		return photos_remove(db, id, f) < 0 ? -1 : visit_go(v, "%s", back);
	if (photos_read(db, id, &photo, is_file ? &v->out : NULL, f) < 0)
		return -1;
	if (is_file) {
		snprintf(v->type, sizeof v->type, "image/jpeg");
		return 0;
	}
	frame_begin(v, title_of(&photo));
	ui_head(v, title_of(&photo), ui_text("<code>%s</code>", foreign(device)),
		ui_link("", ICON("arrow-left"), ui_text("/device/%s", coded(device)),
			_("Back to the device")));
	form_about(v, ui_text("/photos/%lld", id), " class=\"card\"", "device", device);
	html(v, "<img class=\"photo\" src=\"/photos/%lld.jpg\" alt=\"%s\">\n", id,
	     title_of(&photo));
	html(v,
	     "<div class=\"actions\"><button%s data-records>%s</button> <small>%s</small></div>\n"
	     "</form>\n",
	     ICON("trash"), _("Delete this photo"), _("This cannot be undone."));
	frame_end(v);
	return 0;
}

static int show_usage(struct visit *v, struct private_db *db, struct fault *f)
{
	static const struct {
		int days;
		const char *text;
	} ages[] = {
		{ 365, N_("Older than a year: %s") },
		{ 90, N_("Older than 90 days: %s") },
		{ 30, N_("Older than 30 days: %s") },
	};
	const int64_t now_ms = clock_now_ms();
	const long days = strtol(visit_arg(v, "days"), NULL, 10);
	char count[NUMBER_TEXT], used[NUMBER_TEXT], most[NUMBER_TEXT];
	struct photos_usage u;
	if (v->is_post && days >= 30 && days <= 365)
		return clock_history_check(v->web->c->home, now_ms, f) < 0
				       || photos_remove_before(db, now_ms - days * DAY_MS, f) < 0
			       ? -1
			       : visit_go(v, "/photos");
	if (photos_count(db, INT64_MAX, &u, f) < 0)
		return -1;
	frame_titled(v, _("Photos"));
	html(v, "<div class=\"cols\">\n");
	ui_card_begin(v, _("Disk space"), "");
	html(v, "<p>%s</p>\n<progress max=\"%d\" value=\"%llu\" aria-hidden=\"true\"></progress>\n",
	     ui_text(_("Photos: %s. Disk space used: %s of the %s allowed."),
		     number_text(u.count, v->page.french, count),
		     size_text(u.bytes, v->page.french, used),
		     size_text(PHOTOS_BYTES_MAX, v->page.french, most)),
	     PHOTOS_BYTES_MAX, (unsigned long long)u.bytes);
	html(v, "<p>%s</p>\n",
	     _("Photos are kept only at the workshop and in its backups. The GPS position, date "
	       "and other metadata are removed from each photo."));
	ui_card_end(v);
	form_begin(v, "/photos", " class=\"card\"");
	html(v, "<fieldset><legend><h2>%s</h2></legend>\n", _("Delete old photos"));
	for (size_t i = 0; i < sizeof ages / sizeof *ages; i++) {
		if (photos_count(db, now_ms - ages[i].days * DAY_MS, &u, f) < 0)
			return -1;
		html(v,
		     "<label class=\"check\">"
		     "<input type=\"radio\" name=\"days\" value=\"%d\" required> %s</label>\n",
		     ages[i].days,
		     ui_text(_(ages[i].text), number_text(u.count, v->page.french, count)));
	}
	html(v,
	     "</fieldset>\n<div class=\"actions\"><button data-records>%s</button> "
	     "<small>%s</small></div>\n</form>\n</div>\n",
	     _("Delete these photos"), _("This cannot be undone."));
	frame_end(v);
	return 0;
}

static int show_photos(struct visit *v, struct fault *f)
{
	struct private_db *db = private_open(v->web->c->home,
					     v->is_post ? PRIVATE_WRITE : PRIVATE_READ, f);
	const int rc = !db ? -1 : *v->rest ? show_one(v, db, f) : show_usage(v, db, f);
	private_close(db);
	return rc;
}

const struct web_page pages_photos[] = {
	{ "/photos/add", WEB_APART, add_photo },
	{ "/photos", WEB_APART, show_photos },
	{ 0 },
};
