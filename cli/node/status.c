/*
 * trac status: does this node work, is all sent, does it need me? With --detail for who looks after
 * it, with --tell for the program that hears of alerts.
 */
#include "cli/core/node/status.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/inventory/inventory.h"
#include "cli/core/node/doctor.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/output/zone.h"
#include "cli/core/review/review.h"
#include "cli/core/unsent/unsent.h"
#include "cli/node/peers.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/event/check.h"
#include "proto/event/kind.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/topic.h"
#include "proto/wire/unpack.h"
#include "store/files/owner.h"
#include "store/home/saved.h"
#include "store/home/settings.h"
#include "store/home/sql_state.h"
#include "store/private/inbox_reports.h"

/* Own entries that were recorded but not published yet. */
static uint64_t status_unpublished(const Trac__StatusReply *s)
{
	return s->own_size > s->published_size ? s->own_size - s->published_size : 0;
}

/* --- what needs a person --- */

/* A sentence in lines that fit the terminal. */
__attribute__((format(printf, 2, 3)))
static void say_say(struct context *c, const char *format, ...)
{
	char text[SAID_ROOM];
	va_list arguments;
	va_start(arguments, format);
	vsnprintf(text, sizeof text, format, arguments);
	va_end(arguments);
	said_print(c->out, "", text);
}

/* One thing to do: red on a terminal, and marked for who sees no colours. */
__attribute__((format(printf, 2, 3)))
static void need(struct context *c, const char *format, ...)
{
	char text[2 * SAID_ROOM];
	va_list arguments;
	va_start(arguments, format);
	vsnprintf(text, sizeof text, format, arguments);
	va_end(arguments);
	fputs(ink(c->out, INK_ALARM), c->out);
	said_print(c->out, "! ", text);
	fputs(ink(c->out, INK_PLAIN), c->out);
}

/* What the checks have found. */
static unsigned need_checks(struct context *c, const struct doctor_line *line, unsigned lines)
{
	unsigned count = 0;
	for (unsigned i = 0; i < lines; i++) {
		if (!line[i].code || line[i].is_repetition)
			continue;
		need(c, *line[i].todo ? "%s -> %s" : "%s", line[i].says, line[i].todo);
		count++;
	}
	return count;
}

static unsigned need_devices(struct context *c, const Trac__StatusReply *s)
{
	char number[NUMBER_TEXT];
	/* In a small network a workshop also stores the alarms of all others. */
	const uint64_t alarms = s->role == TRAC__ROLE__WORKSHOP && s->has_own_alarms ? s->own_alarms
										     : s->alarms;
	if (alarms)                            /* one device may have several */
		need(c, dngettext("trac", "%s device has left its workshop with no record that its "
					  "data were erased: run trac alarms",
					"%s alarms about devices that have left their workshop "
					"with no record that their data were erased: run trac "
					"alarms", alarms),
		     number_text(alarms, c->french, number));
	if (s->own_disputes)
		need(c, dngettext("trac", "%s event conflicts with the record of another workshop: "
					  "run trac disputes",
				  "%s events conflict with the records of other workshops: run "
				  "trac disputes", s->own_disputes),
		     number_text(s->own_disputes, c->french, number));
	for (size_t i = 0; i < s->n_large; i++)
		need(c, _("device %s has too many events to be evaluated, so the indicators leave it "
			  "out: ask %s to stop the program that records them"),
		     safe(s->large[i]->device), safe(s->large[i]->author));
	return (alarms > 0) + (s->own_disputes > 0) + (unsigned)s->n_large;
}

/* Devices and loose disks of this workshop whose last wipe has failed. */
static unsigned need_wipes(struct context *c, const Trac__StatusReply *s)
{
	char number[NUMBER_TEXT], why[FAULT_TEXT_MAX];
	uint64_t failed[2] = { 0 };
	for (int disks = 0; disks < 2 && s->own_size; disks++) {
		const struct stock_query q = { .by_step = true, .disks = disks };
		struct stock held;
		struct fault f;
		const int rc = stock_ask(&held, c->home, &q, &f);
		failed[disks] = held.failed;
		stock_clear(&held);
		if (rc < 0) {
			need(c, _("cannot check for failed wipes: %s"), lang_fault(&f, why));
			return 1;
		}
	}
	if (failed[0])
		need(c, dngettext("trac", "the wipe of %s device has failed: run trac stock --with-data",
				  "the wipes of %s devices have failed: run trac stock --with-data", failed[0]),
		     number_text(failed[0], c->french, number));
	if (failed[1])
		need(c, dngettext("trac", "the wipe of %s loose disk has failed: run trac stock --with-data",
				  "the wipes of %s loose disks have failed: run trac stock --with-data", failed[1]),
		     number_text(failed[1], c->french, number));
	return failed[0] || failed[1];
}

/* What trac import could not take without a person. */
static unsigned need_review(struct context *c)
{
	char number[NUMBER_TEXT];
	struct fault ignored;      /* trac review tells it */
	struct waiting r;
	unsigned count = waiting_open(&r, c->home, &ignored) < 0 ? 0 : waiting_count(&r);
	waiting_close(&r);
	if (count)
		need(c, dngettext("trac", "%s imported item needs a decision: run trac review",
				  "%s imported items need a decision: run trac review", count),
		     number_text(count, c->french, number));
	return count > 0;
}

static unsigned need_inbox(struct context *c)
{
	struct fault ignored;      /* trac inbox reports it */
	struct inbox_usage waiting = { 0 };
	struct private_db *db = private_open(c->home, PRIVATE_READ, &ignored);
	if (db)
		inbox_reports_usage(db, NULL, &waiting, &ignored);
	private_close(db);
	if (waiting.reports)
		need(c, dngettext("trac", "%u report sent by a wipe or test bench is not recorded "
					  "yet: run trac inbox",
				  "%u reports sent by wipe or test benches are not recorded yet: "
				  "run trac inbox",
				  waiting.reports), (unsigned)waiting.reports);
	return waiting.reports > 0;
}

/* What people have noted on the pages of trac web. */
static unsigned need_pages(struct context *c)
{
	const unsigned count = scan_kept_count(KEPT_BY_WEB, c->home);
	if (count)
		need(c, dngettext("trac", "%u event entered in the browser is not recorded yet: "
					  "run trac web to continue",
				  "%u events entered in the browser are not recorded yet: run trac "
				  "web to continue",
				  count), count);
	return count > 0;
}

/* What was typed into trac scan and is in no answer yet. */
static unsigned need_dialogue(struct context *c)
{
	const unsigned count = scan_kept_count(KEPT_BY_SCAN, c->home);
	if (count)
		need(c, dngettext("trac", "%u event typed into trac scan is not recorded yet: run "
					  "trac scan to continue",
					  "%u events typed into trac scan are not recorded yet: "
					     "run trac scan to continue", count), count);
	return count > 0;
}

/* Returns a sentence, with a leading space, about why events wait. It may be empty. */
static const char *explain_unsent(const Trac__StatusReply *s)
{
	if (s->recovery && s->recovery->quarantine)
		return _(" Run trac recover to see why this node is not sending its events.");
	if (!s->admitted)
		return "";
	for (size_t i = 0; i < s->n_alert_topic; i++) {
		if (s->alert_topic[i] == TOPIC_STANDING)
			return "";
	}
	if (!s->links)
		return _(" Sending resumes at the next connection to another node.");
	if (!s->has_no_hub_ms || s->role != TRAC__ROLE__WORKSHOP || !status_unpublished(s))
		return "";
	for (size_t i = 0; i < s->n_dial; i++) {
		if (s->dial[i]->linked && !s->dial[i]->why)
			return _(" No server is connected. After a start, this node waits a few "
				 "seconds for one before it sends events to a peer workshop.");
	}
	return _(" No server is connected, and no connected workshop is a peer of this one. Run "
		 "trac peers to see why.");
}

/* is_noted: people have noted more, so that not all is sent whatever this node has sent. */
static void say_sent(struct context *c, const Trac__StatusReply *s, bool is_noted)
{
	char number[NUMBER_TEXT], time[TIME_TEXT] = "";
	const uint64_t left = status_unsent(s);
	if (s->has_last_event_ms)
		zone_time(s->last_event_ms, c->french, time);
	if (status_is_standalone(s) && s->own_size)
		say_say(c, _("Events recorded here: %s, the last one on %s."),
			number_text(s->own_size, c->french, number), time);
	else if (left && s->sent >= s->own_size)
		say_say(c, dngettext("trac", "%s event was sent just now, and no other node has confirmed "
				     "it yet.", "%s events were sent just now, and no other node has "
				     "confirmed them yet.", left),
			number_text(left, c->french, number));
	else if (left)
		say_say(c, dngettext("trac", "%s event is waiting to be sent.%s",
				     "%s events are waiting to be sent.%s", left),
		    number_text(left, c->french, number), explain_unsent(s));
	else if (!s->own_size && s->recovery && s->recovery->epoch > 1)
		say_say(c, "%s", _("Nothing has been recorded since this node began a new log."));
	else if (!s->own_size && s->role == TRAC__ROLE__WORKSHOP)
		say_say(c, "%s", _("Nothing has been recorded here yet."));
	else if (is_noted || !s->own_size)
		return;
	else if (!s->has_delivered)
		say_say(c, "%s", _("This node does not know yet whether other nodes have all its "
				   "events. It will find out when it next connects to one."));
	else if (s->has_delivered_said_ms)
		say_say(c, dngettext("trac", "As of %s, another node had a copy of everything "
					     "recorded here (%s event in total).",
				     "As of %s, another node had a copy of everything recorded "
				     "here (%s events in total).",
				     s->own_size),
			zone_time(s->delivered_said_ms, c->french, time),
			number_text(s->own_size, c->french, number));
	else
		say_say(c, dngettext("trac", "Everything has been sent: %s event in total, "
			"recorded on %s.",
				     "Everything has been sent: %s events in total, the last one "
				     "recorded on %s.",
				     s->own_size),
		    number_text(s->own_size, c->french, number), time);
}

/* Says what a hub or the authority holds, and where its dashboard is. */
static void say_server(struct context *c, const Trac__StatusReply *s)
{
	char entries[SAID_ROOM], number[NUMBER_TEXT], trac[COMMAND_MAX];
	snprintf(entries, sizeof entries, dngettext("trac", "%s entry", "%s entries", s->entries),
		 number_text(s->entries, c->french, number));
	if (s->entries)
		say_say(c, dngettext("trac", "It holds %s in %s log. Run trac log to see the latest.",
				     "It holds %s in %s logs. Run trac log to see the latest.",
				     s->logs ? s->logs : 1),
			entries, number_text(s->logs ? s->logs : 1, c->french, number));
	else
		say_say(c, "%s", _("It holds no events yet."));
	if (s->missing)
		say_say(c, _("Entries that other nodes have signed, and that have not arrived yet: %s."),
			number_text(s->missing, c->french, number));
	if (s->dashboard && *s->dashboard) {
		say_say(c, _("Its dashboard is at %s"), safe(s->dashboard));
	} else if (!s->dashboard && !s->http_port && s->role == TRAC__ROLE__HUB) {
		say_say(c, "%s", _("Its dashboard is off. To turn it on, run:"));
		fprintf(c->out, "  %sconfig set http 127.0.0.1:7480\n", home_trac_command(c->home, trac));
	}
}

/* In a small network, a workshop also stores the shipments between other members. */
static void say_overdue(struct context *c, const Trac__StatusReply *s)
{
	char number[NUMBER_TEXT];
	const bool is_own = s->role == TRAC__ROLE__WORKSHOP && s->has_own_limbo;
	const uint64_t count = is_own ? s->own_limbo : s->limbo;
	if (count)
		say_say(c, dngettext("trac", "%s shipped device has not arrived. Run trac overdue to "
					     "see which.",
					     "%s shipped devices have not arrived. Run trac "
					       "overdue to see which.", count),
			number_text(count, c->french, number));
}

static void say_totals(struct context *c, const Trac__StatusReply *s)
{
	char number[NUMBER_TEXT];
	if (s->awaiting_total)
		say_say(c,
			dngettext("trac",
				  "%s hand-over waits for a total, so hubs do not "
				  "count its household yet. See trac help indicators send.",
				  "%s hand-overs wait for a total, so hubs do not "
				  "count their households yet. See trac help indicators send.",
				  s->awaiting_total),
			number_text(s->awaiting_total, c->french, number));
}

static uint64_t sql_behind(const Trac__StatusReply *s, const struct sql_state *sql)
{
	return s->entries > sql->sent ? s->entries - sql->sent : 0;
}

/* What needs a person, whether the node works, and whether all is sent: a few lines. */
static void status_say(struct context *c, const Trac__StatusReply *s,
		       const struct doctor_line *line, unsigned lines)
{
	char number[NUMBER_TEXT];
	unsigned needs = need_checks(c, line, lines);
	char time[TIME_TEXT];
	struct sql_state sql;
	needs += s->has_recount_left ? 0 : need_wipes(c, s);
	needs += need_devices(c, s);
	needs += need_review(c) + need_inbox(c);
	const unsigned noted = need_dialogue(c) + need_pages(c);
	needs += noted;
	if (needs)
		fputc('\n', c->out);
	const unsigned nodes = s->nodes;
	if (status_is_standalone(s))
		say_say(c, _("%s is running standalone: it belongs to no network."),
			   safe(s->member));
	else if (nodes)
		say_say(c, dngettext("trac", "%s is running and connected to %u other node.",
				     "%s is running and connected to %u other nodes.", nodes),
		    safe(s->member), nodes);
	else
		say_say(c, _("%s is running, but is not connected to any other node. Run trac "
			     "peers to see why."),
			safe(s->member));
	if (s->has_recount_left)
		say_say(c, _("It is recounting its devices (entries left: about %s). The alarms, the "
			     "stock and the indicators are unknown until it has finished."),
			number_text(s->recount_left, c->french, number));
	if (s->role != TRAC__ROLE__WORKSHOP)
		say_server(c, s);
	say_sent(c, s, noted);
	if (sql_state_read(c->home, &sql) && sql.since_ms) {
		const uint64_t behind = sql_behind(s, &sql);
		if (behind && *sql.why.text)
			say_say(c, _("Events that wait to be copied to PostgreSQL: %s."),
				number_text(behind, c->french, number));
		else if (behind)
			say_say(c, dngettext("trac",
				"%s event is waiting to be copied to PostgreSQL. PostgreSQL last "
				"received events on %s.",
					     "%s events are waiting to be copied to PostgreSQL. "
					     "PostgreSQL last received events on %s.", behind),
				number_text(behind, c->french, number),
				zone_time(sql.since_ms, c->french, time));
		else if (!*sql.why.text)
			say_say(c, "%s", _("PostgreSQL has all events."));
	}
	say_overdue(c, s);
	say_totals(c, s);
	if (status_is_restored(s) && s->role != TRAC__ROLE__AUTHORITY)
		say_say(c, "%s", _("This node was restored and has no member log yet. It will "
				   "fetch that log from the next member that connects."));
	else if (status_is_hubless(s))
		say_say(c, _("No hub has been reached since %s. Run trac peers to see why."),
			zone_time(s->no_hub_ms, c->french, time));
	else if (!needs && !s->has_recount_left)
		say_say(c, "%s", _("Nothing needs your attention."));
}

/* --- addresses, keys, links and sizes of logs --- */

static void print_count(struct context *c, const char *label, uint64_t n)
{
	char number[NUMBER_TEXT];
	fprintf(c->out, "%s%s\n", label, number_text(n, c->french, number));
}

static void print_dial(struct context *c, const Trac__Dial *d)
{
	char where[2 * ADDRESS_MAX], text[2 * SAID_ROOM], why[SAID_ROOM], time[TIME_TEXT];
	const int64_t at_ms = d->linked ? d->since_ms : d->tried_ms;
	const char *when = at_ms ? zone_time(at_ms, c->french, time) : "";
	snprintf(where, sizeof where, d->member ? "%s (%s)" : "%s",
		 dial_address(d) ? safe(d->address) : _("(incoming)"), safe(d->member));
	if (d->linked)
		snprintf(text, sizeof text, _("%s since %s"), where, when);
	else if (at_ms)
		snprintf(text, sizeof text, _("%s, last attempt %s: %s"),
					    where, when, said(d->why, why));
	else
		snprintf(text, sizeof text, _("%s: %s"), where, said(d->why, why));
	said_print(c->out, d->linked ? _("  connected      ") : _("  not connected  "), text);
}

/* Addresses, keys, links, sizes of logs: for who looks after the node. */
static void status_detail(struct context *c, const Trac__StatusReply *s)
{
	char since[TIME_TEXT], size[NUMBER_TEXT];
	const char *role = word_label(&trac__role__descriptor, (int)s->role, c->french);
	fputc('\n', c->out);
	fprintf(c->out, _("member           %s (%s) of %s\n"), safe(s->member), role ? role : "?",
		safe(s->network));
	said_print(c->out, _("admitted         "), s->revoked
		   ? _("no, because the authority has revoked this node. Its new events reach no "
		       "other node. Contact the authority")
		   : s->admitted ? _("yes")
		   : _("not yet. To be admitted, send the authority the output of trac member "
		       "request"));
	fprintf(c->out, _("running since    %s, version %s\n"),
		zone_time(s->started_ms, c->french, since),
		safe(s->version));
	fprintf(c->out, _("listens on       %s\n"), s->listen && *s->listen ? safe(s->listen)
		: _("no address: outgoing connections only"));
	fprintf(c->out, _("link key         %s\n"), safe(s->link_key));
	if (s->http_port)
		fprintf(c->out, _("HTTP port        %u\n"), (unsigned)s->http_port);
	print_count(c, _("local entries    "), s->own_size);
	print_count(c, _("  published      "), s->published_size);
	if (status_unpublished(s))
		print_count(c, _("  to publish     "), status_unpublished(s));
	if (s->has_last_event_ms)
		fprintf(c->out, "%s%s\n", _("  last event     "),
			zone_time(s->last_event_ms, c->french, since));
	if (s->recovery && s->recovery->quarantine)
		fprintf(c->out, _("  in quarantine  %s events are waiting to be published: see "
				  "trac recover\n"),
			number_text(s->recovery->waiting, c->french, size));
	print_count(c, _("entries held     "), s->entries);
	print_count(c, _("  not held yet   "), s->missing);
	if (s->index_tail)
		print_count(c, _("  to be indexed  "), s->index_tail);
	print_count(c, _("logs             "), s->logs);
	if (s->few_hubs)
		fprintf(c->out, _("  too few hubs   %s (logs not cosigned by enough hubs; the "
				  "setting witness_policy requires %u)\n"),
			number_text(s->few_hubs, c->french, size), (unsigned)s->witness_policy);
	print_count(c, _("connections      "), s->links);
	for (size_t i = 0; i < s->n_dial; i++)
		print_dial(c, s->dial[i]);
	print_count(c, _("member log       "), s->members_size);
	fprintf(c->out, _("database         %s\n"), size_text(s->store_bytes, c->french, size));
	if (s->net_restarts)
		print_count(c, _("tracd-net exits  "), s->net_restarts);
	if (s->limbo)
		print_count(c, _("not arrived      "), s->limbo);
}

/* --- alerts for a program: those that are new or over; what was told is kept in the home --- */

#define HOUR_MS INT64_C(3600000)
/* More than there are alerts at once. */
#define TOLD_MAX 64
#define TOLD_BYTES_MAX 65536

/* One cause. It stays for an hour after it was told, so that what comes and goes is told once. */
struct told {
	uint64_t topic;
	int64_t at_ms;                 /* 0: not told yet */
	bool is_over, is_now, is_new;
	char text[2 * SAID_ROOM];
};

struct telling {
	unsigned count;
	struct told at[TOLD_MAX];
};

static void told_read(const char *path, struct telling *t)
{
	struct buffer b;
	struct fault ignored;
	const json_t *one;
	size_t i;
	buffer_init(&b, TOLD_BYTES_MAX);
	json_t *all = access(path, R_OK) == 0 && file_read(path, &b, &ignored) == 0
		? json_loadb((const char *)b.data, b.used, 0, NULL) : NULL;
	json_array_foreach(all, i, one) {
		const char *text = json_string_value(json_object_get(one, "text"));
		if (t->count == TOLD_MAX || !text)
			continue;
		struct told *to = &t->at[t->count++];
		to->topic = strtoull(json_string_value(json_object_get(one, "topic")) ?
				     json_string_value(json_object_get(one,
								       "topic")) : "0", NULL, 16);
		to->at_ms = json_integer_value(json_object_get(one, "at_ms"));
		to->is_over = json_is_true(json_object_get(one, "over"));
		snprintf(to->text, sizeof to->text, "%s", text);
	}
	json_decref(all);
	buffer_clear(&b);
}

static int told_write(const char *path, const struct telling *t, struct fault *f)
{
	json_t *all = json_array();
	struct owner was;
	for (unsigned i = 0; i < t->count; i++) {
		char topic[20];
		snprintf(topic, sizeof topic, "%" PRIx64, t->at[i].topic);
		json_array_append_new(all, json_pack("{s:s, s:I, s:b, s:s}", "topic", topic,
						     "at_ms", (json_int_t)t->at[i].at_ms, "over",
						     (int)t->at[i].is_over, "text", t->at[i].text));
	}
	char *text = json_dumps(all, JSON_INDENT(1));
	json_decref(all);
	if (!text)
		return json_refuse(f);
	owner_enter(&was, path);
	int rc = file_write(path, (struct span){ (uint8_t *)text, strlen(text) }, 0640,
			    FILE_REPLACE, f);
	owner_leave(&was);
	free(text);
	return rc;
}

static void told_see(struct telling *t, uint64_t topic, const char *text)
{
	unsigned i = 0;
	while (i < t->count && t->at[i].topic != topic)
		i++;
	if (i == TOLD_MAX)
		return;
	if (i == t->count)
		t->at[t->count++] = (struct told){ .topic = topic, .is_new = true };
	/* Each further alarm is news, although the first has not ended. */
	if (topic == TOPIC_ALARMS && strcmp(t->at[i].text, text) != 0)
		t->at[i].at_ms = 0;
	t->at[i].is_now = true;
	snprintf(t->at[i].text, sizeof t->at[i].text, "%s", text);
}

static void see_alarms(struct telling *t, const Trac__StatusReply *s)
{
	char text[SAID_ROOM];
	if (!s || !s->own_alarms)
		return;
	snprintf(text, sizeof text,
		 dngettext("trac", "%llu alarm: a device that this workshop handled left without "
				   "a recorded wipe. Run trac alarms",
				   "%llu alarms: devices that this workshop handled left without "
				   "a recorded wipe. Run trac alarms",
					      s->own_alarms), (unsigned long long)s->own_alarms);
	told_see(t, TOPIC_ALARMS, text);
}

static int program_run(const char *program, const char *what, const char *text, struct fault *f)
{
	int status = 0;
	fflush(NULL);
	const pid_t pid = fork();
	if (pid == 0) {
		execl(program, program, what, text, (char *)NULL);
		_exit(127);
	}
	while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR)
		;
	if (pid > 0 && WIFEXITED(status) && WEXITSTATUS(status) == 0)
		return 0;
	return fault_set(f, FAULT_IO, "the alert program %s failed to send \"%s\", and will be "
				      "retried. Check that it exists, that the user %s may run it, "
				      "and that it exits with 0",
				      program, quote_text(text).text, SERVICE_USER);
}

/* Tells what is over, or is still there when it is looked at again: a restart wakes nobody. What
 * fails is told the next time. */
static int tell_one(const char *program, struct told *one, int64_t now_ms, struct fault *f)
{
	if (one->is_new)
		return 0;
	if (one->is_now && (!one->at_ms || (one->is_over && now_ms - one->at_ms > HOUR_MS))) {
		if (program_run(program, "alert", one->text, f) < 0)
			return -1;
		one->at_ms = now_ms;
		one->is_over = false;
	}
	if (!one->is_now && one->at_ms && !one->is_over) {
		if (program_run(program, "end", one->text, f) < 0)
			return -1;
		one->is_over = true;
	}
	return 0;
}

/* Without its disk a home has no settings: a link beside the fence then names the program, until
 * that was told. */
static int tell_gone(const char *home, const char *link, struct fault *f)
{
	char program[PROGRAM_MAX + 1] = "", text[FAULT_TEXT_MAX];
	struct fault gone;
	if (home_check_gone(home, &gone) == 0)
		return -1;
	if (readlink(link, program, PROGRAM_MAX) <= 0)
		return 0;
	return program_run(program, "alert", lang_fault(&gone, text), f) < 0 ? -1 : unlink(link);
}

/* Runs the program with "alert" or "end" and the sentence, once for each cause within an hour. What
 * was told is kept in the home, and whether the program fails, for tracd to say so. */
static int alerts_tell(struct context *c, const struct doctor_line *line, unsigned lines,
		       const Trac__StatusReply *s, struct fault *f)
{
	struct telling *t = calloc(1, sizeof *t);
	struct settings set;
	char path[PATH_MAX], failed[PATH_MAX], fence[PATH_MAX], link[PATH_MAX];
	char text[2 * SAID_ROOM];
	const int64_t now = clock_now_ms();
	int rc = home_path(c->home, "told-alerts.json", path)
				 && home_path(c->home, PROGRAM_FAILED, failed)
			 ? settings_read(&set, c->home, f)
			 : fault_set(f, FAULT_IO, "%s: %s", c->home, strerror(ENAMETOOLONG));
	home_fence(c->home, fence);
	const bool has_link = home_path(fence, ".alert_program", link);
	if (rc < 0 && has_link)
		rc = tell_gone(c->home, link, f);
	else
		unlink(link);
	if (rc < 0 || !*set.alert_program) {
		free(t);
		return rc;
	}
	told_read(path, t);
	/* nobody knows whether what tracd has said is over */
	for (unsigned i = 0; i < t->count; i++) {
		if (!s || (s->has_recount_left && t->at[i].topic == TOPIC_ALARMS))
			t->at[i].is_now = !t->at[i].is_over;
	}
	for (unsigned i = 0; i < lines; i++) {
		if (!line[i].code || line[i].topic == TOPIC_PROGRAM)
			continue;
		snprintf(text, sizeof text, *line[i].todo ? "%s -> %s" : "%s", line[i].says, line[i].todo);
		told_see(t, line[i].topic, text);
	}
	see_alarms(t, s);
	struct fault why;
	if (access(set.alert_program, X_OK) < 0)
		rc = fault_set(f, FAULT_IO, "%s cannot be run: %s", set.alert_program, strerror(errno));
	unsigned kept = 0;
	for (unsigned i = 0; i < t->count; i++) {
		const struct told *one = &t->at[i];
		if (rc == 0)
			rc = tell_one(set.alert_program, &t->at[i], now, f);
		if (one->is_now || (one->at_ms && !(one->is_over && now - one->at_ms > HOUR_MS)))
			t->at[kept++] = *one;
	}
	t->count = kept;
	if (rc < 0)
		home_note_saved(c->home, PROGRAM_FAILED, set.alert_program);
	else
		unlink(failed);
	if (symlink(set.alert_program, link) < 0 && rc == 0)
		rc = fault_set(f, FAULT_IO, "%s cannot be created: %s", link, strerror(errno));
	if (told_write(path, t, &why) < 0 && rc == 0)
		rc = fault_take(f, why.code, why.text, why.parts);
	free(t);
	return rc;
}

/* --- the verb --- */

static json_t *forks_json(const Trac__StatusReply *s)
{
	json_t *fork = json_array();
	for (size_t i = 0; i < s->n_fork; i++)
		json_array_append_new(fork, json_pack("{s:o, s:I, s:I, s:I, s:I, s:o, s:b}", "log",
						      json_text(s->fork[i]->origin), "small",
						      (json_int_t)s->fork[i]->small, "large",
						      (json_int_t)s->fork[i]->large, "common",
						      (json_int_t)s->fork[i]->common, "held",
						      (json_int_t)s->fork[i]->held, "shown_by",
						      json_text(s->fork[i]->from), "settled",
						      (int)s->fork[i]->settled));
	return fork;
}

/* Problems of this node, and since when they exist. */
static json_t *trouble_json(const Trac__StatusReply *s)
{
	json_t *alert = json_array(), *since = json_array();
	for (size_t i = 0; i < s->n_alert; i++) {
		json_array_append_new(alert, json_string(s->alert[i]));
		json_array_append_new(since, i < s->n_alert_ms ? json_time(s->alert_ms[i], 0)
				      : json_null());
	}
	return json_pack(
		"{s:i, s:o, s:o, s:o, s:s, s:I, s:o, s:o, s:o, s:b, s:I, s:o, s:o, s:o, s:o}",
		"nodes", (int)s->nodes, "no_hub_since",
		s->has_no_hub_ms ? json_time(s->no_hub_ms, 0) : json_null(), "delivered_known",
		s->has_delivered_said_ms ? json_time(s->delivered_said_ms, 0) : json_null(),
		"at_two_hubs_known",
		s->has_two_hubs_said_ms ? json_time(s->two_hubs_said_ms, 0) : json_null(), "scope",
		s->own_scope ? "own" : "all", "at_two_hubs", (json_int_t)s->at_two_hubs,
		"two_hubs_until", s->has_two_hubs_ms ? json_time(s->two_hubs_ms, 0) : json_null(),
		"alerts", alert, "alerts_since", since, "revoked", (int)s->revoked, "unpublished",
		(json_int_t)status_unpublished(s), "delivered",
		s->has_delivered ? json_integer((json_int_t)s->delivered) : json_null(),
		"last_event", s->has_last_event_ms ? json_time(s->last_event_ms, 0) : json_null(),
		"clock_ahead_ms",
		s->has_clock_ahead_ms ? json_integer(s->clock_ahead_ms) : json_null(), "dials",
		dials_json(s->dial, s->n_dial));
}

/* How far the database of the setting sql is behind. */
static json_t *sql_json(const char *home, const Trac__StatusReply *s)
{
	struct sql_state sql;
	if (!sql_state_read(home, &sql))
		return json_null();
	return json_pack("{s:I, s:o, s:o}", "behind",
			 (json_int_t)(s->entries > sql.sent ? s->entries - sql.sent : 0), "since",
			 sql.since_ms ? json_time(sql.since_ms, 0) : json_null(), "why",
			 json_text(sql.why.text));
}

static int print_json(struct context *c, const Trac__StatusReply *s, struct fault *f)
{
	json_t *trouble = trouble_json(s), *status = json_pack(
		"{s:o, s:o, s:o, s:o, s:b, s:o, s:I, s:I, s:I, s:I, s:i, s:i, s:I, s:I, s:I, s:i, "
		"s:o, s:i, s:o, s:o, s:o, s:b, s:I, s:i, s:i, s:i, s:o}",
		"network", json_text(s->network), "member", json_text(s->member),
		"role", json_text(word_of(&trac__role__descriptor, (int)s->role, false)),
		"version", json_text(s->version),
		"admitted", (int)s->admitted, "started", json_time(s->started_ms, 0),
		"own_size", (json_int_t)s->own_size,
		"published_size", (json_int_t)s->published_size,
		"entries", (json_int_t)s->entries, "missing", (json_int_t)s->missing,
		"logs", (int)s->logs, "links", (int)s->links,
		"members_size", (json_int_t)s->members_size,
		"store_bytes", (json_int_t)s->store_bytes,
		"index_tail", (json_int_t)s->index_tail, "net_restarts", (int)s->net_restarts,
		"listen", json_text(s->listen), "http_port", (int)s->http_port,
		"link_key", json_text(s->link_key),
		"alarms", s->has_recount_left ? json_null() : json_integer((json_int_t)s->alarms),
		"limbo", s->has_recount_left ? json_null() : json_integer((json_int_t)s->limbo),
		"quarantine", s->recovery ? (int)s->recovery->quarantine : 0,
		"waiting", (json_int_t)(s->recovery ? s->recovery->waiting : 0),
		"epoch", (int)(s->recovery ? s->recovery->epoch : 1),
		"witness_policy", (int)s->witness_policy, "few_hubs", (int)s->few_hubs, "forks",
		forks_json(s));
	json_object_set_new(trouble, "awaiting_total", json_integer((json_int_t)s->awaiting_total));
	json_object_set_new(trouble, "standalone", json_boolean(status_is_standalone(s)));
	json_object_set_new(trouble, "own_alarms", !s->has_own_alarms ? json_null()
			    : json_integer((json_int_t)s->own_alarms));
	json_object_set_new(trouble, "own_disputes", !s->has_own_disputes ? json_null()
			    : json_integer((json_int_t)s->own_disputes));
	json_t *large = json_array();
	for (size_t i = 0; i < s->n_large; i++)
		json_array_append_new(large, json_pack("{s:o, s:o}", "device",
						       json_text(s->large[i]->device), "author",
						       json_text(s->large[i]->author)));
	json_object_set_new(trouble, "large_devices", large);
	json_object_set_new(trouble, "catching_up", !s->has_catching_up ? json_null()
			    : json_boolean(s->catching_up));
	json_object_set_new(trouble, "recounting", json_boolean(s->has_recount_left));
	json_object_set_new(trouble, "dashboard",
			    s->dashboard && *s->dashboard ? json_text(s->dashboard) : json_null());
	json_object_set_new(trouble, "sql", sql_json(c->home, s));
	if (json_object_update(status, trouble) < 0) {
		json_decref(status);
		status = NULL;
	}
	json_decref(trouble);
	return json_print(c->out, status, f);
}

/* tracd evaluates new events when it is idle, or when a question needs them. A person must not read
 * that all is well before that, so the status is asked again after such a question. */
static Trac__Reply *ask_status(struct context *c, struct fault *f)
{
	Trac__Reply *r = client_ask_plain(c->home, TRAC__REQUEST__BODY_STATUS,
					  TRAC__REPLY__BODY_STATUS, f);
	Trac__IndicatorRequest question = TRAC__INDICATOR_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct client client;
	struct fault ignored;
	if (!r || !r->status->catching_up || c->json)
		return r;
	unpack_free(r);
	question.figure = (char *[]){ "I30t" };
	question.n_figure = 1;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = &question;
	if (client_open(&client, c->home, &ignored) == 0) {
		client.never_waits = true;
		unpack_free(client_ask(&client, &request, &ignored));
		client_close(&client);
	}
	return client_ask_plain(c->home, TRAC__REQUEST__BODY_STATUS, TRAC__REPLY__BODY_STATUS, f);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	Trac__Reply *r = ask_status(c, f);
	const Trac__StatusReply *s = r ? r->status : NULL;
	struct doctor_line line[DOCTOR_LINES_MAX];
	const bool tells = given(a, "tell") != NULL, detail = given(a, "detail") != NULL;
	unsigned lines = 0;
	if (tells || (s && !c->json))
		lines = doctor_check(c->home, c->french, s, f, line);
	if (tells) {
		client_begin_operation(); /* A lost request is an alert here, not a failure. */
		const int told = alerts_tell(c, line, lines, s, f);
		unpack_free(r);
		return told;
	}
	if (!r)
		return -1;
	const int rc = c->json ? print_json(c, s, f) : 0;
	if (!c->json)
		status_say(c, s, line, lines);
	if (!c->json && detail)
		status_detail(c, s);
	else if (!c->json && !c->quiet)
		said_more(c->out, _("For connections, addresses and logs, run: trac status "
				    "--detail"));
	unpack_free(r);
	return rc;
}

static const struct option_row option[] = {
	{ "tell", 0, NULL, false, N_("send new alerts to the program named by the setting "
				     "alert_program") },
	{ "detail", 'd', NULL, false, N_("also show connections, addresses, keys, log sizes and "
					 "missing cosignatures") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_status = {
	.name = "status", .operands = "[SERIAL...]", .summary =
		N_("show the state of this node, and anything that needs attention"),
	.manual = N_("Problems come first, marked with !. The following lines show whether this "
		     "node is running\n"
		     "and connected, and whether its events have reached another node.\n"
		     "With serial numbers, the command is the same as trac show.\n\n"
		     "Example:\n"
		     "  trac status --detail"),
	.json = "{\"network\", \"member\", \"role\", \"version\", \"admitted\": bool, \"started\": time,\n"
		" \"own_size\", \"published_size\", \"entries\", \"missing\", \"logs\",\n"
		" \"links\", \"members_size\", \"store_bytes\", \"index_tail\", \"net_restarts\": N, \"listen\",\n"
		" \"http_port\": N, \"link_key\": hex, \"alarms\", \"own_alarms\", \"limbo\": N,\n"
		" \"own_disputes\": N, \"large_devices\": [{\"device\", \"author\"}],\n"
		" \"catching_up\": bool or null, while the index and the indicators are being updated,\n"
		" \"awaiting_total\": N hand-overs whose households hubs do not count yet,\n"
		" \"recounting\": bool; while it is true, the alarms, disputes and limbo are null,\n"
		" \"quarantine\": bool, \"waiting\", \"epoch\", \"witness_policy\", \"few_hubs\": N,\n"
		" \"forks\": [{\"log\", \"small\", \"large\", \"common\", \"held\": N, \"shown_by\",\n"
		"   \"settled\": bool}],\n"
		" \"alerts\": [string], \"alerts_since\": [time], \"revoked\": bool, \"unpublished\": N,\n"
		" \"scope\": \"own\" or \"all\", \"at_two_hubs\": N, \"two_hubs_until\": time or null,\n"
		" \"delivered_known\", \"at_two_hubs_known\": time, or null if current,\n"
		" \"standalone\": bool, \"nodes\": N, \"no_hub_since\": time or null,\n"
		" \"delivered\": N or null, \"last_event\": time or null, \"clock_ahead_ms\": N or null,\n"
		" \"dashboard\": address or null,\n"
		" \"sql\": {\"behind\": N, \"since\": time or null, \"why\"} or null,\n"
		DIALS_JSON "}",
	.option = option, .run = run, .for_devices = "show",
};
