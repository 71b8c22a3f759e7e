/* Opens and closes the ledger, and keeps the state of this node's log. */
#include "daemon/ledger/ledger.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/ledger/internal.h"
#include "proto/event/check.h"
#include "proto/event/personal.h"
#include "proto/ident/ident.h"
#include "proto/members/member.h"
#include "proto/members/standalone.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/leaves.h"
#include "proto/redaction/serial_code.h"
#include "proto/wire/unpack.h"
#include "store/derived/derived.h"
#include "store/home/held_numbers.h"
#include "store/log/entries.h"
#include "store/private/people.h"
#include "store/private/texts.h"
#include "store/upgrade/home.h"
#include "store/upkeep/aside.h"

bool ledger_is_standalone(const struct ledger *self)
{
	return is_standalone(self->settings->network);
}

bool ledger_is_admitted(const struct ledger *self)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	return m && member_may_link(m)
	       && !memcmp(m->key.key, signer_verifier(keys_signer(self->keys))->key, KEY_SIZE);
}

struct figures_rules ledger_counting_rules(struct ledger *self)
{
	self->rules.standing = (struct standing){ self->registry, self->settings->member };
	struct figures_rules rules = standing_rules(&self->rules.standing);
	if (self->settings->role != TRAC__ROLE__WORKSHOP)
		rules.whole = self->rules.read_report;
	rules.whole_ctx = self->rules.ctx;
	return rules;
}

bool ledger_is_author(const struct ledger *self, struct txn *t, uint32_t log)
{
	const struct member *m = log_author(self->registry, t, log);
	return log == self->own.number || (m && !strcmp(m->name, self->settings->member));
}

uint64_t ledger_count_held(const struct ledger *self)
{
	return self->own.holding_log ? self->own.holding_size : 0;
}

bool ledger_find_held(const struct ledger *self, const char *reference, uint64_t *index)
{
	const char *name = strchr(self->own.origin, '/') + 1;
	const size_t size = strlen(name);
	uint64_t at = 0;
	if (!self->own.holding_log || strncmp(reference, name, size) || reference[size] != '/')
		return false;
	reference += size + 1;
	if (*reference == '\0' || strlen(reference) > 12)
		return false;
	for (; *reference; reference++) {
		if (*reference < '0' || *reference > '9')
			return false;
		at = at * 10 + (uint64_t)(*reference - '0');
	}
	*index = at - self->own.size;
	return at >= self->own.size && *index < self->own.holding_size;
}

void ledger_save_held_numbers(struct ledger *self)
{
	const struct own_log *own = &self->own;
	const struct member *m = registry_by_log(self->registry, &own->id);
	struct buffer list = { .max = SIZE_MAX / 2 };
	struct fault f = { 0 };
	if (ledger_count_held(self) == 0)
		return;
	struct txn *t = txn_begin(self->store, false, &f);
	for (uint64_t i = 0; t && i < own->holding_size; i++) {
		Trac__Event *e = event_stored(t, (struct position){ own->holding_log, i });
		if (e && e->id.len == EVENT_ID_SIZE)
			held_numbers_add(&list, m ? m->epoch : 1, own->size + i, e->id.data);
		unpack_free(e);
	}
	txn_abort(t);
	if (!t || held_numbers_save(self->settings->home, &list, &f) < 0)
		alert_incident(self->runtime, &f);
	buffer_clear(&list);
	self->own.numbered_size = own->holding_size;
}

int ledger_move_entries(struct ledger *self, uint32_t from, uint64_t first, uint32_t to,
			struct fault *f)
{
	struct fault ignored;
	int rc;
	ledger_settle(self);
	if (runtime_is_stopping(self->runtime) || index_flush(self->index, f) < 0)
		return -1;
	if (from == self->own.holding_log)
		ledger_save_held_numbers(self);
	self->own.numbered_size = 0;
	ledger_pause(self);
	if (to == 0 && figures_prepare_loss(self->figures, (struct position){ from, first }, f) < 0)
		return -1;
	rc = aside_move(self->store, self->index, from, first, to, f);
	ledger_close_derived(self);
	if (ledger_open_derived(self, rc < 0 ? &ignored : f) < 0)
		return -1;
	/* the names of moved entries are already listed, so the index must be written too */
	return rc < 0 ? rc : index_flush(self->index, f);
}

bool ledger_has_identifier(struct ledger *self, struct txn *t, const char *value)
{
	char key[TEXT_MAX + 1];
	struct position at;
	if (alias_is(value)) {
		ident_query(value, key);
		value = key;
	}
	return index_find(self->index, t, KEY_VALUE, value, strlen(value), &at, 1)
	       || index_find(self->index, t, KEY_ANNOUNCED, value, strlen(value), &at, 1);
}

static void check_disk(void *ledger)
{
	disk_check_space(ledger);
}

static void check_file(void *ledger)
{
	disk_check_store_file(ledger);
	journaling_check_file(ledger, &(struct fault){ 0 }); /* The next event reports a failure. */
}

static int open_store(struct ledger *self, struct fault *f)
{
	char path[sizeof self->settings->home + 32];
	snprintf(path, sizeof path, "%s/store", self->settings->home);
	if (mkdir(path, 0700) < 0 && errno != EEXIST)
		return fault_set(f, FAULT_IO, "cannot create the directory %s: %s", path,
				 strerror(errno));
	self->store = store_open(path, STORE_WRITE, f);
	if (!self->store)
		return -1;
	store_stays(self->store);
	self->registry = registry_create(self->settings->network, self->settings->authority.key);
	return self->registry ? 0 : fault_words(f, FAULT_CONFIG, registry_refusal);
}

struct ledger *ledger_open(struct runtime *runtime, struct keys *keys, struct fault *f)
{
	const struct settings *s = runtime_settings(runtime);
	struct ledger *self = malloc(sizeof *self);
	*self = (struct ledger){ .runtime = runtime, .keys = keys, .settings = s };
	snprintf(self->own.origin, sizeof self->own.origin, "%s/%s", s->network, s->member);
	log_id_of(self->own.origin, &self->own.id);
	self->own.awaits_restore = watermark_is_restored(self);
	if (open_store(self, f) == 0 && journaling_create(self, f) == 0)
		return self;
	ledger_close(self);
	return NULL;
}

int ledger_start(struct ledger *self, struct fault *f)
{
	if (upgrade_home(self->settings->home, self->store, self->own.number, f) < 0
	    || ledger_open_derived(self, f) < 0)
		return -1;
	writer_create(self);
	derive_create(self);
	if (worker_create(self, f) < 0)
		return -1;
	/* On a full disk, the first event tries this again. */
	journaling_prepare(self, &(struct fault){ 0 });
	runtime_set_maintenance(self->runtime, MAINTAIN_DISK_SPACE, check_disk, self);
	runtime_set_maintenance(self->runtime, MAINTAIN_STORE_FILE, check_file, self);
	return 0;
}

void ledger_stop(struct ledger *self)
{
	ledger_pause(self);
	if (self->source.calls && !store_is_dead(self->store))
		ledger_commit(self);
	disk_check_store_file(self);
	self->source.calls = NULL;
	self->observers.count = 0;
}

void ledger_close_derived(struct ledger *self)
{
	figures_destroy(self->figures);
	redaction_destroy(self->redaction);
	index_destroy(self->index);
	self->figures = NULL;
	self->redaction = NULL;
	self->index = NULL;
}

void ledger_close(struct ledger *self)
{
	if (!self)
		return;
	worker_destroy(self);
	derive_destroy(self);
	journaling_destroy(self);
	writer_destroy(self);
	ledger_close_derived(self);
	watermark_close(self);
	registry_destroy(self->registry);
	store_close(self->store);
	free(self);
}

const struct settings *ledger_settings(const struct ledger *self)
{
	return self->settings;
}

struct store *ledger_store(const struct ledger *self)
{
	return self->store;
}

struct registry *ledger_registry(const struct ledger *self)
{
	return self->registry;
}

struct index *ledger_index(const struct ledger *self)
{
	return self->index;
}

struct figures *ledger_figures(const struct ledger *self)
{
	return self->figures;
}

uint32_t ledger_member_log(const struct ledger *self)
{
	return self->members;
}

uint64_t ledger_cosignatures(const struct ledger *self)
{
	return self->cosigned;
}

uint32_t ledger_open_log(struct ledger *self, const char *origin, uint64_t *size, struct fault *f)
{
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return 0;
	uint32_t log = log_find(t, origin);
	*size = log ? log_size(t, log) : 0;
	if (txn_commit(t, f) < 0)
		return 0;
	if (log || !(t = txn_begin(self->store, true, f)))
		return log;
	log = log_open(t, origin);
	return txn_commit(t, f) < 0 ? 0 : log;
}

int ledger_open_member_log(struct ledger *self, uint64_t *size, struct fault *f)
{
	self->members = ledger_open_log(self, registry_verifier(self->registry)->name, size, f);
	return self->members ? 0 : -1;
}

void ledger_count_cosignature(struct ledger *self)
{
	self->cosigned++;
}

/* --- callbacks of higher subsystems --- */

void ledger_set_batch_source(struct ledger *self, const struct batch_source *source, void *ctx)
{
	self->source.calls = source;
	self->source.ctx = ctx;
}

void ledger_set_report_reader(struct ledger *self, report_reader *read, void *ctx)
{
	self->rules.read_report = read;
	self->rules.ctx = ctx;
}

void ledger_observe(struct ledger *self, const struct ledger_observer *observer, void *ctx)
{
	OBSERVERS_ADD(self->observers, observer, ctx);
}

void ledger_announce_members(struct ledger *self)
{
	OBSERVERS_CALL(self->observers, members_changed);
}

/* --- this node's log --- */

const struct own_log *ledger_own_log(const struct ledger *self)
{
	return &self->own;
}

bool ledger_may_append(const struct ledger *self)
{
	return !self->own.holding_log && !self->own.is_blocked
	       && !runtime_is_stopping(self->runtime);
}

bool ledger_has_other_key(const struct ledger *self)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	return m
	       && memcmp(m->key.key, signer_verifier(keys_signer(self->keys))->key, KEY_SIZE) != 0;
}

bool ledger_may_sign(const struct ledger *self)
{
	return !keys_are_rotating(self->keys) && !ledger_has_other_key(self);
}

bool ledger_is_complete(const struct ledger *self)
{
	return !self->own.awaits_restore && !self->own.is_suspect && !self->own.holding_log;
}

bool ledger_may_sign_offline(const struct ledger *self)
{
	return ledger_is_complete(self) && !self->own.is_blocked && !self->watermarks->failed;
}

int ledger_adopt_log(struct ledger *self, const char *origin, struct fault *f)
{
	struct own_log *own = &self->own;
	if (strcmp(origin, own->origin) != 0) {
		snprintf(own->origin, sizeof own->origin, "%s", origin);
		log_id_of(own->origin, &own->id);
		if (keys_reload(self->keys, own->origin, NULL, f) < 0)
			return -1;
	}
	uint64_t size;
	const uint32_t log = ledger_open_log(self, own->origin, &size, f);
	if (!log)
		return -1;
	own->number = log;
	own->size = size;
	return 0;
}

void ledger_read_sizes(struct ledger *self, struct txn *t)
{
	self->own.size = log_size(t, self->own.number);
	self->own.holding_size = self->own.holding_log ? log_size(t, self->own.holding_log) : 0;
}

void ledger_suspect(struct ledger *self)
{
	self->own.is_suspect = true;
}

void ledger_begin_holding(struct ledger *self, uint32_t holding_log)
{
	self->own.holding_log = holding_log;
}

void ledger_end_quarantine(struct ledger *self)
{
	self->own.holding_log = 0;
	self->own.is_suspect = false;
}

void ledger_set_blocked(struct ledger *self, bool is_blocked)
{
	self->own.is_blocked = is_blocked;
}

void ledger_set_own_scope(struct ledger *self, bool keeps_own_scope)
{
	self->own.keeps_own_scope = keeps_own_scope;
}
