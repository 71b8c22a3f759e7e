/*
 * The limits on connections and requests. Each connection has its own process, so the state is in
 * shared memory.
 *
 * A connection is idle unless it is serving a request with a valid token. When all slots are in
 * use, the connection that has been idle longest is closed to admit a new one. Slow clients and
 * strangers therefore cannot keep anybody out.
 */
#ifndef TRAC_API_LIMITS_H
#define TRAC_API_LIMITS_H

#include <stdint.h>

#define LIMITS_CONNECTIONS 64
/* Simultaneous requests of one token, including those that wait for events. */
#define LIMITS_TOKEN_REQUESTS 16
/* Requests a minute without a valid token, from one address. */
#define LIMITS_ANONYMOUS_RATE 600

struct limits;

/* rate: requests a minute for each token. NULL: the shared memory cannot be mapped. */
struct limits *limits_create(unsigned rate);
void limits_destroy(struct limits *l);

/* --- for the listener --- */

/* Marks the slot of a new connection as idle, or that of an ended one as free. */
void limits_open_slot(struct limits *l, unsigned slot);
void limits_free_slot(struct limits *l, unsigned slot);
/* Frees the slot that has been idle longest, and returns it; -1 if none is idle. Its process can no
 * longer begin a request, so killing it interrupts no work. */
int limits_evict(struct limits *l);
/* Asks all processes to end after their current request. */
void limits_stop(struct limits *l);

/* --- for the process of a connection --- */

/* Begins a request of that token. Returns false if the token has too many, or the slot was lost. */
bool limits_begin(struct limits *l, unsigned slot, int64_t token);
/* Makes the connection idle again. */
void limits_end(struct limits *l, unsigned slot);
/* Counts a request. Returns 0, or the seconds to wait because the rate is exceeded. */
unsigned limits_count_token(struct limits *l, int64_t token);
unsigned limits_count_anonymous(struct limits *l, const char *address);
bool limits_is_stopping(const struct limits *l);

#endif
