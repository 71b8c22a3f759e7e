/* Switches the home of a standalone workshop to a network, and back. */
#include "cli/node/standalone.h"

#include <string.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/lang.h"
#include "cli/node/conf_file.h"
#include "cli/node/init.h"
#include "cli/node/recovery_sheet.h"
#include "cli/terminal/person.h"
#include "cli/terminal/wrap.h"
#include "proto/event/kind.h"
#include "proto/members/standalone.h"
#include "proto/wire/unpack.h"
#include "store/files/owner.h"
#include "store/home/saved.h"

#define AGAIN_US 50000

static void print_history(const struct context *c, const struct standalone_history *all)
{
	char number[NUMBER_TEXT], first[TIME_TEXT], last[TIME_TEXT];
	date_text(all->first_ms, clock_zone(all->first_ms), c->french, first);
	date_text(all->last_ms, clock_zone(all->last_ms), c->french, last);
	wrap_format(c->out,
		    dngettext("trac",
			      "%s event, dated from %s to %s, will be shared with the "
			      "network:\n",
			      "%s events, dated from %s to %s, will be shared with the network:\n",
			      all->events),
		    number_text(all->events, c->french, number), first, last);
	for (unsigned tag = 0; tag < STANDALONE_TAGS; tag++) {
		const struct kind *k = all->of_tag[tag] ? kind_by_tag(tag) : NULL;
		if (k)
			fprintf(c->out, "%8llu  %s\n", (unsigned long long)all->of_tag[tag],
				c->french ? k->label_fr : k->label);
	}
}

static void print_data(const struct context *c, const char *heading,
		       const struct standalone_data *data)
{
	fprintf(c->out, "%s\n", heading);
	for (; data->title; data++)
		wrap_format(c->out, "- %s. %s.\n", _(data->title), _(data->details));
}

static void print_preview(const struct context *c, const struct plan *p,
			  const struct standalone_history *all)
{
	char trac[COMMAND_MAX];
	wrap_format(c->out, _("This workshop is about to join the network %s as %s.\n"),
		    p->home.network, p->home.self.name);
	if (all->events)
		print_history(c, all);
	else
		wrap_format(c->out, "%s\n", _("No event has been recorded here yet."));
	print_data(c, _("Every member will be able to read, permanently:"), standalone_shared);
	print_data(c, _("These data stay at the workshop:"), standalone_kept);
	wrap_format(c->out,
		    _("Until it is admitted, this node records events but cannot show devices or "
		      "write certificates. To become standalone again before the admission, run: "
		      "%sinit standalone\n"),
		    home_trac_command(c->home, trac));
	if (all->events)
		wrap_format(c->out, _("To read the events first, run: %sexport events\n"),
			    home_trac_command(c->home, trac));
}

static int confirm(struct context *c, const struct plan *p, bool yes, struct fault *f)
{
	struct standalone_history all = { 0 };
	const bool prints = !c->json && !c->quiet;
	if (prints && standalone_read_history(c->home, &all, f) < 0)
		return -1;
	if (prints)
		print_preview(c, p, &all);
	if (yes)
		return 0;
	if (!prints || !person_is_there(c->out))
		return fault_set(f, FAULT_USAGE,
				 "nothing was changed: joining shares this workshop's history with "
				 "the network. To confirm that without a terminal, add --yes");
	return person_confirm(c->out, _("Join the network? yes or no: "), f);
}

/* --- the files --- */

static int write_key(const char *home, const char *name, const struct verifier *key,
		     struct fault *f)
{
	char path[PATH_MAX], line[VKEY_TEXT_MAX + 1];
	struct owner was;
	if (!home_path(home, name, path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", home);
	verifier_format(key, line);
	const size_t size = strlen(line);
	line[size] = '\n';
	owner_enter(&was, path);
	const int rc = file_write(path, (struct span){ (uint8_t *)line, size + 1 }, 0640,
				  FILE_REPLACE, f);
	owner_leave(&was);
	return rc;
}

static int write_member(const char *home, const char *name, struct fault *f)
{
	char line[MEMBER_NAME_MAX + 16];
	snprintf(line, sizeof line, "member = \"%s\"", name);
	return conf_add(home, line, "member", f);
}

static int write_peers(const char *home, const struct plan *p, struct fault *f)
{
	struct buffer line;
	buffer_init(&line, DIALS_MAX * (JOIN_MAX + 4) + 16);
	write_format(&line, "peers = {");
	for (unsigned i = 0; p && i < p->peer_count; i++)
		write_format(&line, "%s\"%s\"", i ? ", " : "", p->peer[i]);
	write_bytes(&line, "}", 2);
	const int rc = buffer_check(&line, FAULT_WORDS("the setting"), f) < 0
			       ? -1
			       : conf_add(home, (const char *)line.data, "peers", f);
	buffer_clear(&line);
	return rc;
}

/* Makes a running tracd follow the settings, and waits until it answers under the new name. */
static int follow(const char *home, const char *network, const char *member, struct fault *f)
{
	const int64_t end_ms = clock_now_ms() + CLIENT_BACK_MS;
	struct client running;
	struct fault ignored;
	bool follows = false;
	if (client_open(&running, home, &ignored) < 0)
		return 0;
	client_close(&running);
	client_reload(home, &ignored);
	while (!follows && clock_now_ms() < end_ms) {
		client_begin_operation(); /* tracd closes its connections when it reopens */
		Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_STATUS,
						  TRAC__REPLY__BODY_STATUS, &ignored);
		follows = r && r->status->network && !strcmp(r->status->network, network)
			  && r->status->member && !strcmp(r->status->member, member);
		unpack_free(r);
		if (!follows)
			usleep(AGAIN_US);
	}
	return follows ? 0
		       : fault_set(f, FAULT_UNAVAILABLE,
				   "the settings were changed, but tracd has not applied them. Run "
				   "trac doctor");
}

int standalone_join(struct context *c, const struct plan *p, bool yes, struct fault *f)
{
	const char *home = c->home, *name = p->home.self.name;
	struct home h;
	if (home_read(home, &h, f) < 0 || confirm(c, p, yes, f) < 0)
		return -1;
	if (is_standalone(h.network) && write_key(home, STANDALONE_VKEY, &h.authority, f) < 0)
		return -1;
	/* the name changes only while the home is joining */
	if (write_key(home, "authority.vkey", &p->authority, f) < 0
	    || write_member(home, name, f) < 0 || write_peers(home, p, f) < 0)
		return -1;
	return follow(home, p->home.network, name, f);
}

int standalone_return(const char *home, struct fault *f)
{
	char path[PATH_MAX], network[NETWORK_MAX + 1], name[MEMBER_NAME_MAX + 1];
	struct verifier key;
	if (!home_path(home, STANDALONE_VKEY, path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", home);
	if (authority_read(path, &key, network, f) < 0)
		return -1;
	snprintf(name, sizeof name, "%.*s", (int)strcspn(network, "."), network);
	if (write_peers(home, NULL, f) < 0 || write_member(home, name, f) < 0
	    || write_key(home, "authority.vkey", &key, f) < 0)
		return -1;
	return follow(home, network, name, f);
}

/* --- the first backup as a member --- */

void standalone_advise_backup(const struct context *c)
{
	char trac[COMMAND_MAX];
	struct saved copy;
	saved_read(c->home, "last-copy", &copy);
	if (c->json || c->quiet || (copy.at_ms && !copy.predates_join))
		return;
	wrap_format(
		c->out,
		_("Earlier backups would restore this workshop as a standalone one. As a member, "
		  "it needs a new one. Make it with: %sbackup DIR\n"),
		home_trac_command(c->home, trac));
}

/* A backup is verified against the member log, which arrives with the first connection. */
static bool await_admission(const char *home)
{
	const int64_t end_ms = clock_steady_ms() + CLIENT_BACK_MS;
	struct fault ignored;
	for (bool is_admitted = false; !is_admitted; usleep(AGAIN_US)) {
		client_begin_operation();
		Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_STATUS,
						  TRAC__REPLY__BODY_STATUS, &ignored);
		is_admitted = r && r->status->admitted;
		unpack_free(r);
		if (clock_steady_ms() > end_ms)
			return false;
	}
	return true;
}

void standalone_offer_backup(struct context *c)
{
	if (!c->json && !c->quiet && person_is_there(c->out) && await_admission(c->home))
		recovery_offer_backup(c, _("Earlier backups would restore this workshop as a "
					   "standalone one. Make a new backup now, on a USB drive "
					   "or another disk."));
}
