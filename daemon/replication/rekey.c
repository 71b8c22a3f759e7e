/*
 * Compares the keys of this node with those that the member log has for it. If they differ, for
 * example because keys/ is an old copy, nothing is signed. The next keys are keys/sign.key.next and
 * keys/link.key.next. While these files exist, nothing more is signed with the present key, so that
 * the size from which the new key signs stays correct. When the member log has the new keys, they
 * replace the present ones.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "proto/note/secret.h"
#include "store/files/folder.h"
#include "store/files/keyfile.h"

static void key_path(const struct replication *self, const char *name, char *out, size_t room)
{
	snprintf(out, room, "%s/keys/%s", self->settings->home, name);
}

static bool is_there(const struct replication *self, const char *name)
{
	char path[sizeof self->settings->home + 32];
	key_path(self, name, path, sizeof path);
	return access(path, F_OK) == 0;
}

static struct signer *read_signer(const struct replication *self, const char *file,
				  const char *name, struct fault *f)
{
	char path[sizeof self->settings->home + 32];
	struct signer *s;
	uint8_t seed[32];
	key_path(self, file, path, sizeof path);
	if (keyfile_read(path, seed, f) < 0)
		return NULL;
	s = signer_create(name, KEY_ED25519, seed, f);
	secret_wipe(seed, sizeof seed);
	return s;
}

struct signer *rekey_next(const struct replication *self, const char *name, struct fault *f)
{
	return read_signer(self, "sign.key.next", name, f);
}

bool rekey_was_replaced(const struct replication *self)
{
	const struct verifier *v;
	for (unsigned i = 0; (v = registry_past_key(self->registry, &self->own->id, i)) != NULL;
	     i++) {
		if (!memcmp(v->key, signer_verifier(keys_signer(self->keys))->key, KEY_SIZE))
			return true;
	}
	return false;
}

static bool is_other_link_key(const struct replication *self)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	uint8_t key[LINK_KEY_SIZE];
	struct fault f;
	return m && replication_link_key(self, key, &f) == 0 && memcmp(m->link_key, key, sizeof key)
	       && memcmp(m->last_link_key, key, sizeof key);
}

/* Returns the member with the link key of this node and another name. NULL: none. */
static const struct member *admitted_as(const struct replication *self)
{
	uint8_t key[LINK_KEY_SIZE];
	const struct member *m;
	struct fault f;
	if (replication_link_key(self, key, &f) < 0)
		return NULL;
	m = registry_by_link_key(self->registry, key);
	return m && strcmp(m->name, self->settings->member) ? m : NULL;
}

bool rekey_is_misnamed(const struct replication *self)
{
	if (admitted_as(self))
		return true;
	return !self->own->awaits_restore && ledger_has_other_key(self->ledger)
	       && is_other_link_key(self) && !rekey_was_replaced(self) && !rekey_is_named(self);
}

/* Only the administrator knows which name is right. */
static void report_misnamed(struct replication *self)
{
	const struct member *m = admitted_as(self);
	struct fault f;
	if (m)
		fault_set(&f, FAULT_CONFIG,
			  "tracd.conf names this node \"%s\", but it was "
			  "admitted as \"%s\". Events are recorded but not published. Write member "
			  "= \"%s\" in tracd.conf and restart tracd",
			  self->settings->member, m->name, m->name);
	else
		fault_set(&f, FAULT_CONFIG,
			  "the name in tracd.conf, \"%s\", belongs to another "
			  "member. Events are recorded but not published. Choose another name "
			  "(member in tracd.conf). If you are reinstalling that member, restore "
			  "its keys with trac restore",
			  self->settings->member);
	alert_raise(self->runtime, TOPIC_NAME, &f);
}

/* words: NULL when that key is right. */
static void report_key(struct replication *self, enum topic key, const char *words)
{
	struct fault f;
	if (words)
		fault_words(&f, FAULT_REFUSED, words);
	alert_update(self->runtime, key, words ? &f : NULL);
}

/* Updates the alerts about wrong keys. Recording and lookups continue, since only the administrator
 * can provide the right keys. */
static void weigh_keys(struct replication *self)
{
	if (rekey_is_misnamed(self)) {
		report_misnamed(self);
		return;
	}
	alert_clear(self->runtime, TOPIC_NAME);
	report_key(
		self, TOPIC_SIGN_KEY,
		!ledger_has_other_key(self->ledger) ? NULL
		: rekey_was_replaced(self)
			? FAULT_WORDS(
				  "keys/sign.key is an old key of this node. Events are recorded but "
				  "not published. Replace the directory keys/ with its most recent "
				  "backup, then restart tracd")
			: FAULT_WORDS(
				  "keys/sign.key is not the key that the member log lists for this "
				  "node. Events are recorded but not published. If you just changed the "
				  "keys, wait for the member log to update. If not, restore the correct "
				  "keys/ and restart tracd"));
	report_key(
		self, TOPIC_LINK_KEY,
		!is_other_link_key(self)
			? NULL
			: FAULT_WORDS(
				  "keys/link.key does not match this node's key in the member log, so "
				  "other nodes refuse its connections. Restore the newest copy of keys/ "
				  "and restart tracd"));
}

static int sync_keys(const struct replication *self, struct fault *f)
{
	char path[sizeof self->settings->home + 32];
	key_path(self, "", path, sizeof path);
	return folder_sync_path(path, f);
}

static int take_file(const struct replication *self, const char *from, const char *to,
		     struct fault *f)
{
	char old[sizeof self->settings->home + 32], path[sizeof self->settings->home + 32];
	key_path(self, from, old, sizeof old);
	key_path(self, to, path, sizeof path);
	if (!is_there(self, from))
		return 0;
	if (rename(old, path) < 0)
		return fault_set(f, FAULT_IO, "cannot rename %s to %s", old, path);
	return sync_keys(self, f);
}

/* A request that a released version wrote may keep the link key, although the next one exists. */
static int take_link_key(const struct replication *self, struct fault *f)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	char path[sizeof self->settings->home + 32];
	uint8_t key[LINK_KEY_SIZE];
	if (!is_there(self, "link.key.next"))
		return 0;
	if (replication_link_key(self, key, f) < 0)
		return -1;
	if (memcmp(key, m->link_key, sizeof key) == 0) {
		key_path(self, "link.key.next", path, sizeof path);
		unlink(path);
		return 0;
	}
	if (fallback_keys_retain_current(self, f) < 0)
		return -1;
	return take_file(self, "link.key.next", "link.key", f);
}

static int rekey_take(struct replication *self, struct fault *f)
{
	char path[sizeof self->settings->home + 32];
	uint8_t secret[32];
	int rc;
	if (take_link_key(self, f) < 0 || take_file(self, "sign.key.next", "sign.key", f) < 0)
		return -1;
	const int result = keys_reload(self->keys, self->own->origin,
				       registry_verifier(self->registry)->name, f);
	if (result < 0)
		return -1;
	key_path(self, "link.key", path, sizeof path);
	rc = keyfile_read(path, secret, f);
	ledger_pause(self->ledger);
	if (rc == 0)
		rc = transport_rekey(self, secret, f);
	secret_wipe(secret, sizeof secret);
	if (rc < 0)
		return -1;
	fallback_keys_read(self);
	keys_set_rotating(self->keys, false);
	alert_clear(self->runtime, TOPIC_NEXT_KEYS);
	log_line(LOG_NOTE, "the member log now lists this node's new keys, which are used from now "
			   "on");
	return 0;
}

bool rekey_is_named(const struct replication *self)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	struct fault f;
	struct signer *next = m && is_there(self, "sign.key.next")
				      ? rekey_next(self, self->own->origin, &f)
				      : NULL;
	bool is = next && !memcmp(signer_verifier(next)->key, m->key.key, KEY_SIZE);
	signer_destroy(next);
	return is;
}

void rekey_check(struct replication *self)
{
	ledger_settle(self->ledger);
	fallback_keys_read(self);
	keys_set_rotating(self->keys, is_there(self, "sign.key.next"));
	if (!keys_are_rotating(self->keys))
		alert_clear(self->runtime, TOPIC_NEXT_KEYS);
	else if (self->settings->role == TRAC__ROLE__AUTHORITY)
		alert_raise_text(self->runtime, TOPIC_NEXT_KEYS,
				 "the new keys in keys/ await the guardians' signatures. Back up "
				 "the keys now, and run trac member succeed with the signed file. "
				 "Until then, events are recorded but not published");
	else
		alert_raise_text(self->runtime, TOPIC_NEXT_KEYS,
				 "the new keys in keys/ await the authority's "
				 "approval (trac member rotate writes the "
				 "request). Until the keys are approved, events "
				 "are recorded but not published");
	weigh_keys(self);
}

static void discard_excess(struct replication *self)
{
	enum { RETRY_MS = 10000 };
	struct fault f = { 0 };
	if (replaced_keys_discard_excess(self, &f) == 0)
		return;
	if (f.code == FAULT_FULL && self->gossip && ledger_index(self->ledger))
		job_schedule(&self->rekey_due, RETRY_MS);
	else
		runtime_fail(self->runtime, &f);
}

static void on_rest(void *ctx)
{
	struct replication *self = ctx;
	struct fault f = { 0 };
	if (runtime_is_stopping(self->runtime))
		return;
	discard_excess(self);
	if (runtime_is_stopping(self->runtime))
		return;
	replication_update_dials(self);
	transport_update(self);
	if (keys_are_rotating(self->keys) && rekey_is_named(self) && rekey_take(self, &f) < 0) {
		runtime_fail(self->runtime, &f);
		return;
	}
	weigh_keys(self);
	replication_update_keys(self);
	replication_notify_log(self, &self->own->id);
}

void rekey_follow(struct replication *self)
{

	/* not directly, because this may be called from a step of the state machine, and it closes
	 * links before their last messages are sent */
	job_schedule(&self->rekey_due, 0);
}

int rekey_open(struct replication *self, struct fault *f)
{
	job_init(&self->rekey_due, self->runtime, "follow new keys", on_rest, self);
	if (rekey_is_named(self) && rekey_take(self, f) < 0)
		return -1;
	rekey_check(self);
	if (replaced_keys_have_excess(self))
		rekey_follow(self);
	return 0;
}
