/*
 * The codes on our labels: what trac label puts into them, and what a scanner types of them. A code
 * is "TRAC:" and the identifier, or https://HOST/PATH/d/IDENTIFIER, which a telephone opens.
 */
#ifndef TRAC_IDENT_CODE_H
#define TRAC_IDENT_CODE_H

#include "proto/base/limits.h"

/* A longer address makes a code too fine for a label of 21 mm. */
#define PUBLIC_URL_MAX 64
/* The address, "/d/", and each byte of the identifier as %XX. */
#define CODE_MAX (PUBLIC_URL_MAX + 3 + 3 * TEXT_MAX)

/* True for https://HOST, https://HOST:PORT and https://HOST/PATH without a slash at the end, and
 * for http://127.0.0.1:PORT. */
bool public_url_is_valid(const char *text);
/* Writes the code of an identifier. url "": none. */
void code_make(const char *url, const char *value, char out[CODE_MAX + 1]);

/* Reads the identifier in a code, as a scanner types it. false: it is no code of ours. */
bool code_read(const char *typed, char value[TEXT_MAX + 1]);
/*
 * A scanner presses keys: set up for an English keyboard, it types "https://" on a French computer
 * as "httpsM!!", and the other way round as "https.>>". Returns what it meant by a code, or by a
 * command such as TRAC-UNDO; typed itself if that is how it stands there, or if it is neither.
 */
const char *code_keys(const char *typed, char room[CODE_MAX + 1]);
/* The same for a serial number, of which only the digits can tell: "(CG_'ààQQ\"" is 5CG8400AA3.
 * With caps lock it comes in small letters. */
const char *code_serial(const char *typed, char room[CODE_MAX + 1]);
/* Skips what precedes an identifier: white space, the three characters by which a scanner names the
 * symbology ("]C1", ISO/IEC 15424), "SN:" and "urn:uuid:". */
const char *code_start(const char *typed);

#endif
