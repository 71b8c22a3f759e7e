/* The rows of the table of settings, and the checks of values. */
#include "store/home/settings_table.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/bytes.h"
#include "proto/event/kind.h"
#include "proto/members/policy.h"
#include "proto/wire/member.pb-c.h"
#include "store/home/address.h"
#include "store/home/remote.h"

#define FIELD(name) offsetof(struct settings, name), sizeof ((struct settings *)0)->name

/* --- syntax of texts --- */

static bool is_whole_path(const char *text)
{
	return !*text || *text == '/';
}

static bool is_copy(const char *text)
{
	struct remote r;
	return is_whole_path(text) || remote_parse(&r, text);
}

static bool is_http(const char *text)
{
	return *text == '\0' || address_is_loopback(text);
}

/* Reads the names of groups, separated by spaces. -1: one is unknown. */
static int read_pages(const char *text)
{
	static const char *const group[] = { "figures", "devices", "verify", "workshops" };
	int groups = 0;
	for (text += strspn(text, " "); *text; text += strspn(text, " ")) {
		const size_t size = strcspn(text, " ");
		unsigned i = 0;
		while (i < 4 && (strlen(group[i]) != size || strncmp(text, group[i], size) != 0))
			i++;
		if (i == 4)
			return -1;
		groups |= 1 << i;
		text += size;
	}
	return groups;
}

static bool is_pages(const char *text)
{
	return read_pages(text) >= 0;
}

unsigned settings_pages(const struct settings *s)
{
	const unsigned groups = (unsigned)read_pages(s->pages);
	return s->role == TRAC__ROLE__WORKSHOP ? groups & ~(unsigned)PAGES_WORKSHOPS : groups;
}

/* Reads device types, separated by spaces or commas. Returns -1 if one is unknown. */
static int read_types(const char *text)
{
	int types = 0;
	for (text += strspn(text, " ,"); *text; text += strspn(text, " ,")) {
		char word[32];
		const size_t size = strcspn(text, " ,");
		snprintf(word, sizeof word, "%.*s", (int)size, text);
		const int type = word_value(&trac__device_type__descriptor, word);
		if (type <= 0)
			return -1;
		types |= 1 << type;
		text += size;
	}
	return types;
}

static bool is_types(const char *text)
{
	return read_types(text) >= 0;
}

unsigned settings_accepted_types(const struct settings *s)
{
	return (unsigned)read_types(s->directory_accepts);
}

static bool is_public_url(const char *text)
{
	return *text == '\0' || public_url_is_valid(text);
}

static bool is_commune(const char *text)
{
	size_t size = strlen(text);
	return size == 0 ||
	       (size == COMMUNE_SIZE && strspn(text, "0123456789AB") == COMMUNE_SIZE);
}

static bool is_folder(const char *text)
{
	return *text == '\0' || *text == '/';
}

/* Parses key@host:port, or the key alone of a node that connects to this one. */
static bool read_peer(struct peer_address *to, const char *text)
{
	char key[2 * LINK_KEY_SIZE + 1];
	const char *at = strchr(text, '@');
	to->address[0] = '\0';
	if (!at)
		return hex_read(to->key, LINK_KEY_SIZE, text) == 0;
	if (at - text != 2 * LINK_KEY_SIZE || !address_read(at + 1, ADDRESS_NODE, to->address))
		return false;
	memcpy(key, text, sizeof key - 1);
	key[sizeof key - 1] = '\0';
	return hex_read(to->key, LINK_KEY_SIZE, key) == 0;
}

/* --- the table --- */

static const char *const roles[] = { "authority", "hub", "workshop", NULL };
static const char *const scopes[] = { "all", "own", NULL };
static const char *const no_yes[] = { "no", "yes", NULL };
static const char *const levels[] = { "bug", "alert", "note", "trace", NULL };

const struct setting settings_table[] = {
	{ "member", SETTING_TEXT, "bytes", 1, MEMBER_NAME_MAX, NULL, "envie-strasbourg",
	  "The name of this member in the network. Its log is named NETWORK/MEMBER",
	  FAULT_WORDS("1 to 63 lower-case letters, digits and hyphens, with no hyphen first, last "
		      "or doubled"),
	  NULL, 0, member_name_is_valid, FIELD(member) },
	{ "role", SETTING_CHOICE, "", 1, 1, NULL, "workshop",
	  "The role of this node. The authority admits members, a hub holds all logs and computes "
	  "indicators, and a workshop records events",
	  FAULT_WORDS("authority, hub or workshop"), roles, 1, NULL, FIELD(role) },
	{ "title", SETTING_TEXT, "bytes", 0, TITLE_MAX, "", NULL,
	  "The full name of this member, as shown to people",
	  FAULT_WORDS("up to 127 bytes of UTF-8 without control characters"),
	  NULL, 0, NULL, FIELD(title) },
	{ "structure", SETTING_TEXT, "bytes", 0, TEXT_MAX, "", NULL,
	  "The SIRET or RNA number of the organisation",
	  FAULT_WORDS("up to 128 bytes of UTF-8 without control characters"),
	  NULL, 0, NULL, FIELD(structure) },
	{ "commune", SETTING_TEXT, "bytes", 0, COMMUNE_SIZE, "", NULL,
	  "The INSEE code of the commune where the organisation is based. Events that specify no "
	  "commune get this one",
	  FAULT_WORDS("an INSEE code of 5 characters, such as 31555 or 2A004, or nothing"),
	  NULL, 0, is_commune, FIELD(commune) },
	{ "listen", SETTING_ADDRESS, "bytes", 0, ADDRESS_MAX, "", NULL,
	  "The address on which this node accepts connections from other nodes. If empty, it only "
	  "makes outgoing connections, which works behind NAT",
	  FAULT_WORDS("host:port, *:port for all interfaces, or nothing"),
	  NULL, ADDRESS_LISTEN, NULL, FIELD(listen) },
	{ "address", SETTING_ADDRESS, "bytes", 0, ADDRESS_MAX, "", NULL,
	  "The address at which other nodes reach this node. After admission, the authority "
	  "changes it with trac member move",
	  FAULT_WORDS("host:port, or nothing"),
	  NULL, ADDRESS_NODE, NULL, FIELD(address) },
	{ "alert_program", SETTING_TEXT, "bytes", 0, PROGRAM_MAX, "", NULL,
	  "A program to run when an alert is raised or cleared, or the number of this member's "
	  "alarms changes. Its arguments are the word alert or end, and the message. An alert is "
	  "reported once it has lasted a minute, and at most once an hour for the same cause",
	  FAULT_WORDS("the absolute path of a program, or nothing"),
	  NULL, 0, is_whole_path, FIELD(alert_program) },
	{ "backup_copy", SETTING_TEXT, "bytes", 0, PROGRAM_MAX, "", NULL,
	  "A directory on another disk, or on another machine over SSH, that receives a second "
	  "backup each night. The last seven are kept, for at most 30 days",
	  FAULT_WORDS("the absolute path of a directory, a remote directory as USER@HOST:DIR or "
		      "ssh://USER@HOST:PORT/DIR, or nothing"),
	  NULL, 0, is_copy, FIELD(backup_copy) },
	{ "http", SETTING_ADDRESS, "bytes", 0, ADDRESS_MAX, "", NULL,
	  "The loopback address that serves the pages, health checks, metrics and logs over HTTP. "
	  "Every user of this machine can read the logs there",
	  FAULT_WORDS("a local address (127.0.0.1:port, [::1]:port or localhost:port; port 0 picks "
		      "a free port), or an empty value to disable this listener"),
	  NULL, ADDRESS_HTTP, is_http, FIELD(http) },
	{ "http_public", SETTING_ADDRESS, "bytes", 0, ADDRESS_MAX, "", NULL,
	  "The address that serves only the public pages, usually for a reverse proxy that "
	  "publishes them at public_url. The proxy must pass on the Host header. X-Forwarded-For "
	  "counts only from a loopback or private address",
	  FAULT_WORDS("host:port, *:port for all interfaces, or nothing"),
	  NULL, ADDRESS_HTTP, NULL, FIELD(http_public) },
	{ "http_metrics", SETTING_ADDRESS, "bytes", 0, ADDRESS_MAX, "", NULL,
	  "The address that serves only /metrics, /health and /ready, for monitoring from another "
	  "machine. It has no authentication",
	  FAULT_WORDS("host:port, *:port for all interfaces, or nothing"),
	  NULL, ADDRESS_HTTP, NULL, FIELD(http_metrics) },
	{ "pages", SETTING_TEXT, "bytes", 0, PAGES_MAX, "figures devices verify workshops", NULL,
	  "The public pages to serve: figures (the indicators) at /, devices at /d/LABEL, verify "
	  "at /verify, workshops (a hub's directory) at /workshops",
	  FAULT_WORDS("the names of the public pages to serve (any of \"figures\", \"devices\", "
		      "\"verify\" and \"workshops\"), or an empty value to serve none"),
	  NULL, 0, is_pages, FIELD(pages) },
	{ "public_url", SETTING_TEXT, "bytes", 0, PUBLIC_URL_MAX, "", NULL,
	  "The web address of this node's public pages. trac label encodes it in each code as "
	  "ADDRESS/d/LABEL, with a random label for each device. If empty, the node uses the "
	  "address that it learns from a hub",
	  FAULT_WORDS("https://HOST or https://HOST/PATH, at most 64 bytes, or nothing"),
	  NULL, 0, is_public_url, FIELD(public_url) },
	{ "publisher", SETTING_TEXT, "bytes", 0, NOTICE_MAX, "", NULL,
	  "The publisher of the public pages, for their legal notice: name, address and telephone "
	  "number",
	  FAULT_WORDS("one line of text, at most 255 bytes, or nothing"),
	  NULL, 0, NULL, FIELD(publisher) },
	{ "publishing_director", SETTING_TEXT, "bytes", 0, NOTICE_MAX, "", NULL,
	  "The person responsible for the content of the public pages (directeur de la "
	  "publication)",
	  FAULT_WORDS("one line of text, at most 255 bytes, or nothing"),
	  NULL, 0, NULL, FIELD(publishing_director) },
	{ "hosting", SETTING_TEXT, "bytes", 0, NOTICE_MAX, "", NULL,
	  "The hosting provider of the public pages: name, address and telephone number",
	  FAULT_WORDS("one line of text, at most 255 bytes, or nothing"),
	  NULL, 0, NULL, FIELD(hosting) },
	{ "contact", SETTING_TEXT, "bytes", 0, NOTICE_MAX, "", NULL,
	  "The public contact for questions about a device, an indicator or a page: an email "
	  "address, a telephone number or both. It also appears on certificates",
	  FAULT_WORDS("one line of text, at most 255 bytes, or nothing"),
	  NULL, 0, NULL, FIELD(contact) },
	{ "directory_contact", SETTING_CHOICE, "", 1, 1, "no", NULL,
	  "Whether the hubs' public directory shows this workshop's contact and opening hours",
	  FAULT_WORDS("no or yes"), no_yes, 0, NULL, FIELD(directory_contact) },
	{ "directory_hours", SETTING_TEXT, "bytes", 0, TITLE_MAX, "", NULL,
	  "This workshop's opening hours, for the public directory",
	  FAULT_WORDS("one line of text, at most 127 bytes, or nothing"),
	  NULL, 0, NULL, FIELD(directory_hours) },
	{ "directory_accepts", SETTING_TEXT, "bytes", 0, TITLE_MAX, "", NULL,
	  "The types of devices that this workshop accepts from donors, for the public directory",
	  FAULT_WORDS("device types, such as \"laptop desktop tablet smartphone screen printer\", "
		      "or nothing"),
	  NULL, 0, is_types, FIELD(directory_accepts) },
	{ "sql", SETTING_TEXT, "bytes", 0, SQL_MAX, "", NULL,
	  "The PostgreSQL database (version 15 or later) to which tracd-sql exports events and "
	  "indicators for analysts. If empty, nothing is exported",
	  FAULT_WORDS("a PostgreSQL connection string, such as host=/run/postgresql dbname=tracd, "
		      "or nothing"),
	  NULL, 0, NULL, FIELD(sql) },
	{ "api", SETTING_ADDRESS, "bytes", 0, ADDRESS_MAX, "", NULL,
	  "The address at which trac api serves other programs and wiping benches",
	  FAULT_WORDS("host:port, *:port for all interfaces, or nothing"),
	  NULL, ADDRESS_HTTP, NULL, FIELD(api.listen) },
	{ "api_certificate", SETTING_TEXT, "bytes", 0, PROGRAM_MAX, "", NULL,
	  "The TLS certificate chain of trac api. If empty, a self-signed certificate is used",
	  FAULT_WORDS("the absolute path of a PEM file, or nothing"),
	  NULL, 0, is_whole_path, FIELD(api.certificate) },
	{ "api_key", SETTING_TEXT, "bytes", 0, PROGRAM_MAX, "", NULL,
	  "The unencrypted private key of api_certificate. If empty, the key is read from the "
	  "certificate file. The user tracd-api must be able to read both files",
	  FAULT_WORDS("the absolute path of a PEM file, or nothing"),
	  NULL, 0, is_whole_path, FIELD(api.key) },
	{ "api_plain_upload", SETTING_CHOICE, "", 1, 1, "no", NULL,
	  "Whether tokens with only the scope upload may be used without TLS, as ShredOS needs. "
	  "Anyone on the local network can then read these tokens and reports",
	  FAULT_WORDS("no or yes"), no_yes, 0, NULL, FIELD(api.plain_upload) },
	{ "api_rate", SETTING_NUMBER, "requests", 1, 1000000, "6000", NULL,
	  "How many requests each token may send in a minute",
	  FAULT_WORDS("a number from 1 to 1000000"), NULL, 0, NULL, FIELD(api.rate) },
	{ "peers", SETTING_PEERS, "peers", 0, DIALS_MAX, "", NULL,
	  "The nodes to connect to. One is needed for the first contact with a network. After "
	  "that, the member log provides other addresses. A KEY without an address admits a peer "
	  "workshop that connects to this one",
	  FAULT_WORDS("a list of at most 16 \"KEY@host:port\", where KEY is the peer's link key in "
		      "64 hex digits"),
	  NULL, 0, NULL, FIELD(peer) },
	{ "fence", SETTING_TEXT, "bytes", 0, 255, "", NULL,
	  "The directory of the high-water mark, which records what this node last signed. Never "
	  "restore it from a backup. If empty, it is the path of the data directory followed by "
	  ".fence. Under systemd, add any other path to the service's ReadWritePaths",
	  FAULT_WORDS("an absolute path outside the data directory, or an empty value to use the "
		      "default path"),
	  NULL, 0, is_folder, FIELD(fence) },
	{ "hubs_to_dial", SETTING_NUMBER, "hubs", 0, DIALS_MAX, "2", NULL,
	  "How many hubs from the member log to connect to, in addition to the nodes in peers",
	  FAULT_WORDS("a number from 0 to 16"), NULL, 0, NULL, FIELD(hubs_to_dial) },
	{ "scope", SETTING_CHOICE, "", 1, 1, "all", NULL,
	  "Which logs a workshop keeps. With all, it keeps every log. With own, once it is "
	  "connected to two hubs, it keeps its own log, the member log and the logs of its "
	  "partners, and queries hubs for the rest. A new workshop that does not listen gets own. "
	  "Change it with trac scope",
	  FAULT_WORDS("all or own"), scopes, 0, NULL, FIELD(scope) },
	{ "net_memory_mib", SETTING_NUMBER, "MiB", 32, 65536, "256", NULL,
	  "The memory limit of tracd-net, which is restarted if it exceeds the limit",
	  FAULT_WORDS("a number from 32 to 65536"), NULL, 0, NULL, FIELD(net_memory_mib) },
	{ "log_level", SETTING_CHOICE, "", 1, 1, "note", NULL,
	  "The least severe level of message that is logged",
	  FAULT_WORDS("a logging level: \"bug\", \"alert\", \"note\" or \"trace\", from least to "
		      "most verbose"), levels, 0, NULL, FIELD(log_level) },
	{ "witness_policy", SETTING_NUMBER, "hubs", 0, POLICY_MAX, "1", NULL,
	  "How many hubs must cosign a log. With fewer, trac show --detail and trac verify "
	  "--detail print a warning. 0 disables the warning",
	  FAULT_WORDS("a number from 0 to 16"), NULL, 0, NULL, FIELD(witness_policy) },
	{ "witness_log", SETTING_VKEYS, "logs", 0, WITNESS_LOGS_MAX, "", NULL,
	  "Logs outside the network that this hub cosigns on request, over HTTP at "
	  "/witness/add-checkpoint. Do not list the network's own logs",
	  FAULT_WORDS("a list of at most 16 Ed25519 public keys, one for each log to cosign, in "
		      "the C2SP form \"LOG_NAME+KEY_ID+BASE64\""),
	  NULL, 0, NULL, FIELD(witness_log) },
	{ "publish_threshold", SETTING_NUMBER, "devices", 0, 1000, "5", NULL,
	  "Public counts of low-income households are rounded down to a multiple of this number, "
	  "and hidden if they are smaller. The authority and all hubs must have the same value",
	  FAULT_WORDS("a number from 0 to 1000"), NULL, 0, NULL, FIELD(publish_threshold) },
	{ "monthly_totals", SETTING_CHOICE, "", 1, 1, "no", NULL,
	  "Whether this workshop sends each month's totals of households alone, however few they "
	  "are, and again after any change. Its numbers at the hubs are then exact. The operator of "
	  "a hub can deduce the situation, département and price of single households from them",
	  FAULT_WORDS("no or yes"), no_yes, 0, NULL, FIELD(monthly_totals) },
	{ "move_hand_overs", SETTING_CHOICE, "", 1, 1, "no", NULL,
	  "Whether to remove the household data of earlier hand-overs from this node's log, "
	  "permanently and on all nodes. The data stays at the workshop, and joins the totals that "
	  "hubs receive. Open data that was published before can then no longer be reproduced",
	  FAULT_WORDS("no or yes"), no_yes, 0, NULL, FIELD(move_hand_overs) },
};
const unsigned settings_count = sizeof settings_table / sizeof settings_table[0];

const struct setting *setting_find(const char *name)
{
	for (unsigned i = 0; i < settings_count; i++) {
		if (!strcmp(settings_table[i].name, name))
			return &settings_table[i];
	}
	return NULL;
}

/* --- parsing a value --- */

static bool take_text(const struct setting *t, char *to, const char *value)
{
	size_t size = strlen(value);
	if (size < (size_t)t->least || size > (size_t)t->most || size >= t->room ||
	    !text_is_clean(value, size) || (t->is_valid && !t->is_valid(value)))
		return false;
	memcpy(to, value, size + 1);
	return true;
}

static bool take_address(const struct setting *t, char *to, const char *value)
{
	char address[ADDRESS_MAX + 1] = "";
	return (!*value || address_read(value, t->first, address)) && take_text(t, to, address);
}

static bool take_number(const struct setting *t, unsigned *to, const char *value)
{
	size_t digits = strspn(value, "0123456789");
	if (digits == 0 || digits > 9 || value[digits] != '\0')
		return false;
	long number = strtol(value, NULL, 10);
	if (number < t->least || number > t->most)
		return false;
	*to = (unsigned)number;
	return true;
}

static bool take_choice(const struct setting *t, unsigned *to, const char *value)
{
	for (unsigned i = 0; t->choice[i]; i++) {
		if (strcmp(t->choice[i], value) == 0) {
			*to = t->first + i;
			return true;
		}
	}
	return false;
}

static bool take_peer(const struct setting *t, struct settings *s, const char *value)
{
	if (s->peer_count >= (unsigned)t->most || !read_peer(&s->peer[s->peer_count], value))
		return false;
	s->peer_count++;
	return true;
}

/* Refuses a second key for the same origin, because it would never be used. */
static bool take_vkey(const struct setting *t, struct settings *s, const char *value)
{
	struct verifier *v = &s->witness_log[s->witness_log_count];
	struct fault f;
	if (s->witness_log_count >= (unsigned)t->most || verifier_parse(v, value, &f) < 0 ||
	    v->type != KEY_ED25519)
		return false;
	for (unsigned i = 0; i < s->witness_log_count; i++) {
		if (!strcmp(s->witness_log[i].name, v->name))
			return false;
	}
	s->witness_log_count++;
	return true;
}

bool setting_is_list(const struct setting *t)
{
	return t->type == SETTING_PEERS || t->type == SETTING_VKEYS;
}

bool setting_take(const struct setting *t, struct settings *s, const char *value)
{
	void *field = (char *)s + t->offset;
	switch (t->type) {
	case SETTING_TEXT:
		return take_text(t, field, value);
	case SETTING_ADDRESS:
		return take_address(t, field, value);
	case SETTING_NUMBER:
		return take_number(t, field, value);
	case SETTING_CHOICE:
		return take_choice(t, field, value);
	case SETTING_PEERS:
		return take_peer(t, s, value);
	case SETTING_VKEYS:
		return take_vkey(t, s, value);
	}
	return false;
}

/* --- formatting a value --- */

static void format_peer(const struct peer_address *peer, char out[SETTING_VALUE_SIZE])
{
	char key[2 * LINK_KEY_SIZE + 1];
	hex_write(key, peer->key, LINK_KEY_SIZE);
	snprintf(out, SETTING_VALUE_SIZE, "%s%s%s", key, *peer->address ? "@" : "",
		 *peer->address ? peer->address + strlen("tcp://") : "");
}

bool setting_format(const struct setting *t, const struct settings *s, unsigned index,
		    char out[SETTING_VALUE_SIZE])
{
	static_assert(VKEY_TEXT_MAX <= SETTING_VALUE_SIZE, "a key must fit");
	const void *field = (const char *)s + t->offset;
	const unsigned count = t->type == SETTING_PEERS ? s->peer_count
			       : t->type == SETTING_VKEYS ? s->witness_log_count : 1;
	if (index >= count)
		return false;
	switch (t->type) {
	case SETTING_TEXT:
	case SETTING_ADDRESS:
		snprintf(out, SETTING_VALUE_SIZE, "%s", (const char *)field);
		break;
	case SETTING_NUMBER:
		snprintf(out, SETTING_VALUE_SIZE, "%u", *(const unsigned *)field);
		break;
	case SETTING_CHOICE:
		snprintf(out, SETTING_VALUE_SIZE, "%s",
			 t->choice[*(const unsigned *)field - t->first]);
		break;
	case SETTING_PEERS:
		format_peer(&s->peer[index], out);
		break;
	case SETTING_VKEYS:
		verifier_format(&s->witness_log[index], out);
		break;
	}
	return true;
}
