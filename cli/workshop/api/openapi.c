/* GET /openapi.json: merges the handwritten parts, and adds what the tables of routes and of events
 * define. */
#include <ctype.h>
#include <string.h>

#include "cli/workshop/api/event_schema.h"
#include "cli/workshop/api/route.h"

/* The handwritten parts of the document, as one JSON array. */
static const char api_openapi_parts[] = {
#embed "devices.json" prefix('[', ) suffix(, ',', )
#embed "documents.json" suffix(, ',', )
#embed "events.json" suffix(, ',', )
#embed "lists.json" suffix(, ',', )
#embed "names.json" suffix(, ',', )
#embed "openapi.json" suffix(, ',', )
#embed "reports.json" suffix(, ',', )
#embed "requests.json" suffix(, ']', 0)
};

static json_t *parameter_schema(const struct api_parameter *p)
{
	if (p->type == API_LIST)
		return json_pack("{s:s, s:{s:s}}", "type", "array", "items", "type", "string");
	if (p->type != API_NUMBER)
		return json_pack("{s:s}", "type", p->type == API_TEXT ? "string" : "boolean");
	json_t *schema = json_pack("{s:s, s:i, s:i}", "type", "integer", "minimum", (int)p->least,
				   "maximum", (int)p->most);
	if (p->fallback >= p->least)
		json_object_set_new(schema, "default", json_integer(p->fallback));
	return schema;
}

static json_t *parameters_json(const struct api_route *r)
{
	json_t *list = json_array();
	const char *variable = strchr(r->path, '{');
	if (variable)
		json_array_append_new(list, json_pack("{s:s+%}", "$ref", "#/components/parameters/",
						      variable + 1, strcspn(variable + 1, "}")));
	for (const struct api_parameter *p = r->parameter; p && p->name; p++)
		json_array_append_new(list, json_pack("{s:s, s:s, s:s, s:o}", "name", p->name, "in",
						      "query", "description", p->description,
						      "schema", parameter_schema(p)));
	return list;
}

static json_t *body_json(const struct api_route *r)
{
	json_t *properties = json_object();
	for (const struct api_parameter *p = r->member; p->name; p++) {
		json_t *schema = parameter_schema(p);
		json_object_set_new(schema, "description", json_string(p->description));
		json_object_set_new(properties, p->name, schema);
	}
	return json_pack("{s:b, s:{s:{s:{s:s, s:o, s:b}}}}", "required", true, "content",
			 "application/json", "schema", "type", "object", "properties", properties,
			 "additionalProperties", false);
}

static json_t *security_json(const struct api_route *r)
{
	static const char *const scheme[] = { "bearer", "basic", "url" };
	const unsigned count = r->scope == TOKEN_UPLOAD ? 3 : r->scope ? 2 : 0;
	json_t *list = json_array();
	for (unsigned i = 0; i < count; i++)
		json_array_append_new(list,
				      json_pack("{s:[s]}", scheme[i], token_scope_name(r->scope)));
	return list;
}

/* Adds the errors that any route can return, unless the route describes them itself. */
static void add_errors(json_t *responses, const struct api_route *r)
{
	static const char *const status[] = { "400", "429", "default", "401", "403", "503" };
	for (unsigned i = 0; i < (r->scope ? 6u : 3u); i++) {
		if (!json_object_get(responses, status[i]))
			json_object_set_new(responses, status[i],
					    json_pack("{s:s+}", "$ref", "#/components/responses/",
						      status[i]));
	}
}

static int describe_route(json_t *paths, const struct api_route *r)
{
	char method[16] = "";
	for (size_t i = 0; r->method[i] && i + 1 < sizeof method; i++)
		method[i] = (char)tolower(r->method[i]);
	json_t *operation = json_object_get(json_object_get(paths, r->path), method);
	json_object_set_new(operation, "parameters", parameters_json(r));
	if (r->member)
		json_object_set_new(operation, "requestBody", body_json(r));
	add_errors(json_object_get(operation, "responses"), r);
	return json_object_set_new(operation, "security", security_json(r));
}

static int handle(struct api_call *call, struct fault *f)
{
	json_t *parts = json_loads(api_openapi_parts, JSON_REJECT_DUPLICATES, NULL);
	json_t *document = json_pack("{s:s, s:{s:s}, s:[{s:s}]}", "openapi", "3.1.0", "info",
				     "version", TRAC_VERSION, "servers", "url", API_ROOT);
	int rc = parts ? 0 : -1;
	for (size_t i = 0; rc == 0 && i < json_array_size(parts); i++)
		rc = json_object_update_recursive(document, json_array_get(parts, i));
	json_decref(parts);
	event_schemas_add(json_object_get(json_object_get(document, "components"), "schemas"));
	for (const struct api_route *const *r = api_routes; rc == 0 && *r; r++)
		rc = describe_route(json_object_get(document, "paths"), *r);
	if (rc == 0)
		return api_respond_json(call, 200, document, f);
	json_decref(document);
	return fault_set(f, FAULT_BUG, "the OpenAPI description is invalid or lacks a route");
}

const struct api_route api_route_openapi = {
	.method = "GET",
	.path = "/openapi.json",
	.handle = handle,
};
