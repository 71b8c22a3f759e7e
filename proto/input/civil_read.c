/* Dates as people type them. What they mean exactly is then checked by civil_parse(). */
#include <stdio.h>
#include <string.h>

#include "proto/base/character.h"
#include "proto/calendar/civil.h"
#include "proto/event/check.h"
#include "proto/event/event.h"
#include "proto/ident/fold.h"
#include "proto/input/input.h"
#include "proto/input/value.h"

/* Longer texts are no dates. */
#define DATE_SIZE_MAX 60

/* The text that is being read, in capitals and without accents. */
struct typed {
	const char *at;
	int first, second, third;      /* the three parts of the date, in the order typed */
	bool is_iso;                   /* the year comes first */
	bool has_word;                 /* the month is a word */
	char sign;                     /* between the parts */
};

static bool is_letter(char c)
{
	return c >= 'A' && c <= 'Z';
}

static void skip(struct typed *t, const char *signs)
{
	t->at += strspn(t->at, signs);
}

/* Reads a number of at most `most` digits. Returns the count of its digits; 0: none. */
static int take_number(struct typed *t, int most, int *out)
{
	int count = 0;
	*out = 0;
	while (count <= most && is_digit(t->at[count]))
		*out = *out * 10 + (t->at[count++] - '0');
	if (count > most)
		return 0;
	t->at += count;
	return count;
}

/* Reads the name of a month in French or English, or at least its first three letters. 0: it is
 * none, or may be two, as "jui". */
static int take_month(struct typed *t)
{
	static const char *const name[12][2] = {
		{ "JANVIER", "JANUARY" }, { "FEVRIER", "FEBRUARY" }, { "MARS", "MARCH" },
		{ "AVRIL", "APRIL" }, { "MAI", "MAY" }, { "JUIN", "JUNE" },
		{ "JUILLET", "JULY" }, { "AOUT", "AUGUST" }, { "SEPTEMBRE", "SEPTEMBER" },
		{ "OCTOBRE", "OCTOBER" }, { "NOVEMBRE", "NOVEMBER" }, { "DECEMBRE", "DECEMBER" },
	};
	size_t size = 0;
	int found = 0, count = 0;
	while (is_letter(t->at[size]))
		size++;
	for (int i = 0; size >= 3 && i < 12; i++) {
		if (strncmp(name[i][0], t->at, size) != 0 && strncmp(name[i][1], t->at, size) != 0)
			continue;
		found = i + 1;
		count++;
	}
	if (count != 1)
		return 0;
	t->at += size;
	return found;
}

/* Skips "jeudi", "Thu." and the like. */
static void skip_weekday(struct typed *t)
{
	static const char days[][4] = {
		"LUN", "MAR", "MER", "JEU", "VEN", "SAM", "DIM",
		"MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN",
	};
	for (size_t i = 0; i < sizeof days / sizeof *days; i++) {
		if (strncmp(t->at, days[i], 3) != 0)
			continue;
		while (is_letter(*t->at))
			t->at++;
		skip(t, "., ");
		return;
	}
}

static bool take_date(struct typed *t)
{
	skip_weekday(t);
	int size = take_number(t, 4, &t->first);
	if (size == 0 || size == 3)
		return false;
	t->is_iso = size == 4;
	if (t->first == 1 && strncmp(t->at, "ER", 2) == 0)
		t->at += 2;                            /* 1er mars */
	t->sign = *t->at;
	skip(t, t->sign == '/' ? "/" : " .-");
	t->second = take_month(t);
	t->has_word = t->second > 0;
	if (!t->has_word && (take_number(t, 2, &t->second) == 0 || *t->at != t->sign))
		return false;
	skip(t, t->has_word ? " .-" : t->sign == '/' ? "/" : " .-");
	size = take_number(t, t->is_iso ? 2 : 4, &t->third);
	return t->is_iso ? size > 0 : size == 2 || size == 4;
}

/* "10:04:11", "10:04", "10h04", "10 h". */
static bool take_clock(struct typed *t, struct civil *out)
{
	if (take_number(t, 2, &out->hour) == 0)
		return false;
	skip(t, " ");
	if (*t->at != ':' && *t->at != 'H')
		return false;
	const bool hours = *t->at++ == 'H';
	skip(t, " ");
	if (take_number(t, 2, &out->minute) == 0)
		return hours;
	if (*t->at != ':')
		return true;
	t->at++;
	if (take_number(t, 2, &out->second) == 0)
		return false;
	if (*t->at == '.')
		t->at += 1 + strspn(t->at + 1, "0123456789");
	return true;
}

/* Reads the time after the date, and the zone after it. *zone is "" when there is none. */
static bool take_time(struct typed *t, struct civil *out, const char **zone)
{
	*zone = "";
	skip(t, ", ");
	if (*t->at == '\0')
		return true;
	if (*t->at == 'T' || *t->at == 'A')             /* 12/03/2026 à 10h04 */
		t->at++;
	skip(t, " ");
	if (!take_clock(t, out))
		return false;
	skip(t, " ");
	*zone = t->at;
	return true;
}

/* Checks the ranges, and sets the zone and midday. */
static int settle(int year, int month, int day, const char *zone, struct civil *c)
{
	char strict[64];
	const bool midnight = c->hour == 0 && c->minute == 0 && c->second == 0 && *zone == '\0';
	if (year < 100)
		year += year < 70 ? 2000 : 1900;
	int size = snprintf(strict, sizeof strict, "%04d-%02d-%02dT%02d:%02d:%02d%s", year, month,
			    day, midnight ? 12 : c->hour, c->minute, c->second, *zone ? zone : "Z");
	if (size >= (int)sizeof strict || civil_parse(strict, 0, c) < 0)
		return -1;
	return *zone ? 0 : 1;
}

/* Spreadsheets count days from 1899-12-30. */
#define SHEET_DAY_1970 25569

static int read_refuse(const char *name, const char *text, struct fault *f)
{
	uint64_t days;
	struct civil c;
	if (strlen(text) == 5 && value_digits(text, &days)) {
		civil_from_ms(((int64_t)days - SHEET_DAY_1970) * DAY_MS, 0, &c);
		return fault_set(f, FAULT_INPUT, "%1s is %s, which is how a spreadsheet stores the "
				 "date %04d-%02d-%02d: format the column as a date",
				 name, text, c.year,
				 c.month, c.day);
	}
	return fault_set(f, FAULT_INPUT, "%1s is \"%s\": write it as 2026-03-02, "
			 "2026-03-02T10:04:11+01:00 or 02/03/2026 (day/month/year)", name,
			 quote_text(text).text);
}

/* "24-03-26" is 24 March 2026 or 26 March 2024. An event was never before 2020. */
static bool is_doubtful(const struct typed *t, const char *name, struct civil other)
{
	int least = strcmp(name, "date") == 0 ? 20 : 0;
	if (t->is_iso || t->has_word || t->sign != '-' || t->third > 99 || t->first < least)
		return false;
	return settle(t->first, t->second, t->third, "", &other) > 0 && t->first != t->third;
}

int civil_read(const char *name, const char *text, struct civil *out, struct fault *f)
{
	char capitals[TEXT_MAX + 1];
	const char *zone;
	if (civil_parse(text, 0, out) == 0)
		return strlen(text) == strlen("YYYY-MM-DD");
	*out = (struct civil){ 0 };
	if (strlen(text) > DATE_SIZE_MAX)
		return read_refuse(name, text, f);
	fold_capitals(text, capitals);
	struct typed t = { .at = capitals + strspn(capitals, " ") };
	if (!take_date(&t) || !take_time(&t, out, &zone))
		return read_refuse(name, text, f);
	if (is_doubtful(&t, name, *out))
		return fault_set(f, FAULT_INPUT, "%1s is \"%s\": is the year 20%02d or 20%02d? Write it "
				 "in full, as 02/03/2026", name, quote_text(text).text, t.first, t.third);
	int year = t.is_iso ? t.first : t.third, day = t.is_iso ? t.third : t.first;
	int rc = settle(year, t.second, day, zone, out);
	return rc < 0 ? read_refuse(name, text, f) : rc;
}
