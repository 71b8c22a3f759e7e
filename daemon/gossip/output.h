/*
 * Collects the effects of the current step.
 */
#ifndef TRAC_GOSSIP_OUTPUT_H
#define TRAC_GOSSIP_OUTPUT_H

#include "daemon/gossip/context.h"

struct output *output_create(struct context *ctx);

/* Empties the list, which then receives all effects until the next call. */
void output_begin(struct context *ctx, struct gossip_effects *effects);

/* Returns memory that stays valid as long as the effects of this step, or NULL. */
void *output_allocate(struct context *ctx, size_t size);

/* Appends a copy of the effect. The data to which the effect points must outlive the step. */
void output_add(struct context *ctx, struct gossip_effect effect);
/* These two copy the message or the error. */
bool output_send(struct context *ctx, uint32_t connection, const struct gossip *message);
void output_close(struct context *ctx, uint32_t connection, const struct fault *reason);

/* Raises an alert, unless the same text was raised in the last ten minutes. The topic is TOPIC_PAST
 * for an incident. Any other topic is a condition, which lasts until it is cleared. */
void output_raise_alert(struct context *ctx, uint32_t connection, uint64_t topic,
			const struct fault *f);
void output_clear_alert(struct context *ctx, uint64_t topic);

#endif
