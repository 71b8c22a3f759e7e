/* Adapts cmocka 2 to the tests, which are written for cmocka 1. */
#ifndef TRAC_INCLUDE_CMOCKA_H
#define TRAC_INCLUDE_CMOCKA_H
#pragma GCC system_header
#define CMOCKA_DISABLE_DEPRECATION_WARNINGS
#define CMOCKA_DISABLE_DEPRECTATION_WARNINGS /* the spelling of cmocka 2.0.1 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include_next <cmocka.h>
/* cmocka 2 has a macro of this name, and several tests have a function. */
#undef stop

#endif
