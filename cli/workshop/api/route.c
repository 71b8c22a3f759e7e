/* Matches requests to routes, validates their parameters, and builds responses. */
#include "cli/workshop/api/route.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/typed_text.h"
#include "store/private/db.h"

/* Bytes of a text in a body. */
#define MEMBER_TEXT_MAX 255

#define ROW(name) &api_route_##name,
const struct api_route *const api_routes[] = { API_ROUTES(ROW) NULL };

/* --- paths --- */

static bool path_matches(const char *pattern, const char *path, char identifier[HTTP_HEAD_MAX])
{
	const char *open = strchr(pattern, '{');
	if (!open)
		return !strcmp(pattern, path);
	const char *suffix = strchr(open, '}') + 1;
	const size_t before = (size_t)(open - pattern), after = strlen(suffix), size = strlen(path);
	if (size <= before + after || strncmp(path, pattern, before)
	    || strcmp(path + size - after, suffix))
		return false;
	snprintf(identifier, HTTP_HEAD_MAX, "%.*s", (int)(size - before - after), path + before);
	return true;
}

int api_find_route(struct api_call *call, char identifier[HTTP_HEAD_MAX],
		   char allow[API_ALLOW_SIZE])
{
	const struct http_request *r = call->request;
	const char *method = strcmp(r->method, "HEAD") ? r->method : "GET";
	const bool is_ours = !strncmp(r->path, API_ROOT, strlen(API_ROOT));
	*allow = *identifier = '\0';
	for (const struct api_route *const *at = api_routes; is_ours && *at; at++) {
		if (!path_matches((*at)->path, r->path + strlen(API_ROOT), identifier))
			continue;
		if (!strcmp((*at)->method, method)) {
			call->route = *at;
			call->identifier = identifier;
			return 0;
		}
		const size_t used = strlen(allow);
		if (!strstr(allow, (*at)->method))
			snprintf(allow + used, API_ALLOW_SIZE - used, "%s%s", used ? ", " : "",
				 (*at)->method);
	}
	if (*allow)
		return api_reject(call, 405, NULL, "This path accepts only %s.", allow);
	return api_reject(call, 404, NULL, "There is no such path. %s/openapi.json lists them.",
			  API_ROOT);
}

/* --- parameters --- */

static const struct api_parameter *find_parameter(const struct api_parameter *rows,
						  const char *name)
{
	for (const struct api_parameter *p = rows; p && p->name; p++) {
		if (!strcmp(p->name, name))
			return p;
	}
	return NULL;
}

static int check_parameter(struct api_call *call, const struct http_field *given)
{
	const char *name = given->name, *value = given->value;
	const struct api_parameter *p = find_parameter(call->route->parameter, name);
	if (!strcmp(name, "token") && call->route->scope == TOKEN_UPLOAD)
		return 0;
	if (!p)
		return api_reject(
			call, 400, name,
			"This parameter is unknown. %s/openapi.json lists the parameters.",
			API_ROOT);
	if (http_parameter(call->request, name) != value)
		return api_reject(call, 400, name, "%s is given twice.", name);
	if (p->type == API_BOOLEAN && strcmp(value, "true") && strcmp(value, "false"))
		return api_reject(call, 400, name, "%s must be true or false.", name);
	const unsigned long n = strtoul(value, NULL, 10);
	if (p->type == API_NUMBER
	    && (!*value || value[strspn(value, "0123456789")] || n < p->least || n > p->most))
		return api_reject(call, 400, name, "%s must be a number from %u to %u.", name,
				  p->least, p->most);
	return 0;
}

int api_check_parameters(struct api_call *call)
{
	for (unsigned i = 0; i < call->request->parameter_count; i++) {
		if (check_parameter(call, &call->request->parameter[i]) < 0)
			return -1;
	}
	return 0;
}

const char *api_text(const struct api_call *call, const char *name)
{
	return http_parameter(call->request, name);
}

unsigned api_number(const struct api_call *call, const char *name)
{
	const char *value = api_text(call, name);
	const struct api_parameter *p = find_parameter(call->route->parameter, name);
	return value ? (unsigned)strtoul(value, NULL, 10) : p ? p->fallback : 0;
}

bool api_boolean(const struct api_call *call, const char *name)
{
	const char *value = api_text(call, name);
	return value && !strcmp(value, "true");
}

/* --- members of a body --- */

static bool is_text(const json_t *value)
{
	const size_t size = json_string_length(value);
	return size > 0 && size <= MEMBER_TEXT_MAX && text_is_clean(json_string_value(value), size);
}

static bool is_list(const json_t *value)
{
	size_t count = 0;
	while (is_text(json_array_get(value, count)))
		count++;
	return json_is_array(value) && count == json_array_size(value);
}

/* The text has passed is_text(), so cleaning it cannot fail. */
static json_t *cleaned(const json_t *value)
{
	char text[MEMBER_TEXT_MAX + 1];
	struct fault ignored;
	snprintf(text, sizeof text, "%s", json_string_value(value));
	typed_text_clean("", text, &ignored);
	return json_string(text);
}

static int read_member(struct api_call *call, const char *name, json_t *value)
{
	const struct api_parameter *p = find_parameter(call->route->member, name);
	const json_int_t n = json_integer_value(value);
	if (!p)
		return api_reject(call, 400, name,
				  "This member is unknown. %s/openapi.json lists the members.",
				  API_ROOT);
	if (json_is_null(value) || (p->type == API_BOOLEAN && json_is_false(value)))
		return 0;
	if (p->type == API_BOOLEAN && !json_is_true(value))
		return api_reject(call, 400, name, "%s must be true or false.", name);
	if (p->type == API_NUMBER && (!json_is_integer(value) || n < p->least || n > p->most))
		return api_reject(call, 400, name, "%s must be a number from %u to %u.", name,
				  p->least, p->most);
	if ((p->type == API_TEXT && !is_text(value)) || (p->type == API_LIST && !is_list(value)))
		return api_reject(call, 400, name,
				  "%s must be %s of 1 to %d bytes, without control characters.",
				  name, p->type == API_TEXT ? "a text" : "a list of texts",
				  MEMBER_TEXT_MAX);
	json_t *kept = p->type == API_NUMBER    ? json_sprintf("%u", (unsigned)n)
		       : p->type == API_BOOLEAN ? json_string("")
		       : p->type == API_TEXT    ? cleaned(value)
						: json_incref(value);
	json_object_set_new(call->members, name, kept);
	return 0;
}

int api_read_members(struct api_call *call)
{
	if (!call->route->member)
		return 0;
	json_t *body = json_loadb((const char *)call->body.data, call->body.size,
				  JSON_REJECT_DUPLICATES, NULL);
	int rc = json_is_object(body)
			 ? 0
			 : api_reject(call, 400, NULL, "The body must be one JSON object.");
	call->members = json_object();
	for (void *at = json_object_iter(body); at && rc == 0; at = json_object_iter_next(body, at))
		rc = read_member(call, json_object_iter_key(at), json_object_iter_value(at));
	json_decref(body);
	return rc;
}

const char *api_member(const struct api_call *call, const char *name)
{
	return json_string_value(json_object_get(call->members, name));
}

/* --- responses --- */

int api_respond(struct api_call *call, int status, const char *content_type, struct span bytes,
		struct fault *f)
{
	call->status = status;
	call->content_type = content_type;
	buffer_reset(&call->out);
	write_bytes(&call->out, bytes.data, bytes.size);
	return buffer_check(&call->out, FAULT_WORDS("the answer"), f);
}

static int append(const char *text, size_t size, void *out)
{
	write_bytes(out, text, size);
	return 0;
}

int api_respond_json(struct api_call *call, int status, json_t *json, struct fault *f)
{
	api_respond(call, status, "application/json", (struct span){ 0 }, f);
	const int rc = json ? json_dump_callback(json, append, &call->out, JSON_COMPACT) : -1;
	json_decref(json);
	write_u8(&call->out, '\n');
	return buffer_check(&call->out, FAULT_WORDS("the answer"), f) < 0 ? -1
	       : rc < 0                                                   ? json_refuse(f)
									  : 0;
}

int api_reject(struct api_call *call, int status, const char *field, const char *format, ...)
{
	char detail[2 * FAULT_TEXT_MAX];
	va_list args;
	va_start(args, format);
	vsnprintf(detail, sizeof detail, format, args);
	va_end(args);
	json_decref(call->problem);
	call->status = status;
	call->problem = json_pack("{s:s, s:s, s:i, s:o}", "type", "about:blank", "title",
				  http_reason(status), "status", status, "detail",
				  json_path(detail));
	if (field && *field)
		json_object_set_new(call->problem, "field", json_path(field));
	return -1;
}

static int fault_status(const struct fault *f)
{
	static const int status[FAULT_COUNT] = {
		[FAULT_ABSENT] = 404,      [FAULT_USAGE] = 400, [FAULT_INPUT] = 422,
		[FAULT_LIMIT] = 422,       [FAULT_BUSY] = 503,  [FAULT_UNPROVED] = 503,
		[FAULT_UNAVAILABLE] = 503, [FAULT_IO] = 503,    [FAULT_CONFIG] = 503,
		[FAULT_FULL] = 507,
	};
	/* Damage lasts until somebody repairs it. */
	return status[f->code] && !private_is_damage(f) ? status[f->code] : 500;
}

int api_reject_fault(struct api_call *call, const struct fault *why)
{
	struct fault cause = *why, *f = &cause;
	home_blame_settings(call->context->home, f);
	const int status = fault_status(f);
	if (status < 500)
		return api_reject(call, status, f->about.field, "%s", f->text);
	fprintf(call->context->err, "error: %s\n", f->text);
	return api_reject(call, status, NULL, "%s The log of trac api gives the reason.",
			  status == 503   ? "The node cannot answer now. Try again later."
			  : status == 507 ? "The node has no free space."
					  : "The node has failed.");
}
