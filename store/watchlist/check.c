/*
 * Checks the watches: those of the devices must equal those of the table, and their number must be
 * right. Whether they are the right ones is only known to the daemon, which has the members. All is
 * read in one transaction, because the tables are small and change together.
 */

#include "store/db/schema.h"
#include "store/watchlist/watchlist.h"

struct watch_sum {
	struct watches of_devices; /* those that have a row */
	uint64_t rows[WATCH_KINDS];
	uint64_t member_rows, member_counts;
	const char *problem;
};

/* One message is enough, because a rebuild recomputes all rows. */
static void bad(struct watch_sum *s, const char *what)
{
	s->problem = s->problem ? s->problem : what;
}

/* A large device keeps the alarms of all events that it has met. Some can be those of another
 * device, which may have ended them since. */
static void check_device(struct txn *t, struct span row, struct watch_sum *s)
{
	struct watches own = { 0 };
	struct span unused;
	if (row.size == 0 || !watches_read(&own, row))
		bad(s, FAULT_WORDS("a device's row in a watchlist (a list of devices "
				   "that need attention) is damaged"));
	for (unsigned i = 0; i < own.count; i++) {
		const struct span key = { own.key[i], WATCH_KEY_SIZE };
		if (txn_get(t, TABLE_WATCH, key, &unused))
			watches_read(&s->of_devices, key);
		else if (key.data[0] == WATCH_LARGE || !watches_have(&own, WATCH_LARGE))
			bad(s, FAULT_WORDS("a device is missing from a watchlist (a list of "
					   "devices that need attention)"));
	}
	watches_clear(&own);
}

static void check_devices(struct txn *t, struct watch_sum *s)
{
	static const uint8_t prefix = ROW_WATCHES;
	struct span key, value;
	struct walk w;
	walk_begin(&w, t, TABLE_DEVICES, (struct span){ &prefix, 1 });
	while (walk_next(&w, &key, &value))
		check_device(t, value, s);
	walk_end(&w);
	watches_sort(&s->of_devices);
}

/* Checks that the event of each row is held. */
static void check_rows(struct txn *t, struct watch_sum *s)
{
	struct watch_seed seed;
	enum watch_kind kind;
	struct span key, value;
	struct walk w;
	walk_begin(&w, t, TABLE_WATCH, (struct span){ NULL, 0 });
	while (walk_next(&w, &key, &value)) {
		if (key.size == 2 && key.data[0] == 0)
			continue;
		if (key.size == WATCH_MEMBER_COUNT_SIZE && key.data[0] == 0 && value.size == 8)
			s->member_counts += get_u64(value.data);
		else if (key.size == WATCH_KEY_SIZE && key.data[0] == WATCH_MEMBER)
			s->member_rows++;
		else if (value.size > 0 || !watch_read(key, &kind, &seed) ||
		    seed.at.index >= log_size(t, seed.at.log))
			bad(s, FAULT_WORDS("a watchlist (a list of devices that need attention) "
					      "refers to an event that is not in the database"));
		else
			s->rows[kind]++;
	}
	walk_end(&w);
}

const char *watchlist_check(struct txn *t)
{
	struct watch_sum s = { 0 };
	uint64_t rows = 0;
	check_devices(t, &s);
	check_rows(t, &s);
	for (int k = 1; k < WATCH_KINDS; k++) {
		rows += s.rows[k];
		if (s.rows[k] != watch_count(t, (enum watch_kind)k, ""))
			bad(&s, FAULT_WORDS("the stored count of a watchlist (a list of devices "
					       "that need attention) does not match its rows"));
	}
	if (s.member_rows != s.member_counts)
		bad(&s, FAULT_WORDS("the stored count of a watchlist (a list of devices that "
				       "need attention) does not match its rows"));
	if (s.of_devices.count != rows + s.member_rows)
		bad(&s, FAULT_WORDS("a watchlist (a list of devices that need attention) refers "
				       "to an unknown device"));
	watches_clear(&s.of_devices);
	return s.problem;
}
