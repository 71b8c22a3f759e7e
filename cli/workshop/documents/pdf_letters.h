/*
 * Converts UTF-8 to the letters of a PDF document. Used only by pdf.c.
 *
 * A letter below PDF_WIDE is a byte of WinAnsi, which the main fonts cover. Any other letter is a
 * Unicode code point, and needs the Unicode font. The result never depends on installed fonts.
 */
#ifndef TRAC_DOCUMENTS_PDF_LETTERS_H
#define TRAC_DOCUMENTS_PDF_LETTERS_H

#include <stddef.h>
#include <stdint.h>

#define PDF_WIDE 0x100
/* No letter stands for a character beyond the trade mark sign. */
#define PDF_CHARACTER_END 0x2123

enum pdf_alphabet {
	PDF_LATIN_SHORT, /* WinAnsi; other letters lose their accents, or become '?' */
	PDF_LATIN,       /* the same, but with "[U+0416]" instead of '?' */
	PDF_UNICODE,     /* also all of Latin, Greek, Cyrillic, Armenian and Georgian */
};

/* Writes as many letters as fit, and a terminating 0. Returns their number. */
size_t pdf_letters(const char *text, enum pdf_alphabet alphabet, uint16_t *out, size_t room);
/* The Unicode code point of a letter. */
uint32_t pdf_character(uint16_t letter);
/* A byte of WinAnsi that is about as wide as this wide letter; 0 for a combining accent. */
uint8_t pdf_similar_byte(uint16_t letter);

#endif
