/* How this node is: for trac status, and as metrics. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/server/internal.h"
#include "proto/members/final.h"
#include "proto/wire/unpack.h"
#include "store/home/sql_state.h"
#include "store/log/branch.h"
#include "store/log/emptied.h"
#include "store/log/entries.h"
#include "store/log/evidence.h"
#include "store/lookup/lookup.h"
#include "store/watchlist/watchlist.h"

#define SET(r, field, value) ((r)->has_##field = true, (r)->field = (value))

/* --- forked logs --- */

/* Forked logs in one answer. Each has up to 26 KiB of evidence, and nobody reads more. */
#define FORKS_TOLD_MAX 64

/* Discarded events in one answer. */
#define DISCARDED_MAX 1000
#define DISCARDED_BYTES_MAX (1024 * 1024)

struct told_fork {
	Trac__Fork fork;
	char origin[ORIGIN_MAX + 1], from[MEMBER_NAME_MAX + 1];
};

struct told_forks {
	struct txn *txn;
	unsigned count;
	struct told_fork row[FORKS_TOLD_MAX];
	Trac__Fork *pointer[FORKS_TOLD_MAX];
	struct standing standing;
	struct counting_range *counted; /* by log number; NULL unless events are listed */
	ProtobufCBinaryData event[DISCARDED_MAX];
	size_t event_count, event_bytes;
};

/* Adds the events of one branch that do not count. Reports and other entries of tracd have no
 * body. */
static void list_discarded(struct told_forks *t, uint32_t log, uint64_t void_from, Trac__Fork *fork)
{
	const uint64_t counted_end = t->counted[log].to > t->counted[log].from ? t->counted[log].to
									       : 0;
	if (counted_end >= void_from)
		return; /* The rest of this branch is void, not discarded. */
	for (uint64_t i = counted_end > fork->common ? counted_end : fork->common;
	     i < log_size(t->txn, log); i++) {
		Trac__Event *e = event_stored(t->txn, (struct position){ log, i });
		const bool is_event = e && e->body_case != TRAC__EVENT__BODY__NOT_SET;
		struct span bytes;
		unpack_free(e);
		if (!is_event || !log_entry(t->txn, log, i, &bytes))
			continue;
		fork->discarded++;
		if (t->event_count == DISCARDED_MAX || t->event_bytes > DISCARDED_BYTES_MAX)
			continue;
		t->event[t->event_count++] = (ProtobufCBinaryData){ bytes.size,
								    (uint8_t *)bytes.data };
		t->event_bytes += bytes.size;
		fork->n_discarded_event++;
	}
}

static void fill_outcome(struct told_forks *t, uint32_t log, uint32_t branch, Trac__Fork *fork)
{
	const struct registry *r = t->standing.registry;
	const struct closed_log *end = registry_final_of(r, fork->origin);
	const struct member *m = log_author(r, t->txn, log);
	SET(fork, settled, registry_settles_fork(r, fork->origin));
	if (!fork->settled || !t->counted)
		return;
	const uint64_t void_from = strcmp(m->origin, fork->origin) == 0 ? m->revoked_from
									: REVOKED_NEVER;
	const uint64_t size = end && end->size < void_from ? end->size : void_from;
	if (t->counted[log].to < size && t->counted[branch].to < size)
		return;
	fork->has_discarded = branch && fork->branch_held >= fork->branch_size;
	fork->discarded_event = t->event + t->event_count;
	list_discarded(t, log, void_from, fork);
	if (branch)
		list_discarded(t, branch, void_from, fork);
}

static void answers_fill(struct told_forks *t, uint32_t log, bool proof)
{
	struct told_fork *to = &t->row[t->count];
	struct fork_evidence e;
	struct fork_row row;
	struct fault f;
	if (!fork_get(t->txn, log, &row) || evidence_parse(&e, row.bytes, &f) < 0
	    || !log_origin(t->txn, log, to->origin))
		return;
	trac__fork__init(&to->fork);
	to->fork.origin = to->origin;
	snprintf(to->from, sizeof to->from, "%s", row.from);
	to->fork.from = to->from;
	SET(&to->fork, found_ms, row.found_ms);
	SET(&to->fork, held, log_size(t->txn, log));
	SET(&to->fork, small, e.small.head.size);
	SET(&to->fork, large, e.large.head.size);
	SET(&to->fork, common, e.common);
	const uint32_t branch = branch_find(t->txn, log);
	struct log_state s = { 0 };

	if (branch)
		log_state(t->txn, branch, &s);
	SET(&to->fork, branch_held, s.held);
	SET(&to->fork, branch_size, s.head[HEAD_SEEN]);
	fill_outcome(t, log, branch, &to->fork);
	to->fork.has_evidence = proof;
	to->fork.evidence = (ProtobufCBinaryData){ proof ? row.bytes.size : 0,
						   proof ? (uint8_t *)row.bytes.data : NULL };
	t->pointer[t->count++] = &to->fork;
}

/* Reads the forked logs. Borrows from its transaction until forks_free(). */
static struct told_forks *read_forks(struct server *self, bool proof)
{
	struct told_forks *t = calloc(1, sizeof *t);
	struct fault f;
	t->txn = txn_begin(ledger_store(self->ledger), false, &f);
	const uint32_t last = t->txn ? log_last(t->txn) : 0;
	t->standing = (struct standing){ self->registry, self->settings->member };
	t->counted = proof && t->txn ? calloc(last + 1, sizeof *t->counted) : NULL;
	if (t->counted && standing_ranges(&t->standing, t->txn, t->counted, &f) < 0)
		memset(t->counted, 0, (last + 1) * sizeof *t->counted);
	for (uint32_t log = 1; log <= last && t->count < FORKS_TOLD_MAX; log++)
		answers_fill(t, log, proof);
	return t;
}

static void forks_free(struct told_forks *t)
{
	if (!t)
		return;
	txn_abort(t->txn);
	free(t->counted);
	free(t);
}

void answer_evidence(struct server *self, const Trac__Request *request, struct buffer *b)
{
	struct told_forks *t = read_forks(self, true);
	Trac__EvidenceReply body = TRAC__EVIDENCE_REPLY__INIT;
	(void)request;
	body.n_fork = t->count;
	body.fork = t->pointer;
	reply_body(TRAC__REPLY__BODY_EVIDENCE, &body, b);
	forks_free(t);
}

/* --- quarantine --- */

/* head: room for what out points to. */
static void recovery_fill(struct server *self, Trac__Recovery *out, struct checkpoint *head)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	struct gossip_status c;
	struct fault f;
	gossip_read_status(replication_gossip(self->replication), &c);
	SET(out, quarantine, c.is_quarantined || ledger_own_log(self->ledger)->is_suspect);
	SET(out, forked, c.is_forked);
	SET(out, waiting, ledger_count_held(self->ledger));
	SET(out, answers, c.reported);
	SET(out, answers_due, c.configured);
	SET(out, known, c.own_known);
	SET(out, epoch, m ? m->epoch : 1);
	SET(out, keys_wait, !ledger_may_sign(self->ledger));
	struct txn *t = txn_begin(ledger_store(self->ledger), false, &f);
	memset(head, 0, sizeof *head);
	if (!t || !head_get(t, ledger_own_log(self->ledger)->number, HEAD_PROVED, head, NULL)) {
		const struct frontier none = { .size = 0 };

		frontier_root(&none, &head->root);
	}
	txn_abort(t);
	SET(out, signed_size, head->size);
	out->has_signed_root = true;
	out->signed_root = (ProtobufCBinaryData){ HASH_SIZE, head->root.b };
}

static size_t list_names(const struct gossip_decision *d, char *name[GOSSIP_AWAITED_MAX])
{
	for (unsigned i = 0; i < d->awaited_count; i++)
		name[i] = (char *)d->awaited[i]->name;
	return d->awaited_count;
}

void answer_recover(struct server *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__RecoverRequest *q = request->recover;
	Trac__Recovery out = TRAC__RECOVERY__INIT;
	char *awaited[GOSSIP_AWAITED_MAX], *unconfirmed[GOSSIP_AWAITED_MAX];
	struct gossip_decision decision;
	struct checkpoint head;
	if (q->consent) {
		log_line(LOG_ALERT, "quarantine: the administrator has agreed to rely on the peers "
				    "that have answered");
		replication_consent(self->replication);
	}
	if (q->clock)
		record_confirm_clock(self->record);
	recovery_fill(self, &out, &head);
	gossip_decide_signing(replication_gossip(self->replication), &decision);
	SET(&out, log_complete, decision.is_log_complete);
	SET(&out, second_node, decision.reason == GOSSIP_SECOND_INSTANCE);
	SET(&out, consented, gossip_has_consent(replication_gossip(self->replication)));
	out.awaited = awaited;
	/* No answer can end the quarantine of a forked log. */
	out.n_awaited = out.quarantine && !out.forked ? list_names(&decision, awaited) : 0;
	gossip_decide_statement(replication_gossip(self->replication), &decision);
	out.unconfirmed = unconfirmed;
	out.n_unconfirmed = list_names(&decision, unconfirmed);
	reply_body(TRAC__REPLY__BODY_RECOVER, &out, b);
}

/* --- trac status --- */

/* Whether this node is to hold that log. */
static bool log_is_due(const struct server *self, struct txn *t, uint32_t log)
{
	char origin[ORIGIN_MAX + 1];
	struct log_id id;
	if (!ledger_own_log(self->ledger)->keeps_own_scope || !log_origin(t, log, origin))
		return true;
	log_id_of(origin, &id);
	return gossip_wants_log(replication_gossip(self->replication), &id);
}

static void count_entries(struct server *self, Trac__StatusReply *s)
{
	uint64_t entries = 0, missing = 0;
	unsigned logs = 0;
	struct fault f;
	struct txn *t = txn_begin(ledger_store(self->ledger), false, &f);
	if (!t)
		return;
	for (uint32_t log = 1; log <= log_last(t); log++) {
		struct log_state st;

		log_state(t, log, &st);
		if (log == ledger_member_log(self->ledger))
			continue;
		if (!branch_is(t, log)) {
			entries += st.held;
			logs += st.held > 0 && log != ledger_own_log(self->ledger)->holding_log;
		}
		if (st.head[HEAD_SEEN] > st.held && log_is_due(self, t, log))
			missing += st.head[HEAD_SEEN] - st.held;
	}
	SET(s, clean_ms, emptied_clean_ms(t));
	s->recount_left = ledger_recount_left(self->ledger, t);
	s->has_recount_left = s->recount_left > 0;
	if (!s->has_recount_left) {
		SET(s, alarms, watch_count(t, WATCH_ALARM, ""));
		SET(s, own_alarms, watch_count(t, WATCH_ALARM, self->settings->member));
		SET(s, own_disputes, watch_count(t, WATCH_DISPUTE, self->settings->member));
		SET(s, limbo, watch_count(t, WATCH_LIMBO, ""));
		SET(s, own_limbo, watch_count(t, WATCH_LIMBO, self->settings->member));
		SET(s, awaiting_total, indicators_count_waiting(self->indicators, t));
	}
	txn_abort(t);
	SET(s, entries, entries);
	SET(s, logs, logs);
	SET(s, missing, missing);
	SET(s, few_hubs, replication_count_undersigned(self->replication));
	SET(s, witness_policy, self->settings->witness_policy);
}

#define LARGE_NAMED_MAX 10
#define LARGE_READ_MAX 256

struct large_devices {
	Trac__LargeDevice row[LARGE_NAMED_MAX], *pointer[LARGE_NAMED_MAX];
	char device[LARGE_NAMED_MAX][TEXT_MAX + 1];
};

/* A workshop is told only of the devices on which it has an event. */
static void name_large(struct server *self, struct large_devices *out, Trac__StatusReply *s)
{
	struct watch_seed seed[LARGE_READ_MAX];
	struct fault ignored;
	struct txn *t = txn_begin(ledger_store(self->ledger), false, &ignored);
	const unsigned count = t ? watch_seeds_from(t, WATCH_LARGE, INT64_MIN, seed, LARGE_READ_MAX)
				 : 0;
	s->large = out->pointer;
	for (unsigned i = count; i-- > 0 && s->n_large < LARGE_NAMED_MAX;) {
		if (self->settings->role == TRAC__ROLE__WORKSHOP
		    && !watch_concerns(t, WATCH_LARGE, self->settings->member, seed[i].at))
			continue;
		const struct member *author = log_author(self->registry, t, seed[i].at.log);
		Trac__Event *e = event_stored(t, seed[i].at);
		Trac__LargeDevice *row = out->pointer[s->n_large] = &out->row[s->n_large];
		trac__large_device__init(row);
		row->device = out->device[s->n_large++];
		row->author = author ? (char *)author->name : "?";
		if (e && event_device(e))
			snprintf(row->device, TEXT_MAX + 1, "%s", event_device(e));
		else
			reference_write(t, seed[i].at, row->device);
		unpack_free(e);
	}
	txn_abort(t);
}

/* What was said on a link, unless hubs have signed that they held more. Both times are since
 * 1970. */
static struct gossip_copies best_copies(struct gossip_copies linked,
					const struct gossip_copies *signed_)
{
	if (linked.reported_ms)
		linked.reported_ms += clock_wall_ms() - clock_mono_ms();
	return signed_->held > linked.held ? *signed_ : linked;
}

/* Own entries that others hold: by what they said on links, and by the lines of hubs, which come on
 * a USB drive, too, and stay in the store. */
static void count_copies(const struct server *self, const struct gossip_status *counts,
			 Trac__StatusReply *s)
{
	struct gossip_copies one, two;
	struct fault f;
	struct txn *t = txn_begin(ledger_store(self->ledger), false, &f);
	if (!t)
		return;
	replication_find_copies(self->replication, t, &one, &two);
	if (head_copied(t, ledger_own_log(self->ledger)->number) > two.held) {
		two.held = head_copied(t, ledger_own_log(self->ledger)->number);
		/* or later */
		two.reported_ms = answer_recorded_ms(t, ledger_own_log(self->ledger)->number,
						     two.held);
	}
	one = best_copies(counts->at_one_member, &one);
	two = best_copies(counts->at_two_hubs, &two);
	if (counts->has_met_peer || one.held)
		SET(s, delivered, one.held);
	SET(s, delivered_said_ms, one.reported_ms);
	s->has_delivered_said_ms = one.held > 0 && one.reported_ms > 0;
	SET(s, at_two_hubs, two.held);
	SET(s, two_hubs_said_ms, two.reported_ms);
	s->has_two_hubs_said_ms = two.held > 0 && two.reported_ms > 0;
	SET(s, two_hubs_ms, answer_recorded_ms(t, ledger_own_log(self->ledger)->number, two.held));
	s->has_two_hubs_ms = s->two_hubs_ms > 0;
	txn_abort(t);
	SET(s, sent, counts->own_sent);
	SET(s, nodes, counts->peers);
	SET(s, no_hub_ms, counts->serverless_since_ms + clock_wall_ms() - clock_mono_ms());
	s->has_no_hub_ms = counts->serverless_since_ms > 0;
}

void answer_status(struct server *self, const Trac__Request *request, struct buffer *b)
{
	Trac__StatusReply s = TRAC__STATUS_REPLY__INIT;
	char *alert[ALERTS_MAX], key_hex[2 * LINK_KEY_SIZE + 1] = "";
	ProtobufCBinaryData parts[ALERTS_MAX];
	int64_t alert_ms[ALERTS_MAX];
	uint64_t topic[ALERTS_MAX];
	Trac__Dial dial[DIALS_ROOM], *dials[DIALS_ROOM];
	uint8_t key[LINK_KEY_SIZE];
	Trac__Recovery recovery = TRAC__RECOVERY__INIT;
	struct large_devices large;
	struct gossip_status counts;
	struct checkpoint head;
	struct fault f;
	(void)request;
	server_check_health(self); /* who has just made a copy looks whether all is well */
	gossip_read_status(replication_gossip(self->replication), &counts);
	s.network = (char *)self->settings->network;
	s.member = (char *)self->settings->member;
	SET(&s, role, self->settings->role);
	s.version = (char *)TRAC_VERSION;
	SET(&s, own_size, ledger_own_log(self->ledger)->size);
	SET(&s, published_size, gossip_signed_size(replication_gossip(self->replication)));
	count_copies(self, &counts, &s);
	SET(&s, own_scope, ledger_own_log(self->ledger)->keeps_own_scope);
	count_entries(self, &s);
	if (!s.has_recount_left)
		name_large(self, &large, &s);
	SET(&s, links, counts.connections);
	SET(&s, members_size, registry_size(self->registry));
	SET(&s, revoked, replication_is_revoked(self->replication));
	SET(&s, admitted, ledger_is_admitted(self->ledger) && !s.revoked);
	SET(&s, started_ms, runtime_started_ms(self->runtime));
	SET(&s, net_restarts, replication_count_restarts(self->replication));
	SET(&s, store_bytes, store_bytes(ledger_store(self->ledger)));
	SET(&s, index_tail, index_tail(ledger_index(self->ledger)));
	SET(&s, catching_up, ledger_is_deriving(self->ledger));
	SET(&s, http_port, web_port(self));
	s.dashboard = (char *)web_dashboard(self);
	s.listen = (char *)replication_listen_address(self->replication);
	if (replication_link_key(self->replication, key, &f) == 0)
		hex_write(key_hex, key, sizeof key);
	s.link_key = key_hex;
	record_fill_clock_status(self->record, &s);
	recovery_fill(self, &recovery, &head);
	s.recovery = &recovery;
	for (unsigned i = 0; i < runtime_alerts(self->runtime)->count; i++) {
		alert[i] = (char *)runtime_alerts(self->runtime)->item[i].fault.text;
		parts[i] = reply_parts(&runtime_alerts(self->runtime)->item[i].fault);
		alert_ms[i] = runtime_alerts(self->runtime)->item[i].since_ms;
		topic[i] = runtime_alerts(self->runtime)->item[i].topic;
	}
	s.n_alert = s.n_alert_ms = runtime_alerts(self->runtime)->count;
	s.alert = alert;
	s.alert_ms = alert_ms;
	s.n_alert_topic = runtime_alerts(self->runtime)->count;
	s.alert_topic = topic;
	s.n_alert_parts = runtime_alerts(self->runtime)->count;
	s.alert_parts = parts;
	s.n_dial = fill_dials(self, dial, dials);
	s.dial = dials;
	struct told_forks *forks = read_forks(self, false);
	s.n_fork = forks->count;
	s.fork = forks->pointer;
	reply_body(TRAC__REPLY__BODY_STATUS, &s, b);
	forks_free(forks);
}

/* --- metrics, as text for Prometheus, or as OpenMetrics, which names a counter without the _total
 * of its samples --- */

static void gauge(struct buffer *b, const char *name, const char *help, uint64_t value)
{
	write_format(b, "# TYPE %s gauge\n# HELP %s %s\n%s %llu\n", name, name, help, name,
		     (unsigned long long)value);
}

/* Age of the last backup, room on the disk, the clock, and the version. What is not known is left
 * out. */
static void machine(struct server *self, struct buffer *b)
{
	Trac__StatusReply s = TRAC__STATUS_REPLY__INIT;
	char path[sizeof self->settings->home + 16];
	struct statvfs disk;
	struct stat saved;
	write_format(b,
		     "# TYPE tracd_build_info gauge\n# HELP tracd_build_info Version of tracd.\n"
		     "tracd_build_info{version=\"%s\"} 1\n",
		     TRAC_VERSION);
	if (statvfs(self->settings->home, &disk) == 0)
		gauge(b, "tracd_disk_free_bytes", "Free space on the disk of the database.",
		      (uint64_t)disk.f_bavail * disk.f_frsize);
	/* trac backup writes it anew after each one that is good */
	snprintf(path, sizeof path, "%s/last-backup", self->settings->home);
	if (stat(path, &saved) == 0 && saved.st_mtime * 1000 <= clock_wall_ms())
		gauge(b, "tracd_backup_age_seconds", "Time since the last successful backup.",
		      (uint64_t)(clock_wall_ms() / 1000 - saved.st_mtime));
	const int64_t sql_ms = *self->settings->sql ? sql_state_current_ms(self->settings->home)
						    : 0;
	if (sql_ms && sql_ms <= clock_wall_ms())
		gauge(b, "tracd_sql_age_seconds", "Time since the copy in PostgreSQL was complete.",
		      (uint64_t)(clock_wall_ms() - sql_ms) / 1000);
	gauge(b, "tracd_server", "1 for a hub or the authority, 0 for a workshop.",
	      self->settings->role != TRAC__ROLE__WORKSHOP);
	record_fill_clock_status(self->record, &s);
	if (s.has_clock_ahead_ms)
		write_format(b,
			     "# TYPE tracd_clock_ahead_seconds gauge\n"
			     "# HELP tracd_clock_ahead_seconds How far the clock of this "
			     "machine is ahead of the hubs.\n"
			     "tracd_clock_ahead_seconds %.3f\n",
			     (double)s.clock_ahead_ms / 1000);
}

static void write_counters(struct server *self, struct buffer *b, bool openmetrics,
			   const struct gossip_status *c)
{
	const char *end = openmetrics ? "" : "_total";
	const struct {
		const char *name, *help;
		uint64_t value;
	} counter[] = {
		{ "tracd_net_restarts", "Restarts of the transport process.",
		  replication_count_restarts(self->replication) },
		{ "tracd_messages_in", "Gossip messages received.", c->counters.messages_in },
		{ "tracd_messages_out", "Gossip messages sent.", c->counters.messages_out },
		{ "tracd_frames_taken", "Batches of entries received, verified and stored.",
		  c->counters.frames_in },
		{ "tracd_frames_served", "Batches of entries sent to peers.",
		  c->counters.frames_out },
		{ "tracd_heads_taken", "Checkpoints received, verified and stored.",
		  c->counters.checkpoints_in },
		{ "tracd_rejected", "Checkpoints and batches of entries that failed verification.",
		  c->counters.invalid },
		{ "tracd_cosigned", "Checkpoints of other logs cosigned.",
		  ledger_cosignatures(self->ledger) },
	};
	for (size_t i = 0; i < sizeof counter / sizeof counter[0]; i++) {
		const char *name = counter[i].name;
		write_format(b, "# TYPE %s%s counter\n# HELP %s%s %s\n%s_total %llu\n", name, end,
			     name, end, counter[i].help, name,
			     (unsigned long long)counter[i].value);
	}
}

static void write_alerts_by_cause(const struct alerts *a, struct buffer *b)
{
	write_format(b, "# HELP tracd_alerts_by_cause Alerts, by the label cause.\n"
			"# TYPE tracd_alerts_by_cause gauge\n");
	for (unsigned topic = 0; topic < TOPICS; topic++) {
		unsigned count = 0;
		for (unsigned i = 0; i < a->count; i++)
			count += (a->item[i].topic & UINT8_MAX) == topic;
		if (topic != TOPIC_ALARMS)
			write_format(b, "tracd_alerts_by_cause{cause=\"%s\"} %u\n",
				     topic_label(topic), count);
	}
}

/* A partial number of alarms would look like good news, so a recount omits it. */
static void write_alarms(const struct server *self, struct txn *t, struct buffer *b)
{
	const uint64_t left = ledger_recount_left(self->ledger, t);
	gauge(b, "tracd_recounting",
	      "1 while the alarms and the indicators are being recounted, otherwise 0.", left > 0);
	if (left > 0)
		return;
	gauge(b, "tracd_own_alarms", "Alarms about devices that this member has handled.",
	      watch_count(t, WATCH_ALARM, self->settings->member));
	gauge(b, "tracd_alarms", "Alarms in all stored logs.", watch_count(t, WATCH_ALARM, ""));
}

static void write_contacts(const struct server *self, struct txn *t, struct buffer *b)
{
	write_format(b, "# HELP tracd_last_contact_seconds Unix time of the last contact with a "
			"workshop, or else of its admission.\n"
			"# TYPE tracd_last_contact_seconds gauge\n");
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		const int64_t since_ms = members_silent_since_ms(self, t, m);
		if (since_ms > 0)
			write_format(b, "tracd_last_contact_seconds{member=\"%s\"} %lld\n", m->name,
				     (long long)(since_ms / 1000));
	}
}

void metrics_write(struct server *self, struct buffer *b, bool openmetrics)
{
	struct gossip_status c;
	uint64_t entries = 0, forked = 0;
	struct fault f;
	struct txn *t = txn_begin(ledger_store(self->ledger), false, &f);
	for (uint32_t log = 1; t && log <= log_last(t); log++) {
		entries += log == ledger_member_log(self->ledger) || branch_is(t, log)
				   ? 0
				   : log_size(t, log);
		forked += fork_level(t, log) > 0;
	}
	if (t) {
		write_alarms(self, t, b);
		write_contacts(self, t, b);
	}
	txn_abort(t);
	gossip_read_status(replication_gossip(self->replication), &c);
	server_check_health(self);
	gauge(b, "tracd_own_entries", "Entries in the log of this node.",
	      ledger_own_log(self->ledger)->size);
	gauge(b, "tracd_published_entries", "Entries in the log of this node that are signed.",
	      gossip_signed_size(replication_gossip(self->replication)));
	gauge(b, "tracd_entries", "Entries stored, in all logs.", entries);
	gauge(b, "tracd_missing_entries",
	      "Entries that signed checkpoints announce but this node "
	      "has not received.",
	      c.missing);
	gauge(b, "tracd_members", "Members of the network.", registry_count(self->registry));
	gauge(b, "tracd_links", "Open connections to peers.", c.connections);
	gauge(b, "tracd_alerts", "Alerts that need action from the administrator.",
	      runtime_alerts(self->runtime)->count);
	write_alerts_by_cause(runtime_alerts(self->runtime), b);
	gauge(b, "tracd_quarantine",
	      "1 while this node is in quarantine and signs nothing, "
	      "otherwise 0.",
	      ledger_own_log(self->ledger)->is_suspect || c.is_quarantined);
	gauge(b, "tracd_waiting_entries",
	      "Recorded entries that wait for the end of the "
	      "quarantine.",
	      ledger_count_held(self->ledger));
	gauge(b, "tracd_forked_logs", "Logs known to be forked (signed in two histories).", forked);
	gauge(b, "tracd_few_hubs_logs", "Logs cosigned by fewer hubs than witness_policy requires.",
	      replication_count_undersigned(self->replication));
	gauge(b, "tracd_index_tail", "Entries that wait to be indexed.",
	      index_tail(ledger_index(self->ledger)));
	gauge(b, "tracd_store_bytes", "Bytes used by the database.",
	      store_bytes(ledger_store(self->ledger)));
	gauge(b, "tracd_control_clients", "Connected local clients.", control_clients(self));
	gauge(b, "tracd_uptime_seconds", "Time since tracd started.",
	      (uint64_t)(clock_wall_ms() - runtime_started_ms(self->runtime)) / 1000);
	write_counters(self, b, openmetrics, &c);
	machine(self, b);
	write_format(b, "# EOF\n");
}
