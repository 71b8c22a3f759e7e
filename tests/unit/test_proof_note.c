/* Tests of the signed note at the end of a proof. */
#include "cli/certificate/proof.h"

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

static int find(const char *file, struct span *document, struct buffer *note)
{
	struct fault f;
	buffer_reset(note);
	note->failed = false;
	return proof_note_find((struct span){ (const uint8_t *)file, strlen(file) }, document,
			       note, &f);
}

static void the_note_is_found_again(void **state)
{
	struct buffer pdf, note;
	struct span document;
	struct fault f;
	(void)state;
	buffer_init(&pdf, 4096);
	buffer_init(&note, NOTE_BYTES_MAX);
	/* the same words inside the document do not start the note */
	put(&pdf, "%PDF-1.3\n% tracd proof of reuse v1\n%%EOF");
	size_t size = pdf.used + 1;
	proof_note_add(&pdf, (struct span){ (const uint8_t *)NOTE, sizeof NOTE - 1 });
	assert_int_equal(proof_note_find(SPAN(pdf), &document, &note, &f), 0);
	assert_int_equal(document.size, size);
	assert_int_equal(note.used, sizeof NOTE - 1);
	assert_memory_equal(note.data, NOTE, note.used);
	/* text after the note or a truncated note is refused */
	for (size_t cut = 1; cut < pdf.used - size - 28; cut++) {
		struct span shorter = { pdf.data, pdf.used - cut };
		struct span again;
		buffer_reset(&note);
		if (proof_note_find(shorter, &again, &note, &f) == 0)
			assert_true(note.used < sizeof NOTE - 1);
	}
	put(&pdf, "more\n");
	assert_int_equal(proof_note_find(SPAN(pdf), &document, &note, &f), -1);
	assert_int_equal(find("", &document, &note), -1);
	assert_int_equal(find("%PDF-1.3\n%%EOF\n", &document, &note), -1);
	assert_int_equal(find("x% tracd proof of reuse v1\n", &document, &note), -1);
	assert_int_equal(find("% tracd proof of reuse v1\n%\n", &document, &note), -1);
	assert_int_equal(find("% tracd proof of reuse v1\n", &document, &note), 0);
	buffer_clear(&pdf);
	buffer_clear(&note);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_note_is_found_again),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
