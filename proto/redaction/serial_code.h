/*
 * The shared code of a serial number that the text filter withholds (proto/redaction/leaves.h).
 *
 * The code is a hash of the normalised serial number. It uses no key, so that all members, and
 * workshops that join later, record one device under one code. Anyone can therefore test a guess
 * against it. Logs contain these codes, so the hash must never change.
 */
#ifndef TRAC_REDACTION_SERIAL_CODE_H
#define TRAC_REDACTION_SERIAL_CODE_H

#include "proto/ident/ident.h"
#include "proto/redaction/erases.h"

/* Writes the code of a serial number that was typed as `typed` and normalised to `id`. Returns
 * false if it has none: it is another kind of identifier, a placeholder, a phrase or an e-mail
 * address. */
bool serial_code(const char *typed, const struct ident *id, struct alias *out);

/* The readings of a typed text (ident_readings()), each with its code. */
struct serial_readings {
	unsigned count;
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	struct alias code[IDENT_READINGS_MAX];
};

/* Lists the codes under which a typed text may have been recorded as a serial number. */
void serial_readings(const char *typed, struct serial_readings *out);

/* Whether a text of an event is one of these codes. */
bool serial_readings_have(const struct serial_readings *r, const char *text);

/* Whether an identifier is the code of an inventory number, whose text the reader lacks. */
bool ident_is_hidden_number(const struct ident *id);

#endif
