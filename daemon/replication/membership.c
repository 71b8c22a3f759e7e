/* The member log and the registry computed from it. */
#include <stdio.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "proto/members/request.h"
#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/log/checked.h"
#include "store/upkeep/aside.h"

int replication_describe_self(const struct replication *self, struct member *m, struct fault *f)
{
	const struct settings *s = self->settings;
	*m = (struct member){ .role = s->role, .revoked_from = REVOKED_NEVER };
	snprintf(m->name, sizeof m->name, "%s", s->member);
	snprintf(m->origin, sizeof m->origin, "%s", self->own->origin);
	snprintf(m->structure, sizeof m->structure, "%s", s->structure);
	snprintf(m->commune, sizeof m->commune, "%s", s->commune);
	snprintf(m->title, sizeof m->title, "%s", s->title);
	if (s->address[0])
		snprintf(m->address[m->address_count++], sizeof m->address[0], "%s", s->address);
	m->key = *signer_verifier(keys_signer(self->keys));
	return replication_link_key(self, m->link_key, f);
}

/* Stores the head that the authority has signed. It replaces heads that were signed with the
 * previous key and whose entries nobody has shown. */
static int take_own(struct replication *self, struct txn *t, struct span note, struct fault *f)
{
	struct head h;
	if (head_parse(&h, note, f) < 0)
		return -1;
	const struct log_copy *members = STORED_LOG(t, ledger_member_log(self->ledger));
	if (replica_store_member_checkpoint(replication_replica(self), members, &h, f) == 0)
		return 0;
	if (f->code != FAULT_UNPROVED)
		return -1;
	return fault_set(f, FAULT_REFUSED,
			 "this node can no longer change the list of members: "
			 "the authority's key was used elsewhere to sign a "
			 "conflicting list (%llu entries). If the key was "
			 "stolen, ask its guardians to replace it: see trac "
			 "member succession",
			 (unsigned long long)h.c.size);
}

static int sign_members(struct replication *self, struct txn *t, const struct signer *s,
			struct fault *f)
{
	struct checkpoint c = { 0 };
	struct buffer text, note;
	struct frontier at;
	int rc = -1;
	buffer_init(&text, CHECKPOINT_BYTES_MAX);
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	snprintf(c.origin, sizeof c.origin, "%s", registry_verifier(self->registry)->name);
	if (!log_frontier(t, ledger_member_log(self->ledger), &at))
		goto out;
	c.size = at.size;
	frontier_root(&at, &c.root);
	checkpoint_write(&c, &text);
	registry_successions(self->registry, &text);
	if (text.failed)
		buffer_check(&text, FAULT_WORDS("the signed text"), f);
	else if (note_sign(&note, (struct span){ text.data, text.used }, s, f) == 0)
		rc = take_own(self, t, (struct span){ note.data, note.used }, f);
out:
	buffer_clear(&text);
	buffer_clear(&note);
	return rc;
}

/* Appends a statement and signs the new head in one transaction. */
static int append_statement(struct replication *self, struct span statement, const struct signer *s,
			    struct fault *f)
{
	struct txn *t = txn_begin(self->store, true, f);
	if (!t)
		return -1;
	/* statements are few and binding, so check all of them before signing */
	if (checked_log(t, ledger_member_log(self->ledger), 0, f) < 0) {
		txn_abort(t);
		return -1;
	}
	log_append(t, ledger_member_log(self->ledger), &statement, 1, NULL);
	aside_set_doubt(t, ledger_member_log(self->ledger), false);
	if (!txn_failed(t) && sign_members(self, t, s, f) < 0) {
		txn_abort(t);
		return -1;
	}
	return txn_commit(t, f);
}

static int found_network(struct replication *self, struct fault *f)
{
	struct member m;
	struct buffer b;
	int rc = -1;
	buffer_init(&b, ENTRY_SIZE_MAX);
	if (replication_describe_self(self, &m, f) == 0
	    && found_write_private(&b, self->settings->network, &m, clock_wall_ms(), f) == 0)
		rc = append_statement(self, (struct span){ b.data, b.used },
				      keys_member_signer(self->keys), f);
	buffer_clear(&b);
	if (rc == 0)
		log_line(LOG_NOTE, "founded the network %s", self->settings->network);
	return rc;
}

/* Refuses to start an authority whose key differs from the one in the member log, because it would
 * fork the log. */
static int check_key(const struct replication *self, bool is_founding, struct fault *f)
{
	if (!keys_member_signer(self->keys) || (registry_size(self->registry) == 0 && !is_founding)
	    || !memcmp(signer_verifier(keys_member_signer(self->keys))->key,
		       registry_verifier(self->registry)->key, KEY_SIZE))
		return 0;
	/* the next key is already listed: rekey_open() adopts it */
	if (registry_size(self->registry) > 0 && rekey_is_named(self))
		return 0;
	/* A restored member log may be older than a succession. The quarantine lasts until the
	 * member log lists the key. */
	if (self->own->awaits_restore)
		return 0;
	return fault_set(f, FAULT_CONFIG,
			 "%s/keys/sign.key does not match authority.vkey, so this "
			 "node is not the authority of %s",
			 self->settings->home, self->settings->network);
}

/* True if this home may found the network. If it has done so before, the member log can only come
 * back from peers: a second founding would start another history with the same key. A log of its
 * own also shows that it is not new. */
static bool may_found(const struct replication *self, struct txn *t)
{
	const uint32_t own = log_find(t, self->own->origin);
	/* nobody else holds the member log of a standalone node */
	if (ledger_is_standalone(self->ledger))
		return true;
	return !self->own->awaits_restore && (!own || log_size(t, own) == 0)
	       && !watermark_may_know_members(self->ledger);
}

static void await(struct replication *self)
{
	struct fault f;
	ledger_suspect(self->ledger);
	fault_set(
		&f, FAULT_UNPROVED,
		"this authority has lost its member log and cannot make "
		"membership changes. The first member that connects brings the log back. To start a new network "
		"instead, delete the directory where the old node recorded "
		"what it signed (see the \"fence\" setting)");
	alert_raise(self->runtime, TOPIC_MEMBERS, &f);
}

int membership_open(struct replication *self, bool *is_founding, struct fault *f)
{
	struct txn *t;
	uint64_t size;
	if (ledger_open_member_log(self->ledger, &size, f) < 0)
		return -1;
	t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	*is_founding = keys_member_signer(self->keys) && size == 0 && may_found(self, t);
	if (txn_commit(t, f) < 0)
		return -1;
	if (keys_member_signer(self->keys) && size == 0 && !*is_founding)
		await(self);
	if (size == 0 && check_key(self, *is_founding, f) < 0)
		return -1;
	if (*is_founding && found_network(self, f) < 0)
		return -1;
	membership_follow(self);
	return check_key(self, *is_founding, f);
}

bool membership_follow(struct replication *self)
{
	uint64_t before = registry_size(self->registry);
	struct fault f = { 0 };
	struct txn *t = txn_begin(self->store, false, &f);
	const bool was_member = registry_by_name(self->registry, self->settings->member) != NULL;
	struct span bytes;
	if (!t)
		return false;
	if (before < log_size(t, ledger_member_log(self->ledger)))
		ledger_pause(self->ledger);
	while (registry_size(self->registry) < log_size(t, ledger_member_log(self->ledger))) {
		/* disk damage must not change who is a member */
		if (!checked_entry(t, ledger_member_log(self->ledger),
				   registry_size(self->registry), &bytes, &f)) {
			alert_raise(self->runtime, TOPIC_DAMAGE, &f);
			break;
		}
		if (registry_apply(self->registry, registry_size(self->registry), bytes, &f) < 0) {
			fault_prefix(&f, "member log, entry %llu",
				     (unsigned long long)registry_size(self->registry));
			alert_raise(self->runtime, TOPIC_DAMAGE, &f);
			break;
		}
	}
	txn_abort(t);
	if (before == 0 && registry_size(self->registry) > 0)
		alert_clear(self->runtime, TOPIC_MEMBERS);
	if (self->gossip && !was_member && registry_by_name(self->registry, self->settings->member))
		log_line(LOG_NOTE, "%s is admitted to the network %s", self->settings->member,
			 self->settings->network);
	/* the entries that count may have changed if a log was closed or a member revoked */
	if (registry_size(self->registry) > before)
		ledger_recount(self->ledger);
	return registry_size(self->registry) > before;
}

/* Appends the statement with the authority's next key, which is the first one signed with that key.
 * The checkpoint contains the proof of the change, which the registry only has after applying the
 * statement. */
static int append_succession(struct replication *self, struct span statement,
			     const uint8_t key[KEY_SIZE], struct fault *f)
{
	struct registry *r = self->registry;
	struct signer *next = rekey_next(self, registry_verifier(r)->name, f);
	if (!next || memcmp(key, signer_verifier(next)->key, KEY_SIZE) != 0) {
		signer_destroy(next);
		return fault_set(f, FAULT_REFUSED,
				 "keys/sign.key.next is missing, or is not the key that the "
				 "guardians have signed. Run trac member succession again, and "
				 "have the new request signed");
	}
	ledger_pause(self->ledger);
	int rc = registry_apply(r, registry_size(r), statement, f);
	if (rc == 0 && append_statement(self, statement, next, f) < 0)
		rc = fault_copy(f, FAULT_IO, f->text);
	signer_destroy(next);
	return rc;
}

/* Size of the largest known head of that log, including those in the evidence of a fork. */
static uint64_t signed_known(struct txn *t, uint32_t log)
{
	struct fork_evidence e;
	struct log_state s;
	struct fork_row row;
	struct fault f;
	log_state(t, log, &s);
	if (fork_get(t, log, &row) && evidence_parse(&e, row.bytes, &f) == 0
	    && e.large.head.size > s.head[HEAD_SEEN])
		return e.large.head.size;
	return s.head[HEAD_SEEN];
}

/* Checks the size from which new keys sign. Heads that the present key has signed beyond it would
 * lose their proof, so that the member could deny published entries. Refuse if such a head is
 * known. */
static int check_rotation(struct replication *self, const Trac__Rotate *rotate, struct fault *f)
{
	const struct member *m = registry_by_name(self->registry, rotate->name ? rotate->name : "");
	struct txn *t = m ? txn_begin(self->store, false, f) : NULL;
	uint64_t known = 0;
	uint32_t number;
	if (!m)
		return 0; /* registry_check() reports this */
	if (!t)
		return -1;
	number = log_find(t, m->origin);
	if (number)
		known = signed_known(t, number);
	txn_abort(t);
	if (known <= rotate->from_index)
		return 0;
	return fault_set(f, FAULT_REFUSED,
			 "the key change request of \"%s\" is outdated: it says "
			 "that the old key signed %llu entries, but that key has "
			 "now signed %llu. Ask for a new request, or add --stolen "
			 "if a thief keeps signing. If the log has forked, the "
			 "member must first start a new log with trac recover",
			 m->name, (unsigned long long)rotate->from_index,
			 (unsigned long long)known);
}

bool membership_may_be_outdated(const struct replication *self)
{
	struct fault ignored;
	struct txn *t = txn_begin(self->store, false, &ignored);
	const bool is_in_doubt = !t || aside_doubt(t, ledger_member_log(self->ledger));
	txn_abort(t);
	return is_in_doubt;
}

int replication_check_member_log(const struct replication *self, struct fault *f)
{
	struct gossip_status status;
	gossip_read_status(self->gossip, &status);
	if (!status.is_member_log_forked)
		return 0;
	return fault_set(
		f, FAULT_REFUSED,
		"the list of members exists in two conflicting versions, so no node would accept a "
		"change. The authority must first replace its key: see trac member succession");
}

void member_list_append(char list[MEMBER_LIST_TEXT], const struct member *m)
{
	const size_t used = strlen(list);
	const bool fits = used + strlen(", ") + strlen(m->name) + sizeof ", ..."
			  <= MEMBER_LIST_TEXT;
	if (!strstr(list, ", ..."))
		snprintf(list + used, MEMBER_LIST_TEXT - used, "%s%s", used ? ", " : "",
			 fits ? m->name : "...");
}

int replication_check_awaited(const struct replication *self, struct fault *f)
{
	char names[MEMBER_LIST_TEXT] = "";
	struct gossip_decision d;
	gossip_decide_statement(self->gossip, &d);
	if (d.verdict == GOSSIP_SIGN_NOW)
		return 0;
	if (d.awaited_count == 0)
		return fault_set(
			f, FAULT_BUSY,
			"this authority is still fetching a newer list of members. Try again in a "
			"minute. If the list never arrives, run trac recover --consent");
	for (unsigned i = 0; i < d.awaited_count; i++)
		member_list_append(names, d.awaited[i]);
	return fault_set(
		f, FAULT_REFUSED,
		"this authority was restored. Until all members have confirmed its list of members, it "
		"changes no member and attests no certificate. It awaits: %s. Let them connect. If no "
		"member was changed after the backup, you can continue without them: run trac recover "
		"--consent",
		names);
}

static int refuse_in_quarantine(struct fault *f)
{
	return fault_set(f, FAULT_REFUSED,
			 "cannot change the members while this node is "
			 "in quarantine. This node's copy of the member "
			 "log may be incomplete, so a change could "
			 "conflict with one that was already published. "
			 "Run trac recover");
}

/* Checks, appends and signs it. */
static int append(struct replication *self, struct span statement, struct fault *f)
{
	Trac__Statement *s = unpack(&trac__statement__descriptor, statement, UNPACK_STRICT, f);
	int rc = s ? registry_check(self->registry, statement, f) : -1;
	if (rc == 0 && s->body_case != TRAC__STATEMENT__BODY_SUCCEED)
		rc = self->own->is_suspect ? refuse_in_quarantine(f)
					   : replication_check_member_log(self, f);
	if (rc == 0 && s->body_case == TRAC__STATEMENT__BODY_ROTATE)
		rc = check_rotation(self, s->rotate, f);
	if (rc == 0)
		rc = watermark_check_writable(self->ledger, f);
	if (rc == 0)
		rc = s->body_case == TRAC__STATEMENT__BODY_SUCCEED
			     ? append_succession(self, statement, s->succeed->sign_key.data, f)
			     : append_statement(self, statement, keys_member_signer(self->keys), f);
	unpack_free(s);
	return rc;
}

int replication_check_authority(const struct replication *self, struct fault *f)
{
	if (ledger_is_standalone(self->ledger))
		return fault_set(f, FAULT_REFUSED,
				 "a standalone workshop has no members. To found "
				 "a network, run trac init authority on another "
				 "machine, then join that network from this "
				 "node");
	if (!keys_member_signer(self->keys))
		return fault_set(f, FAULT_REFUSED,
				 "only the authority can change the members of "
				 "%s. Run this command on the authority's node",
				 self->settings->network);
	if (rekey_was_replaced(self))
		return fault_set(
			f, FAULT_REFUSED,
			"keys/sign.key is an old key of this node. Events are recorded but "
			"not published. Replace the directory keys/ with its most recent "
			"backup, then restart tracd");
	/* A quarantine cannot end while the next key is pending, so append() then accepts the
	 * succession. The members must still confirm that the member log is complete. */
	if (self->own->is_suspect && !keys_are_rotating(self->keys))
		return refuse_in_quarantine(f);
	return replication_check_awaited(self, f);
}

int replication_add_statement(struct replication *self, struct span statement, struct fault *f)
{
	struct fault late = { 0 };
	if (replication_check_authority(self, f) < 0)
		return -1;
	ledger_settle(self->ledger);
	if (append(self, statement, f) < 0) {
		if (f->code == FAULT_IO)
			runtime_fail(self->runtime, f);
		return -1;
	}
	/* The statement is durable and valid now. A failure reported here would make the
	 * administrator repeat it. */
	if (watermark_update(self->ledger, &late) < 0) {
		if (late.code == FAULT_IO)
			runtime_fail(self->runtime, &late);
		else
			alert_incident(self->runtime, &late);
	}
	engine_set(self, (struct gossip_event){ .type = GOSSIP_SET_STATED });
	membership_follow(self);
	replication_notify_log(self, registry_log(self->registry));
	ledger_announce_members(self->ledger);
	return 0;
}
