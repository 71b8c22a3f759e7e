/*
 * The donor's minimum erasure, which depends on the sensitivity of the data, and the credibility of
 * the erasures in a cycle.
 */
#include <stdio.h>
#include <string.h>

#include "proto/device/doubt.h"
#include "proto/device/here.h"
#include "proto/event/law.h"
#include "proto/verdict/verdict_judge.h"

/* Largest number of erasures judged in one cycle. No real device has more. */
#define ERASURES_MAX 512

/* The erasure required for one medium. */
struct asked {
	enum wipe level;
	bool verified;
	const char *source;
};

/* The required erasure. Data of unknown sensitivity need the minimum. A medium of unknown type is
 * treated as flash memory. */
static struct asked asked_of(Trac__Sensitivity s, bool disk, int day)
{
	static const struct parameters {
		const char *level, *verified;
	} standard = { "erasure_standard", "verified_standard" },
	  on_disk = { "erasure_personal_data_disk", "verified_personal_data_disk" },
	  on_flash = { "erasure_personal_data_flash", "verified_personal_data_flash" },
	  restricted = { "erasure_restricted", "verified_restricted" },
	  classified = { "erasure_classified", "verified_classified" };
	const struct parameters *what = &standard;
	struct asked a = { WIPE_CLEAR, false, NULL };
	if (s == TRAC__SENSITIVITY__PERSONAL_DATA)
		what = disk ? &on_disk : &on_flash;
	if (s == TRAC__SENSITIVITY__RESTRICTED)
		what = &restricted;
	if (s > TRAC__SENSITIVITY__RESTRICTED)
		what = &classified;
	int64_t level = law_value(what->level, day, &a.source);
	if (level > 0)
		a.level = (enum wipe)level;
	a.verified = law_value(what->verified, day, NULL) > 0;
	return a;
}

static const char *level_word(enum wipe w, bool fr)
{
	static const char *const en[] = { "not erased", "clear", "purge", "destruction" };
	static const char *const french[] = { "non effacé", "clear", "purge", "destruction" };
	return fr ? french[w] : en[w];
}

static bool is_enough(const struct medium_fact *m, const struct asked *a)
{
	if (m->gone && m->destination == TRAC__MEDIUM_DESTINATION__BACK_TO_DONOR)
		return true;
	if (m->fresh && m->wipe == WIPE_NONE)
		return true;
	return m->wipe >= a->level && (m->verified || !a->verified);
}

/* A disk whose type nobody said is judged as a magnetic one, which asks for the least. */
static struct asked least_of(const struct medium_fact *m, Trac__Sensitivity s)
{
	const struct life_input *at = m->wiped_at ? m->wiped_at : m->seen;
	return asked_of(s, !medium_is_flash(m->type), event_day(at->event));
}

bool medium_is_short(const struct medium_fact *m, Trac__Sensitivity s)
{
	const struct asked a = least_of(m, s);
	return m->wipe != WIPE_NONE && !m->failed_at && !is_enough(m, &a);
}

static void say_medium(struct verdict *v, enum truth t, const struct medium_fact *m,
		       const char *en, const char *fr)
{
	v->truth = t;
	verdict_reason(v, false, en, medium_title(m, false));
	verdict_reason(v, true, fr, medium_title(m, true));
}

static void say_short(struct verdict *v, const struct medium_fact *m, const struct asked *a)
{
	bool unverified = m->wipe >= a->level;
	v->truth = FALSE_;
	verdict_reason(v, false, "disk %s reached %s%s, but %s%s is required",
		       medium_title(m, false),
		       level_word(m->wipe, false), unverified ? " not verified" : "",
		       level_word(a->level, false), a->verified ? " verified" : "");
	verdict_reason(v, true, "le disque %s a atteint %s%s, il faut %s%s",
		       medium_title(m, true), level_word(m->wipe, true),
		       unverified ? " non vérifié" : "", level_word(a->level, true),
		       a->verified ? " vérifié" : "");
}

static void judge_medium(const struct medium_fact *m, Trac__Sensitivity s, struct verdict *v)
{
	const struct life_input *at = m->wiped_at ? m->wiped_at : m->seen;
	int day = event_day(at->event);
	struct asked strict = asked_of(s, m->type == TRAC__MEDIUM_TYPE__HDD, day);
	struct asked mild = least_of(m, s);
	verdict_cite(v, at);
	if (strict.source)
		v->source = strict.source;
	if (m->left_at) {
		say_medium(v, FALSE_, m, "disk %s left without being erased",
			   "le disque %s est parti non effacé");
		verdict_cite(v, m->left_at);
	} else if (m->failed_at) {
		say_medium(v, FALSE_, m, "the last erasure of disk %s failed or was partial",
			   "le dernier effacement du disque %s a échoué ou est partiel");
		verdict_cite(v, m->failed_at);
	} else if (!medium_is_clean(m)) {
		medium_say_unwiped(v, m);
	} else if (!is_enough(m, &mild)) {
		say_short(v, m, &mild);
	} else if (!is_enough(m, &strict)) {
		say_medium(v, UNDETERMINED, m, "the type of disk %s is not recorded, and flash "
			   "memory requires a purge",
			   "le type du disque %s n'est pas dit : la mémoire flash "
			   "demande une purge");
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

static void judge_media(const struct media_facts *f, Trac__Sensitivity s, struct verdict *v)
{
	v->truth = TRUE_;
	for (unsigned i = 0; i < f->count; i++) {
		struct verdict part = { .truth = TRUE_, .source = v->source };
		judge_medium(&f->item[i], s, &part);
		v->source = part.source;
		verdict_and(v, &part);
	}
}

static void say_enough(struct verdict *v, const struct origin *o, const struct media_facts *f)
{
	if (!o->sensitivity_at && !all_destroyed(f)) {
		verdict_say(v, UNDETERMINED, "erased (media: %u), but the sensitivity of its data "
			    "is not recorded", "effacé (supports : %u), mais la sensibilité de ses "
			    "données n'est pas indiquée", f->count);
		return;
	}
	const ProtobufCEnumDescriptor *words = &trac__sensitivity__descriptor;
	const char *en = word_label(words, (int)o->sensitivity, false);
	const char *fr = word_label(words, (int)o->sensitivity, true);
	v->truth = TRUE_;
	verdict_reason(v, false, "all media (%u) reached the level required for \"%s\"", f->count,
		       en ? en : "any donor");
	verdict_reason(v, true, "tous les supports (%u) ont atteint ce que demande « %s »", f->count,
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
		verdict_say(v, TRUE_, "it was refused at intake, as the sensitivity of its data "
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
	judge_media(&f, o.sensitivity, v);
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

static bool is_wipe(const Trac__Event *e)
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
		if (!is_wipe(line->input->event))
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
