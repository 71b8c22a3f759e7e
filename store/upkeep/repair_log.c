/* Repairs one log by copying everything that can be proved. */
#include "store/upkeep/repair_internal.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "proto/members/standalone.h"
#include "store/db/row.h"
#include "store/log/branch.h"
#include "store/log/emptied.h"
#include "store/log/followed.h"
#include "store/log/tree_row.h"
#include "store/upkeep/aside.h"

/* Number of entries written in one transaction. */
#define STEP 1000
/* Number of damaged entries that are reported and stored one by one. The whole old file is kept
 * anyway. */
#define NAMED_MAX 100
/* An entry begins with its id, which the erasure of a name leaves unchanged. */
#define ID_BYTES (2 + EVENT_ID_SIZE)

struct log_repair {
	struct repairing *p;
	uint32_t log, to, tail;
	char origin[ORIGIN_MAX + 1];
	bool own, has_events;
	uint64_t held;               /* number of entries according to the store */
	uint64_t proved;             /* these have the root of a head or of the frontier */
	uint64_t kept;               /* number of entries that stay in place */
	uint64_t signed_size;        /* own log: size that peers may have */
	struct checkpoint head[HEAD_KINDS];
	struct span note[HEAD_KINDS];    /* size 0: none, or damaged */
	uint8_t bytes[HEAD_KINDS][CHECKPOINT_BYTES_MAX];
	uint64_t moved, lost;
	uint32_t in_backup;          /* the number of an own log there, or 0 */
	struct lost_entries lost_entries;
};

/* --- reading damaged data --- */

static struct txn *reader(struct repairing *p)
{
	if (p->t && txn_failed(p->t)) {
		txn_abort(p->t);
		p->t = NULL;
	}
	if (!p->t)
		p->t = txn_begin(p->from, false, p->f);
	return p->t;
}

/* Reads an entry. The reading transaction is restarted from time to time, because it keeps old
 * pages in use. false: missing or not a valid entry. */
static bool stored_entry_at(const struct log_repair *k, uint64_t index, struct span *out)
{
	struct txn *t = reader(k->p);
	return t && log_entry(t, k->log, index, out) && out->size > 0 &&
	       out->size <= ENTRY_SIZE_MAX;
}

/* Returns the stored hash of an entry, or NULL. */
static const uint8_t *stored_hash(struct txn *t, uint32_t log, uint64_t index)
{
	const uint8_t *hashes;
	return t && tree_row_get(t, log, 0, index / TREE_GROUP, &hashes) > index % TREE_GROUP ?
		hashes + index % TREE_GROUP * HASH_SIZE : NULL;
}

static bool has_hash(struct txn *t, uint32_t log, uint64_t index, struct span entry)
{
	const uint8_t *stored = stored_hash(t, log, index);
	struct hash leaf;
	emptied_leaf(t, log, index, entry, &leaf);
	return stored && memcmp(stored, leaf.b, HASH_SIZE) == 0;
}

/* Reads an intact entry of the backup. */
static bool saved_entry_at(const struct log_repair *k, uint64_t index, struct span *out)
{
	struct txn *t = k->p->backup;
	return k->in_backup && index < log_size(t, k->in_backup) &&
	       log_entry(t, k->in_backup, index, out) && has_hash(t, k->in_backup, index, *out);
}

enum source { SOURCE_NONE, SOURCE_DAMAGED, SOURCE_STORE, SOURCE_BACKUP };

/* The backup's entry must have the stored hash, unless that hash is what was damaged. It may
 * otherwise hold a name that has been erased since. */
static enum source find_entry(const struct log_repair *k, uint64_t index, struct span *out)
{
	struct span saved;
	const bool is_there = stored_entry_at(k, index, out);
	if (is_there && has_hash(k->p->t, k->log, index, *out))
		return SOURCE_STORE;
	if (saved_entry_at(k, index, &saved) &&
	    (!stored_hash(reader(k->p), k->log, index) || (is_there && span_equal(*out, saved)) ||
	     has_hash(k->p->t, k->log, index, saved))) {
		*out = saved;
		return SOURCE_BACKUP;
	}
	return is_there ? SOURCE_DAMAGED : SOURCE_NONE;
}

static bool entry_at(const struct log_repair *k, uint64_t index, struct span *out)
{
	return find_entry(k, index, out) != SOURCE_NONE;
}

static bool is_good(const struct log_repair *k, uint64_t index, struct span *entry)
{
	return find_entry(k, index, entry) >= SOURCE_STORE;
}

/* A node that was restored from an older backup has recorded other events in the same places. */
static bool has_other_events(const struct log_repair *k)
{
	struct span own, saved;
	for (uint64_t i = 0; i < k->held && i < log_size(k->p->backup, k->in_backup); i++) {
		if (find_entry(k, i, &own) == SOURCE_STORE && saved_entry_at(k, i, &saved) &&
		    memcmp(own.data, saved.data, MIN(ID_BYTES, MIN(own.size, saved.size))) != 0)
			return true;
	}
	return false;
}

/* If the size of the log was damaged, the backup may have more entries than the store. */
static void use_backup(struct log_repair *k)
{
	struct txn *t = k->p->backup;
	k->in_backup = t && k->own ? log_find(t, k->origin) : 0;
	if (k->in_backup && k->p->salvaged && is_standalone(k->origin) && !has_other_events(k))
		k->held = MAX(k->held, log_size(t, k->in_backup));
}

/* --- heads --- */

/* True if the note agrees with the stored size and root and is signed by the right key. */
static bool head_is_good(struct log_repair *k, enum head_kind kind, struct span note)
{
	const struct repairing *p = k->p;
	char origin[ORIGIN_MAX + 1];
	struct checkpoint told;
	struct fault why;
	struct note n;
	if (note.size > CHECKPOINT_BYTES_MAX || note_parse(&n, note, &why) ||
	    checkpoint_parse(&told, n.text, &why))
		return false;
	branch_main(k->origin, origin);
	if (strcmp(told.origin, origin) != 0 || told.size != k->head[kind].size ||
	    !hash_equal(&told.root, &k->head[kind].root))
		return false;
	return !p->keys || check_keys_signed(p->keys, origin, note, &why) == 0;
}

static void heads_read(struct log_repair *k)
{
	static const char *const name[HEAD_KINDS] = {
		FAULT_WORDS("the log's verified checkpoint"),
			    FAULT_WORDS("the checkpoint up to which the log is being downloaded"),
		FAULT_WORDS("the log's latest checkpoint"),
			    FAULT_WORDS("the log's cosigned checkpoint"),
	};
	for (unsigned i = 0; i < HEAD_KINDS; i++) {
		struct txn *t = reader(k->p);
		struct span note;

		if (!t || !head_get(t, k->log, (enum head_kind)i, &k->head[i], &note)) {
			/* a damaged head may have covered all entries */
			if (t && txn_failed(t) && k->own)
				k->signed_size = k->held;
			continue;
		}
		if (head_is_good(k, (enum head_kind)i, note)) {
			memcpy(k->bytes[i], note.data, note.size);
			k->note[i] = (struct span){ k->bytes[i], note.size };
			if (k->head[i].size > k->signed_size)
				k->signed_size = k->head[i].size;
			continue;
		}
		k->signed_size = k->held;
		repair_tell(k->p, k->own
			    ? FAULT_WORDS("log %s: %s is damaged, so the repair discards it. This "
					  "node will sign a new checkpoint, or fetch a copy from "
					  "its peers")
			    : FAULT_WORDS("log %s: %s was damaged and has been discarded. The node "
					  "will fetch it again from its peers"),
			    k->origin, name[i]);
	}
}

static void tell_dropped(const struct repairing *p)
{
	fault_prefix(p->f, "a checkpoint is dropped");
	p->r->tell(p->r->ctx, p->f);
}

static int heads_write(struct log_repair *k)
{
	struct txn *t = txn_begin(k->p->to, true, k->p->f);
	if (!t)
		return -1;
	for (unsigned i = 0; i < HEAD_KINDS; i++) {
		if (k->note[i].size == 0)
			continue;
		if (head_take(t, k->to, &k->head[i], k->note[i], k->p->f) && !txn_failed(t))
			tell_dropped(k->p);
	}
	if (k->own && k->kept < k->signed_size)
		aside_set_doubt(t, aside_open(t, k->origin), true);
	return txn_commit(t, k->p->f);
}

/* --- proved entries --- */

static void proved_by(struct log_repair *k, const struct frontier *have,
		      const struct frontier *said)
{
	struct hash root, want;
	frontier_root(have, &root);
	for (unsigned i = 0; i < HEAD_KINDS; i++) {
		if (k->note[i].size > 0 && k->head[i].size == have->size &&
		    hash_equal(&k->head[i].root, &root))
			k->proved = have->size;
	}
	if (have->size != said->size)
		return;
	frontier_root(said, &want);
	if (hash_equal(&want, &root))
		k->proved = have->size;
}

/* Determines which entries are kept. Entries that together have the root of a head are valid, even
 * if a stored hash is wrong. Each later entry must have its stored hash. */
static void find_kept(struct log_repair *k, const struct frontier *said)
{
	struct frontier have;
	struct span entry;
	struct hash leaf;
	frontier_init(&have);
	proved_by(k, &have, said);
	while (have.size < k->held && entry_at(k, have.size, &entry)) {
		emptied_leaf(k->p->t, k->log, have.size, entry, &leaf);
		frontier_append(&have, &leaf, NULL, NULL);
		proved_by(k, &have, said);
	}
	k->kept = k->proved;
	while (k->kept < k->held && is_good(k, k->kept, &entry))
		k->kept++;
}

/* --- copying --- */

static int copy_step(struct log_repair *k, uint64_t first, unsigned count)
{
	struct span entry[STEP];
	struct hash leaf[STEP];
	struct repairing *p = k->p;
	for (unsigned i = 0; i < count; i++) {
		const enum source source = find_entry(k, first + i, &entry[i]);
		p->r->from_backup += source == SOURCE_BACKUP;
		if (source == SOURCE_NONE)
			return fault_set(p->f, FAULT_IO, "entry %s/%llu could not be read a second "
					 "time",
					 k->origin, (unsigned long long)(first + i));
		emptied_leaf(p->t, k->log, first + i, entry[i], &leaf[i]);
	}
	struct txn *t = txn_begin(p->to, true, p->f);
	if (!t)
		return -1;
	log_append_hashed(t, k->to, entry, leaf, count, NULL);
	if (txn_commit(t, p->f))
		return -1;
	p->r->kept += count;
	if (p->r->progress)
		p->r->progress(p->r->ctx, p->r->kept);
	return 0;
}

static int copy_kept(struct log_repair *k)
{
	for (uint64_t i = 0; i < k->kept; i += STEP) {
		if (copy_step(k, i, k->kept - i < STEP ? (unsigned)(k->kept - i) : STEP))
			return -1;
	}
	return 0;
}

/* Stores the bytes of a damaged own entry that no peer has. */
static void keep_bytes(struct log_repair *k, uint64_t index, struct span entry)
{
	char name[ORIGIN_MAX + 80];
	size_t size = (size_t)snprintf(name, sizeof name, "%s-%llu-of-%s", k->origin,
				       (unsigned long long)index, k->p->r->old);
	for (size_t i = 0; i < size; i++)
		name[i] = name[i] == '/' ? '_' : name[i];
	bool kept = false;
	int fd = k->p->aside_fd < 0 ? -1 :
		openat(k->p->aside_fd, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd >= 0) {
		kept = write(fd, entry.data, entry.size) == (ssize_t)entry.size && fsync(fd) == 0;
		close(fd);
	}
	repair_tell(k->p, kept
		    ? FAULT_WORDS("entry %s/%llu is damaged, and no peer or backup has a copy. Its "
				  "raw content is kept in aside/%s")
		    : FAULT_WORDS("entry %s/%llu is damaged, and no peer or backup has a copy. A "
				  "repair would remove it from the log and save its raw bytes in "
				  "the file store/aside/%s"),
		    k->origin, (unsigned long long)index, name);
}

static void lose(struct log_repair *k, struct txn *t, uint32_t to, uint64_t index)
{
	struct span entry;
	const bool is_there = entry_at(k, index, &entry);
	if (k->has_events)
		lost_replace(k->p, t, to, is_there ? entry : (struct span){ 0 }, &k->lost_entries);
	if (k->lost++ >= NAMED_MAX)
		return;
	if (is_there)
		keep_bytes(k, index, entry);
	else
		repair_tell(k->p, FAULT_WORDS("entry %s/%llu is missing, and no peer or backup has "
					      "a copy"), k->origin, (unsigned long long)index);
}

/* The log for the tail of the own log: the log itself if no peer can have the tail, else the log
 * aside. */
static uint32_t tail_log(struct log_repair *k, struct txn *t)
{
	return k->kept < k->signed_size ? aside_open(t, k->origin) : k->to;
}

static int save_step(struct log_repair *k, uint64_t *at)
{
	struct txn *t = txn_begin(k->p->to, true, k->p->f);
	uint64_t end = k->held - *at > STEP ? *at + STEP : k->held;
	struct span entry;
	if (!t)
		return -1;
	const uint32_t to = k->tail = tail_log(k, t);
	for (; *at < end; ++*at) {
		const enum source source = find_entry(k, *at, &entry);
		if (source >= SOURCE_STORE) {
			log_append(t, to, &entry, 1, NULL);
			k->moved++;
			k->p->r->from_backup += source == SOURCE_BACKUP;
			if (k->lost)
				lost_follow(&k->lost_entries, entry);
		} else if (*at >= k->signed_size) {
			lose(k, t, to, *at);
		}
	}
	return txn_commit(t, k->p->f);
}

static int save_tail(struct log_repair *k)
{
	for (uint64_t at = k->kept; at < k->held; ) {
		if (save_step(k, &at))
			return -1;
	}
	if (!k->lost || !k->has_events)
		return 0;
	return lost_suspend_wipes(k->p, k->to, k->tail, &k->lost_entries);
}

static void log_say(struct log_repair *k)
{
	unsigned long long kept = k->kept, held = k->held, moved = k->moved, lost = k->lost;
	if (k->kept == k->held)
		return;
	if (!k->own)
		repair_tell(k->p, FAULT_WORDS("log %s is damaged: the repair keeps %llu of its "
					      "%llu entries. The node will fetch the others again "
					      "from its peers"), k->origin, kept, held);
	else if (k->kept < k->signed_size)
		repair_tell(k->p, FAULT_WORDS("log %s is damaged: the repair keeps the first %llu "
					      "of its %llu entries. The node will fetch the rest "
					      "of the signed log from its peers. Until then, it "
					      "sets aside the %llu intact entries that follow the "
					      "damage"),
			    k->origin, kept, held,
			    moved);
	else
		repair_tell(k->p, FAULT_WORDS("log %s is damaged: the repair keeps %llu of its "
					      "%llu entries. The other %llu are lost, because no "
					      "peer or backup has a copy"), k->origin,
			    kept + moved, held, lost);
}

/* --- identification --- */

/* Reads origin and size of a log. If the row is damaged, the log gets a new name and no entries. */
static void identify(struct log_repair *k, struct frontier *said)
{
	struct txn *t = reader(k->p);
	frontier_init(said);
	if (t && log_origin(t, k->log, k->origin) && log_frontier(t, k->log, said))
		k->held = said->size;
	else
		snprintf(k->origin, sizeof k->origin, "lost/%u", (unsigned)k->log);
}

static bool is_members(const struct repairing *p, const char *origin)
{
	return p->r->authority && !strcmp(origin, p->r->authority->name);
}

static bool is_own(const struct repairing *p, const char *origin)
{
	const struct verifier *own = p->r->own, *authority = p->r->authority;
	size_t size = own ? strlen(own->name) : 0;
	char main[ORIGIN_MAX + 1];

	/* the other branch of the own log comes from peers */
	if (!own || branch_main(origin, main))
		return false;
	if (!strncmp(origin, own->name, size) && (origin[size] == '\0' || origin[size] == '/'))
		return true;
	return is_members(p, origin) && !memcmp(own->key, authority->key, KEY_SIZE);
}

int repair_log_make(struct repairing *p, uint32_t log)
{
	struct log_repair k = { .p = p, .log = log };
	struct txn *t = txn_begin(p->to, true, p->f);
	struct frontier said;
	if (!t)
		return -1;
	identify(&k, &said);
	k.to = log_open(t, k.origin);
	if (txn_commit(t, p->f))
		return -1;
	if (k.to == log)
		return 0;
	return fault_set(p->f, FAULT_IO, "log %u and another log are both named %s", (unsigned)log,
			 k.origin);
}

int repair_log(struct repairing *p, uint32_t log)
{
	struct log_repair k = { .p = p, .log = log, .to = log };
	struct frontier said;
	identify(&k, &said);
	if (p->r->shrink && spare_is(reader(p), log, p->r->now_ms)) {
		p->r->spared += said.size;
		return 0;
	}
	k.own = is_own(p, k.origin);
	k.has_events = !is_members(p, k.origin);
	use_backup(&k);
	if (p->r->fence && !strcmp(k.origin, p->r->fence->origin))
		k.signed_size = p->r->fence->size;
	heads_read(&k);
	find_kept(&k, &said);
	/* statements do not wait aside: peers send them again, or the authority writes them
	 * again */
	if (k.kept < k.signed_size && is_members(p, k.origin))
		k.own = false;
	/* no peer has what a standalone node signed, so it keeps every intact entry */
	if (k.own && k.kept < k.signed_size && is_standalone(k.origin)) {
		k.signed_size = 0;
		memset(k.note, 0, sizeof k.note);
	}
	if (copy_kept(&k) || heads_write(&k) || (k.own && save_tail(&k)))
		return -1;
	log_say(&k);
	p->r->fetched += k.own && k.kept >= k.signed_size ? 0 : k.held - k.kept;
	p->r->aside += k.kept < k.signed_size ? k.moved : 0;
	p->r->lost += k.lost;
	return 0;
}
