/*
 * The forms that makers, standards and tools give to identifiers. Values are changed in place. They
 * must already be squeezed: upper case, without spaces, hyphens and colons.
 */
#ifndef TRAC_IDENT_FORM_H
#define TRAC_IDENT_FORM_H

#include <stddef.h>

#include "proto/base/limits.h"

/* Squeezes a value; also removes "S/N:" and braces. false: it was cut to TEXT_MAX. */
bool form_squeeze(const char *from, char to[TEXT_MAX + 1]);
/* True if text is exactly size digits, or hexadecimal digits. */
bool form_is_digits(const char *text, size_t size);
bool form_is_hex(const char *text, size_t size);

/* --- form.c: numbers defined by standards; false: malformed --- */

/* Replaces 32 hexadecimal digits by the smaller of their two byte orders; other values stay as they
 * are. */
void form_uuid(char value[TEXT_MAX + 1]);
/*
 * Normalises an IMEI, which ends in a Luhn digit. An IMEISV has 16 digits and no check digit, and
 * its first 14 digits identify the telephone as in an IMEI. It is therefore replaced by the IMEI of
 * these 14 digits, so that both are equal.
 */
bool form_imei(char value[TEXT_MAX + 1]);
/* The Luhn check digit for these digits. */
char form_luhn(const char *digits, size_t size);
/* Normalises 12 hexadecimal digits, also when written with points. */
bool form_mac(char value[TEXT_MAX + 1]);
/* Removes "0x", "naa.", "eui." or "wwn-" before hexadecimal digits. */
void form_wwn(char value[TEXT_MAX + 1]);

/* --- form_gs1.c --- */

/*
 * Normalises an SSCC, GRAI or GIAI by removing its application identifier. Accepts element strings,
 * also with parentheses, and urn:epc:id: forms. false: the check digit is wrong, or it is none of
 * them. A GIAI has no check digit, so any text of up to 30 letters and digits is accepted as one,
 * except 18 digits, which must be an SSCC.
 */
bool form_gs1(char value[TEXT_MAX + 1]);

/* --- form_maker.c --- */

/* Normalises a maker: "Hewlett-Packard", "HP Inc." and "HP" are equal. Empty: no maker. */
void form_maker(const char *maker, char scope[TEXT_MAX + 1]);
/* The maker that a typed name begins with: "HP EliteBook 840" and "H.P." are HP, which is no start
 * that form_maker() may know: it decides which events are about one device. NULL: unknown. */
const char *form_maker_known(const char *typed);
/* Removes what the bar codes of this maker contain around a serial. */
void form_serial(char value[TEXT_MAX + 1], const char *maker);
/* Dell's Express Service Code (9 to 11 digits) is the service tag (7 characters) read as a number
 * in base 36. These functions convert between them. false: not a code, or not a tag. */
bool form_dell_tag(const char *code, char tag[TEXT_MAX + 1]);
bool form_dell_code(const char *tag, char code[TEXT_MAX + 1]);

/* --- typed.c --- */

/* Skips what names a serial before it: "N° ", "SN:", "Numéro de série : ". */
const char *form_unlabelled(const char *text);

/* --- form_medium.c --- */

/*
 * Normalises the serial of a disk, given as reported. ATA stores text in 16-bit words, and old
 * tools swap their bytes ("DWW-" for "WD-W"). The key is the larger of both readings, since most
 * makers begin with a letter.
 */
void form_medium(const char *raw, char value[TEXT_MAX + 1]);

#endif
