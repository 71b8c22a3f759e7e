/* Tests of the short sentences about events, and of text that is too long or too wide. */
#include "cli/core/wording/event_sentence.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/wrap.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"
#include "tests/unit/events.h"

/* A list has room for this many columns beside the date and the author. */
#define SENTENCE_MAX 60

static bool speak(const char *language)
{
	setenv("LC_ALL", language, 1);
	unsetenv("LANGUAGE");
	return lang_start();
}

/* The sentence of one packed event; the caller frees it. */
static char *sentence_of(const struct buffer *packed, const char *other, bool french)
{
	struct buffer out;
	struct fault f;
	Trac__Event *e = event_open((struct span){ packed->data, packed->used }, &f);
	if (!e)
		fail_msg("%s", f.text);
	buffer_init(&out, 1000);
	event_sentence(e, other, french, &out);
	char *text = strdup(text_end(&out));
	unpack_free(e);
	buffer_clear(&out);
	return text;
}

static void says(const char *kind, const char *pairs, const char *other, const char *english,
		 const char *french)
{
	struct buffer b;
	buffer_init(&b, ENTRY_SIZE_MAX);
	event_build(&b, kind, pairs, 1);
	for (int i = 0; i < 2; i++) {
		speak(i ? "fr_FR.UTF-8" : "C");
		char *text = sentence_of(&b, other, i);
		assert_string_equal(text, i ? french : english);
		free(text);
	}
	buffer_clear(&b);
}

static void every_kind_has_a_short_sentence(void **state)
{
	(void)state;
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		struct buffer b;
		buffer_init(&b, ENTRY_SIZE_MAX);
		event_sample(&b, i, 1, i + 1);
		speak("C");
		char *english = sentence_of(&b, "", false);
		assert_true(speak("fr_FR.UTF-8"));
		char *french = sentence_of(&b, "", true);
		if (!*english || strchr(english, '?') || strchr(french, '?')
		    || !strcmp(english, french))
			fail_msg("%s: \"%s\", \"%s\"", kind_at(i)->name, english, french);
		assert_in_range(text_width(english, strlen(english)), 3, SENTENCE_MAX);
		assert_in_range(text_width(french, strlen(french)), 3, SENTENCE_MAX);
		free(english);
		free(french);
		buffer_clear(&b);
	}
}

#define WIPE "medium=S3Z9NB0K:ssd level=purge technique=block_erase tool=nwipe "

/* Nobody may read "erased" where data may be left. */
static void erasures_say_what_is_left(void **state)
{
	(void)state;
	says("data_erased", WIPE "verification=full result=success", "",
	     "data erased, verified according to the workshop, no report attached",
	     "données effacées, effacement vérifié selon l'atelier, sans rapport joint");
	says("data_erased", WIPE "verification=no_verification result=success", "",
	     "data erased, NOT verified", "données effacées, effacement NON vérifié");
	const char *const failed[] = {
		WIPE "verification=full result=failure", WIPE "verification=full result=partial",
		WIPE "verification=full verification_result=failure result=success",
		WIPE "verification=full result=success hidden_areas=left",
	};
	for (unsigned i = 0; i < sizeof failed / sizeof *failed; i++)
		says("data_erased", failed[i], "", "ERASURE FAILED: data remain on the disk",
		     "EFFACEMENT RATÉ\u00a0: il reste des données");
}

#define DEVICE "serial=PF0S0001 maker=LENOVO "
#define SHIPMENT DEVICE "shipment=00112233445566778899aabbccddeeff "

static void transfers_name_the_other_side(void **state)
{
	(void)state;
	says("transfer_sent", DEVICE "recipient=sicoval nature=ownership", "Sicoval",
	     "sent to Sicoval", "expédié à Sicoval");
	says("transfer_sent", DEVICE "recipient=sicoval nature=ownership", "",
	     "sent to sicoval", "expédié à sicoval");
	says("transfer_received", SHIPMENT, "Atelier Garonne", "received from Atelier Garonne",
	     "reçu d'Atelier Garonne");
	says("transfer_received", SHIPMENT, "Étoile", "received from Étoile", "reçu d'Étoile");
	says("transfer_received", SHIPMENT, "Sicoval", "received from Sicoval", "reçu de Sicoval");
	says("transfer_received", SHIPMENT "refused=yes", "Sicoval",
	     "refused on arrival, sent back", "refusé à l'arrivée, renvoyé");
}

static void tests_name_what_fails(void **state)
{
	(void)state;
	says("tested", DEVICE "grid=g grid_version=1 functions_expected=2 "
	     "results=keyboard:success,sound:success", "", "tested", "testé");
	says("tested", DEVICE "grid=g grid_version=1 functions_expected=3 "
	     "results=keyboard:failure,sound:success,battery:partial", "",
	     "tested, does not work: keyboard, battery",
	     "testé, ne marche pas\u00a0: clavier, batterie");
}

/* As much as fits is kept, and no character is cut in two. */
static void long_text_is_shown_as_far_as_it_fits(void **state)
{
	(void)state;
	struct buffer b;
	buffer_init(&b, 12);
	write_format(&b, "short");
	assert_string_equal(text_end(&b), "short");
	buffer_reset(&b);
	write_format(&b, "0123456");
	write_format(&b, " and so on");
	assert_string_equal(text_end(&b), "0123456...");
	buffer_reset(&b);
	write_format(&b, "0123456é89");
	write_format(&b, "more");
	assert_string_equal(text_end(&b), "0123456...");
	buffer_clear(&b);
}

/* Returns what wrap_print() writes; the caller frees it. */
static char *wrapped(const char *text, unsigned at, unsigned indent)
{
	char *written = NULL;
	size_t size;
	FILE *out = open_memstream(&written, &size);
	wrap_print(out, text, at, indent);
	fclose(out);
	return written;
}

static void lines_end_at_100_columns(void **state)
{
	(void)state;
	speak("fr_FR.UTF-8");
	char text[601] = "", *end;
	for (unsigned i = 0; i < 100; i++)
		memcpy(text + 6 * i, "é234 ", 7);   /* 6 bytes, 5 columns */
	char *lines = wrapped(text, 10, 4);
	for (char *line = lines; *line; line = end + 1) {
		end = strchr(line, '\n');
		size_t width = text_width(line, (size_t)(end - line)) + (line == lines ? 10 : 0);
		assert_in_range(width, 1, 100);
		assert_true(!end[1] || width > 90);
		assert_true(line == lines || !strncmp(line, "    é", 6));
	}
	free(lines);
	memset(text, 'x', 250);
	text[250] = '\0';
	lines = wrapped(text, 0, 4);
	assert_int_equal(strlen(lines), 250 + 3 + 8);
	assert_int_equal(strcspn(lines, "\n"), 100);
	free(lines);
}

/* What to do stands at the end. */
static void a_message_is_escaped_and_keeps_its_end(void **state)
{
	char text[600];
	(void)state;
	memset(text, 'x', sizeof text);
	strcpy(text + sizeof text - 9, "\ntrac ok");
	assert_string_equal(strstr(safe_sentence(text), "\\"), "\\u{A}trac ok");
	assert_string_equal(safe(text) + strlen(safe(text)) - 4, "x...");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_kind_has_a_short_sentence),
		cmocka_unit_test(erasures_say_what_is_left),
		cmocka_unit_test(transfers_name_the_other_side),
		cmocka_unit_test(tests_name_what_fails),
		cmocka_unit_test(long_text_is_shown_as_far_as_it_fits),
		cmocka_unit_test(lines_end_at_100_columns),
		cmocka_unit_test(a_message_is_escaped_and_keeps_its_end),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
