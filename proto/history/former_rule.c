/*
 * Replays a device's events as versions up to 1.4.0 read them: each event went to the disk that
 * fitted best. The result tells trac reassess which devices have lost "erased". Nothing else may
 * rely on it, because that rule makes false claims.
 */
#include <string.h>

#include "proto/history/looks.h"

#define FORMER_DISKS_MAX 16

struct former_disk {
	char number[TEXT_MAX + 1]; /* empty if unknown */
	struct looks looks;
	enum data_state data;
	bool is_inside, is_returned;
	bool is_obsolete; /* It was removed or destroyed before the device came back. */
};

struct former_device {
	unsigned count;
	struct former_disk disk[FORMER_DISKS_MAX];
	bool is_empty, lacks_disk, has_left;
};

/* Of several disks, the one was preferred that leaves the most data. */
static unsigned rank_by_data(enum data_state data, enum fact_kind kind)
{
	if (data == DATA_TO_ERASE)
		return kind == FACT_TAKEN || kind == FACT_SEEN ? 2 : 3;
	if (kind == FACT_TAKEN)
		return data == DATA_FAILED ? 1 : 3;
	return data == DATA_FAILED ? 2 + (kind == FACT_SEEN) : 1;
}

/* Returns how well the fact fits a disk, or 0 if it is about another one. */
static unsigned rank(const struct former_disk *d, const struct fact *f, bool has_number,
		     bool is_alone)
{
	const struct looks stated = looks_of(f, has_number);
	const bool is_numbered = *d->number, has_same_type = d->looks.type == stated.type;
	const bool is_wipe = f->kind != FACT_SEEN && f->kind != FACT_TAKEN;
	const bool has_failure = d->data == DATA_FAILED || (f->kind == FACT_FAILED && is_numbered);
	if (d->looks.last == f->event || (is_numbered && (has_number || !is_alone))
	    || (d->data == DATA_DESTROYED && f->kind == FACT_SEEN)
	    || !looks_agree(&d->looks, &stated))
		return 0;
	if (is_wipe && has_failure && !(is_numbered == has_number && has_same_type)
	    && !(d->looks.listed && is_alone))
		return 0;
	if (f->kind == FACT_TAKEN && has_number && !is_alone && !data_is_left(d->data))
		return 0;
	if (f->kind == FACT_SEEN && f->event->identified->n_medium > 1 && !data_is_left(d->data)
	    && (has_number || !d->looks.listed))
		return 0;
	return rank_by_data(d->data, f->kind) + (has_same_type ? 4 : 0);
}

static unsigned count_disks(const struct former_device *v, bool is_inside)
{
	unsigned count = 0;
	for (unsigned i = 0; i < v->count; i++)
		count += v->disk[i].is_inside == is_inside && !v->disk[i].is_obsolete;
	return count;
}

static struct former_disk *find_best(struct former_device *v, const struct fact *f, bool has_number,
				     bool is_inside)
{
	const bool is_alone = count_disks(v, is_inside) == 1;
	struct former_disk *best = NULL;
	unsigned most = 0;
	for (struct former_disk *d = v->disk; d < v->disk + v->count; d++) {
		if (d->is_inside == is_inside && !d->is_obsolete
		    && rank(d, f, has_number, is_alone) > most) {
			most = rank(d, f, has_number, is_alone);
			best = d;
		}
	}
	return best;
}

static struct former_disk *find_disk(struct former_device *v, const struct fact *f,
				     const char *number)
{
	for (unsigned i = 0; *number && i < v->count; i++) {
		if (!strcmp(v->disk[i].number, number))
			return &v->disk[i];
	}
	if (fact_is_fitting(f))
		return NULL;
	struct former_disk *inside = find_best(v, f, *number, true);
	if (inside || f->kind == FACT_SEEN || (f->kind == FACT_TAKEN && *number))
		return inside;
	return find_best(v, f, *number, false);
}

static void apply_fact(struct former_device *v, const struct fact *f, const struct life_line *line)
{
	char serial[TEXT_MAX + 1], wwn[TEXT_MAX + 1];
	const Trac__Medium part = { .serial = f->part ? f->part->serial : NULL };
	medium_name(line->input->same, f->medium ? f->medium : &part, serial, wwn);
	const char *number = *serial ? serial : wwn;
	struct former_disk *d = find_disk(v, f, number);
	if (!d && v->count == FORMER_DISKS_MAX)
		return;
	if (!d) {
		d = &v->disk[v->count++];
		d->data = f->kind == FACT_NEW ? DATA_ERASED : DATA_TO_ERASE;
	}
	if (fact_is_fitting(f) && !count_disks(v, true) && !v->is_empty
	    && !event_fills_empty_device(f->event))
		v->lacks_disk = true;
	if (f->kind == FACT_SEEN || (f->kind == FACT_TAKEN && !d->is_inside))
		v->lacks_disk = false;
	if (*number)
		memcpy(d->number, number, sizeof d->number);
	const struct looks stated = looks_of(f, *d->number);
	looks_merge(&d->looks, &stated);
	d->is_inside = f->kind != FACT_TAKEN;
	d->is_returned = event_returns_disk(f->event);
	d->is_obsolete = false;
	v->is_empty = !count_disks(v, true);
	if (f->kind == FACT_FAILED)
		d->data = DATA_FAILED;
	else if (f->kind == FACT_ERASED || f->kind == FACT_DESTROYED)
		d->data = disk_data(f->kind == FACT_ERASED ? DATA_ERASED : DATA_DESTROYED, line);
}

static void apply_line(struct former_device *v, const struct life_line *line)
{
	struct fact fact[FACTS_MAX];
	const unsigned count = event_facts(line->input->event, fact);
	for (const struct fact *f = fact; f < fact + count; f++) {
		if (f->kind == FACT_EMPTY) {
			for (unsigned i = 0; i < v->count; i++)
				v->disk[i].is_inside = false;
			v->is_empty = true;
			v->lacks_disk = false;
		} else if (fact_is_about_disk(f) && (f->kind != FACT_NEW || f->medium || f->part)) {
			apply_fact(v, f, line);
		}
	}
}

static void apply_return(struct former_device *v)
{
	v->is_empty = false;
	for (struct former_disk *d = v->disk; d < v->disk + v->count; d++) {
		d->is_obsolete = !d->is_inside || d->data == DATA_DESTROYED;
		if (!d->is_obsolete && d->data == DATA_ERASED)
			d->data = DATA_TO_ERASE;
	}
}

/* Both rules agree on what later happens to a numbered disk outside the device's own events. */
static enum data_state find_last_state(const struct parts *p, const struct former_disk *d)
{
	const struct part_life *part = *d->number ? parts_find(p, d->number) : NULL;
	if (!part || !part->stay_count)
		return d->data;
	const struct stay *last = &part->stay[part->stay_count - 1];
	const struct life_line *by = last->by ? last->by : part->failure.at;
	if (!by || by->input->event == d->looks.last)
		return d->data;
	const bool is_later = by->input->event->time_ms >= d->looks.last->time_ms;
	return is_later || d->data == DATA_TO_ERASE ? disk_data(last->data, by) : d->data;
}

static struct former_claims judge(const struct former_device *v, const struct parts *p)
{
	const bool is_known = (v->is_empty || count_disks(v, true)) && !v->lacks_disk;
	struct former_claims claims = { is_known, is_known };
	for (const struct former_disk *d = v->disk; d < v->disk + v->count; d++) {
		const enum data_state data = find_last_state(p, d);
		claims.holds_no_data &= data_is_gone(data) || !d->is_inside;
		claims.is_donor_data_gone &= data_is_gone(data)
					     || (d->is_returned && data != DATA_FAILED);
	}
	return claims;
}

struct former_claims history_former_claims(const struct parts *p, const struct life *l,
					   unsigned cycle)
{
	struct former_device v = { 0 };
	bool was_gone = false;
	for (const struct life_line *line = l->line;
	     line < l->line + l->line_count && line->cycle <= cycle; line++) {
		const Trac__Event *e = line->input->event;
		const enum movement movement = kind_movement(kind_by_tag(e->body_case));
		if (!line_counts(line))
			continue;
		/* Only a later version can have recorded a citation. */
		if (medium_cites_entry(event_medium(e)))
			return (struct former_claims){ 0 };
		const bool is_unused = e->body_case == TRAC__EVENT__BODY_RETURNED
				       && e->returned->reason
						  == TRAC__RETURN_REASON__DELIVERY_ERROR;
		if (v.has_left && movement == MOVEMENT_ARRIVAL && !is_unused) {
			was_gone |= line[-1].cycle == cycle && judge(&v, p).is_donor_data_gone;
			apply_return(&v);
		}
		if (movement == MOVEMENT_ARRIVAL || movement == MOVEMENT_DEPARTURE)
			v.has_left = movement == MOVEMENT_DEPARTURE
				     && e->body_case != TRAC__EVENT__BODY_TRANSFER_SENT;
		apply_line(&v, line);
	}
	struct former_claims claims = judge(&v, p);
	claims.is_donor_data_gone |= was_gone;
	return claims;
}
