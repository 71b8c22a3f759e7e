/*
 * Reports a quarantine, the authority's doubt or a hub's uncertainty with an alert, and saves the
 * answers that bring them closer to their end, so that a restart changes neither. The file
 * STATE_RECOVERY has these lines, in this order:
 *
 *	quarantine       if the node was in quarantine when it wrote the file
 *	resumed TIME     otherwise, when the quarantine ended, in milliseconds since 1970
 *	consent          if the administrator has run trac recover --consent
 *	confirmed NAME   for each member that has confirmed the member log, in that log's order
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "daemon/common/clock.h"
#include "daemon/replication/internal.h"
#include "store/home/state_file.h"

#define CONFIRMED_LINE "confirmed %s\n"
#define LINE_BYTES_MAX (sizeof CONFIRMED_LINE + MEMBER_NAME_MAX)
#define RECOVERY_QUARANTINE "quarantine\n"
#define RECOVERY_CONSENT "consent\n"
#define FILE_BYTES_MAX ((MEMBERS_MAX + 2) * LINE_BYTES_MAX)

static bool is_recovering(const struct replication *self)
{
	const bool has_doubt = keys_member_signer(self->keys)
			       && gossip_accepts_any_key(self->gossip);
	return self->own->is_suspect || has_doubt || gossip_is_uncertain(self->gossip);
}

/* --- the answers --- */

static void write_answers(const struct replication *self, struct buffer *out)
{
	if (self->own->is_suspect)
		write_format(out, RECOVERY_QUARANTINE);
	else
		write_format(out, "resumed %" PRId64 "\n", self->recovery.resumed_ms);
	if (gossip_has_consent(self->gossip))
		write_format(out, RECOVERY_CONSENT);
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		if (gossip_has_confirmed(self->gossip, i))
			write_format(out, CONFIRMED_LINE, registry_member(self->registry, i)->name);
	}
}

/* After a failure, the next event of the state machine causes another attempt. */
static int save_answers(struct replication *self)
{
	struct buffer file = { .max = FILE_BYTES_MAX };
	int rc = 0;
	if (self->own->is_suspect)
		self->recovery.resumed_ms = 0;
	else if (!self->recovery.resumed_ms)
		self->recovery.resumed_ms = clock_wall_ms();
	if (is_recovering(self))
		write_answers(self, &file);
	const struct span content = { file.data, file.used };
	const uint64_t hash = hash_data(content.data, content.size);
	if (hash != self->recovery.saved_hash)
		rc = state_file_write(self->settings->home, STATE_RECOVERY, content);
	if (rc == 0)
		self->recovery.saved_hash = hash;
	buffer_clear(&file);
	return rc;
}

/* If the clock was set back, the wait for absent members begins again. */
static void resume_uncertainty(struct replication *self, int64_t resumed_ms)
{
	const int64_t now_ms = clock_wall_ms();
	self->recovery.resumed_ms = resumed_ms > 0 && resumed_ms < now_ms ? resumed_ms : now_ms;
	engine_set(self, (struct gossip_event){ GOSSIP_SET_UNCERTAIN,
						.elapsed_ms = now_ms - self->recovery.resumed_ms });
}

static void replay_answers(struct replication *self, struct span lines)
{
	char time[24];
	/* Answers from before this quarantine were about another state of the database. */
	if (!span_take_word(&lines, RECOVERY_QUARANTINE) && self->own->is_suspect)
		return;
	if (span_take_field(&lines, "resumed ", '\n', time, sizeof time))
		resume_uncertainty(self, strtoll(time, NULL, 10));
	if (span_take_word(&lines, RECOVERY_CONSENT))
		engine_set(self, (struct gossip_event){ .type = GOSSIP_SET_CONSENT });
	for (unsigned i = 0; i < registry_count(self->registry) && lines.size > 0; i++) {
		char line[LINE_BYTES_MAX];
		snprintf(line, sizeof line, CONFIRMED_LINE,
			 registry_member(self->registry, i)->name);
		if (span_take_word(&lines, line))
			engine_set(self,
				   (struct gossip_event){ GOSSIP_SET_CONFIRMED, .member = i });
	}
}

/* --- the alerts --- */

static int check_uncertainty(const struct replication *self, struct fault *f)
{
	char names[MEMBER_LIST_TEXT] = "";
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		if (gossip_awaits_entries_of(self->gossip, i))
			member_list_append(names, registry_member(self->registry, i));
	}
	if (!*names)
		return 0;
	return fault_set(
		f, FAULT_REFUSED,
		"this server was restored, and may lack recent events. For up to a day, it therefore "
		"ends no workshop's quarantine. It awaits: %s. Let them connect. If no workshop was "
		"restored too, you can continue without them: run trac recover --consent",
		names);
}

static void update_alerts(struct replication *self)
{
	struct fault f;
	/* The alert about a lost member log has the same topic. */
	if (!self->own->is_suspect
	    && (replication_check_awaited(self, &f) < 0 || check_uncertainty(self, &f) < 0))
		alert_warn(self->runtime, TOPIC_MEMBERS, &f);
	else if (registry_count(self->registry) > 0)
		alert_clear(self->runtime, TOPIC_MEMBERS);

	/* The cause of a quarantine has its own alert, but only until the next start. */
	if (!self->own->is_suspect || rekey_is_misnamed(self)
	    || alert_is_raised(self->runtime, TOPIC_OWN_LOG))
		return;
	fault_set(&f, FAULT_REFUSED,
		  "this node is in quarantine. Nothing is published until its peers have reported "
		  "how much of this node's log they hold");
	alert_raise(self->runtime, TOPIC_OWN_LOG, &f);
}

/* --- both --- */

void recovery_update(void *replication)
{
	struct replication *self = replication;
	if (runtime_is_stopping(self->runtime))
		return;
	update_alerts(self);
	self->recovery.is_over = save_answers(self) == 0 && !is_recovering(self);
}

void recovery_follow(struct replication *self)
{
	if (!self->recovery.is_over || is_recovering(self))
		job_activate(&self->recovery.update);
}

void recovery_load(struct replication *self)
{
	struct buffer file = { .max = FILE_BYTES_MAX };
	state_file_read(self->settings->home, STATE_RECOVERY, &file);
	replay_answers(self, (struct span){ file.data, file.used });
	buffer_clear(&file);
}
