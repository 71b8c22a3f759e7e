/* The table of the facts of a device, and the functions that read and compare them. */
#include "proto/facts/facts.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/event/keys.h"
#include "proto/event/kind.h"
#include "proto/redaction/name.h"

/* Marks a label for translation, as in cli/core/output/lang.h. */
#define N_(text) text

static void copy_text(const char *text, char out[TEXT_MAX + 1])
{
	snprintf(out, TEXT_MAX + 1, "%s", text ? text : "");
}

/* --- Texts --- */

static const struct life_input *find_model(const struct device_fact_source *s)
{
	return life_identified(s->life);
}

static void write_model(const Trac__Event *e, char out[TEXT_MAX + 1])
{
	const char *brand, *model;
	event_model(e, &brand, &model);
	copy_text(model, out);
}

static const char *processor_of(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_IDENTIFIED ? e->identified->cpu : NULL;
}

static const struct life_input *find_processor(const struct device_fact_source *s)
{
	for (unsigned i = 0; s->specs.processor && i < s->life->line_count; i++) {
		if (processor_of(s->life->line[i].input->event) == s->specs.processor)
			return s->life->line[i].input;
	}
	return NULL;
}

static void write_processor(const Trac__Event *e, char out[TEXT_MAX + 1])
{
	copy_text(processor_of(e), out);
}

static const struct life_input *find_system(const struct device_fact_source *s)
{
	const struct life_line *line = life_find_last(s->life, ANY_CYCLE, EVENT_KIND(OS_INSTALLED));
	return line ? line->input : NULL;
}

static void write_system(const Trac__Event *e, char out[TEXT_MAX + 1])
{
	const bool is_installation = e->body_case == TRAC__EVENT__BODY_OS_INSTALLED;
	const Trac__OsInstalled *b = is_installation ? e->os_installed : NULL;
	if (b && b->system && b->version)
		snprintf(out, TEXT_MAX + 1, "%s %s", b->system, b->version);
	else
		copy_text(b ? b->system : NULL, out);
}

/* Returns true if a word of the folded text begins with `start`. */
static bool has_word(const char *folded, const char *start)
{
	for (const char *at = strstr(folded, start); at; at = strstr(at + 1, start)) {
		if (at == folded || at[-1] == ' ')
			return true;
	}
	return false;
}

/* Workshops record the name of a distribution, but ask for Linux. */
static const char *system_family(const char *text)
{
	static const char *const distributions[] = {
		"antix",  "arch",    "debian",   "edubuntu", "elementary", "emmabunt",
		"fedora", "kubuntu", "lmde",     "lubuntu",  "mageia",     "manjaro",
		"mint",   "mx",      "nixos",    "opensuse", "pop os",     "primtux",
		"q4os",   "suse",    "trisquel", "ubuntu",   "xubuntu",    "zorin",
	};
	char folded[NAME_FOLDED_SIZE];
	name_fold(text, folded);
	for (size_t i = 0; i < sizeof distributions / sizeof *distributions; i++) {
		if (has_word(folded, distributions[i]))
			return "Linux";
	}
	return strstr(folded, "linux") ? "Linux" : NULL;
}

static unsigned cycle_of(const struct life *stay)
{
	return stay->line_count ? stay->line[stay->line_count - 1].cycle : 0;
}

static const struct life_input *find_lot(const struct device_fact_source *s)
{
	return cycle_lot(s->stay, cycle_of(s->stay));
}

static void write_lot(const Trac__Event *e, char out[TEXT_MAX + 1])
{
	copy_text(e->lot, out);
}

/* --- Words and numbers --- */

static uint64_t read_type(const struct device_fact_source *s)
{
	return s->life->type;
}

static uint64_t read_grade(const struct device_fact_source *s)
{
	return s->specs.grade;
}

static uint64_t read_memory(const struct device_fact_source *s)
{
	return s->specs.memory_bytes;
}

static uint64_t read_disk(const struct device_fact_source *s)
{
	return s->specs.disk_bytes;
}

static uint64_t read_battery(const struct device_fact_source *s)
{
	return s->specs.battery_percent;
}

static uint64_t read_donor_type(const struct device_fact_source *s)
{
	return life_origin(s->stay, cycle_of(s->stay)).donor_type;
}

/* --- Days, as the number YYYYMMDD --- */

static uint64_t day_of(const struct life_input *at)
{
	struct civil c;
	if (!at)
		return 0;
	civil_from_ms(at->event->time_ms, event_zone(at->event), &c);
	return (uint64_t)c.year * 10000 + (uint64_t)c.month * 100 + (uint64_t)c.day;
}

static uint64_t read_arrival(const struct device_fact_source *s)
{
	return day_of(life_arrival(s->stay, s->member));
}

/* An edit, a reservation or a cost is recorded without the device at hand. */
static uint64_t read_last_seen(const struct device_fact_source *s)
{
	const uint64_t kinds = EVENT_KIND(COLLECTED) | EVENT_KIND(RECEIVED)
			       | EVENT_KIND(TRANSFER_RECEIVED) | EVENT_KIND(RETURNED)
			       | EVENT_KIND(STOCKED) | EVENT_KIND(IDENTIFIED) | EVENT_KIND(AUDITED)
			       | EVENT_KIND(DATA_ERASED) | EVENT_KIND(MEDIUM_REMOVED)
			       | EVENT_KIND(TESTED) | EVENT_KIND(REPAIRED) | EVENT_KIND(UPGRADED)
			       | EVENT_KIND(OS_INSTALLED) | EVENT_KIND(GRADED)
			       | EVENT_KIND(REFURBISHED_DECLARED);
	struct life before = *s->stay;
	const struct life_line *line;
	while ((line = life_find_last_by(&before, ANY_CYCLE, kinds, s->member))
	       && event_is_edit(line->input->event))
		before.line_count = (unsigned)(line - before.line);
	return day_of(line ? line->input : NULL);
}

/* --- The table --- */

const struct device_fact device_facts[] = {
	{ "model", N_("Model"), FACT_IS_TEXT, FACT_IN_RECEPTION | FACT_IN_SEARCH,
	  .find = find_model, .text = write_model },
	{ "type", N_("Type"), FACT_IS_WORD, .words = &trac__device_type__descriptor,
	  .number = read_type },
	{ "grade", N_("Grade"), FACT_IS_WORD, FACT_IN_LIST, .words = &trac__grade__descriptor,
	  .number = read_grade },
	{ "system", N_("System"), FACT_IS_TEXT, FACT_IN_LIST | FACT_IN_SEARCH, .find = find_system,
	  .text = write_system, .family = system_family },
	{ "cpu", N_("Processor"), FACT_IS_TEXT, FACT_IN_SEARCH, .find = find_processor,
	  .text = write_processor },
	{ "memory_bytes", N_("Memory"), FACT_IS_SIZE, .number = read_memory },
	{ "disk_bytes", N_("Main disk"), FACT_IS_SIZE, .number = read_disk },
	{ "battery_percent", N_("Battery (percent)"), FACT_IS_NUMBER, .number = read_battery },
	{ "donor_type", N_("Type of donor"), FACT_IS_WORD, .words = &trac__donor_type__descriptor,
	  .number = read_donor_type },
	{ "lot", N_("Lot"), FACT_IS_TEXT, FACT_IN_SEARCH, .find = find_lot, .text = write_lot },
	{ "arrived", N_("Arrived on"), FACT_IS_DAY, .number = read_arrival },
	{ "seen", N_("Last seen on"), FACT_IS_DAY, .number = read_last_seen },
	{ 0 },
};
static_assert(sizeof device_facts / sizeof *device_facts <= DEVICE_FACTS_MAX + 1,
	      "raise DEVICE_FACTS_MAX");

const struct device_fact *device_fact_named(const char *name)
{
	for (const struct device_fact *fact = device_facts; fact->name; fact++) {
		if (strcmp(fact->name, name) == 0)
			return fact;
	}
	return NULL;
}

struct device_fact_source device_fact_source(const struct lives *all, const struct parts *parts,
					     const struct life *l, const char *member)
{
	const struct specs specs = life_specs(all, parts, (unsigned)(l - all->life));
	return (struct device_fact_source){ l, specs, member, .stay = l };
}

void device_fact_format(const struct device_fact *fact, uint64_t number, char out[TEXT_MAX + 1])
{
	if (!number)
		copy_text(NULL, out);
	else if (fact->kind == FACT_IS_WORD)
		copy_text(word_of(fact->words, (int)number, false), out);
	else if (fact->kind == FACT_IS_DAY)
		snprintf(out, TEXT_MAX + 1, "%04" PRIu64 "-%02" PRIu64 "-%02" PRIu64,
			 number / 10000, number / 100 % 100, number % 100);
	else
		snprintf(out, TEXT_MAX + 1, "%" PRIu64, number);
}

void device_fact_read(const struct device_fact *fact, const struct device_fact_source *s,
		      char out[TEXT_MAX + 1])
{
	const struct life_input *at = fact->find ? fact->find(s) : NULL;
	if (at)
		fact->text(at->event, out);
	else
		device_fact_format(fact, fact->number ? fact->number(s) : 0, out);
}

static bool has_words(const struct device_fact *fact, const char *value, const char *wanted)
{
	char text[NAME_FOLDED_SIZE], family[NAME_FOLDED_SIZE], words[NAME_FOLDED_SIZE];
	const char *other = fact->family ? fact->family(value) : NULL;
	name_fold(value, text);
	name_fold(other ? other : "", family);
	name_fold(wanted, words);
	for (char *word = words, *end; *word; word = end) {
		end = word + strcspn(word, " ");
		if (*end)
			*end++ = '\0';
		if (!has_word(text, word) && !has_word(family, word))
			return false;
	}
	return *words != '\0';
}

bool device_fact_matches(const struct device_fact *fact, const char *value, const char *wanted)
{
	if (fact->kind == FACT_IS_TEXT)
		return has_words(fact, value, wanted);
	if (fact->kind == FACT_IS_DAY)
		return strcmp(value, wanted) < 0;
	return strcmp(value, wanted) == 0;
}
