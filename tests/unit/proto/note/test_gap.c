/* Tests of what stands for an emptied entry. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "proto/note/gap.h"
#include "proto/wire/unpack.h"
#include "tests/unit/logs.h"

#define ORIGIN "fne.example/atelier-a"

struct made {
	struct signer *hub;
	struct hash hash, copy;
	uint8_t signature[SIGNATURE_SIZE];
	Trac__Gap gap;
};

static void make(struct made *m)
{
	const uint8_t seed[KEY_SEED_SIZE] = { 1 };
	struct fault f;
	m->hub = signer_create("fne.example/lille", KEY_ED25519, seed, &f);
	hash_leaf("with a name", 11, &m->hash);
	hash_leaf("without", 7, &m->copy);
	trac__gap__init(&m->gap);
	m->gap.has_index = m->gap.has_copy = m->gap.has_hash = true;
	m->gap.has_copy_hash = m->gap.has_signature = true;
	m->gap.index = 3;
	m->gap.copy = 9;
	m->gap.hub = "lille";
	m->gap.hash = (ProtobufCBinaryData){ HASH_SIZE, m->hash.b };
	m->gap.copy_hash = (ProtobufCBinaryData){ HASH_SIZE, m->copy.b };
	m->gap.signature = (ProtobufCBinaryData){ SIGNATURE_SIZE, m->signature };
	assert_int_equal(gap_sign(m->hub, ORIGIN, &m->gap, m->signature), 0);
}

static void a_signature_covers_all(void **state)
{
	struct made m;
	(void)state;
	make(&m);
	const struct verifier *v = signer_verifier(m.hub);
	assert_true(gap_is_signed(v, ORIGIN, &m.gap));
	assert_false(gap_is_signed(v, "fne.example/atelier-b", &m.gap));
	m.gap.index++;
	assert_false(gap_is_signed(v, ORIGIN, &m.gap));
	m.gap.index--;
	m.gap.copy++;
	assert_false(gap_is_signed(v, ORIGIN, &m.gap));
	m.gap.copy--;
	m.gap.hub = "lyon";
	assert_false(gap_is_signed(v, ORIGIN, &m.gap));
	m.gap.hub = "lille";
	m.hash.b[0] ^= 1;
	assert_false(gap_is_signed(v, ORIGIN, &m.gap));
	m.hash.b[0] ^= 1;
	m.copy.b[31] ^= 1;
	assert_false(gap_is_signed(v, ORIGIN, &m.gap));
	m.copy.b[31] ^= 1;
	assert_true(gap_is_signed(v, ORIGIN, &m.gap));
	m.gap.hash.len--;
	assert_false(gap_is_signed(v, ORIGIN, &m.gap));
	signer_destroy(m.hub);
}

static void a_gap_keeps_the_hash_of_its_entry(void **state)
{
	struct made m;
	struct buffer b;
	struct hash leaf, own;
	(void)state;
	make(&m);
	buffer_init(&b, ENTRY_SIZE_MAX);
	gap_write(&m.gap, &b);
	Trac__Event *e = gap_read(SPAN(b));
	assert_non_null(e);
	assert_int_equal(e->gap[0]->copy, 9);
	unpack_free(e);
	gap_leaf(SPAN(b), NULL, &leaf);
	assert_true(hash_equal(&leaf, &m.hash));
	/* somebody recorded these very bytes */
	hash_leaf(b.data, b.used, &own);
	gap_leaf(SPAN(b), own.b, &leaf);
	assert_true(hash_equal(&leaf, &own));
	/* any other entry has its own hash, whatever was stored with it */
	gap_leaf((struct span){ (const uint8_t *)"without", 7 }, m.hash.b, &leaf);
	assert_true(hash_equal(&leaf, &m.copy));
	assert_null(gap_read((struct span){ NULL, 0 }));
	b.used--;
	assert_null(gap_read(SPAN(b)));
	buffer_clear(&b);
	signer_destroy(m.hub);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_signature_covers_all),
		cmocka_unit_test(a_gap_keeps_the_hash_of_its_entry),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
