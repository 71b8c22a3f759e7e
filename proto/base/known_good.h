/*
 * Remembers what was judged good. The same serials, makers and signatures come again and again,
 * and judging one takes much longer than finding it here. This changes no answer: what is not
 * remembered is judged anew.
 */
#ifndef TRAC_BASE_KNOWN_GOOD_H
#define TRAC_BASE_KNOWN_GOOD_H

#include "proto/base/bytes.h"

/* rule: by what it was judged; the address of anything that stands for the rule. */
bool is_known_good(const void *rule, struct span what);
void now_known_good(const void *rule, struct span what);

/* The same for a rule whose result is a small number, such as the value of a word. */
bool known_answer(const void *rule, struct span what, int *answer);
void now_known_answer(const void *rule, struct span what, int answer);

#endif
