/*
 * The data structures of grouping: the identifiers in entries, as nodes, and the entries that name
 * them. They are filled in this order:
 *
 *	collect.c   identifiers and the entries that name them; links in force
 *	pair.c      pairs of identifiers of medium strength that several entries share
 *	conflict.c  contested identifiers
 *	group.c     devices
 *	arrival.c   announced serials that arrived in the same lot
 *	gather.c    entries and identifiers by device
 *	reason.c    why identifiers belong to one device
 *
 * grouping.h has the rules.
 *
 * Each stage looks at all entries at once and only at the results of earlier stages, so the order
 * in which entries arrived does not matter.
 */
#ifndef TRAC_GROUPING_INTERNAL_H
#define TRAC_GROUPING_INTERNAL_H

#include "proto/base/bytes.h"
#include "proto/event/mention.h"
#include "proto/grouping/grouping.h"

#define NO_NODE UINT32_MAX

/* An identifier named by an entry. */
struct join {
	size_t text; /* offset of its key in grouping.text */
	uint32_t entry;
	uint32_t node;
	uint32_t met;             /* for an announced serial: the node that arrived, or NO_NODE */
	uint32_t root, group;     /* set last */
	enum mention how;
};

/* An identifier. The text of its key is kind, value, tab and scope. */
struct node {
	size_t text;
	uint32_t token;           /* the node that stands for it in pairs, or NO_NODE */
	Trac__IdentifierKind kind;
	enum strength strength;
	bool bare_serial;         /* a serial without its maker */
	bool maker_serial;        /* a serial with its maker */
	bool is_shared;           /* It is a serial number that several phones have. */
	bool joins;               /* may tie entries together */
	bool counted;             /* named by an entry that counts */
	bool known;               /* named by more than announcements */
	bool dropped;             /* only announced, and above the limit */
};

/* A link in force. */
struct identity_link {
	uint32_t low, high;       /* nodes */
	uint32_t entry;           /* the last entry that states it */
};

/* Two tokens that at least two entries share. */
struct pair {
	uint32_t a, b;
};

/* Something in an entry that counts that may join it to others: a node, or a pair from node_count
 * on. */
struct tie {
	uint32_t node, entry;
};

struct grouping {
	const struct group_entry *entry;   /* borrowed */
	uint32_t entry_count;
	struct buffer text;          /* owned, as all below */
	struct join *join;           /* ordered by entry */
	size_t join_count;
	unsigned join_room;
	size_t *first;               /* joins of entry e: first[e] to first[e + 1] */
	struct node *node;           /* sorted by key */
	uint32_t node_count;
	struct identity_link *link;
	size_t link_count;
	struct pair *pair;
	uint32_t pair_count;
	struct tie *tie;             /* sorted */
	size_t tie_count;
	bool *contested;             /* for nodes and pairs */
	uint32_t *agree;             /* forest of nodes that do not contradict each other */
	uint8_t *classes;            /* device classes, by root in agree */
	uint32_t *parent;            /* forest of nodes, then pairs, then entries */
};

/* Sets entries, joins and nodes, except node.joins. */
void grouping_collect(struct grouping *g);
void grouping_clear(struct grouping *g);
void group_links_find(struct grouping *g);    /* sets links, and joins of their nodes */
void pairs_find(struct grouping *g);          /* sets pairs and ties */
void conflicts_find(struct grouping *g);      /* sets contested, agree and classes */
void shared_serials_find(struct grouping *g); /* It needs agree, and changes ties. */
void ties_sort(struct grouping *g);
void arrivals_find(struct grouping *g); /* sets join.met */
/* These need join.root. */
void members_list(struct grouping *g, struct groups *out);
void idents_list(struct grouping *g, struct groups *out);
/* Finds the reasons. join has the joins from which devices have their identifiers, ordered by
 * entry. */
void reasons_find(const struct grouping *g, const struct join *join, size_t count,
		  struct groups *out);

/* True for an identifier that joins entries which name nothing better. */
bool node_is_of_board(const struct node *n);
/* Joins entries by all current ties and links in a forest like g->parent. */
void ties_join(const struct grouping *g, uint32_t *parent);
/* For each root of such a forest: whether its identifiers contradict each other. Free it with
 * free(). */
bool *clashes_find(const struct grouping *g, uint32_t *parent);

static inline uint32_t forest_size(const struct grouping *g)
{
	return g->node_count + g->pair_count + g->entry_count;
}

static inline uint32_t entry_node(const struct grouping *g, uint32_t entry)
{
	return g->node_count + g->pair_count + entry;
}

const char *node_text(const struct grouping *g, uint32_t node);
/* True if kind and value are equal. */
bool node_same_value(const struct grouping *g, uint32_t a, uint32_t b);
void node_ident(const struct grouping *g, uint32_t node, struct ident *out);

#endif
