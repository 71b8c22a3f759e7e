/*
 * Joins a network with an invitation, in three steps: ask for its terms, set up the home, send the
 * admission request. An invitation that cannot be used is thus refused before anything changes, and
 * the keys are on disk before the network learns of them.
 */
#include "cli/node/join_invited.h"

#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/node/join_client.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/node/init.h"
#include "cli/node/join.h"
#include "cli/node/recovery_sheet.h"
#include "cli/node/standalone.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "proto/members/request.h"
#include "proto/wire/unpack.h"
#include "store/files/folder.h"
#include "store/files/owner.h"

/* Marks a home that this command has created, until its admission request is accepted. */
#define UNFINISHED "join-unfinished"
/* How long to wait for the authority's answer to a hub, and the first interval of asking. */
#define FORWARDED_MS 15000
#define FIRST_PAUSE_MS 100

struct join {
	const struct invitation *invitation;
	Trac__JoinReply *reply; /* the latest one; owned */
	struct verifier authority;
	char network[NETWORK_MAX + 1];
	char peer[JOIN_MAX + 1];
	bool is_created;        /* the home was created by this call */
	bool is_converted, yes; /* the home was standalone; the user wants no questions */
	bool was_sent;          /* the admission request may have arrived */
};

static int ask(struct join *j, struct span request, struct fault *f)
{
	bool was_sent = false;
	Trac__JoinReply *reply = join_client_ask(j->invitation, request, &was_sent, f);
	j->was_sent |= was_sent && request.size > 0;
	if (!reply)
		return -1;
	unpack_free(j->reply);
	j->reply = reply;
	return 0;
}

/* --- a new home --- */

static bool has_file(const char *home, const char *name)
{
	char path[PATH_MAX];
	struct stat s;
	return home_path(home, name, path) && lstat(path, &s) == 0;
}

static int remove_file(void *folder, const char *name)
{
	unlinkat(*(const int *)folder, name, 0);
	return 0;
}

/* Removes the files of a home that this command created, unless tracd has run in it. */
static void discard_home(const char *home)
{
	static const char *const names[] = { "tracd.conf", "authority.vkey", "store", "keys",
					     UNFINISHED };
	char path[PATH_MAX];
	struct owner was;
	if (has_file(home, "store/data.mdb") || !home_path(home, "keys", path))
		return;
	owner_enter(&was, path);
	int keys = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (keys >= 0) {
		folder_each(keys, remove_file, &keys);
		close(keys);
	}
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		if (home_path(home, names[i], path))
			remove(path);
	}
	owner_leave(&was);
}

static int create_home(struct context *c, const struct init_member *m, struct fault *f)
{
	char marker[PATH_MAX];
	if (!home_path(c->home, UNFINISHED, marker))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", c->home);
	if (has_file(c->home, UNFINISHED))
		discard_home(c->home);
	/* init_member() reports any problem with the directory, and refuses keys that are there */
	const bool is_made = mkdir(c->home, 0700) == 0;
	if (!has_file(c->home, "keys"))
		mknod(marker, S_IFREG | 0600, 0);
	const int rc = init_member(c, m, f);
	if (rc < 0)
		unlink(marker);
	if (rc < 0 && is_made)
		rmdir(c->home);
	return rc;
}

/* --- setting up --- */

/* An option takes precedence over the home's own setting, and that over the invitation. */
static const char *choose(const char *option, const char *own, const char *invited)
{
	return option ? option : *own ? NULL : invited;
}

static int set_up(struct context *c, const struct arguments *a, struct join *j,
		  const struct member *own, struct fault *f)
{
	const Trac__Invitation *in = j->reply->invitation;
	const bool is_hub = in->role == TRAC__ROLE__HUB;
	char authority[VKEY_TEXT_MAX];
	verifier_format(&j->authority, authority);
	const struct init_member m = {
		.role = is_hub ? TRAC__ROLE__HUB : TRAC__ROLE__WORKSHOP,
		.name = in->name,
		.title = choose(given(a, "title"), own->title, in->title),
		.commune = choose(given(a, "commune"), own->commune, in->commune),
		.address = given(a, "address"),
		.authority = authority,
		.peer = j->peer,
		.yes = given(a, "yes") != NULL,
	};
	if (!c->json && !c->quiet)
		wrap_format(
			c->out,
			is_hub ? _("%s invites you to join the network %s as the hub %s.\n")
			       : _("%s invites you to join the network %s as the workshop %s.\n"),
			safe(j->reply->inviter), j->network, safe(in->name));
	j->is_converted = *own->name;
	if (j->is_converted)
		return init_member(c, &m, f);
	j->is_created = true;
	return create_home(c, &m, f);
}

static bool is_used(const Trac__Invitation *in)
{
	return in->state == TRAC__INVITATION__STATE__WAITING
	       || in->state == TRAC__INVITATION__STATE__USED;
}

/* True if the home has used this invitation before. */
static bool is_used_by(const Trac__Invitation *in, const struct home *h)
{
	return is_used(in) && in->used_by.len == KEY_SIZE
	       && memcmp(in->used_by.data, h->self.key.key, KEY_SIZE) == 0;
}

static int refuse_other_node(const struct context *c, const struct join *j, const struct home *h,
			     struct fault *f)
{
	if (memcmp(h->authority.key, j->authority.key, KEY_SIZE) != 0)
		return fault_set(f, FAULT_REFUSED,
				 "%s already holds the node %s of another network, %s. "
				 "Use the invitation on another machine",
				 c->home, h->self.name, h->network);
	return fault_set(f, FAULT_REFUSED,
			 "%s already holds the node %s, and the invitation is for a node named %s. "
			 "Use the invitation on another machine, or ask for an invitation for %s",
			 c->home, h->self.name, j->reply->invitation->name, h->self.name);
}

/* Leaves a home with the invitation's network and name. It may have them from an earlier call. */
static int prepare_home(struct context *c, const struct arguments *a, struct join *j,
			struct fault *f)
{
	const Trac__Invitation *in = j->reply->invitation;
	const bool exists = home_state(c->home) == HOME_GOOD;
	struct home h = { 0 };
	if (exists && home_read(c->home, &h, f) < 0)
		return -1;
	if (exists && memcmp(h.authority.key, j->authority.key, KEY_SIZE) == 0
	    && strcmp(h.self.name, in->name) == 0) {
		service_warn_unused(c, a);
		return 0;
	}
	if (exists && standalone_state(c->home) == STANDALONE_NO)
		return refuse_other_node(c, j, &h, f);
	if (!is_used_by(in, &h) && join_check_reply(j->reply, f) < 0)
		return -1;
	return set_up(c, a, j, &h.self, f);
}

/* --- admission --- */

static int write_request(const char *home, const struct join *j, struct buffer *note,
			 struct fault *f)
{
	struct home h;
	if (home_read(home, &h, f) < 0)
		return -1;
	if (!*h.self.commune && j->reply->default_commune)
		snprintf(h.self.commune, sizeof h.self.commune, "%s", j->reply->default_commune);
	struct signer *s = home_signer(home, &h, f);
	const int rc = s ? request_write(note, h.network, &h.self, s, f) : -1;
	signer_destroy(s);
	return rc;
}

static int request_admission(const char *home, struct join *j, struct fault *f)
{
	struct buffer note;
	struct fault ignored;
	buffer_init(&note, PETITION_BYTES_MAX);
	int rc = write_request(home, j, &note, f);
	const struct span request = { note.data, note.used };
	if (rc == 0)
		rc = ask(j, request, f);
	const int64_t end_ms = clock_steady_ms() + FORWARDED_MS;
	/* the hub has stored the request, so a failure to ask again changes nothing */
	for (int pause_ms = FIRST_PAUSE_MS;
	     rc == 0 && j->reply->outcome == TRAC__JOIN_REPLY__OUTCOME__FORWARDED
	     && clock_steady_ms() + pause_ms < end_ms;
	     pause_ms *= 2) {
		poll(NULL, 0, pause_ms);
		if (ask(j, request, &ignored) < 0)
			break;
	}
	buffer_clear(&note);
	if (rc < 0 && j->was_sent)
		return fault_prefix(f, "it is not known whether this node has been admitted to the "
				       "network");
	if (rc == 0 && join_check_reply(j->reply, f) == 0)
		return 0;
	j->was_sent = false;
	return -1;
}

/* After a failure that left the node unadmitted, restores the machine's earlier state. */
static void roll_back(struct context *c, const struct join *j, const struct fault *why)
{
	char text[FAULT_TEXT_MAX];
	struct fault f;
	struct home h;
	/* The keys of an earlier call may have been accepted, unless another node has the name. */
	const bool is_useless = j->is_created
				|| (has_file(c->home, UNFINISHED) && is_used(j->reply->invitation)
				    && home_read(c->home, &h, &f) == 0
				    && !is_used_by(j->reply->invitation, &h));
	if (why->code == FAULT_REFUSED && is_useless)
		discard_home(c->home);
	const int undone = init_member_undo(c, &f);
	if (undone < 0 && !c->json)
		said_print(c->err, "", lang_fault(&f, text));
	else if (undone > 0 && !c->json && !c->quiet)
		said_print(c->out, "", _("This workshop remains standalone. Nothing was shared."));
}

static void print_advice(const struct context *c, const struct home *h, bool is_running)
{
	char command[COMMAND_MAX];
	if (!is_running)
		service_print_start(c);
	home_trac_command(c->home, command);
	if (h->self.role == TRAC__ROLE__HUB && h->self.address_count == 0)
		wrap_format(c->out,
			    _("Workshops cannot connect to this hub until it has an address. Run:\n"
			      "  %sconfig set listen '*:PORT'\n"
			      "  %sconfig set address HOST:PORT\n"
			      "Then the authority runs: %s\n"),
			    command, command,
			    shell_command(_("trac member move %s HOST:PORT"), h->self.name).text);
	if (h->self.role == TRAC__ROLE__HUB)
		wrap_format(c->out, _("To let this hub invite workshops, the authority runs: %s\n"),
			    shell_command(_("trac member delegate %s REGION"), h->self.name).text);
	else if (!*h->self.commune)
		wrap_format(c->out,
			    _("Every event needs a commune, and none is set. Add the line "
			      "commune = \"INSEE CODE\" to %s/tracd.conf, and run: %sreload\n"),
			    c->home, command);
	else
		wrap_format(c->out, _("To open the app, run: %sweb\n"),
			    home_is_service(c->home) ? "trac " : command);
}

static int finish(struct context *c, const struct arguments *a, const struct join *j,
		  struct fault *f)
{
	const bool is_admitted = j->reply->outcome == TRAC__JOIN_REPLY__OUTCOME__ADMITTED;
	char authority[VKEY_TEXT_MAX], key[VKEY_TEXT_MAX], marker[PATH_MAX];
	struct fault ignored;
	struct home h;
	const bool is_new = home_path(c->home, UNFINISHED, marker) && unlink(marker) == 0;
	if (home_read(c->home, &h, f) < 0 || join_add_peer(c->home, j->peer, f) < 0)
		return -1;
	if (given(a, "monthly-totals")
	    && init_replace_setting(c->home, "monthly_totals", "yes", f) < 0)
		return -1;
	verifier_format(&h.authority, authority);
	verifier_format(&h.self.key, key);
	if (!c->json && is_admitted)
		wrap_format(c->out, _("%s is now a member of the network %s.\n"), h.self.name,
			    h.network);
	else if (!c->json)
		wrap_format(c->out,
			    _("The hub %s has accepted the invitation, but the authority has not "
			      "answered yet. You can record events already. This node will connect "
			      "by itself once the authority has admitted it.\n"),
			    safe(j->reply->inviter));
	if (!c->json && !c->quiet)
		fprintf(c->out, _("The authority's key is:\n  %s\n"), authority);
	const bool was_running = client_reload(c->home, &ignored) == 0;
	const int started = service_set_up(c, true, f);
	if (started < 0)
		return -1;
	if (c->json) {
		json_t *joined = json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:b, s:b}", "home",
					   c->home, "network", h.network, "member", h.self.name,
					   "authority_vkey", authority, "sign_vkey", key, "peer",
					   j->peer, "admitted", is_admitted, "running",
					   was_running || started);
		const int rc = is_new ? recovery_sheet_json(c->home, joined, f) : 0;
		return json_print(c->out, joined, f) < 0 ? -1 : rc;
	}
	if (!c->quiet)
		print_advice(c, &h, was_running || started);
	if (j->is_converted && is_admitted && (was_running || started) && !j->yes)
		standalone_offer_backup(c);
	if (j->is_converted)
		standalone_advise_backup(c);
	return is_new ? recovery_welcome(c, !j->yes, f) : 0;
}

static int check_access(const char *home, struct fault *f)
{
	struct stat s;
	if (home_is_service(home) && geteuid() != 0
	    && (stat(home, &s) < 0 || s.st_uid != geteuid()))
		return fault_set(f, FAULT_REFUSED,
				 "only root can set up the node of this machine: "
				 "repeat this command with sudo");
	return home_state(home) == HOME_CLOSED ? home_refuse(home, HOME_CLOSED, f) : 0;
}

int join_invited(struct context *c, const struct arguments *a, const struct invitation *in,
		 struct fault *f)
{
	struct join j = { .invitation = in, .yes = given(a, "yes") != NULL };
	int rc = -1;
	join_line_of(in->node_key, in->address, j.peer);
	if (check_access(c->home, f) < 0 || ask(&j, (struct span){ NULL, 0 }, f) < 0
	    || authority_parse(j.reply->authority, &j.authority, j.network, f) < 0
	    || prepare_home(c, a, &j, f) < 0)
		goto out;
	if (request_admission(c->home, &j, f) == 0)
		rc = finish(c, a, &j, f);
	else if (!j.was_sent)
		roll_back(c, &j, f);
out:
	unpack_free(j.reply);
	return rc;
}
