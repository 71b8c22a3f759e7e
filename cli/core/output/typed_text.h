/* The cleaning of text that people type or paste, which is the same at every entrance. */
#ifndef TRAC_OUTPUT_TYPED_TEXT_H
#define TRAC_OUTPUT_TYPED_TEXT_H

#include "proto/base/fault.h"

/*
 * Makes one line of the text, in place. Each tab and each line break becomes a space, and the
 * spaces at both ends are then removed. Direction controls, such as U+202E, are dropped. Any other
 * control character, and any byte that is not UTF-8, is refused with the name of the field.
 *
 * A text without control characters stays exactly as it is, because the ids of imported events and
 * the comparison of a retry depend on it.
 */
int typed_text_clean(const char *field, char *text, struct fault *f);

#endif
