/*
 * What needs a person, as far as tracd can tell: each check raises its alert, or clears it. trac
 * status, trac doctor, the pages of trac web, the alert program and the metrics go by the alerts,
 * so that none says that all is well while another does not.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/server/internal.h"
#include "proto/calendar/civil.h"
#include "store/derived/derived.h"
#include "store/files/recovery.h"
#include "store/home/saved.h"
#include "store/home/sql_state.h"

#define HOUR_MS (3600000)
/* One is made each night: after two days something hinders it. */
#define NIGHTLY_OLD_DAYS 2
/* People carry copies to another disk by hand. */
#define CARRIED_OLD_DAYS 31
/* That copy is the only other one of a standalone node's events. */
#define STANDALONE_OLD_DAYS 8
/* To be offline is normal in a hangar, and hubs are repaired within days. */
#define AWAY_DAYS 7
/* The authority is needed only for changes of membership, and may be off for longer. */
#define AUTHORITY_AWAY_DAYS 30
/* The modification time of this file is the last day on which the authority was connected. */
#define AUTHORITY_REACHED "last-authority"
/* A workshop may close for two weeks, and a server be repaired in that time. */
#define SERVER_AWAY_DAYS 14
/* The same kind of file, for any server. */
#define SERVER_REACHED "last-server"
/* A round takes seconds, and the removal of an erased name some minutes. */
#define SQL_OLD_MINUTES 15
#define CONNECTED_MS 60000
/* After a start, networks and links need a while. */
#define SETTLED_MS (10 * 60000)
/* Somebody sits before a node that knows nobody yet. */
#define GREETED_MS 20000

static int64_t written_ms(const struct server *self, const char *name)
{
	char path[sizeof self->settings->home + 32];
	struct stat s;
	snprintf(path, sizeof path, "%s/%s", self->settings->home, name);
	return stat(path, &s) == 0 ? (int64_t)s.st_mtime * 1000 : 0;
}

/* --- the network --- */

/* Returns true if no server is connected, and one refuses this node's key. */
static bool is_refused(const struct server *self)
{
	const struct dials *all = replication_dials(self->replication);
	struct gossip_status status;
	gossip_read_status(replication_gossip(self->replication), &status);
	for (unsigned i = 0; i < all->count && status.serverless_since_ms; i++) {
		const struct member *m = registry_by_link_key(self->registry, all->dial[i].key);
		if (all->dial[i].why == WHY_KEY_REFUSED && (!m || m->role != TRAC__ROLE__WORKSHOP))
			return true;
	}
	return false;
}

static int check_standing(struct server *self, struct fault *f)
{
	const bool is_member = ledger_own_log(self->ledger)->awaits_restore
			       || registry_by_name(self->registry, self->settings->member);
	if (replication_is_revoked(self->replication))
		return fault_set(f, FAULT_REFUSED,
				 "the authority has revoked this node, so events "
				 "recorded here no longer reach other nodes");
	if (is_member && self->settings->role != TRAC__ROLE__AUTHORITY && is_refused(self))
		return fault_set(
			f, FAULT_REFUSED,
			"every server that answers refuses this node's key, so events recorded here "
			"reach no server. The authority may have revoked this node, or have other "
			"keys for it. Contact the authority");
	if (is_member)
		return 0;
	if (*self->settings->standalone)
		return fault_set(f, FAULT_REFUSED,
				 "this node is not a member yet. To return to "
				 "standalone work meanwhile, run: sudo trac init standalone");
	return fault_set(f, FAULT_REFUSED, "this node is not a member yet");
}

/* Returns the authority if this node is a hub that dials it, or NULL. */
static const struct member *find_dialled_authority(const struct server *self)
{
	const struct dials *all = replication_dials(self->replication);
	for (unsigned i = 0; self->settings->role == TRAC__ROLE__HUB && i < all->count; i++) {
		const struct member *m = registry_by_link_key(self->registry, all->dial[i].key);
		if (m && m->role == TRAC__ROLE__AUTHORITY)
			return m;
	}
	return NULL;
}

static void note_reached(const struct server *self, const char *name, int64_t at_ms)
{
	const struct timespec times[2] = { { .tv_sec = at_ms / 1000 }, { .tv_sec = at_ms / 1000 } };
	char path[sizeof self->settings->home + 32];
	snprintf(path, sizeof path, "%s/%s", self->settings->home, name);
	const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0640);
	if (fd < 0)
		return;
	futimens(fd, times);
	close(fd);
}

/* Returns the time since the last contact, which is `reached_ms` or the time of a file. Without a
 * plausible time, the absence is counted from now. */
static int64_t measure_absence(const struct server *self, const char *file, int64_t reached_ms)
{
	const int64_t noted_ms = written_ms(self, file), now_ms = clock_wall_ms();
	reached_ms = later_ms(reached_ms, noted_ms);
	if (!reached_ms || reached_ms > now_ms)
		reached_ms = now_ms;
	if (reached_ms < noted_ms || reached_ms - noted_ms > DAY_MS)
		note_reached(self, file, reached_ms);
	return now_ms - reached_ms;
}

void health_note_server(struct server *self)
{
	measure_absence(self, SERVER_REACHED, clock_wall_ms());
}

/* A peer workshop cannot replace the servers, which alone count the events and answer others. */
static int check_servers(struct server *self, struct fault *f)
{
	int64_t reached_ms = 0;
	if (self->settings->role != TRAC__ROLE__WORKSHOP || ledger_is_standalone(self->ledger)
	    || !ledger_is_admitted(self->ledger))
		return 0;
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		if (m->role != TRAC__ROLE__WORKSHOP && member_may_link(m))
			reached_ms = later_ms(reached_ms,
					      later_ms(replication_last_connected_ms(
							       self->replication, m->link_key),
						       record_last_cosigned_ms(self->record, m)));
	}
	const int64_t days = measure_absence(self, SERVER_REACHED, reached_ms) / DAY_MS;
	if (days < SERVER_AWAY_DAYS
	    || clock_wall_ms() - runtime_started_ms(self->runtime) < CONNECTED_MS)
		return 0;
	return fault_set(
		f, FAULT_UNAVAILABLE,
		"no server of the network was reached for %lld days, so recent events may be known "
		"only here and at peer workshops. Run trac peers to see why",
		(long long)days);
}

static int check_authority(struct server *self, bool is_new, struct fault *f)
{
	const struct member *authority = find_dialled_authority(self);
	if (!authority)
		return 0;
	const int64_t reached_ms = replication_last_connected_ms(self->replication,
								 authority->link_key);
	if (measure_absence(self, AUTHORITY_REACHED, reached_ms) <= AUTHORITY_AWAY_DAYS * DAY_MS
	    || is_new)
		return 0;
	return fault_set(f, FAULT_UNAVAILABLE,
			 "the authority (%s) was not reached for more than %d days. No member can "
			 "be admitted or revoked without it",
			 authority->name, AUTHORITY_AWAY_DAYS);
}

/* The hubs that this node relies on are those that it dials all the time. */
static int check_hubs(struct server *self, struct fault *f)
{
	const struct member *hub[DIALS_MAX];
	const int64_t now_ms = clock_wall_ms();
	char gone[8 * (MEMBER_NAME_MAX + 2)] = "";
	struct gossip_status c;
	gossip_read_status(replication_gossip(self->replication), &c);
	const bool is_new = now_ms - runtime_started_ms(self->runtime) < SETTLED_MS;
	if (keys_member_signer(self->keys) && registry_count(self->registry) == 0)
		return fault_set(
			f, FAULT_UNAVAILABLE,
			"this node is the network's authority but "
			"has lost the member log. The first member that connects brings it back");
	/* nobody is known but those in the settings */
	if (c.connections == 0 && registry_count(self->registry) == 0
	    && !replication_listen_address(self->replication)[0]) {
		if (self->settings->peer_count == 0)
			return fault_set(f, FAULT_UNAVAILABLE, "tracd.conf lists no other node");
		/* A node that refuses the key is reachable, and check_standing() reports it. */
		if (is_refused(self))
			return 0;
		return now_ms - runtime_started_ms(self->runtime) < GREETED_MS
			       ? 0
			       : fault_set(f, FAULT_UNAVAILABLE,
					   "none of the nodes listed in tracd.conf "
					   "can be reached");
	}
	const unsigned count = gossip_list_dials(replication_gossip(self->replication), hub,
						 self->settings->hubs_to_dial);
	for (unsigned i = 0; i < count && !is_new; i++) {
		const int64_t heard_ms =
			later_ms(replication_last_connected_ms(self->replication, hub[i]->link_key),
				 record_last_cosigned_ms(self->record, hub[i]));
		const size_t used = strlen(gone);
		/* Beside a hub, the authority may be off for longer. */
		const bool is_needed = i == 0 || hub[i]->role == TRAC__ROLE__HUB;
		if (is_needed
		    && now_ms - later_ms(heard_ms, hub[i]->admitted_ms) > AWAY_DAYS * DAY_MS)
			snprintf(gone + used, sizeof gone - used, "%s%s", used ? ", " : "",
				 hub[i]->name);
	}
	const int rc = check_servers(self, f) < 0 ? -1 : check_authority(self, is_new, f);
	return !*gone ? rc
		      : fault_set(f, FAULT_UNAVAILABLE,
				  "these hubs were not reached for a week or longer: %s", gone);
}

/* Hubs vouch within seconds once they are linked. */
static int check_vouched(struct server *self, struct fault *f)
{
	const int64_t now_ms = clock_wall_ms();
	struct gossip_status c;
	gossip_read_status(replication_gossip(self->replication), &c);
	const unsigned few = c.serverless_since_ms || !registry_cosigners(self->registry)
				     ? 0
				     : replication_count_undersigned(self->replication);
	if (!few)
		self->health.few_since_ms = 0;
	else if (!self->health.few_since_ms)
		self->health.few_since_ms = now_ms;
	if (!few || now_ms - self->health.few_since_ms < HOUR_MS)
		return 0;
	return fault_set(f, FAULT_UNPROVED,
			 "some logs are cosigned by fewer hubs than the setting "
			 "witness_policy requires (%u). Logs affected: %u",
			 self->settings->witness_policy, few);
}

/* --- what a lost disk would take --- */

/* The first night of a node that is saved by a service may still come. */
static int check_backup(struct server *self, struct fault *f)
{
	struct saved last;
	saved_read(self->settings->home, "last-backup", &last);
	if (last.predates_join)
		return fault_set(f, FAULT_ABSENT,
				 "the last backup was made before this workshop joined its "
				 "network, and would restore it as a standalone workshop");
	const bool is_nightly = !strcmp(self->settings->home, SERVICE_HOME);
	const int64_t made_ms = is_nightly ? written_ms(self, "authority.vkey") : 0;
	const int64_t days = (clock_wall_ms() - later_ms(last.at_ms, made_ms)) / DAY_MS;
	if (days < NIGHTLY_OLD_DAYS)
		return 0;
	return !last.at_ms ? fault_set(f, FAULT_ABSENT, "no backup was made yet")
			   : fault_set(f, FAULT_ABSENT, "the last backup is %lld days old",
				       (long long)days);
}

static int check_code(struct server *self, struct fault *f)
{
	if (recovery_is_confirmed(self->settings->home))
		return 0;
	return fault_set(f, FAULT_ABSENT,
			 "nobody has confirmed the recovery code. Without that code, no backup of "
			 "this node can be restored");
}

static int check_copy(struct server *self, struct fault *f)
{
	const char *to = self->settings->backup_copy;
	struct saved last;
	saved_read(self->settings->home, COPY_FAILED, &last);
	if (*to && !strcmp(last.folder, to))
		return fault_set(f, FAULT_IO, "the last attempt to copy the backup to %s failed",
				 to);
	saved_read(self->settings->home, "last-copy", &last);
	if (last.predates_join)
		return fault_set(
			f, FAULT_ABSENT,
			"the copy on another disk was made before this workshop joined its "
			"network, and would restore it as a standalone workshop");
	if (last.predates_keys)
		return fault_set(f, FAULT_ABSENT,
				 "the copy on another disk is older than this node's signing key "
				 "or recovery code");
	/* the first night with this setting may still come */
	const int64_t since_ms = *to && !last.at_ms ? written_ms(self, "tracd.conf") : last.at_ms;
	const int64_t days = (clock_wall_ms() - since_ms) / DAY_MS;
	const int carried_days = ledger_is_standalone(self->ledger) ? STANDALONE_OLD_DAYS
								    : CARRIED_OLD_DAYS;
	if (days < (*to ? NIGHTLY_OLD_DAYS : carried_days))
		return 0;
	if (*to)
		return fault_set(f, FAULT_ABSENT, "no backup has been copied to %s for %lld days",
				 to, (long long)days);
	return !last.at_ms ? fault_set(f, FAULT_ABSENT, "no backup was made on another disk yet")
			   : fault_set(f, FAULT_ABSENT,
				       "the last backup on another disk is %lld days old",
				       (long long)days);
}

/* --- the copy in PostgreSQL --- */

/* The age also reveals a tracd-sql that has ended or hangs, and so reports nothing. */
static int check_sql(struct server *self, struct fault *f)
{
	struct sql_state sql;
	if (!*self->settings->sql)
		return 0;
	sql_state_load(self->settings->home, &sql);
	const int64_t current_ms = sql_state_current_ms(self->settings->home);
	if (*sql.why.text) {
		*f = sql.why;
		f->code = FAULT_UNAVAILABLE;
		return fault_prefix(f, "the copy in PostgreSQL is not updated");
	}
	if (!sql.since_ms)
		return fault_set(f, FAULT_ABSENT,
				 "tracd-sql has never run, so PostgreSQL has no events. Start it "
				 "with systemctl enable --now tracd-sql");
	if (clock_wall_ms() - later_ms(current_ms, sql.since_ms) < SQL_OLD_MINUTES * INT64_C(60000))
		return 0;
	return fault_set(f, FAULT_UNAVAILABLE,
			 "the copy in PostgreSQL was not updated for more than %d minutes. Run "
			 "systemctl restart tracd-sql",
			 SQL_OLD_MINUTES);
}

/* --- settings --- */

/* Whoever changed them may not look before the next start, which they would prevent. */
static int check_settings(struct server *self, struct fault *f)
{
	static struct settings fresh;
	return settings_load(&fresh, self->settings->home, f);
}

/* trac status --tell notes that the program fails, for it would tell nobody. */
static int check_program(struct server *self, struct fault *f)
{
	if (!*self->settings->alert_program || !written_ms(self, PROGRAM_FAILED))
		return 0;
	return fault_set(f, FAULT_IO, "alerts are not delivered, because the program %s fails",
			 self->settings->alert_program);
}

/* --- upgrades --- */

static int check_reassessed(struct server *self, struct fault *f)
{
	static const char *const marker[] = { REASSESS_DUE, REASSESS_DONE };
	char path[sizeof self->settings->home + 32];
	for (unsigned i = 0; i < 2 && written_ms(self, REASSESS_DONE); i++) {
		snprintf(path, sizeof path, "%s/%s", self->settings->home, marker[i]);
		unlink(path);
	}
	if (!written_ms(self, REASSESS_DUE))
		return 0;
	return fault_set(f, FAULT_UNPROVED,
			 "this version of tracd has a stricter rule for "
			 "counting a device as \"erased\", so a certificate "
			 "that you have sent may be wrong: run trac reassess");
}

void health_check_damage(struct server *self)
{
	struct fault f;
	if (store_has_met_damage(ledger_store(self->ledger)))
		saved_note_damage(self->settings->home, true);
	fault_set(&f, FAULT_IO,
		  "damage was found in the database. Run trac store check, which says "
		  "how to repair it");
	alert_update(self->runtime, TOPIC_STORE, written_ms(self, STORE_DAMAGED) ? &f : NULL);
	privatedb_verify_if_suspect(self->privatedb);
}

void server_check_health(struct server *self)
{
	static const struct {
		enum topic topic;
		int (*check)(struct server *self, struct fault *f);
	} checks[] = {
		{ TOPIC_STANDING, check_standing },
		{ TOPIC_HUBS, check_hubs },
		{ TOPIC_VOUCHED, check_vouched },
		{ TOPIC_BACKUP, check_backup },
		{ TOPIC_SEALED, check_code },
		{ TOPIC_COPY, check_copy },
		{ TOPIC_SETTINGS, check_settings },
		{ TOPIC_PROGRAM, check_program },
		{ TOPIC_REASSESS, check_reassessed },
		{ TOPIC_SQL, check_sql },
		{ TOPIC_SILENT, members_check_silence },
		{ TOPIC_CERTIFICATE, certificates_check },
	};
	struct fault f;
	bool lacks_backup = false; /* Before the first backup, two alerts have this one cause. */
	for (size_t i = 0; i < sizeof checks / sizeof *checks; i++) {
		const enum topic topic = checks[i].topic;
		if (checks[i].check(self, &f) == 0) {
			alert_clear(self->runtime, topic);
			continue;
		}
		const bool is_about_backup = topic == TOPIC_BACKUP || topic == TOPIC_COPY;
		if (is_about_backup && lacks_backup)
			alert_warn_quietly(self->runtime, topic, &f);
		else
			alert_warn(self->runtime, topic, &f);
		lacks_backup |= is_about_backup && !written_ms(self, "last-backup");
	}
	health_check_damage(self);
	privacy_report_restore_losses(self->privacy);
	record_check_clock(self->record);
}
