/* Tests that parts and alarms depend only on the set of events, not on their order. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/history/history.h"
#include "tests/unit/stories.h"

#define WIPE "level=purge tool=nwipe technique=block_erase verification=full result=success"
#define FAILED "level=clear tool=nwipe technique=overwrite verification=full result=failure"

static const char *const tales[][2] = {
	{ "received", "origin=external donor_type=state" },
	{ "received", "origin=network" },
	{ "identified", "device_type=laptop medium=DISK000%u:ssd part=ram:RAM0000%u" },
	{ "identified", "device_type=laptop medium.serial=DISK000%u medium.type=ssd "
	  "medium.wwn=5000C500A1B2C3D%u" },
	{ "identified", "device_type=laptop medium=:emmc" },
	{ "identified", "device_type=laptop no_medium=yes" },
	{ "data_erased", "medium=DISK000%u:ssd " WIPE },
	{ "data_erased", "medium.wwn=5000C500A1B2C3D%u medium.type=ssd " WIPE },
	{ "data_erased", "medium=:ssd " WIPE },
	{ "data_erased", "medium=:hdd:2TB " FAILED },
	{ "data_erased", "medium=:ssd:256GB " FAILED },
	{ "identified", "device_type=laptop medium=:ssd,:hdd:2TB,DISK000%u:ssd" },
	{ "medium_removed", "medium=:ssd" },
	{ "medium_removed", "medium=DISK000%u:ssd" },
	{ "medium_destroyed", "medium=DISK000%u:ssd method=shredding result=success" },
	{ "upgraded", "component=disk before_bytes=0 after_bytes=9GB part=used medium=DISK000%u:ssd" },
	{ "repaired", "operation=memory result=success removed=ram:RAM0000%u" },
	{ "transfer_sent", "recipient=w1 nature=possession" },
	{ "made_available", DONATED },
	{ "returned", "reason=donated_back" },
	{ "dismantled", "part=disk medium=DISK000%u:ssd" },
	{ "lost", "nature=loss" },
};

/* Adds random events about a few devices and disks by three authors; some are corrected or name
 * no device. */
static void tell_at_random(struct story *s, unsigned count)
{
	static const char *const author[] = { "w0", "w1", "w2" };
	for (unsigned i = 0; i < count; i++) {
		char pairs[300], format[260];
		const char *const *tale = tales[rand() % (int)(sizeof tales / sizeof *tales)];
		unsigned disk = (unsigned)rand() % 4;
		bool loose = !strncmp(tale[0], "data", 4) && rand() % 2
			     && !strstr(tale[1], "=:");
		if (s->count > 0 && rand() % 12 == 0) {
			story_correct(s, author[rand() % 3], (unsigned)rand() % s->count);
			continue;
		}
		if (loose)
			snprintf(format, sizeof format, "%s", tale[1]);
		else
			snprintf(format, sizeof format, "serial=PF0S000%d maker=LENOVO %s",
				 rand() % 3, tale[1]);
		char *at = pairs;
		for (const char *from = format; *from; from++) {
			if (from[0] == '%' && from[1] == 'u') {
				at += sprintf(at, "%u", disk);
				from++;
			} else {
				*at++ = *from;
			}
		}
		*at = '\0';
		story_tell(s, author[rand() % 3], tale[0], pairs);
	}
}

static unsigned number_of(const struct life_input *i)
{
	return i ? (unsigned)i->index : 999;
}

static void dump(const struct lives *l, const struct parts *p, FILE *out)
{
	for (unsigned i = 0; i < l->count; i++) {
		fprintf(out, "life %u %d %d %s\n", i, l->life[i].state, l->life[i].data,
			l->life[i].holder);
		for (unsigned k = 0; k < l->life[i].line_count; k++)
			fprintf(out, " %u %u %d %s\n", number_of(l->life[i].line[k].input),
				l->life[i].line[k].notes, l->life[i].line[k].state,
				l->life[i].line[k].holder);
	}
	for (unsigned i = 0; i < p->count; i++) {
		const struct part_life *t = &p->part[i];
		fprintf(out, "part %d %s %d %s\n", t->ident.kind, t->ident.value, t->component,
			t->model ? t->model : "");
		for (unsigned k = 0; k < t->stay_count; k++)
			fprintf(out, " %d %u %u %u %d %s\n", t->stay[k].device,
				number_of(t->stay[k].from), number_of(t->stay[k].to),
				number_of(t->stay[k].erased), t->stay[k].data,
				t->stay[k].holder);
	}
	for (unsigned i = 0; i < p->unnamed_count; i++)
		fprintf(out, "unnamed %u %d %u\n", p->unnamed[i].device, p->unnamed[i].data,
			p->unnamed[i].by ? number_of(p->unnamed[i].by->input) : 999);
	for (unsigned i = 0; i < p->alarm_count; i++)
		fprintf(out, "alarm %d %d %u %s %d\n", p->alarm[i].kind, p->alarm[i].device,
			number_of(p->alarm[i].at), p->alarm[i].medium.value, p->alarm[i].healed);
}

static char *dump_of(struct life_input *input, unsigned count)
{
	struct history h = history_of(input, count);
	const struct lives l = h.lives;
	const struct parts p = h.parts;
	char *text = NULL;
	size_t size;
	FILE *f = open_memstream(&text, &size);
	dump(&l, &p, f);
	fclose(f);
	/* the fold and the part histories agree on the data state */
	for (unsigned i = 0; i < p.count; i++) {
		const struct stay *last = &p.part[i].stay[p.part[i].stay_count - 1];
		bool left = last->data == DATA_TO_ERASE || last->data == DATA_FAILED;
		if (last->device >= 0 && left)
			assert_true(l.life[last->device].data == DATA_TO_ERASE
				    || l.life[last->device].data == DATA_FAILED);
	}
	history_clear(&h);
	return text;
}

static void any_order_gives_the_same(void **state)
{
	(void)state;
	for (unsigned seed = 1; seed <= 40; seed++) {
		struct life_input mixed[STORY_MAX];
		srand(seed);
		struct story *s = story_begin();
		tell_at_random(s, 60);
		char *expected = dump_of(s->input, s->count);
		for (unsigned round = 0; round < 4; round++) {
			memcpy(mixed, s->input, sizeof mixed);
			for (unsigned i = s->count - 1; i > 0; i--) {
				unsigned k = (unsigned)rand() % (i + 1);
				struct life_input one = mixed[i];
				mixed[i] = mixed[k];
				mixed[k] = one;
			}
			/* repeat some of the events */
			memcpy(mixed + s->count, mixed, 20 * sizeof *mixed);
			char *found = dump_of(mixed, s->count + 20);
			if (strcmp(found, expected) != 0)
				fail_msg("seed %u:\n%s\n---\n%s", seed, expected, found);
			free(found);
		}
		free(expected);
		story_end(s);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_order_gives_the_same),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
