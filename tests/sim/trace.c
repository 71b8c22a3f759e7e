/*
 * Hashes everything that the gossip state machine does in a simulation: each event, all members of
 * all its effects, and the bytes of every packed message. A change that must not alter the
 * behaviour keeps the hash (trace.sh). The linker redirects the two functions to this file.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/gossip/gossip.h"

/* NOLINTBEGIN(bugprone-reserved-identifier): the linker's names */
void __real_gossip_step(struct gossip_node *c, const struct gossip_event *event,
			struct gossip_effects *out);
void __wrap_gossip_step(struct gossip_node *c, const struct gossip_event *event,
			struct gossip_effects *out);
int __real_gossip_pack(const struct gossip *g, struct buffer *b, struct fault *f);
int __wrap_gossip_pack(const struct gossip *g, struct buffer *b, struct fault *f);

static bool is_enabled;
static uint64_t hash = UINT64_C(14695981039346656037); /* FNV-1a */
static uint64_t step_count, message_count;

static void add_bytes(const void *data, size_t size)
{
	for (const uint8_t *byte = data; size-- > 0; byte++)
		hash = (hash ^ *byte) * UINT64_C(1099511628211);
}

static void add_number(uint64_t number)
{
	add_bytes(&number, sizeof number);
}

static void add_message(const struct gossip *g)
{
	struct buffer packed = { .max = GOSSIP_BYTES_MAX };
	struct fault ignored;
	add_number((uint64_t)__real_gossip_pack(g, &packed, &ignored));
	add_bytes(packed.data, packed.used);
	buffer_clear(&packed);
	message_count++;
}

static void add_effect(const struct gossip_effect *e)
{
	const uint64_t numbers[] = { e->type,     e->connection, e->start,
				     e->end,      e->tree_size,  e->mark,
				     e->is_final, e->topic,      (uint64_t)e->at_ms };
	add_bytes(numbers, sizeof numbers);
	add_bytes(e->log.b, sizeof e->log.b);
	if (e->message)
		add_message(e->message);
	if (e->type == GOSSIP_DO_CLOSE || e->type == GOSSIP_DO_RAISE_ALERT) {
		add_number(e->error->code);
		add_bytes(e->error->text, strlen(e->error->text));
	}
}

void __wrap_gossip_step(struct gossip_node *c, const struct gossip_event *event,
			struct gossip_effects *out)
{
	__real_gossip_step(c, event, out);
	/* The GOSSIP_SET_* events have no effects. Their consequences appear in later steps. */
	if (!is_enabled || (event->type >= GOSSIP_SET_PEERS && out->count == 0))
		return;
	step_count++;
	add_number(event->type);
	add_number((uint64_t)event->now_ms);
	for (unsigned i = 0; i < out->count; i++)
		add_effect(&out->item[i]);
}

/* The executor builds checkpoints, frames and proofs, so no effect has their bytes. */
int __wrap_gossip_pack(const struct gossip *g, struct buffer *b, struct fault *f)
{
	if (is_enabled)
		add_message(g);
	return __real_gossip_pack(g, b, f);
}
/* NOLINTEND(bugprone-reserved-identifier) */

__attribute__((constructor)) static void enable(void)
{
	is_enabled = getenv("SIM_TRACE") != NULL;
}

__attribute__((destructor)) static void print_hash(void)
{
	if (is_enabled)
		printf("trace %016" PRIx64 " %" PRIu64 " %" PRIu64 "\n", hash, step_count,
		       message_count);
}
