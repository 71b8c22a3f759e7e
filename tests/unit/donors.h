/* The devices of a donor for the tests of proofs: a workshop records, and a proof collects them.
 * The functions stand here, since tests without the code of trac could not link them. */
#ifndef TRAC_TESTS_DONORS_H
#define TRAC_TESTS_DONORS_H

#include "cli/workshop/certificate/proof.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/events.h"
#include "tests/unit/logs.h"

#define SIRET "21310555400017"

struct world {
	struct test_network network;
	struct test_member a;
	struct query looked;
	unsigned number;
};

static inline void start(struct world *w)
{
	memset(w, 0, sizeof *w);
	test_network_init(&w->network, "fne.example", 1);
	test_network_admit(&w->network, &w->a, "alpha", TRAC__ROLE__WORKSHOP, 2);
}

static inline void stop(struct world *w)
{
	query_clear(&w->looked);
	test_member_clear(&w->a);
	test_network_clear(&w->network);
}

static inline void record(struct world *w, const char *kind, const char *pairs)
{
	struct buffer b;
	buffer_init(&b, ENTRY_SIZE_MAX);
	event_build(&b, kind, pairs, ++w->number);
	ram_log_append(&w->a.log, b.data, b.used);
	w->a.signed_size = ram_log_size(&w->a.log);
	buffer_clear(&b);
}

/* Makes a bundle of the events and opens it, like a reader of the proof. */
static inline void look(struct world *w)
{
	struct test_member *members[] = { &w->a };
	struct buffer bundle;
	struct fault f;
	buffer_init(&bundle, BUNDLE_BYTES_MAX);
	test_bundle(&w->network, members, 1, &bundle);
	query_clear(&w->looked);
	const uint8_t *key = signer_verifier(w->network.signer)->key;
	if (query_read(&w->looked, SPAN(bundle), key, &(struct query_request){ 0 }, &f) < 0)
		fail_msg("%s", f.text);
	buffer_clear(&bundle);
}

static inline void collect(struct world *w, const char *donor, unsigned year,
			   struct donation *out)
{
	const struct donor_choice choice = { .donor = donor, .year = year };
	struct fault f;
	assert_int_equal(proof_collect(&w->looked, &choice, out, &f), 0);
}

#define FROM " maker=HP origin=external donor_type=local_authority device_type=laptop "

#define TIMES " date=2025-01-04T09:00:00+01:00"
#define ERASED(serial, disk, result) "serial=" serial " maker=HP medium.serial=" disk \
	" medium.type=hdd level=clear technique=overwrite tool=nwipe verification=full" \
	" result=" result TIMES
#define GIVEN(serial, mode) "serial=" serial " maker=HP mode=" mode " recipient_type=final_user" \
	" public=low_income department=31 date=2025-02-04T09:00:00+01:00"

static inline void receive(struct world *w, const char *serial, const char *disk)
{
	char pairs[300];
	snprintf(pairs, sizeof pairs, "serial=%s" FROM "donor=" SIRET " lot=L-1 "
		 "date=2025-01-03T09:00:00+01:00", serial);
	record(w, "received", pairs);
	snprintf(pairs, sizeof pairs, "serial=%s maker=HP device_type=laptop medium.serial=%s "
		 "medium.type=hdd date=2025-01-03T10:00:00+01:00", serial, disk);
	record(w, "identified", pairs);
}

/* The devices with this trouble. */
static inline void assert_trouble(const struct donation *p, enum donor_trouble t,
				  const char *names)
{
	struct buffer b;
	buffer_init(&b, 400);
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		const struct donor_device *d = &p->device[i];
		if (!(d->trouble & t))
			continue;
		write_format(&b, "%s%s", b.used ? ", " : "", proof_name(p, d));
		if (t == TROUBLE_SERIAL)
			write_format(&b, " (announced as %s)", proof_listed(p, d));
	}
	assert_string_equal(proof_text(&b), names);
	buffer_clear(&b);
}

#endif
