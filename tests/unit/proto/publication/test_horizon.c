/* Tests of the texts of horizons and publications: read back as written, refused when changed. */
#include "proto/publication/publication.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#include "proto/note/note.h"

static void horizon_text(struct buffer *out)
{
	struct horizon_text h = { .network = "fne.example", .counted = "2026-03-02T10:04:11Z",
				  .rules = 3 };
	struct horizon_log log = { .origin = "fne.example/w1", .size = 12 };

	horizon_tables(&h.tables);
	horizon_add(&h, &log);
	strcpy(log.origin, "fne.example/members");
	horizon_add(&h, &log);
	buffer_init(out, HORIZON_BYTES_MAX);
	horizon_write(&h, out);
	horizon_clear(&h);
	assert_false(out->failed);
}

static void a_horizon_reads_back(void **state)
{
	struct horizon_text h;
	struct buffer b;
	struct fault f;
	(void)state;

	horizon_text(&b);
	assert_int_equal(horizon_parse((struct span){ b.data, b.used }, &h, &f), 0);
	assert_int_equal(h.count, 2);
	assert_string_equal(h.log[0].origin, "fne.example/members");
	assert_int_equal(horizon_find(&h, "fne.example/w1")->size, 12);
	assert_null(horizon_find(&h, "fne.example/w2"));
	horizon_clear(&h);
	buffer_clear(&b);
}

/* Whatever is changed, cut or added, it is refused or means something else; it never crashes. */
static void a_changed_horizon_is_refused(void **state)
{
	struct horizon_text h;
	struct buffer b;
	struct fault f;
	(void)state;

	horizon_text(&b);
	for (size_t i = 0; i < b.used; i++) {
		/* cut after a line it is another horizon, whose hash nobody signed */
		if (horizon_parse((struct span){ b.data, i }, &h, &f) == 0)
			assert_true(b.data[i - 1] == '\n' && h.count < 2 && h.rules == 3);
		horizon_clear(&h);
		const uint8_t was = b.data[i];
		for (const char *c = " \n\r09zZ"; *c; c++) {
			b.data[i] = (uint8_t)*c;
			horizon_parse((struct span){ b.data, b.used }, &h, &f);
			horizon_clear(&h);
		}
		b.data[i] = was;
	}
	write_u8(&b, '\n');
	assert_int_equal(horizon_parse((struct span){ b.data, b.used }, &h, &f), -1);
	horizon_clear(&h);
	buffer_clear(&b);
}

static const uint8_t seed[KEY_SEED_SIZE] = { 1, 2, 3 };

static void a_publication_is_signed(void **state)
{
	struct publication p = { .origin = "fne.example/hub", .made = "2026-03-02T10:04:11Z",
				 .from = "2025-01", .to = "2025-12", .threshold = 5, .count = 2,
				 .file = { { .name = "indicateurs.csv" },
					  { .name = HORIZON_FILE } } };
	struct publication again;
	struct buffer text, note;
	struct fault f;
	struct signer *s = signer_create(p.origin, KEY_ED25519, seed, &f);
	(void)state;

	buffer_init(&text, NOTE_BYTES_MAX);
	buffer_init(&note, NOTE_BYTES_MAX);
	assert_int_equal(publication_write(&p, &text, &f), 0);
	assert_int_equal(note_sign(&note, (struct span){ text.data, text.used }, s, &f), 0);
	const struct span all = { note.data, note.used };
	assert_true(publication_is(all));
	assert_int_equal(publication_claim(all, &again, &f), 0);
	assert_memory_equal(&again, &p, sizeof p);
	assert_int_equal(publication_check(all, signer_verifier(s), &f), 0);
	note.data[70] ^= 1;
	assert_int_equal(publication_check(all, signer_verifier(s), &f), -1);
	assert_int_equal(f.code, FAULT_UNPROVED);
	signer_destroy(s);
	buffer_clear(&text);
	buffer_clear(&note);
}

static void a_name_stays_in_its_folder(void **state)
{
	static const char *const bad[] = { "", "..", ".x", "a/b", "/etc/passwd", "a b", "é" };
	struct publication p = { .origin = "fne.example/hub", .made = "2026-03-02T10:04:11Z",
				 .from = "2025-01", .to = "2025-12", .count = 1 };
	struct buffer text;
	struct fault f;
	(void)state;

	buffer_init(&text, NOTE_BYTES_MAX);
	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
		strcpy(p.file[0].name, bad[i]);
		assert_int_equal(publication_write(&p, &text, &f), -1);
	}
	buffer_clear(&text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_horizon_reads_back),
		cmocka_unit_test(a_changed_horizon_is_refused),
		cmocka_unit_test(a_publication_is_signed),
		cmocka_unit_test(a_name_stays_in_its_folder),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
