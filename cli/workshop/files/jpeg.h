/* Removes the metadata from a JPEG file, without decoding its pixels. */
#ifndef TRAC_FILES_JPEG_H
#define TRAC_FILES_JPEG_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* Appends only the segments that a decoder needs. EXIF, XMP, colour profiles, thumbnails, comments
 * and anything after the end of the image are left out. FAULT_INPUT: the file is not a whole JPEG,
 * or a side has more than side_max pixels. */
int jpeg_strip(struct span jpeg, unsigned side_max, struct buffer *out, struct fault *f);

#endif
