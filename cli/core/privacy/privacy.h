/*
 * Data protection: answers a person who asks what a workshop holds about them, erases a name, and
 * writes the documents that a data protection officer needs.
 *
 * tracd redacts the events. This module handles every other place where a name can be: attached
 * files, the private database and old copies of it. All texts are in the current language.
 */
#ifndef TRAC_CLI_PRIVACY_H
#define TRAC_CLI_PRIVACY_H

#include <jansson.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/wire/control.pb-c.h"

/* --- the data about one person --- */

enum personal_form {
	PERSONAL_PAGE,    /* the page for the person, with the records that are surely theirs */
	PERSONAL_OTHERS,  /* the page for the workshop, with the records that the first one omits */
	PERSONAL_RECORDS, /* no page */
};

struct personal_request {
	const char *home;
	const char *name; /* a name, a part of one, or a code */
	enum personal_form form;
	bool french, shows_progress;
};

struct personal_line {
	enum personal_style {
		PERSONAL_TITLE,
		PERSONAL_PARAGRAPH,
		PERSONAL_CONTINUATION,
		PERSONAL_ITEM
	} style;
	char *text;
};

struct personal_data {
	json_t *records; /* every match, whoever it concerns, as in trac privacy person --json */
	size_t omitted;  /* the number of records that are not certainly the person's */
	struct personal_line *line; /* the page */
	unsigned count, capacity;
};

/* Fails with FAULT_INPUT if a page for the person would concern several people. Call
 * personal_data_clear() also after a failure. */
int personal_data_find(const struct personal_request *q, struct personal_data *out,
		       struct fault *f);
void personal_data_clear(struct personal_data *d);

/* --- erasing a name --- */

/* A note on a device that the person has given, received or requested. */
struct offered_note {
	const char *device, *text;
	int64_t id;
	bool is_personal; /* It has a word of the name, a telephone number or an e-mail address. */
};

struct erase_request {
	const char *home, *name;
	char **reference; /* the events to change; none selects all that contain the name */
	unsigned reference_count;
	bool with_address_book; /* The entries that contain the name are removed too. */
	bool shows_progress;
	/* Returns true to delete the note. If it is NULL, the personal notes are deleted. */
	bool (*choose_note)(void *context, const struct offered_note *note);
	void *context;
	/* Called before the first change, unless it is NULL. Its failure cancels the erasure. */
	int (*confirm)(struct fault *f);
};

/* Erases a name everywhere, by default except in the address book. The observer receives the plan,
 * the outcome, and what is left for the user to do. Returns the document of
 * trac privacy erase --json, or NULL. */
json_t *erase_name(const struct erase_request *q, struct fault *f);
/* Returns true if erase_name() failed only because the node does not have the name. */
bool erase_found_nothing(const struct fault *f);
/* Returns {"matches": [{"place", "text", "longer"}], "recipients"} or NULL, and changes nothing. */
json_t *erase_preview(const char *home, const char *name, struct fault *f);
/* Removes a person, by name or code, with the misspellings that corrections have replaced. Fails
 * with FAULT_ABSENT if there is no such entry. */
int erase_from_address_book(const char *home, const char *name, struct fault *f);

struct erase_status {
	Trac__Reply *reply; /* the counts, and the members that have not confirmed, in `erase` */
	json_t *also; /* references of other members' events that still contain an erased name */
};
/* Call erase_status_clear() also after a failure. */
int erase_status_read(const char *home, struct erase_status *out, struct fault *f);
void erase_status_clear(struct erase_status *s);

/* --- documents: French templates, in which the passages to decide on are highlighted --- */

/* Enough for three lists of 400 members, and the vocabulary. */
#define PAPER_BYTES_MAX ((size_t)256 * 1024)

struct paper {
	const char *name, *title;
	const char *text; /* HTML with placeholders such as {network} */
};

/* These return NULL if there is no such document. */
const struct paper *paper_at(unsigned i);
const struct paper *paper_named(const char *name);
/* These append a filled document, as an HTML fragment and as a whole page. They need tracd. */
int paper_fill(const struct paper *p, const char *home, struct buffer *out, struct fault *f);
int paper_write(const struct paper *p, const char *home, struct buffer *out, struct fault *f);

#endif
