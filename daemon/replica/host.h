/* The functions that a host provides to a replica. Include replica.h instead of this file. */
#ifndef TRAC_REPLICA_HOST_H
#define TRAC_REPLICA_HOST_H

#include "daemon/gossip/gossip.h"
#include "proto/fork/log_copy.h"

enum replica_access {
	REPLICA_READ,   /* committed data */
	REPLICA_WRITE,  /* the shared transaction, which the host commits later */
	REPLICA_APPEND, /* the same, for a peer's entries; the host may refuse for lack of space */
	REPLICA_SIGN,   /* the same, after all recorded entries have been committed */
	REPLICA_ALONE,  /* the own log in a separate transaction, which close() commits */
};

struct replica_log {
	struct log_id id;
	enum replica_access access;
	char origin[ORIGIN_MAX + 1];
	struct log_copy copy;
};

struct replica_change {
	enum replica_change_kind {
		REPLICA_CHECKPOINT, /* a new checkpoint, or new signatures on one */
		REPLICA_ENTRIES,
		REPLICA_EVIDENCE,
		REPLICA_COSIGNATURE, /* by this hub */
		REPLICA_TARGET,      /* only the target checkpoint has changed */
	} kind;
	size_t bytes;
	uint64_t start; /* the new entries */
	unsigned count;
	bool more_follows; /* The target has further entries. */
};

/* The operations that can fail for a local reason, such as a full disk. */
enum replica_task { REPLICA_STORING, REPLICA_SIGNING, REPLICA_COSIGNING, REPLICA_MOVING };

struct replica_host {
	/* --- transactions --- */

	/* Sets the origin and the copy for the id and the access that `log` has. Returns 1, or 0 if
	 * the log is unknown, or -1. */
	int (*open)(void *context, struct replica_log *log, struct fault *f);
	/* Ends REPLICA_READ or REPLICA_ALONE. */
	int (*close)(void *context, struct replica_log *log, struct fault *f);
	/* Notes a change in the shared transaction. The host may commit at once, so `log` is
	 * invalid afterwards. After the commit, the host calls replica_report_log(). */
	void (*changed)(void *context, const struct replica_log *log,
			const struct replica_change *change);
	void (*commit)(void *context);

	/* --- the own log --- */

	/* Returns true if the own log has recorded entries that no GOSSIP_ON_LOG has reported. */
	bool (*has_uncommitted)(void *context);
	/* Checks the unsigned entries for damage, and then saves the high-water mark durably. */
	int (*prepare_signature)(void *context, const struct replica_log *own,
				 const struct checkpoint *c, struct fault *f);

	/* These three are durable when they return, and can be repeated after a failure. The first
	 * moves the unsigned entries to the holding log, which then also receives new entries. The
	 * second appends the holding log to the own log, without duplicates. The third does the
	 * same, but first renews the high-water mark, and finally directs new entries to the own
	 * log. */
	int (*hold_unsigned)(void *context, struct fault *f);
	int (*return_held)(void *context, struct fault *f);
	int (*end_holding)(void *context, struct fault *f);
	uint64_t (*count_held)(void *context);
	/* Computes the root that the own log would have at this size after return_held(). */
	int (*predict_root)(void *context, const struct replica_log *own, uint64_t size,
			    struct hash *out);

	/* --- results --- */

	void (*send)(void *context, uint32_t connection, const struct gossip *message);
	/* Executes an effect that concerns no log: connections, alerts, timers and deliveries. */
	void (*execute)(void *context, const struct gossip_effect *effect);
	/* Passes an event to the state machine, after the remaining effects of the current step. */
	void (*report)(void *context, const struct gossip_event *event);
	/* Reports the result of a task. The error is NULL after a success. */
	void (*finished)(void *context, enum replica_task task, struct fault *error);
	/* Reports that validly signed data contradicts the stored entries of a log. */
	void (*contradicted)(void *context, const struct replica_log *log);
	void (*raise_alert)(void *context, enum topic topic, const struct fault *f);
	void (*write_log)(void *context, bool is_urgent, const char *line);
	int64_t (*wall_ms)(void *context);
};

#endif
