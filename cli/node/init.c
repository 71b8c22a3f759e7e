/* trac init: creates the home of a new node, with keys, settings and the authority. */
#include "cli/node/init.h"

#include <errno.h>
#include <pwd.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/node/communes.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/node/conf_file.h"
#include "cli/node/peers.h"
#include "cli/node/recovery_sheet.h"
#include "cli/node/standalone.h"
#include "cli/node/statement.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "daemon/common/random.h"
#include "proto/base/limits.h"
#include "proto/event/kind.h"
#include "proto/ident/code.h"
#include "proto/input/value.h"
#include "proto/members/standalone.h"
#include "proto/wire/member.pb-c.h"
#include "store/files/keyfile.h"
#include "store/files/recovery.h"
#include "store/home/address.h"
#include "store/home/saved.h"

/* --- the plan: all parts are collected and checked before anything is created --- */

/* Each part is set by one function, whether it comes from an option or from an answer in the
 * terminal. */

static int plan_role(struct plan *p, const char *word, struct fault *f)
{
	p->standalone = !strcasecmp(word, "standalone") || !strcasecmp(word, "autonome");
	const int role = p->standalone ? TRAC__ROLE__WORKSHOP
		: word_value(&trac__role__descriptor, word);
	if (role <= 0)
		return fault_set(f, FAULT_USAGE, "unknown type of node \"%s\". Choose standalone, "
						 "workshop, hub or authority",
				 safe(word));
	p->home.self.role = (unsigned)role;
	return 0;
}

static int take_network(struct plan *p, const char *name, struct fault *f)
{
	if (!network_name_is_valid(name))
		return fault_set(f, FAULT_USAGE, "\"%s\" is not a valid network name. Use "
						 "lower-case words joined by dots, 1 to %d "
						 "characters in all", safe(name), NETWORK_MAX);
	if (is_standalone(name))
		return fault_set(f, FAULT_USAGE, "a network name that ends in .standalone is reserved "
				 "for standalone workshops: choose another");
	snprintf(p->home.network, sizeof p->home.network, "%s", name);
	return 0;
}

static int read_authority(struct plan *p, const char *key, struct fault *f)
{
	if (access(key, F_OK) == 0)
		return authority_read(key, &p->authority, p->home.network, f);
	if (!strchr(key, '+'))      /* a key is NAME+ID+BASE64 */
		return fault_set(f, FAULT_INPUT, "--authority %.200s is neither an existing file "
						 "nor a key. Give the authority's whole key, or a "
						 "file that contains it", safe(key));
	return authority_parse(key, &p->authority, p->home.network, f);
}

static int take_authority(struct plan *p, const char *key, struct fault *f)
{
	if (read_authority(p, key, f) < 0)
		return -1;
	return !is_standalone(p->home.network) ? 0
		: fault_set(f, FAULT_INPUT, "the key that you gave belongs to a standalone "
			    "workshop, not to a network. To join a network, ask its operator for "
			    "the authority's public key");
}

static int take_title(struct plan *p, const char *text, struct fault *f);
static void propose_name(const struct plan *p, char out[ANSWER_MAX]);

/* A standalone workshop has one name to give, as people read it. The short name follows from it. */
static int take_standalone_name(struct plan *p, const char *name, struct fault *f)
{
	char plain[ANSWER_MAX];
	snprintf(plain, sizeof plain, "%s", name);
	if (!member_name_is_valid(name)) {
		if (take_title(p, name, f) < 0)
			return -1;
		propose_name(p, plain);
	}
	size_t size = strnlen(plain, STANDALONE_NAME_MAX);
	size -= size > 0 && plain[size - 1] == '-';
	plain[size] = '\0';
	if (!member_name_is_valid(plain))
		return fault_set(f, FAULT_USAGE, "cannot derive a short name from \"%s\". Include "
						 "some letters from a to z, or digits", safe(name));
	memcpy(p->home.self.name, plain, size + 1);
	snprintf(p->home.network, sizeof p->home.network, "%.*s" STANDALONE_SUFFIX,
		 (int)STANDALONE_NAME_MAX, plain);
	return 0;
}

static int take_name(struct plan *p, const char *name, struct fault *f)
{
	if (p->standalone)
		return take_standalone_name(p, name, f);
	if (!member_name_is_valid(name))
		return fault_set(f, FAULT_USAGE, "invalid --name %s. A member name has 1 to %d "
						 "characters: a-z, 0-9, and single hyphens between "
						 "them. The name \"members\" is reserved",
						 safe(name),
				 MEMBER_NAME_MAX);
	snprintf(p->home.self.name, sizeof p->home.self.name, "%s", name);
	return 0;
}

static int take_text(char *to, size_t most, const char *text, const char *option, struct fault *f)
{
	size_t size = strlen(text);
	if (size > most || !text_is_clean(text, size))
		return fault_set(f, FAULT_USAGE, "--%s is longer than %zu bytes or contains "
						 "control characters", option, most);
	memcpy(to, text, size + 1);
	return 0;
}

static int take_title(struct plan *p, const char *text, struct fault *f)
{
	struct member *m = &p->home.self;
	return take_text(m->title, TITLE_MAX, text, "title", f) < 0 ? -1
		: statement_names_check(m, f);
}

static int take_structure(struct plan *p, const char *text, struct fault *f)
{
	struct member *m = &p->home.self;
	return take_text(m->structure, TEXT_MAX, text, "structure", f) < 0 ? -1
		: statement_names_check(m, f);
}

static int take_commune(struct plan *p, const char *text, struct fault *f)
{
	if (*text && !strpbrk(text, "0123456789"))
		return commune_by_name(text, p->home.self.commune, f);
	if (commune_check(text, f) < 0)
		return -1;
	return take_text(p->home.self.commune, COMMUNE_SIZE, text, "commune", f);
}

static int take_listen(struct plan *p, const char *text, struct fault *f)
{
	return address_read(text, ADDRESS_LISTEN, p->listen) ? 0
		: fault_set(f, FAULT_USAGE, "--listen \"%s\" is not HOST:PORT", safe(text));
}

static int take_address(struct plan *p, const char *text, struct fault *f)
{
	struct member *m = &p->home.self;
	if (!address_read(text, ADDRESS_NODE, m->address[0]))
		return fault_set(f, FAULT_USAGE, "--address \"%s\" is not HOST:PORT with a port of 1 "
				 "to 65535", safe(text));
	m->address_count = 1;
	return 0;
}

static int take_http(struct plan *p, const char *text, struct fault *f)
{
	if (!*text || (address_read(text, ADDRESS_HTTP, p->http) && address_is_loopback(p->http)))
		return 0;
	return fault_set(f, FAULT_USAGE, "--http \"%s\" is not a loopback address with a port, "
					 "such as 127.0.0.1:7480", safe(text));
}

int plan_peer(struct plan *p, const char *text, struct fault *f)
{
	char line[ANSWER_MAX];
	/* a copied line may have blanks around it */
	snprintf(line, sizeof line, "%s", text + strspn(text, " \t\r\n"));
	for (size_t size = strlen(line); size > 0 && strchr(" \t\r\n", line[size - 1]); size--)
		line[size - 1] = '\0';
	if (join_line_check(line, f) < 0)
		return -1;
	if (p->peer_count == DIALS_MAX)
		return fault_set(f, FAULT_USAGE, "too many peers: a node connects to at most %d",
				 DIALS_MAX);
	snprintf(p->peer[p->peer_count++], sizeof p->peer[0], "%.*s", JOIN_MAX, line);
	return 0;
}

/* The port of a node with public pages, as in doc/network.md. */
#define DEFAULT_HTTP_PUBLIC "127.0.0.1:7481"

static int take_public_url(struct plan *p, const char *text, struct fault *f)
{
	if (!public_url_is_valid(text))
		return fault_set(f, FAULT_USAGE, "--public-url \"%s\" is not https://HOST or "
				 "https://HOST/PATH of at most %d bytes", safe(text), PUBLIC_URL_MAX);
	return take_text(p->public_url, PUBLIC_URL_MAX, text, "public-url", f);
}

/* Ends with a NULL option. */
static const struct part plan_part[] = {
	{ "network", take_network }, { "authority", take_authority }, { "name", take_name },
	{ "title", take_title }, { "structure", take_structure }, { "commune", take_commune },
	{ "listen", take_listen }, { "address", take_address }, { "http", take_http },
	{ "public-url", take_public_url }, { "peer", plan_peer },
	{ NULL, NULL },
};

static int refuse_network_options(const struct arguments *a, struct fault *f)
{
	static const char *const option[] = { "network", "authority", "peer", "listen", "address",
					      "public-url" };
	for (unsigned i = 0; i < sizeof option / sizeof *option; i++) {
		if (given(a, option[i]))
			return fault_set(f, FAULT_USAGE, "a standalone workshop has no network: leave out "
					 "--%s, or run trac init workshop", option[i]);
	}
	return 0;
}

static int refuse_options_of_other_roles(const struct plan *p, const struct arguments *a,
					 struct fault *f)
{
	const struct member *m = &p->home.self;
	if (p->standalone && refuse_network_options(a, f) < 0)
		return -1;
	const bool founds = m->role == TRAC__ROLE__AUTHORITY;
	if (m->role && given(a, founds ? "authority" : "network")) {
		/* what names the network of the other kind of node was given */
		return founds
			? fault_set(f, FAULT_USAGE, "an authority creates its own network and key. "
						    "Omit --authority, and name the network with "
						    "--network")
			: fault_set(f, FAULT_USAGE, "a hub or workshop gets the name of its "
						    "network from the authority's key. Omit "
						    "--network, and give the key with --authority");
	}
	return 0;
}

/* Takes the parts from the operand and the options. */
static int plan_given(struct plan *p, const struct arguments *a, struct fault *f)
{
	struct member *m = &p->home.self;
	const char *text;
	if ((a->count && plan_role(p, a->operand[0], f) < 0) ||
	    refuse_options_of_other_roles(p, a, f) < 0)
		return -1;
	for (const struct part *part = plan_part; part->option; part++) {
		for (unsigned i = 0; (text = given_at(a, part->option, i)); i++) {
			if (part->take(p, text, f) < 0)
				return -1;
		}
	}
	/* the listening address is also the public one, unless it is a wildcard */
	if (!m->address_count && *p->listen && !address_is_wildcard(p->listen))
		m->address_count = address_read(p->listen, ADDRESS_NODE, m->address[0]);
	return 0;
}

/* Fails with FAULT_USAGE if a required part is missing. */
static int plan_is_whole(const struct plan *p, struct fault *f)
{
	const struct member *m = &p->home.self;
	if (!m->role)
		return fault_set(f, FAULT_USAGE, "the type of node is missing. Use trac init "
						 "standalone|workshop|hub|authority, or see trac "
						 "init --help");
	if (p->standalone && (!m->name[0] || !m->commune[0]))
		return fault_set(f, FAULT_USAGE, "a standalone workshop needs its name and its commune: "
				 "trac init standalone --name NAME --commune INSEE");
	if (m->role == TRAC__ROLE__AUTHORITY && (!p->home.network[0] || !m->name[0]))
		return fault_set(f, FAULT_USAGE, "an authority needs a name for its network, a name "
				 "of its own and, to accept connections, an address: trac init "
				 "authority --network NETWORK --name NAME --address HOST:PORT");
	if (!p->home.network[0])
		return fault_set(f, FAULT_USAGE, "a hub or workshop belongs to a network. To join "
				 "one, run trac join INVITATION, or give the network's key with "
				 "--authority and a name with --name. To found one, run trac init "
				 "authority. For a workshop without a network, run trac init "
				 "standalone");
	if (!m->name[0])
		return fault_set(f, FAULT_USAGE, "--name is missing. A member name has 1 to %d "
						 "characters: a-z, 0-9, and single hyphens between "
						 "them. The name \"members\" is reserved",
						 MEMBER_NAME_MAX);
	return 0;
}

static int read_key(const char *folder, const char *name, uint8_t key[32], struct fault *f)
{
	char path[PATH_MAX];
	if (!home_path(folder, name, path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", folder);
	return keyfile_read(path, key, f);
}

static int read_keys(struct plan *p, const char *folder, struct fault *f)
{
	char path[PATH_MAX];
	if (read_key(folder, "sign.key", p->seed, f) < 0 ||
	    read_key(folder, "link.key", p->link, f) < 0)
		return -1;
	/* hubs made by early releases have no such key */
	return p->home.self.role == TRAC__ROLE__HUB && home_path(folder, "cosign.key", path) &&
	       access(path, F_OK) == 0 ? keyfile_read(path, p->cosign, f) : 0;
}

/* Sets new keys or reads those in folder, and derives the public keys. folder may be NULL. */
static int plan_keys(struct plan *p, const char *folder, struct fault *f)
{
	struct member *m = &p->home.self;
	char name[ORIGIN_MAX + 1];
	random_bytes(p->seed, sizeof p->seed);
	random_bytes(p->link, sizeof p->link);
	random_bytes(p->cosign, sizeof p->cosign);
	if (folder && read_keys(p, folder, f) < 0)
		return -1;
	link_key_public(p->link, m->link_key);
	snprintf(m->origin, sizeof m->origin, "%s/%s", p->home.network, m->name);
	snprintf(name, sizeof name, "%s/members", p->home.network);
	struct signer *own = signer_create(m->origin, KEY_ED25519, p->seed, f);
	struct signer *members = signer_create(name, KEY_ED25519, p->seed, f);
	int rc = own && members ? 0 : -1;
	if (rc == 0) {
		m->key = *signer_verifier(own);
		verifier_format(&m->key, p->sign_vkey);
		if (m->role == TRAC__ROLE__AUTHORITY || p->standalone)
			p->authority = *signer_verifier(members);
		verifier_format(&p->authority, p->vkey);
	}
	signer_destroy(own);
	signer_destroy(members);
	return rc;
}

/* --- what the options leave out is asked in a terminal, and checked like them --- */

struct setup_question {
	const char *option;        /* option that the answer stands for; NULL: the role */
	const char *text;          /* N_() */
	unsigned roles;            /* bit mask of the roles that need it */
	bool needed;
	void (*propose)(const struct plan *p, char out[ANSWER_MAX]);   /* default; may be NULL */
};

#define TO(role) (1u << TRAC__ROLE__##role)
#define TO_STANDALONE 1u   /* no role has the number 0 */
#define TO_ALL (TO(AUTHORITY) | TO(HUB) | TO(WORKSHOP))

static void propose_role(const struct plan *p, char out[ANSWER_MAX])
{
	const bool has_network = *p->home.network || p->peer_count > 0 || *p->listen ||
				 p->home.self.address_count > 0;
	snprintf(out, ANSWER_MAX, "%s", has_network ? _("workshop") : _("standalone"));
}

/* Proposes envie-strasbourg-equipe for "Envie Strasbourg, équipé". */
static void propose_name(const struct plan *p, char out[ANSWER_MAX])
{
	size_t used = 0;
	for (const char *t = p->home.self.title; *t && used < MEMBER_NAME_MAX;) {
		const char c = text_take_plain(&t);
		if (c)
			out[used++] = c;
		else if (used && out[used - 1] != '-')
			out[used++] = '-';
	}
	while (used && out[used - 1] == '-')
		used--;
	out[used] = '\0';
	if (!member_name_is_valid(out))
		out[0] = '\0';
}

static const struct setup_question questions[] = {
	{ NULL, N_("Type of node: standalone, or in a network: workshop, hub or authority"), TO_ALL,
	  true, propose_role },
	{ "name", N_("The name of your workshop, for example Envie Strasbourg"), TO_STANDALONE, true,
	  NULL },
	{ "commune", N_("The node's commune: its name, or its INSEE code (not the postal code)"),
		     TO_STANDALONE, true,
	  NULL },
	{ "network", N_("The name of the new network, for example fne.example"),
		     TO(AUTHORITY), true,
	  NULL },
	{ "authority", N_("The authority's key (NETWORK/members+...), or a file that contains it"),
	  TO(HUB) | TO(WORKSHOP), true, NULL },
	{ "peer", N_("Another node's KEY@HOST:PORT, as trac join prints it on that node (press "
		     "Enter to skip)"),
	  TO(HUB) | TO(WORKSHOP), false, NULL },
	{ "title", N_("The display name, for example Envie Strasbourg"), TO_ALL, false, NULL },
	{ "name", N_("The short name in the network, which never changes"), TO_ALL, true,
	  propose_name },
	{ "commune", N_("The node's commune: its name, or its INSEE code (not the postal code)"),
		     TO_ALL, false, NULL },
	{ "address", N_("The address where other nodes connect to this node, HOST:PORT (Enter: "
			"none)"),
	  TO(AUTHORITY) | TO(HUB), false, NULL },
};

static int ask_take(struct plan *p, const char *option, const char *text, struct fault *f)
{
	const struct part *part = plan_part;
	if (!option)
		return plan_role(p, text, f);
	while (strcmp(part->option, option))
		part++;
	return part->take(p, text, f);
}

static int ask_ask(struct plan *p, struct context *c, const struct setup_question *q,
		   struct fault *f)
{
	char proposal[ANSWER_MAX] = "", answer[ANSWER_MAX];
	if (q->propose)
		q->propose(p, proposal);
	for (;;) {
		fprintf(c->out, *proposal ? "%s [%s]%s" : "%s%s%s", _(q->text), proposal, _(": "));
		fflush(c->out);
		if (person_answer(answer, f) < 0)
			return fault_set(f, FAULT_USAGE,
				"the input ended before all questions were answered. Nothing was "
				"created");
		const char *text = *answer ? answer : proposal;
		char words[FAULT_TEXT_MAX];
		if (!*text && !q->needed)
			return 0;
		if (*text && ask_take(p, q->option, text, f) == 0)
			return 0;
		if (*text)
			fprintf(c->out, "  %s\n", lang_fault(f, words));
	}
}

/* Asks for the parts that are not given as options in a. */
static int plan_ask(struct plan *p, struct context *c, const struct arguments *a, struct fault *f)
{
	for (unsigned i = 0; i < sizeof questions / sizeof *questions; i++) {
		const struct setup_question *q = &questions[i];
		const bool known = q->option ? given(a, q->option) != NULL : p->home.self.role != 0;
		const unsigned role = p->standalone ? TO_STANDALONE : 1u << p->home.self.role;
		if (known || (q->option && !(q->roles & role)))
			continue;
		if (ask_ask(p, c, q, f) < 0)
			return -1;
		/* the options were read before the role was known */
		if (!q->option && (refuse_options_of_other_roles(p, a, f) < 0 ||
				   (p->standalone && plan_given(p, a, f) < 0)))
			return -1;
	}
	return 0;
}

static bool may_ask(const struct context *c)
{
	return !c->json && !c->quiet && isatty(STDIN_FILENO) && isatty(STDOUT_FILENO);
}

/* --- the commune: half of the postal codes are the INSEE codes of others --- */

/* Says of which commune the code is, and of which others it is the postal code. */
static void say_commune(const struct context *c, const char *code,
			const struct commune_named *named)
{
	char text[SAID_ROOM];
	if (*named->name)
		snprintf(text, sizeof text, _("%s is the INSEE code of %s."), code, named->name);
	else
		snprintf(text, sizeof text, _("No current commune has the INSEE code %s."), code);
	said_print(c->out, "", text);
	if (!*named->postal_code || !strcmp(named->postal_code, code))
		return;
	snprintf(text, sizeof text, _("The code that you gave is also the postal code of %s, whose "
				      "INSEE code is %s."),
		 named->postal_name, named->postal_code);
	said_print(c->out, "", text);
}

/* Asks whether the node is there, and for another code if it is not. The code is signed into the
 * member log, and places each event in a region. */
static int confirm_commune(struct plan *p, struct context *c, bool asks, struct fault *f)
{
	char ask[200], answer[ANSWER_MAX], words[FAULT_TEXT_MAX];
	struct commune_named named;
	const char *code = p->home.self.commune;
	if (c->json || c->quiet)
		return 0;
	while (*code && commune_find(code, &named)) {
		bool yes = false;
		say_commune(c, code, &named);
		const bool is_sure = *named.name && (!*named.postal_code ||
						     !strcmp(named.postal_code, code));
		if (!asks || !person_is_there(c->out) || (p->standalone && is_sure))
			return 0;
		snprintf(ask, sizeof ask, _("Is the node in the commune of %s? Type yes, or the "
					    "INSEE code of its commune: "),
			 *named.name ? named.name : code);
		fputs(ask, c->out);
		fflush(c->out);
		if (person_answer(answer, f) < 0)
			return fault_set(f, FAULT_USAGE,
				"the input ended before all questions were answered. Nothing was "
				"created");
		const bool is_commune = *answer && value_yes("", answer, &yes, f) < 0;
		if (yes)
			return 0;
		/* a no alone is asked for the code */
		if (is_commune && take_commune(p, answer, f) < 0)
			fprintf(c->out, "  %s\n", lang_fault(f, words));
	}
	return 0;
}

/* --- the folder of the new node --- */

#define CONF_MAX 16384
#define MADE_MAX 11

struct making {
	struct plan *plan;
	const char *home;
	bool restores;
	bool resumes;            /* an interrupted restore is continued */
	/* everything created so far, to be removed on failure */
	char made[MADE_MAX][PATH_MAX];
	unsigned made_count;
};

/* --- settings --- */

/* Writes a quoted string for libconfuse, which expands ${...} unless it is escaped. */
static void write_setting(struct buffer *out, const char *name, const char *value)
{
	if (!*value)
		return;
	write_format(out, "%s = ", name);
	conf_write_quoted(out, value);
	write_format(out, "\n");
}

/* --- files --- */

/* Builds HOME/NAME in the next entry of k->made. */
static const char *making(struct making *k, const char *name)
{
	char *path = k->made[k->made_count];
	if (snprintf(path, PATH_MAX, "%s%s%s", k->home, *name ? "/" : "", name) >= PATH_MAX)
		return NULL;
	return path;
}

static int make_folder(struct making *k, const char *name, struct fault *f)
{
	const char *path = making(k, name);
	if (!path)
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", k->home);
	if (mkdir(path, 0700) == 0)
		k->made_count++;
	else if (errno == EACCES && home_is_service(k->home) && geteuid() != 0)
		return fault_set(f, FAULT_REFUSED, "only root can create a node in %s. Run sudo "
						   "trac init, or choose a directory of your own "
						   "with --home", k->home);
	else if (errno != EEXIST || !k->resumes)
		return fault_set(f, FAULT_IO, "%s: cannot be created: %s", path, strerror(errno));
	return 0;
}

static int make_key(struct making *k, const char *name, const uint8_t key[32], struct fault *f)
{
	const char *path = making(k, name);
	uint8_t there[32];
	if (k->resumes && access(path, F_OK) == 0) {
		if (keyfile_read(path, there, f) < 0)
			return -1;
		bool same = !memcmp(there, key, sizeof there);
		explicit_bzero(there, sizeof there);
		return same ? 0 : fault_set(f, FAULT_REFUSED,
			"%s already contains a different key, and keys are never overwritten",
			path);
	}
	if (keyfile_create(path, key, f) < 0)
		return -1;
	k->made_count++;
	return 0;
}

static int make_code(struct making *k, struct fault *f)
{
	const bool is_new = access(making(k, RECOVERY_KEY_PATH), F_OK) < 0;
	if (recovery_create(k->home, f) < 0)
		return -1;
	k->made_count += is_new;
	return 0;
}

static int make_file(struct making *k, const char *name, const struct buffer *b, struct fault *f)
{
	const char *path = making(k, name);
	if (file_write(path, (struct span){ b->data, b->used }, 0640,
		       k->resumes ? FILE_REPLACE : FILE_KEEP, f) < 0)
		return -1;
	k->made_count++;
	return 0;
}

/* Refuses FAT and similar file systems: a home needs a socket, and keys that only tracd's user
 * can read. */
static int refuse_fat(struct making *k, struct fault *f)
{
	const char *path = making(k, "tracd.sock");
	struct stat s;
	unlink(path);
	/* other errors, such as a full disk, are reported when the next file is written */
	if (mknod(path, S_IFSOCK | 0600, 0) < 0 && errno != EPERM && errno != EOPNOTSUPP)
		return 0;
	const bool kept = lstat(path, &s) == 0 && (s.st_mode & 0777) == 0600;
	unlink(path);
	return kept ? 0 : fault_set(f, FAULT_REFUSED,
		"the file system of %s does not support sockets or file permissions, which a node "
		"needs (is it a USB drive in FAT or exFAT?). Choose a directory on this machine's "
		"own disk", k->home);
}

/* --- the home --- */

/* Whether nothing ever ran in this home: the settings are written last, and only tracd creates
 * the store. */
static bool is_unfinished(struct making *k)
{
	static const char *const full[] = { "tracd.conf", "store/data.mdb" };
	struct stat s;
	for (unsigned i = 0; i < sizeof full / sizeof *full; i++) {
		const char *path = making(k, full[i]);
		if (!path || lstat(path, &s) == 0)
			return false;
	}
	return true;
}

/* Run by root: creates a folder for the service user, as the package does, or gives it one that
 * belongs to root. */
static int service_folder(const char *path, const struct passwd *user, struct fault *f)
{
	struct stat s;
	if (mkdir(path, 0750) < 0 && errno != EEXIST)
		return fault_set(f, FAULT_IO, "%s: cannot be created: %s", path, strerror(errno));
	if (lstat(path, &s) < 0 || !S_ISDIR(s.st_mode))
		return fault_set(f, FAULT_REFUSED, "%s is not a directory", path);
	if (s.st_uid != 0)
		return 0;
	if (lchown(path, user->pw_uid, user->pw_gid) == 0 && chmod(path, 0750) == 0)
		return 0;
	return fault_set(f, FAULT_IO, "cannot change the owner of %s to %s: %s",
				      path, user->pw_name,
			 strerror(errno));
}

static int service_prepare(const struct making *k, struct fault *f)
{
	if (!home_is_service(k->home) || geteuid() != 0)
		return 0;
	const struct passwd *user = getpwnam(SERVICE_USER);
	if (!user)
		return fault_set(f, FAULT_CONFIG, "%s must belong to the user " SERVICE_USER ", "
						  "which does not exist. Install the package "
						  "tracd, or choose another directory with --home",
						  k->home);
	return service_folder(SERVICE_HOME, user, f) < 0 ? -1
		: service_folder(SERVICE_HOME ".fence", user, f);
}

static int refuse_used(struct making *k, bool unfinished, struct fault *f)
{
	static const char *const must_not[] = { "tracd.conf", "authority.vkey", "keys", "store" };
	struct stat s;
	for (unsigned i = 0; i < sizeof must_not / sizeof *must_not; i++) {
		const char *path = making(k, must_not[i]);
		if (!path || lstat(path, &s) < 0)
			continue;
		if (unfinished)
			return fault_set(f, FAULT_REFUSED,
				"%s already exists, because an earlier trac init was interrupted. "
				"Move the directory %s away, then run the command again",
					 path, k->home);
		return fault_set(f, FAULT_REFUSED, "%s already exists: %s is the data directory of "
						   "a node, and is never overwritten",
						   path, k->home);
	}
	return 0;
}

/*
 * Creates the home or uses an existing empty one, for example one created by the
 * package; new files belong to its owner. An interrupted restore is continued,
 * because its keys are given again.
 */
static int home_prepare(struct making *k, struct fault *f)
{
	struct stat s;
	if (saved_refuse_unfinished(k->home, f) < 0 || service_prepare(k, f) < 0)
		return -1;
	if (lstat(k->home, &s) < 0)
		return make_folder(k, "", f);
	if (!S_ISDIR(s.st_mode))
		return fault_set(f, FAULT_REFUSED, "%s is not a directory", k->home);
	if (s.st_mode & S_IWOTH)
		return fault_set(f, FAULT_REFUSED, "%s is writable by all users. Run: chmod 700 %s",
				 k->home, k->home);
	const bool unfinished = is_unfinished(k);
	k->resumes = unfinished && k->restores;
	if (!k->resumes && refuse_used(k, unfinished, f) < 0)
		return -1;
	if (geteuid() == 0 && s.st_uid != 0 && (setegid(s.st_gid) < 0 || seteuid(s.st_uid) < 0))
		return fault_set(f, FAULT_IO, "cannot switch to the user that owns %s: %s", k->home,
				 strerror(errno));
	return 0;
}

/* Writes all files, the settings last: a folder without settings is not a home. */
static int home_fill(struct making *k, const struct buffer *vkey, const struct buffer *conf,
		     struct fault *f)
{
	const struct plan *p = k->plan;
	const bool hub = p->home.self.role == TRAC__ROLE__HUB;
	if (home_prepare(k, f) < 0 || make_folder(k, "keys", f) < 0 || refuse_fat(k, f) < 0 ||
	    make_folder(k, "store", f) < 0 ||
	    make_key(k, "keys/sign.key", p->seed, f) < 0 ||
	    make_key(k, "keys/link.key", p->link, f) < 0)
		return -1;
	if (hub && make_key(k, "keys/cosign.key", p->cosign, f) < 0)
		return -1;
	if (make_code(k, f) < 0 || make_file(k, "authority.vkey", vkey, f) < 0 ||
	    (k->restores && make_file(k, "restored", vkey, f) < 0))
		return -1;
	return make_file(k, "tracd.conf", conf, f);
}

/* Creates the home; on failure removes everything it created. */
static int plan_make(struct plan *p, const char *home, bool restores, struct fault *f)
{
	struct buffer vkey, conf;
	struct making *k = calloc(1, sizeof *k);
	k->plan = p;
	k->home = home;
	k->restores = restores;
	buffer_init(&vkey, CONF_MAX);
	buffer_init(&conf, CONF_MAX);
	write_format(&vkey, "%s\n", p->vkey);
	const struct member *m = &p->home.self;
	write_format(&conf, "# Settings of this node, made by trac init. All of them: "
		     "tracd.conf(5).\n");
	write_setting(&conf, "member", m->name);
	write_setting(&conf, "role", word_of(&trac__role__descriptor, p->home.self.role, false));
	/* others may link to a node that listens, and ask it for all logs */
	if (m->role == TRAC__ROLE__WORKSHOP && !*p->listen && !m->address_count)
		write_setting(&conf, "scope", "own");
	write_setting(&conf, "title", m->title);
	write_setting(&conf, "structure", m->structure);
	write_setting(&conf, "commune", m->commune);
	write_setting(&conf, "listen", p->listen);
	write_setting(&conf, "address", m->address_count ? m->address[0] : "");
	write_setting(&conf, "http", p->http);
	write_setting(&conf, "http_public", *p->public_url ? DEFAULT_HTTP_PUBLIC : "");
	write_setting(&conf, "public_url", p->public_url);
	if (p->peer_count) {
		write_format(&conf, "peers = {");
		for (unsigned i = 0; i < p->peer_count; i++) {
			write_format(&conf, "%s", i ? ", " : "");
			conf_write_quoted(&conf, p->peer[i]);
		}
		write_format(&conf, "}\n");
	}
	int rc = vkey.failed || conf.failed ? fault_set(f, FAULT_USAGE, "the settings are too long")
		: home_fill(k, &vkey, &conf, f);
	while (rc < 0 && k->made_count)
		remove(k->made[--k->made_count]);
	buffer_clear(&vkey);
	buffer_clear(&conf);
	free(k);
	return rc;
}

/* --- the verb --- */

static void print_standalone(struct context *c, const struct plan *p, bool started)
{
	char trac[COMMAND_MAX];
	wrap_format(c->out, _("%s is a standalone workshop. Its data is in %s.\n"),
		    p->home.self.name, c->home);
	fprintf(c->out, _("Donors verify this workshop's certificates with this key:\n"
			  "  %s\n"), p->vkey);
	if (c->quiet)
		return;
	if (!started)
		service_print_start(c);
	if (home_is_service(c->home))
		wrap_format(c->out, "%s\n", _("To open the app, choose \"Workshop (trac)\" in the desktop "
					      "menu, or run: trac web"));
	else
		wrap_format(c->out, _("To open the app, run: %sweb\n"), home_trac_command(c->home, trac));
	wrap_format(c->out, _("No other machine has a copy of this workshop's data. Back up to a "
			      "USB drive with: %sbackup DIR\n"),
			    home_trac_command(c->home, trac));
}

enum made_home { HOME_CREATED, HOME_RESTORED, HOME_CONVERTED };

static int print_made(struct context *c, const struct plan *p, enum made_home how, bool started,
		      struct fault *f)
{
	const struct member *m = &p->home.self;
	char join[JOIN_MAX + 1];
	join_line(m, join);
	if (c->json) {
		json_t *made = json_pack("{s:s, s:s, s:s, s:s, s:s, s:o}", "home", c->home,
					 "network", p->home.network, "member", p->home.self.name,
					 "authority_vkey", p->vkey, "sign_vkey", p->sign_vkey,
					 "join_address", json_text(join));
		const int rc = how == HOME_CREATED ? recovery_sheet_json(c->home, made, f) : 0;
		return json_print(c->out, made, f) < 0 ? -1 : rc;
	}
	if (p->standalone) {
		print_standalone(c, p, started);
		return 0;
	}
	fprintf(c->out, _("network    %s\nmember     %s\ndirectory  %s\n"), p->home.network,
		m->name, c->home);
	fprintf(c->out, _("authority  %s\n"), p->vkey);
	fprintf(c->out, _("join       %s\n"), *join ? join : _("none: this node accepts no "
							       "incoming connections"));
	if (*p->public_url)
		wrap_format(c->out, _("For the public pages, have a web server forward %s to http://%s (see "
				      "doc/network.md).\n"), p->public_url, DEFAULT_HTTP_PUBLIC);
	if (!c->quiet) {
		char trac[COMMAND_MAX];
		if (!started)
			service_print_start(c);
		if (how != HOME_RESTORED) {
			if (p->home.self.role == TRAC__ROLE__AUTHORITY)
				fprintf(c->out, _("To add a workshop, run: %sinvite NAME\n"),
					home_trac_command(c->home, trac));
			else
				fprintf(c->out,
					_("To request admission, run: %smember request -o "
					  "request.txt\n"
					  "Send request.txt to the authority, which runs: trac "
					  "member admit request.txt\n"),
					home_trac_command(c->home, trac));
			if (p->home.self.role == TRAC__ROLE__WORKSHOP && p->peer_count == 0)
				fprintf(c->out, _("Without a network connection, send the request "
						  "by USB drive: %ssync DIR\n"),
					home_trac_command(c->home, trac));
		}
	}
	return 0;
}

/* Returns an empty plan for a new home, or NULL if no node can be created there. */
static struct plan *plan_create(const char *home, bool restores, struct fault *f)
{
	/* tracd creates a socket in the home, and the system limits the length of its path */
	const size_t most = sizeof ((struct sockaddr_un *)0)->sun_path - sizeof "/tracd.sock";
	const enum home_state s = home_state(home);
	if (!restores && (s == HOME_ABSENT || s == HOME_EMPTY) && home_check_gone(home, f) < 0)
		return NULL;
	if (strlen(home) > most) {
		fault_set(f, FAULT_USAGE, "%s: the path of a data directory may have at most %zu "
					  "bytes, and this one has %zu. Choose a shorter one",
					  home, most, strlen(home));
		return NULL;
	}
	struct plan *p = calloc(1, sizeof *p);
	return p;
}

static void plan_destroy(struct plan *p)
{
	sodium_memzero(p, sizeof *p);
	free(p);
}

static int create_home(struct plan *p, struct context *c, const struct arguments *a,
		       struct fault *f)
{
	const char *keys = given(a, "keys");
	if (plan_given(p, a, f) < 0)
		return -1;
	const bool is_given = plan_is_whole(p, f) == 0;
	if (!is_given && (keys || !may_ask(c) || plan_ask(p, c, a, f) < 0))
		return -1;
	const bool asks = !given(a, "yes") && !(p->standalone && is_given);
	if ((!keys && confirm_commune(p, c, asks, f) < 0) || plan_keys(p, keys, f) < 0 ||
	    plan_make(p, c->home, keys != NULL, f) < 0)
		return -1;
	const bool offers = asks || (!given(a, "yes") && person_typed_command(c->out));
	const int started = service_set_up(c, true, f);
	if (print_made(c, p, keys ? HOME_RESTORED : HOME_CREATED, started != 0, f) < 0 ||
	    (!keys && recovery_welcome(c, offers, f) < 0))
		return -1;
	return started < 0 ? -1 : 0;
}

/* --- a home that is or was standalone --- */

/* Completes the plan from the home, whose keys stay. */
static int plan_from_home(struct plan *p, const char *home, struct fault *f)
{
	struct home h;
	if (home_read(home, &h, f) < 0)
		return -1;
	if (!*p->home.self.name)
		memcpy(p->home.self.name, h.self.name, sizeof h.self.name);
	if (p->standalone) {
		p->authority = h.authority;
		memcpy(p->home.network, h.network, sizeof h.network);
	}
	verifier_format(&p->authority, p->vkey);
	verifier_format(&h.self.key, p->sign_vkey);
	return 0;
}

int init_replace_setting(const char *home, const char *name, const char *value, struct fault *f)
{
	struct buffer line;
	buffer_init(&line, CONF_MAX);
	write_format(&line, "%s = ", name);
	conf_write_quoted(&line, value);
	write_u8(&line, 0);
	const int rc = buffer_check(&line, FAULT_WORDS("the setting"), f) < 0
			       ? -1
			       : conf_add(home, (const char *)line.data, name, f);
	buffer_clear(&line);
	return rc;
}

/* Replaces the settings that were given. */
static int update_settings(const struct plan *p, const char *home, struct fault *f)
{
	const struct member *m = &p->home.self;
	const char *const setting[][2] = {
		{ "title", m->title }, { "structure", m->structure }, { "commune", m->commune },
		{ "http", p->http }, { "public_url", p->public_url },
		{ "http_public", *p->public_url ? DEFAULT_HTTP_PUBLIC : "" },
	};
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < sizeof setting / sizeof *setting; i++) {
		if (*setting[i][1])
			rc = init_replace_setting(home, setting[i][0], setting[i][1], f);
	}
	return rc;
}

static int join_network(struct plan *p, struct context *c, bool yes, struct fault *f)
{
	const struct member *m = &p->home.self;
	if (m->role != TRAC__ROLE__WORKSHOP || *p->listen || m->address_count)
		return fault_set(f, FAULT_REFUSED, "%s holds a standalone workshop, which cannot "
						   "become a hub or an authority, or accept "
						   "incoming connections. It can join a network "
						   "only as a workshop. Set up a hub or an "
						   "authority on another machine", c->home);
	if (plan_from_home(p, c->home, f) < 0 || plan_is_whole(p, f) < 0)
		return -1;
	return standalone_join(c, p, yes, f) < 0 ? -1 : update_settings(p, c->home, f);
}

static bool is_running(const char *home)
{
	struct client client;
	struct fault ignored;
	const bool is = client_open(&client, home, &ignored) == 0;
	client_close(&client);
	return is;
}

static int convert_home(struct plan *p, struct context *c, const struct arguments *a,
			enum standalone_state state, struct fault *f)
{
	char trac[COMMAND_MAX];
	if (plan_given(p, a, f) < 0)
		return -1;
	if (!p->home.self.role || (p->standalone && state == STANDALONE_ALONE))
		return fault_set(f, FAULT_REFUSED, "%s already holds a node, and is never "
						   "overwritten. To see its state, run: "
						   "%.200sstatus", c->home,
				 home_trac_command(c->home, trac));
	if (p->standalone) {
		*p->home.self.name = '\0';
		if (standalone_return(c->home, f) < 0 || plan_from_home(p, c->home, f) < 0)
			return -1;
		service_warn_unused(c, a);
	} else if (join_network(p, c, given(a, "yes") != NULL, f) < 0) {
		return -1;
	}
	if (print_made(c, p, HOME_CONVERTED, is_running(c->home), f) < 0)
		return -1;
	if (!p->standalone)
		standalone_advise_backup(c);
	return 0;
}

int init_home(struct context *c, const struct arguments *a, struct fault *f)
{
	struct plan *p = plan_create(c->home, given(a, "keys") != NULL, f);
	if (!p)
		return -1;
	const enum standalone_state state = given(a, "keys") ? STANDALONE_NO
		: standalone_state(c->home);
	const int rc = state == STANDALONE_NO ? create_home(p, c, a, f)
		: convert_home(p, c, a, state, f);
	plan_destroy(p);
	return rc;
}

/* --- a member of a network that is known already --- */

static int create_member(struct plan *p, struct context *c, const struct init_member *m,
			 struct fault *f)
{
	const char *const parts[][2] = {
		{ "authority", m->authority }, { "name", m->name }, { "title", m->title },
		{ "commune", m->commune }, { "address", m->address }, { "peer", m->peer },
	};
	const bool asks = !m->yes && may_ask(c);
	struct arguments a = { 0 };
	for (unsigned i = 0; i < sizeof parts / sizeof *parts; i++) {
		if (!parts[i][1])
			continue;
		a.given[a.given_count].name = parts[i][0];
		a.given[a.given_count++].value = parts[i][1];
	}
	p->home.self.role = m->role;
	if (standalone_state(c->home) != STANDALONE_NO)
		return plan_given(p, &a, f) < 0 ? -1 : join_network(p, c, m->yes, f);
	if (plan_given(p, &a, f) < 0 || (asks && plan_ask(p, c, &a, f) < 0) ||
	    plan_is_whole(p, f) < 0 ||
	    confirm_commune(p, c, asks, f) < 0 || plan_keys(p, NULL, f) < 0)
		return -1;
	return plan_make(p, c->home, false, f);
}

int init_member(struct context *c, const struct init_member *m, struct fault *f)
{
	struct plan *p = plan_create(c->home, false, f);
	if (!p)
		return -1;
	const int rc = create_member(p, c, m, f);
	plan_destroy(p);
	return rc;
}

int init_member_undo(struct context *c, struct fault *f)
{
	if (standalone_state(c->home) != STANDALONE_JOINING)
		return 0;
	return standalone_return(c->home, f) < 0 ? -1 : 1;
}

static const struct option_row option[] = {
	{ "network", 0, "NAME", false, N_("for an authority: the name of the new network, such as "
					  "fne.example") },
	INIT_OPTIONS,
	{ "public-url", 0, "URL", false, N_("serve the public web pages; give the URL at which "
					    "visitors will reach them") },
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_init = {
	.name = "init", .operands = "[standalone|workshop|hub|authority]",
	.summary = N_("create a node, with its data directory, keys and settings"),
	.manual = N_("Creates a node in the data directory given by --home. It contains\n"
		     "tracd.conf, authority.vkey, store/, and the secret keys in keys/. An "
		     "existing\n"
		     "node is never overwritten. In a terminal, the command asks questions if a\n"
		     "required option is missing. It then shows the recovery code, which\n"
		     "opens the node's backups, and offers to make a first one.\n\n"
		     "To set up the installed tracd service, run the command with sudo and "
		     "without\n"
		     "--home. The node then belongs to the user tracd, and your account gets access\n"
		     "to it. In a terminal, the command also starts the service. In a script, it\n"
		     "does so only for a standalone workshop.\n\n"
		     "A standalone workshop works without a network, and needs only --name and\n"
		     "--commune. It can join a network later and keep its whole history: run\n"
		     "trac init workshop --authority VKEY on the same node. If you change your "
		     "mind\n"
		     "before the network admits the node, run trac init standalone.\n\n"
		     "Examples:\n"
		     "  sudo trac init\n"
		     "  sudo trac init standalone --name \"Envie Strasbourg\" --commune 67482"),
	.json = "{\"home\", \"network\", \"member\", \"authority_vkey\", \"sign_vkey\",\n"
		" \"join_address\": string or null};\n"
		" for a new node also {\"recovery_code\", \"recovery_code_id\": string}",
	.option = option, .least = 0, .most = 1, .run = init_home,
};
