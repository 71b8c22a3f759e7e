/* Finds what a file says of people, by the names that tools give it, in JSON, XML and lines. */
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/files/report.h"
#include "proto/base/bytes.h"
#include "proto/redaction/leaves.h"

/* A piece of the file. */
struct piece {
	uint8_t *at;
	size_t size;
};

/* The name of a value or of the group around it, in small letters without blanks, '_' and '-'. */
struct key {
	char text[48];
};

static struct key key_of(struct piece name)
{
	struct key k = { "" };
	size_t used = 0;
	for (size_t i = 0; i < name.size && name.at[i] != '='; i++) {
		const uint8_t c = name.at[i];
		if (c && strchr(" _-\t", c))
			continue;
		if (used == sizeof k.text - 1)
			return (struct key){ "" };
		k.text[used++] = (char)(c >= 'A' && c <= 'Z' ? c | 0x20 : c);
	}
	return k;
}

static bool is_among(const char *const *list, size_t count, const char *key)
{
	for (size_t i = 0; i < count; i++) {
		if (!strcmp(list[i], key))
			return true;
	}
	return false;
}
#define IS_AMONG(list, key) is_among(list, sizeof(list) / sizeof *(list), key)

/* Whether a value is personal wherever it stands. */
static bool is_personal(const char *key)
{
	static const char *const people[] = {
		"computername", "deviceid", "devicename", "email", "fqdn", "hostid", "hostname",
		"iccid",
		"imsi", "integratedcircuitcardidentity", "internationalmobilesubscriberidentity",
		"lastloggeduser", "login", "msisdn", "phonenumber", "ssid", "subscriberid",
		"userdomain", "userid", "username", "wifissid", "wincompany", "winowner",
		"workgroup",
	};
	return IS_AMONG(people, key);
}

/* Whether people write there what they like: only words that name nobody stay. */
static bool is_typed(const char *key)
{
	static const char *const typed[] = {
		"assettag", "company", "companyname", "customer", "label", "lastmountpoint",
		"mountpoint", "operator", "owner", "partlabel", "tag", "technician", "volumename",
	};
	return IS_AMONG(typed, key);
}

/* The same of what tools list in groups: "" is all that is in it. */
static bool is_typed_in(const char *group, const char *key)
{
	static const char *const typed[][2] = {
		{ "envs", "val" }, { "hardware", "description" }, { "localgroups", "member" },
		{ "localusers", "home" }, { "localusers", "name" }, { "printers", "name" },
		{ "processes", "cmd" }, { "processes", "user" },
		{ "userdata", "" }, { "users", "name" },
	};
	for (size_t i = 0; i < sizeof typed / sizeof *typed; i++) {
		if (!strcmp(typed[i][0], group) && (!*typed[i][1] || !strcmp(typed[i][1], key)))
			return true;
	}
	return false;
}

static bool overwrite(struct piece value)
{
	bool changed = false;
	for (size_t i = 0; i < value.size; i++) {
		changed |= value.at[i] != 'x';
		value.at[i] = 'x';
	}
	return changed;
}

static bool names_nobody(struct piece value)
{
	char text[TEXT_MAX + 1];
	if (value.size > TEXT_MAX)
		return false;
	memcpy(text, value.at, value.size);
	text[value.size] = '\0';
	return leaves_as_role(text);
}

/* Overwrites a value that says something of people, by its key and the group that it is in. */
static bool cut_value(const char *group, const char *key, struct piece value)
{
	const bool typed = is_typed(key) || is_typed_in(group, key);
	return (is_personal(key) || (typed && !names_nobody(value))) && overwrite(value);
}

static size_t blanks(const uint8_t *at, const uint8_t *end)
{
	size_t n = 0;
	while (at + n < end && (at[n] == ' ' || at[n] == '\t' || at[n] == '\r' || at[n] == '\n'))
		n++;
	return n;
}

/* The text of a JSON string whose opening quote is at from. */
static struct piece string_at(uint8_t *from, const uint8_t *end)
{
	struct piece s = { from + 1, 0 };
	while (s.at + s.size < end && s.at[s.size] != '"')
		s.size += s.at[s.size] == '\\' ? 2 : 1;
	if (s.at + s.size > end)
		s.size = (size_t)(end - s.at);
	return s;
}

static bool cut_json(enum report_format format, uint8_t *at, uint8_t *end)
{
	struct piece outer[REPORT_DEPTH_MAX + 1] = { { NULL, 0 } }, name = { NULL, 0 };
	unsigned depth = 0;
	bool cut = false;
	while (at < end) {
		if (*at == '{' && ++depth <= REPORT_DEPTH_MAX)
			outer[depth] = name;
		if (*at == '}' && depth) {
			/* the next one of a list is of the same name */
			name = depth <= REPORT_DEPTH_MAX ? outer[depth] : (struct piece){ NULL, 0 };
			depth--;
		}
		if (*at != '"') {
			at++;
			continue;
		}
		name = string_at(at, end);
		at = name.at + name.size + 1;
		if (at >= end)
			break;
		at += blanks(at, end);
		if (at >= end || *at != ':')
			continue;
		at += 1 + blanks(at + 1, end);
		if (at >= end || *at != '"')
			continue;
		const struct piece value = string_at(at, end);
		const struct piece in = outer[depth <= REPORT_DEPTH_MAX ? depth : 0];
		const struct key key = key_of(name), group = key_of(in);
		/* the first "id" of lshw is the name of the machine; cfgutil has "iPhone de
		 * Camille" */
		const bool is_own = format == REPORT_LSHW ? depth == 1 && !strcmp(key.text, "id")
			: !strcmp(key.text, "name")
				&& (format == REPORT_APPLE || !strcmp(group.text, "hardware"));
		cut |= is_own ? overwrite(value) : cut_value(group.text, key.text, value);
		at = value.at + value.size + 1;
	}
	return cut;
}

/* <LOGIN>value</LOGIN>, <key>DeviceName</key><string>value</string>, and the <NAME> of <HARDWARE>.
 * */
static bool cut_xml(uint8_t *at, uint8_t *end)
{
	struct key outer[REPORT_DEPTH_MAX + 1] = { { "" } }, named = { "" };
	unsigned depth = 0;
	bool cut = false;
	while (at < end && (at = memchr(at, '<', (size_t)(end - at)))) {
		uint8_t *name = at + 1, *close = memchr(at, '>', (size_t)(end - at));
		if (!close)
			break;
		at = close + 1;
		if (*name == '?' || *name == '!' || close[-1] == '/')
			continue;
		if (*name == '/') {
			depth -= depth > 0;
			continue;
		}
		size_t size = 0;
		while (name + size < close && !strchr(" \t\r\n", name[size]))
			size++;
		uint8_t *next = memchr(close, '<', (size_t)(end - close));
		const struct piece value = { close + 1, next ? (size_t)(next - close - 1) : 0 };
		const struct key key = key_of((struct piece){ name, size });
		bool own = false;
		/* what holds it, and what holds that: <user_data><entries><entry> */
		for (unsigned k = depth; k > 0 && k + 2 > depth && k <= REPORT_DEPTH_MAX; k--) {
			own |= !strcmp(outer[k].text, "hardware") && !strcmp(key.text, "name");
			cut |= cut_value(outer[k].text, key.text, value);
		}
		cut |= own ? overwrite(value)
			: cut_value("", !strcmp(key.text, "string") ? named.text : key.text, value);
		named = !strcmp(key.text, "key") ? key_of(value)
			: (struct key){ "" };
		if (++depth <= REPORT_DEPTH_MAX)
			outer[depth] = key;
	}
	return cut;
}

static bool cut_lines(uint8_t *at, uint8_t *end)
{
	bool cut = false;
	while (at < end) {
		uint8_t *stop = at, *next;
		while (stop < end && *stop != '\n' && *stop != '\r')
			stop++;
		next = stop < end ? stop + 1 : end;
		at += blanks(at, stop);
		uint8_t *colon = at < stop ? memchr(at, ':', (size_t)(stop - at)) : NULL;
		if (colon) {
			const struct key key = key_of((struct piece){ at, (size_t)(colon - at) });
			uint8_t *value = colon + 1 + blanks(colon + 1, stop);
			while (stop > value && stop[-1] == ' ')
				stop--;
			const struct piece typed = { value, (size_t)(stop - value) };
			cut |= cut_value("", key.text, typed);
		}
		at = next;
	}
	return cut;
}

/* nwipe logs what is typed into its menus of people: "Updated Organisation_Details.Op_Tech_Name
 * with value Camille in /etc/nwipe/nwipe.conf". */
static bool cut_nwipe(uint8_t *at, uint8_t *end)
{
	static const char typed[] = "Updated ", with[] = " with value ", in[] = " in /etc/";
	bool cut = false;
	while ((at = memmem(at, (size_t)(end - at), typed, sizeof typed - 1)) != NULL) {
		const uint8_t *setting = at + sizeof typed - 1;
		uint8_t *stop = memchr(at, '\n', (size_t)(end - at));
		stop = stop ? stop : end;
		uint8_t *value = memmem(at, (size_t)(stop - at), with, sizeof with - 1);
		at = stop;
		/* Organisation_Details and Selected_Customer; PDF_Certificate has no names */
		if (!value || !strchr("OS", *setting))
			continue;
		value += sizeof with - 1;
		const uint8_t *file = memmem(value, (size_t)(stop - value), in, sizeof in - 1);
		cut |= overwrite((struct piece){ value, (size_t)((file ? file : stop) - value) });
	}
	return cut;
}

static bool cut_bytes(enum report_format format, uint8_t *text, size_t size)
{
	uint8_t *end = text + size;
	uint8_t *first = text + blanks(text, end);
	if (format == REPORT_NWIPE)
		return cut_nwipe(text, end);
	if (first < end && (*first == '{' || *first == '['))
		return cut_json(format, text, end);
	return first < end && *first == '<' ? cut_xml(text, end) : cut_lines(text, end);
}

bool report_cut(enum report_format format, uint8_t *text, size_t size)
{
	const bool is_wide = size >= 2
			     && (!memcmp(text, "\xff\xfe", 2) || !memcmp(text, "\xfe\xff", 2));
	const size_t mark = text_mark_size(text, size);
	if (format == REPORT_PDF || format == REPORT_UNKNOWN || size == 0)
		return false;
	if (!is_wide)
		return cut_bytes(format, text + mark, size - mark);
	/* UTF-16: keys and signs are ASCII, so a byte for each letter is enough to find what goes.
	 * high: the offset of the more significant byte of each */
	const unsigned high = text[0] == 0xff;
	const size_t letters = size / 2 - 1;
	uint8_t *narrow = malloc(letters + 1);
	text += 2;
	for (size_t i = 0; i < letters; i++)
		narrow[i] = text[2 * i + high] ? '?' : text[2 * i + 1 - high];
	const bool cut = cut_bytes(format, narrow, letters);
	for (size_t i = 0; cut && i < letters; i++) {
		if (narrow[i] != 'x')
			continue;
		text[2 * i + high] = 0;
		text[2 * i + 1 - high] = 'x';
	}
	free(narrow);
	return cut;
}
