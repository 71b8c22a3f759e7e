/* QR codes made with libqrencode, printed on a terminal or written as SVG. */
#ifndef TRAC_DOCUMENTS_QR_H
#define TRAC_DOCUMENTS_QR_H

#include <stdio.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* Width of the white margin in modules; scanners need 4 (ISO 18004). */
#define QR_MARGIN 4

struct qr {
	unsigned size;        /* modules per side */
	uint8_t *dark;        /* owned; size * size bytes, 1: dark */
};

/* Uses error correction level M. FAULT_INPUT if the text is too long for a QR code. */
int qr_make(struct qr *q, const char *text, struct fault *f);
void qr_clear(struct qr *q);
/* x and y may lie outside the code, where all modules are light. */
bool qr_is_dark(const struct qr *q, int x, int y);
/* Finds the next dark modules side by side in row y, from *x on. Sets *x to the first and returns
 * their number, 0 at the end of the row. */
int qr_run(const struct qr *q, int *x, int y);

enum qr_style {
	QR_ASCII,             /* ## for each dark module, for terminals without UTF-8 */
	QR_BLOCKS,            /* half blocks, for terminals with dark text on light */
	QR_COLOUR,            /* half blocks in black on white in any terminal */
};
void qr_print(const struct qr *q, enum qr_style style, FILE *out);

/* Appends an SVG with sides of side_mm millimetres and the caption as text below the code. */
void qr_svg(const struct qr *q, unsigned side_mm, const char *caption, struct buffer *out);

#endif
