/*
 * The recovery code, from which the keys of a node's backups are derived. It has 120 secret bits.
 * People keep it on paper, and the node keeps it in keys/recovery.key.
 *
 * The first code is derived from the hash key. A copy of the keys therefore opens the backups of
 * an upgraded node, even if nobody has read the code yet. A replacement is random.
 */
#ifndef TRAC_FILES_RECOVERY_H
#define TRAC_FILES_RECOVERY_H

#include <stdint.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/note/secret.h"

#define RECOVERY_KEY_PATH "keys/recovery.key"
/* This file exists once somebody has typed the current code back. */
#define RECOVERY_CONFIRMED "recovery-confirmed"

#define RECOVERY_BYTES 15
/* Seven groups of four characters, with hyphens between them and a NUL. */
#define RECOVERY_TEXT_SIZE 35
#define RECOVERY_ID_SIZE 9

/* Wipe it after use. */
struct recovery_code {
	uint8_t key[HMAC_KEY_SIZE]; /* The bytes after RECOVERY_BYTES are zero. */
};

void recovery_format(const struct recovery_code *code, char out[RECOVERY_TEXT_SIZE]);
/* Accepts any case and any separators, and the letters O, I and L for digits. Fails with
 * FAULT_INPUT for a typing error. */
int recovery_parse(const char *text, struct recovery_code *out, struct fault *f);
/* Returns true if the text is probably a mistyped code, and not a passphrase. */
bool recovery_resembles(const char *text);
/* The id tells codes apart, and is not secret. */
void recovery_id(const struct recovery_code *code, char out[RECOVERY_ID_SIZE]);
/* Derives the key for the file that `context` describes. */
void recovery_derive(const struct recovery_code *code, struct span context, uint8_t out[HMAC_SIZE]);

/* Reads or derives the code of a directory that contains keys/. */
int recovery_read(const char *home, struct recovery_code *out, struct fault *f);
/* Writes the first code, unless the home has one. */
int recovery_create(const char *home, struct fault *f);
/* Replaces the code with these random bytes. The new code is not confirmed. */
int recovery_replace(const char *home, const uint8_t random[RECOVERY_BYTES], struct fault *f);

/* Notes that a person has typed this code. Fails with FAULT_INPUT if it is not that of the home. */
int recovery_confirm(const char *home, const struct recovery_code *typed, struct fault *f);
bool recovery_is_confirmed(const char *home);

#endif
