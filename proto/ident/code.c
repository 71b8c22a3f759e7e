/* The codes on labels, and what scanners make of them. */
#include "proto/ident/code.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

#define LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
#define DIGITS "0123456789"

static char lower(char c)
{
	return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

/* start is in lower case. */
static bool starts_with(const char *text, const char *start)
{
	while (*start != '\0' && lower(*text) == *start) {
		text++;
		start++;
	}
	return *start == '\0';
}

/* --- making --- */

bool public_url_is_valid(const char *text)
{
	const size_t size = strlen(text);
	/* A demonstration on one machine has no certificate for TLS. */
	const bool is_local = !strncmp(text, "http://127.0.0.1:", 17);
	if (size > PUBLIC_URL_MAX || (!is_local && strncmp(text, "https://", 8) != 0))
		return false;
	const char *at = strchr(text, '/') + 2;
	const size_t host = strspn(at, LETTERS DIGITS ".-");
	if (host == 0 || strchr(".-", *at) || strchr(".-", at[host - 1]))
		return false;
	at += host;
	if (*at == ':') {
		const size_t port = strspn(at + 1, DIGITS);
		if (port == 0 || port > 5)
			return false;
		at += 1 + port;
	}
	return (*at == '\0' || *at == '/') && at[strspn(at, LETTERS DIGITS "/.-_")] == '\0'
	       && text[size - 1] != '/';
}

void code_make(const char *url, const char *value, char out[CODE_MAX + 1])
{
	static const char plain[] = LETTERS DIGITS ".-_";
	if (*url == '\0') {
		snprintf(out, CODE_MAX + 1, "TRAC:%s", value);
		return;
	}
	size_t used = (size_t)snprintf(out, CODE_MAX + 1, "%s/d/", url);
	for (; *value != '\0' && used + 3 <= CODE_MAX; value++)
		used += (size_t)snprintf(out + used, CODE_MAX + 1 - used,
					 strchr(plain, *value) ? "%c" : "%%%02X",
					 (unsigned char)*value);
}

/* --- reading --- */

const char *code_start(const char *typed)
{
	while (*typed == ' ' || (*typed >= '\t' && *typed <= '\r'))
		typed++;
	if (typed[0] == ']' && typed[1] != '\0' && strchr(LETTERS, typed[1]) && typed[2] != '\0')
		typed += 3;
	if (starts_with(typed, "sn:"))
		return typed + 3;
	return starts_with(typed, "urn:uuid:") ? typed + 9 : typed;
}

static int hex_digit(char c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	c = lower(c);
	return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

/* Copies the part of an address up to the next slash, query or fragment. Returns its end. */
static const char *read_part(const char *at, char value[TEXT_MAX + 1])
{
	size_t used = 0;
	for (; *at != '\0' && !strchr("/?#", *at) && used < TEXT_MAX; at++) {
		const int high = *at == '%' ? hex_digit(at[1]) : -1;
		const int low = high >= 0 ? hex_digit(at[2]) : -1;
		value[used++] = *at;
		if (low < 0 || (high == 0 && low == 0))
			continue;
		value[used - 1] = (char)(high << 4 | low);
		at += 2;
	}
	value[used] = '\0';
	return at;
}

/* Finds the text behind the last such folder of an address; NULL: there is none. */
static const char *behind(const char *address, const char *folder)
{
	const char *last = NULL;
	for (; *address != '\0'; address++) {
		if (*address == '/' && starts_with(address, folder))
			last = address + strlen(folder);
	}
	return last;
}

static bool read_address(const char *typed, char value[TEXT_MAX + 1])
{
	const char *at = strstr(typed, "://");
	const char *ours = at ? behind(at, "/d/") : NULL;
	const char *other = at ? behind(at, "/obj/") : NULL;
	if (ours) {
		/* the addresses of other sites go on: .../d/NAME/edit */
		at = read_part(ours, value);
		at += *at == '/';
		if (value[0] != '\0' && (*at == '\0' || *at == '?' || *at == '#'))
			return true;
	}
	if (other)
		read_part(other, value);
	return other != NULL;
}

/* --- keyboards --- */

/* The keys that differ, as far as codes need them: what a scanner for English keyboards types on a
 * French computer, and one for French keyboards on an English computer. */
static const struct key {
	char meant;
	const char *on_french, *on_english;
} keys[] = {
	{ '1', "&", "!" }, { '2', "é", "@" }, { '3', "\"", "#" }, { '4', "'", "$" },
	{ '5', "(", "%" }, { '6', "-", "^" }, { '7', "è", "&" }, { '8', "_", "*" },
	{ '9', "ç", "(" }, { '0', "à", ")" }, { 'a', "q", "q" }, { 'q', "a", "a" },
	{ 'w', "z", "z" }, { 'z', "w", "w" }, { 'm', ",", ";" }, { 'A', "Q", "Q" },
	{ 'Q', "A", "A" }, { 'W', "Z", "Z" }, { 'Z', "W", "W" }, { 'M', "?", ":" },
	{ '.', ":", "<" }, { '/', "!", ">" }, { ':', "M", "." }, { '-', ")", "6" },
	{ '_', "°", "8" }, { '%', "5", "\"" },
	/* with caps lock */
	{ '2', "É", "@" }, { '7', "È", "&" }, { '9', "Ç", "(" }, { '0', "À", ")" },
};

/* The character that was meant by the keys at *text, which moves on; '\0': none of a code. */
static char key_meant(const char **text, bool on_french)
{
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		const char *typed = on_french ? keys[i].on_french : keys[i].on_english;
		if (strncmp(*text, typed, strlen(typed)) == 0) {
			*text += strlen(typed);
			return keys[i].meant;
		}
	}
	const char c = *(*text)++;
	return strchr(LETTERS, c) && !strchr("mM", c) ? c : '\0';
}

/* false: some key gives nothing that a code has. */
static bool read_keys(const char *typed, bool on_french, char out[CODE_MAX + 1])
{
	size_t used = 0;
	while ((unsigned char)*typed > ' ' && used < CODE_MAX) {
		out[used] = key_meant(&typed, on_french);
		if (out[used++] == '\0')
			return false;
	}
	out[used] = '\0';
	return (unsigned char)*typed <= ' ';
}

const char *code_keys(const char *typed, char room[CODE_MAX + 1])
{
	/* how https://, TRAC: and TRAC- begin there */
	static const struct { const char *start; bool on_french; } row[] = {
		{ "httpsm!!", true }, { "trqcm", true }, { "trqc)", true },
		{ "https.>>", false }, { "trqc.", false }, { "trqc6", false },
	};
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		if (starts_with(typed, row[i].start) && read_keys(typed, row[i].on_french, room))
			return room;
	}
	return typed;
}

/* So many signs speak for digits that a French keyboard gives without shift. */
static unsigned count_signs(const char *typed, bool is_small)
{
	/* the first four never stand beside capitals alone, the others may, as in L'ATELIER and
	 * NÉANT; small letters with them are words: testé */
	static const char *const sure[] = { "é", "è", "ç", "à", "É", "È", "Ç", "À" };
	unsigned letters = 0, signs = 0;
	for (size_t i = 0; i < sizeof sure / sizeof *sure; i++)
		letters += !strstr(typed, sure[i]) ? 0 : i < 4 ? 2 : 1;
	const char *other = is_small ? "\"&(_" : "\"&'(_";
	for (const char *at = typed; (at = strpbrk(at, other)); at++)
		signs += *at == '"' ? 2 : 1;
	return is_small && signs == 0 ? 0 : letters + signs;
}

const char *code_serial(const char *typed, char room[CODE_MAX + 1])
{
	const bool has_small = strpbrk(typed, "abcdefghijklmnopqrstuvwxyz");
	const bool has_large = strpbrk(typed, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
	if (strlen(typed) > TEXT_MAX || strpbrk(typed, DIGITS " ") || (has_small && has_large)
	    || count_signs(typed, has_small) < 2)
		return typed;
	return read_keys(typed, true, room) ? room : typed;
}

bool code_read(const char *typed, char value[TEXT_MAX + 1])
{
	char room[CODE_MAX + 1];
	typed = code_keys(code_start(typed), room);
	if (!starts_with(typed, "trac:"))
		return read_address(typed, value);
	snprintf(value, TEXT_MAX + 1, "%s", typed + 5);
	return true;
}
