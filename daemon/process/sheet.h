/*
 * A sheet: bytes that present members of the network can read, and nobody else. They are
 * encrypted with a key of their own, and that key is sealed for each member (seal.h).
 * doc/spec/usb.md has the format.
 */
#ifndef TRAC_PROCESS_SHEET_H
#define TRAC_PROCESS_SHEET_H

#include "daemon/node.h"
#include "daemon/process/seal.h"

/* The frames of a sheet: with all that trac and tracd add, it fits into a request. */
#define SHEET_BODY_MAX (1024 * 1024)
#define SHEET_BYTES_MAX (SHEET_BODY_MAX + MEMBERS_MAX * (LOCK_KEY_SIZE + SEAL_BYTES) + 64)

/* Who can read it: all members, or hubs and the authority. */
enum sheet_readers { SHEET_ALL, SHEET_HUBS };
bool sheet_is_for(const struct member *m, enum sheet_readers readers);
/* Replaces the content of out by a sheet with that body. */
int sheet_seal(const struct node *n, enum sheet_readers readers, struct span body,
	       struct buffer *out, struct fault *f);
/* Replaces the content of body. -1: the sheet is damaged, or was not made for this node. */
int sheet_open(const struct node *n, struct span sheet, struct buffer *body);

#endif
