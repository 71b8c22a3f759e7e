/* The history on a device's page, with the names that only this workshop knows. */
#include "cli/workshop/app/device_page.h"

#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/name.h"
#include "cli/workshop/app/form_edit.h"
#include "proto/device/device.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"

const char *device_hand_over_name(const Trac__MadeAvailable *b)
{
	static const char *const action[] = {
		[TRAC__MODE__DONATION] = "given",   [TRAC__MODE__SOLIDARITY_SALE] = "sold",
		[TRAC__MODE__MARKET_SALE] = "sold", [TRAC__MODE__LOAN] = "lent",
		[TRAC__MODE__RENTAL] = "rented",
	};
	if (b->mode <= 0 || (size_t)b->mode >= sizeof action / sizeof *action)
		return _("Handed over");
	const struct action_type *k = action_named(action[b->mode]);
	return lang_plural(k->one, k->many, 1);
}

static void say_hand_over(const struct visit *v, const Trac__Event *logged, bool is_ours,
			  struct buffer *out)
{
	Trac__Event *typed = NULL;
	struct fault f;
	const bool has_failed = is_ours
				&& parties_read_hand_over(v->web->c->home, logged, &typed, &f) < 0;
	const Trac__Event *e = typed ? typed : logged;
	char price[NUMBER_TEXT];
	write_format(out, "%s", device_hand_over_name(e->made_available));
	if (parties_recipient_label(e))
		write_format(out, _(" to %s"), parties_recipient_label(e));
	if (e->made_available->price_cents)
		write_format(out, ", %s",
			     euros_text(e->made_available->price_cents, v->page.french, price));
	if (has_failed)
		write_format(out, " (%s)", _("the recipient cannot be read"));
	unpack_free(typed);
}

static void say_event(const struct visit *v, const struct device_page *p,
		      const struct life_input *at, struct buffer *out)
{
	const Trac__Event *e = at->event;
	const bool is_ours = !strcmp(at->author, v->web->member);
	struct placement placed = { .device = "" };
	struct fault ignored;
	struct private_db *db = private_open(v->web->c->home, PRIVATE_READ, &ignored);
	if (db && is_ours && e->id.len == EVENT_ID_SIZE)
		placements_of_event(db, e->id.data, &placed, &ignored);
	private_close(db);
	if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE && !e->made_available->to_owner)
		say_hand_over(v, e, is_ours, out);
	else if (e->body_case == TRAC__EVENT__BODY_RESERVED && *placed.reserved_for)
		write_format(out, _("Reserved for %s"), placed.reserved_for);
	else if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED)
		write_format(out, "%s",
			     erasure_succeeded(e->data_erased) ? device_wipe_text(at)
							       : _("Wipe failed"));
	else
		brief_event(&(struct brief){ .view = p->view, .french = v->page.french }, at, out);
	if (e->body_case == TRAC__EVENT__BODY_STOCKED && *placed.shelf)
		write_format(out, _(", shelf %s"), placed.shelf);
}

static const char *undo_label(bool counts, const char *sentence)
{
	return ui_text("%s<span class=\"unseen\">%s%s</span>", counts ? _("Undo") : _("Restore"),
		       _(": "), sentence);
}

/* to_undo: the event that the button corrects; NULL: there is no button. */
static void write_event(struct visit *v, const struct device_page *p, const struct life_line *line,
			const struct life_line *to_undo)
{
	const struct life_input *at = line->input;
	const bool is_ours = !strcmp(at->author, v->web->member), counts = line_stands(line);
	const Trac__Medium *disk = brief_medium(at->event);
	struct buffer *text = text_new();
	struct event_source source;
	char entry[REFERENCE_MAX];
	action_find_source(&p->act->context, at, &source);
	/* One line stands for all events of an edit, and its button undoes them together. */
	const bool is_link = at->event->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED;
	if (*source.edit && is_link && counts)
		return;
	const bool is_edit = *source.edit
			     && (is_link || at->event->body_case == TRAC__EVENT__BODY_IDENTIFIED);
	const bool is_replaced = !counts && to_undo
				 && to_undo->input->event->corrected->has_replacement;
	if (is_edit)
		write_format(text, "%s", source.edit);
	else
		say_event(v, p, at, text);
	const char *sentence = foreign(text_end(text));
	const char *who = is_ours ? source.worker : member_title(p->view, at->author);
	html(v, "<li%s><p><strong>%s</strong> <small>%s", counts ? "" : " class=\"undone\"",
	     sentence, is_edit ? ui_local_day(at->event->recorded_ms) : device_event_day(at));
	struct donor donor = { 0 };
	if (is_ours && event_is_donation(at->event))
		parties_find_donor(v->web->c->home, line, &donor, &(struct fault){ 0 });
	if (*donor.name || *donor.code)
		html(v, " · %s", foreign(parties_donor_label(&donor)));
	if (disk && disk->serial && p->life)
		html(v, " · <code>%s</code>", foreign(disk->serial));
	html(v, "%s%s", *who ? " · " : "", foreign(ui_worker(who)));
	if (*source.move)
		html(v, _(" · event moved: %s"), foreign(source.move));
	if (line->notes & NOTE_NOT_KEEPER)
		html(v, " · %s", _("not counted"));
	html(v, "%s%s</small></p>", counts ? "" : " · ",
	     counts        ? ""
	     : is_replaced ? _("corrected")
			   : _("undone"));
	/* A wipe that cites a report can only move to another device. */
	const bool is_wipe = at->event->body_case == TRAC__EVENT__BODY_DATA_ERASED;
	if (is_ours && counts && !is_edit
	    && (correction_can_edit(at->event) || (is_wipe && p->life && at->event->n_device)))
		html(v, "%s",
		     event_edit_link(p->form, line,
				     ui_text("%s<span class=\"unseen\">%s%s</span>", _("Correct"),
					     _(": "), sentence)));
	if (is_edit && counts && *source.action)
		undo_button(v, "act", source.action, undo_label(counts, sentence));
	else if (is_ours && to_undo && !is_replaced && !*source.edit)
		undo_button(v, "entries", bundle_reference(view_entry(p->view, to_undo), entry),
			    undo_label(counts, sentence));
	html(v, "</li>\n");
}

void device_write_history(struct visit *v, const struct device_page *p)
{
	const struct lives *all = &p->view->lives;
	const struct life_line *line = p->life ? p->life->line : all->other;
	const unsigned count = p->life ? p->life->line_count : all->other_count;
	struct fault ignored;
	struct private_db *db = private_open(v->web->c->home, PRIVATE_READ,
					     &ignored); /* for all events */
	ui_card_begin(v, _("History"), ui_link("quiet", "", "?proofs=1", _("Proofs")));
	html(v, "<ol class=\"timeline capitals\">\n");
	for (unsigned i = count; i-- > 0;) {
		const Trac__Event *e = line[i].input->event;
		const Trac__Medium *disk = brief_medium(e);
		const bool is_of_other_disk = !p->life && disk && disk->serial
					      && !form_disk_same(disk->serial, p->form->typed);
		if (e->body_case != TRAC__EVENT__BODY_CORRECTED && !is_of_other_disk
		    && !event_announces_lot(e))
			write_event(v, p, &line[i],
				    line_stands(&line[i])
					    ? &line[i]
					    : lines_find_correction(line, count, &line[i]));
	}
	html(v, "</ol>\n");
	ui_card_end(v);
	private_close(db);
}
