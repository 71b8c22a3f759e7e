/* trac reload and trac stop: send one command to tracd. */
#include "cli/node/reload.h"

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "proto/wire/unpack.h"

void reload_print_late(const struct context *c, const char *names)
{
	char command[COMMAND_MAX];
	fprintf(c->out, _("These settings take effect only after a restart: %s. To apply them: "
			  "%s\n"), safe(names), home_restart_command(c->home, command));
}

static int reload_tell(struct context *c, Trac__Request__BodyCase what, const char *word,
		       const char *sentence, struct fault *f)
{
	Trac__Reply *r = client_ask_plain(c->home, what, TRAC__REPLY__BODY_DONE, f);
	if (!r)
		return -1;
	int rc = 0;
	if (c->json) {
		json_t *j = json_pack("{s:s}", "done", word);
		if (what == TRAC__REQUEST__BODY_RELOAD)
			json_object_set_new(j, "late", json_text(r->late));
		rc = json_print(c->out, j, f);
	} else if (!c->quiet) {
		fprintf(c->out, "%s\n", sentence);
		if (r->late)
			reload_print_late(c, r->late);
	}
	unpack_free(r);
	return rc;
}

static int run_reload(struct context *c, const struct arguments *a, struct fault *f)
{
	(void)a;
	return reload_tell(c, TRAC__REQUEST__BODY_RELOAD, "reload",
		_("tracd has reloaded its settings"), f);
}

static int run_stop(struct context *c, const struct arguments *a, struct fault *f)
{
	(void)a;
	return reload_tell(c, TRAC__REQUEST__BODY_STOP, "stop", _("tracd is stopping"), f);
}

const struct verb verb_reload = {
	.name = "reload", .operands = "", .summary = N_("make tracd reload its settings"),
	.manual = N_("Run this command after you edit tracd.conf. It lists any changed settings "
		     "that take effect\n"
		     "only after a restart. It also clears the alerts about past incidents.\n\n"
		     "Example:\n"
		     "  trac reload"),
	.json = "{\"done\": \"reload\", \"late\": the settings that need a restart, or null}",
	.run = run_reload,
};

const struct verb verb_stop = {
	.name = "stop", .operands = "", .summary = N_("stop tracd cleanly"),
	.manual = N_("For the installed service, use sudo systemctl stop tracd instead.\n\n"
		     "Example:\n"
		     "  trac --home /srv/node stop"),
	.json = "{\"done\": \"stop\"}", .run = run_stop,
};
