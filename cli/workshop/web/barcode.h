/* Finds bar codes and QR codes in a camera frame, with libzbar. */
#ifndef TRAC_WEB_BARCODE_H
#define TRAC_WEB_BARCODE_H

#include <jansson.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

#define BARCODE_SIDE_MAX 1024

/*
 * `grey` has one byte for each pixel, row by row, so no image format is parsed. Returns the codes
 * as a browser's BarcodeDetector does: [{"rawValue", "format", "cornerPoints": [{"x", "y"}]}].
 * NULL with FAULT_INPUT: the size is wrong. NULL with FAULT_ABSENT: libzbar is not installed.
 * Call it in a child process only: the library is never unloaded.
 */
json_t *barcodes_find(struct span grey, unsigned long width, unsigned long height, struct fault *f);

#endif
