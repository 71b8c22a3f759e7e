/*
 * trac member move, revoke, delegate, petition and epoch: what the authority, or a hub for its
 * region, says of a member.
 */
#include <errno.h>
#include <inttypes.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/logs/logs.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/node/retire.h"
#include "cli/node/statement.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/event/kind.h"
#include "proto/event/reflect.h"
#include "proto/ident/data.h"
#include "proto/members/registry.h"
#include "proto/members/request.h"
#include "proto/note/note.h"
#include "proto/wire/unpack.h"
#include "store/home/address.h"

/* --- addresses: an address at which nobody answers is asked about --- */

/* A running machine answers within a second from anywhere. */
#define ANSWER_MS 3000

/* --- connection test --- */

static bool connects(const struct addrinfo *to)
{
	const int fd = socket(to->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	struct pollfd p = { .fd = fd, .events = POLLOUT };
	int error = 0;
	socklen_t size = sizeof error;
	if (fd < 0)
		return false;
	if (connect(fd, to->ai_addr, to->ai_addrlen) < 0)
		error = errno;
	if (error == EINPROGRESS && poll(&p, 1, ANSWER_MS) == 1)
		getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size);
	close(fd);
	return error == 0;
}

/* Tests a TCP connection from this machine to tcp://HOST:PORT. Other addresses are local to one
 * machine and are not tested. */
static bool answers(const char *address)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV };
	char host[ADDRESS_MAX + 1];
	struct addrinfo *list = NULL;
	const char *from = address + strlen("tcp://"), *colon = strrchr(address, ':');
	bool found = false;
	if (strncmp(address, "tcp://", strlen("tcp://")) != 0)
		return true;
	const int quoted = from[0] == '[';
	snprintf(host, sizeof host, "%.*s", (int)(colon - from) - 2 * quoted, from + quoted);
	if (getaddrinfo(host, colon + 1, &hints, &list) != 0)
		return false;
	for (const struct addrinfo *a = list; a && !found; a = a->ai_next)
		found = connects(a);
	freeaddrinfo(list);
	return found;
}

/*
 * Asks an interactive user to confirm an address that does not answer. A script
 * only gets a warning: the member may be about to move there. A wrong address
 * isolates nobody, because nodes also keep trying the address in their settings.
 */
static int confirm(const struct arguments *a, const char *address, struct fault *f)
{
	if (given(a, "yes") || answers(address))
		return 0;
	fprintf(stderr, _("Cannot connect to %s from this machine.\n"
			  "Check that the address is correct and that tracd is running there.\n"),
			safe(address));
	if (!isatty(STDIN_FILENO))
		return 0;
	return person_confirm(stderr, _("Use this address anyway? yes or no: "), f);
}

/* --- the verb --- */

static int run_move(struct context *c, const struct arguments *a, struct fault *f)
{
	char address[MEMBER_ADDRESSES_MAX][ADDRESS_MAX + 1], *list[MEMBER_ADDRESSES_MAX];
	const size_t count = (size_t)a->count - 1;
	struct buffer statement;
	if (count > MEMBER_ADDRESSES_MAX)
		return fault_set(f, FAULT_USAGE, "%zu addresses were given, but a member can have "
						 "at most %d", count,
				 MEMBER_ADDRESSES_MAX);
	for (size_t i = 0; i < count; i++) {
		const char *text = a->operand[i + 1];
		/* The member log also takes ipc://PATH. */
		if (address_is_valid(text))
			snprintf(address[i], sizeof address[i], "%s", text);
		else if (!address_read(text, ADDRESS_NODE, address[i]))
			return fault_set(f, FAULT_USAGE, "\"%s\" is not HOST:PORT", text);
		list[i] = address[i];
	}
	for (size_t i = 0; i < count; i++) {
		if (confirm(a, address[i], f) < 0)
			return -1;
	}
	buffer_init(&statement, ENTRY_SIZE_MAX);
	int rc = move_write(&statement, a->operand[0], count, list, clock_now_ms(), f);
	if (rc == 0)
		rc = statement_state(c->home, &statement, f);
	buffer_clear(&statement);
	if (rc < 0)
		return -1;
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:s, s:I}", "moved", a->operand[0], "addresses",
					    (json_int_t)count),
				  f);
	if (!c->quiet)
		fprintf(c->out, _("The addresses of %s are changed. Nodes that connect to it will "
				  "also try the new address.\n"),
			safe(a->operand[0]));
	return 0;
}

static const struct option_row move_option[] = {
	{ "yes", 'y', NULL, false, N_("do not test the addresses or ask for confirmation") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_member_move = {
	.name = "member move", .operands = "NAME [ADDRESS...]",
	.summary = N_("change the addresses of a member (authority only)"),
	.manual = N_("Sets the addresses at which other nodes connect to a member. A node with an "
		     "earlier address\n"
		     "in its settings will try both that address and the first new one. Before the "
		     "change,\n"
		     "the command tests each new address from this machine. If an address does not "
		     "answer, the\n"
		     "command asks for confirmation in a terminal, and only prints a warning in a "
		     "script.\n\n"
		     "Example:\n"
		     "  trac member move hub-lille hub.example.org:7501"),
	.json = "{\"moved\": NAME, \"addresses\": N}",
	.option = move_option, .least = 1, .most = OPERANDS_ANY, .run = run_move,
};

/* --- a member's entries from a given index on become void --- */

static int reason_parse(const char *word, unsigned *reason, struct fault *f)
{
	const int value = word ? word_value(&trac__revoke_reason__descriptor, word) : -1;
	if (value <= 0)
		return fault_set(f, FAULT_USAGE, "--reason %s: choose one of %s",
				 word ? word : FAULT_WORDS("is missing"),
				 word_choices(&trac__revoke_reason__descriptor).text);
	*reason = (unsigned)value;
	return 0;
}

/* Reads the size of a member's log, and whether the member is a workshop that is not revoked. */
static int read_member(const char *home, const char *name, uint64_t *size, bool *is_workshop,
		       struct fault *f)
{
	Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_MEMBERS,
					  TRAC__REPLY__BODY_MEMBERS, f);
	if (!r)
		return -1;
	int rc = -1;
	for (size_t i = 0; i < r->members->n_member; i++) {
		const Trac__MemberRow *row = r->members->member[i];
		if (row->member && row->member->name && !strcmp(row->member->name, name)) {
			*size = row->head_size;
			*is_workshop = row->member->role == TRAC__ROLE__WORKSHOP && !row->revoked;
			rc = 0;
		}
	}
	unpack_free(r);
	return rc < 0 ? fault_set(f, FAULT_ABSENT, "there is no member named \"%s\". Run trac "
						   "members for the list", name) : 0;
}

static int find_first_void(struct context *c, const struct arguments *a, unsigned reason,
			   uint64_t *from, struct fault *f)
{
	const char *name = a->operand[0], *text = given(a, "from");
	bool is_workshop = false;
	char *end;
	if (text) {
		errno = 0;
		*from = strtoull(text, &end, 10);
		if (errno || *end || *text < '0' || *text > '9')
			return fault_set(f, FAULT_USAGE, "--from \"%s\" is not a valid entry number",
					 text);
		return 0;
	}
	if (read_member(c->home, name, from, &is_workshop, f) < 0)
		return -1;
	if (!is_workshop || reason != TRAC__REVOKE_REASON__RETIRED)
		return 0;
	if (retire_review(c, name, given(a, "yes"), f) < 0)
		return -1;
	return retire_find_end(c, name, given(a, "yes"), from, f);
}

static int run_revoke(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *name = a->operand[0];
	unsigned reason = 0;
	uint64_t from = 0;
	if (reason_parse(given(a, "reason"), &reason, f) < 0
	    || find_first_void(c, a, reason, &from, f) < 0)
		return -1;
	struct buffer statement;
	buffer_init(&statement, ENTRY_SIZE_MAX);
	int rc = revoke_write(&statement, name, from, reason, clock_now_ms(), f);
	if (rc == 0)
		rc = statement_state(c->home, &statement, f);
	buffer_clear(&statement);
	if (rc < 0)
		return -1;
	if (c->json) {
		return json_print(c->out, json_pack("{s:s, s:I}", "revoked", name, "from",
						    (json_int_t)from), f);
	}
	if (!c->quiet)
		fprintf(c->out, _("%s is revoked. Its entries from number %" PRIu64 " on are void. "
				  "Of those, only failed wipes still count.\n"),
			name, from);
	return 0;
}

static const struct option_row revoke_option[] = {
	{ "from", 0, "N", false, N_("ignore the member's log entries from this entry number on "
				    "(default: the first entry that this node does not know of)") },
	{ "reason", 0, "REASON", false, N_("retired, key_compromised or misbehaved") },
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_member_revoke = {
	.name = "member revoke", .operands = "NAME",
	.summary = N_("revoke a member (authority only)"),
	.manual = N_("Removes a member from the network. Other nodes no longer accept connections "
		     "with it.\n"
		     "The member's entries before the number given by --from remain valid.\n\n"
		     "For a workshop that has retired, the command first lists its stock, and asks its\n"
		     "node for its last totals. If that node does not answer, its last events may\n"
		     "be unknown here, and would become void. The command then needs a confirmation,\n"
		     "or --from.\n\n"
		     "Example:\n"
		     "  trac member revoke envie-strasbourg --reason retired"),
	.json = "{\"revoked\": NAME, \"from\": N}",
	.option = revoke_option, .least = 1, .most = 1, .run = run_revoke,
};

/* --- a hub may ask for the workshops of a region --- */

static int run_delegate(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *hub = a->operand[0], *region = a->operand[1];
	char *list[DEPARTMENTS_MAX];
	struct buffer statement;
	size_t count = 0;
	if (word_is(region, "none") || word_is(region, "aucune"))
		region = "";
	else {
		count = 0;
		for (unsigned i = 0; i < data_regions.count && count < DEPARTMENTS_MAX; i++) {
			const struct data_row row = data_row(&data_regions, i);
			const char *const *cell = row.cell;
			if (!strncmp(cell[1], region, strlen(region))
			    && cell[1][strlen(region)] == ' ')
				list[count++] = (char *)cell[0];
		}
	}
	if (*region && count == 0)
		return fault_set(f, FAULT_USAGE, "\"%s\" is not the INSEE code of a region. Use a "
						 "code such as 44, or the word none", region);
	buffer_init(&statement, ENTRY_SIZE_MAX);
	int rc = delegate_write(&statement, hub, region, count, list, clock_now_ms(), f);
	if (rc == 0)
		rc = statement_state(c->home, &statement, f);
	buffer_clear(&statement);
	if (rc < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:s, s:s, s:I}", "hub", hub, "region", region,
						    "departments", (json_int_t)count), f);
	if (!c->quiet && *region)
		fprintf(c->out, _("%s may now admit workshops in region %s (%d départements)\n"),
				safe(hub),
			region, (int)count);
	else if (!c->quiet)
		fprintf(c->out, _("%s may no longer admit workshops\n"), safe(hub));
	return 0;
}

const struct verb verb_member_delegate = {
	.name = "member delegate", .operands = "HUB REGION",
	.summary = N_("let a hub admit the workshops of a region (authority only)"),
	.manual = N_("REGION is the INSEE code of a region, or none to end the delegation. The hub "
		     "can then admit\n"
		     "up to 64 workshops of that region a day, with trac invite or trac member "
		     "admit. The\n"
		     "authority's node approves them automatically.\n\n"
		     "Example:\n"
		     "  trac member delegate hub-lille 32"),
	.json = "{\"hub\": NAME, \"region\": CODE, \"departments\": N}",
	.least = 2, .most = 2, .run = run_delegate,
};

static int petition(struct context *c, const struct home *h, struct span request,
		    struct buffer *note, struct fault *f)
{
	char network[NETWORK_MAX + 1];
	struct member m;
	struct held held;
	struct signer *s;
	if (request_open(request, network, &m, f) < 0)
		return -1;
	if (strcmp(network, h->network))
		return fault_set(f, FAULT_REFUSED, "the request is for the network %s, but this "
						   "node belongs to %s", network,
				 h->network);
	s = home_signer(c->home, h, f);
	int rc = s ? held_open(&held, c->home, f) : -1;
	if (rc == 0) {
		const struct member *hub = registry_by_name(held.registry, h->self.name);
		rc = hub ? petition_write(note, network, hub, &m, s, f) :
			fault_set(f, FAULT_REFUSED, "this node has not been admitted to the "
						    "network yet");
	}
	if (s)
		held_close(&held);
	signer_destroy(s);
	return rc;
}

static int run_petition(struct context *c, const struct arguments *a, struct fault *f)
{
	struct buffer request, note;
	struct home h;
	if (home_read(c->home, &h, f) < 0)
		return -1;
	buffer_init(&request, NOTE_BYTES_MAX);
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = statement_read_note(a->operand[0], &request, f);
	if (rc == 0 && petition(c, &h, (struct span){ request.data, request.used }, &note, f) < 0)
		rc = fault_prefix(f, "%s", a->operand[0]);
	if (rc == 0)
		rc = statement_deliver(c, given(a, "output"), &note, "trac member admit", f);
	buffer_clear(&request);
	buffer_clear(&note);
	return rc;
}

static const struct option_row petition_option[] = {
	{ "output", 'o', "FILE", false, N_("write to this file instead of standard output") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_member_petition = {
	.name = "member petition", .operands = "FILE",
	.summary = N_("on an offline hub, sign a workshop's admission request for the authority"),
	.manual = N_("FILE is the admission request of a workshop in the hub's region. First "
		     "confirm the\n"
		     "workshop's name and key with the sender, because the authority relies on "
		     "your check. The\n"
		     "command writes a petition, which is the request signed by this hub. Anyone "
		     "can take the\n"
		     "petition to the authority, which runs trac member admit on it.\n\n"
		     "Example:\n"
		     "  sudo trac member petition request.txt -o petition.txt"),
	.json = "{\"file\": string or null, \"note\": string}",
	.option = petition_option, .least = 1, .most = 1, .run = run_petition,
};

/* --- a new log for a member that cannot continue the old one --- */

/* Checks that the request is signed with the member's key in the member log. */
static int epoch_check(const char *home, struct span note, const struct epoch_request *q,
		       struct fault *f)
{
	Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_MEMBERS,
					  TRAC__REPLY__BODY_MEMBERS, f);
	const uint8_t *key = NULL;
	for (size_t i = 0; r && i < r->members->n_member; i++) {
		const Trac__Member *m = r->members->member[i]->member;
		if (m && m->name && !strcmp(m->name, q->name) && m->sign_key.len == KEY_SIZE)
			key = m->sign_key.data;
	}
	int rc = !r ? -1 : key ? epoch_request_check(note, q, key, f) :
		fault_set(f, FAULT_ABSENT, "there is no member named \"%s\". Run trac members for "
					   "the list",
			  q->name);
	unpack_free(r);
	return rc;
}

static int state(struct context *c, const struct epoch_request *q, struct fault *f)
{
	struct buffer statement;
	buffer_init(&statement, ENTRY_SIZE_MAX);
	int rc = epoch_write(&statement, q, clock_now_ms(), f);
	if (rc == 0)
		rc = statement_state(c->home, &statement, f);
	buffer_clear(&statement);
	if (rc < 0)
		return -1;
	if (c->json) {
		return json_print(c->out, json_pack("{s:s, s:i, s:I, s:s}", "member", q->name,
						    "epoch",
						    (int)q->epoch, "ends_at", (json_int_t)q->size,
						    "reason", q->reason), f);
	}
	if (!c->quiet)
		fprintf(c->out, _("%s has started epoch %u (a new log). Its previous log ends at "
				  "%llu entries (reason: %s).\n"),
			q->name, q->epoch, (unsigned long long)q->size, q->reason);
	if (!c->quiet && strcmp(q->reason, "fork") == 0)
		wrap_format(c->out, "%s\n",
			    _("Events that are not in the kept history no longer count. trac evidence "
			      "lists them: record again those that are true."));
	return 0;
}

static int run_epoch(struct context *c, const struct arguments *a, struct fault *f)
{
	struct epoch_request q;
	struct buffer note;
	struct home h;
	if (home_read(c->home, &h, f) < 0)
		return -1;
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = statement_read_note(a->operand[0], &note, f);
	if (rc == 0 && epoch_request_open((struct span){ note.data, note.used }, &q, f) < 0)
		rc = fault_prefix(f, "%s", a->operand[0]);
	if (rc == 0 && strcmp(q.network, h.network))
		rc = fault_set(f, FAULT_REFUSED, "%s: the request is for the network %s, but this "
						 "node belongs to %s",
			       a->operand[0], q.network, h.network);
	if (rc == 0)
		rc = epoch_check(c->home, (struct span){ note.data, note.used }, &q, f);
	buffer_clear(&note);
	return rc < 0 ? -1 : state(c, &q, f);
}

const struct verb verb_member_epoch = {
	.name = "member epoch", .operands = "FILE",
	.summary = N_("let a member start a new log, called an epoch (authority only)"),
	.manual = N_("Closes a member's log and lets the member start a new one. Use it, for\n"
		     "example, when a member has lost part of its log. FILE is the request that "
		     "the\n"
		     "member wrote with trac recover --new-epoch. Confirm the request with the\n"
		     "member first.\n\n"
		     "The old log is closed at the last signed entry that the member still has.\n"
		     "Other nodes may hold entries that the member has lost, called orphans. "
		     "Orphans\n"
		     "are kept, and normally still count in device histories and indicators. If "
		     "the\n"
		     "member signed two conflicting versions of the old log, an orphan counts "
		     "only\n"
		     "if it is in both versions. But a failed wipe or destruction always counts "
		     "in\n"
		     "the device's history.\n\n"
		     "Example:\n"
		     "  sudo trac member epoch epoch.request"),
	.json = "{\"member\": NAME, \"epoch\", \"ends_at\": N, \"reason\": WORD}",
	.least = 1, .most = 1, .run = run_epoch,
};
