/*
 * Invitations, at the authority and at hubs with a region. Each has a CURVE key, with which its
 * holder can connect and send one JoinRequest. The first acceptable admission request binds the
 * invitation to its signing key. That is stored before the member is admitted, so after a crash
 * only the same node can repeat the request.
 *
 * HOME/invitations has one file for each, named by its public key. The secret is not stored.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/admission/internal.h"
#include "daemon/common/clock.h"
#include "daemon/common/ipc.h"
#include "daemon/common/log.h"
#include "daemon/common/random.h"
#include "proto/base/shell.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/members/invitation.h"
#include "proto/members/member.h"
#include "proto/note/secret.h"
#include "proto/wire/unpack.h"
#include "store/files/folder.h"

#define FOLDER "invitations"
#define FILE_BYTES_MAX 1024
/* An invitation is kept after it has expired, so that its holder learns why it is refused. */
#define KEPT_MS (INVITATION_VALID_MS + 30 * DAY_MS)

struct record {
	uint8_t key[LINK_KEY_SIZE];
	Trac__Invitation *stored; /* owned */
};

struct invitations {
	int folder;
	struct job hourly;
	unsigned count;
	struct record record[IPC_INVITATIONS_MAX];
};

/* --- storage --- */

static void publish_keys(struct admission *self)
{
	const struct invitations *all = self->forwarding->invitations;
	uint8_t keys[IPC_INVITATIONS_MAX][LINK_KEY_SIZE];
	for (unsigned i = 0; i < all->count; i++)
		memcpy(keys[i], all->record[i].key, LINK_KEY_SIZE);
	replication_set_invited(self->replication,
				(struct span){ keys[0], (size_t)all->count * LINK_KEY_SIZE });
}

static Trac__Invitation *parse_record(struct span bytes, struct fault *f)
{
	Trac__Invitation *in = unpack(&trac__invitation__descriptor, bytes, UNPACK_KEEP_UNKNOWN, f);
	if (in && in->name && in->has_role && in->has_created_ms && in->created_ms >= 0
	    && in->created_ms < INT64_MAX - KEPT_MS
	    && (!in->has_used_by || in->used_by.len == KEY_SIZE))
		return in;
	unpack_free(in);
	fault_set(f, FAULT_INPUT,
		  "the record of the invitation is incomplete or has an invalid "
		  "date or key");
	return NULL;
}

/* Replaces the record durably. On failure, the record in memory is unchanged. */
static int save_record(const struct invitations *all, struct record *r, const Trac__Invitation *in,
		       struct fault *f)
{
	char name[2 * LINK_KEY_SIZE + 1];
	struct buffer b;
	buffer_init(&b, FILE_BYTES_MAX);
	pack(in, &b);
	hex_write(name, r->key, LINK_KEY_SIZE);
	const struct span bytes = { b.data, b.failed ? 0 : b.used };
	Trac__Invitation *copy = parse_record(bytes, f);
	int rc = copy ? 0 : -1;
	if (copy && folder_put(all->folder, name, bytes) < 0)
		rc = folder_fault(f, FOLDER, "the invitation cannot be stored");
	unpack_free(rc == 0 ? r->stored : copy);
	if (rc == 0)
		r->stored = copy;
	buffer_clear(&b);
	return rc;
}

static int load_record(void *ctx, const char *name)
{
	struct invitations *all = ctx;
	uint8_t bytes[FILE_BYTES_MAX];
	struct record r = { 0 };
	struct fault f;
	const int fd = openat(all->folder, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	const long size = fd < 0 ? -1 : folder_read(fd, bytes, sizeof bytes, 0);
	if (fd >= 0)
		close(fd);
	if (size > 0 && all->count < IPC_INVITATIONS_MAX
	    && hex_read(r.key, LINK_KEY_SIZE, name) == 0)
		r.stored = parse_record((struct span){ bytes, (size_t)size }, &f);
	if (r.stored)
		all->record[all->count++] = r;
	else
		log_line(LOG_ALERT, FOLDER "/%s is not a readable invitation: remove it", name);
	return 0;
}

static void delete_record(struct invitations *all, struct record *r)
{
	char name[2 * LINK_KEY_SIZE + 1];
	hex_write(name, r->key, LINK_KEY_SIZE);
	unlinkat(all->folder, name, 0);
	unpack_free(r->stored);
	*r = all->record[--all->count];
}

static void delete_old_records(void *ctx)
{
	struct admission *self = ctx;
	struct invitations *all = self->forwarding->invitations;
	struct fault f;
	int64_t delay_ms = INT64_C(3600000);
	for (unsigned i = all->count; i-- > 0;) {
		if (all->record[i].stored->created_ms + KEPT_MS >= clock_wall_ms())
			continue;
		if (runtime_check_clock(self->runtime, &f) == 0)
			delete_record(all, &all->record[i]);
		else if (f.code == FAULT_BUSY)
			delay_ms = 1000;
	}
	publish_keys(self);
	job_schedule(&all->hourly, delay_ms);
}

int invitations_open(struct admission *self, struct fault *f)
{
	if (self->settings->role == TRAC__ROLE__WORKSHOP)
		return 0;
	struct invitations *all = calloc(1, sizeof *all);
	self->forwarding->invitations = all;
	all->folder = folder_open(self->settings->home, FOLDER, f);
	if (all->folder < 0)
		return -1;
	if (folder_each(all->folder, load_record, all) < 0)
		return folder_fault(f, FOLDER, "cannot read this directory");
	job_init(&all->hourly, self->runtime, "delete old invitations", delete_old_records, self);
	delete_old_records(self);
	return 0;
}

void invitations_close(struct admission *self)
{
	struct invitations *all = self->forwarding->invitations;
	if (!all)
		return;
	for (unsigned i = 0; i < all->count; i++)
		unpack_free(all->record[i].stored);
	job_cancel(&all->hourly);
	if (all->folder >= 0)
		close(all->folder);
	free(all);
}

/* --- states --- */

static Trac__Invitation__State state_of(const struct admission *self, const Trac__Invitation *in)
{
	const struct member *m = registry_by_name(self->registry, in->name);
	const int64_t age_ms = clock_wall_ms() - in->created_ms;
	if (in->has_revoked_ms)
		return TRAC__INVITATION__STATE__REVOKED;
	if (in->has_used_by && !m)
		return TRAC__INVITATION__STATE__WAITING;
	if (in->has_used_by)
		return m->rotations > 0 || memcmp(m->key.key, in->used_by.data, KEY_SIZE) == 0
			       ? TRAC__INVITATION__STATE__USED
			       : TRAC__INVITATION__STATE__OBSOLETE;
	/* An invitation made while the clock was far ahead must not stay valid for years. */
	if (age_ms >= INVITATION_VALID_MS || age_ms < -DAY_MS)
		return TRAC__INVITATION__STATE__EXPIRED;
	return m ? TRAC__INVITATION__STATE__OBSOLETE : TRAC__INVITATION__STATE__OPEN;
}

static bool is_pending(const struct admission *self, const Trac__Invitation *in)
{
	const Trac__Invitation__State state = state_of(self, in);
	return state == TRAC__INVITATION__STATE__OPEN || state == TRAC__INVITATION__STATE__WAITING;
}

/* Returns the stored invitation with its current state, for a reply. */
static Trac__Invitation *with_state(const struct admission *self, const struct record *r)
{
	r->stored->has_state = true;
	r->stored->state = state_of(self, r->stored);
	return r->stored;
}

static const char *format_day(int64_t ms, const struct admission *self, char out[30])
{
	civil_format(ms, commune_zone(self->settings->commune, ms, 0), out);
	out[strlen("YYYY-MM-DD")] = '\0';
	return out;
}

static int check_open(const struct admission *self, const Trac__Invitation *in, struct fault *f)
{
	const Trac__Invitation__State state = state_of(self, in);
	const char *inviter = self->settings->member;
	char day[30];
	if (state == TRAC__INVITATION__STATE__OPEN)
		return 0;
	if (state == TRAC__INVITATION__STATE__REVOKED)
		return fault_set(f, FAULT_REFUSED,
				 "the invitation was revoked on %s. Ask %s for a new one",
				 format_day(in->revoked_ms, self, day), inviter);
	if (state == TRAC__INVITATION__STATE__EXPIRED)
		return fault_set(f, FAULT_REFUSED,
				 "the invitation has expired: it was valid for seven days from %s. "
				 "Ask %s for a new one",
				 format_day(in->created_ms, self, day), inviter);
	if (state == TRAC__INVITATION__STATE__OBSOLETE)
		return fault_set(f, FAULT_REFUSED,
				 "the network already has a member named %s. "
				 "Ask %s for an invitation with another name",
				 in->name, inviter);
	if (!in->has_used_ms) /* See bind_to_member(). */
		return fault_set(
			f, FAULT_REFUSED,
			"this invitation lets %s rejoin the network, but this node lacks that "
			"member's keys. Restore them with trac restore. If they are lost, "
			"ask %s for an invitation with another name",
			in->name, inviter);
	return fault_set(f, FAULT_REFUSED,
			 "the invitation was already used on %s, and works only once. "
			 "If your organisation did not use it, report that to %s",
			 format_day(in->used_ms, self, day), inviter);
}

/* Checks that this node can have the member admitted, as far as its role and commune are known. */
static int check_inviter(const struct admission *self, const Trac__Invitation *in, struct fault *f)
{
	const struct member *me = registry_by_name(self->registry, self->settings->member);
	const char *name = self->settings->member;
	if (replication_check_member_log(self->replication, f) < 0)
		return -1;
	if (keys_member_signer(self->keys))
		return 0;
	if (!me || !member_may_link(me))
		return fault_set(f, FAULT_BUSY,
				 "the hub %s cannot admit workshops: according to its copy of the "
				 "member list, the hub is not a current member of the network. Run "
				 "trac status at that hub",
				 name);
	if (in->role != TRAC__ROLE__WORKSHOP)
		return fault_set(f, FAULT_REFUSED,
				 "a hub can invite only workshops. To invite a hub, run this "
				 "command on the authority's node");
	if (me->department_count == 0)
		return fault_set(f, FAULT_REFUSED,
				 "no region is delegated to the hub %s, so the hub cannot admit "
				 "workshops. The authority must first run: %s",
				 name, shell_command("trac member delegate %s REGION", name).text);
	if (in->commune && !member_may_admit(me, in->commune))
		return fault_set(
			f, FAULT_REFUSED,
			"the commune %s is outside region %s, for which the hub %s admits "
			"workshops. Correct the commune, or ask the authority for an invitation",
			in->commune, me->region, name);
	return 0;
}

/*
 * Every node verifies that a workshop admitted by a hub has a commune in the hub's region. A
 * workshop that names none is registered with the number 999, which stands for an unknown commune,
 * in the hub's département. Returns NULL at the authority, which needs no commune.
 */
static char *default_commune(const struct admission *self, char out[COMMUNE_SIZE + 1])
{
	const struct member *me = registry_by_name(self->registry, self->settings->member);
	char department[4];
	if (keys_member_signer(self->keys) || !me || me->department_count == 0)
		return NULL;
	commune_department(me->commune, department);
	const char *prefix = *department && member_may_admit(me, me->commune) ? department
									      : me->department[0];
	snprintf(out, COMMUNE_SIZE + 1, "99999");
	memcpy(out, prefix, strnlen(prefix, DEPARTMENT_SIZE));
	return out;
}

/* --- trac invite --- */

static int check_terms(const struct admission *self, const Trac__Invitation *in, struct fault *f)
{
	struct member m = { 0 };
	if (!in->name || !member_name_is_valid(in->name))
		return fault_set(
			f, FAULT_USAGE,
			"the name is not valid: use 1 to %d lower-case letters, digits and "
			"single hyphens, as in envie-strasbourg",
			MEMBER_NAME_MAX);
	if (in->role != TRAC__ROLE__WORKSHOP && in->role != TRAC__ROLE__HUB)
		return fault_set(f, FAULT_USAGE, "only a workshop or a hub can be invited");
	if (registry_by_name(self->registry, in->name))
		return fault_set(
			f, FAULT_INPUT,
			"the network already has a member named %s: choose another name. "
			"If that member was restored as a standalone workshop, add --rejoin",
			in->name);
	snprintf(m.name, sizeof m.name, "%s", in->name);
	if (member_text(m.title, sizeof m.title, in->title, "title", f) < 0
	    || member_text(m.commune, sizeof m.commune, in->commune, "commune", f) < 0
	    || forwarding_texts(&m, f) < 0)
		return -1;
	return check_inviter(self, in, f);
}

/* The invitation counts as used by the member's key, so it admits nobody. It gives that member the
 * network's key and an address again. */
static int bind_to_member(const struct admission *self, Trac__Invitation *in, struct fault *f)
{
	const struct member *m = in->name ? registry_by_name(self->registry, in->name) : NULL;
	if (!m || !member_may_link(m) || m->role != TRAC__ROLE__WORKSHOP)
		return fault_set(
			f, FAULT_INPUT,
			"only a current workshop of the network can rejoin it. Check the name "
			"with trac members");
	in->role = TRAC__ROLE__WORKSHOP;
	in->has_used_by = true;
	in->used_by = (ProtobufCBinaryData){ KEY_SIZE, (uint8_t *)m->key.key };
	return 0;
}

static int find_address(const struct admission *self, char out[ADDRESS_MAX + 1], struct fault *f)
{
	const struct member *me = registry_by_name(self->registry, self->settings->member);
	const char *address = member_public_address(me, self->settings->address);
	if (!*self->settings->listen || strncmp(address, "tcp://", 6) != 0)
		return fault_set(f, FAULT_CONFIG,
				 "an invited node would be unable to connect to this node. Set "
				 "listen and address in %s/tracd.conf, then restart tracd",
				 self->settings->home);
	snprintf(out, ADDRESS_MAX + 1, "%s", address);
	return 0;
}

/* If the table is full, deletes an invitation that can no longer be used. */
static int make_room(const struct admission *self, struct invitations *all, struct fault *f)
{
	for (unsigned i = 0; all->count == IPC_INVITATIONS_MAX; i++) {
		if (i == all->count)
			return fault_set(f, FAULT_LIMIT,
					 "%d invitations are open, which is the limit. "
					 "Revoke one with: trac invite --revoke NAME",
					 IPC_INVITATIONS_MAX);
		if (!is_pending(self, all->record[i].stored))
			delete_record(all, &all->record[i]);
	}
	return 0;
}

/* Returns the new record, or NULL. */
static const struct record *create_invitation(struct admission *self, const Trac__InviteRequest *q,
					      char line[INVITATION_LINE_SIZE], struct fault *f)
{
	struct invitations *all = self->forwarding->invitations;
	const Trac__Invitation *terms = q->create;
	Trac__Invitation in = TRAC__INVITATION__INIT;
	uint8_t secret[LINK_KEY_SIZE];
	struct invitation token;
	struct record r = { 0 };
	in.name = terms->name;
	in.title = terms->title;
	in.commune = terms->commune;
	in.has_role = in.has_created_ms = true;
	in.role = terms->role;
	in.created_ms = clock_wall_ms();
	random_bytes(token.secret, sizeof token.secret);
	const bool failed =
		(q->rejoin ? bind_to_member(self, &in, f) : check_terms(self, &in, f)) < 0
		|| find_address(self, token.address, f) < 0 || make_room(self, all, f) < 0
		|| replication_link_key(self->replication, token.node_key, f) < 0
		|| invitation_keys(&token, secret, r.key, f) < 0
		|| save_record(all, &r, &in, f) < 0;
	if (!failed)
		invitation_format(&token, line);
	secret_wipe(secret, sizeof secret);
	secret_wipe(&token, sizeof token);
	if (failed)
		return NULL;
	all->record[all->count++] = r;
	publish_keys(self);
	log_line(LOG_NOTE, "invited %s", in.name);
	return &all->record[all->count - 1];
}

int invitations_revoke(struct admission *self, const char *name, struct fault *f)
{
	struct invitations *all = self->forwarding->invitations;
	int count = 0;
	for (unsigned i = 0; all && i < all->count; i++) {
		struct record *r = &all->record[i];
		Trac__Invitation in = *r->stored;
		if (strcmp(in.name, name) != 0 || !is_pending(self, &in))
			continue;
		if (in.has_used_by)
			forwarding_cancel(self, name);
		in.has_revoked_ms = true;
		in.revoked_ms = clock_wall_ms();
		if (save_record(all, r, &in, f) < 0)
			return -1;
		log_line(LOG_NOTE, "revoked an invitation for %s", name);
		count++;
	}
	return count;
}

static int revoke_by_name(struct admission *self, const char *name, struct fault *f)
{
	const int count = invitations_revoke(self, name, f);
	if (count != 0)
		return count < 0 ? -1 : 0;
	if (registry_by_name(self->registry, name))
		return fault_set(
			f, FAULT_ABSENT,
			"%s has already been admitted. To remove a member, the authority runs: %s",
			name, shell_command("trac member revoke %s", name).text);
	return fault_set(f, FAULT_ABSENT,
			 "this node has no open invitation for \"%s\": see trac invite --list",
			 name);
}

static int compare_age(const void *a, const void *b)
{
	const Trac__Invitation *const *x = a, *const *y = b;
	return ((*x)->created_ms > (*y)->created_ms) - ((*x)->created_ms < (*y)->created_ms);
}

void admission_answer_invite(struct admission *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__InviteRequest *q = request->invite;
	const struct invitations *all = self->forwarding->invitations;
	Trac__InviteReply reply = TRAC__INVITE_REPLY__INIT;
	Trac__Invitation *list[IPC_INVITATIONS_MAX];
	char line[INVITATION_LINE_SIZE], commune[COMMUNE_SIZE + 1];
	struct fault f = { 0 };
	reply.invitation = list;
	if (!all) {
		fault_set(&f, FAULT_REFUSED,
			  "only the authority and the hubs of a network invite members: "
			  "run this command on one of those nodes");
	} else if (q->create) {
		const struct record *r = create_invitation(self, q, line, &f);
		if (r)
			list[reply.n_invitation++] = with_state(self, r);
		reply.line = line;
		reply.default_commune = default_commune(self, commune);
	} else if (!q->revoke || revoke_by_name(self, q->revoke, &f) == 0) {
		for (unsigned i = 0; i < all->count; i++) {
			if (!q->revoke || strcmp(q->revoke, all->record[i].stored->name) == 0)
				list[reply.n_invitation++] = with_state(self, &all->record[i]);
		}
		qsort((void *)list, reply.n_invitation, sizeof(Trac__Invitation *), compare_age);
	}
	if (f.code)
		reply_refusal(&f, b);
	else
		reply_body(TRAC__REPLY__BODY_INVITE, &reply, b);
	secret_wipe(line, sizeof line);
}

/* --- the admission request of an invited node --- */

static int check_ready(const struct admission *self, const Trac__Invitation *in, struct fault *f)
{
	return keys_member_signer(self->keys) ? authority_check_ready(self, f)
					      : check_inviter(self, in, f);
}

static int open_request(const struct admission *self, const Trac__Invitation *in,
			struct span request, struct member *m, struct fault *f)
{
	char network[NETWORK_MAX + 1];
	if (request_open(request, network, m, f) < 0)
		return -1;
	if (strcmp(network, self->settings->network) != 0 || strcmp(m->name, in->name) != 0
	    || m->role != (unsigned)in->role)
		return fault_set(f, FAULT_REFUSED,
				 "the invitation does not match this node's name, role or network. "
				 "Ask %s for a new invitation",
				 self->settings->member);
	return 0;
}

static int check_is_new(const struct admission *self, const struct member *m, struct fault *f)
{
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *old = registry_member(self->registry, i);
		if (member_may_link(old) && !memcmp(old->key.key, m->key.key, KEY_SIZE))
			return fault_set(
				f, FAULT_REFUSED,
				"this node has the keys of the member %s. To rejoin as that member, ask %s to run: %s",
				old->name, self->settings->member,
				shell_command("trac invite %s --rejoin", old->name).text);
	}
	return 0;
}

/* Binds the invitation to the member's key, unless it is bound to that key already. A request that
 * would be refused leaves the invitation open. */
static int redeem(struct admission *self, struct record *r, struct member *m, struct fault *f)
{
	Trac__Invitation in = *r->stored;
	const bool is_repeated = state_of(self, &in) == TRAC__INVITATION__STATE__WAITING
				 && memcmp(in.used_by.data, m->key.key, KEY_SIZE) == 0;
	in.commune = *m->commune ? m->commune : NULL;
	if ((!is_repeated && check_open(self, &in, f) < 0) || check_ready(self, &in, f) < 0
	    || admission_check(self, m, f) < 0 || forwarding_check_slot(self, m, f) < 0)
		return -1;
	if (is_repeated)
		return 0;
	in.has_used_by = in.has_used_ms = true;
	in.used_by = (ProtobufCBinaryData){ KEY_SIZE, m->key.key };
	in.used_ms = clock_wall_ms();
	return save_record(self->forwarding->invitations, r, &in, f);
}

static int admit_directly(struct admission *self, const struct member *m, struct fault *f)
{
	struct buffer b;
	buffer_init(&b, ENTRY_SIZE_MAX);
	int rc = admit_write(&b, m, clock_wall_ms(), f);
	if (rc == 0)
		rc = replication_add_statement(self->replication, (struct span){ b.data, b.used },
					       f);
	buffer_clear(&b);
	if (rc == 0)
		log_line(LOG_NOTE, "admitted %s by invitation", m->name);
	return rc;
}

static Trac__JoinReply__Outcome decide(struct admission *self, struct record *r,
				       const Trac__JoinRequest *q, struct fault *f)
{
	const struct span request = { q->request.data, q->request.len };
	bool is_delayed = false;
	struct member m;
	if (!q->has_request)
		return check_open(self, r->stored, f) < 0 || check_ready(self, r->stored, f) < 0
			       ? TRAC__JOIN_REPLY__OUTCOME__REFUSED
			       : TRAC__JOIN_REPLY__OUTCOME__TERMS;
	if (open_request(self, r->stored, request, &m, f) < 0)
		return TRAC__JOIN_REPLY__OUTCOME__REFUSED;
	if (forwarding_is_done(self, &m))
		return TRAC__JOIN_REPLY__OUTCOME__ADMITTED;
	if (check_is_new(self, &m, f) < 0 || redeem(self, r, &m, f) < 0)
		return TRAC__JOIN_REPLY__OUTCOME__REFUSED;
	if (keys_member_signer(self->keys))
		return admit_directly(self, &m, f) < 0 ? TRAC__JOIN_REPLY__OUTCOME__REFUSED
						       : TRAC__JOIN_REPLY__OUTCOME__ADMITTED;
	if (forwarding_submit(self, &m, request, &is_delayed, f) < 0)
		return TRAC__JOIN_REPLY__OUTCOME__REFUSED;
	return is_delayed ? TRAC__JOIN_REPLY__OUTCOME__DELAYED
			  : TRAC__JOIN_REPLY__OUTCOME__FORWARDED;
}

static struct record *find_record(struct invitations *all, const uint8_t key[LINK_KEY_SIZE])
{
	for (unsigned i = 0; all && i < all->count; i++) {
		if (memcmp(all->record[i].key, key, LINK_KEY_SIZE) == 0)
			return &all->record[i];
	}
	return NULL;
}

void invitations_answer(struct admission *self, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
			struct span message)
{
	struct record *r = find_record(self->forwarding->invitations, key);
	Trac__JoinReply reply = TRAC__JOIN_REPLY__INIT;
	char authority[VKEY_TEXT_MAX], commune[COMMUNE_SIZE + 1];
	struct fault f = { 0 };
	if (!r)
		return;
	Trac__JoinRequest *q = unpack(&trac__join_request__descriptor, message, UNPACK_KEEP_UNKNOWN,
				      &f);
	reply.has_outcome = true;
	reply.outcome = q ? decide(self, r, q, &f) : TRAC__JOIN_REPLY__OUTCOME__REFUSED;
	unpack_free(q);
	if (reply.outcome == TRAC__JOIN_REPLY__OUTCOME__REFUSED) {
		reply.has_code = reply.has_parts = true;
		reply.code = f.code;
		reply.text = f.text;
		reply.parts = reply_parts(&f);
	}
	verifier_format(&self->settings->authority, authority);
	reply.invitation = with_state(self, r);
	reply.inviter = (char *)self->settings->member;
	reply.authority = authority;
	reply.default_commune = default_commune(self, commune);
	replication_reply_to_join(self->replication, link, &reply);
}
