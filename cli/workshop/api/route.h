/*
 * The routes of the HTTP API, and the interface of their handlers.
 *
 * To add a route, define a struct api_route in a file of its own and add it to API_ROUTES. Describe
 * its summary, body and successful responses in a partial OpenAPI document, NAME.json here.
 * openapi.c adds its security, parameters, members and the error responses from the struct.
 *
 * A handler runs in the process of its connection, so it may block. Before it is called, the token,
 * the scope, the transport, the rate and the parameters are checked, and the body is read.
 */
#ifndef TRAC_API_ROUTE_H
#define TRAC_API_ROUTE_H

#include <jansson.h>

#include "cli/terminal/verb.h"
#include "cli/workshop/api/http.h"
#include "store/private/tokens.h"

#define API_ROOT "/api/v1"

/* A query parameter, or a member of a JSON body. A request with any other is rejected. */
struct api_parameter {
	const char *name; /* NULL ends the rows */
	enum {
		API_TEXT,
		API_NUMBER,
		API_BOOLEAN,
		API_LIST
	} type;                         /* only a member can be a list of texts */
	unsigned least, most, fallback; /* of a number */
	const char *description;
};

struct api_call {
	struct context *context; /* of the command; `json` and `quiet` are set */
	const struct api_route *route;
	const struct http_request *request;
	const char *identifier; /* the text in the place of the {variable} in the path */
	struct token token;     /* zeroed if the route needs none */
	struct span body;
	json_t *members; /* owned; see api_read_members() */

	/* The response, set by the functions below. */
	int status;
	const char *content_type;
	const char *header; /* one more line of the head, without its end; may be NULL */
	struct buffer out;
	json_t *problem; /* owned; a handler may add members after api_reject() */

	struct api_session *session; /* see session.c */
};

struct api_route {
	const char *method;                    /* "GET" also serves HEAD */
	const char *path;                      /* below API_ROOT; may contain one {variable} */
	enum token_scope scope;                /* 0: no token is needed */
	size_t body_max;                       /* 0: no body */
	const struct api_parameter *parameter; /* may be NULL */
	const struct api_parameter *member;    /* of a body that is a JSON object; may be NULL */
	/* Returns 0 after api_respond(). Returns -1 after api_reject(), or with a fault, which is
	 * passed to api_reject_fault(). */
	int (*handle)(struct api_call *call, struct fault *f);
};

/* The first route that matches is used. */
// clang-format off
#define API_ROUTES(X) \
	X(openapi) X(bundle) X(history) X(devices) X(feed) X(alarms) X(indicators) X(record) \
	X(post_report) X(put_report) X(shredos) X(requests) X(post_request) X(attach) \
	X(names) X(forget) X(event) X(edit) X(erase) X(certificate) X(delivery) X(labels)
// clang-format on

#define API_ROUTE_DECLARE(name) extern const struct api_route api_route_##name;
API_ROUTES(API_ROUTE_DECLARE)
extern const struct api_route *const api_routes[]; /* ends with NULL */

/* Sets call->route and call->identifier. Rejects the call if no route matches, and then lists the
 * methods of that path in `allow`. `identifier` receives the text. */
#define API_ALLOW_SIZE 64
int api_find_route(struct api_call *call, char identifier[HTTP_HEAD_MAX],
		   char allow[API_ALLOW_SIZE]);
/* Rejects the call if a parameter is unknown, repeated or invalid. */
int api_check_parameters(struct api_call *call);
/* Parses the body into call->members, if the route has members. Rejects the call if one is unknown
 * or invalid. */
int api_read_members(struct api_call *call);

/* The value of a member as that of an option: a number in digits, and "" for true. NULL if it is
 * absent, null, false or a list. */
const char *api_member(const struct api_call *call, const char *name);
/* The value of a parameter. If it was not given: NULL, its fallback, or false. */
const char *api_text(const struct api_call *call, const char *name);
unsigned api_number(const struct api_call *call, const char *name);
bool api_boolean(const struct api_call *call, const char *name);

/* Sets the response. content_type must be a constant. */
int api_respond(struct api_call *call, int status, const char *content_type, struct span bytes,
		struct fault *f);
/* The same for JSON, which it takes over. Fails if json is NULL. */
int api_respond_json(struct api_call *call, int status, json_t *json, struct fault *f);

/* Sets an error response (RFC 9457). field names what is wrong, or is NULL. Returns -1. */
int api_reject(struct api_call *call, int status, const char *field, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
/* The same for a fault. A failure of the node is explained only in the log, because its text may
 * contain paths. */
int api_reject_fault(struct api_call *call, const struct fault *f);

/* Waits for that long, for a handler that polls. Returns 1 to continue, 0 if the client has left or
 * the service is stopping, or -1 with the call rejected if the token was revoked. */
int api_pause(struct api_call *call, int ms);

#endif
