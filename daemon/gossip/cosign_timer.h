/*
 * Decides when a hub cosigns the proved checkpoint of each other log. The host checks again that
 * the checkpoint continues the one that the hub cosigned last (proto/members/cosign.h).
 */
#ifndef TRAC_GOSSIP_COSIGN_TIMER_H
#define TRAC_GOSSIP_COSIGN_TIMER_H

#include "daemon/gossip/own_log.h"

struct cosign_timer *cosign_timer_create(struct context *ctx, const struct own_log_machine *own,
					 bool is_cosigner);

/* These schedule or cancel the cosignature of one log, or of all. */
void cosign_timer_update(struct cosign_timer *t, uint32_t row);
void cosign_timer_update_all(struct cosign_timer *t);

/* Cosigns the logs that are due. Returns the time of the next call. */
int64_t cosign_timer_run(struct cosign_timer *t);
/* Implements gossip_may_cosign(). */
bool cosign_timer_is_ready(const struct cosign_timer *t, int64_t now_ms);

#endif
