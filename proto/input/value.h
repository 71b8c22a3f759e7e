/*
 * Parses values as people and files write them, by the type of their field. A refusal names the
 * field and says what is accepted.
 */
#ifndef TRAC_INPUT_VALUE_H
#define TRAC_INPUT_VALUE_H

#include "proto/base/limits.h"
#include "proto/event/kind.h"

/*
 * name is the field's name as the user typed it. Its ending gives the unit of a bare number, which
 * programs write; people may name theirs: _bytes accepts "16 GiB", _cents "12,34" and "15 €",
 * _percent "81 %", _grams "1,9 kg". A number that can be read in two ways, as "1.234 kg", is
 * refused with both.
 */
int value_number(const char *name, const char *text, uint64_t *out, struct fault *f);
/* Reads a text of decimal digits only. false: it is something else, or too large. */
bool value_digits(const char *text, uint64_t *out);

/*
 * Fields that people fill in under a name of their own, in their own units: "price" in euros is
 * price_cents. Returns the name of the program's field; NULL: none.
 */
const char *value_own_field(const char *name);
/* The other way round: the name for people, and what it accepts, in a few words. NULL: none. */
const char *value_own_name(const char *field, bool fr, const char **accepted);
/*
 * Turns what people type for a program's field ("price_cents") into what that field accepts. A bare
 * number is in euros, kilograms, kilometres, of memory_bytes in GiB, and of other sizes in GB:
 * "15" is "15,00", "256" is "256GB". name is the one that was typed, for messages.
 */
#define VALUE_OWN_SIZE 32
int value_own(const char *name, const char *field, const char *text, char out[VALUE_OWN_SIZE],
	      struct fault *f);

int value_signed(const char *name, const char *text, int64_t *out, struct fault *f);
int value_yes(const char *name, const char *text, bool *out, struct fault *f);
int value_word(const char *name, const ProtobufCEnumDescriptor *e, const char *text, int *out,
	       struct fault *f);

/*
 * Texts of a fixed form, as people type them, become what event_checked() accepts: "2a" is 2A,
 * "213 103 956 00011" a SIRET, "12/3/2026" is 2026-03-12. field is the name in event.proto, name
 * the one that was typed. Returns 1 when the text stays as it is, and 0 when out is to replace it;
 * -1: it is refused, as a postal code where the INSEE code belongs.
 */
#define VALUE_TEXT_SIZE (TEXT_MAX + 1)
int value_text(const char *name, const char *field, const char *text, char out[VALUE_TEXT_SIZE],
	       struct fault *f);
/* The parts of it, for at most TEXT_MAX bytes. kind is one of Trac__IdentifierKind. */
int value_commune(const char *name, const char *text, char out[VALUE_TEXT_SIZE], struct fault *f);
int value_department(const char *name, const char *text, char out[VALUE_TEXT_SIZE],
		     struct fault *f);
int value_identifier(const char *name, int kind, const char *text, char out[VALUE_TEXT_SIZE],
		     struct fault *f);

/* Accepts "+01:00", "Z" or minutes. */
int value_zone(const char *text, int *minutes, struct fault *f);

#endif
