/* Reads a node's home, and says who may use it and what to do when it cannot be used. */
#include "cli/core/home/home.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pwd.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/program.h"
#include "cli/core/output/text.h"
#include "proto/base/bytes.h"
#include "proto/base/shell.h"
#include "proto/event/event.h"
#include "proto/members/policy.h"
#include "proto/members/standalone.h"
#include "proto/note/fence.h"
#include "proto/wire/remark.h"
#include "store/files/beside.h"
#include "store/files/keyfile.h"
#include "store/files/owner.h"
#include "store/home/address.h"
#include "store/home/saved.h"
#include "store/home/settings.h"

/* --- who may use it --- */

bool home_path(const char *home, const char *name, char out[PATH_MAX])
{
	return snprintf(out, PATH_MAX, "%s/%s", home, name) < PATH_MAX;
}

bool home_has(const char *home, const char *name)
{
	char path[PATH_MAX];
	return home_path(home, name, path) && access(path, F_OK) == 0;
}

enum home_state home_state(const char *home)
{
	char path[PATH_MAX];
	struct stat s;
	if (stat(home, &s) < 0)
		return errno == EACCES ? HOME_CLOSED : HOME_ABSENT;
	if (!home_path(home, "tracd.conf", path))
		return HOME_ABSENT;
	if (access(path, R_OK) == 0)
		return HOME_GOOD;
	return errno == EACCES ? HOME_CLOSED : HOME_EMPTY;
}

/* The service's directory exists before its node, and other users cannot look inside. But its links
 * count its subdirectories, and a node has at least keys and store. */
enum home_state home_state_behind(const char *home, enum home_state state)
{
	struct stat s;
	const bool is_empty = state == HOME_CLOSED && home_is_service(home) && stat(home, &s) == 0
			      && (s.st_nlink == 2 || s.st_nlink == 3);
	return is_empty ? HOME_EMPTY : state;
}

bool home_is_service(const char *home)
{
	const size_t size = strlen(SERVICE_HOME);
	return !strncmp(home, SERVICE_HOME, size) && home[size + strspn(home + size, "/")] == '\0';
}

bool home_has_unit(const char *home)
{
	static const char *const unit[] = {
		"/usr/lib/systemd/system/tracd.service", "/etc/systemd/system/tracd.service",
	};
	return home_is_service(home) && access("/run/systemd/system", F_OK) == 0 &&
	       (access(unit[0], F_OK) == 0 || access(unit[1], F_OK) == 0);
}

const char *home_sudo(void)
{
	/* whoever typed `sudo trac` goes on in the same shell */
	return getuid() == 0 && !getenv("SUDO_USER") ? "" : "sudo ";
}

const char *home_start_command(const char *home, char out[COMMAND_MAX])
{
	if (home_has_unit(home))
		snprintf(out, COMMAND_MAX, "%ssystemctl start tracd", home_sudo());
	else if (home_is_service(home))
		snprintf(out, COMMAND_MAX, "%stracd-run --background", home_sudo());
	else
		snprintf(out, COMMAND_MAX, "%s",
			 shell_command("TRAC_HOME=%s tracd-run --background", home).text);
	return out;
}

const char *home_restart_command(const char *home, char out[COMMAND_MAX])
{
	char trac[COMMAND_MAX], start[COMMAND_MAX];
	if (home_has_unit(home))
		snprintf(out, COMMAND_MAX, "%ssystemctl restart tracd", home_sudo());
	else
		snprintf(out, COMMAND_MAX, _("%.2000sstop, and then %.2000s"),
			 home_trac_command(home, trac), home_start_command(home, start));
	return out;
}

const char *home_trac_command(const char *home, char out[COMMAND_MAX])
{
	if (home_is_service(home))
		snprintf(out, COMMAND_MAX, "%strac ", home_sudo());
	else
		snprintf(out, COMMAND_MAX, "%s ", shell_command("trac --home %s", home).text);
	return out;
}

int home_entry(const char *home, struct fault *f)
{
	const struct passwd *me = getpwuid(getuid());
	char name[64];
	struct stat s;
	snprintf(name, sizeof name, "%s", me ? me->pw_name : "NAME");
	const struct passwd *owner = stat(home, &s) == 0 ? getpwuid(s.st_uid) : NULL;
	/* The user owns the folder but cannot read tracd.conf: an editor run by root replaced
	 * it. */
	if (owner && owner->pw_uid == geteuid())
		return fault_set(f, FAULT_REFUSED, "to get access, run sudo chown %s %s/tracd.conf",
						   owner->pw_name, home);
	/* Some file systems, such as btrfs, do not count subdirectories. */
	if (home_is_service(home) && owner && s.st_nlink == 1)
		return fault_set(f, FAULT_REFUSED, "if no node was created yet, run sudo trac init. "
						   "Otherwise run sudo adduser %s %s, then log in again",
				 name, SERVICE_USER);
	if (home_is_service(home) || (owner && !strcmp(owner->pw_name, SERVICE_USER)))
		return fault_set(f, FAULT_REFUSED, "to get access, run sudo adduser %s %s, then "
						   "log in again",
						   name,
				 SERVICE_USER);
	if (!owner)
		return fault_set(f, FAULT_REFUSED, "run trac as the owner of the node's data "
						   "directory");
	return fault_set(f, FAULT_REFUSED, "run trac as the user %s", owner->pw_name);
}

int home_check_gone(const char *home, struct fault *f)
{
	/* the service has signed something here: its disk is not mounted, or lost */
	DIR *d = home_is_service(home) ? opendir(SERVICE_HOME ".fence") : NULL;
	bool some = false;
	for (struct dirent *e; d && !some && (e = readdir(d));)
		some = e->d_name[0] != '.';
	if (d)
		closedir(d);
	return !some ? 0 : fault_set(f, FAULT_CONFIG,
		"%.200s is empty, but used to hold a node. Check that its disk is mounted "
		"(findmnt, /etc/fstab). If the disk is lost, run trac restore. To create a new "
		"node instead, first remove " SERVICE_HOME ".fence, which records the old node's "
		"last signature", home);
}

int home_refuse(const char *home, enum home_state s, struct fault *f)
{
	char command[COMMAND_MAX];
	if (saved_refuse_unfinished(home, f) < 0)
		return -1;
	s = home_state_behind(home, s);
	if ((s == HOME_ABSENT || s == HOME_EMPTY) && home_check_gone(home, f) < 0)
		return -1;
	if (s == HOME_ABSENT)
		return fault_set(f, FAULT_CONFIG, "the directory %.200s does not exist. Create a "
						  "node with %.220sinit, or select an existing one "
						  "with --home", home,
				 home_trac_command(home, command));
	if (s == HOME_CLOSED) {
		home_entry(home, f);
		return fault_prefix(f, "you do not have access to the node in %.200s", home);
	}
	if (s == HOME_EMPTY)
		return fault_set(f, FAULT_CONFIG, "there is no node in %.200s yet. Create one with "
						  "%.220sinit, or select an existing one with "
						  "--home", home,
				 home_trac_command(home, command));
	if (access(home, W_OK) < 0 && errno == EROFS)
		return fault_set(f, FAULT_UNAVAILABLE,
			"%.200s: tracd cannot run, because its disk is mounted read-only. Remount "
			"it for writing. If it became read-only by itself, run dmesg to see why",
			home);
	return fault_set(f, FAULT_UNAVAILABLE, "%.200s: tracd is not running. Start it with: "
					       "%.220s", home,
			 home_start_command(home, command));
}

int home_check(const char *home, struct fault *f)
{
	const enum home_state state = home_state(home);
	return state == HOME_GOOD ? 0 : home_refuse(home, state, f);
}

/* --- the authority's key. Its name gives the network --- */

int authority_parse(const char *text, struct verifier *v, char network[NETWORK_MAX + 1],
		    struct fault *f)
{
	if (verifier_parse(v, text, f) < 0)
		return fault_prefix(f, "the authority's key");
	const char *slash = strchr(v->name, '/');
	size_t size = slash ? (size_t)(slash - v->name) : 0;
	if (!slash || strcmp(slash, "/members") || size > NETWORK_MAX || v->type != KEY_ED25519) {
		return fault_set(f, FAULT_CONFIG, "the key \"%s\" is not an authority's key, whose "
						  "name has the form NETWORK/members. Use the key "
						  "that 'trac init authority' printed",
				 v->name);
	}
	memcpy(network, v->name, size);
	network[size] = '\0';
	if (!network_name_is_valid(network)) {
		return fault_set(f, FAULT_CONFIG, "the authority's key contains an invalid network "
						  "name, \"%s\"", network);
	}
	return 0;
}

int authority_read(const char *path, struct verifier *v, char network[NETWORK_MAX + 1],
		   struct fault *f)
{
	struct buffer b;
	buffer_init(&b, VKEY_TEXT_MAX + 8);     /* room for a newline and a byte order mark */
	int rc = file_read(path, &b, f);
	write_u8(&b, 0);
	if (rc == 0 && !b.failed && text_unmark((char *)b.data, b.used - 1, f) < 0)
		rc = fault_prefix(f, "%s", path);
	if (rc == 0 && b.failed)
		rc = fault_set(f, FAULT_CONFIG, "%s is too long to be a key file", path);
	if (rc == 0) {
		char *text = (char *)b.data;
		text[strcspn(text, "\r\n")] = '\0';
		rc = authority_parse(text, v, network, f);
		if (rc < 0)
			fault_prefix(f, "%s", path);
	}
	buffer_clear(&b);
	return rc;
}

int home_authority(const char *home, struct verifier *v, char network[NETWORK_MAX + 1],
		   struct fault *f)
{
	char path[PATH_MAX];
	if (!home_path(home, "authority.vkey", path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", home);
	enum home_state s = home_state(home);
	if (s != HOME_GOOD && access(path, R_OK) < 0)
		return home_refuse(home, s, f);
	return authority_read(path, v, network, f);
}

bool home_is_standalone(const char *home)
{
	char network[NETWORK_MAX + 1];
	struct verifier v;
	struct fault ignored;
	return home_authority(home, &v, network, &ignored) == 0 && is_standalone(network);
}

int home_refuse_standalone(const char *home, struct fault *f)
{
	char trac[COMMAND_MAX];
	if (!home_is_standalone(home))
		return 0;
	return fault_set(f, FAULT_REFUSED, "this node is standalone (not in a network). To join a "
					   "network, run trac join with an invitation. Without an "
					   "invitation, get the authority's key and another node's "
					   "join line, then run: %.200sinit workshop --authority "
					   "KEY --peer LINE",
			 home_trac_command(home, trac));
}

const char *home_vkey(const char *home, char out[VKEY_TEXT_MAX])
{
	char network[NETWORK_MAX + 1];
	struct verifier v;
	struct fault ignored;
	snprintf(out, VKEY_TEXT_MAX, "VKEY");
	if (home_authority(home, &v, network, &ignored) == 0)
		verifier_format(&v, out);
	return out;
}

/* --- the settings --- */

/* Whether text is a link key in 64 hexadecimal digits, '@' and HOST:PORT. */
static bool is_peer(const char *text)
{
	uint8_t key[LINK_KEY_SIZE];
	char hex[2 * LINK_KEY_SIZE + 1], address[ADDRESS_MAX + 1];
	const char *at = strchr(text, '@');
	if (!at || at - text != 2 * LINK_KEY_SIZE)
		return false;
	snprintf(hex, sizeof hex, "%s", text);
	return hex_read(key, sizeof key, hex) == 0 && address_read(at + 1, ADDRESS_NODE, address);
}

int join_line_check(const char *text, struct fault *f)
{
	if (!is_peer(text))
		return fault_set(f, FAULT_USAGE, "--peer \"%s\" is not KEYHEX@HOST:PORT. Use the "
						 "join line that trac join prints on that node",
						 safe(text));
	return 0;
}

int home_member_read(const char *home, struct member *m, struct fault *f)
{
	struct settings s;
	*m = (struct member){ .revoked_from = REVOKED_NEVER };
	if (settings_read(&s, home, f) < 0)
		return -1;
	m->role = s.role;
	memcpy(m->name, s.member, sizeof m->name);
	memcpy(m->title, s.title, sizeof m->title);
	memcpy(m->structure, s.structure, sizeof m->structure);
	memcpy(m->commune, s.commune, sizeof m->commune);
	memcpy(m->address[0], s.address, sizeof m->address[0]);
	m->address_count = *s.address != '\0';
	return 0;
}

bool home_is_hub(const char *home)
{
	struct member m;
	return home_member_read(home, &m, &(struct fault){ 0 }) == 0
	       && (m.role == TRAC__ROLE__HUB
		   || (m.role == TRAC__ROLE__AUTHORITY && m.address_count > 0));
}

bool home_export(const char *home, const char *name, char out[PATH_MAX])
{
	char own[PATH_MAX];
	return snprintf(own, sizeof own, "export/%s", name) < PATH_MAX &&
	       ((home_path(home, own, out) && access(out, F_OK) == 0) ||
		beside_shared("conf/data", own, out));
}

void home_commune(const char *home, char out[COMMUNE_SIZE + 1])
{
	struct member m;
	struct fault f;
	bool read = home_member_read(home, &m, &f) == 0;
	snprintf(out, COMMUNE_SIZE + 1, "%s", read ? m.commune : "");
}

bool home_blame_settings(const char *home, struct fault *f)
{
	struct member m;
	struct fault why;
	if (f->code != FAULT_INPUT || strcmp(f->about.field, "commune") != 0
	    || home_member_read(home, &m, &why) == 0)
		return false;
	/* The node is still to be created, so the commune was an option. */
	const enum home_state state = home_state(home);
	if (state == HOME_ABSENT || state == HOME_EMPTY)
		return false;
	*f = why;
	return true;
}

void home_member(const char *folder, char out[MEMBER_NAME_MAX + 1])
{
	struct member m;
	struct fault f;
	bool read = home_member_read(folder, &m, &f) == 0;
	snprintf(out, MEMBER_NAME_MAX + 1, "%s", read ? m.name : "");
}

void home_fence(const char *home, char out[PATH_MAX])
{
	struct settings s;
	struct fault ignored;
	const bool read = settings_read(&s, home, &ignored) == 0;
	fence_folder(out, PATH_MAX, home, read ? s.fence : "");
}

void link_key_public(const uint8_t secret[LINK_KEY_SIZE], uint8_t out[LINK_KEY_SIZE])
{
	crypto_scalarmult_base(out, secret);
}

int home_key(const char *home, const char *name, uint8_t key[32], struct fault *f)
{
	char path[PATH_MAX];
	struct owner was;
	if (!home_path(home, name, path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", home);
	if (access(path, R_OK) < 0 && errno == EACCES)
		return fault_set(f, FAULT_CONFIG, "you may not read the key file %s. Run this "
						  "command with sudo", path);
	owner_enter(&was, path);
	int rc = keyfile_read(path, key, f);
	owner_leave(&was);
	return rc;
}

int home_link_key(const char *home, uint8_t out[LINK_KEY_SIZE], struct fault *f)
{
	uint8_t secret[LINK_KEY_SIZE];
	if (home_key(home, "keys/link.key", secret, f) < 0)
		return -1;
	link_key_public(secret, out);
	sodium_memzero(secret, sizeof secret);
	return 0;
}

/* Reads the cosigning key of a hub. Homes made by early releases have none. */
static int cosign_key_read(const char *home, struct member *m, struct fault *f)
{
	char path[PATH_MAX];
	uint8_t seed[KEY_SEED_SIZE];
	if (m->role != TRAC__ROLE__HUB || !home_path(home, "keys/cosign.key", path)
	    || access(path, F_OK) < 0)
		return 0;
	if (home_key(home, "keys/cosign.key", seed, f) < 0)
		return -1;
	struct signer *s = signer_create(m->origin, KEY_COSIGNATURE, seed, f);
	sodium_memzero(seed, sizeof seed);
	if (!s)
		return -1;
	m->cosigns = true;
	memcpy(m->cosign_key, signer_verifier(s)->key, KEY_SIZE);
	signer_destroy(s);
	return 0;
}

int home_policy(const char *home, unsigned *need, struct fault *f)
{
	struct settings s;
	*need = POLICY_DEFAULT;
	if (home_state(home) != HOME_GOOD)
		return 0;
	if (settings_read(&s, home, f) < 0)
		return -1;
	*need = s.witness_policy;
	return 0;
}

int home_public_url(const char *home, char out[PUBLIC_URL_MAX + 1], struct fault *f)
{
	struct settings s;
	out[0] = '\0';
	if (home_state(home) != HOME_GOOD)
		return 0;
	if (settings_read(&s, home, f) < 0)
		return -1;
	memcpy(out, s.public_url, sizeof s.public_url);
	return 0;
}

int home_read(const char *home, struct home *h, struct fault *f)
{
	*h = (struct home){ 0 };
	if (home_authority(home, &h->authority, h->network, f) < 0 ||
	    home_member_read(home, &h->self, f) < 0 || home_link_key(home, h->self.link_key, f) < 0)
		return -1;
	snprintf(h->self.origin, sizeof h->self.origin, "%s/%s", h->network, h->self.name);
	log_id_of(h->self.origin, &h->self.log);
	settings_standalone(home, h->network, h->standalone);
	struct signer *s = home_signer(home, h, f);
	if (!s)
		return -1;
	h->self.key = *signer_verifier(s);
	signer_destroy(s);
	return cosign_key_read(home, &h->self, f);
}

int home_read_keyless(const char *home, struct home *h, struct fault *f)
{
	*h = (struct home){ 0 };
	if (home_authority(home, &h->authority, h->network, f) < 0)
		return -1;
	settings_standalone(home, h->network, h->standalone);
	home_member(home, h->self.name);
	if (!*h->self.name)
		return fault_set(f, FAULT_CONFIG, "cannot read %s/tracd.conf. Run this command as "
						  "the user that owns the node, or as a member of "
						  "its group", home);
	snprintf(h->self.key.name, sizeof h->self.key.name, "%s/%s", h->network, h->self.name);
	return 0;
}

int home_read_open(const char *home, struct home *h, bool *keyless, struct fault *f)
{
	char key[PATH_MAX], inside[PATH_MAX];
	struct owner was;
	if (!home_path(home, "keys/sign.key", key) || !home_path(home, "keys", inside))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", home);
	*keyless = access(key, R_OK) < 0 && errno == EACCES;
	if (*keyless)
		return home_read_keyless(home, h, f);
	owner_enter(&was, inside);
	int rc = home_read(home, h, f);
	owner_leave(&was);
	return rc;
}

struct signer *home_signer(const char *home, const struct home *h, struct fault *f)
{
	uint8_t seed[KEY_SEED_SIZE];
	if (home_key(home, "keys/sign.key", seed, f) < 0)
		return NULL;
	struct signer *s = signer_create(h->self.origin, KEY_ED25519, seed, f);
	sodium_memzero(seed, sizeof seed);
	return s;
}

void home_note_saved(const char *home, const char *name, const char *place)
{
	char path[PATH_MAX], new[PATH_MAX + 4], line[PATH_MAX + 40], when[30];
	const int64_t now = clock_now_ms();
	struct owner was;
	struct fault ignored;
	civil_format(now, clock_zone(now), when);
	if (!home_path(home, name, path))
		return;
	const int size = snprintf(line, sizeof line, "%s %s\n", when, place);
	snprintf(new, sizeof new, "%s.new", path);
	owner_enter(&was, path);
	/* never with the mode of the one before: the group reads it, too */
	file_write_unsynced(new, path, (struct span){ (const uint8_t *)line, (size_t)size }, 0640,
			    &ignored);
	owner_leave(&was);
}

/* --- tracd -n judges settings and keys, so that trac and tracd agree --- */

/* An alert with the parts of its sentence. */
#define SAID_MAX (FAULT_TEXT_MAX + FAULT_PARTS_MAX + 64)

/* Reads the line <4>tracd: alert: SENTENCE, and below it the parts of the sentence. */
static void read_refusal(char *said, struct fault *why)
{
	char *alert = strstr(said, ": alert: ");
	char *text = alert ? alert + strlen(": alert: ") : said;
	char *end = text + strcspn(text, "\n"), *parts = *end ? end + 1 : end;
	*end = '\0';
	parts[strcspn(parts, "\n")] = '\0';
	fault_take(why, FAULT_CONFIG, text, *parts ? parts : NULL);
}

enum seen home_judge(const char *home, struct fault *why)
{
	char path[PATH_MAX], inside[PATH_MAX];
	struct buffer said;
	struct owner was;
	struct stat s;
	if (!home_path(home, "tracd.conf", inside) || stat(home, &s) < 0 ||
	    (geteuid() != 0 && geteuid() != s.st_uid) || !beside_program("tracd", path))
		return SEEN_NOT;
	char *const argv[] = { path,         (char *)"-n", (char *)"--parts", (char *)"--home",
			       (char *)home, NULL };
	buffer_init(&said, SAID_MAX);
	owner_enter(&was, inside);
	const int code = program_run(&(struct program){ .argv = argv }, &said);
	owner_leave(&was);
	if (code >= 0)
		read_refusal((char *)said.data, why);
	buffer_clear(&said);
	return code < 0 || code == PROGRAM_ABSENT ? SEEN_NOT : code == 0 ? SEEN_GOOD : SEEN_BAD;
}
