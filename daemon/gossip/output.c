/* The list of effects, its memory, and the suppression of repeated alerts. */
#include "daemon/gossip/output.h"

#include <stdlib.h>

#include "proto/base/array.h"

#define FIRST_BLOCK_BYTES 8192
#define ALERT_REPEAT_MS 600000
#define RECENT_ALERTS 32

struct recent_alert {
	uint64_t text_hash, topic;
	int64_t raised_ms;
};

struct output {
	struct gossip_effects *effects;
	struct recent_alert recent[RECENT_ALERTS]; /* a ring */
	unsigned oldest;
};

struct output *output_create(struct context *ctx)
{
	return arena_calloc(ctx->memory, sizeof(struct output));
}

static void remove_effects(struct gossip_effects *effects)
{
	if (effects->memory)
		arena_destroy(effects->memory);
	effects->memory = NULL;
	effects->count = 0;
}

void gossip_effects_clear(struct gossip_effects *effects)
{
	remove_effects(effects);
	free(effects->item);
	*effects = (struct gossip_effects){ 0 };
}

void output_begin(struct context *ctx, struct gossip_effects *effects)
{
	remove_effects(effects);
	ctx->output->effects = effects;
}

void *output_allocate(struct context *ctx, size_t size)
{
	struct gossip_effects *effects = ctx->output->effects;
	/* The numbers of connections and logs bound the size. */
	if (!effects->memory)
		effects->memory = arena_create(FIRST_BLOCK_BYTES, SIZE_MAX);
	return effects->memory ? arena_alloc(effects->memory, size) : NULL;
}

void output_add(struct context *ctx, struct gossip_effect effect)
{
	struct gossip_effects *effects = ctx->output->effects;
	ARRAY_MORE(effects->item, effects->count, effects->capacity);
	effects->item[effects->count++] = effect;
	ctx->counters.messages_out += effect.type == GOSSIP_DO_SEND
				      || effect.type == GOSSIP_DO_SEND_CHECKPOINT
				      || effect.type == GOSSIP_DO_SEND_EVIDENCE;
}

bool output_send(struct context *ctx, uint32_t connection, const struct gossip *message)
{
	struct gossip *copy = output_allocate(ctx, sizeof *copy);
	if (!copy)
		return false;
	*copy = *message;
	output_add(ctx, (struct gossip_effect){ GOSSIP_DO_SEND, connection, .message = copy });
	return true;
}

static void add_with_error(struct context *ctx, struct gossip_effect effect, const struct fault *f)
{
	struct fault *copy = output_allocate(ctx, sizeof *copy);
	if (!copy)
		return;
	*copy = *f;
	effect.error = copy;
	output_add(ctx, effect);
}

void output_close(struct context *ctx, uint32_t connection, const struct fault *reason)
{
	const struct gossip_effect close = { .type = GOSSIP_DO_CLOSE, .connection = connection };
	add_with_error(ctx, close, reason);
}

void output_raise_alert(struct context *ctx, uint32_t connection, uint64_t topic,
			const struct fault *f)
{
	struct output *o = ctx->output;
	const uint64_t text_hash = hash_text(f->text);
	for (unsigned i = 0; i < RECENT_ALERTS; i++) {
		const struct recent_alert *a = &o->recent[i];
		if (a->text_hash == text_hash && ctx->now_ms - a->raised_ms < ALERT_REPEAT_MS)
			return;
	}
	o->recent[o->oldest] = (struct recent_alert){ text_hash, topic, ctx->now_ms };
	o->oldest = (o->oldest + 1) % RECENT_ALERTS;
	add_with_error(ctx,
		       (struct gossip_effect){ GOSSIP_DO_RAISE_ALERT, connection, .topic = topic },
		       f);
}

void output_clear_alert(struct context *ctx, uint64_t topic)
{
	output_add(ctx, (struct gossip_effect){ GOSSIP_DO_CLEAR_ALERT, .topic = topic });
	/* If the condition returns, its alert must be raised again at once. */
	for (unsigned i = 0; i < RECENT_ALERTS; i++) {
		if (ctx->output->recent[i].topic == topic)
			ctx->output->recent[i] = (struct recent_alert){ 0 };
	}
}
