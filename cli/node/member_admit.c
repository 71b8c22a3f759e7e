/* trac member request and member admit: how a node asks to be admitted, and who admits it. */

#include <dirent.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/csv.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/core/review/review.h"
#include "cli/node/statement.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "proto/calendar/commune.h"
#include "proto/event/kind.h"
#include "proto/members/request.h"
#include "proto/note/note.h"
#include "proto/wire/unpack.h"
#include "store/files/beside.h"

/* More than there are workshops in France. */
#define REQUESTS_MAX 1000

struct requests {
	bool has_folder;               /* then they are shown and asked about */
	int count;
	char **path;                   /* owned; the operands, and the requests in folders */
};

/* --- the request of this node --- */

static int deliver(struct context *c, const char *path, const struct buffer *note,
		   const struct verifier *key, struct fault *f)
{
	char vkey[VKEY_TEXT_MAX];
	verifier_format(key, vkey);
	if (path && file_write(path, (struct span){ note->data, note->used }, 0644,
			       FILE_REPLACE, f) < 0)
		return -1;
	if (c->json) {
		return json_print(c->out, json_pack("{s:o, s:s#, s:s}", "file", json_text(path),
						    "note", (const char *)note->data,
						    (int)note->used, "sign_vkey", vkey), f);
	}
	if (!path)
		fwrite(note->data, 1, note->used, c->out);
	else if (!c->quiet)
		fprintf(c->out, _("Wrote %s. Send it to the authority, which runs: %s\n"), path,
			shell_command("trac member admit %s", path).text);
	fflush(c->out);
	if (!c->quiet)
		fprintf(path ? c->out : c->err, _("When the authority admits this node, it should "
						  "see this key in the request:\n"
						  "  %s\n"), vkey);
	return 0;
}

static int run_request(struct context *c, const struct arguments *a, struct fault *f)
{
	struct home h;
	struct buffer note;
	if (home_refuse_standalone(c->home, f) < 0 || home_read(c->home, &h, f) < 0)
		return -1;
	struct signer *s = home_signer(c->home, &h, f);
	if (!s)
		return -1;
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = request_write(&note, h.network, &h.self, s, f);
	if (rc == 0)
		rc = deliver(c, given(a, "output"), &note, &h.self.key, f);
	buffer_clear(&note);
	signer_destroy(s);
	return rc;
}

static const struct option_row request_option[] = {
	{ "output", 'o', "FILE", false, N_("write to this file instead of standard output") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_member_request = {
	.name = "member request", .operands = "",
	.summary = N_("write this node's request for admission to the network"),
	.manual = N_("tracd does not need to be running. The request contains no secret, so you "
		     "can send it to\n"
		     "the authority by e-mail.\n\n"
		     "Example:\n"
		     "  sudo trac member request -o request.txt"),
	.json = "{\"file\": string or null, \"note\": string, \"sign_vkey\"}",
	.option = request_option, .run = run_request,
};

/* --- one request: from its file, or from tracd --- */

static bool is_of(const ProtobufCBinaryData *request, const char *name)
{
	const struct span note = { request->data, request->len };
	char network[NETWORK_MAX + 1];
	struct member m;
	struct fault unread;
	return request_open(note, network, &m, &unread) == 0 && strcmp(m.name, name) == 0;
}

/* Appends a request to note: that in the file `name`, or without such a file the one that waits
 * in tracd under that name. */
static int request_find(const char *home, const char *name, struct buffer *note, struct fault *f)
{
	struct fault silent;
	bool found = false;
	if (access(name, F_OK) == 0 || !member_name_is_valid(name))
		return statement_read_note(name, note, f);
	Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_MEMBERS,
					  TRAC__REPLY__BODY_MEMBERS, &silent);
	for (size_t i = 0; r && !found && i < r->members->n_request; i++) {
		const ProtobufCBinaryData *one = &r->members->request[i];

		found = is_of(one, name);
		if (found)
			write_bytes(note, one->data, one->len);
	}
	unpack_free(r);
	return found ? 0 : fault_set(f, FAULT_ABSENT,
		"%s is not a file, and no request with that name has arrived by USB drive. Run "
		"trac members to list the requests", name);
}

/* The columns of conf/ateliers.csv. */
enum { LIST_DEPARTMENT, LIST_REGION, LIST_COMMUNE, LIST_POSTCODE, LIST_NAME, LIST_COLUMNS };

/* --- files --- */

static int add_path(struct requests *r, const char *path, struct fault *f)
{
	if (r->count == REQUESTS_MAX)
		return fault_set(f, FAULT_LIMIT, "there are more than %d requests. Admit them in "
						 "smaller groups",
				 REQUESTS_MAX);
	char **more = realloc(r->path, ((size_t)r->count + 1) * sizeof *more);
	r->path = more;
	more[r->count] = strdup(path);
	r->count++;
	return 0;
}

static int is_shown(const struct dirent *d)
{
	return d->d_name[0] != '.';
}

/* Reads whom a request, or the petition of a hub, is for. */
static bool read_member(const char *home, const char *path, struct member *out)
{
	char network[NETWORK_MAX + 1];
	struct petition p;
	struct buffer note;
	struct fault why;
	buffer_init(&note, NOTE_BYTES_MAX);
	const struct span bytes = request_find(home, path, &note, &why) < 0
		? (struct span){ NULL, 0 } : (struct span){ note.data, note.used };
	bool good = bytes.size && request_open(bytes, network, out, &why) == 0;
	if (bytes.size && !good && petition_open(bytes, network, &p, &why) == 0) {
		*out = p.member;
		good = true;
	}
	buffer_clear(&note);
	return good;
}

/* What else lies in the folder is passed over. */
static int add_folder(const char *home, struct requests *r, const char *folder, struct fault *f)
{
	struct dirent **list;
	char path[PATH_MAX];
	struct member m;
	struct stat s;
	int rc = 0, count = scandir(folder, &list, is_shown, alphasort);
	if (count < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be read", folder);
	for (int i = 0; i < count; i++) {
		if (rc == 0 && home_path(folder, list[i]->d_name, path) && stat(path, &s) == 0
		    && S_ISREG(s.st_mode) && read_member(home, path, &m))
			rc = add_path(r, path, f);
		free(list[i]);
	}
	free(list);
	r->has_folder = true;
	return rc;
}

static int requests_find(const char *home, const struct arguments *a, struct requests *out,
			 struct fault *f)
{
	struct stat s;
	int rc = 0;
	*out = (struct requests){ 0 };
	for (int i = 0; rc == 0 && i < a->count; i++) {
		const char *path = a->operand[i];
		rc = stat(path, &s) == 0 && S_ISDIR(s.st_mode) ? add_folder(home, out, path, f)
			: add_path(out, path, f);
	}
	return rc == 0 && !out->count ? fault_set(f, FAULT_ABSENT,
		"there is no admission request in %s",
						  a->operand[0]) : rc;
}

static void requests_clear(struct requests *r)
{
	for (int i = 0; i < r->count; i++)
		free(r->path[i]);
	free(r->path);
	*r = (struct requests){ 0 };
}

/* --- the national list --- */

/* Writes how the list has that name, "Envie, Strasbourg (67)"; "": it has none like it. Of several,
 * the one of the same département. */
static void find_listed(FILE *in, const struct member *m, char out[200])
{
	struct csv csv;
	struct fault ignored;
	char department[4];
	bool is_near = false;
	commune_department(m->commune, department);
	*out = '\0';
	if (!in || csv_open(&csv, in, ',', &ignored) < 0)
		return;
	while (!is_near && csv_next(&csv, &ignored) > 0) {
		if (csv.cells < LIST_COLUMNS || (!title_equal(csv.cell[LIST_NAME], m->title)
						 && !title_equal(csv.cell[LIST_NAME], m->name)))
			continue;
		is_near = !strcmp(csv.cell[LIST_DEPARTMENT], department);
		if (is_near || !*out)
			snprintf(out, 200, "%.90s, %.60s (%.3s)", csv.cell[LIST_NAME],
				 csv.cell[LIST_COMMUNE], csv.cell[LIST_DEPARTMENT]);
	}
	csv_close(&csv);
}

/* --- the question --- */

/* In a terminal, shows the name and the key of each request, and asks once. A request that cannot
 * be read is reported when its turn comes. */
static int keys_confirm(struct context *c, const struct requests *r, struct fault *f)
{
	char vkey[VKEY_TEXT_MAX];
	unsigned shown = 0;
	struct member m;
	struct stat s;
	if (c->json || c->quiet || !person_is_there(c->out))
		return 0;
	for (int i = 0; i < r->count; i++) {
		/* a pipe can be read only once */
		if ((stat(r->path[i], &s) == 0 && !S_ISREG(s.st_mode)) ||
		    !strcmp(r->path[i], "-") || !read_member(c->home, r->path[i], &m))
			continue;
		verifier_format(&m.key, vkey);
		fprintf(c->out, _("%s (%s) requests admission with this key:\n  %s\n"), m.name,
			*m.title ? safe(m.title) : word_label(&trac__role__descriptor, (int)m.role,
							      c->french), vkey);
		shown++;
	}
	if (!shown || !person_confirm(c->out, _("Confirm the name and the key with the sender. "
						"Admit? yes or no: "), f))
		return 0;
	return fault_set(f, FAULT_USAGE, "nobody was admitted");
}

/* Shows whom these requests are of, beside the national list, and asks once. -1: they are not to
 * be admitted. */
static int requests_confirm(struct context *c, const struct arguments *a, const struct requests *r,
			    struct fault *f)
{
	char question[ANSWER_MAX];
	char path[PATH_MAX];
	struct text_table t;
	if (given(a, "yes"))
		return 0;
	if (!r->has_folder)
		return keys_confirm(c, r, f);
	if (c->json || !person_is_there(c->out))
		return fault_set(f, FAULT_USAGE, "admitting a whole directory needs confirmation. "
						 "Run the command in a terminal, or add --yes");
	FILE *list = beside_shared("conf", "ateliers.csv", path) ? fopen(path, "re") : NULL;
	table_start(&t);
	table_column(&t, _("Name"), COLUMN_LEFT);
	table_column(&t, _("Title"), COLUMN_WRAP);
	table_column(&t, _("Commune"), COLUMN_LEFT);
	table_column(&t, _("In the national list"), COLUMN_WRAP);
	for (int i = 0; i < r->count; i++) {
		char listed[200];
		struct member m;
		if (!read_member(c->home, r->path[i], &m))
			continue;
		find_listed(list, &m, listed);
		table_line(&t);
		table_cell(&t, "%s", m.name);
		table_cell(&t, "%s", safe(m.title));
		table_cell(&t, "%s", m.commune);
		table_cell(&t, "%s", *listed ? safe(listed) : _("not listed"));
	}
	if (list)
		fclose(list);
	if (table_print(&t, c->out, f) < 0)
		return -1;
	snprintf(question, sizeof question, _("Admit all the members listed above (%d)? yes or "
					      "no: "), r->count);
	return person_confirm(c->out, question, f) == 0 ? 0
		: fault_set(f, FAULT_USAGE, "nobody was admitted");
}

/* --- on a hub: the petition goes to the authority through tracd --- */

/* Enough for a round trip over one hub and one retry. */
#define WAIT_MS 10000
#define ASK_MS 100

struct state {
	bool admitted;
	struct fault why;               /* why it waits; code 0: no problem yet */
};

static int hub_ask(struct client *client, const struct buffer *request, bool again,
		   struct state *state, struct fault *f)
{
	Trac__PetitionRequest q = TRAC__PETITION_REQUEST__INIT;
	Trac__Request message = TRAC__REQUEST__INIT;
	q.has_request = q.has_again = true;
	q.request = (ProtobufCBinaryData){ request->used, request->data };
	q.again = again;
	message.body_case = TRAC__REQUEST__BODY_PETITION;
	message.petition = &q;
	Trac__Reply *r = client_answer(client, &message, TRAC__REPLY__BODY_PETITION, f);
	int rc = r ? 0 : -1;
	if (rc == 0) {
		state->admitted = r->petition->admitted;
		state->why.code = FAULT_NONE;
		if (r->petition->waits)
			said_fault(&state->why, FAULT_REFUSED, r->petition->waits,
				   &r->petition->waits_parts);
	}
	unpack_free(r);
	return rc;
}

static int wait_for_it(struct context *c, const struct buffer *request, struct state *state,
		       struct fault *f)
{
	struct client client;
	if (client_open(&client, c->home, f) < 0)
		return -1;
	const int64_t until_ms = clock_steady_ms() + WAIT_MS;
	int rc = hub_ask(&client, request, false, state, f);
	/* do not wait if there is a reason: the user must read it */
	while (rc == 0 && !state->admitted && !state->why.code && clock_steady_ms() < until_ms) {
		poll(NULL, 0, ASK_MS);
		rc = hub_ask(&client, request, true, state, f);
	}
	client_close(&client);
	return rc;
}

static void hub_tell(struct context *c, const struct member *m, const char *path,
		     const struct state *state, json_t *admitted, json_t *waiting)
{
	char vkey[VKEY_TEXT_MAX], why[FAULT_TEXT_MAX];
	verifier_format(&m->key, vkey);
	if (state->admitted)
		json_array_append_new(admitted, json_pack("{s:s, s:s, s:o}", "name", m->name,
							  "sign_vkey", vkey, "file",
							  json_path(path)));
	else
		json_array_append_new(waiting, json_pack(
			"{s:s, s:o, s:o}", "name", m->name, "file", json_path(path), "why",
			state->why.code ? json_text(state->why.text) : json_null()));
	if (c->json || c->quiet)
		return;
	if (state->admitted)
		fprintf(c->out, _("admitted: %s (%s) with key %s\n"), m->name, safe(m->title), vkey);
	else if (state->why.code)
		fprintf(c->out, _("%s is waiting for the authority to admit it. The last attempt "
				  "failed: %s\n"
				  "The request is repeated until the authority answers. Follow it "
				  "with trac status.\n"),
				m->name, safe_sentence(lang_fault(&state->why, why)));
	else
		fprintf(c->out, _("%s is waiting for the authority, which has not answered yet.\n"
				  "The request is repeated until the authority answers. Follow it "
				  "with trac status.\n"), m->name);
}

static int hub_petition(struct context *c, const char *path, const char *network, json_t *admitted,
			json_t *waiting, struct fault *f)
{
	char asked[NETWORK_MAX + 1];
	struct state state = { 0 };
	struct buffer request;
	struct member m;
	buffer_init(&request, PETITION_BYTES_MAX);
	int rc = request_find(c->home, path, &request, f);
	const bool is_read = rc == 0;      /* else the refusal names the file */
	if (rc == 0)
		rc = request_open((struct span){ request.data, request.used }, asked, &m, f);
	if (rc == 0 && strcmp(asked, network))
		rc = fault_set(f, FAULT_REFUSED, "the request is for the network %s, but this node "
						 "belongs to %s", asked, network);
	if (rc == 0)
		rc = statement_names_check(&m, f);
	if (rc == 0)
		rc = wait_for_it(c, &request, &state, f);
	if (rc == 0)
		hub_tell(c, &m, path, &state, admitted, waiting);
	buffer_clear(&request);
	return rc < 0 && is_read ? fault_prefix(f, "%s", path) : rc;
}

/* Forwards each request and waits up to 10 seconds for the decision. */
static int hub_admit(struct context *c, const struct requests *r, const char *network,
		     struct fault *f)
{
	json_t *admitted = json_array(), *waiting = json_array();
	int rc = 0;
	for (int i = 0; rc == 0 && i < r->count; i++)
		rc = hub_petition(c, r->path[i], network, admitted, waiting, f);
	if (!c->json) {
		json_decref(admitted);
		json_decref(waiting);
		return rc;
	}
	struct fault print = { 0 };
	if (json_print(c->out, json_pack("{s:o, s:o}", "admitted", admitted, "waiting", waiting),
		       &print) < 0 && rc == 0)
		rc = fault_take(f, print.code, print.text, print.parts);
	return rc;
}

/* --- the verb --- */

/* Reads a member's request, or a hub's petition for one: then p->hub is set, and tracd checks
 * whether the hub may ask. */
static int request_read(const char *home, const char *path, const char *network,
			struct petition *p, struct fault *f)
{
	static const char petition[] = PETITION_FIRST_LINE "\n";
	char asked[NETWORK_MAX + 1];
	struct buffer note;
	memset(p, 0, sizeof *p);
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = request_find(home, path, &note, f);
	const struct span bytes = { note.data, note.used };
	bool by_hub = note.used >= sizeof petition &&
		      !memcmp(note.data, petition, sizeof petition - 1);
	if (rc == 0 && (by_hub ? petition_open(bytes, asked, p, f) :
			request_open(bytes, asked, &p->member, f)) < 0)
		rc = fault_prefix(f, "%s: not a request for admission", path);
	if (rc == 0 && strcmp(asked, network)) {
		rc = fault_set(f, FAULT_REFUSED, "%s: the request is for the network %s, but this "
						 "node belongs to %s",
			       path, asked, network);
	}
	if (rc == 0 && statement_names_check(&p->member, f) < 0)
		rc = fault_prefix(f, "%s", path);
	buffer_clear(&note);
	return rc;
}

static int admit(struct context *c, const char *path, const char *network, json_t *done,
		 struct fault *f)
{
	struct petition p;
	const struct member *m = &p.member;
	struct buffer statement;
	if (request_read(c->home, path, network, &p, f) < 0)
		return -1;
	buffer_init(&statement, ENTRY_SIZE_MAX);
	int rc = p.hub[0] ? petition_admit(&statement, &p, clock_now_ms(), f) :
		admit_write(&statement, m, clock_now_ms(), f);
	if (rc == 0)
		rc = statement_state(c->home, &statement, f);
	buffer_clear(&statement);
	if (rc < 0)
		return fault_prefix(f, "%s", path);
	char vkey[VKEY_TEXT_MAX];
	verifier_format(&m->key, vkey);
	json_array_append_new(done, json_pack("{s:s, s:s, s:o}", "name", m->name, "sign_vkey", vkey,
					      "file", json_path(path)));
	if (!c->json && !c->quiet)
		fprintf(c->out, _("admitted: %s (%s) with key %s\n"), m->name, safe(m->title), vkey);
	return 0;
}

static int admit_all(struct context *c, const struct requests *all, const char *network,
		     struct fault *f)
{
	json_t *done = json_array();
	int rc = 0;
	for (int i = 0; rc == 0 && i < all->count; i++)
		rc = admit(c, all->path[i], network, done, f);
	if (!c->json) {
		json_decref(done);
		return rc;
	}
	/* after a failure, still report the members that were admitted before it */
	struct fault print = { 0 };
	if (json_print(c->out, json_pack("{s:o}", "admitted", done), &print) < 0 && rc == 0)
		rc = fault_take(f, print.code, print.text, print.parts);
	return rc;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct verifier authority;
	char network[NETWORK_MAX + 1];
	struct member self;
	struct fault none;
	const char *name = given(a, "withdraw");
	if (home_authority(c->home, &authority, network, f) < 0)
		return -1;
	if (name && a->count > 0)
		return fault_set(f, FAULT_USAGE, "--withdraw cannot be combined with request "
						 "files");
	if (!name && a->count == 0)
		return fault_set(f, FAULT_USAGE, "no request was given. Use: trac member admit "
						 "FILE");
	if (name) {
		Trac__PetitionRequest q = TRAC__PETITION_REQUEST__INIT;
		Trac__Request message = TRAC__REQUEST__INIT;
		q.withdraw = (char *)name;
		message.body_case = TRAC__REQUEST__BODY_PETITION;
		message.petition = &q;
		Trac__Reply *r = client_ask_once(c->home, &message, TRAC__REPLY__BODY_DONE, f);
		if (!r)
			return -1;
		unpack_free(r);
		if (c->json)
			return json_print(c->out, json_pack("{s:s}", "withdrawn", name), f);
		if (!c->quiet)
			fprintf(c->out, _("The request for %s is withdrawn.\n"), safe(name));
		return 0;
	}
	struct requests all;
	if (requests_find(c->home, a, &all, f) < 0 || requests_confirm(c, a, &all, f) < 0) {
		requests_clear(&all);
		return -1;
	}
	const bool is_hub = home_member_read(c->home, &self, &none) == 0 &&
			    self.role == TRAC__ROLE__HUB;
	const int rc = is_hub ? hub_admit(c, &all, network, f) : admit_all(c, &all, network, f);
	requests_clear(&all);
	return rc;
}

static const struct option_row option[] = {
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ "withdraw", 'w', "NAME", false, N_("cancel or reject the pending admission request of "
					     "the workshop NAME") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_member_admit = {
	.name = "member admit", .operands = "[FILE...]",
	.summary = N_("admit new members (run on the authority, or on a hub for its region)"),
	.manual = N_("Before you admit a member, confirm its name and key with the sender of the "
		     "request.\n"
		     "FILE is an admission request. You can also give the name of a workshop whose "
		     "request came\n"
		     "by USB drive (trac members lists them), or a directory of requests. The "
		     "requests in a\n"
		     "directory are shown next to the national list of workshops, and you confirm "
		     "them together.\n"
		     "The command stops at the first refused request. Members admitted before it "
		     "remain admitted.\n\n"
		     "The authority can let a hub admit the workshops of its region (trac member "
		     "delegate). Such\n"
		     "a hub forwards each request to the authority's node, which approves it "
		     "automatically. While\n"
		     "that node is unreachable, the hub repeats the request until you withdraw it, "
		     "and trac status\n"
		     "shows the request as waiting.\n\n"
		     "Example:\n"
		     "  trac member admit request.txt"),
	.json = "{\"admitted\": [{\"name\", \"sign_vkey\", \"file\"}]; at a hub also\n"
		" \"waiting\": [{\"name\", \"file\", \"why\": string or null}]}; or {\"withdrawn\": NAME}",
	.option = option, .most = OPERANDS_ANY, .run = run,
};
