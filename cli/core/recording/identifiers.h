/* Cleans the identifiers of a new event. */
#ifndef TRAC_RECORDING_IDENTIFIERS_H
#define TRAC_RECORDING_IDENTIFIERS_H

#include "cli/core/fields/fields.h"

struct batch;

/* Returns true if the serial number is a placeholder, and an IMEI or an inventory number identifies
 * the device. */
bool recording_ignores_serial(const struct fields *l);
/* The maker is stored with the serial number. Without one, this call adds it to the model. */
int recording_keep_maker(struct fields *l, struct fault *f);
/* Applies these two functions. */
int recording_drop_placeholder(struct batch *b, struct fields *l, struct fault *f);
/* Writes the normalised identifier that best tells the device from others. Returns false if the
 * fields have none, or only placeholders. */
bool recording_find_device(const struct fields *l, char out[TEXT_MAX + 1]);

#endif
