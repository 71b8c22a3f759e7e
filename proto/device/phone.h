/* What is special about phones, and about tablets, which are built like them. */
#ifndef TRAC_DEVICE_PHONE_H
#define TRAC_DEVICE_PHONE_H

#include "proto/device/life.h"

bool type_is_phone(Trac__DeviceType type);
/* A device of unknown type is a phone if it has an IMEI. */
bool life_is_phone(const struct life *l);
/* Returns the first IMEI of the device, or NULL. */
const struct ident *life_imei(const struct life *l);
/* Returns the serial number that the device has in common with another phone, or NULL. */
const struct ident *life_shared_serial(const struct life *l);
/* True if the serial number of a medium is an identifier of the phone itself, which is how tools
 * and people name its built-in storage. */
bool phone_names_storage(const struct life *l, const char *medium_serial);
/* True if the erasure has destroyed the key of a phone's encrypted storage (doc/erasure.md). */
bool phone_is_purged(const struct life *l, const Trac__DataErased *erasure);

#endif
