/* What a report says, and the text cleaning shared by all readers. */
#include "cli/workshop/files/report.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "proto/base/array.h"
#include "proto/event/reflect.h"
#include "proto/ident/ident.h"
#include "proto/input/input.h"
#include "proto/input/value.h"

void report_clear(struct report *f)
{
	free(f->disk);
	free(f->left_out);
	free(f->part);
	free(f->wipe);
	*f = (struct report){ 0 };
}

/* Defines a function that appends a copy. */
#define LIST(function, name, type, most) \
	struct type *function(struct report *f, const struct type *one, struct fault *fault) \
	{ \
		if (f->name##_count == (most)) { \
			fault_set(fault, FAULT_INPUT, \
				  "the file exceeds the limit of %u disks, parts or wipes", most); \
			return NULL; \
		} \
		ARRAY_MORE(f->name, f->name##_count, f->name##_room); \
		f->name[f->name##_count] = *one; \
		return &f->name[f->name##_count++]; \
	}
LIST(report_add_disk, disk, report_disk, REPORT_MEDIA_MAX)
LIST(report_add_part, part, report_part, REPORT_PARTS_MAX)
static LIST(add_wipe, wipe, report_wipe, REPORT_MEDIA_MAX)

struct report_wipe *report_add_wipe(struct report *f, const struct report_disk *disk,
				    struct fault *fault)
{
	const struct report_wipe e = { .disk = (unsigned)(disk - f->disk) };
	return add_wipe(f, &e, fault);
}

const struct report_disk *wiped_disk(const struct report *f, const struct report_wipe *e)
{
	return &f->disk[e->disk];
}

bool wipe_found_blank(const struct report_wipe *e)
{
	return !e->is_erasure && e->result == TRAC__OUTCOME__SUCCESS;
}

void wipe_decide_remark(struct report_wipe *e, Trac__Outcome result)
{
	e->result = result;
	e->is_remark_open = false;
}

bool report_has_run(const struct report *report, unsigned disk)
{
	for (unsigned k = 0; k < report->wipe_count; k++) {
		if (report->wipe[k].disk == disk && !wipe_found_blank(&report->wipe[k]))
			return true;
	}
	return false;
}

bool report_names_disk(const struct report *report)
{
	for (unsigned k = 0; k < report->disk_count; k++) {
		if (report->disk[k].serial[0] || report->disk[k].wwn[0])
			return true;
	}
	return false;
}

int report_no_disk(const char *tool, struct fault *f)
{
	return fault_set(f, FAULT_INPUT, "%s found no disk, so nothing was wiped. If the computer has a disk, "
			 "change the storage mode in its BIOS from RAID or VMD to AHCI, and wipe it again",
			 tool);
}

void found_text(char to[FOUND_TEXT], const char *from, size_t size)
{
	to[0] = '\0';
	for (; size && *from && strchr(" \t\r\n", *from); size--)
		from++;
	while (size && from[size - 1] && strchr(" \t\r\n", from[size - 1]))
		size--;
	if (size > TEXT_MAX || !text_is_clean(from, size) || memchr(from, 0, size))
		return;
	memcpy(to, from, size);
	to[size] = '\0';
}

void found_ident(char to[FOUND_TEXT], Trac__IdentifierKind kind, const char *from, size_t size)
{
	found_words(to, from, size);
	const struct ident is = ident_of(kind, to, "");
	/* the UUID that Insyde leaves in machines whose maker set none */
	if (is.junk || strchr(to, ',') || !strcmp(is.value, "123456781234567890ABCDDEEFAABBCC"))
		to[0] = '\0';
}

void found_words(char to[FOUND_TEXT], const char *from, size_t size)
{
	static const char *const none[] = {
		"Not Specified", "To Be Filled By O.E.M.", "Not Available", "None", "Unknown",
		"Default string", "No Asset Information", "No Asset Tag", "<BAD INDEX>",
		"System Product Name", "System Version", "System manufacturer", "Not Applicable",
		"Chassis Version", "Not Provided", "N/A", "NO DIMM", "OEM", "O.E.M.", "INVALID",
		"Empty", "All Series", "*", "null", "(null)", "0000", "Undefined",
		"[REMOVED]",
	};
	found_text(to, from, size);
	for (size_t i = 0; i < sizeof none / sizeof *none; i++) {
		if (word_is(to, none[i]))
			to[0] = '\0';
	}
	/* Insyde: "Type1 - 123456789", "Type2 - Board Serial Number" */
	if (strspn(to, ".- _") == strlen(to)
	    || (!strncmp(to, "Type", 4) && to[4] >= '0' && to[4] <= '9' && !strncmp(to + 5, " - ", 3)))
		to[0] = '\0';
}

void found_wwn(char to[FOUND_TEXT], const char *from)
{
	to[0] = '\0';
	if (!strncmp(from, "wwn-", 4))
		from += 4;
	if (!strncmp(from, "0x", 2))
		from += 2;
	if (!strncmp(from, "eui.", 4))
		from += 4;
	size_t size = strlen(from);
	if ((size != 16 && size != 32) || strspn(from, "0123456789abcdefABCDEF") != size)
		return;
	found_ident(to, TRAC__IDENTIFIER_KIND__WWN, from, size);
}

bool found_civil(const char *text, size_t size, struct civil *out)
{
	char copy[32];
	int used = 0;
	struct civil c = { 0 };
	if (size < 19 || size >= sizeof copy)
		return false;
	memcpy(copy, text, size);
	copy[size] = '\0';
	if (sscanf(copy, "%4d%*1[-/]%2d%*1[-/]%2d%*1[T ]%2d:%2d:%2d%n", &c.year, &c.month, &c.day,
		   &c.hour, &c.minute, &c.second, &used) != 6 || used < 17)
		return false;
	/* let civil_parse() check the range of each field */
	char strict[40];
	snprintf(strict, sizeof strict, "%04d-%02d-%02dT%02d:%02d:%02dZ", c.year, c.month, c.day,
		 c.hour, c.minute, c.second);
	return civil_parse(strict, 0, out) == 0;
}

/* Parses "12/11/2026 10:30", as offices write it and spreadsheets save it. */
static struct found_time office_time(const char *text, enum date_order order)
{
	struct found_time t = { .is_ambiguous = !order && date_is_ambiguous(text) };
	char ordered[DATE_TEXT_SIZE];
	struct fault ignored;
	const char *date = date_normalise(text, order ? order : date_order_shown(text), ordered);
	t.known = t.was_unread = date && !t.is_ambiguous
		&& civil_read("date", date, &t.at, &ignored) > 0;
	t.is_day_only = t.known && t.at.hour == 12 && !t.at.minute && !t.at.second;
	found_words(t.unread, text, t.known ? 0 : strlen(text));
	return t;
}

struct found_time found_when(const char *text)
{
	return found_when_ordered(text, DATES_UNDECIDED);
}

struct found_time found_when_ordered(const char *text, enum date_order order)
{
	struct found_time t = { .known = false };
	char strict[40];
	const size_t size = strlen(text);
	const char *zone = size > 19 ? text + 19 : "";
	t.known = found_civil(text, size > 19 ? 19 : size, &t.at);
	if (!t.known)
		return office_time(text, order);
	zone += *zone == '.' ? 1 + strspn(zone + 1, "0123456789") : 0;
	if (!*zone || strlen(zone) > 6)
		return t;
	const bool is_short = strlen(zone) == 5;
	snprintf(strict, sizeof strict, "%04d-%02d-%02dT%02d:%02d:%02d%.3s%s%s", t.at.year,
		 t.at.month, t.at.day, t.at.hour, t.at.minute, t.at.second, zone,
		 is_short ? ":" : "", zone + (strlen(zone) < 3 ? strlen(zone) : 3));
	t.zoned = civil_parse(strict, 0, &t.at) == 0;
	return t;
}

/* --- what device is it? --- */

struct typed_word {
	const char *word;
	Trac__DeviceType type;
};

/* Chassis types of SMBIOS 7.4.1 as dmidecode, lshw and GLPI spell them; letters and digits only. */
static const struct typed_word chassis_words[] = {
	{ "Desktop", TRAC__DEVICE_TYPE__DESKTOP }, { "Tower", TRAC__DEVICE_TYPE__DESKTOP },
	{ "LowProfileDesktop", TRAC__DEVICE_TYPE__DESKTOP },
	{ "LowProfile", TRAC__DEVICE_TYPE__DESKTOP }, { "Sealed", TRAC__DEVICE_TYPE__DESKTOP },
	{ "SealedCasePC", TRAC__DEVICE_TYPE__DESKTOP }, { "Mini", TRAC__DEVICE_TYPE__DESKTOP },
	{ "Stick", TRAC__DEVICE_TYPE__DESKTOP }, { "RackMount", TRAC__DEVICE_TYPE__SERVER },
	{ "PizzaBox", TRAC__DEVICE_TYPE__DESKTOP }, { "MiniTower", TRAC__DEVICE_TYPE__DESKTOP },
	{ "AllInOne", TRAC__DEVICE_TYPE__DESKTOP }, { "SpaceSaving", TRAC__DEVICE_TYPE__DESKTOP },
	{ "LunchBox", TRAC__DEVICE_TYPE__DESKTOP }, { "MiniPC", TRAC__DEVICE_TYPE__DESKTOP },
	{ "StickPC", TRAC__DEVICE_TYPE__DESKTOP }, { "Portable", TRAC__DEVICE_TYPE__LAPTOP },
	{ "Laptop", TRAC__DEVICE_TYPE__LAPTOP }, { "Notebook", TRAC__DEVICE_TYPE__LAPTOP },
	{ "SubNotebook", TRAC__DEVICE_TYPE__LAPTOP }, { "Convertible", TRAC__DEVICE_TYPE__LAPTOP },
	{ "Tablet", TRAC__DEVICE_TYPE__TABLET }, { "Detachable", TRAC__DEVICE_TYPE__TABLET },
	{ "Phone", TRAC__DEVICE_TYPE__SMARTPHONE },    /* of Android's GLPI agent */
	{ "MainServerChassis", TRAC__DEVICE_TYPE__SERVER },
	{ "RackMountChassis", TRAC__DEVICE_TYPE__SERVER },
	{ "Blade", TRAC__DEVICE_TYPE__SERVER }, { "Server", TRAC__DEVICE_TYPE__SERVER },
};

/* Product families in which all devices have the same type. */
static const struct typed_word families[] = {
	{ "EliteBook", TRAC__DEVICE_TYPE__LAPTOP }, { "ProBook", TRAC__DEVICE_TYPE__LAPTOP },
	{ "ZBook", TRAC__DEVICE_TYPE__LAPTOP }, { "ThinkPad", TRAC__DEVICE_TYPE__LAPTOP },
	{ "Latitude", TRAC__DEVICE_TYPE__LAPTOP }, { "MacBook", TRAC__DEVICE_TYPE__LAPTOP },
	{ "TravelMate", TRAC__DEVICE_TYPE__LAPTOP }, { "LIFEBOOK", TRAC__DEVICE_TYPE__LAPTOP },
	{ "Chromebook", TRAC__DEVICE_TYPE__LAPTOP }, { "VivoBook", TRAC__DEVICE_TYPE__LAPTOP },
	{ "ZenBook", TRAC__DEVICE_TYPE__LAPTOP }, { "Tecra", TRAC__DEVICE_TYPE__LAPTOP },
	{ "OptiPlex", TRAC__DEVICE_TYPE__DESKTOP }, { "EliteDesk", TRAC__DEVICE_TYPE__DESKTOP },
	{ "ProDesk", TRAC__DEVICE_TYPE__DESKTOP }, { "ThinkCentre", TRAC__DEVICE_TYPE__DESKTOP },
	{ "Veriton", TRAC__DEVICE_TYPE__DESKTOP }, { "ESPRIMO", TRAC__DEVICE_TYPE__DESKTOP },
	{ "iMac", TRAC__DEVICE_TYPE__DESKTOP }, { "PowerEdge", TRAC__DEVICE_TYPE__SERVER },
	{ "ProLiant", TRAC__DEVICE_TYPE__SERVER }, { "Mac mini", TRAC__DEVICE_TYPE__DESKTOP },
	{ "Mac Studio", TRAC__DEVICE_TYPE__DESKTOP }, { "Mac Pro", TRAC__DEVICE_TYPE__DESKTOP },
};

Trac__DeviceType found_type(const char *chassis, const char *model)
{
	char word[FOUND_TEXT];
	size_t used = 0;
	/* also "Sub Notebook" or "mini-tower" */
	for (; *chassis && used < TEXT_MAX; chassis++) {
		if (!strchr(" -_", *chassis))
			word[used++] = *chassis;
	}
	word[used] = '\0';
	for (size_t i = 0; i < sizeof chassis_words / sizeof *chassis_words; i++) {
		if (word_is(word, chassis_words[i].word))
			return chassis_words[i].type;
	}
	for (size_t i = 0; i < sizeof families / sizeof *families; i++) {
		if (strcasestr(model, families[i].word))
			return families[i].type;
	}
	return TRAC__DEVICE_TYPE__DEVICE_UNSPECIFIED;
}

void found_model(struct found_device *d, const char *product, const char *version)
{
	bool lenovo = !strncasecmp(d->maker, "lenovo", 6);
	char name[FOUND_TEXT];
	found_words(name, version, strlen(version));
	if (!lenovo || !name[0])
		found_words(name, product, strlen(product));
	memcpy(d->model, name, sizeof name);
}

size_t found_controller(const char *name)
{
	const size_t number = !strncmp(name, "nvme", 4) ? strspn(name + 4, "0123456789") : 0;
	return number && (name[4 + number] == 'n' || !name[4 + number]) ? 4 + number : 0;
}

void found_name(struct report_disk *m, const char *path)
{
	char name[FOUND_TEXT];
	path += strncmp(path, "/dev/", 5) ? 0 : 5;
	found_text(name, path, strlen(path));
	snprintf(m->name, sizeof m->name, "%.60s", name);
}

void found_wire(struct report_disk *m, const char *word)
{
	static const struct { const char *word; Trac__MediumInterface wire; } wires[] = {
		{ "nvme", TRAC__MEDIUM_INTERFACE__PCIE }, { "sata", TRAC__MEDIUM_INTERFACE__SATA },
		{ "sas", TRAC__MEDIUM_INTERFACE__SAS }, { "mmc", TRAC__MEDIUM_INTERFACE__MMC },
		{ "ide", TRAC__MEDIUM_INTERFACE__ATA_PARALLEL },
	};
	m->by_usb |= strcasestr(word, "usb") != NULL;
	for (size_t i = 0; i < sizeof wires / sizeof *wires; i++) {
		if (!strcasecmp(word, wires[i].word))
			m->interface = wires[i].wire;
	}
	if (m->interface == TRAC__MEDIUM_INTERFACE__PCIE)
		m->type = TRAC__MEDIUM_TYPE__NVME;
}

bool value_same(Trac__IdentifierKind kind, const char *a, const char *maker_a, const char *b,
		const char *maker_b)
{
	if (!*a || !*b)
		return false;
	struct ident x = ident_of(kind, a, maker_a), y = ident_of(kind, b, maker_b);
	return !x.junk && !y.junk && ident_same(&x, &y);
}

/* Keeps letters and digits, in upper case. "" for the name of a USB bridge, which says nothing of
 * the disk behind it. */
static size_t model_squeeze(const char *model, char to[FOUND_TEXT])
{
	size_t used = 0;
	for (; *model; model++) {
		if (isalnum((unsigned char)*model))
			to[used++] = (char)toupper((unsigned char)*model);
	}
	to[used] = '\0';
	return strstr(to, "USB") || strstr(to, "GENERIC") ? 0 : used;
}

/* Compares the longest piece that both have with the shorter name. */
bool model_agrees(const char *a, const char *b)
{
	char x[FOUND_TEXT], y[FOUND_TEXT];
	size_t size_x = model_squeeze(a, x), size_y = model_squeeze(b, y);
	size_t common = 0, shorter = size_x < size_y ? size_x : size_y;
	for (size_t i = 0; i < size_x; i++) {
		for (size_t k = 0; k < size_y; k++) {
			size_t n = 0;
			while (i + n < size_x && k + n < size_y && x[i + n] == y[k + n])
				n++;
			common = n > common ? n : common;
		}
	}
	return 4 * common >= 3 * shorter;
}
