/*
 * The protocol of the inventory agents of OCS, FusionInventory and GLPI. No I/O.
 *
 * An agent first asks whether the server wants an inventory: with the XML query PROLOG, or with
 * glpi-agent's JSON action "contact". It then sends the inventory. Bodies are usually compressed.
 */
#ifndef TRAC_FILES_AGENT_H
#define TRAC_FILES_AGENT_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

enum agent_message {
	AGENT_OTHER, /* any other body, including an inventory in JSON */
	AGENT_PROLOG,
	AGENT_XML_INVENTORY,
	AGENT_CONTACT,
};

struct agent_request {
	enum agent_message message;
	struct span content;    /* the body, or `inflated` */
	struct buffer inflated; /* owned; empty if the body was not compressed */
};

/* Inflates a zlib or gzip body to at most `max` bytes, and classifies it. FAULT_LIMIT: too large.
 * FAULT_INPUT: the stream is damaged. The caller clears out->inflated, also after a failure. */
int agent_parse(struct span body, size_t max, struct agent_request *out, struct fault *f);

/* Appends the reply to any message but AGENT_OTHER, and returns its media type; NULL if it does not
 * fit. speaks_json: the request had the header GLPI-Agent-ID. */
const char *agent_reply(const struct agent_request *request, bool speaks_json, struct buffer *out);

#endif
