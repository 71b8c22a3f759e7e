/* Fixture with a real tracd-http process. The test plays tracd over the socket pair, and HTTP
 * clients over TCP. Any error of the fixture fails the test. */
#ifndef TRAC_TESTS_UNIT_HTTP_HELP_H
#define TRAC_TESTS_UNIT_HTTP_HELP_H

#include <limits.h>
#include <stdint.h>
#include <sys/types.h>

#include "daemon/common/ipc.h"

extern char http_program[PATH_MAX];
extern pid_t http_pid;
extern int http_channel;
extern int http_warnings;                   /* its stderr */
extern uint16_t http_port;
extern unsigned http_asked;                 /* number of requests to tracd */
extern char http_asked_path[1100];          /* the last path requested */
extern uint32_t http_asked_from;

/* --- the side of tracd --- */

void http_spawn(void);
void http_configure(const char *host, uint16_t at);
/* Waits for the next request and returns its id. */
uint32_t http_question(void);
/* Sends one piece of a body of total bytes. more: offset of the next piece, or 0. */
void http_piece(uint32_t id, unsigned status, enum ipc_cache cache, size_t total, uint32_t more,
		const char *body);
void http_answer(uint32_t id, unsigned status, const char *body);
/* Sends what the public pages need (daemon/pages/facts.h). */
void http_facts(uint32_t id, struct span facts);
/* Setup and teardown for each test. */
int http_start(void **state);
int http_start_pages(void **state);
int http_stop(void **state);
#define HTTP_PAGES_TEST(f) cmocka_unit_test_setup_teardown(f, http_start_pages, http_stop)
#define HTTP_TEST(f) cmocka_unit_test_setup_teardown(f, http_start, http_stop)
/* Setup for the group. */
int http_find_program(void **state);

/* --- the side of clients --- */

int http_dial(void);
void http_say(int fd, const char *text);
/* Reads until the peer closes the connection, then closes fd. */
const char *http_hear(int fd);
void http_get(int fd, const char *path);

#endif
