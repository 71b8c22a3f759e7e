/*
 * Links the shared code of a serial number (proto/device/serial_code.h) with the other forms in
 * which the logs have that number:
 *
 * - The private code that this node recorded with version 1.0 or earlier. Only this node knows the
 *   number behind that code.
 * - The number itself, if another event has it because it was typed differently or with --no-names.
 *
 * Each link is an identity_linked event in this node's log. Its side `a` is a code, and its side
 * `b` is the shared code or the number, of the same kind and maker.
 */
#ifndef TRAC_UPKEEP_SERIAL_LINKS_H
#define TRAC_UPKEEP_SERIAL_LINKS_H

#include "daemon/node.h"

/* Examines the next typed texts, and starts again after the last one. */
void serial_links_look(struct node *n);

#endif
