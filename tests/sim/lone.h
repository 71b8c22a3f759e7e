/* Fixture for tests of a single core: runs single steps and inspects the effects of the last
 * one. No cryptography is needed, because the core checks no signatures. */
#ifndef TRAC_SIM_LONE_H
#define TRAC_SIM_LONE_H

#include "daemon/gossip/gossip.h"
#include "tests/sim/spec.h"

#define NET "fne.example"

/* Member 0 is the authority, member 1 is this node, the next `hubs` members are hubs. */
struct lone {
	struct registry *registry;
	struct gossip_node *core;
	struct gossip_effects fx;
	int64_t now;
	uint8_t authority[KEY_SIZE];
};

struct lone *lone_begin(unsigned members, unsigned hubs);
void lone_end(struct lone *b);
void step(struct lone *b, struct gossip_event ev);
/* Passes a GOSSIP_SET_* event, and keeps the effects of the last step. */
void set(struct lone *b, struct gossip_event ev);
struct gossip_status status(const struct lone *b);
void add_member(struct lone *b, unsigned i, bool hub);
/* Applies the statement to the registry and clears it. */
void apply(struct lone *b, struct buffer *statement);
/* The key of member i; kind 1: for signatures, 9: for links. */
void key_of(unsigned i, uint8_t key[32], uint8_t kind);
struct log_id log_of(unsigned i);
void link_up(struct lone *b, uint32_t link, unsigned member, bool inbound);
struct gossip greeting_of(unsigned member);
/* Opens an inbound link and receives its greeting. */
void greet(struct lone *b, uint32_t link, unsigned member);
void hear(struct lone *b, uint32_t link, const struct gossip *g);
/* Receives a head of that size. Its signature is invalid, which the core does not check. */
void hear_head(struct lone *b, uint32_t link, unsigned member, uint64_t size);
struct gossip frame_of(unsigned member, uint64_t start, uint32_t entries, uint64_t size);
/* Sends GOSSIP_ON_LOG with these sizes. */
void log_is(struct lone *b, unsigned member, uint64_t held, uint64_t proved,
		   uint64_t target, uint64_t seen);
/* About the last step: the number of effects of a type, the first message of a type that was
 * sent, the first effect of a type. */
unsigned count(const struct lone *b, enum gossip_effect_type type);
const struct gossip *sent(const struct lone *b, enum gossip_type type);
const struct gossip_effect *effect(const struct lone *b, enum gossip_effect_type type);

#endif
