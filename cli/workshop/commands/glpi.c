/*
 * trac glpi: a donor writes into his inventory what became of his devices, from a bundle that he
 * has verified. It needs no node.
 *
 * It speaks the REST interface of GLPI 9.5 and 10, and the old one of GLPI 11 at /api.php/v1, as
 * its apirest.md describes it. A session that GLPI has forgotten is begun again, once for each
 * request.
 */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "cli/verify/verify.h"
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/commands/libcurl.h"
#include "proto/ident/ident.h"

#define TOKEN_SIZE 256
#define URL_SIZE 1024
/* GLPI answers with at most so many rows a page, and takes so many changes at once. */
#define PAGE 50
/* Pages of one question: a serial that stands in more than 1,000 others is none. */
#define PAGES_MAX 20
/* 50 computers with all their fields are some 200 kB. */
#define GLPI_BYTES_MAX (16 * 1024 * 1024)
#define CONNECT_SECONDS 15
#define ANSWER_SECONDS 120

/* Types of items in GLPI. A donor may keep a device as another one: it is looked for in all. */
static const struct { const char *type; Trac__DeviceType device[5]; } item[] = {
	{ "Computer", { TRAC__DEVICE_TYPE__DEVICE_UNSPECIFIED, TRAC__DEVICE_TYPE__DESKTOP,
			TRAC__DEVICE_TYPE__LAPTOP, TRAC__DEVICE_TYPE__TABLET,
			TRAC__DEVICE_TYPE__SERVER } },
	{ "Phone", { TRAC__DEVICE_TYPE__SMARTPHONE } },
	{ "Monitor", { TRAC__DEVICE_TYPE__SCREEN } },
	{ "Printer", { TRAC__DEVICE_TYPE__PRINTER } },
	{ "NetworkEquipment", { TRAC__DEVICE_TYPE__NETWORK_DEVICE } },
	{ "Peripheral", { TRAC__DEVICE_TYPE__CONSOLE, TRAC__DEVICE_TYPE__DEVICE_OTHER } },
};
#define ITEMS (sizeof item / sizeof *item)

/* What a person does about an error of apirest.md. */
static const struct { const char *error, *advice; } advice[] = {
	{ "ERROR_GLPI_LOGIN_USER_TOKEN", FAULT_WORDS(
		"the token is not valid. Generate a new \"API token\" in your GLPI preferences") },
	{ "ERROR_APP_TOKEN_PARAMETERS_MISSING", FAULT_WORDS(
		"this GLPI also requires an application token. Specify it with --app-token-file") },
	{ "ERROR_WRONG_APP_TOKEN_PARAMETER", FAULT_WORDS(
		"the application token is not valid. Check it in GLPI under Setup, General, API") },
	{ "ERROR_NOT_ALLOWED_IP", FAULT_WORDS("GLPI refuses API requests from this machine. Allow "
					      "its IP address in GLPI under Setup, General, API") },
	{ "ERROR_RIGHT_MISSING", FAULT_WORDS("the GLPI profile of this token lacks a permission. "
					     "Give the profile the right to update the "
					     "inventory") },
	{ "ERROR_LOGIN_PARAMETERS_MISSING", FAULT_WORDS("the token was sent, but GLPI did not receive it. "
	  "Its web server probably drops the Authorization header: for Apache, ask its administrator to "
	  "add \"CGIPassAuth On\" to the Directory section of GLPI") },
};

/* A type of items, once it was asked for. */
struct kept {
	bool is_asked;
	unsigned id, serial, number;       /* of its columns; 0: this profile sees none */
	json_t *changes;                   /* owned; that wait to be sent together */
};

struct work {
	struct context *c;
	CURL *curl;                        /* owned */
	char url[URL_SIZE];                /* up to apirest.php */
	char token[TOKEN_SIZE], app_token[TOKEN_SIZE];   /* app_token "": none */
	const char *ca_file;               /* borrowed; NULL: the authorities of the system */
	char session[TOKEN_SIZE];          /* "": none yet */
	struct view view;
	struct donation given;
	struct glpi_states states;
	unsigned state[GLPI_FATES];        /* numbers in GLPI; 0: not asked yet */
	struct glpi_line line;
	struct kept kept[ITEMS];
	struct progress progress;
	bool dry;
	unsigned planned, before, done, refused;
	char why[256];                     /* what GLPI says of the first that it refused */
	json_t *absent, *several, *unsettled, *missing;   /* owned; serials */
};

struct answer {
	long status;                       /* of HTTP: 200, 206 or 207 */
	json_t *body;                      /* owned */
	unsigned long total;               /* rows of all pages; 0: not said */
};

/* --- requests --- */

static size_t take_bytes(char *data, size_t size, size_t count, void *ctx)
{
	struct buffer *b = ctx;
	write_bytes(b, data, size * count);
	return b->failed ? 0 : size * count;
}

/* Errors are ["ERROR_NAME", "message"]. */
static const char *error_of(const json_t *body)
{
	const char *name = json_string_value(json_array_get(body, 0));
	return name ? name : "";
}

static int refuse(const struct work *w, const struct answer *a, struct fault *f)
{
	const char *error = error_of(a->body);
	const char *message = json_string_value(json_array_get(a->body, 1));
	for (unsigned i = 0; i < sizeof advice / sizeof *advice; i++) {
		if (strcmp(error, advice[i].error))
			continue;
		fault_words(f, FAULT_REFUSED, advice[i].advice);
		return fault_prefix(f, "%s", w->url);
	}
	if (a->status >= 500)
		return fault_set(f, FAULT_UNAVAILABLE,
			"%s returned the server error %ld. Try again later",
				 w->url, a->status);
	if (a->status >= 300 && a->status < 400)
		return fault_set(f, FAULT_REFUSED, "%s redirects to another address. Use that "
						   "address, with https://, in --url", w->url);
	if (!a->body)
		return fault_set(f, FAULT_REFUSED, "%s returned HTTP status %ld, but no GLPI API "
						   "response. Check --url, and that the API is "
						   "enabled in GLPI under Setup, General, API",
						   w->url, a->status);
	return fault_set(f, FAULT_REFUSED, "GLPI returned HTTP status %ld: %s %s",
					   a->status, safe(error),
			 safe(message ? message : ""));
}

/* Whether it may stand in a header. */
static bool is_token(const char *text)
{
	const size_t size = strlen(text);
	return size && size < TOKEN_SIZE && text_is_clean(text, size) && !strchr(text, ' ');
}

static struct curl_slist *header_add(struct curl_slist *all, const char *name, const char *value)
{
	char line[TOKEN_SIZE + 40];
	snprintf(line, sizeof line, "%s%s", name, value);
	return *value ? libcurl.slist_append(all, line) : all;
}

/* libcurl passes each header line, without a NUL. "Content-Range: 0-49/120" has the total 120. */
static size_t parse_total(char *bytes, size_t size, size_t count, void *total)
{
	char line[128];
	snprintf(line, sizeof line, "%.*s", (int)(size * count), bytes);
	const char *slash = strchr(line, '/');
	if (slash && strncasecmp(line, "Content-Range:", strlen("Content-Range:")) == 0)
		*(unsigned long *)total = strtoul(slash + 1, NULL, 10);
	return size * count;
}

static int fail_transfer(const struct work *w, CURLcode code, const char *detail, struct fault *f)
{
	if (code == CURLE_SSL_CACERT_BADFILE && w->ca_file)
		return fault_set(f, FAULT_INPUT, "%s: cannot be read as a certificate: --ca-file needs the "
				 "certificate of the certificate authority, in PEM format", w->ca_file);
	if (code == CURLE_PEER_FAILED_VERIFICATION)
		return fault_set(f, FAULT_UNAVAILABLE, "%s: its TLS certificate is not trusted (%s). If your "
				 "organisation has its own certificate authority, give that authority's "
				 "certificate with --ca-file FILE", w->url, safe(detail));
	return fault_set(f, FAULT_UNAVAILABLE, "%s does not answer: %s", w->url,
			 libcurl.easy_strerror(code));
}

/* One request. body NULL: GET, which must have none; else PUT, or POST for what changes no item. */
static int ask_once(struct work *w, const char *path, const char *body, struct answer *out,
		    struct fault *f)
{
	const bool is_item = strchr(path, '/');
	char detail[CURL_ERROR_SIZE] = "";
	struct buffer url, answer;
	struct curl_slist *headers = header_add(NULL, "Content-Type: ", "application/json");
	headers = *w->session ? header_add(headers, "Session-Token: ", w->session)
		: header_add(headers, "Authorization: user_token ", w->token);
	headers = header_add(headers, "App-Token: ", w->app_token);
	/* GLPI 10 would tell "Donné & effacé" as HTML */
	headers = header_add(headers, "X-GLPI-Sanitized-Content: ", "false");
	buffer_init(&url, 16384);
	buffer_init(&answer, GLPI_BYTES_MAX);
	write_format(&url, "%s/%s", w->url, path);
	write_u8(&url, 0);
	libcurl.easy_reset(w->curl);
	libcurl.easy_setopt(w->curl, CURLOPT_URL, url.data);
#if LIBCURL_VERSION_NUM >= 0x075500
	libcurl.easy_setopt(w->curl, CURLOPT_PROTOCOLS_STR, "http,https");
#else
	libcurl.easy_setopt(w->curl, CURLOPT_PROTOCOLS, (long)(CURLPROTO_HTTP | CURLPROTO_HTTPS));
#endif
	libcurl.easy_setopt(w->curl, CURLOPT_HTTPHEADER, headers);
	libcurl.easy_setopt(w->curl, CURLOPT_CONNECTTIMEOUT, (long)CONNECT_SECONDS);
	libcurl.easy_setopt(w->curl, CURLOPT_TIMEOUT, (long)ANSWER_SECONDS);
	libcurl.easy_setopt(w->curl, CURLOPT_NOSIGNAL, 1L);
	libcurl.easy_setopt(w->curl, CURLOPT_WRITEFUNCTION, take_bytes);
	libcurl.easy_setopt(w->curl, CURLOPT_WRITEDATA, &answer);
	out->total = 0;
	libcurl.easy_setopt(w->curl, CURLOPT_HEADERFUNCTION, parse_total);
	libcurl.easy_setopt(w->curl, CURLOPT_HEADERDATA, &out->total);
	libcurl.easy_setopt(w->curl, CURLOPT_ERRORBUFFER, detail);
	if (w->ca_file)
		libcurl.easy_setopt(w->curl, CURLOPT_CAINFO, w->ca_file);
	if (body) {
		libcurl.easy_setopt(w->curl, CURLOPT_CUSTOMREQUEST, is_item ? "PUT" : "POST");
		libcurl.easy_setopt(w->curl, CURLOPT_POSTFIELDS, body);
	}
	const CURLcode code = url.failed ? CURLE_URL_MALFORMAT : libcurl.easy_perform(w->curl);
	libcurl.easy_setopt(w->curl, CURLOPT_ERRORBUFFER, NULL);
	libcurl.easy_getinfo(w->curl, CURLINFO_RESPONSE_CODE, &out->status);
	out->body = json_loadb((const char *)answer.data, answer.used, JSON_DECODE_ANY, NULL);
	libcurl.slist_free_all(headers);
	buffer_clear(&url);
	buffer_clear(&answer);
	return code == CURLE_OK ? 0 : fail_transfer(w, code, detail, f);
}

/* A session sees one entity of the donor until it asks for all. */
static int begin_session(struct work *w, struct fault *f)
{
	struct answer a = { 0 };
	w->session[0] = '\0';
	int rc = ask_once(w, "initSession", NULL, &a, f);
	const char *token = json_string_value(json_object_get(a.body, "session_token"));
	if (rc == 0 && (a.status != 200 || !token || !is_token(token)))
		rc = refuse(w, &a, f);
	if (rc == 0)
		snprintf(w->session, sizeof w->session, "%s", token);
	json_decref(a.body);
	a = (struct answer){ 0 };
	if (rc == 0)
		rc = ask_once(w, "changeActiveEntities", "{\"entities_id\":\"all\"}", &a, f);
	if (rc == 0 && a.status != 200)
		rc = refuse(w, &a, f);
	json_decref(a.body);
	return rc;
}

/* path: what follows apirest.php/, with its query. body: of a change, else NULL. Also takes 400 for
 * an answer to a change when it says what became of each item. */
static int ask(struct work *w, const char *path, const char *body, struct answer *out,
	       struct fault *f)
{
	*out = (struct answer){ 0 };
	if (ask_once(w, path, body, out, f) < 0)
		return -1;
	if (out->status == 401 && !strcmp(error_of(out->body), "ERROR_SESSION_TOKEN_INVALID")) {
		json_decref(out->body);
		out->body = NULL;
		if (begin_session(w, f) < 0 || ask_once(w, path, body, out, f) < 0)
			return -1;
	}
	const bool each = body && json_is_array(json_array_get(out->body, 1));
	if (out->body && (out->status == 200 || out->status == (body ? 207 : 206)
			  || (out->status == 400 && each)))
		return 0;
	refuse(w, out, f);
	json_decref(out->body);
	return -1;
}

/* Asks for all pages. Returns the rows, each with its key as "", if it has one. */
static json_t *ask_rows(struct work *w, const char *path, struct fault *f)
{
	char page[4096];
	json_t *all = json_array();
	for (unsigned i = 0; i < PAGES_MAX; i++) {
		struct answer a;
		const char *key;
		json_t *row;
		snprintf(page, sizeof page, "%s&range=%u-%u", path, i * PAGE, (i + 1) * PAGE - 1);
		if (ask(w, page, NULL, &a, f) < 0)
			goto out;
		json_t *rows = json_is_object(a.body) ? json_object_get(a.body, "data") : a.body;
		json_array_extend(all, rows);
		json_object_foreach(rows, key, row) {
			json_object_set_new(row, "", json_string(key));
			json_array_append(all, row);
		}
		json_decref(a.body);
		if (a.status != 206 || a.total <= (i + 1) * PAGE)
			return all;
	}
	fault_set(f, FAULT_LIMIT, "the search in GLPI returned more than %d rows, which is the "
				  "limit", PAGES_MAX * PAGE);
out:
	json_decref(all);
	return NULL;
}

/* GLPI tells numbers as numbers or as text, depending on its version. */
static unsigned number_of(const json_t *j)
{
	const char *text = json_string_value(j);
	return text ? (unsigned)strtoul(text, NULL, 10) : (unsigned)json_integer_value(j);
}

/* --- changes --- */

/* Sends the changes that wait for items of that type. What became of each: [{"41": true, "message":
 * ""}], behind the name of an error if one failed. */
static int send_changes(struct work *w, unsigned type, struct fault *f)
{
	struct answer a;
	char path[60];
	const char *key;
	json_t *one, *value, *changes = w->kept[type].changes;
	size_t i;
	if (!json_array_size(changes))
		return 0;
	json_t *input = json_pack("{s:O}", "input", changes);
	char *body = json_dumps(input, JSON_COMPACT);
	json_decref(input);
	json_array_clear(changes);
	snprintf(path, sizeof path, "%s/", item[type].type);
	const int rc = body ? ask(w, path, body, &a, f) : json_refuse(f);
	free(body);
	if (rc < 0)
		return -1;
	json_t *each = json_array_get(a.body, 1);
	json_array_foreach(json_is_array(each) ? each : a.body, i, one) {
		const char *message = json_string_value(json_object_get(one, "message"));
		json_object_foreach(one, key, value) {
			w->done += json_is_true(value);
			w->refused += json_is_false(value);
			if (json_is_false(value) && !*w->why)
				snprintf(w->why, sizeof w->why, "%s",
					 safe(message ? message : key));
		}
	}
	json_decref(a.body);
	return 0;
}

/* Finds the number of the state that the line names, or that has this whole name, "Parc >
 * Donné". */
static int state_number(struct work *w, unsigned *id, struct fault *f)
{
	const char *wanted = w->line.state;
	json_t *row;
	unsigned i = 0;
	size_t k;
	while (wanted != w->states.name[i])
		i++;
	if (!w->state[i]) {
		json_t *rows = ask_rows(w, "State?expand_dropdowns=false", f);
		if (!rows)
			return -1;
		json_array_foreach(rows, k, row) {
			const char *name = json_string_value(json_object_get(row, "name"));
			const char *whole = json_string_value(json_object_get(row, "completename"));
			if ((name && !strcmp(name, wanted)) || (whole && !strcmp(whole, wanted)))
				w->state[i] = number_of(json_object_get(row, "id"));
		}
		json_decref(rows);
	}
	*id = w->state[i];
	return *id ? 0 : fault_set(f, FAULT_ABSENT, "GLPI has no status \"%s\". Add it in GLPI "
						    "under Setup, Dropdowns, or specify your own "
						    "status names with --states FILE",
						    safe(wanted));
}

/* Adds to what is there; what has the mark was written by an earlier run. */
static int change_item(struct work *w, unsigned type, unsigned id, struct fault *f)
{
	struct answer a;
	char path[80];
	unsigned state = 0;
	snprintf(path, sizeof path, "%s/%u", item[type].type, id);
	if ((*w->line.state && state_number(w, &state, f) < 0) || ask(w, path, NULL, &a, f) < 0)
		return -1;
	const char *said = json_string_value(json_object_get(a.body, "comment"));
	const bool before = said && strstr(said, w->line.mark);
	w->before += before;
	w->planned += !before;
	if (!before && !w->dry) {
		json_t *change = json_pack("{s:i, s:o}", "id", (int)id, "comment", json_sprintf(
			"%s%s%s", said ? said : "", said && *said ? "\n" : "", w->line.comment));
		if (state)
			json_object_set_new(change, "states_id", json_integer(state));
		json_array_append_new(w->kept[type].changes, change);
	}
	json_decref(a.body);
	return json_array_size(w->kept[type].changes) < PAGE ? 0 : send_changes(w, type, f);
}

/* --- devices --- */

/* Finds the numbers of the columns that items of that type have in GLPI. */
static int find_columns(struct work *w, unsigned type, struct fault *f)
{
	char path[80];
	struct answer a;
	struct kept *k = &w->kept[type];
	const char *key;
	json_t *option;
	k->is_asked = true;
	snprintf(path, sizeof path, "listSearchOptions/%s", item[type].type);
	if (ask(w, path, NULL, &a, f) < 0)
		return -1;
	json_object_foreach(a.body, key, option) {
		const char *uid = json_string_value(json_object_get(option, "uid"));
		const size_t size = strlen(item[type].type);
		if (!uid || strncmp(uid, item[type].type, size))
			continue;
		unsigned *column = !strcmp(uid + size, ".id") ? &k->id
			: !strcmp(uid + size, ".serial") ? &k->serial
			: !strcmp(uid + size, ".otherserial") ? &k->number : NULL;
		if (column)
			*column = (unsigned)strtoul(key, NULL, 10);
	}
	json_decref(a.body);
	return k->id && k->serial && k->number ? 0
		: fault_set(f, FAULT_PROTOCOL, "GLPI offers no serial number field for the item "
					       "type %s. Check that the token's profile may read "
					       "these items", item[type].type);
}

/* What GLPI has under one name: of two items with one serial, the inventory number decides. */
struct match {
	unsigned count, id;
	unsigned both, id_both;            /* those that have a serial of the device, too */
};

static bool is_named(const json_t *row, unsigned column, Trac__IdentifierKind kind,
		     const char *name)
{
	char key[16];
	snprintf(key, sizeof key, "%u", column);
	const char *said = json_string_value(json_object_get(row, key));
	if (!said || strlen(said) > TEXT_MAX)
		return false;
	const struct ident a = ident_of(kind, said, ""), b = ident_of(kind, name, "");
	return *a.value && !strcmp(a.value, b.value);
}

/* Asks for all items that have one of the names within theirs: GLPI compares them otherwise. */
static json_t *ask_named(struct work *w, unsigned type, struct fault *f)
{
	const struct glpi_line *l = &w->line;
	const struct kept *k = &w->kept[type];
	struct buffer path;
	buffer_init(&path, 16384);
	write_format(&path, "search/%s?forcedisplay%%5B0%%5D=%u&forcedisplay%%5B1%%5D=%u"
		     "&forcedisplay%%5B2%%5D=%u", item[type].type, k->id, k->serial, k->number);
	for (unsigned i = 0; i < l->serials + l->numbers; i++) {
		const bool is_serial = i < l->serials;
		const unsigned column = is_serial ? k->serial : k->number;
		if (i)
			write_format(&path, "&criteria%%5B%u%%5D%%5Blink%%5D=OR", i);
		write_format(&path, "&criteria%%5B%u%%5D%%5Bfield%%5D=%u"
			     "&criteria%%5B%u%%5D%%5Bsearchtype%%5D=contains"
			     "&criteria%%5B%u%%5D%%5Bvalue%%5D=", i, column, i, i);
		text_url(&path, is_serial ? l->serial[i] : l->number[i - l->serials]);
	}
	json_t *rows = ask_rows(w, text_end(&path), f);
	buffer_clear(&path);
	return rows;
}

/* Finds the items of that type that are the device: one, or one for each of its inventory numbers.
 * Returns how many; 0: none; ITEM_SEVERAL: nobody can tell which; -1: GLPI could not be asked. */
#define ITEM_SEVERAL 1000
static int find_items(struct work *w, unsigned type, unsigned id[NUMBERS_MAX], struct fault *f)
{
	const struct glpi_line *l = &w->line;
	const struct kept *k = &w->kept[type];
	const Trac__IdentifierKind serial = TRAC__IDENTIFIER_KIND__SERIAL,
		number = TRAC__IDENTIFIER_KIND__ASSET_TAG;
	struct match by[NUMBERS_MAX + 1] = { 0 };      /* the last one: by its serials */
	char column[16];
	int count = 0;
	json_t *row;
	size_t n;
	json_t *rows = ask_named(w, type, f);
	snprintf(column, sizeof column, "%u", k->id);
	json_array_foreach(rows, n, row) {
		const json_t *own = json_object_get(row, column);
		const unsigned item_id = number_of(own ? own : json_object_get(row, ""));
		bool has_serial = false;
		for (unsigned i = 0; i < l->serials; i++)
			has_serial |= is_named(row, k->serial, serial, l->serial[i]);
		for (unsigned i = 0; i <= l->numbers; i++) {
			const bool is_it = i == l->numbers ? has_serial
				: is_named(row, k->number, number, l->number[i]);
			struct match *m = &by[i == l->numbers ? NUMBERS_MAX : i];
			if (!is_it)
				continue;
			m->id = item_id;
			m->count++;
			m->id_both = has_serial ? item_id : m->id_both;
			m->both += has_serial;
		}
	}
	json_decref(rows);
	if (!rows)
		return -1;
	for (unsigned i = 0; i < l->numbers; i++) {
		if (by[i].count > 1 && by[i].both != 1)
			return ITEM_SEVERAL;
		if (by[i].count)
			id[count++] = by[i].count == 1 ? by[i].id : by[i].id_both;
	}
	if (count || !by[NUMBERS_MAX].count)
		return count;
	id[0] = by[NUMBERS_MAX].id;
	return by[NUMBERS_MAX].count == 1 ? 1 : ITEM_SEVERAL;
}

/* Where GLPI keeps devices of that type. */
static unsigned type_of(Trac__DeviceType type)
{
	for (unsigned i = 0; i < ITEMS; i++) {
		for (unsigned k = 0; k < 5 && type; k++) {
			if (item[i].device[k] == type)
				return i;
		}
	}
	return 0;
}

static int note(json_t *list, const char *name, struct fault *f)
{
	return json_array_append_new(list, json_string(name)) == 0 ? 0 : json_refuse(f);
}

/* Looks among items of its type first, then among all others. */
static int take_device(struct work *w, unsigned own, const char *name, struct fault *f)
{
	unsigned id[NUMBERS_MAX];
	struct fault unseen;
	for (unsigned i = 0; i < ITEMS; i++) {
		const unsigned type = i == 0 ? own : i <= own ? i - 1 : i;
		struct kept *k = &w->kept[type];
		/* who may see computers alone finds them all the same */
		if (!k->is_asked && find_columns(w, type, i ? &unseen : f) < 0 && !i)
			return -1;
		if (!(k->id && k->serial && k->number))
			continue;
		const int found = find_items(w, type, id, f);
		if (found < 0)
			return -1;
		if (found == ITEM_SEVERAL)
			return note(w->several, name, f);
		for (int n = 0; n < found; n++) {
			if (change_item(w, type, id[n], f) < 0)
				return -1;
		}
		if (found)
			return 0;
	}
	return note(w->absent, name, f);
}

static int take_devices(struct work *w, struct fault *f)
{
	const struct donation *p = &w->given;
	int rc = 0;
	for (unsigned i = 0; i < p->count + p->absent && rc == 0; i++) {
		const struct donor_device *d = &p->device[i];
		const char *name = proof_listed(p, d);
		if (glpi_is_earlier(p, i))
			continue;
		const bool is_told = glpi_line(&w->view, p, d, &w->states, w->c->french, &w->line);
		if (d->trouble & TROUBLE_ABSENT)
			rc = note(w->missing, name, f);
		else if (!is_told || w->line.is_open)
			rc = note(w->unsettled, name, f);
		if (is_told && rc == 0)
			rc = take_device(w, type_of(p->lives->life[d->life].type), name, f);
		progress_update(&w->progress, i, p->count + p->absent, w->planned);
	}
	for (unsigned i = 0; i < ITEMS && rc == 0; i++)
		rc = send_changes(w, i, f);
	return rc;
}

/* --- what it needs --- */

static int read_token(const char *path, char out[TOKEN_SIZE], struct fault *f)
{
	struct buffer b;
	buffer_init(&b, TOKEN_SIZE);
	int rc = file_read(path, &b, f);
	while (b.used && strchr(" \r\n", b.data[b.used - 1]))
		b.used--;
	snprintf(out, TOKEN_SIZE, "%.*s", (int)b.used, b.used ? (const char *)b.data : "");
	buffer_clear(&b);
	return rc < 0 || is_token(out) ? rc
		: fault_set(f, FAULT_INPUT, "%s contains no token. Copy the \"API token\" from "
					    "your GLPI preferences into this file", path);
}

static int read_url(struct work *w, const char *url, struct fault *f)
{
	size_t size = strlen(url);
	while (size && url[size - 1] == '/')
		size--;
	const bool is_web = !strncmp(url, "https://", 8) || !strncmp(url, "http://", 7);
	if (!is_web || size + 20 > sizeof w->url || !text_is_clean(url, size)
	    || strpbrk(url, " ?#"))
		return fault_set(f, FAULT_USAGE, "--url \"%s\" is not a valid address. Write it "
						 "like https://glpi.example.org", safe(url));
	const bool whole = strstr(url, "/apirest.php") || strstr(url, "/api.php");
	snprintf(w->url, sizeof w->url, "%.*s%s", (int)size, url,
		 whole ? "" : "/apirest.php");
	if (!strncmp(url, "http://", 7) && strncmp(url + 7, "127.0.0.1", 9) && !w->c->quiet)
		fprintf(w->c->err, "%s\n", _("http:// sends your token unencrypted. Use https:// "
					     "if this GLPI supports it"));
	return 0;
}

static int read_bundle(struct work *w, const struct arguments *a, struct fault *f)
{
	const char *path = a->operand[0];
	struct verifier authority;
	char network[NETWORK_MAX + 1];
	struct donor_choice choice = { 0 };
	struct buffer b;
	if (verify_authority(w->c, a, &authority, network, f) < 0)
		return -1;
	buffer_init(&b, BUNDLE_WIDE_BYTES_MAX);
	int rc = file_read(path, &b, f);
	const struct span bundle = { b.data, b.used };
	struct texts *typed = rc == 0 ? verify_typed(path, &authority) : NULL;
	if (rc == 0 && view_open(&w->view, bundle, authority.key, typed, f) < 0)
		rc = fault_prefix(f, "%s", path);
	typed_close(typed);
	buffer_clear(&b);
	if (rc < 0 || verify_doubts(&w->view, path, f) < 0)
		return -1;
	const char *query = w->view.bundle.message->query;
	choice.lot = given(a, "lot");
	choice.donor = choice.lot ? NULL : query;
	donor_collect(&w->view.lives, &w->view.parts, &choice, &w->given);
	if (w->given.count + w->given.absent)
		return 0;
	return fault_set(f, FAULT_ABSENT, "%s contains no device of the donor \"%s\". Use the "
					  ".bundle file that came with the certificate, and add "
					  "--lot if the certificate is for a lot",
					  path, safe(query));
}

/* --- what it says --- */

static void print_serials(struct context *c, const char *what, json_t *serials)
{
	json_t *one;
	size_t i;
	if (!json_array_size(serials))
		return;
	fprintf(c->out, "%s", what);
	json_array_foreach(serials, i, one)
		fprintf(c->out, "%s%s", i ? ", " : " ", safe(json_string_value(one)));
	fputc('\n', c->out);
}

static int print(struct work *w, struct fault *f)
{
	struct context *c = w->c;
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:i, s:i, s:i, s:i, s:O, s:O, s:O, s:O, s:b}",
					    "changed", (int)w->done, "would_change",
					    w->dry ? (int)w->planned : 0, "before", (int)w->before,
					    "refused", (int)w->refused, "unsettled", w->unsettled,
					    "never_arrived", w->missing, "absent", w->absent,
					    "several", w->several, "dry_run", (int)w->dry),
				  f);
	if (w->dry)
		fprintf(c->out, _("devices that would be changed: %u, already up to date: %u\n"),
				w->planned, w->before);
	else
		fprintf(c->out, _("devices changed: %u, already up to date: %u\n"),
				w->done, w->before);
	print_serials(c, _("not in GLPI:"), w->absent);
	print_serials(c, _("devices not changed, because several items in GLPI have the same "
			   "serial number:"),
			 w->several);
	print_serials(c, _("devices that the donor announced, but that never arrived (only their "
			   "comment in GLPI was updated):"),
			 w->missing);
	print_serials(c, _("these devices were lost, or may have left the workshop with data. "
			   "Their comment in GLPI was updated, but you must choose their status "
			   "yourself:"),
		      w->unsettled);
	return 0;
}

static int write_all(struct work *w, struct fault *f)
{
	struct answer a = { 0 };
	struct fault ignored;
	if (libcurl_load(f) < 0)
		return -1;
	w->curl = libcurl.easy_init();
	int rc = w->curl ? begin_session(w, f)
			 : fault_set(f, FAULT_IO, "cannot initialise libcurl");
	progress_start(&w->progress, _("compared"), !w->c->quiet && !w->c->json);
	if (rc == 0)
		rc = take_devices(w, f);
	progress_end(&w->progress);
	if (rc < 0 && w->done)
		fault_prefix(f, "stopped after updating %u devices in GLPI (run the same command "
				"again to continue)",
			     w->done);
	if (w->curl && *w->session)
		ask_once(w, "killSession", NULL, &a, &ignored);
	json_decref(a.body);
	libcurl.easy_cleanup(w->curl);
	if (rc == 0)
		rc = print(w, f);
	return rc == 0 && w->refused ? fault_set(f, FAULT_REFUSED, "GLPI refused to change %u devices: %s",
						 w->refused, w->why) : rc;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *url = given(a, "url"), *token = given(a, "token-file");
	const char *app = given(a, "app-token-file");
	if (!url || !token)
		return fault_set(f, FAULT_USAGE, "--url and --token-file are required: the address "
						 "of GLPI, and the file that contains your API "
						 "token");
	struct work *w = calloc(1, sizeof *w);
	w->c = c;
	w->ca_file = given(a, "ca-file");
	w->dry = given(a, "dry-run") != NULL;
	for (unsigned i = 0; i < ITEMS; i++)
		w->kept[i].changes = json_array();
	w->missing = json_array();
	w->absent = json_array();
	w->several = json_array();
	w->unsettled = json_array();
	int rc = read_url(w, url, f) < 0 || read_token(token, w->token, f) < 0
		 || (app && read_token(app, w->app_token, f) < 0)
		 || glpi_states_read(&w->states, c->home, given(a, "states"), f) < 0
		 || read_bundle(w, a, f) < 0 ? -1 : write_all(w, f);
	for (unsigned i = 0; i < ITEMS; i++)
		json_decref(w->kept[i].changes);
	json_decref(w->missing);
	json_decref(w->absent);
	json_decref(w->several);
	json_decref(w->unsettled);
	donor_clear(&w->given);
	view_clear(&w->view);
	free(w);
	return rc;
}

static const struct option_row option[] = {
	{ "url", 'u', "URL", false, N_("the address of GLPI 9.5 to 11, with its API enabled") },
	{ "token-file", 't', "FILE", false, N_("the file with the \"API token\" from your GLPI "
					       "preferences") },
	{ "app-token-file", 0, "FILE", false, N_("the file with the application token, if GLPI "
						 "requires one") },
	{ "ca-file", 0, "FILE", false, N_("trust this certificate authority (PEM) for https://") },
	{ "authority", 'a', "VKEY", false,
	  N_("the authority's public key, or its file (default: this node's)") },
	{ "states", 0, "FILE", false, N_("a file with the status names that your GLPI uses, in "
					 "lines such as given=Donné") },
	{ "lot", 'l', "LOT", false, N_("the lot, if the certificate is for a lot instead of a "
				       "donor") },
	{ "dry-run", 'n', NULL, false, N_("count the devices that would change, without changing "
					"anything") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_glpi = {
	.name = "glpi", .operands = "BUNDLE", .least = 1, .most = 1,
	.summary = N_("update a donor's GLPI with what became of the devices"),
	.manual = N_("Updates the donor's GLPI inventory from the bundle, the proof file that came "
		     "with a\n"
		     "certificate. The donor runs this command, and needs no node. The bundle is "
		     "verified\n"
		     "first. Devices are matched by inventory number or serial number, in all GLPI "
		     "entities.\n"
		     "Each device gets a status, and a comment line with the reference of the "
		     "event. Running\n"
		     "the command again changes nothing. A device keeps its status if it never "
		     "arrived, was\n"
		     "lost, or may have left the workshop with data, or if its wipe failed or is "
		     "in doubt.\n"
		     "Set the status of such devices yourself.\n\n"
		     "Example:\n"
		     "  trac glpi proof.bundle -a authority.vkey --url https://glpi.example.org "
		     "--token-file token"),
	.json = "{\"changed\", \"before\", \"refused\": N, \"absent\", \"several\", \"unsettled\",\n"
		" \"never_arrived\": [serial],\n"
		" \"dry_run\": bool, \"would_change\": N}",
	.option = option, .run = run,
};
