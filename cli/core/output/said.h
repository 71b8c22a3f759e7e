/* Translates the messages of tracd. */
#ifndef TRAC_OUTPUT_SAID_H
#define TRAC_OUTPUT_SAID_H

#include <stddef.h>
#include <stdio.h>

#include "proto/base/fault.h"
#include "proto/wire/control.pb-c.h"

#define SAID_ROOM 2048

/*
 * Translates an English message of tracd. Its parts between colons are looked up in
 * the catalogue, the longest match first: "tcp://HOST:PORT: nothing listens there:
 * ...". The result is safe for a terminal. Returns out.
 */
const char *said(const char *text, char out[SAID_ROOM]);
/* The same for a message whose parts (proto/base/template.h) came with it; parts may be NULL. */
const char *said_whole(const char *text, const ProtobufCBinaryData *parts, char out[SAID_ROOM]);

/* Sets a fault that came over the socket as a text and its parts. Returns -1. */
int said_fault(struct fault *f, unsigned code, const char *text, const ProtobufCBinaryData *parts);

#endif
