/*
 * The disks of a cycle, and the rules about their erasure. The history has decided what became of
 * the data on each disk.
 */
#include <stdio.h>

#include "proto/event/fact.h"
#include "proto/verdict/internal.h"

/* At most this many erasures are evaluated in one cycle. No real device has more. */
#define ERASURES_MAX 512

/* --- the disks of a cycle --- */

const char *medium_title(const struct medium_fact *m, bool fr)
{
	if (m->said)
		return m->said;
	return fr ? "(sans numéro)" : "(without serial)";
}

void medium_say_unwiped(struct verdict *v, const struct medium_fact *m)
{
	v->truth = UNDETERMINED;
	/* No event of the device can settle a disk that was removed. */
	v->lacks = m->gone ? 0 : VERDICT_LACKS(TRAC__EVENT__BODY_DATA_ERASED);
	verdict_reason(v, false,
		       m->used ? "no erasure of disk %s is recorded since it came back"
			       : "no erasure of disk %s is recorded",
		       medium_title(m, false));
	verdict_reason(v, true,
		       m->used ? "aucun effacement du disque %s n'est enregistré depuis son retour"
			       : "aucun effacement du disque %s n'est enregistré",
		       medium_title(m, true));
}

void media_say_unknown(struct verdict *v, Trac__DeviceType type)
{
	if (type_is_phone(type))
		verdict_say(v, UNDETERMINED, "its erasure is not recorded",
			    "aucun effacement n'est enregistré");
	else
		verdict_say(v, UNDETERMINED, "its disk is not recorded",
			    "son disque n'est pas enregistré");
	/* A wipe also names the disk. */
	v->lacks = VERDICT_LACKS(TRAC__EVENT__BODY_DATA_ERASED);
}

enum data_state medium_data(const struct medium_fact *m)
{
	const enum data_state data = disk_data(m->disk->data, m->disk->by);
	const bool is_with_donor = m->gone && event_returns_disk(m->gone->event);
	return m->fresh || (is_with_donor && data_is_left(data)) ? DATA_NO_MEDIUM : data;
}

static struct medium_fact describe(const struct life *l, const struct passage_disk *d,
				   const struct life_input *left_at)
{
	const Trac__Event *by = d->by ? d->by->input->event : NULL;
	const Trac__Event *gone = d->gone ? d->gone->event : NULL;
	struct medium_fact m = {
		.life = l,
		.disk = d,
		.said = d->said,
		.type = d->type,
		.used = d->used,
		.seen = d->seen,
		.gone = d->gone,
		.left_at = left_at,
		.fresh = d->data == DATA_ERASED && !by,
	};
	m.outdated = d->outdated ? d->outdated->input : NULL;
	if (gone && gone->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED)
		m.destination = gone->medium_removed->destination;
	if (by && medium_data(&m) == DATA_FAILED) {
		m.failed_at = d->by->input;
	} else if (by && medium_data(&m) != DATA_NO_MEDIUM) {
		m.wiped_at = d->by->input;
		m.doubts = d->by->doubts;
		m.wipe = d->wipes.level;
		m.verified = !event_is_unverified(by);
	}
	return m;
}

/* The next user is not concerned with a removed disk. The donor is not concerned with the data on a
 * disk that the workshop has fitted. */
static bool concerns_reader(const struct judged *j, const struct passage *p,
			    const struct passage_disk *d)
{
	if (j->has_all_disks)
		return true;
	if (!j->for_donor)
		return !d->gone || (j->as_handed_over ? d->handed_at : d->left_at);
	return !d->is_fitted || data_is_gone(disk_data(d->data, d->by)) || d->left_at
	       || d->handed_at || (p->is_known && !j->life->original_disks);
}

/* Adds the disks of a passage. Of an earlier passage, only the disks that were removed or left with
 * data are added. */
static void add_disks(const struct judged *j, const struct passage *p, bool is_earlier,
		      struct media_facts *out)
{
	const struct parts *parts = j->parts;
	out->overflow |= p->overflow;
	for (uint32_t at = p->first_disk; at != NO_DISK; at = parts->disk[at].next) {
		const struct passage_disk *d = &parts->disk[at];
		const struct life_input *left_at = j->as_handed_over ? d->handed_at : d->left_at;
		unsigned i = 0;
		if ((j->as_handed_over && is_earlier) || !concerns_reader(j, p, d))
			continue;
		while (i < out->count && out->item[i].disk->item != d->item)
			i++;
		if (i < out->count && left_at)
			out->item[i].left_at = left_at;
		if (i < out->count || (is_earlier && !d->gone && !left_at))
			continue;
		if (out->count == DEVICE_DISKS_MAX)
			out->overflow = true;
		else
			out->item[out->count++] = describe(j->life, d, left_at);
	}
}

/* Returns the passage before this one in the same cycle, or NULL. */
static const struct passage *earlier(const struct parts *parts, const struct passage *p)
{
	const struct passage *before = p->previous == NO_PASSAGE ? NULL
								 : &parts->passage[p->previous];
	return before && before->cycle == p->cycle ? before : NULL;
}

static void read_passages(const struct judged *j, const struct passage *last,
			  struct media_facts *out)
{
	out->count = 0;
	out->overflow = false;
	out->none_at = last ? last->none_at : NULL;
	out->until = NULL;
	for (const struct passage *p = last; p; p = earlier(j->parts, p))
		add_disks(j, p, p != last, out);
	out->is_incomplete = !last || !last->is_known || out->overflow;
}

enum data_state media_data(const struct media_facts *f)
{
	enum data_state worst = f->is_incomplete ? DATA_UNKNOWN : DATA_NO_MEDIUM;
	for (unsigned i = 0; i < f->count; i++)
		worst = data_worse(worst, medium_data(&f->item[i]));
	return worst;
}

static bool is_in_later_passage(const struct parts *parts, const struct passage *last,
				const struct passage_disk *d)
{
	for (const struct passage *p = last; earlier(parts, p); p = earlier(parts, p)) {
		for (uint32_t at = p->first_disk; at != NO_DISK; at = parts->disk[at].next) {
			if (parts->disk[at].item == d->item)
				return true;
		}
	}
	return false;
}

/* Returns true if the device has ended its first passage without data, except on the disks that
 * were removed and have stayed out of it. */
static bool has_left_clean(const struct parts *parts, const struct passage *last,
			   const struct media_facts *first)
{
	for (const struct medium_fact *m = first->item; m < first->item + first->count; m++) {
		if (!data_is_gone(medium_data(m))
		    && (!m->gone || m->left_at || is_in_later_passage(parts, last, m->disk)))
			return false;
		/* The departure was not recorded, and the wipe has followed the return. */
		if (!m->gone && !m->left_at && m->wiped_at
		    && order_compare(m->wiped_at, first->until) > 0)
			return false;
	}
	return !first->is_incomplete;
}

void media_find(const struct judged *j, struct media_facts *out)
{
	const bool is_now = j->as_now && j->cycle + 1 == j->life->cycle_count;
	const uint32_t at = j->hand_over ? j->hand_over->passage
			    : is_now     ? j->life->passage
					 : judged_cycle(j)->passage;
	const struct passage *last = at == NO_PASSAGE ? NULL : &j->parts->passage[at];
	const struct passage *first = last;
	while (first && earlier(j->parts, first))
		first = earlier(j->parts, first);
	/* If the device was clean when it first left, its later data are not the donor's. */
	if (j->for_donor && first && first->until) {
		read_passages(j, first, out);
		out->until = first->until;
		if (has_left_clean(j->parts, last, out))
			return;
	}
	read_passages(j, last, out);
}

enum data_state donor_data(const struct parts *p, const struct life *l, unsigned cycle)
{
	const struct judged j = { .parts = p, .life = l, .cycle = cycle, .for_donor = true };
	struct media_facts f;
	if (cycle >= l->cycle_count)
		return DATA_UNKNOWN;
	media_find(&j, &f);
	return media_data(&f);
}

/* --- the level that the donor requires --- */

static struct wipe_requirement find_requirement(const struct medium_fact *m, Trac__Sensitivity s,
						Trac__MediumType type)
{
	return wipe_required(s, type, event_day((m->wiped_at ? m->wiped_at : m->seen)->event));
}

bool medium_is_short(const struct medium_fact *m, Trac__Sensitivity s)
{
	return m->wiped_at && m->wipe != WIPE_DESTROYED
	       && !wipes_are_enough(m->disk->wipes, find_requirement(m, s, m->type));
}

static void say_medium(struct verdict *v, enum truth t, const struct medium_fact *m, const char *en,
		       const char *fr)
{
	v->truth = t;
	verdict_reason(v, false, en, medium_title(m, false));
	verdict_reason(v, true, fr, medium_title(m, true));
}

void medium_say_weak(struct verdict *v, const struct medium_fact *m, Trac__Sensitivity s)
{
	const enum wipe required = find_requirement(m, s, m->type).level;
	const bool may_be_hard_disk = !medium_is_flash(m->type) && !life_is_phone(m->life);
	const char *en = "was wiped without the required verification";
	const char *fr = "a été effacé sans la vérification exigée";
	if (required == WIPE_DESTROYED) {
		en = "was wiped, but must be destroyed";
		fr = "a été effacé, mais doit être détruit";
	} else if (may_be_hard_disk
		   && wipes_are_enough(m->disk->wipes,
				       find_requirement(m, s, TRAC__MEDIUM_TYPE__HDD))) {
		en = "is not recorded as a hard disk, and flash memory requires a purge";
		fr = "n'est pas enregistré comme disque dur, et la mémoire flash demande un "
		     "effacement approfondi";
	} else if (m->wipe < required) {
		en = "had only a basic wipe, but a purge is required";
		fr = "n'a reçu qu'un effacement simple, au lieu d'un effacement approfondi";
	}
	v->truth = FALSE_;
	verdict_reason(v, false, "%s%s %s", m->said ? "disk " : "its storage",
		       m->said ? m->said : "", en);
	verdict_reason(v, true, "%s%s %s", m->said ? "le disque " : "son stockage",
		       m->said ? m->said : "", fr);
}

/* is_listed: the donor has announced the device under another number, which its history lacks. */
static void judge_medium(const struct medium_fact *m, Trac__Sensitivity s, bool is_listed,
			 struct verdict *v)
{
	const char *source = find_requirement(m, s, m->type).source;
	verdict_cite(v, m->wiped_at ? m->wiped_at : m->seen);
	if (source)
		v->source = source;
	if (medium_data(m) == DATA_WEAK) {
		medium_say_weak(v, m, m->disk->sensitivity);
	} else if (is_listed && medium_is_short(m, s)) {
		medium_say_weak(v, m, s);
	} else if (m->left_at) {
		say_medium(v, FALSE_, m, "disk %s left without a recorded wipe",
			   "le disque %s est parti sans effacement enregistré");
		verdict_cite(v, m->left_at);
	} else if (m->failed_at) {
		say_medium(v, FALSE_, m, "the last erasure of disk %s failed or was partial",
			   "le dernier effacement du disque %s a échoué ou est partiel");
		verdict_cite(v, m->failed_at);
	} else if (data_is_left(medium_data(m))) {
		medium_say_unwiped(v, m);
	}
}

/* Destruction satisfies every requirement. */
static bool all_destroyed(const struct media_facts *f)
{
	for (unsigned i = 0; i < f->count; i++) {
		if (f->item[i].wipe != WIPE_DESTROYED)
			return false;
	}
	return !f->overflow;
}

static void judge_media(const struct media_facts *f, Trac__Sensitivity s, bool is_listed,
			struct verdict *v)
{
	v->truth = TRUE_;
	for (unsigned i = 0; i < f->count; i++) {
		struct verdict part = { .truth = TRUE_, .source = v->source };
		judge_medium(&f->item[i], s, is_listed, &part);
		v->source = part.source;
		verdict_and(v, &part);
	}
}

static void say_enough(struct verdict *v, const struct origin *o, const struct media_facts *f)
{
	unsigned erased = 0; /* A disk that went back to the donor may have no wipe. */
	for (unsigned i = 0; i < f->count; i++)
		erased += f->item[i].wipe != WIPE_NONE;
	if (!o->sensitivity_at && !all_destroyed(f)) {
		verdict_say(v, UNDETERMINED,
			    "erased (media: %u), but the sensitivity of its data "
			    "is not recorded",
			    "effacé (supports : %u), mais la sensibilité de ses "
			    "données n'est pas indiquée",
			    erased);
		return;
	}
	const ProtobufCEnumDescriptor *words = &trac__sensitivity__descriptor;
	const char *en = word_label(words, (int)o->sensitivity, false);
	const char *fr = word_label(words, (int)o->sensitivity, true);
	v->truth = TRUE_;
	verdict_reason(v, false, "every erased disk (%u) reached the level required for \"%s\"",
		       erased, en ? en : "any donor");
	verdict_reason(v, true, "chaque disque effacé (%u) a atteint ce que demande « %s »", erased,
		       fr ? fr : "tout donateur");
	verdict_cite(v, o->sensitivity_at);
}

void judge_donor_erasure(const struct judged *j, struct verdict *v)
{
	struct origin o;
	struct media_facts f;
	struct judged donor = *j;
	donor.for_donor = true;
	origin_find(j, &o);
	media_find(&donor, &f);
	/* Classified media may be refused at intake and returned complete. */
	if (cycle_is_sent_back(j->life, j->cycle)
	    && o.sensitivity >= TRAC__SENSITIVITY__RESTRICTED) {
		verdict_say(v, TRUE_,
			    "it was refused at intake, as the sensitivity of its data "
			    "requires",
			    "il a été refusé à l'entrée, comme ses données le demandent");
		verdict_cite_line(v, j, judged_cycle(j)->ended_at);
		return;
	}
	if (f.count == 0 && f.none_at) {
		verdict_say(v, TRUE_, "it has no storage medium", "il n'a pas de support");
		verdict_cite(v, f.none_at);
		return;
	}
	if (f.count == 0 || f.overflow) {
		media_say_unknown(v, j->life->type);
		return;
	}
	judge_media(&f, o.sensitivity, j->listed != NULL, v);
	if (v->truth == TRUE_ && f.is_incomplete)
		media_say_unknown(v, j->life->type);
	else if (v->truth == TRUE_)
		say_enough(v, &o, &f);
	else if (v->truth == FALSE_)
		verdict_cite(v, o.sensitivity_at);
}

/* --- credibility --- */

static void say_doubts(struct verdict *v, unsigned bits, bool fr)
{
	char text[VERDICT_REASON_MAX] = "";
	size_t used = 0;
	for (unsigned i = 0; i < DOUBTS && used < sizeof text; i++) {
		if (bits & 1u << i)
			used += (size_t)snprintf(text + used, sizeof text - used, "%s%s",
						 used ? ", " : "",
						 doubt_label((enum doubt)(1u << i), fr));
	}
	verdict_reason(v, fr, fr ? "effacement douteux : %s" : "doubtful erasure: %s", text);
}

static void say_plausible(struct verdict *v, unsigned judged, unsigned unverified)
{
	if (unverified)
		verdict_say(v, TRUE_, "nothing contradicts its erasures (%u), not verified: %u",
			    "rien ne contredit ses effacements (%u), non vérifiés : %u", judged,
			    unverified);
	else
		verdict_say(v, TRUE_, "nothing contradicts its erasures (%u)",
			    "rien ne contredit ses effacements (%u)", judged);
}

static bool is_recorded_as_success(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED)
		return e->data_erased->result == TRAC__OUTCOME__SUCCESS;
	return e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED
	       && e->medium_destroyed->result == TRAC__OUTCOME__SUCCESS;
}

void judge_plausible(const struct judged *j, struct verdict *v)
{
	struct verdict good = *v, bad = *v;
	unsigned all = 0, judged = 0, unverified = 0;
	for (unsigned i = line_next(j, 0); i < j->life->line_count && judged < ERASURES_MAX;
	     i = line_next(j, i + 1)) {
		const struct life_line *line = &j->life->line[i];
		if (!is_recorded_as_success(line->input->event))
			continue;
		unsigned bits = line->doubts;
		verdict_cite(bits ? &bad : &good, line->input);
		all |= bits;
		judged++;
		unverified += event_is_unverified(line->input->event);
	}
	*v = all ? bad : good;
	if (judged == 0)
		verdict_say(v, NOT_APPLICABLE, "no erasure is recorded as successful",
			    "aucun effacement n'est dit réussi");
	else if (all == 0)
		say_plausible(v, judged, unverified);
	if (all == 0)
		return;
	v->truth = FALSE_;
	say_doubts(v, all, false);
	say_doubts(v, all, true);
}

/* --- erasures that no longer count --- */

static bool is_success(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED)
		return e->medium_destroyed->result == TRAC__OUTCOME__SUCCESS;
	return e->body_case == TRAC__EVENT__BODY_DATA_ERASED && erasure_succeeded(e->data_erased);
}

/* Earlier versions assumed that such a disk was new, or ignored it if it had no description. */
static bool has_unknown_origin(const struct medium_fact *m)
{
	const Trac__Event *e = m->seen->event;
	const bool is_installed = e->body_case == TRAC__EVENT__BODY_UPGRADED
				  || e->body_case == TRAC__EVENT__BODY_REPAIRED;
	return is_installed && !m->fresh && (!event_part_origin(e) || !m->said);
}

static int64_t later(int64_t ms, const struct life_input *at)
{
	return at && at->event->recorded_ms > ms ? at->event->recorded_ms : ms;
}

/* Returns when the last good news was recorded; 0 if there is none. */
static int64_t last_good_news(const struct judged *j, const struct media_facts *f)
{
	int64_t ms = 0;
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		if (is_success(j->life->line[i].input->event)
		    && !(j->life->line[i].notes & NOTE_AMBIGUOUS))
			ms = later(ms, j->life->line[i].input);
	}
	for (const struct medium_fact *m = f->item; m < f->item + f->count; m++) {
		ms = later(later(ms, m->wiped_at), m->outdated);
		if (has_unknown_origin(m))
			ms = later(ms, m->seen);
	}
	return ms;
}

static bool has_success_at(const struct judged *j, int64_t time_ms)
{
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		const Trac__Event *e = j->life->line[i].input->event;
		if (e->time_ms == time_ms && is_success(e))
			return true;
	}
	return false;
}

/* Evaluates a disk that holds data. Returns LOST_NOTHING if that was known before the good news. */
static enum lost_erasure cause_of(const struct judged *j, const struct medium_fact *m,
				  int64_t good_ms)
{
	if (m->failed_at) {
		const Trac__Event *e = m->failed_at->event;
		return e->recorded_ms > good_ms || has_success_at(j, e->time_ms) ? LOST_FAILED
										 : LOST_NOTHING;
	}
	if (medium_data(m) == DATA_WEAK)
		return LOST_BELOW_LEVEL;
	if (m->outdated) {
		/* The wipe for an earlier donor never counted for a device that was given back. */
		const struct life_line *wipe = life_line_of(j->life, m->outdated);
		return wipe && wipe->cycle < j->cycle ? LOST_NOTHING : LOST_BEFORE_ARRIVAL;
	}
	if (has_unknown_origin(m))
		return LOST_ORIGIN_UNKNOWN;
	return m->seen->event->recorded_ms > good_ms ? LOST_OTHER_DISK : LOST_NOTHING;
}

static bool is_seen_again(const struct judged *j)
{
	const struct life *l = j->life;
	return j->cycle + 1 == l->cycle_count && l->state == STATE_DISTRIBUTED
	       && l->came_back_at >= 0 && l->handed_back_at < 0 && data_is_left(l->data);
}

/* Returns true if another member has recorded a wipe, a destruction or a removal in this cycle, or
 * disputes the cycle. Earlier versions counted such events for every member. */
static bool has_strangers_news(const struct judged *j)
{
	struct fact fact[FACTS_MAX];
	for (unsigned i = 0; i < j->life->line_count; i++) {
		const struct life_line *line = &j->life->line[i];
		if (line->cycle == j->cycle && line->notes & NOTE_NOT_KEEPER
		    && event_facts(line->input->event, fact) && fact->kind >= FACT_ERASED)
			return true;
	}
	return j->life->cycle[j->cycle].is_disputed;
}

/* The same for the events that name only a disk, or another device. */
static bool has_ignored_wipe(const struct parts *p, const struct media_facts *f)
{
	for (const struct medium_fact *m = f->item; m < f->item + f->count; m++) {
		const struct part_life *part = m->said ? parts_find(p, m->said) : NULL;
		if (part && part->has_strangers_wipe && data_is_left(medium_data(m)))
			return true;
	}
	return false;
}

enum lost_erasure cycle_lost_erasure(const struct lives *l, const struct parts *p, unsigned life,
				     unsigned cycle)
{
	const struct judged j = { .lives = l,
				  .parts = p,
				  .life = &l->life[life],
				  .cycle = cycle,
				  .for_donor = true,
				  .has_all_disks = true };
	struct media_facts f;
	media_find(&j, &f);
	if (!data_is_gone(media_data(&f)) && (has_strangers_news(&j) || has_ignored_wipe(p, &f)))
		return LOST_NOT_KEEPER;
	const int64_t good_ms = last_good_news(&j, &f);
	if (!good_ms)
		return LOST_NOTHING;
	enum lost_erasure worst = f.is_incomplete     ? LOST_DISK_MOVED
				  : is_seen_again(&j) ? LOST_SEEN_AGAIN
						      : LOST_NOTHING;
	for (const struct medium_fact *m = f.item; m < f.item + f.count; m++) {
		if (data_is_gone(medium_data(m)))
			continue;
		const enum lost_erasure cause = m->doubts ? LOST_NOTHING : cause_of(&j, m, good_ms);
		/* One disk that was known to hold data is enough: the device never counted. */
		if (cause == LOST_NOTHING)
			return LOST_NOTHING;
		worst = cause > worst ? cause : worst;
	}
	return worst;
}
