/* The path of a request, from its head to its line in the log. */
#include "cli/workshop/api/session.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cli/core/client/client.h"
#include "cli/core/output/clock.h"
#include "cli/workshop/api/connection.h"
#include "cli/workshop/api/route.h"

#define RESPONSE_MAX (256 * 1024 * 1024)
#define RESPONSE_HEAD_MAX 1024

struct api_session {
	struct api_service *service;
	unsigned slot;
	struct private_db *db; /* NULL until a token is checked */
	struct connection connection;

	/* of the current request */
	char secret[HTTP_CREDENTIAL_MAX];
	char allow[API_ALLOW_SIZE];
	unsigned retry_s;
	bool has_unread_body;
	char identifier[HTTP_HEAD_MAX];
};

/* --- tokens --- */

/* The database is read for every request, so a revocation takes effect at once. Returns 1, 0 if the
 * secret is not that of a token, or -1 with the call rejected. */
static int find_token(struct api_call *call)
{
	struct api_session *s = call->session;
	struct fault f;
	if (!s->db)
		s->db = private_open(call->context->home, PRIVATE_WRITE, &f);
	const int found = s->db ? tokens_find(s->db, s->secret, &call->token, &f) : -1;
	return found < 0 ? api_reject_fault(call, &f) : found;
}

static int count_anonymous(struct api_call *call)
{
	struct api_session *s = call->session;
	s->retry_s = limits_count_anonymous(s->service->limits, s->connection.peer);
	if (!s->retry_s)
		return 0;
	return api_reject(call, 429, NULL,
			  "This address has sent too many requests without a valid token.");
}

static int authenticate(struct api_call *call)
{
	struct api_session *s = call->session;
	const char *in_url = http_parameter(call->request, "token");
	if (in_url)
		snprintf(s->secret, sizeof s->secret, "%s", in_url);
	const bool has_secret = in_url || http_credential(call->request, s->secret);
	const int found = has_secret ? find_token(call) : 0;
	if (found < 0 || (!found && count_anonymous(call) < 0))
		return -1;
	if (!has_secret)
		return api_reject(call, 401, NULL,
				  "Send a token in the header Authorization: Bearer TOKEN.");
	if (!found)
		return api_reject(call, 401, NULL, "The token is unknown, or was revoked.");
	if (in_url && call->token.scopes != TOKEN_UPLOAD)
		return api_reject(call, 403, "token",
				  "Only a token whose sole scope is upload may be in the URL. Send "
				  "this one in the header Authorization: Bearer TOKEN.");
	if (!(call->token.scopes & call->route->scope))
		return api_reject(call, 403, NULL, "The token does not have the scope %s.",
				  token_scope_name(call->route->scope));
	return 0;
}

/* A proxy on this machine connects over loopback, and may report that its client used no TLS. */
static bool is_confidential(const struct api_call *call)
{
	const struct connection *c = &call->session->connection;
	return (c->session || c->is_loopback)
	       && http_has_only(call->request, "X-Forwarded-Proto", "https");
}

static int check_transport(struct api_call *call)
{
	if (is_confidential(call))
		return 0;
	if (call->token.scopes != TOKEN_UPLOAD)
		return api_reject(
			call, 403, NULL,
			"A token with any scope other than upload requires https://. This one "
			"was sent unencrypted, so consider revoking it.");
	if (call->session->service->allows_plain_upload)
		return 0;
	return api_reject(
		call, 403, NULL,
		"Uploads require https://, unless api_plain_upload is set in tracd.conf.");
}

static int count_token(struct api_call *call)
{
	struct api_session *s = call->session;
	struct fault ignored; /* a full disk must not prevent lookups */
	s->retry_s = limits_count_token(s->service->limits, call->token.id);
	if (s->retry_s)
		return api_reject(call, 429, NULL,
				  "This token has exceeded its rate, the setting api_rate.");
	if (!limits_begin(s->service->limits, s->slot, call->token.id)) {
		s->retry_s = 1;
		return api_reject(call, 429, NULL,
				  "This token already has %d requests in progress.",
				  LIMITS_TOKEN_REQUESTS);
	}
	tokens_note_use(s->db, &call->token, clock_now_ms(), &ignored);
	return 0;
}

static int admit(struct api_call *call)
{
	if (!call->route->scope)
		return count_anonymous(call);
	return authenticate(call) < 0 || check_transport(call) < 0 ? -1 : count_token(call);
}

static int check_not_revoked(struct api_call *call)
{
	const int found = find_token(call);
	if (found == 0)
		return api_reject(call, 401, NULL, "The token was revoked.");
	return found < 0 ? -1 : 0;
}

int api_pause(struct api_call *call, int ms)
{
	const struct api_session *s = call->session;
	const bool is_connected = connection_pause(&s->connection, ms);
	if (check_not_revoked(call) < 0)
		return -1;
	return is_connected && !limits_is_stopping(s->service->limits);
}

/* --- one request --- */

static int read_body(struct api_call *call, struct buffer *body)
{
	struct api_session *s = call->session;
	const size_t most = call->route->body_max;
	buffer_init(body, most);
	/* The inbox recognises a compressed report by its content. */
	if (most && call->route->scope != TOKEN_UPLOAD
	    && !http_has_only(call->request, "Content-Encoding", "identity"))
		return api_reject(call, 415, NULL, "Send the body without a Content-Encoding.");
	const struct http_error *error = connection_read_body(&s->connection, call->request, body);
	if (error == &http_too_large)
		return api_reject(call, 413, NULL, "The body may have at most %zu bytes.", most);
	if (error)
		return api_reject(call, error->status, NULL, "%s", error->detail);
	s->has_unread_body = false;
	call->body = (struct span){ body->data, body->used };
	/* A body can take minutes to arrive. */
	return body->used ? check_not_revoked(call) : 0;
}

/* A request that reads is shown what other members see: codes instead of typed texts. */
static int call_handler(struct api_call *call, struct fault *f)
{
	typed_withhold(call->route->scope == TOKEN_READ);
	client_begin_operation();
	return client_end_operation(call->route->handle(call, f), f);
}

static void dispatch(struct api_call *call)
{
	struct api_session *s = call->session;
	struct buffer body = { 0 };
	struct fault f = { 0 };
	if (api_find_route(call, s->identifier, s->allow) < 0)
		count_anonymous(call);
	else if (admit(call) == 0 && api_check_parameters(call) == 0 && read_body(call, &body) == 0
		 && api_read_members(call) == 0 && call_handler(call, &f) < 0 && !call->problem)
		api_reject_fault(call, &f);
	json_decref(call->members);
	buffer_clear(&body);
}

static void write_head(const struct api_call *call, bool stays_open, struct buffer *out)
{
	const struct api_session *s = call->session;
	const time_t now = (time_t)(clock_now_ms() / 1000);
	char date[40];
	/* trac never sets LC_TIME, so the names of days and months are English. */
	strftime(date, sizeof date, "%a, %d %b %Y %H:%M:%S GMT", gmtime(&now));
	write_format(out,
		     "HTTP/1.1 %d %s\r\nDate: %s\r\nContent-Type: %s\r\nContent-Length: %zu\r\n"
		     "Cache-Control: no-store\r\nX-Content-Type-Options: nosniff\r\n",
		     call->status, http_reason(call->status), date, call->content_type,
		     call->out.used);
	/* Inventory agents send their password only after a challenge that begins with Basic. */
	if (call->status == 401)
		write_format(out, "WWW-Authenticate: Basic realm=\"trac\"\r\n"
				  "WWW-Authenticate: Bearer realm=\"trac\"\r\n");
	if (call->header)
		write_format(out, "%s\r\n", call->header);
	if (call->status == 415)
		write_format(out, "Accept-Encoding: identity\r\n");
	if (call->status == 405)
		write_format(out, "Allow: %s\r\n", s->allow);
	if (call->status == 429 || call->status == 503)
		write_format(out, "Retry-After: %u\r\n", s->retry_s ? s->retry_s : 5);
	write_format(out, "%s\r\n", stays_open ? "" : "Connection: close\r\n");
}

static bool send_response(struct api_call *call, bool stays_open)
{
	struct connection *c = &call->session->connection;
	struct buffer head;
	struct fault ignored;
	if (call->problem) {
		api_respond_json(call, call->status, call->problem, &ignored);
		call->problem = NULL;
		call->content_type = "application/problem+json";
	}
	buffer_init(&head, RESPONSE_HEAD_MAX);
	write_head(call, stays_open, &head);
	const bool is_sent =
		connection_write(c, (struct span){ head.data, head.used })
		&& (!strcmp(call->request->method, "HEAD")
		    || connection_write(c, (struct span){ call->out.data, call->out.used }));
	buffer_clear(&head);
	return is_sent;
}

/* Nothing that the client wrote is logged, because a URL may contain a token or a name. */
static void log_call(const struct api_call *call, int64_t start_ms)
{
	const struct api_route *route = call->route;
	fprintf(call->context->err, "%s %s %s %s %d %lld ms\n", call->session->connection.peer,
		*call->token.name ? call->token.name : "-", route ? route->method : "-",
		route ? route->path : "-", call->status, (long long)(clock_steady_ms() - start_ms));
	fflush(call->context->err);
}

/* Returns whether the connection stays open. */
static bool serve_request(struct api_session *s)
{
	struct http_request r;
	const struct http_error *error = NULL;
	struct api_call call = { .context = &s->service->context, .request = &r, .session = s };
	if (!connection_read_head(&s->connection, &r, &error))
		return false;
	const int64_t start_ms = clock_steady_ms();
	buffer_init(&call.out, RESPONSE_MAX);
	s->retry_s = 0;
	s->has_unread_body = error || r.is_chunked || r.content_length;
	if (error)
		api_reject(&call, error->status, NULL, "%s", error->detail);
	else
		dispatch(&call);
	const bool stays_open = r.keeps_alive && !s->has_unread_body && call.status != 429
				&& !limits_is_stopping(s->service->limits);
	log_call(&call, start_ms);
	const bool is_sent = send_response(&call, stays_open);
	limits_end(s->service->limits, s->slot);
	buffer_clear(&call.out);
	return is_sent && stays_open;
}

void session_serve(struct api_service *service, unsigned slot, int fd)
{
	struct api_session *s = calloc(1, sizeof *s);
	s->service = service;
	s->slot = slot;
	connection_open(&s->connection, fd, service->tls);
	while (serve_request(s))
		continue;
	connection_close(&s->connection);
	private_close(s->db);
	free(s);
}
