/*
 * Provenance answers the first question of the network: what happened to this device?
 *
 * A lookup has three steps, all within query_run():
 * 1. tracd returns a bundle: the entries about a device, a lot or a donor, with their proofs.
 * 2. The bundle is verified against the authority's key. tracd is trusted only for the signatures
 *    of hubs in admissions. A process verifies each member log once.
 * 3. Its events get their private texts back, and proto/history computes their histories.
 *
 * The result is a view, which front ends only read. A file from an auditor takes steps 2 and 3
 * alone. Call query_clear() or view_clear() after every call that fills one, also if the call has
 * failed.
 */
#ifndef TRAC_CLI_PROVENANCE_H
#define TRAC_CLI_PROVENANCE_H

#include <jansson.h>

#include "cli/core/client/client.h"
#include "cli/core/fields/fields.h"
#include "proto/bundle/bundle.h"
#include "proto/bundle/defect.h"
#include "proto/donation/donation.h"
#include "proto/event/event.h"
#include "proto/history/history.h"
#include "proto/wire/control.pb-c.h"

struct view {
	struct buffer bytes; /* the packed bundle, if `bundle` points into it */
	struct opened_bundle bundle;
	unsigned count;      /* the entries that are valid events */
	unsigned unreadable; /* the other entries */
	Trac__Event **event;
	const struct proved_entry **entry; /* the entry of each event */
	struct history history;            /* the owner of the next three members */
	struct life_input *input;          /* in the order of `event` */
	struct lives lives;
	struct parts parts;
	bool *asked; /* for each device, whether the query names it */
	unsigned asked_count;
	bool asks_all;       /* choose_texts() sets it if the query is not an identifier. */
	char *const *listed; /* the devices of a list lookup; borrowed */
	unsigned listed_count;
	bool is_decoded;                            /* true while the texts are chosen */
	unsigned proved, pending, revoked, orphans; /* the entries, by their proof */
	unsigned contested; /* the entries that are on only one branch of a fork */
	struct reach reach;
	const char *home; /* the node that was asked, or NULL for a file; borrowed */
};

/* --- lookups --- */

/* Chooses the private texts for step 3. It gets a view in which event[i] is entry i of the verified
 * bundle, or NULL if that entry is no event. *out stays the caller's, and may stay NULL. */
typedef int query_choose_texts(void *context, struct view *v, struct texts **out, struct fault *f);

struct query_request {
	struct client *client; /* an open connection, or NULL to connect to `home` */
	const char *home;
	const char *text;        /* an identifier, a reference, a lot or a donor; NULL for a list */
	Trac__LookupScope scope; /* the meaning of `text`; by default, a device or a reference */
	char *const *list;       /* identifiers or references, which the result borrows */
	unsigned count;
	bool is_local; /* Hubs are not asked. */
	unsigned year; /* for a donor: only the devices with an event within a year of it */
	query_choose_texts *choose_texts; /* by default, all texts of the node at `home` */
	void *context;
};

struct query {
	struct view view;
	struct buffer attestations; /* see attested_fetch() */
	int64_t until_ms;           /* the end of a part of a watchlist, or INT64_MAX */
};

/* Refuses a text that cannot be an identifier. */
int query_check_text(const char *text, struct fault *f);
/* An empty result is not an error. */
int query_run(struct query *k, const struct query_request *q, struct fault *f);
/* Takes steps 1 and 2, so that only the bundle of the view is set. Every lookup uses this call. */
int query_fetch(struct query *k, struct client *c, Trac__LookupRequest *lookup, struct fault *f);
/* For a server that forks for each request. Verifies the member log that its children have last
 * received, so that the next ones inherit the result. It does not wait for tracd. */
void query_prepare_fork(const char *home);
/* From now on, this process trusts tracd for nothing. */
void query_verify_in_full(void);
/* Takes step 3. Of the request, only the choice of texts counts. */
int query_fold(struct query *k, const struct query_request *q, struct fault *f);
/* The short form of query_run() for one text. */
int query_ask(struct query *k, const char *home, const char *query, Trac__LookupScope scope,
	      struct fault *f);
/* Takes steps 2 and 3 with a copy of a bundle. Of the request, only the choice of texts and `home`
 * count, which may be NULL. */
int query_read(struct query *k, struct span bundle, const uint8_t authority_key[KEY_SIZE],
	       const struct query_request *q, struct fault *f);
/* The same for a bundle from the tracd at `home`. It takes over the buffer. */
int query_read_own(struct query *k, struct buffer *bundle, const char *home,
		   const struct query_request *q, struct fault *f);
/* Appends the bundle for others to verify, with the whole member log and the attestations. */
int query_write_bundle(const struct query *k, struct buffer *out, struct fault *f);
/* A lookup by reference returns only that event and its corrections. If it is about one device,
 * this call replaces the result with the device's whole history. */
int query_whole(struct query *k, const char *home, struct fault *f);
/* Adds the private details of hand-overs, which no document may contain. If they are optional, a
 * failure to read them is only reported to the observer. */
int query_complete(struct query *k, bool is_optional, struct fault *f);
/* Fails with the reason why no event names this identifier. */
int query_refuse_unknown(const struct query *k, const char *typed, struct fault *f);
/* Returns true if the query failed because this node does not have the member log yet. */
bool query_awaits_admission(const struct query *k, const struct fault *f);
void query_clear(struct query *k);

/* --- views --- */

/* Takes steps 2 and 3. `typed` may be NULL. It fails with FAULT_INPUT or FAULT_UNPROVED. */
int view_open(struct view *v, struct span bundle, const uint8_t authority_key[KEY_SIZE],
	      struct texts *typed, struct fault *f);
void view_clear(struct view *v);
/* Sets `lacks_report` for each wipe or destruction of this node whose report it has not stored. An
 * event cites only a hash, which anyone can invent. */
int view_find_missing_reports(struct view *v, struct fault *f);

/* Completes a view that has only its home, its reach and a computed history, as if a lookup of
 * that identifier had found its events. They have no entry. */
int view_adopt_history(struct view *v, const char *identifier, struct member_log *members,
		       struct fault *f);

const struct proved_entry *view_entry(const struct view *v, const struct life_line *line);
const struct proved_entry *view_entry_at(const struct view *v, const struct life_input *at);
/* Returns true if a correction by the event's author names a replacement for it. */
bool view_is_replaced(const struct view *v, const struct life_input *wrong);
/* Returns true if that life is another workshop's version of a device that is shown. */
bool view_is_other_version(const struct view *v, unsigned life);
/* Returns true if the query is the reference of an event. */
bool view_is_of_event(const struct view *v);
/* These return true if the query names any part, or that part. */
bool view_asks_part(const struct view *v);
bool view_asks_for(const struct view *v, const struct part_life *p);
/* Returns the number of entries that checkpoints prove to exist, but that the node lacked. */
uint64_t view_missing(const struct view *v);
/* True if no event can be missing: the answer reached enough servers, was not cut, and this node
 * holds all entries that it knows of. */
bool view_is_complete(const struct view *v);
/* Appends the sentences that state which events of other workshops may be missing, if any. */
void view_write_gaps(const struct view *v, bool french, struct buffer *out);
/* Adds the keys of COMPLETE_JSON, and returns `to`. */
json_t *view_complete_json(const struct view *v, json_t *to);

/* --- lists of numbers --- */

/* What is known of one number. All pointers are valid only during the visit. */
struct number_verdict {
	const char *number;
	unsigned matches;             /* the devices with that number; the rest is set only for 1 */
	const struct life *device;    /* NULL for a loose part */
	const struct part_life *part; /* NULL unless the number is that of a part */
	enum data_state donor_data;
	enum data_state data;
	const struct alarm *alarm; /* one that is not settled, or NULL */
	unsigned broken;           /* the result of obligations_broken() */
	bool is_proved;            /* All its events are signed, and on no disputed branch. */
};
typedef void number_visit(void *context, const struct view *v, const struct number_verdict *n);
/* Looks up any number of identifiers and references, and visits each in their order. */
int numbers_check(const char *home, char *const *number, unsigned count, number_visit *visit,
		  void *context, struct fault *f);

/* --- attestations by hubs that a bundle is complete --- */

/* The caller frees out->device, also after a failure. */
/* The claim of a bundle that is being made: the devices that its query names. */
void claim_of_lookup(struct claim *out, const struct view *v);
/* The claim of a bundle that was received. Nobody signs its query, so the claim has the devices
 * that its first attestation names, or else all. */
void claim_of_file(struct claim *out, const struct view *v);
bool claim_has_life(const struct claim *c, const struct view *v, const struct life *l);
/* The claim of a certificate: the devices in p, which were selected from v by choice. */
void claim_of_certificate(struct claim *out, const struct view *v, const struct donation *p,
			  const struct donor_choice *choice);

/* Pauses and returns true if the caller should repeat its lookup, because a signature or a
 * cosignature is about to arrive. *pauses begins at 0. The pauses total at most eight seconds. */
bool view_await_signatures(const struct view *v, unsigned *pauses);

/* How often a caller repeats its lookup because a hub lists entries that the result lacks. */
#define ATTESTED_LOOKUPS_MAX 3

/*
 * Asks hubs to attest the claim, and adds the attestations that count to the query. Having none is
 * not an error. Returns 1, and adds nothing, if the caller should repeat its lookup and this call;
 * attempt counts these calls from 1. After the last one, such a hub is left out with a notice.
 * With `is_strict`, its objection is a fault, and so is a connection on which no hub answers.
 * Call completeness_clear() in any case.
 */
int attested_fetch(struct completeness *out, struct query *k, const struct claim *claim,
		   unsigned attempt, bool is_strict, struct fault *f);
/* Fails if the node seems to be connected, and no hub answers. */
int attested_check_line(const struct view *v, const struct claim *claim, struct fault *f);

/* --- finding a device or an event in a result --- */

/* Returns the index of the identifier by which people know the device, or -1. */
int life_ident(const struct life *l);
/* Appends that identifier, as in "serial 5CD1234 (HP)". */
void life_name(const struct life *l, bool french, struct buffer *out);
/* Adds the fields that identify the device in a new event. */
int life_fields(const struct life *l, struct fields *out, struct fault *f);
/* Like life_bears(), for an identifier as it was typed. */
bool life_is_meant(const struct life *l, const char *typed);
/* Returns true if the device has identifiers of that kind, but not this one. */
bool life_has_other(const struct life *l, Trac__IdentifierKind kind, const char *value);
/* Returns the only device with that identifier, or NULL. */
const struct life *life_meant(const struct lives *all, const char *value);
/* Returns the device that the fields of an event identify, or NULL. `name` is the identifier to use
 * without a serial number or a known IMEI. */
const struct life *life_of_fields(const struct lives *all, const struct fields *device,
				  const char *name);
/* True if the device and the fields both have IMEIs, and none in common. */
bool life_is_other_phone(const struct life *l, const struct fields *device);
/* Refuses a phone whose serial number is known only with other IMEIs. */
int known_check_imei(const struct lives *all, const struct fields *device, struct fault *f);
/* Sets that fault, and returns -1. */
int refuse_other_imei(const char *serial, const char *imei, const char *other, struct fault *f);

/* Iterates over the events of all devices, and then over the others. Begin with both positions at
 * 0. The event is of l->life[*life] if *life is below l->count. Returns NULL at the end. */
const struct life_line *lives_next(const struct lives *l, unsigned *life, unsigned *line);
/* These return the event with an id, or with a reference such as alpha/12, or else NULL. */
const struct life_line *known_event(const struct lives *l, const uint8_t id[EVENT_ID_SIZE]);
const struct life_line *known_entry(const struct view *v, const char *reference);
/* Returns true if the hand-over is the result of an edit, or if its author has undone another
 * hand-over since the arrival or return before it, and before the next one. */
bool known_hand_over_is_corrected(const struct life *l, const struct life_line *hand_over);

/* --- lookups before recording --- */

/* Looks up an identifier. A node that awaits admission can record, so it gets an empty view. */
int known_look(const struct client *c, const char *value, struct view *v, struct fault *f);
/* Looks up an identifier, and returns the result of life_meant(). */
const struct life *known_device(struct client *c, const char *value, struct query *k);
bool value_names_device(struct client *c, const char *value);
/* Returns true if tracd reports an event with that identifier. The answer is not verified. */
bool identifier_is_known(struct client *c, const char *text);
/* Applies fields_check_new_serial() to the serial numbers that no event held here contains. */
int known_check_serials(struct client *c, const struct fields *l, struct fault *f);

/* For an unknown identifier, writes that of a device which looks the same, as O and 0 do, or "". */
void device_alike(struct client *c, const char *typed, char out[TEXT_MAX + 1]);

#define MISTAKES_MAX 8
struct mistakes {
	char typed[TEXT_MAX + 1];
	unsigned count;
	char value[MISTAKES_MAX][TEXT_MAX + 1];
};
/* Finds known identifiers that are one typing error away. With `is_local`, no hub is asked, and
 * look-alikes and transpositions come first. The answer is not verified, and is empty after a
 * failure. */
void identifier_find_mistakes(struct client *c, const char *typed, bool is_local,
			      struct mistakes *out);
/* The same for the look-alikes alone, at this node. */
void identifier_find_look_alikes(struct client *c, const char *typed, struct mistakes *out);

#define ALIKE_ASKED_MAX 200
struct alike_asked {
	char value[TEXT_MAX + 1]; /* a result of ident_query() */
	bool is_known;
	bool has_others; /* It is unknown, but looks like a known identifier. */
};
/* Asks about many values with few questions. An empty value is skipped. */
int devices_alike(struct client *c, struct alike_asked *of, unsigned count, bool is_local,
		  struct fault *f);

#endif
