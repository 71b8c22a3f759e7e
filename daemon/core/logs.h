/*
 * The table of logs. Row 0 is the member log, row 1 the own log. Then there is a row for each other
 * member in the order of admission, for each closed log and its successor, and for the other branch
 * of each forked log. Rows are never removed; there are at most 2 (LOGS_MAX + 1). A row also has
 * the progress of its synchronisation.
 */
#ifndef TRAC_CORE_LOGS_H
#define TRAC_CORE_LOGS_H

#include "daemon/core/core.h"

#define ROW_MEMBERS 0
#define ROW_OWN 1
#define ROW_NONE UINT32_MAX

/* A frame that is not reported as stored by then is requested again. */
#define TAKE_MS WANT_MS
/* A frame that does not fit is requested again at once, then with a growing delay. Frames of a log
 * forked by its author never fit, and must not keep the node busy. */
#define STALE_MIN_MS 100
#define STALE_MAX_MS 30000
/* How long a member that sent invalid proofs is ignored, doubled each time. It stays a member until
 * the authority revokes it. */
#define SHUN_MIN_MS 60000
#define SHUN_MAX_MS 3600000
/* Claims of a member to know more of our log count this many times, so that an honest member whose
 * link breaks can prove them. Then they are ignored for a time that doubles with each claim. */
#define CLAIMS_FREE 3
#define CLAIM_MIN_MS 60000
#define CLAIM_MAX_MS 3600000

/* Each workshop keeps the logs of the hubs that rank first for it. What a hub recorded is then at
 * some dozens of workshops, and not lost when hubs burn down. */
#define HUBS_KEPT 2
/* 35 MB. Hubs record little; the log of one that is a large workshop, too, is copied no further. */
#define HUB_ENTRIES_MAX 100000

struct log_row {
	struct log_id id;
	uint32_t owner;                /* its member, by place in the registry; ROW_NONE: unknown */
	uint64_t held, proved, target, seen;   /* store/log/heads.h */
	/* Fetching [held, target) from one link at a time, so that frames arrive in order. */
	bool sourced;
	uint32_t source;               /* valid while sourced */
	uint32_t live;                 /* frames in flight that are still needed */
	uint64_t next;                 /* first entry not requested yet */
	uint32_t span;                 /* entries to ask for in one frame */
	bool unheld;                   /* no link holds target */
	bool avoids;
	uint32_t avoid;                /* the link that failed last; valid while avoids */
	bool prefers;
	uint32_t prefer;               /* link that has the wanted branch; valid while prefers */
	unsigned stale;                /* stale frames in a row, since held last grew */
	int64_t retry_ms;              /* do not request before */
	int64_t taken_ms;              /* when a frame was last passed on to be stored */
	uint64_t vouched;              /* hubs that cosigned the seen head */
	uint64_t cosigned;             /* size that this node cosigned last */
	int64_t cosign_ms;             /* when to cosign; 0: not due */
	uint64_t mark, target_mark;    /* root_mark() of seen and target; 0: unknown */
	/* A forked log and its other branch have a row each, linked by partner. */
	uint32_t partner;              /* ROW_NONE: none */
	bool is_branch;
	/* The fork, and the bisection for its last common entry (evidence.c). */
	uint64_t forked;               /* level of the evidence; 0: not forked */
	unsigned fork_news;            /* times that forked has risen since the start */
	uint64_t split_from, split_to; /* sizes to compare with the other branch; 0: none */
	bool parting, part_last;
	int64_t part_ms;               /* time of the last question */
	uint32_t part_link;            /* peer that showed the other branch */
	uint64_t part_lo, part_hi;     /* sizes known to be common and not common */
	uint64_t part_tree, part_asked;
	/* The peer that owns this log. */
	int64_t shun_ms;               /* shunned until then */
	unsigned shuns;
	int64_t claim_ms;              /* its claims about our log are ignored until then */
	unsigned claims;
};

struct logs {
	unsigned count, room;
	struct log_row *row;           /* owned */
	uint32_t *sorted;              /* owned; rows sorted by log id; room elements */
	bool own_hidden;               /* in quarantine nothing is said about the own log, so that
	                                * all peers show what they know of it */
	/* Scope own: only the logs of some members are fetched. */
	bool own_scope;
	bool followed[MEMBERS_MAX];    /* by place in the registry; this member is among them */
	bool is_peer[MEMBERS_MAX];     /* the workshops in the settings, which are followed too */
	bool is_hub[MEMBERS_MAX];      /* the heads of hubs and of the authority are known to all */
	unsigned hubs;                 /* number of hubs, without the authority */
	uint32_t kept[HUBS_KEPT];      /* hubs whose logs are copied here, too; ROW_NONE: none */
	unsigned members, epochs;      /* members and closed logs that have rows */
	uint64_t marks;                /* hubs of the registry that may cosign */
	/* Summary and digest of all logs, computed again after a change. */
	bool dirty;
	struct log_size *told;         /* owned; sorted by log id; room elements */
	uint32_t told_count;
	struct hash digest;
};

/* Creates the rows of the member log, the own log and the registry. -1: no memory. */
int logs_init(struct logs *l, const struct registry *r, const char *member);
void logs_clear(struct logs *l);
/* Adds rows for new members of the registry. -1: no memory, some rows are missing. */
int logs_grow(struct logs *l, const struct registry *r);
/* Adds a row for the other branch of that forked log, which moves all rows. -1: no memory. */
int logs_branch(struct logs *l, uint32_t row);
/* Empties the row of a branch whose fork has ended. */
void logs_end_branch(struct logs *l, uint32_t row);
/* ROW_NONE: unknown. */
uint32_t logs_find(const struct logs *l, const struct log_id *id);
/* The hub that ranks next after that one, by places in the registry; ROW_NONE: before the first,
 * behind the last. Each node has another order, which stays when hubs come or go. */
uint32_t logs_next_hub(const struct logs *l, const struct registry *r, uint32_t hub);
/* Whether that log concerns this node: the member log, its own logs, and those of followed members
 * and peer workshops, and of the hubs that rank first. */
bool log_concerns(const struct logs *l, uint32_t row);
/* Whether this node wants the entries of that log; whether it wants at least its head. */
bool log_is_wanted(const struct logs *l, uint32_t row);
bool log_is_heard(const struct logs *l, uint32_t row);
/* What others may know of that log. Of the own log only signed entries count as held, and in
 * quarantine nothing is told. */
struct log_size logs_told(const struct logs *l, uint32_t row);
/* Computes told and digest again if something changed. */
void logs_refresh(struct logs *l);
/* Number of entries covered by seen heads of wanted logs of others that are not held. */
uint64_t logs_missing(const struct logs *l);
/* Restarts fetching at the first entry that is not held. */
void log_rewind(struct log_row *row);
/* Sets the delay before the next request, after a frame that did not fit. */
void log_stale(struct log_row *row, int64_t now_ms);
/* Shuns the member that owns this log, because it sent an invalid proof. */
void log_shun(struct log_row *row, int64_t now_ms);
/* Counts a claim of the member that owns this log to know more of ours. */
void log_claim(struct log_row *row, int64_t now_ms);

#endif
