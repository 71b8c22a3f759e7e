/* Writes and parses attestations, and carries them in bundles. */
#include "proto/bundle/attestation.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/event/check.h"
#include "proto/ident/ident.h"
#include "proto/wire/unpack.h"

/* The first line of a checkpoint has no space, so neither text can be mistaken for the other. */
#define TITLE "tracd attestation v1\n"
/* No origin contains this character. */
#define PIECE_MARK '+'
#define BASE64_ROOM(size) (4 * (((size) + 2) / 3) + 1)
/* 9999-12-31 */
#define TIME_MAX_S UINT64_C(253402300799)

static_assert(BASE64_ROOM(ATTESTATION_PIECE_SIZE) <= ORIGIN_MAX, "a piece is an origin");

bool donor_number(const char *typed, char out[TEXT_MAX + 1])
{
	ident_scope(typed, out);
	if (!rna_is_valid(out) && !siret_is_valid(out))
		out[0] = '\0';
	return out[0] != '\0';
}

bool index_list_add(struct index_list *l, uint64_t index)
{
	if (l->count > 0 && index <= l->index[l->count - 1])
		return false;
	ARRAY_MORE(l->index, l->count, l->room);
	l->index[l->count++] = index;
	return true;
}

struct attested_log *attestation_log(struct attestation *a, const char *origin)
{
	for (unsigned i = 0; i < a->log_count; i++) {
		if (strcmp(a->log[i].origin, origin) == 0)
			return &a->log[i];
	}
	if (a->log_count == LOGS_MAX)
		return NULL;
	ARRAY_MORE(a->log, a->log_count, a->log_room);
	struct attested_log *l = &a->log[a->log_count++];
	*l = (struct attested_log){ .size = 0 };
	snprintf(l->origin, sizeof l->origin, "%s", origin);
	return l;
}

void attestation_clear(struct attestation *a)
{
	for (unsigned i = 0; i < a->log_count; i++) {
		free(a->log[i].devices.index);
		free(a->log[i].entries.index);
	}
	free(a->log);
	*a = (struct attestation){ .log = NULL };
}

/* --- writing --- */

/* "entries 3-14 20" */
static void write_indexes(const char *word, const struct index_list *l, struct buffer *out)
{
	write_format(out, "%s", word);
	for (unsigned first = 0, last = 0; first < l->count; first = ++last) {
		while (last + 1 < l->count && l->index[last + 1] == l->index[last] + 1)
			last++;
		write_format(out, " %" PRIu64, l->index[first]);
		if (last > first)
			write_format(out, "-%" PRIu64, l->index[last]);
	}
	write_u8(out, '\n');
}

void attestation_write(const struct attestation *a, struct buffer *out)
{
	char root[BASE64_ROOM(HASH_SIZE)];
	write_format(out, TITLE "hub %s\ntime %" PRId64 "\n", a->hub, a->time_s);
	if (a->is_lagging)
		write_format(out, "lagging\n");
	if (*a->donor)
		write_format(out, "donor %s\n", a->donor);
	for (unsigned i = 0; i < a->log_count; i++) {
		const struct attested_log *l = &a->log[i];
		base64_write(root, l->root.b, HASH_SIZE);
		write_format(out, "log %s %" PRIu64 " %s\n", l->origin, l->size, root);
		write_indexes("devices", &l->devices, out);
		write_indexes("entries", &l->entries, out);
	}
}

void attestation_sign(const struct attestation *a, const struct signer *s, struct buffer *out)
{
	uint8_t signature[SIGNATURE_SIZE];
	char text[BASE64_ROOM(SIGNATURE_SIZE)];
	const size_t start = out->used;
	attestation_write(a, out);
	if (out->failed)
		return;
	signer_sign(s, (struct span){ out->data + start, out->used - start }, signature);
	base64_write(text, signature, sizeof signature);
	write_format(out, "signature %s\n", text);
}

/* --- parsing --- */

static bool take_number(struct span *s, uint64_t most, uint64_t *out)
{
	size_t digits = 0;
	*out = 0;
	while (digits < s->size && s->data[digits] >= '0' && s->data[digits] <= '9' && *out <= most)
		*out = 10 * *out + (uint64_t)(s->data[digits++] - '0');
	if (digits == 0 || *out > most || (digits > 1 && s->data[0] == '0'))
		return false;
	s->data += digits;
	s->size -= digits;
	return true;
}

/* Parses the rest of a line as exactly size bytes. */
static bool take_base64(struct span *s, const char *word, uint8_t *out, size_t size)
{
	struct span line;
	return span_take_word(s, word) && span_take_line(s, &line)
	       && base64_read(out, size, (const char *)line.data, line.size) == (long)size;
}

/* *left limits the indexes of all logs together, because a short range can name very many. */
static bool take_indexes(struct span *s, const char *word, uint64_t size, unsigned *left,
			 struct index_list *out)
{
	if (!span_take_word(s, word))
		return false;
	while (span_take_word(s, " ")) {
		uint64_t first;
		if (!take_number(s, ENTRIES_MAX, &first))
			return false;
		uint64_t last = first;
		if (span_take_word(s, "-")
		    && (!take_number(s, ENTRIES_MAX, &last) || last <= first))
			return false;
		if (last >= size || last - first >= *left)
			return false;
		*left -= (unsigned)(last - first + 1);
		while (first <= last && index_list_add(out, first))
			first++;
		if (first <= last)
			return false;
	}
	return span_take_word(s, "\n");
}

static bool take_logs(struct span *s, struct attestation *a)
{
	unsigned devices = LOOKUP_WIDE_EVENTS_MAX, entries = LOOKUP_WIDE_EVENTS_MAX;
	char origin[ORIGIN_MAX + 1];
	while (span_take_word(s, "log ")) {
		const unsigned before = a->log_count;
		if (!span_take_field(s, "", ' ', origin, sizeof origin) || !strchr(origin, '/'))
			return false;
		struct attested_log *l = attestation_log(a, origin);
		if (!l || a->log_count == before || !take_number(s, ENTRIES_MAX, &l->size)
		    || !take_base64(s, " ", l->root.b, HASH_SIZE)
		    || !take_indexes(s, "devices", l->size, &devices, &l->devices)
		    || !take_indexes(s, "entries", l->size, &entries, &l->entries))
			return false;
	}
	return true;
}

bool attestation_take(struct span *rest, struct attestation *out)
{
	const struct span all = *rest;
	uint64_t time_s;
	*out = (struct attestation){ .log = NULL };
	if (!span_take_field(rest, TITLE "hub ", '\n', out->hub, sizeof out->hub)
	    || !span_take_word(rest, "time ") || !take_number(rest, TIME_MAX_S, &time_s)
	    || !span_take_word(rest, "\n"))
		return false;
	out->time_s = (int64_t)time_s;
	out->is_lagging = span_take_word(rest, "lagging\n");
	if (span_take_word(rest, "donor ")
	    && (!span_take_field(rest, "", '\n', out->donor, sizeof out->donor) || !*out->donor))
		return false;
	if (!take_logs(rest, out))
		return false;
	out->text = (struct span){ all.data, all.size - rest->size };
	return take_base64(rest, "signature ", out->signature, SIGNATURE_SIZE);
}

/* --- in a bundle --- */

/* Released verifiers reject a new field, but ignore a known checkpoint of size 0. */
void attestations_attach(struct span all, struct buffer *bundle)
{
	char text[ORIGIN_MAX + 1] = { PIECE_MARK };
	Trac__KnownHead piece = TRAC__KNOWN_HEAD__INIT, *list = &piece;
	Trac__Bundle more = TRAC__BUNDLE__INIT;
	piece.origin = text;
	piece.has_size = piece.has_held = true;
	more.n_known = 1;
	more.known = &list;
	for (size_t at = 0; at < all.size; at += ATTESTATION_PIECE_SIZE) {
		const size_t left = all.size - at;
		base64_write(text + 1, all.data + at,
			     left < ATTESTATION_PIECE_SIZE ? left : ATTESTATION_PIECE_SIZE);
		pack(&more, bundle);
	}
}

size_t attestations_room(const Trac__Bundle *b)
{
	return (LOGS_MAX - b->n_known) * ATTESTATION_PIECE_SIZE;
}

bool attestations_extract(const Trac__Bundle *b, struct buffer *out)
{
	for (size_t i = 0; i < b->n_known; i++) {
		const char *text = b->known[i]->origin;
		uint8_t piece[ATTESTATION_PIECE_SIZE];
		if (*text != PIECE_MARK)
			continue;
		const long size = base64_read(piece, sizeof piece, text + 1, strlen(text + 1));
		if (size < 0 || b->known[i]->size > 0)
			return false;
		write_bytes(out, piece, (size_t)size);
	}
	return !out->failed;
}
