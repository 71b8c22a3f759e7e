/* Localisation of output for people. Messages are in English in the code; cli/fr.po holds the
 * French catalogue. JSON and logs are always English. */
#ifndef TRAC_OUTPUT_LANG_H
#define TRAC_OUTPUT_LANG_H

#include <stdint.h>

#include "proto/base/fault.h"
#include "proto/event/event.h"

#define _(text) lang_text(text)
#define N_(text) text
/* The name of libintl.h, so that xgettext finds the calls. */
#undef dngettext
#define dngettext(domain, one, many, n) lang_plural(one, many, n)

/* Return the translation, or the text itself if there is none. */
const char *lang_text(const char *text) __attribute__((format_arg(1)));
const char *lang_plural(const char *one, const char *many, unsigned long n)
	__attribute__((format_arg(1), format_arg(2)));

/*
 * Selects the language as gettext does (LANGUAGE, LC_ALL, LC_MESSAGES, LANG) and
 * loads its catalogue from TRAC_LOCALEDIR, else from the folder locale or
 * share/locale next to that of the executable, else from /usr/share/locale. The
 * locale need not be generated on the machine. Returns whether messages are French.
 */
bool lang_start(void);
/* Switches messages to this language, for a document that has one of its own. false: its catalogue
 * is not installed, and messages are English. */
bool lang_use(bool french);
/* Returns true if messages are being translated. */
bool lang_is_french(void);
/* Switches messages to English, for output that programs read. */
void lang_english(void);

/* The message of a fault in the language of the session. Returns out. */
const char *lang_fault(const struct fault *f, char out[FAULT_TEXT_MAX]);

#define NUMBER_TEXT 64
/* Formats 12345 as 12,345 or, in French, with narrow no-break spaces. Returns out. */
const char *number_text(uint64_t n, bool french, char out[NUMBER_TEXT]);
/* numerator / denominator as a percentage, rounded half up to that many decimals; "-" if the
 * denominator is 0. */
const char *percent_text(uint64_t numerator, uint64_t denominator, unsigned decimals,
			 bool french, char out[NUMBER_TEXT]);
/* numerator / denominator, rounded half up to that many decimals; "-" if the denominator is 0. */
const char *ratio_text(uint64_t numerator, uint64_t denominator, unsigned decimals,
		       bool french, char out[NUMBER_TEXT]);
/* Formats cents as 12.34 EUR, or as 12,34 with the euro sign in French. */
const char *euros_text(uint64_t cents, bool french, char out[NUMBER_TEXT]);
/* Formats a size as 256 GB, in French 256 Go, with powers of 1000, as disks are sold. Memory is
 * sold in powers of 1024, so a whole number of these is shown as such: 8589934592 is 8 GB. */
const char *size_text(uint64_t bytes, bool french, char out[NUMBER_TEXT]);

#define TIME_TEXT 40
/* Formats a time as 2026-03-02 10:04, in French 02/03/2026 10:04, in the given time zone. */
const char *time_text(int64_t ms, int zone_minutes, bool french, char out[TIME_TEXT]);
/* The same without the time of day. */
const char *date_text(int64_t ms, int zone_minutes, bool french, char out[TIME_TEXT]);
/* Appends " (estimated)" to such a text if that is so. Returns the text. */
const char *date_mark(char text[TIME_TEXT], bool is_estimated);
/* Writes the day of an event, with that mark. */
const char *event_day_text(const Trac__Event *e, bool french, char out[TIME_TEXT]);

#endif
