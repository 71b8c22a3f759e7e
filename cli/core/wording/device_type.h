/* The names that people give to the types of devices. */
#ifndef TRAC_WORDING_DEVICE_TYPE_H
#define TRAC_WORDING_DEVICE_TYPE_H

/* Returns the translated name for that many devices, or NULL if the type has no name of its own.
 * `word` is a value of device_type, or "disk". */
const char *device_type_plural(const char *word, unsigned count);
/* The same for one device, but never NULL. */
const char *device_type_name(const char *word);

#endif
