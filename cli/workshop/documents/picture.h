/* A picture that people give as a PNG file, such as the logo of a workshop. The only user of
 * libpng is picture.c. */
#ifndef TRAC_DOCUMENTS_PICTURE_H
#define TRAC_DOCUMENTS_PICTURE_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* Larger files are no logos: this is a photograph. */
#define PICTURE_BYTES_MAX (8 * 1024 * 1024)
/* Pixels after reading: 40 mm at 200 dots an inch. */
#define PICTURE_WIDTH_MAX 320
#define PICTURE_HEIGHT_MAX 160

struct picture {
	unsigned width, height;      /* 0: there is none */
	uint8_t *rgb;                /* owned; 3 bytes a pixel, row by row from the top */
};

/* Reads a PNG of any kind onto white, and makes it smaller if it exceeds the maximum. */
int picture_read(struct picture *p, struct span png, struct fault *f);
/* Copies pixels. -1: they are no picture of this size. */
int picture_copy(struct picture *p, unsigned width, unsigned height, struct span rgb);
void picture_clear(struct picture *p);

#endif
