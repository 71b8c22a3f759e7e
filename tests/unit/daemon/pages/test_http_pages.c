/* Tests of the public pages in a real tracd-http process: what they ask of tracd, and how often. */
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/socket.h>

#include <cmocka.h>

#include "daemon/pages/facts.h"
#include "tests/unit/http_help.h"

#define CLIENTS 30

static void answer_figures(uint32_t id)
{
	struct facts_row row[] = {
		{ .month = 2026 * 12, .is_year = true, .place = "FR", .number = { 50, 45, 40 } },
		{ .month = 2026 * 12, .place = "31", .number = { 0, 0, 0, 60, 50, 70 } },
	};
	const struct facts_figures g = {
		.made_ms = INT64_C(1797731221000), .told = 2026 * 12, .count = 2, .row = row,
	};
	struct buffer b;
	buffer_init(&b, 10000);
	facts_figures_write(&g, &b);
	http_facts(id, (struct span){ b.data, b.used });
	buffer_clear(&b);
}

static void answer_device(uint32_t id, const char *model)
{
	struct facts_device d = { .found = FOUND_ONE, .type = 2 };
	struct buffer b;
	strncpy(d.model, model, sizeof d.model - 1);
	buffer_init(&b, 10000);
	facts_device_write(&d, &b);
	http_facts(id, (struct span){ b.data, b.used });
	buffer_clear(&b);
}

/* Whether tracd is asked something within that time. */
static bool is_asked(int ms)
{
	struct pollfd p = { http_channel, POLLIN, 0 };
	return poll(&p, 1, ms) == 1;
}

static void a_crowd_costs_one_question(void **state)
{
	int fd[CLIENTS];
	(void)state;
	for (unsigned i = 0; i < CLIENTS; i++) {
		fd[i] = http_dial();
		http_get(fd[i], i % 2 ? "/" : "/months.csv");
	}
	answer_figures(http_question());
	assert_string_equal(http_asked_path, FACTS_FIGURES);
	for (unsigned i = 0; i < CLIENTS; i++) {
		const char *heard = http_hear(fd[i]);
		assert_non_null(strstr(heard, " 200 OK"));
		assert_non_null(strstr(heard, i % 2 ? "Haute-Garonne" : "2026-01,,,60,50"));
	}
	fd[0] = http_dial();
	http_get(fd[0], "/?department=31");
	assert_non_null(strstr(http_hear(fd[0]), " 200 OK"));
	assert_false(is_asked(100));
}

static void one_question_at_a_time(void **state)
{
	int first = http_dial(), second = http_dial();
	(void)state;
	http_get(first, "/d/AAAA");
	uint32_t id = http_question();
	assert_string_equal(http_asked_path, FACTS_DEVICE "AAAA");
	http_get(second, "/d/BB%20BB");
	assert_false(is_asked(200));
	answer_device(id, "<First>");
	assert_non_null(strstr(http_hear(first), "&#60;First&#62;"));
	id = http_question();
	assert_string_equal(http_asked_path, FACTS_DEVICE "BB BB");
	answer_device(id, "Second");
	assert_non_null(strstr(http_hear(second), "Second"));
}

/* An older tracd does not know the words; a busy one refuses. */
static void without_facts_there_is_a_sentence(void **state)
{
	int fd = http_dial();
	(void)state;
	http_get(fd, "/");
	http_answer(http_question(), 404, "nothing is served there\n");
	assert_non_null(strstr(http_hear(fd), " 503 "));
	fd = http_dial();
	http_get(fd, "/d/AAAA");
	http_answer(http_question(), 200, "\x02nonsense");
	assert_non_null(strstr(http_hear(fd), " 503 "));
}

static void who_leaves_is_forgotten(void **state)
{
	int fd = http_dial();
	(void)state;
	http_get(fd, "/d/AAAA");
	uint32_t id = http_question();
	shutdown(fd, SHUT_RDWR);
	http_hear(fd);
	answer_device(id, "too late");
	fd = http_dial();
	http_get(fd, "/d/AAAA");
	answer_device(http_question(), "again");
	assert_non_null(strstr(http_hear(fd), "again"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		HTTP_PAGES_TEST(a_crowd_costs_one_question),
		HTTP_PAGES_TEST(one_question_at_a_time),
		HTTP_PAGES_TEST(without_facts_there_is_a_sentence),
		HTTP_PAGES_TEST(who_leaves_is_forgotten),
	};
	return cmocka_run_group_tests(tests, http_find_program, NULL);
}
