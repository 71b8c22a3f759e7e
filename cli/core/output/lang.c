/* Selection of the language; texts, numbers and times in it. */
#include "cli/core/output/lang.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/event/kind.h"
#include "proto/input/value.h"
#include "store/files/beside.h"

/* No-break space: between thousands and before units in French */
#define NO_BREAK "\u00a0"

/* --- the catalogue --- */

/* msgfmt writes two tables of lengths and offsets, the first sorted by its texts. gettext() of the
 * C library is not used: it translates only in locales generated on the machine, and on Debian 13
 * not in C.UTF-8 (sourceware bug 16621). */

#define HEADER_BYTES 20
#define MAGIC 0x950412deu

/* Mapped, because a call of trac needs few of its pages. The file must not be written over
 * meanwhile; packages replace it. Empty: messages are English. */
static struct {
	const uint8_t *data;
	size_t size;
	uint32_t count, originals, translations;
} catalogue;

/* msgfmt writes little endian by default. */
static uint32_t number_at(size_t at)
{
	const uint8_t *b = catalogue.data + at;
	return (uint32_t)b[0] | (uint32_t)b[1] << 8 | (uint32_t)b[2] << 16 | (uint32_t)b[3] << 24;
}

/* false: the file cannot be read or is no catalogue. */
static bool catalogue_open(const char *path)
{
	struct stat s;
	void *at = MAP_FAILED;
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return false;
	if (fstat(fd, &s) == 0 && s.st_size >= HEADER_BYTES)
		at = mmap(NULL, (size_t)s.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
	close(fd);
	if (at == MAP_FAILED)
		return false;
	catalogue.data = at;
	catalogue.size = (size_t)s.st_size;
	const uint32_t count = number_at(8), one = number_at(12), other = number_at(16);
	const uint32_t last = one > other ? one : other;
	if (number_at(0) != MAGIC || last > catalogue.size || count > (catalogue.size - last) / 8) {
		lang_english();
		return false;
	}
	catalogue.count = count;
	catalogue.originals = one;
	catalogue.translations = other;
	return true;
}

/* The text of row i of a table, its length in *size; NULL if the file is damaged there. */
static const char *text_at(uint32_t table, uint32_t i, size_t *size)
{
	const size_t length = number_at(table + 8 * (size_t)i);
	const size_t at = number_at(table + 8 * (size_t)i + 4);
	if (at >= catalogue.size || length >= catalogue.size - at || catalogue.data[at + length])
		return NULL;
	*size = length;
	return (const char *)catalogue.data + at;
}

/* The translation in plural form `form`, 0 being the singular; NULL: none. */
static const char *translation(const char *text, unsigned form)
{
	uint32_t low = 0, high = catalogue.count;
	size_t size;
	while (low < high) {
		const uint32_t middle = low + (high - low) / 2;
		const char *original = text_at(catalogue.originals, middle, &size);
		const int order = original ? strcmp(text, original) : 0;
		const char *found = order ? NULL : text_at(catalogue.translations, middle, &size);
		if (!original || (order == 0 && !found))
			return NULL;
		if (order == 0) {
			/* the plural forms stand one after the other, each ended by a NUL */
			const char *end = found + size;
			while (form-- > 0 && found + strlen(found) < end)
				found += strlen(found) + 1;
			return *found ? found : NULL;
		}
		if (order < 0)
			high = middle;
		else
			low = middle + 1;
	}
	return NULL;
}

/* --- the language --- */

/* The locale that the environment asks for, in the order of setlocale(); "" if none. It names the
 * language; output is UTF-8 in any. */
static const char *locale_asked(void)
{
	static const char *const name[] = { "LC_ALL", "LC_MESSAGES", "LANG" };
	for (unsigned i = 0; i < sizeof name / sizeof *name; i++) {
		const char *value = getenv(name[i]);
		if (value && *value)
			return value;
	}
	return "";
}

/* Whether a locale name or a list of languages begins with this language. */
static bool begins_with(const char *name, const char *language)
{
	return !strncmp(name, language, 2) && strchr("_.@:", name[2]);
}

/* Whether French comes before English in the environment. The C locale asks for no language. */
static bool french_asked(void)
{
	const char *locale = locale_asked(), *list = getenv("LANGUAGE");
	if (!*locale || !strcmp(locale, "C") || !strcmp(locale, "POSIX"))
		return false;
	for (const char *at = list; at && *at; at += *at == ':') {
		if (begins_with(at, "fr") || begins_with(at, "en"))
			return *at == 'f';
		at += strcspn(at, ":");
	}
	return begins_with(locale, "fr");
}

bool lang_start(void)
{
	return french_asked() ? lang_use(true) : !lang_use(false);
}

bool lang_is_french(void)
{
	return catalogue.data != NULL;
}

bool lang_use(bool french)
{
	static const char *const place[] = {
		"../locale", "../share/locale", "../../share/locale", NULL,
	};
	char beside[PATH_MAX], path[PATH_MAX];
	const char *folder = getenv("TRAC_LOCALEDIR");
	lang_english();
	if (!french)
		return true;
	if (!folder || !*folder)
		folder = beside_find(place, beside) ? beside : "/usr/share/locale";
	return snprintf(path, sizeof path, "%s/fr/LC_MESSAGES/trac.mo", folder) < PATH_MAX &&
	       catalogue_open(path);
}

void lang_english(void)
{
	if (catalogue.data)
		munmap((void *)catalogue.data, catalogue.size);
	memset(&catalogue, 0, sizeof catalogue);
}

const char *lang_text(const char *text)
{
	const char *found = translation(text, 0);
	return found ? found : text;
}

/* French uses the singular for 0, too. */
const char *lang_plural(const char *one, const char *many, unsigned long n)
{
	const char *found = translation(one, n > 1);
	return found ? found : n == 1 ? one : many;
}

/* --- numbers and times --- */

const char *number_text(uint64_t n, bool french, char out[NUMBER_TEXT])
{
	char digits[24];
	const char *between = french ? NO_BREAK : ",";
	int left = snprintf(digits, sizeof digits, "%" PRIu64, n);
	size_t used = 0;
	for (const char *d = digits; *d; d++) {
		left--;
		bool point = left > 0 && left % 3 == 0;
		used += (size_t)snprintf(out + used, NUMBER_TEXT - used, "%c%s", *d,
					 point ? between : "");
	}
	return out;
}

/* Formats n / 10^decimals followed by sign. */
static const char *decimal_text(uint64_t n, unsigned decimals, bool french, const char *sign,
				char out[NUMBER_TEXT])
{
	uint64_t unit = 1;
	for (unsigned i = 0; i < decimals; i++)
		unit *= 10;
	number_text(n / unit, french, out);
	size_t used = strlen(out);
	if (decimals)
		used += (size_t)snprintf(out + used, NUMBER_TEXT - used, "%c%0*" PRIu64,
					 french ? ',' : '.', (int)decimals, n % unit);
	snprintf(out + used, NUMBER_TEXT - used, "%s", sign);
	return out;
}

/* numerator * scale / denominator */
static const char *scaled_text(uint64_t numerator, uint64_t scale, uint64_t denominator,
			       unsigned decimals, bool french, const char *sign,
			       char out[NUMBER_TEXT])
{
	for (unsigned i = 0; i < decimals; i++)
		scale *= 10;
	/* Counts and cents are far below 2^64 / 10^6; larger values are invalid input. */
	if (!denominator || numerator > UINT64_MAX / 2 / scale || denominator > UINT64_MAX / 2) {
		snprintf(out, NUMBER_TEXT, "-");
		return out;
	}
	uint64_t value = (numerator * scale + denominator / 2) / denominator;
	return decimal_text(value, decimals, french, sign, out);
}

const char *ratio_text(uint64_t numerator, uint64_t denominator, unsigned decimals,
		       bool french, char out[NUMBER_TEXT])
{
	return scaled_text(numerator, 1, denominator, decimals, french, "", out);
}

const char *percent_text(uint64_t numerator, uint64_t denominator, unsigned decimals,
			 bool french, char out[NUMBER_TEXT])
{
	return scaled_text(numerator, 100, denominator, decimals, french,
			   french ? NO_BREAK "%" : "%", out);
}

const char *euros_text(uint64_t cents, bool french, char out[NUMBER_TEXT])
{
	return decimal_text(cents, 2, french, french ? NO_BREAK "€" : " EUR", out);
}

const char *size_text(uint64_t bytes, bool french, char out[NUMBER_TEXT])
{
	static const char *const unit[2][5] = {
		{ "B", "kB", "MB", "GB", "TB" },
		{ "o", "ko", "Mo", "Go", "To" },
	};
	const unsigned step = bytes > 0 && bytes % (1 << 30) == 0 ? 1024 : 1000;
	unsigned power = 0;
	uint64_t tenths = bytes > UINT64_MAX / 10 ? UINT64_MAX : bytes * 10;
	while (tenths >= 10 * step && power < 4) {
		tenths = tenths / step + (tenths % step >= step / 2);
		power++;
	}
	bool whole = tenths % 10 == 0;
	char sign[12];
	snprintf(sign, sizeof sign, "%s%s", french ? NO_BREAK : " ", unit[french][power]);
	return decimal_text(whole ? tenths / 10 : tenths, whole ? 0 : 1, french, sign, out);
}

const char *time_text(int64_t ms, int zone_minutes, bool french, char out[TIME_TEXT])
{
	struct civil t;
	civil_from_ms(ms, zone_minutes, &t);
	if (french) {
		snprintf(out, TIME_TEXT, "%02d/%02d/%04d %02d:%02d", t.day, t.month, t.year,
			 t.hour, t.minute);
	} else {
		snprintf(out, TIME_TEXT, "%04d-%02d-%02d %02d:%02d", t.year, t.month, t.day,
			 t.hour, t.minute);
	}
	return out;
}

/* Writes a number that ends before end. Long lists spend much time in snprintf() otherwise. */
static void put_digits(char *end, int number)
{
	for (; number > 0; number /= 10)
		*--end = (char)('0' + number % 10);
}

const char *date_text(int64_t ms, int zone_minutes, bool french, char out[TIME_TEXT])
{
	struct civil t;
	civil_from_ms(ms, zone_minutes, &t);
	memcpy(out, french ? "00/00/0000" : "0000-00-00", sizeof "0000-00-00");
	put_digits(out + (french ? 10 : 4), t.year);
	put_digits(out + (french ? 5 : 7), t.month);
	put_digits(out + (french ? 2 : 10), t.day);
	return out;
}

const char *date_mark(char text[TIME_TEXT], bool is_estimated)
{
	const size_t size = strlen(text);
	snprintf(text + size, TIME_TEXT - size, "%s", is_estimated ? _(" (estimated)") : "");
	return text;
}

const char *event_day_text(const Trac__Event *e, bool french, char out[TIME_TEXT])
{
	date_text(e->time_ms, event_zone(e), french, out);
	return date_mark(out, e->estimated);
}

/* --- what messages quote. Each returns a text that is valid until the next call, or NULL. --- */

static bool has_form(const char *text, const char *form)
{
	for (; *form; form++, text++) {
		const bool digit = *text >= '0' && *text <= '9';
		if (*form == '0' ? !digit : *text != *form)
			return false;
	}
	return true;
}

/* "2026-03-02T10:04:00+01:00" as 02/03/2026 10:04; NULL: the text is no such time. */
static const char *time_french(const char *t)
{
	static char out[TIME_TEXT];
	if (!has_form(t, "0000-00-00T00:00"))
		return NULL;
	snprintf(out, sizeof out, "%.2s/%.2s/%.4s %.5s", t + 8, t + 5, t, t + 11);
	return out;
}

/* "500.1 GB" as 500,1 Go; NULL: the text is no such size. */
static const char *size_french(const char *t)
{
	static const char *const unit[][2] = {
		{ " kB", "ko" }, { " MB", "Mo" }, { " GB", "Go" }, { " TB", "To" },
	};
	static char out[NUMBER_TEXT];
	const size_t whole = strspn(t, "0123456789");
	const size_t part = t[whole] == '.' ? strspn(t + whole + 1, "0123456789") : 0;
	const char *end = t + whole + (part ? part + 1 : 0);
	for (size_t i = 0; whole && whole + part < 16 && i < sizeof unit / sizeof *unit; i++) {
		if (strcmp(end, unit[i][0]) != 0)
			continue;
		snprintf(out, sizeof out, "%.*s%s%.*s" NO_BREAK "%s", (int)whole, t, part ? "," : "",
			 (int)part, t + whole + 1, unit[i][1]);
		return out;
	}
	return NULL;
}

/* --- names --- */

/* What the parts of foreign or damaged files are called, by their names in proto/wire. */
[[maybe_unused]] static const char *const message[] = {
	N_("Bundle"), N_("ProvedLog"), N_("ProvedEntry"), N_("Statement"), N_("Event"),
	N_("Identifier"), N_("Medium"), N_("Part"), N_("TypeCount"), N_("FunctionResult"),
	N_("Attachment"), N_("Request"), N_("Reply"), N_("Gossip"), N_("Succession"),
};

/* Writes a name as it may be typed. false: it is none. */
static bool name_french(const char *text, size_t size, char out[FIELD_NAME_SIZE])
{
	char name[FIELD_NAME_SIZE];
	snprintf(name, sizeof name, "%.*s", (int)size, text);
	return size < sizeof name && vocabulary_name(name, out);
}

/* Names by the names that may be typed: "data_erased.medium.type" as disque.type, " origin donor"
 * as " origine, donateur". NULL: another text. */
static const char *names_french(const char *text)
{
	static char out[FAULT_TEXT_MAX];
	char french[FIELD_NAME_SIZE], kind[FIELD_NAME_SIZE];
	const size_t first = strcspn(text, ".");
	size_t used = 0;
	snprintf(kind, sizeof kind, "%.*s", (int)first, text);
	if (text[first] && kind_by_name(kind))
		text += first + 1;
	for (const char *at = text; *at && used + FIELD_NAME_SIZE + 2 < sizeof out;) {
		const size_t size = strcspn(at, ". ");
		if (size > 0 && !name_french(at, size, french))
			return NULL;
		if (size > 0)
			used += (size_t)snprintf(out + used, sizeof out - used, "%s", french);
		at += size;
		if (*at == ' ' && used > 1)
			out[used++] = ',';
		if (*at)
			out[used++] = *at++;
	}
	out[used] = '\0';
	return used ? out : NULL;
}

/* --- values --- */

/* A number in thousandths of its unit, without zeros at its end: "1,9 kg". */
static const char *thousandths_french(uint64_t n, const char *unit)
{
	static char out[2 * NUMBER_TEXT];
	char whole[NUMBER_TEXT], part[8] = "";
	if (n % 1000) {
		snprintf(part, sizeof part, ",%03u", (unsigned)(n % 1000));
		for (size_t end = strlen(part); part[end - 1] == '0'; end--)
			part[end - 1] = '\0';
	}
	snprintf(out, sizeof out, "%s%s" NO_BREAK "%s", number_text(n / 1000, true, whole), part,
		 unit);
	return out;
}

/* A number that the program keeps in its own unit, in the one that people type for this field. */
static const char *number_french(const char *text, const char *field)
{
	static char out[NUMBER_TEXT];
	const char *accepted, *dot = strrchr(field, '.'), *name = dot ? dot + 1 : field;
	uint64_t n;
	if (!value_own_name(name, true, &accepted) || !value_digits(text, &n))
		return text;
	if (strstr(name, "_cents"))
		return euros_text(n, true, out);
	if (strstr(name, "_bytes"))
		return size_text(n, true, out);
	if (strstr(name, "_grams"))
		return thousandths_french(n, "kg");
	if (strstr(name, "_metres"))
		return thousandths_french(n, "km");
	snprintf(out, sizeof out, "%s" NO_BREAK "%%", text);
	return out;
}

/* What a message quotes as the program may have written it: "2026-03-02T10:04:00+01:00" is
 * 02/03/2026 10:04, "500.1 GB" is 500,1 Go, "lost.nature" is nature, and the words that a field
 * accepts are in a table of their own. NULL: none of these. */
static const char *words_french(const char *text)
{
	static struct choices accepted;
	const char *found = choices_french(text, &accepted) ? accepted.text : time_french(text);
	if (!found)
		found = size_french(text);
	/* a single word, or several, may be what a person typed */
	return found || !strpbrk(text, "._") || strchr(text, ' ') ? found : names_french(text);
}

/* What a template marks as vocabulary (proto/base/template.h). field: the name marked before it, or
 * "". "price_cents" is prix; behind it, "2000" is 20,00 euros. Never NULL. */
static const char *vocabulary_french(const char *text, const char *field)
{
	static struct choices accepted;
	static char date[TIME_TEXT];
	const char *found;
	if (has_form(text, "0000-00-00") && strlen(text) == strlen("0000-00-00")) {
		snprintf(date, sizeof date, "%.2s/%.2s/%.4s", text + 8, text + 5, text);
		return date;
	}
	if (*text >= '0' && *text <= '9')
		return number_french(text, field);
	if (choices_french(text, &accepted))
		return accepted.text;
	found = names_french(text);
	return found ? found : _(text);
}

/* Why the system refuses, as strerror() says it. Faults quote it, so the catalogue has it, too. */
[[maybe_unused]] static const char *const system_reason[] = {
	N_("No such file or directory"),
	N_("Permission denied"),
	N_("Operation not permitted"),
	N_("Is a directory"),
	N_("Not a directory"),
	N_("File exists"),
	N_("No space left on device"),
	N_("Disk quota exceeded"),
	N_("Read-only file system"),
	N_("Input/output error"),
	N_("File too large"),
	N_("File name too long"),
	N_("Too many open files"),
	N_("Cannot allocate memory"),
	N_("Connection refused"),
	N_("Connection reset by peer"),
	N_("Connection timed out"),
	N_("Network is unreachable"),
	N_("No route to host"),
	N_("Broken pipe"),
	N_("Address already in use"),
	N_("Cannot assign requested address"),
	N_("Device or resource busy"),
	N_("Invalid argument"),
	N_("No such device or address"),
	N_("Too many levels of symbolic links"),
	N_("No such device"),
	N_("Resource temporarily unavailable"),
	N_("Invalid cross-device link"),
	N_("Directory not empty"),
	N_("Text file busy"),
	N_("Too many open files in system"),
	N_("Stale file handle"),
	N_("Operation not supported"),
	N_("Function not implemented"),
	N_("Host is down"),
	N_("Network is down"),
	N_("Software caused connection abort"),
	N_("Address family not supported by protocol"),
	N_("No buffer space available"),
	N_("No locks available"),
	N_("No medium found"),
	N_("Value too large for defined data type"),
	N_("No such process"),
	N_("Exec format error"),
};

/* Translates a template that a released version stored and that has been reworded since. The
 * catalogue has those in the context "stored": see cli/fr-stored.po. */
static const char *stored_translation(const char *text)
{
	char key[FAULT_PARTS_MAX];
	snprintf(key, sizeof key, "stored\004%s", text);
	return translation(key, 0);
}

/* Templates are in the catalogue, what they quote is mostly in tables. */
static const char *fault_text(const char *text, const char *field)
{
	const char *found;
	if (catalogue.count == 0)
		return text;
	if (field)
		return vocabulary_french(text, field);
	found = translation(text, 0);
	if (!found)
		found = words_french(text);
	if (!found)
		found = stored_translation(text);
	return found ? found : text;
}

const char *lang_fault(const struct fault *f, char out[FAULT_TEXT_MAX])
{
	/* French has a no-break space before the colon */
	fault_translate(f, fault_text, _(": "), out);
	return out;
}
