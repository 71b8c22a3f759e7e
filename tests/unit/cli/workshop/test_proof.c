/* Tests of the pages of a proof, and of the line of each device. */
#include "cli/workshop/documents/pdf.h"
#include "tests/unit/donors.h"

#define REPORT "0011223344556677889900112233445566778899001122334455667788990011"

/* The line of the only device. */
static void assert_disks(struct world *w, bool clean, const char *said)
{
	struct proof_line *line = malloc(sizeof *line);
	struct donation p;
	look(w);
	collect(w, SIRET, 2025, &p);
	assert_non_null(line);
	proof_line(&p, &p.device[0], false, line);
	assert_string_equal(line->cell[CELL_DISKS], said);
	assert_int_equal(p.total.clean, clean);
	donor_clear(&p);
	free(line);
}

static void erase(struct world *w, unsigned disk, const char *result)
{
	char pairs[400];
	snprintf(pairs, sizeof pairs, "serial=AAAA0001 maker=HP medium.serial=DISK%04u "
		 "medium.type=hdd level=clear technique=overwrite tool=nwipe verification=full "
		 "result=%s certificate_sha256=" REPORT TIMES, disk, result);
	record(w, "data_erased", pairs);
}

/* What a person typed does not look like what the report of a program proves. */
static void an_erasure_without_a_report_is_told_apart(void **state)
{
	struct world w;
	(void)state;
	start(&w);
	record(&w, "received", "serial=AAAA0001" FROM "device_type=laptop donor=" SIRET TIMES);
	assert_disks(&w, false, "no disk or wipe recorded");
	record(&w, "data_erased", "serial=AAAA0001 maker=HP medium.type=ssd level=clear "
	       "technique=overwrite tool=nwipe verification=full result=success" TIMES);
	assert_disks(&w, true, "SSD: erased on 2025-01-04 (overwrite), verified according to "
		     "the workshop, no report attached");
	stop(&w);
}

/* Disks that were treated alike are told together; what is not known of a disk is never good. */
static void all_disks_are_told(void **state)
{
	struct world w;
	struct donation p;
	(void)state;
	start(&w);
	receive(&w, "AAAA0001", "DISK0001");
	erase(&w, 1, "success");
	assert_disks(&w, true, "DISK0001: erased on 2025-01-04 (overwrite), verified");
	erase(&w, 2, "failure");
	erase(&w, 3, "success");
	assert_disks(&w, false, "DISK0002: ERASURE FAILED\n"
		     "DISK0001, DISK0003: all erased on 2025-01-04 (overwrite), verified");
	stop(&w);
	start(&w);
	receive(&w, "AAAA0001", "DISK0001");
	for (unsigned i = 1; i <= DEVICE_DISKS_MAX + 1; i++)
		erase(&w, i, "success");
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.with_disk, 1);
	assert_int_equal(p.total.clean, 0);
	assert_trouble(&p, TROUBLE_WAITING, "AAAA0001");
	donor_clear(&p);
	stop(&w);
}

static struct proof_frame frame(const struct world *w, int64_t made_ms)
{
	return (struct proof_frame){ .network = "fne.example", .member = "alpha",
		.title = "Atelier É", .proved = &w->looked.view.bundle, .stock = 2,
		.authority = signer_verifier(w->network.signer)->key,
		.name = "Mairie (annexe)", .annex = true, .made_ms = made_ms,
		.choice = { .donor = SIRET, .year = 2025 } };
}

static void page(struct world *w, int64_t made_ms, struct buffer *out)
{
	const struct proof_frame by = frame(w, made_ms);
	struct donation p;
	struct fault f;
	buffer_init(out, PDF_BYTES_MAX);
	collect(w, SIRET, 2025, &p);
	if (proof_page(&p, &by, out, &f) < 0)
		fail_msg("%s", f.text);
	donor_clear(&p);
}

/* However long they are, all names stand on the second page. */
static void no_name_is_cut(void **state)
{
	char pairs[400];
	struct buffer pdf, words;
	struct world w;
	(void)state;
	start(&w);
	for (unsigned i = 0; i < 90; i++) {
		snprintf(pairs, sizeof pairs, "serial=AAAA%04u" FROM "donor=" SIRET TIMES, i / 3);
		if (i % 3 == 0)
			record(&w, "received", pairs);
		snprintf(pairs, sizeof pairs, "serial=AAAA%04u maker=HP medium.serial="
			 "DISK%060u medium.type=hdd level=clear technique=overwrite tool=nwipe "
			 "verification=full result=failure" TIMES, i / 3, i);
		record(&w, "data_erased", pairs);
	}
	look(&w);
	page(&w, SAMPLE_NOW_MS, &pdf);
	buffer_init(&words, PDF_BYTES_MAX);
	pdf_words(SPAN(pdf), &words);
	write_u8(&words, 0);
	char *second = strchr((char *)words.data, '\f');
	*strstr(second, "Disks") = '\0';            /* the table of devices begins */
	for (unsigned i = 0; i < 30; i++) {
		snprintf(pairs, sizeof pairs, "AAAA%04u", i);
		assert_non_null(strstr(second, pairs));
	}
	buffer_clear(&words);
	buffer_clear(&pdf);
	stop(&w);
}

static void equal_input_gives_equal_bytes(void **state)
{
	struct world w;
	struct buffer one, two;
	char pairs[160];
	(void)state;
	start(&w);
	/* enough for more than one page */
	for (unsigned i = 0; i < 30; i++) {
		snprintf(pairs, sizeof pairs, "serial=AAAA%04u" FROM "donor=" SIRET
			 " date=2025-02-01T09:00:00+01:00", i);
		record(&w, "received", pairs);
	}
	look(&w);
	page(&w, SAMPLE_NOW_MS, &one);
	page(&w, SAMPLE_NOW_MS, &two);
	assert_int_equal(one.used, two.used);
	assert_memory_equal(one.data, two.data, one.used);
	assert_memory_equal(one.data, "%PDF-", 5);
	buffer_clear(&two);
	page(&w, SAMPLE_NOW_MS + INT64_C(86400000), &two);
	assert_true(one.used != two.used || memcmp(one.data, two.data, one.used));
	buffer_clear(&one);
	buffer_clear(&two);
	stop(&w);
}

/* Makes the document again from its own last lines. */
static int compare(struct world *w, struct span document, enum proof_match *match, struct fault *f)
{
	struct proof_shape shape;
	struct donation p;
	const struct proof_frame by = frame(w, 0);
	assert_int_equal(proof_shape_read(&shape, document, f), 1);
	assert_int_equal(shape.frame.stock, 2);
	assert_string_equal(shape.frame.name, "Mairie (annexe)");
	shape.frame.network = by.network;
	shape.frame.member = by.member;
	shape.frame.title = by.title;
	shape.frame.proved = by.proved;
	shape.frame.authority = by.authority;
	shape.frame.choice.donor = SIRET;
	shape.frame.choice.year = 2025;
	collect(w, SIRET, 2025, &p);
	int rc = proof_compare(&p, &shape, document, match, f);
	donor_clear(&p);
	proof_shape_clear(&shape);
	return rc;
}

static void replace(struct buffer *b, const char *from, const char *to)
{
	uint8_t *at = memmem(b->data, b->used, from, strlen(from));
	assert_non_null(at);
	assert_int_equal(strlen(from), strlen(to));
	memcpy(at, to, strlen(to));
}

static void pages_are_compared_with_the_events(void **state)
{
	struct proof_frame by;
	enum proof_match match;
	struct buffer pdf;
	struct world w;
	struct fault f;
	(void)state;
	start(&w);
	receive(&w, "AAAA0001", "DISK0001");
	record(&w, "made_available", GIVEN("AAAA0001", "donation"));
	look(&w);
	page(&w, SAMPLE_NOW_MS, &pdf);
	by = frame(&w, SAMPLE_NOW_MS);
	proof_shape_add(&pdf, &by);
	assert_int_equal(compare(&w, SPAN(pdf), &match, &f), 0);
	assert_int_equal(match, MATCH_ALL);
	/* the same words, drawn in another way */
	replace(&pdf, "/Creator (trac)", "/Creator (tric)");
	assert_int_equal(compare(&w, SPAN(pdf), &match, &f), 0);
	assert_int_equal(match, MATCH_TEXT);
	/* a lie */
	replace(&pdf, "left without a recorded wipe", "kept without a recorded wipe");
	assert_int_equal(compare(&w, SPAN(pdf), &match, &f), -1);
	assert_int_equal(f.code, FAULT_UNPROVED);
	assert_non_null(strstr(f.text, "page 1 contains \"kept without"));
	/* another version may say it in other words, also one between two releases */
	replace(&pdf, " words ", " lines ");
	assert_int_equal(compare(&w, SPAN(pdf), &match, &f), 0);
	assert_int_equal(match, MATCH_UNKNOWN);
	buffer_clear(&pdf);
	stop(&w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_disks_are_told),
		cmocka_unit_test(an_erasure_without_a_report_is_told_apart),
		cmocka_unit_test(no_name_is_cut),
		cmocka_unit_test(equal_input_gives_equal_bytes),
		cmocka_unit_test(pages_are_compared_with_the_events),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
