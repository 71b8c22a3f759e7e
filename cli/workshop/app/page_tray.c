/* /tray: one action for many devices. While this page is open, scans fill the tray. One button
 * records the action for the devices that allow it; the others are listed with the reason. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/app/device_page.h"
#include "cli/workshop/app/form_edit.h"
#include "cli/workshop/app/page_report.h"
#include "cli/workshop/app/tray_shelf.h"
#include "store/private/placements.h"

/* Actions that are offered at once; the others are folded. */
#define LIKELY_MAX 4
#define KINDS_MAX 48
/* The names that fit in the row of tabs, with the space between them. */
#define TAB_BYTES 38
/* Expected devices that are listed. */
#define LACKING_MAX 100
#define WHY_MAX 300

/* What lies on the tray in front, the newest first; in the end those that stay. */
struct load {
	struct trays all;
	struct tray *mine;             /* NULL: none */
	const struct tray_item *last;  /* the newest */
	struct selection a;
	const struct action_type *kind;   /* what happened to them; NULL: not said yet */
	struct donor donor;            /* of an arrival */
	bool has_donor;
	unsigned goes;                 /* so many of the devices go along */
	struct warnings unconfirmed;   /* those for which the action has just been refused */
	bool is_repeat;                /* some are left out because it is already recorded */
	char reserved_for[TEXT_MAX + 1];   /* if all are reserved for the same person; else "" */
	unsigned found, lacking_count; /* the expected devices that were scanned, and the others */
	struct tray_item **lacking;    /* owned */
	struct shelf_count counted;    /* if the tray has no shelf, its member `shelf` is NULL */
	struct row {
		const struct tray_item *item;
		enum advice_severity how;
		bool may_include;      /* it is left out unless the user insists */
		char why[WHY_MAX];     /* what speaks against it */
		struct placement placed;   /* read only if it matters */
	} *row;                        /* owned; by device */
};

/* --- who goes along --- */

/* The same device was scanned by another of its numbers. */
static bool is_again(const struct selection *a, unsigned device)
{
	const struct form_known *is = &a->device[device].known;
	for (unsigned i = 0; i < device && is->candidates; i++) {
		const struct form_known *k = &a->device[i].known;
		if (k->candidates && k->mark == is->mark && k->ident.count && is->ident.count
		    && !strcmp(k->ident.at->value, is->ident.at->value))
			return true;
	}
	return false;
}

static bool is_recorded(const struct load *l, unsigned device)
{
	const struct fields *answers = &l->mine->answers;
	uint8_t id[EVENT_ID_SIZE];
	for (unsigned i = 0; i < answers->count; i++) {
		const char *sent = tray_sent_id(&answers->at[i], activity_name(l->kind->id));
		const struct life_line *line = sent && hex_read(id, sizeof id, sent) == 0
			? action_find_recorded(&l->a, device, id) : NULL;
		if (line && line_stands(line))
			return true;
	}
	return false;
}

/* True if the action would take away a device that is promised to somebody else. */
static bool is_promised(const struct load *l, unsigned device)
{
	return l->kind && action_takes_away(l->kind) && l->a.device[device].known.place.is_reserved
	       && l->row[device].item->place != TRAY_SURE
	       && !(*l->reserved_for && l->kind->hands_over);
}

static enum advice_severity judge(struct load *l, unsigned device, struct buffer *why)
{
	const struct action_type *k = l->kind;
	const bool is_repeat = k && is_recorded(l, device);
	const struct form *s = &l->a.device[device];
	const struct tray_item *item = l->row[device].item;
	const bool is_doubtful = s->known.is_new && item->place != TRAY_SURE;
	const char *against = !form_is_ready(s) ? _("this number does not identify one specific "
		"device: use another identifier")
		: is_doubtful && device_is_ean(item->code) ? _("this code identifies the model, "
							       "not the device")
		: is_repeat ? _("this action is already recorded")
		: is_again(&l->a, device) ? _("this device was already scanned, under another of "
					      "its identifiers")
		: k && k->id == ACTION_DISK_RECEIVED && !s->known.is_loose ? _("not a loose disk")
		: k && !form_kind_fits(s, action_kind(k)) ? _("this action does not apply "
								     "to a loose disk (a disk "
								     "outside any device)")
		: NULL;
	l->is_repeat |= is_repeat;
	if (is_doubtful && *s->known.alike)
		write_format(why, _("check this number: did you mean %s?"), s->known.alike);
	else if (against)
		write_format(why, "%s", against);
	if (why->used)
		return ADVICE_WARNING;
	const struct action_advice advice = k ? action_check(s, k->id)
					      : (struct action_advice){ 0 };
	const enum advice_severity how = advice.severity;
	write_format(why, "%s", advice.reason);
	if (how != ADVICE_WARNING && l->has_donor
	    && action_has_other_donor(&l->a, device, &l->donor, why))
		return ADVICE_WARNING;
	if (how != ADVICE_WARNING && is_promised(l, device)) {
		const char *name = l->row[device].placed.reserved_for;
		buffer_reset(why);
		write_format(why, *name ? _("Reserved for %s") : _("This device is reserved."), name);
		l->row[device].may_include = true;
		return ADVICE_WARNING;
	}
	if (how == ADVICE_NOTICE && s->known.status.broken && k->hands_over
	    && item->place != TRAY_SURE) {
		l->row[device].may_include = true;
		return ADVICE_WARNING;
	}
	const struct tray *other = how == ADVICE_NONE
		? tray_with(&l->all, item->code, l->mine->owner.station) : NULL;
	if (!other)
		return how;
	write_format(why, _("%s has also scanned this device onto their tray"),
		     ui_worker(other->owner.name));
	return ADVICE_NOTICE;
}

static int read_placements(struct load *l, struct fault *f)
{
	bool is_same = true;
	for (unsigned i = 0; i < l->a.count; i++) {
		const struct form *s = &l->a.device[i];
		struct placement *placed = &l->row[i].placed;
		if ((s->known.place.is_reserved || (l->counted.shelf && form_is_ready(s)))
		    && action_read_placement(l->a.context.home, s, placed, f) < 0)
			return -1;
		if (!s->known.place.is_reserved)
			placed->reserved_for[0] = '\0';
		is_same &= !strcmp(placed->reserved_for, l->row->placed.reserved_for);
	}
	if (is_same)
		memcpy(l->reserved_for, l->row->placed.reserved_for, sizeof l->reserved_for);
	return 0;
}

/* The shelf of the action "Store", which the tray keeps after that is recorded. */
static const char *find_shelf(const struct load *l)
{
	const char *shelf = l->mine ? fields_value(&l->mine->answers, ANSWER_SHELF) : NULL;
	if (!shelf || (l->kind && l->kind->id != ACTION_STORED))
		return NULL;
	shelf += strspn(shelf, " ");
	return *shelf && strlen(shelf) <= SHELF_NAME_MAX ? shelf : NULL;
}

/* Counts the scanned devices of the shelf, and notes where the others come from. */
static int count_shelf(struct load *l, struct fault *f)
{
	struct shelf_count *c = &l->counted;
	for (unsigned i = 0; i < l->a.count; i++) {
		const struct form *s = &l->a.device[i];
		struct row *r = &l->row[i];
		if (device_has_left(s) || form_is_elsewhere(s) || is_again(&l->a, i))
			continue;
		if (shelf_is_same(r->placed.shelf, c->shelf)) {
			c->scanned++;
		} else if (r->how != ADVICE_WARNING) {
			c->newcomers++;
			if (!*r->why)
				snprintf(r->why, WHY_MAX, *r->placed.shelf
					 ? _("was on shelf %s") : _("had no shelf"), r->placed.shelf);
		}
	}
	return shelf_count_ask(c, l->a.context.home, f);
}

/* Those that go along come first: a form is about the first devices of an act. */
static void sort_load(struct load *l)
{
	const unsigned count = l->a.count;
	struct form *device = calloc(count + 1, sizeof *device);
	struct row *row = calloc(count + 1, sizeof *row);
	for (unsigned pass = 0, n = 0; pass < 2; pass++) {
		for (unsigned i = 0; i < count; i++) {
			if ((l->row[i].how == ADVICE_WARNING) != pass)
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
}

/* Says what happened to all of them, or that nobody knows it yet. */
static int choose(struct visit *v, const char *act, struct fault *f)
{
	struct trays t;
	int rc = trays_open(&t, v->web->c->home, true, f);
	struct tray *mine = rc == 0 ? tray_for(&t, visit_tray_owner(v)) : NULL;
	if (mine && strcmp(mine->act, act) != 0) {
		/* The count of a shelf continues. Otherwise, "success" of a repair is not that of a
		 * wipe. */
		if (!*mine->act && fields_value(&mine->answers, ANSWER_SHELF)
		    && activity_parse_name(act) == ACTION_STORED)
			fields_drop(&mine->answers, TRAY_FINISHED);
		else
			tray_forget_answers(mine);
		snprintf(mine->act, sizeof mine->act, "%s", act);
		rc = trays_save(&t, f);
	}
	trays_close(&t);
	return rc;
}

static int load_open(struct load *l, struct visit *v, struct fault *f)
{
	const char *act = fields_value(&v->args, "act");
	struct action_context by = act_by(v);
	char **code;
	unsigned count = 0;
	*l = (struct load){ .goes = 0 };
	if ((act
	     && (!*act || (action_named(act) && action_named(act)->group != GROUP_NONE))
	     && choose(v, act, f) < 0)
	    || trays_open(&l->all, v->web->c->home, false, f) < 0)
		return -1;
	l->mine = tray_of(&l->all, v->who->station);
	const unsigned most = l->mine ? l->mine->count : 0;
	l->kind = l->mine && *l->mine->act ? action_named(l->mine->act) : NULL;
	l->counted.shelf = find_shelf(l);
	by.thing = l->kind && l->kind->id == ACTION_DISK_RECEIVED ? "disk" : "guess";
	l->row = calloc(most + 1, sizeof *l->row);
	code = calloc(most + 1, sizeof *code);
	for (unsigned i = most; i-- > 0;) {
		if (l->mine->item[i].place > TRAY_SURE)
			continue;
		l->row[count].item = &l->mine->item[i];
		l->last = count ? l->last : l->row->item;
		code[count++] = l->mine->item[i].code;
	}
	int rc = action_select(&l->a, &by, code, count, f);
	free(code);
	/* If the answers contradict each other, the form shows that. */
	l->has_donor = rc == 0 && l->kind && l->kind->is_gift
		       && action_find_donor(&l->a, &l->mine->answers, &l->donor,
					 &(struct fault){ 0 }) == 0;
	if (l->has_donor)
		rc = action_propose_donor(&l->donor, &l->mine->answers, f);
	if (rc == 0)
		rc = read_placements(l, f);
	for (unsigned i = 0; rc == 0 && i < count; i++) {
		struct buffer why;
		buffer_init(&why, WHY_MAX - 1);
		l->row[i].how = judge(l, i, &why);
		snprintf(l->row[i].why, WHY_MAX, "%s", text_end(&why));
		buffer_clear(&why);
	}
	if (rc == 0 && l->counted.shelf)
		rc = count_shelf(l, f);
	if (rc == 0)
		sort_load(l);
	return rc;
}

/* --- its buttons --- */

void tray_button(struct visit *v, const char *what, const char *code, const char *text)
{
	form_about(v, "/tray", FORM_ONE, "code", code);
	html(v, "<button name=\"do\" value=\"%s\">%s</button></form>\n", what, text);
}

static void write_row(struct visit *v, const struct load *l, unsigned i)
{
	const struct row *r = &l->row[i];
	const struct form *s = &l->a.device[i];
	const char *code = r->item->code;
	html(v, "<li class=\"%s%s\"><p><strong>%s</strong> <code>%s</code>",
		r->item == l->last ? "last" : "", r->how == ADVICE_WARNING ? " stay" : "",
		device_name(s), device_link(code, ""));
	if (*r->why)
		html(v, " <small>%s</small>", foreign(r->why));
	html(v, "</p>%s\n", form_is_ready(s) ? device_badges(s, 1) : "");
	if (s->known.is_new && r->item->place != TRAY_SURE && *s->known.alike) {
		tray_button(v, "same", ui_text("%s=%s", code, s->known.alike), _("Yes"));
		tray_button(v, "sure", code, _("No"));
	}
	if (r->may_include)
		tray_button(v, "sure", code, _("Include it"));
	const char *label = foreign(ui_text(_("Remove %s from this list (the tray)"), code));
	form_about(v, "/tray", FORM_ONE, "code", code);
	html(v,
	     "<button class=\"quiet\" name=\"do\" value=\"drop\"" ICON(
		     "x-lg") " aria-label=\"%s\" "
			     "title=\"%s\"></button></form></li>\n",
	     label, label);
}

static void write_rows(struct visit *v, const struct load *l, unsigned from, unsigned to,
		       const char *title, const char *aside)
{
	if (from == to)
		return;
	ui_card_begin(v, ui_text(title, to - from),
		      *aside ? ui_text("<small>%s</small>", aside) : "");
	html(v, "<ul class=\"rows load\">\n");
	for (unsigned i = from; i < to; i++)
		write_row(v, l, i);
	html(v, "</ul>\n");
	ui_card_end(v);
}

/* --- the action --- */

/* The actions that come next for most devices, the likeliest first. Returns their number. */
static unsigned find_likely(const struct load *l, const struct action_type *out[LIKELY_MAX])
{
	unsigned wanted[KINDS_MAX] = { 0 }, count = 0;
	for (unsigned i = 0; i < l->a.count; i++) {
		const struct form *s = &l->a.device[i];
		struct action_offer o[ACTION_OFFERS_MAX];
		const unsigned offers = form_is_ready(s) ? action_find_offers(s, o) : 0;
		for (unsigned at = 0; at < offers; at++)
			wanted[o[at].id] += ACTION_OFFERS_MAX - at;
		/* few serial numbers show by their form that they are of a disk */
		if (s->known.is_new && !s->known.is_loose)
			wanted[ACTION_DISK_RECEIVED] |= 1;
	}
	for (; count < LIKELY_MAX; count++) {
		unsigned best = 0;
		for (unsigned n = 1; n < KINDS_MAX; n++)
			best = wanted[n] > wanted[best] ? n : best;
		if (!wanted[best])
			break;
		out[count] = action_get(best);
		wanted[best] = 0;
	}
	return count;
}

/* Asks which action it is. */
static void write_choice(struct visit *v, const struct load *l)
{
	const struct action_type *likely[LIKELY_MAX];
	const unsigned count = find_likely(l, likely);
	html(v, "<section class=\"card next\"><h2 id=\"act\">%s</h2>\n<div class=\"actions\">\n",
		l->a.count > 1 ? _("What happened to all these devices?")
			       : _("What happened to it?"));
	for (unsigned i = 0; i < count; i++)
		html(v, "<a class=\"button%s\" href=\"/tray?act=%s\">%s…</a>\n", i ? "" : " primary",
			activity_name(likely[i]->id), _(likely[i]->verb));
	if (fields_value(&l->mine->answers, TRAY_RECEIVED))
		tray_button(v, "receive_more", "", _("Receive more from this donor…"));
	html(v, "<details%s><summary>%s</summary>\n", *visit_arg(v, "all") ? " open" : "",
		_("Other actions"));
	device_write_actions(v, &l->a, "/tray?act=");
	html(v, "</details></div></section>\n");
}

/* The chosen action, its alternative, and likely ones with a short name, in the order of work. */
static void write_tabs(const struct load *l, struct buffer *out)
{
	const struct action_type *likely[LIKELY_MAX], *k;
	unsigned count = find_likely(l, likely);
	bool is_tab[KINDS_MAX] = { false };
	size_t room = TAB_BYTES;
	const struct action_type *const chosen[] = { l->kind, action_alternative(l->kind) };
	for (unsigned i = 0; i < count + 2; i++) {
		k = i < 2 ? chosen[i] : likely[i - 2];
		const size_t size = k ? strlen(_(k->verb)) + 3 : 0;
		if (!k || is_tab[k->id] || (i >= 2 && size > room))
			continue;
		is_tab[k->id] = true;
		room -= size < room ? size : room;
	}
	write_format(out, "<nav class=\"tabs\" aria-label=\"%s\">", _("Action for the tray"));
	for (unsigned i = 0; (k = action_get(i)); i++) {
		if (is_tab[i])
			write_format(out, "<a href=\"/tray?act=%s\"%s>%s</a>\n",
				     activity_name(k->id),
				     k == l->kind ? " aria-current=\"true\"" : "", _(k->verb));
	}
	write_format(out, "<a href=\"/tray?act=&amp;all=1\">%s…</a></nav>\n", _("Other"));
}

static void write_form(struct visit *v, struct load *l, const char *tabs)
{
	unsigned least = 0;                    /* of which the least is known: it is asked about */
	while (least < l->goes && l->a.device[least].known.status.type)
		least++;
	struct form *asked = &l->a.device[least < l->goes ? least : 0];
	for (unsigned i = 0; l->kind->tag == TRAC__EVENT__BODY_DATA_ERASED && i < l->goes; i++) {
		if (l->a.device[i].known.status.erasure.method == METHOD_ENCRYPTED_RESET)
			asked = &l->a.device[i];       /* it has one more question */
	}
	struct selection go = { .context = l->a.context, .count = l->goes, .device = l->a.device };
	go.unconfirmed = l->unconfirmed;
	/* Without a script, the tray has not kept the answers that were just sent. */
	if (v->is_post
	    && (l->kind->id == ACTION_EDITED || warnings_first(&l->unconfirmed) != WARNING_COUNT))
		form_answers(v, &l->mine->answers, &(struct fault){ 0 });
	if (l->kind->id == ACTION_EDITED) {
		edit_write_card(v, &go, &l->mine->answers, tabs);
		return;
	}
	action_choose(&l->a, asked, l->kind);
	action_ask_for_all(&go, asked);
	form_write(v, &(struct act_form){ .act = &go,
					  .s = asked,
					  .kind = l->kind,
					  .answers = &l->mine->answers,
					  .close = "/tray?act=",
					  .is_tray = true,
					  .tabs = tabs,
					  .recipient = l->reserved_for,
					  .left_out = l->a.count - l->goes });
}

static void write_panel(struct visit *v, struct load *l)
{
	struct buffer tabs;
	if (!l->kind) {
		if (l->a.count)
			write_choice(v, l);
		return;
	}
	buffer_init(&tabs, WEB_PAGE_MAX);
	write_tabs(l, &tabs);
	if (l->goes) {
		write_form(v, l, text_end(&tabs));
	} else {
		html(v, "<section class=\"card next\" id=\"act\">%s", text_end(&tabs));
		if (l->kind->id == ACTION_STORED)
			shelf_write_question(v, l->counted.shelf);
		html(v, "<p>%s</p>\n<div class=\"actions\">",
		     l->a.count
			     ? _("This action applies to none of these devices. The reason is "
				 "shown beside each device.")
			     : _("Scan the devices, one after the other."));
		if (l->is_repeat)
			tray_button(v, "again", "", _("Repeat the action…"));
		html(v, "%s</div></section>\n", ui_link("", "", "/tray?act=", _("Close")));
	}
	buffer_clear(&tabs);
}

/* --- what is expected --- */

static void clear_arrived(const struct life *l, const char *member, struct tray_item **due,
			  unsigned count)
{
	const struct life_input *at = life_arrival(l, member);
	for (unsigned i = 0; at && i < count; i++) {
		if (due[i] && at->event->recorded_ms >= due[i]->ms
		    && life_is_meant(l, due[i]->code))
			due[i] = NULL;
	}
}

/* Removes the expected devices that this workshop has received since the tray listed them. */
static int drop_arrived(struct visit *v, struct load *l, struct fault *f)
{
	const unsigned all = l->lacking_count;
	char *code[LOOKUP_LIST_MAX];
	int rc = 0;
	l->lacking_count = 0;
	for (unsigned first = 0; rc == 0 && first < all; first += LOOKUP_LIST_MAX) {
		struct query_request q = { .home = v->web->c->home, .list = code,
					   .is_local = true };
		struct query k = { 0 };
		for (; q.count < LOOKUP_LIST_MAX && first + q.count < all; q.count++)
			code[q.count] = l->lacking[first + q.count]->code;
		rc = query_run(&k, &q, f);
		for (unsigned i = 0; rc == 0 && i < k.view.lives.count; i++)
			clear_arrived(&k.view.lives.life[i], v->web->member, l->lacking + first,
				      q.count);
		query_clear(&k);
	}
	for (unsigned i = 0; i < all; i++) {
		if (l->lacking[i])
			l->lacking[l->lacking_count++] = l->lacking[i];
	}
	return rc;
}

static int find_lacking(struct visit *v, struct load *l, struct fault *f)
{
	const unsigned count = l->mine ? l->mine->count : 0;
	l->lacking = calloc(count + 1, sizeof *l->lacking);
	for (unsigned i = 0; i < count; i++) {
		struct tray_item *at = &l->mine->item[i];
		if (at->place == TRAY_DUE && tray_find(l->mine, at->code, false))
			l->found++;
		else if (at->place == TRAY_DUE)
			l->lacking[l->lacking_count++] = at;
	}
	return l->kind && (l->kind->is_gift || l->kind->id == ACTION_ARRIVED)
		       ? drop_arrived(v, l, f)
		       : 0;
}

static void write_due(struct visit *v, const struct load *l)
{
	const unsigned here = l->found, due = here + l->lacking_count;
	if (!due)
		return;
	html(v, "<section class=\"card due\"><p><strong>");
	html(v, _("%u of %u"), here, due);
	html(v, "</strong>");
	if (l->a.count > here)
		html(v, _(", plus %u scanned but not on the list of expected devices"),
			l->a.count - here);
	html(v, "</p>\n<progress max=\"%u\" value=\"%u\" aria-hidden=\"true\"></progress>\n", due,
		here);
	if (here < due) {
		html(v, "<details><summary>");
		html(v, _("Not scanned yet: %u"), due - here);
		html(v, "</summary>\n<p>");
		for (unsigned i = 0; i < l->lacking_count && i < LACKING_MAX; i++)
			html(v, "%s%s", i ? ", " : "", device_link(l->lacking[i]->code, ""));
		html(v, "</p></details>\n");
	}
	html(v, "</section>\n");
}

/* --- trays of others, and this one when it sleeps --- */

void trays_write(struct visit *v, const struct trays *all)
{
	for (const struct tray *t = all->at; t < all->at + all->count; t++) {
		const unsigned load = tray_load(t);
		const bool is_left = !t->owner.station;
		const bool is_mine = t->owner.station == v->who->station;
		unsigned i = 0;
		if (!load || fields_value(&t->answers, TRAY_FINISHED)
		    || (!is_left && !is_mine && !tray_sleeps(t, clock_now_ms())))
			continue;
		while (t->item[i].place > TRAY_SURE)
			i++;
		todo_begin(v, false, fields_value(&t->answers, TRAY_PRESSED)
			   ? _("Check whether this action was recorded (tracd was not answering at "
			       "the time)")
			   : is_mine ? _("Your tray is waiting")
			   : is_left ? _("A tray of scanned devices was put aside")
			   : _("A tray is waiting:"));
		if (*t->owner.name && !is_mine)
			html(v, "%s, ", foreign(ui_worker(t->owner.name)));
		html(v, dngettext("trac", "%u device", "%u devices", load), load);
		todo_buttons(v);
		if (!is_mine)
			tray_button(v, "take", t->item[i].code, _("Take over the tray"));
		todo_end(v, is_mine ? "/tray" : NULL, _("Continue"));
	}
}

static void write_sleep(struct visit *v, const struct tray *mine)
{
	const char *before = "";
	if (!tray_count(mine, TRAY_LATE))
		return;
	html(v, "<div class=\"note warn\"><div class=\"stack\"><p>%s ",
		_("Your tray (list of scanned devices) still holds devices from a while ago. "
		  "Choose whether to add these new scans to it or to start a new tray:"));
	for (unsigned i = 0; i < mine->count; i++) {
		if (mine->item[i].place != TRAY_LATE)
			continue;
		html(v, "%s%s", before, foreign(mine->item[i].code));
		before = ", ";
	}
	html(v, "</p>\n<div class=\"actions\">");
	tray_button(v, "wake", "", _("Add these devices to the current tray"));
	tray_button(v, "apart", "", _("Start a new tray with these devices"));
	html(v, "</div></div></div>\n");
}

/* --- the page --- */

static void write_load(struct visit *v, struct load *l)
{
	const unsigned count = l->a.count, stay = count - l->goes;
	html(v,
	     "<div class=\"even tray\">\n<div class=\"stack\">\n"
	     "<header class=\"head\"><div><h1>%s</h1>"
	     "<p>%s</p></div><div class=\"actions\">",
	     _("Tray"), ui_text(dngettext("trac", "%u device", "%u devices", count), count));
	if (count)
		tray_button(v, "aside", "", _("Set aside"));
	tray_button(v, "empty", "", _("Empty the tray"));
	if (count)
		html(v, "<a class=\"button narrow\" href=\"#act\">%s…</a>",
			l->kind ? _(l->kind->verb) : _("Choose an action"));
	html(v, "</div></header>\n");
	write_sleep(v, l->mine);
	write_due(v, l);
	if (l->counted.shelf)
		shelf_count_write(v, &l->counted, &l->a, !l->kind);
	write_rows(v, l, l->goes, count,
		   dngettext("trac", "%u is left out", "%u are left out", stay), "");
	write_rows(v, l, 0, l->goes,
		   l->kind ? dngettext("trac", "%u is included", "%u are included", l->goes)
			   : dngettext("trac", "%u on the tray", "%u on the tray", l->goes),
		   _("Scan to add more"));
	if (!count && l->kind && l->kind->id == ACTION_RECYCLED)
		report_write_waste_form(v);
	html(v, "</div>\n");
	write_panel(v, l);
	html(v, "</div>\n");
}

/* People choose the action first, or scan first: both lead to the same page. */
static void write_first(struct visit *v, const struct trays *all)
{
	static const char *const often[] = { "received", "tested", "stored", "given", "recycled" };
	ui_head(v, _("Tray"), "", "");
	html(v, "<section class=\"card next\">");
	ui_empty(v, ICON("inbox"), _("The tray is empty"),
		 _("Scan several devices to list them on this tray, then record one action for all "
		   "of them. The devices stay in the list for the next action."));
	html(v, "<div class=\"actions centred\">\n");
	for (unsigned i = 0; i < sizeof often / sizeof *often; i++) {
		const struct action_type *k = action_named(often[i]);
		html(v, "<a class=\"button\" href=\"/tray?act=%s\">%s…</a>\n", activity_name(k->id),
		     _(k->verb));
	}
	html(v, "</div></section>\n");
	const size_t before = v->out.used;
	html(v, "<section class=\"card\"><ul class=\"rows todo\">\n");
	const size_t empty = v->out.used;
	trays_write(v, all);
	if (v->out.used == empty)
		v->out.used = before;
	else
		html(v, "</ul></section>\n");
}

int tray_show(struct visit *v, struct selection *refused, struct fault *f)
{
	struct load l;
	const int rc = load_open(&l, v, f) < 0 ? -1 : find_lacking(v, &l, f);
	if (rc == 0) {
		frame_begin(v, _("Tray"));
		if (refused) {
			ui_note(v, UI_WARN, "", foreign(text_end(&refused->notes)));
			l.unconfirmed = refused->unconfirmed;
		}
		if (tray_is_begun(l.mine))
			write_load(v, &l);
		else
			write_first(v, &l.all);
		frame_end(v);
	}
	selection_clear(&l.a);
	free(l.row);
	free(l.lacking);
	stock_clear(&l.counted.listed);
	trays_close(&l.all);
	return rc;
}
