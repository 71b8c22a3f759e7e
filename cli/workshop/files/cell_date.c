/* Reads the dates of lists, in the order of day and month that was decided for their column. */
#include "cli/workshop/files/cell_date.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "cli/core/output/clock.h"
#include "proto/event/event.h"
#include "proto/ident/ident.h"
#include "proto/input/input.h"

static bool is_time(const char *text)
{
	static const char *const words[] = { "h",   "am",   "pm", "z", "utc", "gmt",
					     "cet", "cest", "at", "à", NULL };
	static const char signs[] = "0123456789 :.,+-";
	const char *const *word = words;
	for (const char *at = text; *word && *(at += strspn(at, signs)); at += strcspn(at, signs)) {
		word = words;
		while (*word
		       && (strlen(*word) != strcspn(at, signs)
			   || strncasecmp(at, *word, strlen(*word))))
			word++;
	}
	return *word && strpbrk(text, ":h");
}

/* Returns the day of "2026/10/03 3:49:23 PM UTC+2", whatever form its time has. */
static const char *cut_time(const char *text, char room[CELL_VALUE_SIZE])
{
	const size_t size = strspn(text, "0123456789/.-");
	if (size < strlen("1/1/26") || size > strlen("2026/10/03") || !text[size]
	    || !strchr(" ,", text[size]) || !is_time(text + size))
		return text;
	memmove(room, text, size);
	room[size] = '\0';
	return room;
}

size_t cell_find_initials(const char *text)
{
	static const char signs[] = " .,-/()";
	size_t size = strspn(text, "0123456789/.-"), count = 0;
	char letters[4] = "";
	while (size && strchr(signs, text[size - 1]))
		size--;
	if (size < strlen("1/1/26") || size > strlen("2026/10/03"))
		return 0;
	const char *at = text + size + strspn(text + size, signs);
	if (!strncmp(at, "par ", strlen("par ")))
		at += strlen("par ");
	for (; *(at += strspn(at, signs)); at++) {
		const bool is_accented = !strncmp(at, "É", strlen("É"));
		if ((!is_accented && (*at < 'A' || *at > 'Z')) || count == sizeof letters - 1)
			return 0;
		letters[count++] = is_accented ? 'E' : *at;
		at += is_accented;
	}
	/* « KO » and « HS » are results. */
	if (count < 2 || cell_result(letters) != letters
	    || cell_answer("is_initials", letters) == ANSWER_NO)
		return 0;
	return size;
}

const char *cell_date(const struct column *c, const char *text, char room[CELL_VALUE_SIZE],
		      struct fault *f)
{
	char visible[TEXT_MAX + 1], ordered[DATE_TEXT_SIZE];
	struct fault ignored;
	struct civil t;
	/* Windows puts marks of direction into the dates that it shows */
	if (strlen(text) < CELL_VALUE_SIZE && ident_visible(text, visible))
		text = memcpy(room, visible, strlen(visible) + 1);
	/* DeviceHub writes "Fri Apr 21 15:58:08 2023". */
	char month[4], day[3], year[5];
	if (sscanf(text, "%*3[A-Za-z] %3[A-Za-z] %2[0-9] %*8[0-9:] %4[0-9]", month, day, year) == 3) {
		snprintf(room, CELL_VALUE_SIZE, "%s %s %s", day, month, year);
		text = room;
	}
	const size_t date_size = c->optional_in ? 0 : cell_find_initials(text);
	if (date_size) {
		text = memmove(room, text, date_size);
		room[date_size] = '\0';
	}
	if (strcmp(c->is.field, "date") != 0)
		text = cut_time(text, room);
	const char *date = date_normalise(text, c->date_order, ordered);
	if (!date) {
		fault_set(f, FAULT_INPUT, "%1s is \"%.40s\" in a column where some dates have the day first and "
			  "others the month. Write them as 2026-03-25", c->is.field, text);
		return NULL;
	}
	/* what is no date is refused with the event; one with a zone is exact as it is */
	if (civil_read(c->is.field, date, &t, &ignored) <= 0)
		return date == text ? text : memcpy(room, date, strlen(date) + 1);
	snprintf(room, CELL_VALUE_SIZE, "%04d-%02d-%02d", t.year, t.month, t.day);
	/* midday stands for a date without a time, and for the midnight of spreadsheets */
	if (strcmp(c->is.field, "date") || (t.hour == 12 && t.minute == 0 && t.second == 0))
		return room;
	const int64_t ms = civil_to_ms(&t);
	const int zone = clock_zone_of_local(ms);
	civil_format(ms - zone * 60000ll, zone, room);
	return room;
}

int cell_period(const char *text, struct civil *out)
{
	char day[CELL_VALUE_SIZE];
	struct fault ignored;
	const size_t size = strlen(text), digits = strspn(text, "0123456789");
	const bool is_year = size == 4 && digits == 4, is_iso = size == 7 && digits == 4;
	const bool is_numeric = digits && digits <= 2 && size == digits + 5;
	if (is_year || is_iso)
		snprintf(day, sizeof day, "%.4s-%.2s-01", text, is_year ? "01" : text + 5);
	else if (is_numeric)
		snprintf(day, sizeof day, "01/%.*s/%s", (int)digits, text, text + digits + 1);
	else if (!digits && size < 20 && strpbrk(text, " -"))
		snprintf(day, sizeof day, "1 %.*s %s%s", (int)strcspn(text, " -"), text,
			 strlen(strpbrk(text, " -")) == 3 ? "20" : "", strpbrk(text, " -") + 1);
	else
		return 0;
	if ((is_iso || is_numeric) && !strchr("/.-", text[digits]))
		return 0;
	if (civil_read("date", day, out, &ignored) < 0 || out->year < 1990 || out->year > 2099)
		return 0;
	return is_year ? 12 : 1;
}
