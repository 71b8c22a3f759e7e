/*
 * A year of the country, seeded: the logs of all workshops, signed, in the store of a node that
 * carries them to a hub.
 *
 *	year seed NETWORK HOME MEMBERS EVENTS    writes them; MEMBERS holds the homes w1 to w397
 *	     [LINK_KEY]                          households are only in reports to this hub
 *	year truth EVENTS                        prints what the figures of the year must be:
 *	                                         figure, month, département, number
 *
 * The year is 2025. With --years N before the command, the events are spread over N years instead,
 * of which the last is 2026.
 */
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "proto/note/checkpoint.h"
#include "store/db/progress.h"
#include "store/files/keyfile.h"
#include "store/log/heads.h"
#include "tests/bench/measure.h"
#include "tests/bench/reports.h"

#define SEED 2025
#define PATH_ROOM 4096
#define YEARS_MAX 10
#define MONTHS (12 * YEARS_MAX)
/* 30 September 2026. Lives that begin by then end in the same year. */
#define LAST_DAY 20726
/* Lives that begin in 2025 end until March 2026. */
static struct country year = { .first_day = 20089, .days = 365 };
static unsigned first_year = 2025;

static void set_years(uint64_t years)
{
	if (years < 1 || years > YEARS_MAX)
		die("--years must be between 1 and %d", YEARS_MAX);
	first_year = 2027 - (unsigned)years;
	struct tm first = { .tm_year = (int)first_year - 1900, .tm_mday = 1 };
	year.first_day = (unsigned)(timegm(&first) / 86400);
	year.days = LAST_DAY + 1 - year.first_day;
}

/* --- seed --- */

static void sign(const struct seeding *s, struct txn *t, unsigned workshop, const char *members)
{
	struct checkpoint c = { .size = 0 };
	struct frontier at;
	struct buffer note;
	uint8_t key[KEY_SEED_SIZE];
	char path[PATH_ROOM];
	struct fault f = { 0 };

	seeding_origin(s, workshop, c.origin);
	const uint32_t log = log_find(t, c.origin);
	if (!log || !log_frontier(t, log, &at))
		return;                        /* this one has recorded nothing */
	c.size = at.size;
	frontier_root(&at, &c.root);
	snprintf(path, sizeof path, "%s/w%u/keys/sign.key", members, workshop + 1);
	if (keyfile_read(path, key, &f) < 0)
		die("%s", f.text);
	struct signer *signer = signer_create(c.origin, KEY_ED25519, key, &f);
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	if (!signer || checkpoint_sign(&c, signer, &note, &f) < 0 ||
	    head_take(t, log, &c, (struct span){ note.data, note.used }, &f) < 0)
		die("%s", f.text);
	buffer_clear(&note);
	signer_destroy(signer);
	/* the node only carries: it is told that it has indexed and counted these */
	progress_put(t, PROGRESS_INDEXED, log, c.size);
	progress_put(t, PROGRESS_FOLDED, log, c.size);
}

static void seed(const char *network, const char *home, const char *members, uint64_t events,
		 const char *hub)
{
	uint8_t hub_key[LINK_KEY_SIZE];
	struct fault f = { 0 };
	char dir[PATH_ROOM];

	snprintf(dir, sizeof dir, "%s/store", home);
	const struct seeding s = {
		.country = &year, .seed = SEED, .network = network,
		.store = store_open(dir, STORE_WRITE, &f),
	};
	if (!s.store)
		die("%s", f.text);
	if (hub && sodium_hex2bin(hub_key, sizeof hub_key, hub, strlen(hub), NULL, NULL, NULL) < 0)
		die("%s is not a link key", hub);
	year.keeps_households = hub != NULL;
	seeding_run(&s, events);
	if (hub)
		reports_seed(&s, events, hub_key);
	struct txn *t = txn_begin(s.store, true, &f);
	for (unsigned w = 0; t && w < WORKSHOPS; w++)
		sign(&s, t, w, members);
	if (!t || txn_commit(t, &f) < 0)
		die("%s", f.text);
	store_close(s.store);
}

/* --- truth --- */

enum { COLLECTED, REFURBISHED, SOLIDARITY, AVAILABLE, FIGURES };

static unsigned month_of(unsigned day)
{
	const time_t at = (time_t)day * 86400;
	struct tm date;

	gmtime_r(&at, &date);
	return ((unsigned)date.tm_year + 1900 - first_year) * 12 + (unsigned)date.tm_mon;
}

static void truth(uint64_t events)
{
	static const char *const name[FIGURES] = { "I01", "I02", "I03", "I03t" };
	static unsigned long long count[FIGURES][MONTHS][WORKSHOPS];
	const uint64_t devices = events / EVENTS_PER_DEVICE;
	struct course course;

	for (uint64_t device = 0; device < devices; device++) {
		course_of(&year, device, &course);
		count[COLLECTED][month_of(course.day[0])][course.workshop]++;
		if (!course.reused)
			continue;
		const unsigned end = month_of(course.day[9]);
		count[REFURBISHED][month_of(course.day[7])][course.workshop]++;
		count[AVAILABLE][end][course.workshop]++;
		count[SOLIDARITY][end][course.workshop] += course.solidarity;
	}
	for (unsigned g = 0; g < FIGURES; g++) {
		for (unsigned month = 0; month < MONTHS; month++) {
			for (unsigned w = 0; w < WORKSHOPS; w++) {
				if (count[g][month][w])
					printf("%s,%u-%02u,%s,%llu\n", name[g],
					       first_year + month / 12, month % 12 + 1,
					       workshop_department(w), count[g][month][w]);
			}
		}
	}
}

int main(int argc, char **argv)
{
	if (argc > 3 && !strcmp(argv[1], "--years")) {
		set_years(number_of(argv[2]));
		argc -= 2;
		argv += 2;
	}
	if ((argc == 6 || argc == 7) && !strcmp(argv[1], "seed"))
		seed(argv[2], argv[3], argv[4], number_of(argv[5]), argv[6]);
	else if (argc == 3 && !strcmp(argv[1], "truth"))
		truth(number_of(argv[2]));
	else
		die("usage: year [--years N] seed NETWORK HOME MEMBERS EVENTS [LINK_KEY]\n"
		    "       year [--years N] truth EVENTS");
	return 0;
}
