/* Tests of the signed note at the end of a proof. */
#include "cli/workshop/certificate/proof.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/note/note.h"
#include "tests/unit/logs.h"

#define NOTE "tracd proof of reuse v1\nfne.example/alpha\n\n\xe2\x80\x94 x y\n"

static void put(struct buffer *b, const char *text)
{
	write_bytes(b, text, strlen(text));
}

static int find(struct span file, struct buffer *document, struct buffer *note)
{
	struct fault f;
	buffer_reset(document);
	buffer_reset(note);
	return proof_note_find(file, document, note, &f);
}

static int find_in(const char *file, struct buffer *document, struct buffer *note)
{
	return find((struct span){ (const uint8_t *)file, strlen(file) }, document, note);
}

/* The same words inside the document do not start the note. */
#define SIGNED "%PDF-1.3\n% tracd proof of reuse v1\nstartxref\n9\n%%EOF\n% tracd shape v1\n% annex\n"

static void the_note_is_found_again(void **state)
{
	struct buffer pdf = { .max = 4096 }, note = { .max = 4096 }, document = { .max = 4096 };
	(void)state;
	put(&pdf, SIGNED);
	proof_note_add(&pdf, (struct span){ (const uint8_t *)NOTE, sizeof NOTE - 1 });
	assert_memory_equal(pdf.data + pdf.used - 18, "startxref\n9\n%%EOF\n", 18);
	assert_int_equal(find(SPAN(pdf), &document, &note), 0);
	assert_int_equal(document.used, strlen(SIGNED));
	assert_memory_equal(document.data, SIGNED, document.used);
	assert_int_equal(note.used, sizeof NOTE - 1);
	assert_memory_equal(note.data, NOTE, note.used);
	for (size_t size = 0; size < pdf.used; size++) {
		if (find((struct span){ pdf.data, size }, &document, &note) == 0)
			assert_true(document.used < strlen(SIGNED));
	}
	put(&pdf, "more\n");
	assert_int_equal(find(SPAN(pdf), &document, &note), -1);
	assert_int_equal(find_in("%PDF-1.3\n%%EOF\n", &document, &note), -1);
	assert_int_equal(find_in("x% tracd proof of reuse v1\n", &document, &note), -1);
	assert_int_equal(find_in("% tracd proof of reuse v1\n%\n", &document, &note), -1);
	assert_int_equal(find_in(SIGNED "% tracd proof of reuse v1\n", &document, &note), 0);
	assert_int_equal(document.used, strlen(SIGNED));
	assert_memory_equal(document.data, SIGNED, document.used);
	buffer_clear(&pdf);
	buffer_clear(&note);
	buffer_clear(&document);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_note_is_found_again),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
