/* A standalone workshop in a scratch directory. Its subsystems run in the test's own process,
 * without sockets or children. */
#ifndef TRAC_TESTS_STANDALONE_H
#define TRAC_TESTS_STANDALONE_H

#include "daemon/node.h"

extern struct node workshop;

/* These two are the setup and the teardown of a test. */
int workshop_create(void **state);
int workshop_remove(void **state);
#define WORKSHOP_TEST(name) cmocka_unit_test_setup_teardown(name, workshop_create, workshop_remove)

/* Returns the path of a file in the data directory. It is valid until the next call. */
const char *workshop_path(const char *name);
/* Replaces a file of keys/ with a key that begins with that byte. */
void workshop_write_key(const char *name, uint8_t first);
void workshop_reopen(void);
/* Runs the jobs that are due, without waiting for later ones. */
void workshop_run_due(void);

#endif
