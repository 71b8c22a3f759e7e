/* trac recover: shows how far the node's own log can be continued, and records the operator's
 * decision. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/node/status.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/node/await.h"
#include "cli/node/conf_file.h"
#include "cli/node/statement.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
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
static const char *when_answered(bool consented)
{
	if (consented)
		return _("This node will publish its events again when the first peer answers, and "
			 "none has answered yet.\n"
			 "Run trac peers to see why no peer is connected.\n");
	return _("This node publishes nothing until it knows how much of its log the other nodes "
		 "hold.\n"
		 "The quarantine ends when two hubs, or all configured peers, have answered.\n"
		 "A workshop always waits for its peer workshops, and for at least one server.\n"
		 "A server that was restored too counts only once the other nodes have reached it.\n"
		 "Run trac peers to see which nodes are not connected.\n"
		 "If they will never answer, run: trac recover --consent\n");
}

static void print_names(struct context *c, const char *label, char **name, size_t count)
{
	char list[SAID_ROOM] = "";
	for (size_t i = 0; i < count; i++) {
		const size_t used = strlen(list);
		snprintf(list + used, sizeof list - used, "%s%s", i > 0 ? ", " : "", safe(name[i]));
	}
	if (count > 0)
		wrap_format(c->out, "%s %s.\n", label, list);
}

static json_t *names_json(char **name, size_t count)
{
	json_t *list = json_array();
	for (size_t i = 0; i < count; i++)
		json_array_append_new(list, json_string(name[i]));
	return list;
}

static void print_unconfirmed(struct context *c, const Trac__Recovery *r)
{
	if (r->n_unconfirmed == 0)
		return;
	print_names(c, _("Members that have not confirmed this authority's list of members:"),
		    r->unconfirmed, r->n_unconfirmed);
	wrap_format(
		c->out, "%s\n",
		_("One of them may hold a newer list, so no member can be admitted, changed or "
		  "revoked yet, and this node attests no certificate as complete. If the list was "
		  "not changed after the backup, or if a node that has seen the last change has "
		  "answered, run: trac recover --consent"));
}

/* For a quarantine that is not known to lack any entry. */
static void print_obstacles(struct context *c, const Trac__Recovery *r)
{
	if (!r->log_complete || (!r->keys_wait && !r->second_node))
		fputs(when_answered(r->consented), c->out);
	if (r->keys_wait)
		fputs(_("The quarantine cannot end until the network accepts this node's keys.\n"
			"If they are being replaced, write the request again with trac member "
			"rotate,\n"
			"and have the authority approve it. For the authority's own key, use\n"
			"trac member succession, and then trac member succeed.\n"), c->out);
	else if (r->second_node)
		fputs(_("Another computer is connected with this node's keys. If it is yours, stop "
			"it.\n"
			"If it was stolen, replace the keys with trac member rotate, or with\n"
			"trac member succession at the authority.\n"), c->out);
}

static void print_text(struct context *c, const Trac__Recovery *r)
{
	if (!r->quarantine && r->keys_wait) {
		fprintf(c->out, _("This node publishes nothing, because the network does not "
				  "accept its keys yet.\n"
				  "If the keys are new, the authority may still have to approve "
				  "them. Otherwise,\n"
				  "the list of members has different keys for this node.\n"
				  "Entries signed so far: %" PRIu64 ". Run trac status for "
				  "details.\n"),
				r->signed_size);
		return;
	}
	if (!r->quarantine) {
		fprintf(c->out, _("This node's log is healthy: epoch %u (1 is the node's first "
				  "log), %" PRIu64 " entries signed.\n"),
			r->epoch, r->signed_size);
		return;
	}
	fprintf(c->out, _("This node is in quarantine and publishes nothing.\n"
			  "Signed entries of its log that are stored here: %" PRIu64 ".\n"
			  "Entries that it is known to have signed in total: %" PRIu64 ".\n"
			  "Events waiting to be published: %" PRIu64 ".\n"),
			r->signed_size, r->known,
		r->waiting);
	fprintf(c->out, _("%u of %u configured peers have answered since tracd started.\n"),
		r->answers, r->answers_due);
	print_names(c, _("This node is waiting for:"), r->awaited, r->n_awaited);
	if (await_count_nodes(c->home) == 0)
		fputs(_("Connect this node to the network: a USB drive cannot end a quarantine.\n"),
		      c->out);
	if (r->forked)
		fputs(_("The log has forked (two different versions were signed) and cannot be "
			"continued.\n"
			"Stop the other node that uses these keys, then run: trac recover "
			"--new-epoch\n"), c->out);
	else if (r->known > r->signed_size)
		fputs(_("The missing entries of this node's log are fetched as soon as a peer that "
			"holds them connects.\n"
			"If no peer holds them any more, request a new log with: trac recover "
			"--new-epoch\n"), c->out);
	else
		print_obstacles(c, r);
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

static int recover_print(struct context *c, const Trac__Recovery *r, struct fault *f)
{
	char advice[SAID_ROOM];
	if (c->json) {
		return json_print(
			c->out,
			json_pack("{s:b, s:b, s:b, s:I, s:I, s:I, s:i, s:i, s:i, s:o, s:o}",
				  "quarantine", (int)r->quarantine, "keys_wait", (int)r->keys_wait,
				  "forked", (int)r->forked, "signed_size",
				  (json_int_t)r->signed_size, "known", (json_int_t)r->known,
				  "waiting", (json_int_t)r->waiting, "answers", (int)r->answers,
				  "answers_due", (int)r->answers_due, "epoch", (int)r->epoch,
				  "awaited", names_json(r->awaited, r->n_awaited), "unconfirmed",
				  names_json(r->unconfirmed, r->n_unconfirmed)),
			f);
	}
	if (!c->quiet && r->quarantine && lacks_member_log(c->home))
		wrap_format(c->out, _("This authority has lost its list of members. What to do: %s\n"),
				    status_regain_members(c->home, advice));
	else if (!c->quiet)
		print_text(c, r);
	if (!c->quiet)
		print_unconfirmed(c, r);
	return 0;
}

/* True for an authority whose list of members may lack the latest changes. */
static bool doubts_member_log(const char *home)
{
	struct fault ignored;
	Trac__Reply *r = recover_ask(home, false, &ignored);
	const bool doubts = r && r->recover->n_unconfirmed > 0;
	unpack_free(r);
	return doubts || lacks_member_log(home);
}

/* Accepts the connections of a workshop, which has no address that this node could dial. */
static int run_from(struct context *c, const char *key, struct fault *f)
{
	char setting[2 * LINK_KEY_SIZE + 32];
	uint8_t bytes[LINK_KEY_SIZE];
	if (hex_read(bytes, sizeof bytes, key) < 0)
		return fault_set(f, FAULT_USAGE, "--from needs a workshop's key (64 hexadecimal "
						 "digits). Choose a workshop of this network, run "
						 "trac status --detail there, and copy the value "
						 "shown as \"link key\"");
	if (!doubts_member_log(c->home))
		return fault_set(f, FAULT_REFUSED, "cannot use --from. This option works only on "
						   "a restored authority whose list of members is "
						   "lost or unconfirmed, and only while tracd is "
						   "running. Run trac recover to check both "
						   "conditions");
	snprintf(setting, sizeof setting, "peers += {\"%s\"}", key);
	if (conf_check_line(c->home, setting, NULL, f) < 0
	    || conf_add(c->home, setting, NULL, f) < 0 || client_reload(c->home, f) < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:s}", "peer", key), f);
	if (!c->quiet)
		wrap_format(c->out, "%s\n", _("The workshop that you specified may now connect. "
					      "Within a minute, this node will get its lost list "
					      "of members back from that workshop. Check the "
					      "result with trac members."));
	return 0;
}

static int run_clock(struct context *c, const struct arguments *a, struct fault *f)
{
	Trac__RecoverRequest q = TRAC__RECOVER_REQUEST__INIT;
	const int64_t now = clock_now_ms();
	char text[TIME_TEXT], warning[400];
	time_text(now, clock_zone(now), c->french, text);
	snprintf(warning, sizeof warning,
		 _("This machine's clock shows %s. If you confirm it, this clock dates new "
		   "events, reports and certificates, and decides which data is old enough to be "
		   "deleted. None of this can be undone."), text);
	if (home_confirm(c->home, given(a, "yes"), warning, f) < 0)
		return -1;
	q.has_clock = q.clock = true;
	Trac__Reply *r = recover_ask_with(c->home, &q, f);
	int rc = r ? 0 : -1;
	if (r && c->json)
		rc = recover_print(c, r->recover, f);
	else if (r && !c->quiet)
		fputs(_("The clock is confirmed.\n"), c->out);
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
		return fault_set(f, FAULT_PROTOCOL, "tracd did not return the root hash of the "
						    "log. Check that trac and tracd are the same "
						    "version");
	memcpy(q.root.b, r->signed_root.data, HASH_SIZE);
	if (home_read(c->home, &h, f) < 0)
		return -1;
	snprintf(q.network, sizeof q.network, "%s", h.network);
	snprintf(q.name, sizeof q.name, "%s", h.self.name);
	if (strlen(given(a, "reason")) >= sizeof q.reason)
		return fault_set(f, FAULT_USAGE, "--reason may have at most %zu characters",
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
	return fault_set(f, FAULT_REFUSED, "this node's log is healthy, so there is no need to "
					   "start a new log (epoch). If the node's keys were "
					   "stolen, run trac member rotate");
}

/* Checks that the log did not change while the user was asked to confirm. */
static int check_same(const struct context *c, const Trac__Recovery *before, struct fault *f)
{
	Trac__Reply *r = recover_ask(c->home, false, f);
	int rc = r ? check_ill(r->recover, f) : -1;
	if (rc == 0 && r->recover->signed_size != before->signed_size)
		rc = fault_set(f, FAULT_REFUSED, "the request to start a new log was not written, "
						 "because this node's log changed from %" PRIu64 " "
						 "to %" PRIu64 " signed entries while you were "
						 "confirming. Check the log with trac recover, "
						 "then try again", before->signed_size,
			       r->recover->signed_size);
	unpack_free(r);
	return rc;
}

static int run_epoch(struct context *c, const struct arguments *a, struct fault *f)
{
	if (!given(a, "reason"))
		return fault_set(f, FAULT_USAGE, "--new-epoch needs --reason WORD, which tells "
						 "other members why the log cannot be continued");
	Trac__Reply *r = recover_ask(c->home, false, f);
	int rc = r ? check_ill(r->recover, f) : -1;
	if (rc == 0)
		rc = home_confirm(c->home, given(a, "yes"),
			_("This node will close its log and start a new one. The old log will end "
			  "at the last signed entry stored here. If other nodes hold later entries "
			  "of the old log, they keep them. Those entries are not copied to the new "
			  "log."), f);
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
		if (home_confirm(
			    c->home, given(a, "yes"),
			    _("This node will stop waiting for the peers that have not answered. If "
			      "one of them holds newer entries of a log that this node signs, that "
			      "log will fork: two conflicting versions will exist."),
			    f)
		    < 0)
			return -1;
		Trac__Reply *r = recover_ask(c->home, true, f);
		int rc = r ? recover_print(c, r->recover, f) : -1;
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
	int rc = r ? recover_print(c, r->recover, f) : -1;
	unpack_free(r);
	return rc;
}

static const struct option_row option[] = {
	{ "consent", 0, NULL, false, N_("stop waiting for the peers that have not answered") },
	{ "from", 0, "KEY", false, N_("on a restored authority: get the list of members back from "
				      "a workshop. KEY is that workshop's link key") },
	{ "clock", 0, NULL, false, N_("confirm that this machine's clock is correct again") },
	{ "new-epoch", 0, NULL, false, N_("write a request to start a new log, for the authority "
					  "to approve") },
	{ "reason", 0, "WORD", false, N_("with --new-epoch: the reason for starting a new log, "
					 "which other members can read") },
	{ "output", 'o', "FILE", false, N_("write the request to this file instead of standard "
					   "output") },
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_recover = {
	.name = "recover", .operands = "",
	.summary = N_("show whether this node is in quarantine (not publishing), and how to end "
		      "it"),
	.manual = N_("After a restore, a node is in quarantine: it records events, but does not\n"
		     "publish them. It first waits for its peers to report how much of its log "
		     "they\n"
		     "hold. Otherwise it could sign two conflicting versions of the log.\n\n"
		     "If some peers will never answer, use --consent to stop waiting for them.\n"
		     "At least one peer must have answered. On the authority, --consent also allows\n"
		     "changes of members before all members have confirmed its list.\n\n"
		     "Example:\n"
		     "  trac recover"),
	.json = "{\"quarantine\", \"keys_wait\", \"forked\": bool, \"signed_size\", \"known\",\n"
		" \"waiting\", \"answers\", \"answers_due\", \"epoch\": N,\n"
		" \"awaited\", \"unconfirmed\": [NAME] (at most 16 each)};\n"
		"with --new-epoch: {\"file\", \"note\"}; with --from: {\"peer\"}",
	.option = option, .run = run,
};
