/* Compares the index of recent topics with a plain list, on random sequences. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "store/private/topics.h"

#define REQUESTS 5
#define STEPS 2000
#define FIRST 10

static const char *name_request(unsigned number, char out[16])
{
	snprintf(out, 16, "n-%08x", number);
	return out;
}

static void add_reservation(struct recent *r, uint64_t index, unsigned request)
{
	char code[16];
	Trac__Reserved body = TRAC__RESERVED__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	body.need = (char *)name_request(request, code);
	e.id = (ProtobufCBinaryData){ EVENT_ID_SIZE, (uint8_t[EVENT_ID_SIZE]){} };
	e.body_case = TRAC__EVENT__BODY_RESERVED;
	e.reserved = &body;
	recent_add(r, index, &e, (struct span){});
}

static void a_client_is_overtaken_only_on_its_topics([[maybe_unused]] void **state)
{
	unsigned log[FIRST + STEPS], size = FIRST, seed = 1;
	struct recent r = {};
	char code[16];
	for (unsigned step = 0; step < STEPS; step++) {
		recent_seek(&r, size);
		const unsigned from = size - rand_r(&seed) % 8, request = rand_r(&seed) % REQUESTS;
		const uint64_t topic = topic_of_request(name_request(request, code));
		bool is_overtaken = from < FIRST;
		for (unsigned i = from; !is_overtaken && i < size; i++)
			is_overtaken = log[i] == request;
		assert_int_equal(recent_has_topic(&r, from, &topic, 1), is_overtaken);

		log[size] = rand_r(&seed) % REQUESTS;
		add_reservation(&r, size, log[size]);
		size += rand_r(&seed) % 4 != 0; /* The others are refused, or only tried. */
	}
	recent_clear(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_client_is_overtaken_only_on_its_topics),
	};
	return cmocka_run_group_tests_name("topics", tests, nullptr, nullptr);
}
