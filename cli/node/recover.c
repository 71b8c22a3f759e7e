/* trac recover: shows how far the node's own log can be continued, and records the operator's
 * decision. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cli/home/client.h"
#include "cli/home/home.h"
#include "cli/home/statement.h"
#include "cli/node/status.h"
#include "cli/output/clock.h"
#include "cli/output/json.h"
#include "cli/output/lang.h"
#include "cli/output/wrap.h"
#include "cli/verb.h"
#include "proto/members/request.h"
#include "proto/wire/unpack.h"

static Trac__Reply *recover_ask_with(const char *home, Trac__RecoverRequest *q, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_RECOVER;
	request.recover = q;
	return client_ask_once(home, &request, TRAC__REPLY__BODY_RECOVER, f);
}

static Trac__Reply *recover_ask(const char *home, bool consent, struct fault *f)
{
	Trac__RecoverRequest q = TRAC__RECOVER_REQUEST__INIT;
	q.has_consent = q.consent = consent;
	return recover_ask_with(home, &q, f);
}

/* When quarantine ends, if nothing is missing. */
static const char *when_answered(const Trac__Recovery *r, bool consented)
{
	if (consented)
		return _("One answer is needed, and nobody has answered yet: it ends with the first one. "
			 "trac peers says why none is linked.\n");
	if (r->answers == 0 && r->answers_due > 0)
		return _("It ends when two hubs have answered, or all of these addresses. None has yet: "
			 "trac peers says why; one answer is needed in any case.\n");
	return _("It ends when two hubs have answered, or all of these addresses; when they never "
		 "will: trac recover --consent\n");
}

static void print_text(struct context *c, const Trac__Recovery *r, bool consented)
{
	if (!r->quarantine && r->keys_wait) {
		fprintf(c->out, _("Nothing is published because of the keys of this node, %" PRIu64
				  " entries are signed: see trac status\n"), r->signed_size);
		return;
	}
	if (!r->quarantine) {
		fprintf(c->out, _("The own log is well: epoch %u, %" PRIu64 " entries signed.\n"),
			r->epoch, r->signed_size);
		return;
	}
	fprintf(c->out, _("Nothing is published: %" PRIu64 " entries signed here, %" PRIu64
			  " known to be, %" PRIu64 " events wait.\n"), r->signed_size, r->known,
		r->waiting);
	fprintf(c->out, _("%u of %u configured addresses have answered since the start.\n"),
		r->answers, r->answers_due);
	if (r->forked)
		fputs(_("The log was signed in two histories and cannot be continued. Stop the other "
			"node that runs with these keys, then: trac recover --new-epoch\n"), c->out);
	else if (r->known > r->signed_size)
		fputs(_("The entries that are missing come back when a peer that holds them is "
			"linked; when none is left: trac recover --new-epoch\n"), c->out);
	else
		fputs(when_answered(r, consented), c->out);
}

static bool lacks_member_log(const char *home)
{
	struct fault ignored;
	Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_STATUS,
					  TRAC__REPLY__BODY_STATUS, &ignored);
	const bool lacks = r && r->status->role == TRAC__ROLE__AUTHORITY
			   && !r->status->members_size;
	unpack_free(r);
	return lacks;
}

static int recover_print(struct context *c, const Trac__Recovery *r, bool consented,
			 struct fault *f)
{
	char advice[SAID_ROOM];
	if (c->json) {
		return json_print(c->out, json_pack(
			"{s:b, s:b, s:b, s:I, s:I, s:I, s:i, s:i, s:i}", "quarantine",
			(int)r->quarantine, "keys_wait", (int)r->keys_wait,
			"forked", (int)r->forked, "signed_size", (json_int_t)r->signed_size, "known",
			(json_int_t)r->known, "waiting", (json_int_t)r->waiting, "answers",
			(int)r->answers, "answers_due", (int)r->answers_due, "epoch",
			(int)r->epoch), f);
	}
	if (!c->quiet && r->quarantine && lacks_member_log(c->home))
		wrap_format(c->out, _("This authority refuses its members, because it has lost the list of "
				      "them. Next, %s\n"), status_regain_members(c->home, advice));
	else if (!c->quiet)
		print_text(c, r, consented);
	return 0;
}

/* Accepts the connections of a workshop, which has no address that this node could dial. */
static int run_from(struct context *c, const char *key, struct fault *f)
{
	char setting[2 * LINK_KEY_SIZE + 32];
	uint8_t bytes[LINK_KEY_SIZE];
	if (hex_read(bytes, sizeof bytes, key) < 0)
		return fault_set(f, FAULT_USAGE, "--from needs a link key of 64 hexadecimal digits. Run trac "
				 "status --detail at a workshop to see it");
	if (!lacks_member_log(c->home))
		return fault_set(f, FAULT_REFUSED, "--from is only for a running authority that has lost the "
				 "member log. Run trac status");
	snprintf(setting, sizeof setting, "peers += {\"%s\"}", key);
	if (conf_add(c->home, setting, NULL, f) < 0 || client_reload(c->home, f) < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:s}", "peer", key), f);
	if (!c->quiet)
		wrap_format(c->out, "%s\n", _("That workshop may now connect, and will bring the member log "
					      "within a minute. Check the result with trac members."));
	return 0;
}

static int run_clock(struct context *c, const struct arguments *a, struct fault *f)
{
	Trac__RecoverRequest q = TRAC__RECOVER_REQUEST__INIT;
	const int64_t now = clock_now_ms();
	char text[TIME_TEXT], warning[200];
	time_text(now, clock_zone(now), c->french, text);
	snprintf(warning, sizeof warning,
		 _("This machine shows %s. Events get this time, and are never changed."), text);
	if (home_confirm(c->home, given(a, "yes"), warning, f) < 0)
		return -1;
	q.has_clock = q.clock = true;
	Trac__Reply *r = recover_ask_with(c->home, &q, f);
	int rc = r ? recover_print(c, r->recover, false, f) : -1;
	unpack_free(r);
	return rc;
}

static int write_request(struct context *c, const struct arguments *a, const Trac__Recovery *r,
			 struct fault *f)
{
	struct epoch_request q = { .epoch = r->epoch + 1, .size = r->signed_size };
	struct buffer note;
	struct home h;
	if (r->signed_root.len != HASH_SIZE)
		return fault_set(f, FAULT_PROTOCOL, "tracd names no root: is it of another version?");
	memcpy(q.root.b, r->signed_root.data, HASH_SIZE);
	if (home_read(c->home, &h, f) < 0)
		return -1;
	snprintf(q.network, sizeof q.network, "%s", h.network);
	snprintf(q.name, sizeof q.name, "%s", h.self.name);
	if (strlen(given(a, "reason")) >= sizeof q.reason)
		return fault_set(f, FAULT_USAGE, "--reason: at most %zu characters",
				 sizeof q.reason - 1);
	snprintf(q.reason, sizeof q.reason, "%s", given(a, "reason"));
	struct signer *s = home_signer(c->home, &h, f);
	if (!s)
		return -1;
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = epoch_request_write(&note, &q, s, f);
	if (rc == 0)
		rc = statement_deliver(c, given(a, "output"), &note, "trac member epoch", f);
	buffer_clear(&note);
	signer_destroy(s);
	return rc;
}

/* Refuses a new epoch for a healthy log: entries published before the authority states the epoch
 * would be lost. */
static int check_ill(const Trac__Recovery *r, struct fault *f)
{
	if (r->quarantine || r->forked)
		return 0;
	return fault_set(f, FAULT_REFUSED, "the log of this node is well: there is "
			 "nothing to begin anew; when its keys were stolen: trac member rotate");
}

/* Checks that the log did not change while the user was asked to confirm. */
static int check_same(const struct context *c, const Trac__Recovery *before, struct fault *f)
{
	Trac__Reply *r = recover_ask(c->home, false, f);
	int rc = r ? check_ill(r->recover, f) : -1;
	if (rc == 0 && r->recover->signed_size != before->signed_size)
		rc = fault_set(f, FAULT_REFUSED, "the log of this node has changed meanwhile, from %"
			       PRIu64 " to %" PRIu64 " signed entries: nothing was written; look at "
			       "trac recover, and try again", before->signed_size,
			       r->recover->signed_size);
	unpack_free(r);
	return rc;
}

static int run_epoch(struct context *c, const struct arguments *a, struct fault *f)
{
	if (!given(a, "reason"))
		return fault_set(f, FAULT_USAGE, "--new-epoch: --reason WORD is missing: why the log cannot "
				 "be continued, for others to read");
	Trac__Reply *r = recover_ask(c->home, false, f);
	int rc = r ? check_ill(r->recover, f) : -1;
	if (rc == 0)
		rc = home_confirm(c->home, given(a, "yes"), _("The log of this node ends at what is signed here and "
			    "goes on as a new one. Entries that only others hold stay theirs, as orphans "
			    "of the old one."), f);
	if (rc == 0)
		rc = check_same(c, r->recover, f);
	if (rc == 0)
		rc = write_request(c, a, r->recover, f);
	unpack_free(r);
	return rc;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	if (given(a, "consent")) {
		if (home_confirm(c->home, given(a, "yes"), _("Those peers that have answered are held to be "
				 "all there are. If another one holds entries of this log, it forks."), f) < 0)
			return -1;
		Trac__Reply *r = recover_ask(c->home, true, f);
		int rc = r ? recover_print(c, r->recover, true, f) : -1;
		unpack_free(r);
		return rc;
	}
	if (given(a, "from"))
		return run_from(c, given(a, "from"), f);
	if (given(a, "new-epoch"))
		return run_epoch(c, a, f);
	if (given(a, "clock"))
		return run_clock(c, a, f);
	Trac__Reply *r = recover_ask(c->home, false, f);
	int rc = r ? recover_print(c, r->recover, false, f) : -1;
	unpack_free(r);
	return rc;
}

static const struct option_row option[] = {
	{ "consent", 0, NULL, false, N_("go on with what the peers that answered hold") },
	{ "from", 0, "KEY", false, N_("restored authority: get the member log from that workshop") },
	{ "clock", 0, NULL, false, N_("the clock of this machine was wrong, and is right now") },
	{ "new-epoch", 0, NULL, false, N_("write the request by which the log is begun anew") },
	{ "reason", 0, "WORD", false, N_("of a new epoch: why, for others to read") },
	{ "output", 'o', "FILE", false, N_("write the request there instead of standard output") },
	{ "yes", 'y', NULL, false, N_("do not ask") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_recover = {
	.name = "recover", .operands = "",
	.summary = N_("say whether the own log may be continued, and consent to it"),
	.manual = N_("After a restore nothing is published until the peers have said what they hold of "
		     "this log. Nobody answered is never enough."),
	.json = "{\"quarantine\", \"keys_wait\", \"forked\": bool, \"signed_size\", \"known\",\n"
		" \"waiting\", \"answers\", \"answers_due\", \"epoch\": N};\n"
		"with --new-epoch: {\"file\", \"note\"}; with --from: {\"peer\"}",
	.option = option, .run = run,
};
