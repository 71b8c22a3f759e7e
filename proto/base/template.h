/*
 * A message kept as its template and its arguments, so that it can be shown in another language
 * than the one it was written in. The parts are one text: the template, then each argument behind
 * TEMPLATE_ARGUMENT; a message of several pieces, joined by ": ", has TEMPLATE_NEXT between them.
 *
 * A width of 1 marks what is of the vocabulary of events: "%1s" is the name of a field or a kind,
 * or a word that a field accepts, and "%1u" or "%1s" behind the name of a field may be a value of
 * it. People read it as they type it: "%1s is %1llu" is "price_cents is 2000", in French "prix vaut
 * 20,00 euros". Catalogues have these templates without the mark. An argument between quotes, "%s"
 * or '%s', is what somebody typed, and never translated.
 */
#ifndef TRAC_BASE_TEMPLATE_H
#define TRAC_BASE_TEMPLATE_H

#include <stdarg.h>
#include <stddef.h>

#define TEMPLATE_ARGUMENT '\x1f'
#define TEMPLATE_NEXT '\x1e'

/* Writes the template, a format of printf(), and its arguments as text. false: they do not fit, and
 * out is empty. */
bool template_write(char *out, size_t room, const char *format, va_list arguments);

/* Copies the argument of that number, from 1 on, of the first piece. false: there is none, or it
 * does not fit. */
bool template_argument(const char *parts, unsigned number, char *out, size_t room);
/* The number of the first argument that is marked as vocabulary; 0: none is. */
unsigned template_marked(const char *parts);

/* Gives a text in another language, or as it is if it has none there. field: NULL for templates
 * and sentences; for what is marked as vocabulary, the last name marked before it in its piece, or
 * "". */
typedef const char *translator(const char *text, const char *field);

/* Fills the parts in, in the language of translate(); joint: what stands between pieces, ": " in
 * English. A translation may take its arguments in another order (%2$s). */
void template_fill(const char *parts, translator *translate, const char *joint, char *out,
		   size_t room);

#endif
