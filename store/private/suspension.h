/* Ctrl-Z must not suspend a process while it has a lock for which others would wait. */
#ifndef TRAC_PRIVATE_SUSPENSION_H
#define TRAC_PRIVATE_SUSPENSION_H

/* A signal of job control that arrives between these calls takes effect after the second. Pairs of
 * calls may be nested. */
void suspension_defer(void);
void suspension_allow(void);

#endif
