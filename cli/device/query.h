/* Looks up devices with tracd, verifies the bundle of the reply and folds it to device
 * histories. A query may name one device, a lot or a donor. */
#ifndef TRAC_DEVICE_QUERY_H
#define TRAC_DEVICE_QUERY_H

#include "cli/device/view.h"
#include "cli/home/client.h"
#include "cli/output/fields.h"
#include "proto/wire/control.pb-c.h"

struct query {
	struct buffer bytes;       /* the bundle as received */
	struct view view;          /* points into bytes, or into viewed if that is not empty */
	struct buffer viewed;
};

/* Asks the tracd of home. An empty result is not an error. query_clear() is due also after a
 * failure. */
int query_ask(struct query *k, const char *home, const char *query,
	       Trac__LookupScope scope, struct fault *f);
/* Must be called before anything is appended to bytes, which may move them. */
void query_unshare(struct query *k);
/* Like query_ask(), over an open connection. */
int query_ask_over(struct query *k, struct client *c, const char *query,
		    Trac__LookupScope scope, struct fault *f);
/* Like query_ask(), about a list of devices. */
int query_ask_list(struct query *k, const char *home, char *const *device, unsigned count,
		   struct fault *f);
/* Like query_ask_list(), over an open connection. Without asks_hubs, only this node answers. */
int query_ask_list_over(struct query *k, struct client *c, char *const *device, unsigned count,
			bool asks_hubs, struct fault *f);
/* Like query_ask(), or query_ask_list() if query is NULL, for a caller that chooses the typed
 * texts: the view has no events until view_fold(). */
int query_fetch(struct query *k, const char *home, const char *query, Trac__LookupScope scope,
		char *const *device, unsigned count, struct fault *f);
/* Folds the result of query_fetch() with all typed texts. */
int query_fold(struct query *k, struct fault *f);
/* Like query_ask(), from an existing bundle, which is copied; typed: as view_open() has it. */
int query_read(struct query *k, struct span bundle, const uint8_t authority_key[KEY_SIZE],
	       struct texts *typed, struct fault *f);
/* After a query for an event by its reference: if that is about one device, asks for this device,
 * so that its whole life is known. Otherwise does nothing. */
int query_whole(struct query *k, const char *home, struct fault *f);
/* Adds what this workshop keeps of households, for its own screens: no paper may have it. If tracd
 * cannot read that data, the call prints a warning, or fails if warnings is NULL. */
int query_complete(struct query *k, FILE *warnings, struct fault *f);
/* Fails with the reason why no event names this identifier. */
int query_refuse_unknown(const struct query *k, const char *typed, struct fault *f);
/* True if the query failed because this node cannot verify events before it has the member log. */
bool query_awaits_admission(const struct query *k, const struct fault *f);
void query_clear(struct query *k);

/* Adds the identifiers that name this device in a new event: a strong one, or all without scope. */
int life_fields(const struct life *l, struct fields *out, struct fault *f);
/* Appends the best-known identifier of the device: "serial 5CD1234 (HP)". */
void life_name(const struct life *l, bool french, struct buffer *out);
/* The index of the identifier that life_name() shows; -1: none. */
int life_ident(const struct life *l);
/* Whether the device has this identifier value, normalised by ident_query(). */
bool life_bears(const struct life *l, const char *value);
/* The same for an identifier as typed, also when a bar code has more than the serial. */
bool life_is_meant(const struct life *l, const char *typed);

#endif
