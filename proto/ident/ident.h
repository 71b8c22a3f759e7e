/*
 * Identifies devices: normalises identifiers, recognises junk, and lists the keys under which an
 * event is indexed. doc/spec/devices.md describes the identifiers.
 */
#ifndef TRAC_IDENT_IDENT_H
#define TRAC_IDENT_IDENT_H

#include "proto/base/limits.h"
#include "proto/wire/event.pb-c.h"

enum strength { WEAK, MEDIUM, STRONG };

/* A normalised identifier: equal texts mean equal identifiers. */
struct ident {
	Trac__IdentifierKind kind;
	enum strength strength;
	bool junk;                    /* "To be filled by O.E.M.", one repeated character ... */
	/*
	 * In upper case, without spaces, hyphens and "S/N:", and in one of several equivalent
	 * forms: a Dell code as the tag, an IMEISV as the IMEI of its first 14 digits, a UUID as
	 * the smaller and a MEDIUM_SERIAL as the larger of both byte orders, a GS1 key without its
	 * application identifier.
	 */
	char value[TEXT_MAX + 1];
	/* maker of a serial, structure that gave a label; "" for other kinds */
	char scope[TEXT_MAX + 1];
};

/* Normalises an identifier. Never fails: a value that cannot be normalised is junk. NULL fields of
 * i count as empty. */
void ident_normalise(const Trac__Identifier *i, struct ident *out);
/* The same for a value of that kind; maker: of a serial, or "". */
struct ident ident_of(Trac__IdentifierKind kind, const char *value, const char *maker);
/*
 * Cleans an identifier of at most TEXT_MAX bytes as people type it, before it is recorded: takes
 * off what names it ("N° 5CG...", "SN: 5CG...") and the maker behind it ("5CG... (HP)"), and takes
 * the value out of a scanned code of ours. Returns NULL, or why it is refused, as the end of a
 * sentence.
 */
const char *ident_typed(Trac__IdentifierKind kind, const char *typed, char out[TEXT_MAX + 1]);
/* Copies at most TEXT_MAX bytes of a text without characters that nobody sees. false: none is
 * there. */
bool ident_visible(const char *typed, char out[TEXT_MAX + 1]);
/* Whether a spreadsheet took the identifier for a number or a date: 4E+12, 12/10/2020. */
bool ident_is_spoilt(Trac__IdentifierKind kind, const char *text);
/*
 * Whether a text that is meant as the serial of one device holds several: "5CG8123ABC, 5CG8123ABD".
 * As one serial they would make one device of two, for good: who typed it is asked for one.
 */
bool ident_is_several(const char *typed);
/*
 * Why a text that a person entered as a serial is probably not what the label shows, as the end of
 * a sentence: a phrase such as "étiquette arrachée", or a Cyrillic or Greek letter. NULL: no
 * objection. This only guards new input. Such values in stored events keep their normal form.
 */
const char *ident_serial_refusal(const char *typed);
/* Why an IMEI, UUID or MAC address is none, as the end of a sentence; NULL: it is well formed, or
 * of another kind. */
const char *ident_form_refusal(Trac__IdentifierKind kind, const char *typed);
/* The same as ident_typed() for a maker: "HP EliteBook 840" and "H.P." are "HP", "inconnu" is "". */
void ident_maker_typed(const char *typed, char out[TEXT_MAX + 1]);
/*
 * Turns typed or scanned text into the value to search for. Removes the line end, the symbology
 * prefix ("]C1"), "S/N:", and what a code of ours has around the value (code.h).
 */
void ident_query(const char *typed, char value[TEXT_MAX + 1]);
/*
 * Returns the same value, followed by other values under which the device may be indexed: the tag
 * of a Dell Express Service Code and the code of a tag, the serial in a bar code of Lenovo, HP or
 * Apple, the IMEI of an IMEISV, a GS1 key without its application identifier, a WWN without "0x", a
 * disk's serial with its bytes swapped, a serial without "N°". Returns the number of different
 * values; 0: the text has no letter or digit. Devices found with them are candidates, not
 * necessarily the same device.
 */
#define IDENT_READINGS_MAX 11
unsigned ident_readings(const char *typed, char value[IDENT_READINGS_MAX][TEXT_MAX + 1]);
/* Normalises the name of a structure, donor or lot: case and outer spaces are ignored. */
void ident_scope(const char *from, char scope[TEXT_MAX + 1]);
/*
 * Replaces characters that look alike: O by 0, I and L by 1, S by 5, B by 8, Z by 2. Equal results
 * are only suggestions and never merge devices. out may be value.
 */
void ident_confusable(const char *value, char out[TEXT_MAX + 1]);
/*
 * Whether typed or scanned text is this identifier when it is read as its kind and its maker have
 * it: "S5CD43521HK" from the bar code of an HP is its serial 5CD43521HK.
 */
bool ident_is(const struct ident *id, const char *typed);
/* True for the serial of a disk, a memory module or a battery, which does not identify a device. */
bool ident_is_of_part(Trac__IdentifierKind kind);
/* Whether it is probably a disk by itself: its maker makes no computers, or its serial has the form
 * of a disk's. maker "": not known. Enough to ask a person, not to decide. */
bool ident_is_disk_like(const char *serial, const char *maker);
/* The same identifier with its owner: a label without a scope belongs to who recorded it. */
struct ident ident_owned(const struct ident *id, const char *author);
/* True if kind and value are equal, and also the scope of serials and labels. An absent scope
 * matches any. */
bool ident_same(const struct ident *a, const struct ident *b);
/* Reads one or two valid IMEIs, such as "356938035700195 / 356938035700203". Returns their number,
 * or 0 if the text contains anything else. */
#define IMEI_SIZE 16
unsigned ident_imeis(const char *typed, char out[2][IMEI_SIZE]);
/* True if a phone's serial number identifies nothing: it is junk, or Android's default. */
bool ident_is_phone_placeholder(const char *serial, const char *maker);
/* Copies an identifier without the asterisks that are printed around it under a bar code. Returns
 * `out`, or the text itself if it has none. */
const char *ident_unstarred(const char *typed, char out[TEXT_MAX + 1]);
/* True for an IMEI: 15 digits with a valid Luhn digit. */
bool luhn_is_valid(const char *digits);

#define SIREN_SIZE 9
#define SIRET_SIZE 14
/* Whether the last digit of a SIREN or SIRET fits the others. */
bool siret_is_valid(const char *digits);

#endif
