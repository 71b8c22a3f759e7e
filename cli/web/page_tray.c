/* /tray: many devices to which the same happened. While this page is in front, scans fill it; one
 * button records all that can go along, and the others stay with the reason. */
#include <stdlib.h>
#include <string.h>

#include "cli/device/lot.h"
#include "cli/device/stock.h"
#include "cli/output/clock.h"
#include "cli/output/text.h"
#include "cli/scan/talk_event.h"
#include "cli/web/devices.h"
#include "cli/web/form.h"

/* Acts that are offered at once; the others are folded. */
#define LIKELY_MAX 6
#define KINDS_MAX 40
/* Expected devices that are listed. */
#define LACKING_MAX 100
#define WHY_MAX 300
/* Among the answers on a tray: the id of the act, pressed while tracd was away. */
#define PRESSED "pressed"
/* Also among them: the id of the last action that was sent. A crash may have hidden its success. */
#define SENT "sent"

/* What lies on the tray in front, the newest first; in the end those that stay. */
struct load {
	struct trays all;
	struct tray *mine;             /* NULL: none */
	const struct tray_item *last;  /* the newest */
	struct act a;
	const struct act_kind *kind;   /* what happened to them; NULL: not said yet */
	unsigned goes;                 /* so many of the devices go along */
	struct row {
		const struct tray_item *item;
		enum against how;
		char why[WHY_MAX];     /* what speaks against it, or how far it is */
	} *row;                        /* owned; by device */
};

/* --- who goes along --- */

/* The same device was scanned by another of its numbers. */
static bool is_again(const struct act *a, unsigned device)
{
	const struct talk_known *is = &a->device[device].known;
	for (unsigned i = 0; i < device && is->candidates; i++) {
		const struct talk_known *k = &a->device[i].known;
		if (k->candidates && k->mark == is->mark && k->ident.count && is->ident.count
		    && !strcmp(k->ident.at->value, is->ident.at->value))
			return true;
	}
	return false;
}

static bool is_recorded(const struct load *l, unsigned device)
{
	const char *sent = fields_value(&l->mine->answers, SENT);
	uint8_t id[EVENT_ID_SIZE];
	return sent && hex_read(id, sizeof id, sent) == 0 && act_is_recorded(&l->a, device, id);
}

static enum against judge(const struct load *l, unsigned device, const struct act_kind *k,
			  struct buffer *why)
{
	const struct talk *s = &l->a.device[device];
	const struct tray_item *item = l->row[device].item;
	const bool is_doubtful = s->known.is_new && item->place != TRAY_SURE;
	const char *against = !act_is_open(s) ? _("not clear which device it is")
		: is_doubtful && device_is_ean(item->code) ? _("the code of the model, not of the device")
		: k && k == l->kind && is_recorded(l, device) ? _("this action is already recorded")
		: is_again(&l->a, device) ? _("on the tray already, by another number")
		: k && !talk_kind_fits(s, kind_by_name(k->kind)) ? _("not for a disk by itself")
		: k && s->known.disks > 1 && strstr("data_erased medium_destroyed medium_removed", k->kind)
		? _("has several disks: say on its page which one") : NULL;
	if (is_doubtful && *s->known.alike)
		write_format(why, _("to be checked: is it %s?"), s->known.alike);
	else if (against)
		write_format(why, "%s", against);
	if (why->used)
		return AGAINST_MUCH;
	const enum against how = k ? act_against(s, k, why) : AGAINST_NOTHING;
	const struct tray *other = how == AGAINST_NOTHING
		? tray_with(&l->all, item->code, l->mine->who) : NULL;
	if (!other || !*other->who)
		return how;
	write_format(why, _("also on the tray of %s"), other->who);
	return AGAINST_LITTLE;
}

/* How far it is, for who has not said yet what happened. */
static const char *stage_of(const struct talk *s)
{
	const struct talk_known *k = &s->known;
	return k->is_new ? _("never seen here") : k->data == DATA_FAILED ? _("its wipe FAILED")
	       : k->state == STATE_ANNOUNCED ? _("announced")
	       : !k->is_loose && strcmp(k->holder, s->member) != 0 ? _("has left")
	       : act_holds_user_files(k) ? _("in after-sales: do not wipe")
	       : act_holds_data(k) ? _("to be wiped") : k->broken ? _("does not work")
	       : k->is_ready ? _("ready") : k->is_tested ? _("tested")
	       : k->data == DATA_ERASED ? _("wiped") : _("received");
}

/* Those that go along come first: a form is about the first devices of an act. */
static int sort_load(struct load *l, struct fault *f)
{
	const unsigned count = l->a.count;
	struct talk *device = calloc(count + 1, sizeof *device);
	struct row *row = calloc(count + 1, sizeof *row);
	if (!device || !row) {
		free(device);
		free(row);
		return fault_set(f, FAULT_IO, "no memory");
	}
	for (unsigned pass = 0, n = 0; pass < 2; pass++) {
		for (unsigned i = 0; i < count; i++) {
			if ((l->row[i].how == AGAINST_MUCH) != pass)
				continue;
			device[n] = l->a.device[i];
			row[n++] = l->row[i];
			l->goes += !pass;
		}
	}
	free(l->a.device);
	free(l->row);
	l->a.device = device;
	l->row = row;
	return 0;
}

/* Says what happened to all of them, or that nobody knows it yet. */
static int choose(struct visit *v, const char *act, struct fault *f)
{
	struct trays t;
	int rc = trays_open(&t, v->web->c->home, true, f);
	struct tray *mine = rc == 0 ? tray_for(&t, visit_who(v)) : NULL;
	if (mine && strcmp(mine->act, act) != 0) {
		snprintf(mine->act, sizeof mine->act, "%s", act);
		fields_clear(&mine->answers);  /* "success" of a repair is not that of a wipe */
		rc = trays_save(&t, f);
	}
	trays_close(&t);
	return rc;
}

static int load_open(struct load *l, struct visit *v, struct fault *f)
{
	const char *act = fields_value(&v->args, "act");
	struct act_by by = act_by(v);
	char **code;
	unsigned count = 0;
	by.thing = "disk";                     /* what looks like one */
	*l = (struct load){ .goes = 0 };
	if ((act && (!*act || act_kind_named(act)) && choose(v, act, f) < 0)
	    || trays_open(&l->all, v->web->c->home, false, f) < 0)
		return -1;
	l->mine = tray_of(&l->all, visit_who(v));
	const unsigned most = l->mine ? l->mine->count : 0;
	l->kind = l->mine && *l->mine->act ? act_kind_named(l->mine->act) : NULL;
	l->row = calloc(most + 1, sizeof *l->row);
	code = calloc(most + 1, sizeof *code);
	for (unsigned i = most; l->row && code && i-- > 0;) {
		if (l->mine->item[i].place > TRAY_SURE)
			continue;
		l->row[count].item = &l->mine->item[i];
		l->last = count ? l->last : l->row->item;
		code[count++] = l->mine->item[i].code;
	}
	int rc = l->row && code ? act_open(&l->a, &by, code, count, f)
				: fault_set(f, FAULT_IO, "no memory");
	free(code);
	for (unsigned i = 0; rc == 0 && i < count; i++) {
		struct buffer why;
		buffer_init(&why, WHY_MAX - 1);
		l->row[i].how = judge(l, i, l->kind, &why);
		if (!why.used && !l->kind)
			write_format(&why, "%s", stage_of(&l->a.device[i]));
		snprintf(l->row[i].why, WHY_MAX, "%s", text_end(&why));
		buffer_clear(&why);
	}
	return rc == 0 ? sort_load(l, f) : -1;
}

/* --- its buttons --- */

void tray_button(struct visit *v, const char *what, const char *code, const char *text)
{
	form_about(v, "/tray", FORM_ONE, "code", code);
	html(v, "<button name=\"do\" value=\"%s\">%s</button></form>\n", what, text);
}

static void write_rows(struct visit *v, const struct load *l, unsigned from, unsigned to,
		       const char *title)
{
	if (from == to)
		return;
	html(v, "<h2>");
	html(v, title, to - from);
	html(v, "</h2>\n<ul class=\"load\">\n");
	for (unsigned i = from; i < to; i++) {
		const struct row *r = &l->row[i];
		const struct talk *s = &l->a.device[i];
		char both[2 * TEXT_MAX + 2];
		html(v, "<li%s><span class=\"it\">%s <span class=\"id\">%s</span></span> "
			"<span class=\"why\">%s</span>\n",
			r->how == AGAINST_MUCH ? " class=\"stay\"" : "", device_name(s),
			device_link(r->item->code, ""), foreign(r->why));
		if (s->known.is_new && r->item->place != TRAY_SURE && *s->known.alike) {
			snprintf(both, sizeof both, "%s=%s", r->item->code, s->known.alike);
			tray_button(v, "same", both, _("Yes"));
			tray_button(v, "sure", r->item->code, _("No"));
		}
		tray_button(v, "drop", r->item->code, _("Take off"));
		html(v, "</li>\n");
	}
	html(v, "</ul>\n");
}

/* --- what happened to all of them --- */

/* The acts that make sense for most come first; each says for how many. */
static void write_acts(struct visit *v, const struct load *l)
{
	const struct act_kind *k;
	unsigned can[KINDS_MAX] = { 0 }, wanted[KINDS_MAX] = { 0 }, shown = 0;
	struct buffer ignored;
	buffer_init(&ignored, WHY_MAX);
	for (unsigned i = 0; i < l->a.count; i++) {
		const struct talk *s = &l->a.device[i];
		struct act_offer o[ACT_OFFERS_MAX];
		const unsigned offers = act_is_open(s) ? act_offers(s, o) : 0;
		for (unsigned n = 0; (k = act_kind_at(n)) && n < KINDS_MAX; n++) {
			buffer_reset(&ignored);
			can[n] += judge(l, i, k, &ignored) != AGAINST_MUCH;
			for (unsigned at = 0; at < offers; at++)
				wanted[n] += o[at].kind == k ? ACT_OFFERS_MAX - at : 0;
		}
	}
	buffer_clear(&ignored);
	html(v, "<h2>%s</h2>\n<div class=\"buttons\">\n",
		l->a.count > 1 ? _("What happened to all of them?") : _("What happened to it?"));
	for (bool is_folded = false;;) {
		unsigned best = KINDS_MAX;
		for (unsigned n = 0; act_kind_at(n) && n < KINDS_MAX; n++) {
			if (can[n] && (best == KINDS_MAX || wanted[n] > wanted[best]))
				best = n;
		}
		if (!is_folded && (best == KINDS_MAX || !wanted[best] || shown == LIKELY_MAX)) {
			html(v, "</div>\n<details><summary>%s</summary>\n<div class=\"buttons\">\n",
				_("Something else"));
			is_folded = true;
		}
		if (best == KINDS_MAX)
			break;
		k = act_kind_at(best);
		html(v, "<a class=\"button%s\" href=\"/tray?act=%s\">%s…", shown++ ? "" : " first",
			k->name, lang_plural(k->one, k->many, l->a.count));
		if (can[best] < l->a.count) {
			html(v, " <small>");
			html(v, _("%u of %u"), can[best], l->a.count);
			html(v, "</small>");
		}
		html(v, "</a>\n");
		can[best] = 0;
	}
	html(v, "</div></details>\n");
}

static void write_panel(struct visit *v, struct load *l)
{
	unsigned least = 0;                    /* of which the least is known: it is asked about */
	while (least < l->goes && l->a.device[least].known.type)
		least++;
	html(v, "<section class=\"panel\">\n");
	if (l->kind && l->goes) {
		struct talk *asked = &l->a.device[least < l->goes ? least : 0];
		act_choose(&l->a, asked, l->kind);
		const struct act go = { .by = l->a.by, .count = l->goes, .device = l->a.device };
		act_ask_one(&go, asked);
		form_write(v, &(struct act_form){ &go, asked, l->kind, &l->mine->answers,
						  "/tray?act=", true });
	} else if (l->kind) {
		html(v, "<h2>%s…</h2>\n<p>%s</p>\n<p><a class=\"button\" href=\"/tray?act=\">%s"
			"</a></p>\n", lang_plural(l->kind->one, l->kind->many, 2), l->a.count
			? _("None of these can go along: the reasons stand beside them.")
			: _("Scan the devices, one after the other."), _("Close"));
	} else if (l->a.count) {
		write_acts(v, l);
	}
	html(v, "<p class=\"faint\">%s</p>\n</section>\n", _("Nothing is recorded until you press."));
}

/* --- what is expected --- */

static void write_due(struct visit *v, const struct load *l)
{
	const unsigned due = tray_count(l->mine, TRAY_DUE);
	const bool is_stock = !l->kind;
	unsigned here = 0, shown = 0;
	if (!due)
		return;
	for (unsigned i = 0; i < l->mine->count; i++)
		here += l->mine->item[i].place == TRAY_DUE
			&& tray_find(l->mine, l->mine->item[i].code, false);
	html(v, "<section class=\"due\"><p><strong>");
	html(v, _("%u of %u"), here, due);
	html(v, "</strong>");
	if (l->a.count > here)
		html(v, is_stock ? _(", and %u that should be elsewhere") : _(", and %u that nobody announced"),
			l->a.count - here);
	html(v, "</p>\n<progress max=\"%u\" value=\"%u\" aria-hidden=\"true\"></progress>\n", due,
		here);
	if (here < due) {
		html(v, "<details%s><summary>", is_stock && here ? " open" : "");
		html(v, _("Not scanned yet: %u"), due - here);
		html(v, "</summary>\n<p>");
		for (unsigned i = 0; i < l->mine->count && shown < LACKING_MAX; i++) {
			const struct tray_item *at = &l->mine->item[i];
			if (at->place == TRAY_DUE && !tray_find(l->mine, at->code, false))
				html(v, "%s%s", shown++ ? ", " : "", device_link(at->code, ""));
		}
		html(v, "</p>\n");
		if (is_stock && here)
			tray_button(v, "lacking", "", _("Put those that are missing on a tray of their own"));
		html(v, "</details>\n");
	}
	html(v, "</section>\n");
}

/* --- trays of others, and this one when it sleeps --- */

void trays_write(struct visit *v, const struct trays *all)
{
	for (const struct tray *t = all->at; t < all->at + all->count; t++) {
		const unsigned load = tray_load(t);
		const bool is_mine = !strcmp(t->who, visit_who(v)), is_left = !*t->who;
		unsigned i = 0;
		if (!load || (!is_left && !is_mine && !tray_sleeps(t, clock_now_ms())))
			continue;
		while (t->item[i].place > TRAY_SURE)
			i++;
		todo_begin(v, false, fields_value(&t->answers, PRESSED)
			   ? _("Pressed while the program was away") : is_mine ? _("Your tray waits")
			   : is_left ? _("A tray was put aside") : _("A tray waits:"));
		if (!is_left && !is_mine)
			html(v, "%s, ", foreign(t->who));
		html(v, dngettext("trac", "%u device, of which nothing is recorded yet",
				  "%u devices, of which nothing is recorded yet", load), load);
		todo_buttons(v);
		if (!is_mine)
			tray_button(v, "take", t->item[i].code, _("Take it over"));
		todo_end(v, is_mine ? "/tray" : NULL, _("Go on"));
	}
}

static void write_sleep(struct visit *v, const struct tray *mine)
{
	const char *before = "";
	if (!tray_count(mine, TRAY_LATE))
		return;
	html(v, "<div class=\"note warn\"><p>%s ",
		_("This tray has not been touched for a while. Scanned since then:"));
	for (unsigned i = 0; i < mine->count; i++) {
		if (mine->item[i].place != TRAY_LATE)
			continue;
		html(v, "%s%s", before, foreign(mine->item[i].code));
		before = ", ";
	}
	html(v, "</p>\n<div class=\"buttons\">");
	tray_button(v, "wake", "", _("Add them to those on the tray"));
	tray_button(v, "apart", "", _("Begin another tray with them"));
	html(v, "</div></div>\n");
}

/* --- the page --- */

static void write_load(struct visit *v, struct load *l)
{
	const unsigned stay = l->a.count - l->goes;
	html(v, "<div class=\"head\"><h1>%s <span class=\"count\">%u</span></h1>\n"
		"<div class=\"tools\">", _("Tray"), l->a.count);
	if (l->a.count)
		tray_button(v, "aside", "", _("Put it aside"));
	tray_button(v, "empty", "", _("Empty it"));
	html(v, "</div></div>\n");
	write_sleep(v, l->mine);
	write_due(v, l);
	html(v, "<div class=\"tray\">\n<div>");
	for (unsigned i = 0; i < l->a.count; i++) {
		if (l->row[i].item != l->last)
			continue;              /* for who looks up from the van */
		html(v, "<p class=\"last%s\" role=\"status\"><strong>%s</strong> "
			"<span class=\"id\">%s</span> %s</p>\n",
			l->row[i].how == AGAINST_MUCH ? " stay" : "", device_name(&l->a.device[i]),
			foreign(l->row[i].item->code), foreign(l->row[i].why));
		break;
	}
	html(v, "</div>\n");
	write_panel(v, l);
	html(v, "<div>\n");
	write_rows(v, l, l->goes, l->a.count, dngettext("trac", "%u stays on the tray", "%u stay on the tray", stay));
	write_rows(v, l, 0, l->goes, !l->kind ? dngettext("trac", "%u on the tray", "%u on the tray", l->goes)
		   : dngettext("trac", "%u goes along", "%u go along", l->goes));
	html(v, "</div>\n</div>\n");
}

/* People say first what happened, or scan first: both lead to the same page. */
static void write_first(struct visit *v, const struct trays *all)
{
	static const char *const often[] = { "received", "tested", "stored", "given", "recycled" };
	html(v, "<h1>%s</h1>\n<p>%s</p>\n<div class=\"buttons\">\n", _("Tray"),
		_("Scan all to which the same happened, then say it once."));
	for (unsigned i = 0; i < sizeof often / sizeof *often; i++) {
		const struct act_kind *k = act_kind_named(often[i]);
		html(v, "<a class=\"button\" href=\"/tray?act=%s\">%s…</a>\n", k->name,
			lang_plural(k->one, k->many, 2));
	}
	html(v, "</div>\n<p class=\"faint\">%s</p>\n<ul class=\"todo\">\n",
		_("A tray records nothing by itself."));
	trays_write(v, all);
	html(v, "</ul>\n");
	tray_button(v, "stock", "", _("Take stock: scan all that is here"));
}

int tray_show(struct visit *v, const char *why, struct fault *f)
{
	struct load l;
	const int rc = load_open(&l, v, f);
	if (rc == 0) {
		frame_begin(v, _("Tray"));
		if (*why)
			frame_note(v, "warn", why);
		if (tray_is_begun(l.mine))
			write_load(v, &l);
		else
			write_first(v, &l.all);
		frame_end(v);
	}
	act_close(&l.a);
	free(l.row);
	trays_close(&l.all);
	return rc;
}

/* Its tray; NULL: it was not pressed then, or is recorded. */
static struct tray *find_pressed(const struct trays *t, const char *act)
{
	for (struct tray *one = t->at; one < t->at + t->count; one++) {
		const char *is = fields_value(&one->answers, PRESSED);
		if (is && !strcmp(is, act))
			return one;
	}
	return NULL;
}

void tray_press(struct visit *v, const char *device, const struct fields *answers)
{
	const char *act = visit_arg(v, "id");
	struct trays t;
	struct fault ignored;                  /* then the page alone has it */
	struct tray *new = trays_open(&t, v->web->c->home, true, &ignored) == 0
			   && !find_pressed(&t, act) ? tray_for(&t, PRESSED) : NULL;
	if (new && talk_fields_copy(&new->answers, answers)
	    && fields_add(&new->answers, PRESSED, act, &ignored) == 0
	    && fields_add(&new->answers, SENT, act, &ignored) == 0
	    && tray_put(new, device, TRAY_ON, clock_now_ms(), &ignored) == 0) {
		snprintf(new->act, sizeof new->act, "%s", visit_arg(v, "act"));
		tray_set_aside(new);
		trays_save(&t, &ignored);
	}
	trays_close(&t);
}

int tray_sending(struct visit *v, struct fault *f)
{
	struct trays t;
	int rc = trays_open_own(&t, v->web->c->home, visit_who(v), true, f);
	struct tray *mine = rc == 0 ? tray_of(&t, visit_who(v)) : NULL;
	if (mine)
		rc = fields_set(&mine->answers, SENT, visit_arg(v, "id"), f);
	if (mine && rc == 0)
		rc = trays_save(&t, f);
	trays_close(&t);
	return rc;
}

int tray_recorded(struct visit *v, const struct act *a, bool was_tray)
{
	struct trays t;
	struct fault ignored;
	const bool is_open = trays_open(&t, v->web->c->home, true, &ignored) == 0;
	struct tray *mine = is_open ? tray_of(&t, visit_who(v)) : NULL;
	struct tray *pressed = is_open ? find_pressed(&t, visit_arg(v, "id")) : NULL;
	for (unsigned i = 0; mine && i < a->count; i++) {
		const struct tray_item *is = tray_find(mine, a->device[i].typed, false);
		if (is && (was_tray || is->place == TRAY_SEEN))
			tray_drop(mine, is->code);
	}
	if (pressed)
		tray_empty(pressed);
	if (mine && was_tray)
		tray_next(mine);
	const unsigned load = was_tray ? tray_load(mine) : 0;
	if (is_open)
		trays_save(&t, &ignored);
	trays_close(&t);
	return visit_go(v, load ? "/tray" : "/");
}

/* --- what its buttons do --- */

/* All that is here, or that was announced and has not come, is expected; what waits for the same
 * step, or was never received, lies on the tray at once, as much as it holds. */
static int fill(struct visit *v, struct tray *mine, const char *what, int64_t now_ms,
		struct fault *f)
{
	const char *name = visit_arg(v, "code");
	const bool is_step = !strcmp(what, "step"), is_lot = !strcmp(what, "lot"),
		is_new = !strcmp(what, "unreceived");
	const enum tray_place place = is_step || is_new ? TRAY_ON : TRAY_DUE;
	const struct stock_query all = { .stage = -1, .most = TRAY_ITEMS_MAX };
	const struct lot_choice choice = { .lot = is_lot ? name : NULL,
					   .donor = is_lot ? NULL : name };
	struct stock s = { 0 };
	struct lot_report r = { 0 };
	const bool is_stock = place == TRAY_ON || !strcmp(what, "stock");
	if (!is_stock || is_new)
		snprintf(mine->act, sizeof mine->act, "received");
	int rc = is_stock ? stock_ask(&s, v->web->c->home, &all, f)
		: lot_report_ask(&r, v->web->c->home, &choice, f);
	for (unsigned i = 0; rc == 0 && i < s.count && tray_load(mine) < LOOKUP_LIST_MAX; i++) {
		const char *device = *s.row[i].device ? s.row[i].device : s.row[i].reference;
		if (is_new ? s.row[i].unreceived
		    : !is_step || device_step(&s.row[i]) == device_step_named(name))
			rc = tray_put(mine, device, place, now_ms, f);
	}
	for (unsigned i = 0; rc == 0 && i < r.lot.count; i++) {
		if (r.lot.row[i].match == LOT_MISSING)
			rc = tray_put(mine, r.lot.row[i].announced.value, TRAY_DUE, now_ms, f);
	}
	lot_report_clear(&r);
	stock_clear(&s);
	return rc;
}

/* Those that were expected and not found are what lies on it now. */
static int keep_lacking(struct tray *mine, int64_t now_ms, struct fault *f)
{
	struct tray before = *mine;
	int rc = 0;
	mine->item = NULL;
	mine->count = mine->room = 0;
	for (unsigned i = 0; rc == 0 && i < before.count; i++) {
		const char *code = before.item[i].code;
		if (before.item[i].place == TRAY_DUE && !tray_find(&before, code, false))
			rc = tray_put(mine, code, TRAY_ON, now_ms, f);
	}
	free(before.item);
	return rc;
}

/* What was scanned while it slept lies on a tray of its own. */
static int part(struct trays *t, struct tray *mine, const char *who, int64_t now_ms,
		struct fault *f)
{
	const size_t old = (size_t)(mine - t->at);
	mine->who[0] = '\0';
	struct tray *new = tray_for(t, who);
	int rc = new ? 0 : fault_set(f, FAULT_IO, "no memory");
	for (unsigned i = 0; rc == 0 && i < t->at[old].count; i++) {
		if (t->at[old].item[i].place == TRAY_LATE)
			rc = tray_put(new, t->at[old].item[i].code, TRAY_ON, now_ms, f);
	}
	for (unsigned i = 0; rc == 0 && i < new->count; i++)
		tray_drop(&t->at[old], new->item[i].code);
	return rc;
}

static int keep_answers(const struct visit *v, struct tray *mine, struct fault *f)
{
	const char *sent = fields_value(&mine->answers, SENT);
	char id[2 * EVENT_ID_SIZE + 1];
	snprintf(id, sizeof id, "%s", sent ? sent : "");
	if (form_answers(v, &mine->answers, f) < 0)
		return -1;
	return *id ? fields_set(&mine->answers, SENT, id, f) : 0;
}

/* filled: what the tray is to have instead; without items: as it is. */
static int change(struct visit *v, struct trays *t, const char *what, struct tray *filled,
		  struct fault *f)
{
	const char *who = visit_who(v), *code = visit_arg(v, "code");
	const int64_t now_ms = clock_now_ms();
	char misread[TEXT_MAX + 1];
	struct tray *mine = tray_for(t, who);
	if (!mine)
		return fault_set(f, FAULT_IO, "no memory");
	if (!strcmp(what, "keep"))
		return keep_answers(v, mine, f);
	if (!strcmp(what, "sure"))
		return tray_put(mine, code, TRAY_SURE, now_ms, f);
	if (!strcmp(what, "lacking"))
		return keep_lacking(mine, now_ms, f);
	if (!strcmp(what, "apart"))
		return part(t, mine, who, now_ms, f);
	if (!strcmp(what, "same") && strrchr(code, '=')) {     /* "5CG8I23ABC=5CG8123ABC" */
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
	if (!strcmp(what, "gather")) {
		const bool sleeps = tray_sleeps(mine, now_ms);
		tray_move(mine, TRAY_SEEN, sleeps ? TRAY_LATE : TRAY_ON, now_ms);
		return sleeps ? part(t, mine, who, now_ms, f) : 0;
	}
	for (struct tray *at = t->at; !strcmp(what, "take") && at < t->at + t->count; at++) {
		if (at == mine || !tray_find(at, code, false)
		    || (*at->who && !tray_sleeps(at, now_ms)))
			continue;
		tray_set_aside(mine);
		snprintf(at->who, sizeof at->who, "%s", who);
		tray_move(at, TRAY_ON, TRAY_ON, now_ms);
		return 0;
	}
	if (!filled->count)
		return 0;
	tray_set_aside(mine);
	mine = tray_for(t, who);
	if (!mine)
		return fault_set(f, FAULT_IO, "no memory");
	*mine = *filled;
	*filled = (struct tray){ .count = 0 };
	snprintf(mine->who, sizeof mine->who, "%s", who);
	return 0;
}

static int web_tray(struct visit *v, struct fault *f)
{
	static const char *const fills[] = { "step", "stock", "lot", "donor", "unreceived" };
	const char *what = visit_arg(v, "do");
	struct tray filled = { .count = 0 };
	struct trays t = { .count = 0 };
	int rc = 0;
	if (!v->is_post)
		return tray_show(v, "", f);
	/* nobody else waits while tracd is asked */
	for (unsigned i = 0; rc == 0 && i < sizeof fills / sizeof *fills; i++) {
		if (!strcmp(fills[i], what))
			rc = fill(v, &filled, what, clock_now_ms(), f);
	}
	if (rc == 0)
		rc = trays_open(&t, v->web->c->home, true, f);
	if (rc == 0)
		rc = change(v, &t, what, &filled, f);
	if (rc == 0)
		rc = trays_save(&t, f);
	trays_close(&t);
	free(filled.item);
	if (rc == 0 && !strcmp(what, "keep"))  /* the page stays */
		snprintf(v->type, sizeof v->type, "text/plain");
	else if (rc == 0)
		visit_go(v, !strcmp(what, "aside") ? "/" : "/tray");
	return rc;
}

const struct web_page pages_tray[] = {
	{ "/tray", N_("Tray"), WEB_APART, web_tray },
	{ 0 },
};
