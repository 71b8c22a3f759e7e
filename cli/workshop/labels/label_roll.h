/*
 * Labels for the rolls of label printers: a QR code, the identifier, the model, the workshop and a
 * Code 128. The output is a PDF with one label on each page (Brother, Dymo), or ZPL (Zebra).
 */
#ifndef TRAC_LABELS_LABEL_ROLL_H
#define TRAC_LABELS_LABEL_ROLL_H

#include "cli/workshop/labels/labels.h"
#include "proto/base/bytes.h"
#include "proto/base/fault.h"

struct label_roll {
	unsigned width_mm, height_mm;
	unsigned dpi; /* of the printer: each bar is a whole number of its dots wide */
	bool is_zpl;
	const char *workshop;
};

/* Parses a size such as "62x29", and a resolution, which may be NULL. Set is_zpl first.
 * FAULT_USAGE. */
int label_roll_parse(struct label_roll *roll, const char *size, const char *dpi, struct fault *f);

/* Appends the labels to `out`. Returns the number of those whose identifier does not fit into a
 * Code 128, so that they have only the QR code, or -1. */
int label_roll_write(const struct label_roll *roll, const struct label *label, unsigned count,
		     struct buffer *out, struct fault *f);

#endif
