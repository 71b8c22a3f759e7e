/*
 * Devices that came under another serial than they were announced: the certificate concludes that
 * from their inventory numbers, or from serials that look alike. A person who is there is asked
 * before it is made, and what he says is recorded.
 */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/workshop/certificate/proof_work.h"
#include "proto/input/value.h"

/* trac lot --donor shows all. */
#define PAIRS_TOLD 10
/* How long events that were just recorded wait for the signature of this node: mostly a second. */
#define SIGNED_TRIES 50
#define SIGNED_PAUSE_US 200000

bool certificate_assumes_pair(const struct donation *p, const struct donor_device *d)
{
	return d->listed_life && d->listed_life != &p->lives->life[d->life];
}

/* Its serial, else what names it best. */
static const struct ident *ident_of_life(const struct life *l, const struct ident *serial)
{
	const int best = life_ident(l);
	return serial ? serial : best >= 0 ? &l->ident[best] : NULL;
}

/* 1: they are one; 0: they are two; -1: nobody knows, or the person leaves; then *f says so. */
static int ask_pair(struct proof_work *w, const struct donor_device *d, struct fault *f)
{
	char ask[400], answer[ANSWER_MAX];
	const char *number[NUMBERS_MAX];
	const struct donation *p = &w->proof;
	const bool has_number = proof_numbers(d, d->listed_life, number) > 0;
	struct question q = {
		.ask = ask,
		.help = _("The donor's list may contain a mistyped serial number, so check the "
			  "device. If you answer yes, the certificate states that the device "
			  "arrived under another serial number. If you answer no, it lists one "
			  "device as not arrived and the other as not announced. If you only press "
			  "Enter, the question stays open, and the certificate notes that both "
			  "serial numbers may belong to the same device."),
	};
	snprintf(ask, sizeof ask, has_number
		 ? _("The device %s arrived. The donor listed %s (%s), which did not arrive. Are "
		     "they the same device? Type yes or no (Enter: decide later): ")
		 : _("The device %s arrived, but the device %s%s on the donor's list did not. Are "
		     "they the same device? Type yes or no (Enter: decide later): "),
		 safe(proof_name(p, d)), safe(proof_listed(p, d)),
		 has_number ? safe(number[0]) : "");
	for (;;) {
		bool yes = false;
		f->code = FAULT_NONE;
		/* the end of the input leaves it open, too */
		if (observer_ask(&q, answer, f) < 0) {
			f->code = q.is_at_end ? FAULT_NONE : f->code;
			return -1;
		}
		if (!*answer || answer_is_unknown(answer))
			return -1;
		if (value_yes("", answer, &yes, f) == 0)
			return yes;
		observer_refuse_answer(f);
	}
}

/* Asks again until this node has signed what was recorded: else the donor could not verify it. */
static int look_again(struct proof_work *w, struct fault *f)
{
	const unsigned pending = w->query.view.pending;
	int rc = 0;
	for (unsigned i = 0; i < SIGNED_TRIES; i++) {
		if (i)
			usleep(SIGNED_PAUSE_US);
		donor_clear(&w->proof);
		query_clear(&w->query);
		rc = proof_look_up(w, f);
		if (rc < 0 || w->query.view.pending <= pending)
			break;
	}
	return rc;
}

int proof_ask_pairs(struct proof_work *w, struct fault *f)
{
	const struct donation *p = &w->proof;
	unsigned asked = 0, said = 0;
	if (!observer_can_ask())
		return 0;
	struct batch *b = NULL;
	int rc = 0;
	for (unsigned i = 0; i < p->count && rc == 0 && asked < PAIRS_TOLD; i++) {
		const struct donor_device *d = &p->device[i];
		if (!certificate_assumes_pair(p, d))
			continue;
		asked++;
		const int one = ask_pair(w, d, f);
		rc = one < 0 && f->code != FAULT_NONE ? -1 : 0;
		if (one < 0)
			continue;
		if (!b) {
			b = calloc(1, sizeof *b);
			rc = batch_open(b, w->home, f);
		}
		if (rc == 0)
			rc = same_add(b, ident_of_life(d->listed_life, d->listed_serial),
				      ident_of_life(&p->lives->life[d->life], d->serial), one, f);
		said++;
	}
	/* what was answered before somebody left is not lost */
	struct fault later;
	if (b && said && batch_send(b, &later) < 0 && rc == 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	if (b)
		batch_close(b);
	free(b);
	return rc == 0 && said ? look_again(w, f) : rc;
}
