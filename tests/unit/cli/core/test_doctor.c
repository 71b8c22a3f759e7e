/* Tests of the judgements of trac doctor, from facts alone. */
#include "cli/core/node/doctor.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/calendar/civil.h"
#include "proto/wire/member.pb-c.h"
#include "proto/wire/topic.h"

#define NOW_MS INT64_C(1797000000000)

static Trac__StatusReply status;
static struct doctor_facts facts;
static struct doctor_line line[DOCTOR_LINES_MAX];

/* What tracd finds wrong. */
static char *raised[2];
static uint64_t topic[2];

static void raise_alert(uint64_t about, const char *text)
{
	raised[status.n_alert] = (char *)text;
	topic[status.n_alert++] = about;
	status.n_alert_topic = status.n_alert;
	status.alert = raised;
	status.alert_topic = topic;
}

/* Sets up a node without problems. */
static int make_well(void **state)
{
	(void)state;
	status = (Trac__StatusReply)TRAC__STATUS_REPLY__INIT;
	status.network = (char *)"fne.example";
	status.member = (char *)"alpha";
	status.role = TRAC__ROLE__WORKSHOP;
	status.version = (char *)TRAC_VERSION;
	status.admitted = true;
	status.links = status.nodes = 2;
	status.witness_policy = 1;
	status.store_bytes = 1 << 30;
	status.has_clock_ahead_ms = true;
	facts = (struct doctor_facts){
		.home = "/srv/node", .now_ms = NOW_MS, .state = HOME_GOOD, .sudo = "sudo ",
		.start = "start it", .trac = "trac ", .status = &status,
		.settings = SEEN_GOOD, .owner = SEEN_GOOD, .fence = "/srv/node.fence",
		.disk_free = UINT64_C(100) << 30, .disk_size = UINT64_C(200) << 30,
		.made_ms = NOW_MS - 100 * DAY_MS,
		.backup = { .at_ms = NOW_MS - DAY_MS, .folder = "/mnt" },
		.copy = { .at_ms = NOW_MS - 9 * DAY_MS, .folder = "/usb" },
	};
	return 0;
}

/* Checks that this line has the given code, and that all others are good or not checked. */
static void only(const char *name, enum fault_code code, const char *says, const char *todo)
{
	const unsigned count = doctor_judge(&facts, line);
	bool met = false;
	for (unsigned i = 0; i < count; i++) {
		if (strcmp(line[i].name, name)) {
			if (line[i].code)
				fail_msg("%s: %s", line[i].name, line[i].says);
			continue;
		}
		met = true;
		assert_int_equal(line[i].code, code);
		if (!strstr(line[i].says, says) || !strstr(line[i].todo, todo))
			fail_msg("%s: %s -> %s", name, line[i].says, line[i].todo);
	}
	assert_true(met);
}

static void test_well(void **state)
{
	(void)state;
	only("service", FAULT_NONE, "tracd has been running since", "");
	only("disk", FAULT_NONE, "enough for 27 years", "");
	status.links = 0;
	status.role = TRAC__ROLE__AUTHORITY;
	only("links", FAULT_NONE, "no other node has connected yet", "");
}

static void test_home(void **state)
{
	(void)state;
	fault_set(&facts.entry, FAULT_REFUSED, "adduser");
	facts.state = HOME_CLOSED;
	assert_int_equal(doctor_judge(&facts, line), 1);
	only("home", FAULT_REFUSED, "/srv/node", "adduser");
	facts.state = HOME_ABSENT;
	only("home", FAULT_CONFIG, "no node in /srv/node", "trac init");
	/* who makes another one there loses the first */
	fault_set(&facts.gone, FAULT_CONFIG, "is its disk mounted?");
	only("home", FAULT_CONFIG, "is missing", "is its disk mounted?");
}

static void test_service(void **state)
{
	(void)state;
	facts.status = NULL;
	only("service", FAULT_UNAVAILABLE, "is not running", "start it");
	facts.status = &status;
	facts.has_unit = true;
	only("service", FAULT_CONFIG, "will not start", "sudo systemctl enable tracd");
	facts.enabled = true;
	status.version = (char *)"0.0.9";
	only("version", FAULT_PROTOCOL, "0.0.9", "sudo systemctl restart tracd");
}

static void test_member(void **state)
{
	(void)state;
	only("member", FAULT_NONE, "alpha is a member", "");
	status.admitted = false;
	raise_alert(TOPIC_STANDING, "this node is not a member yet");
	only("member", FAULT_REFUSED, "not a member yet", "trac member request");
	status.revoked = true;
	only("member", FAULT_REFUSED, "", "fne.example");
}

/* Without a link a person reads why, and nobody is called. */
static void test_links(void **state)
{
	Trac__Dial dial = TRAC__DIAL__INIT, *list = &dial;
	(void)state;
	only("links", FAULT_NONE, "2", "");
	status.links = 0;
	dial.address = (char *)"tcp://hub.example:7700";
	dial.why = (char *)"its key is another one";
	status.dial = &list;
	status.n_dial = 1;
	only("links", FAULT_NONE, "not connected", "hub.example:7700: its key is another one");
	status.members_size = 9;
	raise_alert(TOPIC_HUBS, "not reached for a week or longer: est");
	only("links", FAULT_UNAVAILABLE, "longer: est", "trac peers to see why");
	/* the list of members has not come back yet */
	status.members_size = 0;
	only("links", FAULT_UNAVAILABLE, "longer: est", "trac join LINE");
}

static void test_clock(void **state)
{
	(void)state;
	only("clock", FAULT_NONE, "agrees", "");
	raise_alert(TOPIC_CLOCK, "clock: this machine is behind");
	only("clock", FAULT_IO, "behind", "timedatectl");
}

/* An alert of no check has a line of its own, and so has each fork. */
static void test_other_alerts(void **state)
{
	Trac__Fork fork = TRAC__FORK__INIT, *list = &fork;
	(void)state;
	raise_alert(TOPIC_PAST, "something happened");
	only("alerts", FAULT_IO, "something happened", "");
	status.n_alert = 0;
	fork.origin = (char *)"fne.example/est";
	status.fork = &list;
	status.n_fork = 1;
	only("alerts", FAULT_IO, "est has forked", "");
}

static void test_events(void **state)
{
	(void)state;
	status.own_size = 10;
	status.has_delivered = true;
	status.delivered = 4;
	only("events", FAULT_NONE, "no other node has confirmed: 6", "peers");
	status.delivered = 10;
	only("events", FAULT_NONE, "not yet copied to two hubs", "");
	status.at_two_hubs = 3;
	status.two_hubs_ms = INT64_C(1764781200000);
	only("events", FAULT_NONE, "all events recorded here are copied to at least one other", "");
	only("events", FAULT_NONE, "up to 2025-12-03 17:00 are on two hubs", "");
	status.delivered = 4;
	only("events", FAULT_NONE,
	     "6. All events recorded until 2025-12-03 17:00 are also stored on two hubs",
	     "sync");
	status.at_two_hubs = status.delivered = 10;
	only("events", FAULT_NONE, "two hubs hold all events recorded here", "");
	only("events", FAULT_NONE, "latest event was recorded on 2025-12-03", "");
	/* what was said before, and cannot be asked now */
	status.has_two_hubs_said_ms = status.has_delivered_said_ms = true;
	status.two_hubs_said_ms = status.delivered_said_ms = INT64_C(1764867600000);
	only("events", FAULT_NONE, "as of 2025-12-04 17:00, two hubs held all", "");
	status.at_two_hubs = 3;
	only("events", FAULT_NONE, "as of 2025-12-04 17:00, another node held all", "");
	status.delivered = 4;
	only("events", FAULT_NONE, "6. Two hubs last confirmed their copies on 2025-12-04 17:00",
	     "sync");
}

static void test_disk(void **state)
{
	(void)state;
	facts.disk_free = 1 << 30;
	facts.disk_size = UINT64_C(8) << 30;
	only("disk", FAULT_NONE, "enough for 100 days", "");
	raise_alert(TOPIC_ROOM, "disk: 1024 MiB are left: make room");
	only("disk", FAULT_FULL, "make room", "");
}

/* The two newest are clean, and stay beside the new one. */
static void test_backups_with_an_erased_name(void **state)
{
	(void)state;
	facts.old = (struct doctor_old){ "/var/saved", true, 5, 2 };
	facts.old_copy = facts.old;
	only("backup", FAULT_ABSENT, "5 older backups in the directory /var/saved",
	     "run: trac backup /var/saved --keep 3");
	facts.has_unit = facts.enabled = facts.has_timer = true;
	only("backup", FAULT_NONE, "remove them now, run: trac backup /var/saved --keep 3", "");
	facts.old = (struct doctor_old){ "/var/saved", false, 0, 1 };
	facts.old_copy = (struct doctor_old){ "/usb", false, 1, 0 };
	only("copy", FAULT_ABSENT, "1 older backup in the directory /usb",
	     "with a new one, run: trac backup /usb");
}

/* Without its code, or on the disk that is lost, a backup brings no node back. */
static void test_what_a_backup_needs(void **state)
{
	(void)state;
	facts.has_unit = facts.enabled = facts.has_timer = true;
	only("keys", FAULT_NONE, "confirmed", "");
	only("copy", FAULT_NONE, "9", "");
	facts.backup.at_ms = facts.copy.at_ms = 0;
	only("backup", FAULT_NONE, "due tonight", "");
	only("copy", FAULT_NONE, "no backup has been made", "");
	facts.has_timer = false;
	only("backup", FAULT_NONE, "no backup has been made", "enable --now tracd-backup.timer");
	raise_alert(TOPIC_BACKUP, "no backup was made yet");
	only("backup", FAULT_ABSENT, "no backup", "sudo journalctl -u tracd-backup");
	status.n_alert = 0;
	raise_alert(TOPIC_SEALED, "nobody has confirmed");
	only("keys", FAULT_ABSENT, "nobody has confirmed", "trac backup --confirm-code");
	status.n_alert = 0;
	raise_alert(TOPIC_COPY, "all backups lie on the disk of the node");
	only("copy", FAULT_ABSENT, "on the disk of the node", "trac backup DIR");
	strcpy(facts.copy_to, "me@nas:saved");
	only("copy", FAULT_ABSENT, "", "backup --copy to make a backup copy in me@nas:saved");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(test_well, make_well),
		cmocka_unit_test_setup(test_home, make_well),
		cmocka_unit_test_setup(test_service, make_well),
		cmocka_unit_test_setup(test_member, make_well),
		cmocka_unit_test_setup(test_links, make_well),
		cmocka_unit_test_setup(test_clock, make_well),
		cmocka_unit_test_setup(test_events, make_well),
		cmocka_unit_test_setup(test_backups_with_an_erased_name, make_well),
		cmocka_unit_test_setup(test_what_a_backup_needs, make_well),
		cmocka_unit_test_setup(test_disk, make_well),
		cmocka_unit_test_setup(test_other_alerts, make_well),
	};
	return cmocka_run_group_tests_name("doctor", tests, NULL, NULL);
}
