/* An opened and folded bundle, as `show` and `verify` print it. The bundle may come from a
 * lookup on this node, from a hub or from a file given to an auditor. */
#ifndef TRAC_DEVICE_VIEW_H
#define TRAC_DEVICE_VIEW_H

#include <jansson.h>
#include <stdio.h>

#include "cli/home/client.h"
#include "cli/home/typed.h"
#include "proto/bundle/bundle.h"
#include "proto/history/history.h"

struct view {
	struct opened_bundle bundle;
	unsigned count;                  /* entries that are valid events */
	unsigned unreadable;             /* entries that are not */
	Trac__Event **event;             /* owned */
	const struct proved_entry **entry;  /* owned list; the entry of each event */
	struct history history;          /* owns the next three, which are short for its members */
	struct life_input *input;        /* same order as event */
	struct lives lives;
	struct parts parts;              /* of all lives */
	bool *asked;                     /* owned; per device: whether the query names it */
	unsigned asked_count;            /* devices to show */
	bool asks_all;                   /* set before view_fold(): the query is no identifier */
	char *const *listed;             /* borrowed; the devices of a list lookup */
	unsigned listed_count;
	bool is_decoded;                 /* between view_decode() and view_fold() */
	unsigned proved, pending, revoked, orphans;  /* numbers of events */
	unsigned contested;              /* those found on only one branch of a fork */
	struct reach reach;              /* need: POLICY_DEFAULT unless a node says it */
	const char *home;                /* borrowed; of the node that was asked; NULL: none was */
};

/* Opens and verifies the bundle and folds its events, with what was typed in the place of codes
 * (cli/home/typed.h; may be NULL). Fails with FAULT_INPUT or FAULT_UNPROVED. view_clear() is due
 * also after a failure. */
int view_open(struct view *v, struct span bundle, const uint8_t authority_key[KEY_SIZE],
	      struct texts *typed, struct fault *f);
/* Only verifies the bundle, which must outlive the view. It has no events until view_fold(). */
int view_verify(struct view *v, struct span bundle, const uint8_t authority_key[KEY_SIZE],
		struct fault *f);
/* For a caller that needs the events to choose the texts for view_fold(). Until then, event[i] is
 * entry i of the bundle, without typed texts, or NULL if the entry is not an event. */
int view_decode(struct view *v, struct fault *f);
/* Reads and folds the events again with these texts. Unless asks_all is set, the serial numbers
 * that were asked for also replace their shared codes. The bundle stays open. */
int view_fold(struct view *v, struct texts *typed, struct fault *f);
/* Sets the node that was asked, whose version of a claimed device is then the one that is meant. */
int view_set_home(struct view *v, const char *home, struct fault *f);
void view_clear(struct view *v);
/* Puts events that this workshop knows whole in the place of those that the log has, for its own
 * screens: no paper may have them. */
int view_complete(struct view *v, const ProtobufCBinaryData *whole, size_t count, struct fault *f);

/* The entry of a line in a device's history. */
const struct proved_entry *view_entry(const struct view *v, const struct life_line *line);
const struct proved_entry *view_entry_at(const struct view *v, const struct life_input *at);
/* Whether its author has corrected the event by another one, which says what is right. */
bool view_is_replaced(const struct view *v, const struct life_input *wrong);
/* Returns true if that life is another workshop's version of a device that is shown. */
bool view_is_other_version(const struct view *v, unsigned life);
/* Whether the query is the reference of an event. The view then knows its devices from that event
 * alone. */
bool view_is_of_event(const struct view *v);
/* The number of entries that exist by signed heads, but that the maker of the bundle did not
 * have. */
uint64_t view_missing(const struct view *v);

/* Prints the view for people: the answer in short (brief.h), or with detail all that stands behind
 * it: proofs, references, rules, hubs. */
int view_print(const struct view *v, bool detail, bool french, FILE *out, struct fault *f);
/* Whether the query names a part. The devices shown are then those that held it. */
bool view_asks_part(const struct view *v);
/* Whether the query names this part. */
bool view_asks_for(const struct view *v, const struct part_life *p);

/* The view as JSON, in the format of VIEW_JSON. NULL: no memory. */
json_t *view_json(const struct view *v);
/* Parts of it: one of "devices", its "identifiers", one EVENT. */
json_t *view_life_json(const struct view *v, unsigned life);
json_t *view_idents_json(const struct life *l);
json_t *view_event_json(const struct view *v, const struct life_line *line);

/* True if no event can be missing: the answer reached enough servers, was not cut, and this node
 * holds all entries that it knows of. */
bool view_is_complete(const struct view *v);
/* Appends the sentences that state which events of other workshops may be missing, if any. */
void view_write_gaps(const struct view *v, bool french, struct buffer *out);
/* Adds the keys of COMPLETE_JSON, and returns `to`. */
json_t *view_complete_json(const struct view *v, json_t *to);

#define VIEW_JSON \
	"{\"network\", \"query\", \"made\": time, " REACH_JSON ",\n" \
	" " COMPLETE_JSON ",\n" \
	" \"ambiguous\": bool, \"cut\": bool,\n" \
	" \"proved\": N, \"pending\": N, \"revoked\": N, \"orphans\": N, \"contested\": N,\n" \
	" \"unreadable\": N,\n" \
	" \"devices\": [{\"identifiers\": [IDENT], \"why_one\": [{\"a\", \"b\": IDENT, \"how\",\n" \
	"     \"reference\"}], \"type\",\n" \
	"   \"state\", \"data\", \"holder\", \"cycles\": N, \"parts\": [PART with \"data\", \"wipe\"],\n" \
	"   \"in_repair\": bool (in after-sales: do not erase), \"locks\": [string],\n" \
	"   \"below_level\": bool, \"required_method\",\n" \
	"   \"unnamed_disks\": [{\"type\", \"capacity_bytes\", \"data\", \"wipe\"}],\n" \
	"   \"alarms\": [ALARM], \"verdicts\": [{\"cycle\": N, \"rule\", \"verdict\",\n" \
	"     \"reason\", \"source\", \"decided_by\": N, \"events\": [reference]}],\n" \
	"   \"events\": [EVENT]}],\n" \
	" \"vouched\": [{\"log\", \"key\", \"statement\": N, \"size\": N, \"hubs\": N, \"of\": N, \"wanted\": N,\n" \
	"   \"enough\": bool, \"since\": time or null, \"by\": [{\"hub\", \"time\"}]}],\n" \
	" \"other\": [EVENT], \"missing\": [{\"log\", \"known\": N, \"held\": N}],\n" \
	" \"forks\": [{\"log\", \"small\": N, \"large\": N, \"common\": N, \"shown_by\"}],\n" \
	" \"part\": [PART with \"stays\": [{\"stock\": bool, \"device\", \"since\", \"from\",\n" \
	"   \"until\", \"to\", \"holder\", \"data\", \"erased\", \"wipe\"}]]}\n" \
	"\"wipe\": {\"reference\", \"time\", \"verified\": bool, \"doubts\": [string]} or null\n" \
	"PART: {\"kind\", \"value\", \"component\", \"type\", \"capacity_bytes\", \"model\"}\n" \
	"ALARM: {\"kind\", \"medium\", \"time\", \"reference\", \"healed\": bool}\n" \
	"IDENT: {\"kind\", \"value\", \"scope\"}\n" \
	"EVENT: {\"reference\", \"id\", \"time\", \"recorded\", \"author\", \"title\",\n" \
	" \"commune\", \"kind\", \"lot\", \"operator\", \"agreement\", \"body\": {fields},\n" \
	" \"attachments\": [{\"sha256\", \"size_bytes\", \"media_type\"}],\n" \
	" \"proof\": \"proved\", \"pending\", \"revoked\" or \"orphan\", \"tree_size\": N,\n" \
	" \"contested\": bool, \"branch\": bool, \"counted\": bool,\n" \
	" \"notes\": [string], \"state\", \"cycle\": N}"

#endif
