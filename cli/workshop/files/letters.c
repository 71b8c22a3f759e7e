/* Finds the character set of a text, and converts it with iconv. */
#include "cli/workshop/files/letters.h"

#include <errno.h>
#include <iconv.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#define BLOCK 65536

/* What the bytes of a text say of its character set. */
struct seen {
	unsigned line;           /* the first line that is not UTF-8; 0: none */
	bool has_utf8;           /* a letter of several bytes that is UTF-8 */
	unsigned due, done;      /* bytes of the current letter: still to come, and read */
	bool has_lf, has_cr;     /* old Macintoshes end lines with a carriage return alone */
	unsigned accents[3];     /* the letters that each set below would make of it */
};

/* Sets of one byte a letter, and where they have é, è and É, without which no French list is
 * written. The other sets have signs there that such lists do not have. Excel writes the last two
 * as "CSV (MS-DOS)" and "CSV (Macintosh)". */
static const struct { char name[13], accents[4]; } sets[3] = {
	{ "WINDOWS-1252", "\xe9\xe8\xc9" }, { "CP850", "\x82\x8a\x90" },
	{ "MACINTOSH", "\x8e\x8f\x83" },
};

/* The number of bytes that follow the first byte of a letter; -1: no letter begins with it. */
static int followers(int byte)
{
	if (byte < 0x80)
		return 0;
	if (byte >= 0xc2 && byte < 0xe0)
		return 1;
	if (byte >= 0xe0 && byte < 0xf0)
		return 2;
	return byte >= 0xf0 && byte < 0xf5 ? 3 : -1;
}

static void see(struct seen *s, int byte, unsigned line)
{
	if (s->due && (byte & 0xc0) == 0x80) {
		s->has_utf8 |= --s->due == 0;
		return;
	}
	const int due = followers(byte);
	if ((s->due || due < 0) && !s->line)
		s->line = line;
	s->due = due > 0 ? (unsigned)due : 0;
}

static struct seen letters_look(FILE *in)
{
	struct seen s = { .line = 0 };
	unsigned line = 1;
	int got;
	rewind(in);
	while ((got = getc_unlocked(in)) != EOF) {
		see(&s, got, line);
		line += got == '\n';
		s.has_cr |= got == '\r';
		for (unsigned i = 0; got >= 0x80 && i < 3; i++)
			s.accents[i] += strchr(sets[i].accents, got) != NULL;
	}
	s.has_lf = line > 1;
	if (s.due && !s.line)
		s.line = line;
	rewind(in);
	return s;
}

static void end_lines(char *text, size_t size)
{
	for (char *at = text; (at = memchr(at, '\r', size - (size_t)(at - text))); at++)
		*at = '\n';
}

/* Converts what is in the block; returns the number of bytes that are left for the next one. */
static size_t convert_block(iconv_t to, char *block, size_t size, FILE *out)
{
	char text[BLOCK], *at = block;
	size_t left = size;
	while (left) {
		char *end = text;
		size_t room = sizeof text;
		const size_t rc = iconv(to, &at, &left, &end, &room);
		const int why = errno;
		fwrite(text, 1, (size_t)(end - text), out);
		if (rc == (size_t)-1 && why != E2BIG)
			break;
	}
	memmove(block, at, left);
	return left;
}

static int convert(FILE *in, iconv_t to, const char *set, bool by_returns, FILE *out,
		   struct fault *f)
{
	char block[BLOCK];
	size_t left = 0, got;
	while ((got = fread(block + left, 1, sizeof block - left, in)) > 0) {
		if (by_returns)
			end_lines(block + left, got);
		left = convert_block(to, block, left + got, out);
		/* a letter has at most 4 bytes: more than that was refused, not cut */
		if (left >= 4)
			break;
	}
	if (left)
		return fault_set(f, FAULT_INPUT, "the character encoding is neither UTF-8 nor %s. "
						 "Save the list as .xlsx or as \"CSV UTF-8\"", set);
	if (ferror(in) || fflush(out) != 0)
		return fault_set(f, FAULT_IO, "cannot convert the file to UTF-8: %s",
					      strerror(errno));
	return 0;
}

static FILE *converted(FILE *in, const char *set, bool by_returns, struct fault *f)
{
	const iconv_t to = iconv_open("UTF-8", set);
	FILE *out = to == (iconv_t)-1 ? NULL : tmpfile();
	if (!out)
		fault_set(f, FAULT_IO, "cannot convert the file from %s: %s", set, strerror(errno));
	if (out && convert(in, to, set, by_returns, out, f) < 0) {
		fclose(out);
		out = NULL;
	}
	if (to != (iconv_t)-1)
		iconv_close(to);
	return out;
}

FILE *letters_open(FILE *in, const char **set, struct fault *f)
{
	unsigned char mark[2] = { 0 };
	*set = NULL;
	rewind(in);
	const size_t size = fread(mark, 1, sizeof mark, in);
	if (size == 2 && mark[0] + mark[1] == 0xff + 0xfe && mark[0] >= 0xfe)
		*set = mark[0] == 0xff ? "UTF-16LE" : "UTF-16BE";
	if (*set)
		return converted(in, *set, false, f);
	const struct seen s = letters_look(in);
	const bool by_returns = s.has_cr && !s.has_lf;
	if (!s.line)
		return by_returns ? converted(in, "UTF-8", true, f) : in;
	/* a text in Windows-1252 holds no letter of UTF-8 but by a rare chance */
	if (s.has_utf8) {
		fault_set(f, FAULT_INPUT, "line %u: the file mixes UTF-8 with another character "
					  "encoding. Save the list as .xlsx or as \"CSV UTF-8\"",
					  s.line);
		return NULL;
	}
	unsigned best = s.accents[1] > s.accents[0];
	best = s.accents[2] > s.accents[best] ? 2 : best;
	*set = sets[best].name;
	return converted(in, *set, by_returns, f);
}
