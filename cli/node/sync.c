/* trac sync: exchanges events with other nodes by USB drive. */
#include <stdio.h>

#include "cli/core/home/home.h"
#include "cli/core/node/sync.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"
#include "proto/base/fault.h"

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const bool sign = given(a, "sign");
	if (sign && home_refuse_standalone(c->home, f) < 0)
		return -1;
	if (sign && home_confirm(c->home, given(a, "yes"), _(SYNC_QUESTION), f) < 0)
		return -1;
	const struct sync_request q = { c->home, a->operand[0], sign, !c->quiet && !c->json };
	static struct sync_told told;
	int rc = sync_exchange(&q, &told, f);
	if (rc == 0 && c->json)
		rc = json_print(c->out, sync_json(&told), f);
	else if (rc == 0 && !c->quiet)
		sync_say(&told, c->french, c->out);
	if (rc == 0 && !c->json && !c->quiet && sync_may_ask(&told))
		fputs(_("Events must be signed before they are shared. Before it signs, a "
			"workshop\n"
			"needs confirmation that its log is up to date, which normally comes over "
			"the\n"
			"network. If this workshop has no connection, the USB drive can carry "
			"that\n"
			"confirmation. New events are then signed each time you bring the drive "
			"back\n"
			"from a hub.\n"
			"To allow this, run trac sync --sign followed by the path of the USB "
			"drive.\n"),
		      c->out);
	return rc;
}

static const struct option_row option[] = {
	{ "sign", 0, NULL, false,
	  N_("let this node sign its events while offline. Before it "
	     "signs, a hub must confirm that the node is not an outdated "
	     "copy. With this option, the USB drive brings that "
	     "confirmation each time it returns from a hub. Do not use "
	     "this option if a copy of this node runs on another "
	     "machine") },
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_sync = {
	.name = "sync",
	.operands = "DIR",
	.summary = N_("exchange events with other nodes by USB drive"),
	.manual = N_("DIR is the directory where the USB drive is mounted. Run the command on each "
		     "node that the\n"
		     "drive visits. Only members of the network can read the data on the drive, "
		     "except\n"
		     "admission requests.\n\n"
		     "Example:\n"
		     "  trac sync /media/usb"),
	.json = "{\"taken\", \"given\", \"files\", \"nodes\", \"waiting\", \"unread\": N,\n"
		" \"full\", \"quarantine\", \"alone\", \"confirmed\", \"asked\", \"asks\": bool,\n"
		" \"sign_vkey\": string or null,\n"
		" \"newcomers\": [{\"name\", \"title\", \"sign_vkey\", \"why\": string or null}]}",
	.option = option,
	.least = 1,
	.most = 1,
	.run = run,
};
