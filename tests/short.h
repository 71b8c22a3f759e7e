/* The short run of a long test, which make check selects with the first argument --short. */
#ifndef TRAC_TESTS_SHORT_H
#define TRAC_TESTS_SHORT_H

extern bool is_short_run;

#endif
