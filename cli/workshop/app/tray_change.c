/* Changes a tray: after one of its buttons, and before and after an action is recorded. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/render/lot_text.h"
#include "cli/render/stock_rows.h"
#include "cli/workshop/app/deliveries.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/web/ui.h"

/* The tray that keeps an action that was pressed while tracd was away; NULL: there is none. */
static struct tray *find_pressed(const struct trays *t, const char *act)
{
	for (struct tray *one = t->at; one < t->at + t->count; one++) {
		const char *is = fields_value(&one->answers, TRAY_PRESSED);
		if (is && !strcmp(is, act))
			return one;
	}
	return NULL;
}

void tray_press(struct visit *v, const char *device, const struct fields *answers)
{
	const char *act = visit_arg(v, "id");
	struct trays t;
	struct fault ignored; /* then the page alone has it */
	struct tray *new = trays_open(&t, v->web->c->home, true, &ignored) == 0
					   && !find_pressed(&t, act)
				   ? tray_for(&t, (struct tray_owner){})
				   : NULL;
	if (new && fields_copy(&new->answers, answers, &(struct fault){ 0 }) == 0
	    && fields_add(&new->answers, TRAY_PRESSED, act, &ignored) == 0
	    && tray_note_sent(new, visit_arg(v, "act"), act, &ignored) == 0
	    && tray_put(new, device, TRAY_ON, clock_now_ms(), &ignored) == 0) {
		snprintf(new->act, sizeof new->act, "%s", visit_arg(v, "act"));
		trays_save(&t, &ignored);
	}
	trays_close(&t);
}

int tray_sending(struct visit *v, struct fault *f)
{
	struct trays t;
	int rc = trays_open_own(&t, v->web->c->home, v->who->station, true, f);
	struct tray *mine = rc == 0 ? tray_of(&t, v->who->station) : NULL;
	if (mine)
		rc = tray_note_sent(mine, visit_arg(v, "act"), visit_arg(v, "id"), f);
	if (mine && rc == 0)
		rc = trays_save(&t, f);
	trays_close(&t);
	return rc;
}

/* Keeps the answers that the next devices of the same pallet share. */
static void keep_reception(const struct visit *v, struct tray *mine)
{
	static const char *const own[] = { "maker", "model", "asset_tag", ANSWER_DISK_COUNT,
					   ANSWER_CONFIRMED };
	struct fault ignored; /* The donor is then asked for again. */
	if (form_answers(v, &mine->answers, &ignored) < 0)
		return;
	for (size_t i = 0; i < sizeof own / sizeof *own; i++)
		fields_drop(&mine->answers, own[i]);
	fields_set(&mine->answers, TRAY_RECEIVED, ui_text("%lld", (long long)clock_now_ms()),
		   &ignored);
}

/* Opens the form of reception again, for the devices that were scanned since. */
static void continue_reception(struct tray *mine)
{
	const char *received = fields_value(&mine->answers, TRAY_RECEIVED);
	if (!received)
		return;
	for (unsigned i = mine->count; i-- > 0;) {
		if (mine->item[i].place <= TRAY_SURE
		    && mine->item[i].ms <= strtoll(received, NULL, 10))
			tray_drop(mine, mine->item[i].code);
	}
	fields_drop(&mine->answers, TRAY_RECEIVED);
	snprintf(mine->act, sizeof mine->act, "%s", activity_name(ACTION_RECEIVED));
}

int tray_recorded(struct visit *v, const struct selection *a, bool was_tray)
{
	struct trays t;
	struct fault ignored;
	const bool is_open = trays_open(&t, v->web->c->home, true, &ignored) == 0;
	struct tray *mine = is_open ? tray_of(&t, v->who->station) : NULL;
	struct tray *pressed = is_open ? find_pressed(&t, visit_arg(v, "id")) : NULL;
	const struct action_type *k = action_named(visit_arg(v, "act"));
	const bool has_left = action_takes_away(k) || k->id == ACTION_NOT_COMING;
	const bool is_finished = was_tray && tray_load(mine) == a->count;
	for (unsigned i = 0; mine && i < a->count; i++) {
		const struct tray_item *is = tray_find(mine, a->device[i].typed, false);
		if (is && ((was_tray && has_left) || is->place == TRAY_SEEN))
			tray_drop(mine, is->code);
	}
	if (pressed)
		tray_empty(pressed);
	if (mine && was_tray) {
		tray_next(mine);
		tray_move(mine, TRAY_ON, TRAY_ON, clock_now_ms()); /* it does not fall asleep */
	}
	/* The page continues to show which devices of the shelf are missing. */
	if (mine && was_tray && k->id == ACTION_STORED)
		fields_set(&mine->answers, ANSWER_SHELF, visit_arg(v, ANSWER ANSWER_SHELF),
			   &ignored);
	if (mine && is_finished && k->id == ACTION_RECEIVED)
		keep_reception(v, mine);
	if (mine && is_finished)
		fields_set(&mine->answers, TRAY_FINISHED, "1", &ignored);
	const unsigned load = was_tray ? tray_load(mine) : 0;
	if (is_open)
		trays_save(&t, &ignored);
	trays_close(&t);
	return visit_go(v, load ? "/tray" : "/");
}

/* --- what its buttons do --- */

/* Puts the devices of a shipment on the tray: as expected ones, or to record that they are missing
 * or lost. */
static int fill_shipment(struct visit *v, struct tray *mine, const char *what, int64_t now_ms,
			 struct fault *f)
{
	const bool is_lost = !strcmp(what, "lost_shipment"), arrives = !strcmp(what, "shipment");
	const enum action_id act = is_lost   ? ACTION_LOST
				   : arrives ? ACTION_ARRIVED
					     : ACTION_NOT_COMING;
	struct deliveries all = { .missing = json_object() };
	int rc = 0;
	deliveries_add_shipments(&all, v->web->c->home);
	const json_t *shipment = json_object_get(is_lost ? all.strayed : all.incoming,
						 visit_arg(v, "code"));
	const json_t *devices = json_object_get(shipment, "devices");
	snprintf(mine->act, sizeof mine->act, "%s", activity_name(act));
	for (size_t i = 0; rc == 0 && i < json_array_size(devices); i++)
		rc = tray_put(mine, json_string_value(json_array_get(devices, i)),
			      arrives ? TRAY_DUE : TRAY_ON, now_ms, f);
	deliveries_clear(&all);
	return rc;
}

/* A delivery fills the tray with expected devices. The devices of one step, those
 * that were never received, and the rest of a delivery that is closed, are put on it at once. */
static int fill(struct visit *v, struct tray *mine, const char *what, int64_t now_ms,
		struct fault *f)
{
	const char *name = visit_arg(v, "code");
	const bool closes = !strncmp(what, "close_", 6), is_lot = strstr(what, "lot");
	const bool is_step = !strcmp(what, "step"), is_new = !strcmp(what, "unreceived");
	const struct stock_query all = { .most = TRAY_ITEMS_MAX };
	const struct lot_choice choice = { .lot = is_lot ? name : NULL,
					   .donor = is_lot ? NULL : name };
	struct stock s = { 0 };
	struct lot_report r = { 0 };
	const bool is_stock = is_step || is_new;
	if (!is_stock || is_new)
		snprintf(mine->act, sizeof mine->act, closes ? "not_coming" : "received");
	int rc = is_stock ? stock_ask(&s, v->web->c->home, &all, f)
			  : lot_report_ask(&r, v->web->c->home, &choice, f);
	for (unsigned i = 0; rc == 0 && i < s.count && tray_load(mine) < LOOKUP_LIST_MAX; i++) {
		const char *device = *s.row[i].device ? s.row[i].device : s.row[i].reference;
		if (is_new ? s.row[i].unreceived
			   : device_step(&s.row[i]) == device_step_named(name))
			rc = tray_put(mine, device, TRAY_ON, now_ms, f);
	}
	for (unsigned i = 0; rc == 0 && i < r.lot.count; i++) {
		if (delivery_awaits(&r.lot.row[i]) && tray_load(mine) < LOOKUP_LIST_MAX)
			rc = tray_put(mine, r.lot.row[i].announced.value,
				      closes ? TRAY_ON : TRAY_DUE, now_ms, f);
	}
	if (rc == 0 && !is_stock && !closes)
		rc = action_propose_lot_donor(v->web->c->home, &r.lot, &mine->answers, f);
	lot_report_clear(&r);
	stock_clear(&s);
	return rc;
}

/* Starts a tray for the next shelf. A tray with unrecorded scans is set aside. */
static void start_shelf(struct trays *t, struct tray *mine, struct tray_owner who, bool is_finished)
{
	if (is_finished)
		tray_empty(mine);
	tray_set_aside(mine);
	struct tray *new = tray_for(t, who);
	snprintf(new->act, sizeof new->act, "%s", activity_name(ACTION_STORED));
}

/* Sets the tray aside, and starts another with the devices that were scanned while it slept. */
static int part(struct trays *t, struct tray *mine, struct tray_owner who, int64_t now_ms,
		struct fault *f)
{
	const size_t old = (size_t)(mine - t->at);
	mine->owner.station = 0;
	struct tray *new = tray_for(t, who);
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < t->at[old].count; i++) {
		if (t->at[old].item[i].place == TRAY_LATE)
			rc = tray_put(new, t->at[old].item[i].code, TRAY_ON, now_ms, f);
	}
	for (unsigned i = 0; rc == 0 && i < new->count; i++)
		tray_drop(&t->at[old], new->item[i].code);
	return rc;
}

/* Puts the devices that were only looked at on the tray. */
static int gather(struct trays *t, struct tray *mine, struct tray_owner who, bool replace,
		  struct fault *f)
{
	const int64_t now_ms = clock_now_ms();
	for (unsigned i = mine->count; replace && i-- > 0;) {
		if (mine->item[i].place <= TRAY_SURE)
			tray_drop(mine, mine->item[i].code);
	}
	const bool sleeps = tray_sleeps(mine, now_ms);
	tray_move(mine, TRAY_SEEN, sleeps ? TRAY_LATE : TRAY_ON, now_ms);
	return sleeps ? part(t, mine, who, now_ms, f) : 0;
}

/* Takes over the tray with that device, if it was set aside or sleeps. */
static void take_over(struct trays *t, struct tray *mine, struct tray_owner who, const char *code)
{
	const int64_t now_ms = clock_now_ms();
	for (struct tray *at = t->at; at < t->at + t->count; at++) {
		if (at == mine || !tray_find(at, code, false)
		    || (at->owner.station && !tray_sleeps(at, now_ms)))
			continue;
		tray_set_aside(mine);
		at->owner = who;
		tray_move(at, TRAY_ON, TRAY_ON, now_ms);
		return;
	}
}

/* Makes a filled tray that of a workstation, which has none. */
static void install(struct trays *t, struct tray *filled, struct tray_owner who)
{
	struct tray *mine = tray_for(t, who);
	*mine = *filled;
	*filled = (struct tray){ .count = 0 };
	mine->owner = who;
}

/* filled: what the tray is to have instead; without items: as it is. */
static int change(struct visit *v, struct trays *t, const char *what, struct tray *filled,
		  struct fault *f)
{
	const struct tray_owner who = visit_tray_owner(v);
	const char *code = visit_arg(v, "code");
	const int64_t now_ms = clock_now_ms();
	char misread[TEXT_MAX + 1];
	struct tray *mine = tray_for(t, who);
	if (!strcmp(what, "keep") || !strcmp(what, "shelf"))
		return form_answers(v, &mine->answers, f);
	const bool is_finished = fields_value(&mine->answers, TRAY_FINISHED);
	fields_drop(&mine->answers, TRAY_FINISHED);
	if (!strcmp(what, "put"))
		return tray_put(mine, code, tray_sleeps(mine, now_ms) ? TRAY_LATE : TRAY_ON, now_ms,
				f);
	if (!strcmp(what, "receive_more"))
		continue_reception(mine);
	if (!strcmp(what, "again"))
		fields_drop(&mine->answers, TRAY_SENT);
	if (!strcmp(what, "sure"))
		return tray_put(mine, code, TRAY_SURE, now_ms, f);
	if (!strcmp(what, "stock")) {
		start_shelf(t, mine, who, is_finished);
		return 0;
	}
	if (!strcmp(what, "apart"))
		return part(t, mine, who, now_ms, f);
	if (!strcmp(what, "same") && strrchr(code, '=')) { /* "5CG8I23ABC=5CG8123ABC" */
		snprintf(misread, sizeof misread, "%.*s", (int)(strrchr(code, '=') - code), code);
		tray_drop(mine, misread);
		return tray_put(mine, strrchr(code, '=') + 1, TRAY_ON, now_ms, f);
	}
	if (!strcmp(what, "drop"))
		tray_drop(mine, code);
	if (!strcmp(what, "wake"))
		tray_move(mine, TRAY_LATE, TRAY_ON, now_ms);
	if (!strcmp(what, "empty"))
		tray_empty(mine);
	if (!strcmp(what, "aside"))
		tray_set_aside(mine);
	if (!strcmp(what, "gather"))
		return gather(t, mine, who, is_finished, f);
	if (!strcmp(what, "take"))
		take_over(t, mine, who, code);
	if (!filled->count)
		return 0;
	if (is_finished)
		tray_empty(mine);
	tray_set_aside(mine);
	install(t, filled, who);
	return 0;
}

static int web_tray(struct visit *v, struct fault *f)
{
	static const char *const fills[] = { "step",       "lot",       "donor",
					     "unreceived", "close_lot", "close_donor" };
	const char *what = visit_arg(v, "do");
	struct tray filled = { .count = 0 };
	struct trays t = { .count = 0 };
	int rc = 0;
	if (!v->is_post)
		return tray_show(v, NULL, f);
	/* nobody else waits while tracd is asked */
	for (unsigned i = 0; rc == 0 && i < sizeof fills / sizeof *fills; i++) {
		if (!strcmp(fills[i], what))
			rc = fill(v, &filled, what, clock_now_ms(), f);
	}
	if (!strcmp(what, "shipment") || !strcmp(what, "close_shipment")
	    || !strcmp(what, "lost_shipment"))
		rc = fill_shipment(v, &filled, what, clock_now_ms(), f);
	if (rc == 0)
		rc = trays_open(&t, v->web->c->home, true, f);
	if (rc == 0)
		rc = change(v, &t, what, &filled, f);
	if (rc == 0)
		rc = trays_save(&t, f);
	trays_close(&t);
	free(filled.item);
	if (rc == 0 && !strcmp(what, "keep")) /* the page stays */
		snprintf(v->type, sizeof v->type, "text/plain");
	else if (rc == 0)
		visit_go(v, !strcmp(what, "aside") ? "/" : "/tray");
	return rc;
}

const struct web_page pages_tray[] = {
	{ "/tray", WEB_APART, web_tray },
	{ 0 },
};
