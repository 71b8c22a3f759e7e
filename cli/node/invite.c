/* trac invite: creates, lists and revokes invitations. */
#include "cli/core/node/invite.h"

#include <unistd.h>

#include "cli/core/node/communes.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/event/kind.h"
#include "proto/members/invitation.h"
#include "proto/wire/unpack.h"

static const char *const states[][2] = {
	[TRAC__INVITATION__STATE__OPEN] = { "open", N_("not used yet") },
	[TRAC__INVITATION__STATE__WAITING] = { "waiting", N_("used; admission pending") },
	[TRAC__INVITATION__STATE__USED] = { "used", N_("used; admitted") },
	[TRAC__INVITATION__STATE__EXPIRED] = { "expired", N_("expired unused") },
	[TRAC__INVITATION__STATE__REVOKED] = { "revoked", N_("invitation revoked") },
	[TRAC__INVITATION__STATE__OBSOLETE] = { "obsolete", N_("the name is taken") },
};

static void add_row(struct rows *r, const Trac__Invitation *in)
{
	const bool is_known = in->state > 0 && in->state < sizeof states / sizeof *states;
	row_next(r);
	row_name(r, "name", _("NAME"), in->name);
	row_word(r, "role", _("ROLE"), word_of(&trac__role__descriptor, in->role, false),
		 word_label(&trac__role__descriptor, in->role, r->french));
	row_word(r, "state", _("STATE"), is_known ? states[in->state][0] : NULL,
		 is_known ? _(states[in->state][1]) : NULL);
	row_text(r, "title", NULL, in->title);
	row_name(r, "commune", NULL, in->commune);
	row_time(r, "created", NULL, in->created_ms, ZONE_HERE);
	row_time(r, "expires", _("VALID UNTIL"), in->created_ms + INVITATION_VALID_MS, ZONE_HERE);
	row_time(r, "used", _("USED ON"), in->used_ms, ZONE_HERE);
}

static int print_list(struct context *c, const Trac__InviteReply *reply, struct fault *f)
{
	struct rows rows;
	rows_start(&rows, c, NULL);
	for (size_t i = 0; i < reply->n_invitation; i++)
		add_row(&rows, reply->invitation[i]);
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "invitations", rows_json(&rows)), f);
	if (reply->n_invitation == 0)
		wrap_format(c->out, "%s\n",
			    _("This node has no invitations. To create one: trac invite NAME"));
	return rows_print(&rows, c->out, f);
}

static int print_revoked(struct context *c, const char *name, const Trac__InviteReply *reply,
			 struct fault *f)
{
	bool was_used = false;
	if (c->json)
		return json_print(c->out, json_pack("{s:s}", "revoked", name), f);
	for (size_t i = 0; i < reply->n_invitation; i++)
		was_used |= reply->invitation[i]->has_used_by;
	wrap_format(c->out, _("The invitation for %s is revoked.\n"), safe(name));
	if (was_used)
		wrap_format(
			c->out, "%s\n",
			_("The invitation had already been used before you revoked it. The invited "
			  "member may still be admitted, if its admission request has already "
			  "reached the authority. Check with trac members."));
	return 0;
}

/* Only the line goes to standard output, so that a script can capture it. */
static int print_created(struct context *c, const Trac__InviteReply *reply, struct fault *f)
{
	const Trac__Invitation *in = reply->invitation[0];
	struct commune_named commune;
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:s, s:s, s:s, s:o}", "invitation", reply->line,
					    "name", in->name, "role",
					    word_of(&trac__role__descriptor, in->role, false),
					    "expires",
					    json_time(in->created_ms + INVITATION_VALID_MS, 0)),
				  f);
	fprintf(c->out, "%s\n", reply->line);
	if (c->quiet || !isatty(fileno(c->err)))
		return 0;
	fflush(c->out);
	if (in->has_used_by) {
		wrap_format(
			c->err,
			_("\nSend this line to %s, where it works only with that member's keys. "
			  "The member runs: sudo trac join LINE\n"),
			in->name);
		return 0;
	}
	wrap_format(c->err,
		    _("\n"
		      "Send this line privately to %s: anyone who has it can join under that name. "
		      "It works once, within seven days. The new member runs: sudo trac join "
		      "LINE\n"),
		    in->name);
	if (in->commune && commune_find(in->commune, &commune) && *commune.name)
		wrap_format(c->err, _("The new member's commune is %s (%s).\n"), commune.name,
			    in->commune);
	if (!in->commune && reply->default_commune)
		wrap_format(c->err,
			    _("If the new member gives no commune when it joins, it gets the code "
			      "%s, which stands for an unknown commune of the département. To set "
			      "the commune yourself, use --commune.\n"),
			    reply->default_commune);
	return 0;
}

static int check_usage(const struct arguments *a, struct fault *f)
{
	const bool has_terms = given(a, "hub") || given(a, "title") || given(a, "commune")
			       || given(a, "rejoin");
	if (a->count + (given(a, "list") != NULL) + (given(a, "revoke") != NULL) != 1
	    || (has_terms && a->count == 0))
		return fault_set(f, FAULT_USAGE,
				 "use one of: trac invite NAME, trac invite --list, "
				 "trac invite --revoke NAME");
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const struct invite_request terms = {
		.home = c->home,
		.name = a->count ? a->operand[0] : NULL,
		.title = given(a, "title"),
		.commune = given(a, "commune"),
		.is_hub = given(a, "hub") != NULL,
		.rejoins = given(a, "rejoin") != NULL,
	};
	Trac__InviteRequest q = TRAC__INVITE_REQUEST__INIT;
	if (check_usage(a, f) < 0)
		return -1;
	q.revoke = (char *)given(a, "revoke");
	Trac__Reply *r = terms.name ? invite_create(&terms, f) : invite_ask(c->home, &q, f);
	if (!r)
		return -1;
	const int rc = terms.name ? print_created(c, r->invite, f)
		       : q.revoke ? print_revoked(c, q.revoke, r->invite, f)
				  : print_list(c, r->invite, f);
	unpack_free(r);
	return rc;
}

static const struct option_row option[] = {
	{ "hub", 0, NULL, false, N_("invite a hub instead of a workshop (authority only)") },
	{ "title", 0, "TEXT", false, N_("the display name, such as \"Envie Strasbourg\"") },
	{ "commune", 0, "INSEE", false, N_("the INSEE code of the member's commune") },
	{ "rejoin", 0, NULL, false,
	  N_("invite a member that was restored from a backup older than its admission") },
	{ "list", 'l', NULL, false, N_("list the invitations of this node") },
	{ "revoke", 0, "NAME", false, N_("revoke the invitations made for the member NAME") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_invite = {
	.name = "invite",
	.operands = "[NAME]",
	.summary = N_("invite a workshop or a hub; list or revoke invitations"),
	.manual = N_(
		"Creates an invitation to join the network. Run it at the authority. A hub can\n"
		"also run it, to invite a workshop of the region delegated to it. NAME is the\n"
		"new member's permanent short name, such as envie-strasbourg. The command prints\n"
		"one line, with which the new member runs: sudo trac join LINE\n"
		"The line is a secret. It works once, expires after seven days, and is not shown\n"
		"again. --title and --commune are defaults, which the new member can override.\n\n"
		"Example:\n"
		"  trac invite envie-strasbourg --commune 67482"),
	.json = "{\"invitation\", \"name\", \"role\", \"expires\": time}; with --revoke: {\"revoked\": NAME};\n"
		" with --list: {\"invitations\": [{\"name\", \"role\", \"title\", \"commune\", \"created\": time,\n"
		" \"expires\": time, \"used\": time or null,\n"
		" \"state\": \"open\", \"waiting\", \"used\", \"expired\", \"revoked\" or \"obsolete\"}]}",
	.option = option,
	.most = 1,
	.run = run,
};
