/* trac join: joins a network with an invitation, prints this node's join line, or adds another. */
#include "cli/node/join.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/logs/logs.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/node/conf_file.h"
#include "cli/node/join_invited.h"
#include "cli/node/join_peer.h"
#include "cli/node/peers.h"
#include "cli/terminal/person.h"
#include "cli/terminal/wrap.h"
#include "proto/wire/unpack.h"

/* Enough for a whole e-mail. */
#define TEXT_BYTES_MAX ((size_t)256 * 1024)

/* --- this node's join line --- */

/* Asks tracd for the link key; all members of its group may do so. */
static int ask_link_key(const char *home, uint8_t key[LINK_KEY_SIZE], struct fault *f)
{
	Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_STATUS,
					  TRAC__REPLY__BODY_STATUS, f);
	if (!r)
		return -1;
	const char *hex = r->status->link_key;
	const int rc =
		hex && hex_read(key, LINK_KEY_SIZE, hex) == 0
			? 0
			: fault_set(f, FAULT_PROTOCOL,
				    "tracd did not return its link key (the public key for its "
				    "connections)");
	unpack_free(r);
	return rc;
}

static int print_value(struct context *c, const char *key, const char *value, struct fault *f)
{
	if (c->json)
		return json_print(c->out, json_pack("{s:s}", key, value), f);
	fprintf(c->out, "%s\n", value);
	return 0;
}

/* Replaces the configured address if the member log has a newer one. */
static void follow_move(const char *home, struct member *m)
{
	struct fault unread;
	struct held store;
	if (held_open(&store, home, &unread) == 0) {
		const char *address = member_public_address(
			registry_by_name(store.registry, m->name), m->address[0]);
		memmove(m->address[0], address, strlen(address) + 1);
	}
	held_close(&store);
}

int join_read_own_line(const char *home, char line[JOIN_MAX + 1], struct fault *f)
{
	struct fault unread;
	struct member m;
	if (home_member_read(home, &m, f) < 0)
		return -1;
	if (!m.address_count)
		return fault_set(f, FAULT_ABSENT,
				 "this node has no join line (the key and address that other nodes "
				 "connect to), because it has no public address. To give it one, "
				 "set listen and address in %s/tracd.conf",
				 home);
	if (home_link_key(home, m.link_key, &unread) < 0 && ask_link_key(home, m.link_key, f) < 0)
		return -1;
	follow_move(home, &m);
	join_line(&m, line);
	return 0;
}

static int print_join_line(struct context *c, struct fault *f)
{
	char line[JOIN_MAX + 1];
	if (join_read_own_line(c->home, line, f) < 0)
		return -1;
	return print_value(c, "join_address", line, f);
}

static int print_authority(struct context *c, struct fault *f)
{
	char network[NETWORK_MAX + 1], text[VKEY_TEXT_MAX];
	struct verifier key;
	if (home_authority(c->home, &key, network, f) < 0)
		return -1;
	verifier_format(&key, text);
	return print_value(c, "authority_vkey", text, f);
}

/* --- the join line of another node --- */

int join_add_peer(const char *home, const char *line, struct fault *f)
{
	static struct settings set;
	char known[JOIN_MAX + 1], setting[JOIN_MAX + 32];
	if (settings_read(&set, home, f) < 0)
		return -1;
	for (unsigned i = 0; i < set.peer_count; i++) {
		join_line_of(set.peer[i].key, set.peer[i].address, known);
		if (strcasecmp(known, line) == 0)
			return 0;
	}
	if (set.peer_count >= DIALS_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "%s/tracd.conf already has the maximum of %d peers. Remove one "
				 "first",
				 home, DIALS_MAX);
	snprintf(setting, sizeof setting, "peers += {\"%s\"}", line);
	return conf_add(home, setting, NULL, f) < 0 ? -1 : 1;
}

static int add_join_line(struct context *c, const char *line, struct fault *f)
{
	char command[COMMAND_MAX];
	struct fault ignored;
	if (join_line_check(line, f) < 0 || home_refuse_standalone(c->home, f) < 0)
		return -1;
	const int added = join_add_peer(c->home, line, f);
	if (added == 0)
		fault_set(f, FAULT_ABSENT, "%s/tracd.conf already has this join line", c->home);
	if (added <= 0)
		return -1;
	const bool dialled = client_reload(c->home, &ignored) == 0;
	if (c->json)
		return json_print(c->out, json_pack("{s:s, s:b}", "peer", line, "dialled", dialled),
				  f);
	if (!c->quiet && dialled)
		fprintf(c->out, "%s\n",
			_("The join line was added to the settings, and tracd is "
			  "connecting to that node."));
	else if (!c->quiet)
		fprintf(c->out,
			_("The other node was added to the peers in tracd.conf. To start this "
			  "node, run: %s\n"),
			home_start_command(c->home, command));
	return 0;
}

/* --- the operands --- */

/* Returns the text in the buffer as a string, which is valid until the buffer changes. */
static char *as_string(struct buffer *b, struct fault *f)
{
	write_u8(b, 0);
	if (b->failed) {
		fault_set(f, FAULT_INPUT, "the text is too long: give only the invitation");
		return NULL;
	}
	b->used--;
	return (char *)b->data;
}

/* In a terminal, reads further lines while the invitation is incomplete. A pasted line break has
 * ended the command, and the rest may already be waiting in the terminal. */
static int read_invitation(struct context *c, struct buffer *text, struct invitation *out,
			   struct fault *f)
{
	char line[ANSWER_MAX];
	struct fault ignored;
	for (const char *all; (all = as_string(text, f));) {
		if (invitation_parse(all, out, f) == 0)
			return 0;
		if (!fault_is(f, invitation_incomplete) || c->json || !person_is_there(c->out))
			break;
		fputs(_("The invitation is incomplete. Paste the rest of it (Enter: cancel): "),
		      c->out);
		fflush(c->out);
		if (person_answer(line, &ignored) < 0 || !*line)
			break;
		write_format(text, " %s", line);
	}
	return -1;
}

static int read_operands(struct context *c, const struct arguments *a, struct buffer *text,
			 struct fault *f)
{
	char line[ANSWER_MAX];
	if (a->count != 1 || strcmp(a->operand[0], "-") != 0) {
		for (int i = 0; i < a->count; i++)
			write_format(text, "%s%s", i ? " " : "", a->operand[i]);
		return 0;
	}
	if (c->json || !person_is_there(c->out))
		return file_read("-", text, f);
	fputs(_("Paste the invitation: "), c->out);
	fflush(c->out);
	if (person_answer(line, f) < 0)
		return fault_set(f, FAULT_USAGE, "no invitation was given");
	write_format(text, "%s", line);
	return 0;
}

static char *trim(char *text)
{
	size_t size = strlen(text);
	while (size > 0 && isspace((unsigned char)text[size - 1]))
		text[--size] = '\0';
	return text + strspn(text, " \t\r\n");
}

static void warn_without_invitation(const struct context *c, const struct arguments *a)
{
	static const char *const names[] = { "title", "commune", "monthly-totals" };
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		if (given(a, names[i]))
			wrap_format(c->err,
				    _("warning: --%s has no effect without an invitation\n"),
				    names[i]);
	}
	if (given(a, "address") && !given(a, "peer"))
		wrap_format(c->err, _("warning: --address has no effect without an invitation, or "
				      "--peer with the name of the workshop that will connect to "
				      "this one\n"));
}

static int join_by_text(struct context *c, const struct arguments *a, struct buffer *b,
			struct fault *f)
{
	struct invitation invitation;
	struct fault ignored;
	char *text = read_operands(c, a, b, f) < 0 ? NULL : as_string(b, f);
	if (!text)
		return -1;
	if (invitation_is_in(text) && join_line_check(text, &ignored) < 0)
		return read_invitation(c, b, &invitation, f) < 0
			       ? -1
			       : join_invited(c, a, &invitation, f);
	if (!strchr(text, '@'))
		return fault_set(f, FAULT_USAGE,
				 "this is neither an invitation, which begins with %s, nor a join "
				 "line, which has the form KEYHEX@HOST:PORT. Copy the whole line "
				 "again",
				 INVITATION_PREFIX);
	warn_without_invitation(c, a);
	return home_check(c->home, f) < 0 ? -1 : add_join_line(c, trim(text), f);
}

static int change_peers(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *added = given(a, "peer"), *removed = given(a, "remove");
	if (a->count > 0 || given(a, "authority") || (removed && (added || given(a, "address"))))
		return fault_set(f, FAULT_USAGE,
				 "use --peer only with --address, and use --remove alone");
	warn_without_invitation(c, a);
	if (home_check(c->home, f) < 0 || home_refuse_standalone(c->home, f) < 0)
		return -1;
	return added ? join_peer_accept(c, added, given(a, "address"), f)
		     : join_peer_remove(c, removed, f);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct buffer text;
	if (given(a, "peer") || given(a, "remove"))
		return change_peers(c, a, f);
	if (given(a, "authority") && a->count > 0)
		return fault_set(f, FAULT_USAGE,
				 "--authority only prints the authority's key: use it alone");
	if (a->count == 0)
		warn_without_invitation(c, a);
	if (given(a, "authority"))
		return print_authority(c, f);
	if (a->count == 0)
		return home_check(c->home, f) < 0 ? -1 : print_join_line(c, f);
	buffer_init(&text, TEXT_BYTES_MAX);
	const int rc = join_by_text(c, a, &text, f);
	buffer_clear(&text);
	return rc;
}

static const struct option_row option[] = {
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ "title", 0, "TEXT", false, N_("the display name, such as \"Envie Strasbourg\"") },
	{ "commune", 0, "INSEE", false, N_("the INSEE code of the member's commune") },
	{ "monthly-totals", 0, NULL, false,
	  N_("send the households of every month, however few; the numbers are then exact, but a "
	     "hub can deduce the situation, département and price of single households") },
	{ "address", 0, "HOST:PORT", false,
	  N_("for a hub, or with --peer: the address where other nodes connect to this one") },
	{ "peer", 0, "NAME", false, N_("make that workshop a peer, which connects to this one") },
	{ "remove", 0, "NAME", false, N_("remove that workshop from this node's peers") },
	{ "authority", 0, NULL, false, N_("print the public key of the network's authority") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_join = {
	.name = "join",
	.operands = "[INVITATION|LINE]",
	.summary = N_("join a network, add a peer, or print this node's key and address"),
	.manual = N_(
		"With INVITATION (the text that trac invite prints), this machine joins a\n"
		"network. On a new machine, the command creates the node, has it admitted and\n"
		"starts the service. A standalone workshop keeps its history, and first sees\n"
		"what will be shared. Spaces, line breaks and quotation marks in the invitation\n"
		"are ignored. Give - to read it from standard input. If the command is\n"
		"interrupted, repeat it.\n\n"
		"Without an argument, the command only prints this node's join line: the public\n"
		"key and the address that other nodes need to connect to it.\n\n"
		"With LINE (another node's join line), it adds that node to the settings.\n\n"
		"Peer workshops exchange their logs directly, even while all servers are off.\n"
		"One of the two runs this command with --peer and --address. It then listens on\n"
		"that port, and prints the command that the other workshop must run.\n\n"
		"Examples:\n"
		"  sudo trac join - <invitation.txt\n"
		"  sudo trac join --peer atelier-du-lac --address pont.example.org:7500\n"
		"  trac join"),
	.json = "{\"join_address\": string}, also with --peer; with --remove: {\"removed\": NAME};\n"
		" with LINE: {\"peer\": string, \"dialled\": bool};\n"
		" with INVITATION: {\"home\", \"network\", \"member\", \"authority_vkey\", \"sign_vkey\",\n"
		" \"peer\", \"admitted\": bool, \"running\": bool}; with --authority: {\"authority_vkey\"}",
	.option = option,
	.most = OPERANDS_ANY,
	.run = run,
};
