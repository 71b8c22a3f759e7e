/*
 * Sentences of other nodes. They send them finished and in English, as version 1 of gossip has it.
 * Here those that a person must read are taken apart again, so that trac can translate them.
 * They travel in the wording of released nodes, and are shown in the current wording.
 */
#ifndef TRAC_CORE_HEARD_H
#define TRAC_CORE_HEARD_H

#include "proto/base/fault.h"

/* Sets a fault that another node sent, with its parts if the sentence is known. Returns -1. */
int heard_fault(struct fault *f, unsigned code, const char *text);

/* The text of an error as it is sent to another node. */
void heard_text_to_send(const struct fault *f, char out[FAULT_TEXT_MAX]);

#endif
