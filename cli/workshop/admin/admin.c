/* Runs the operations of admin.h, on either side of pkexec. */
#include "cli/workshop/admin/admin.h"

#include <errno.h>
#include <inttypes.h>
#include <sched.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/home/drives.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/program.h"
#include "cli/core/output/progress.h"
#include "cli/node/init.h"
#include "cli/node/standalone.h"
#include "proto/members/invitation.h"
#include "store/files/beside.h"
#include "store/files/owner.h"
#include "store/files/recovery.h"
#include "store/home/settings_table.h"

#define VALUES_MAX 4
#define INPUT_BYTES_MAX 4096
#define OUTPUT_BYTES_MAX ((size_t)1 << 20)
#define PROGRESS_LINE "progress "
#define PKEXEC "/usr/bin/pkexec"
/* The exit codes of pkexec when the user has cancelled, and when polkit has refused. */
#define PKEXEC_CANCELLED 126
#define PKEXEC_REFUSED 127

struct request {
	struct context context;
	const char *const *value;
	bool is_elevated; /* this process is tracd-admin */
	uid_t caller;     /* of tracd-admin */
};

static int run_verb(struct request *r, const struct verb *verb, const struct arguments *a,
		    struct fault *f)
{
	client_begin_operation();
	return client_end_operation(verb->run(&r->context, a, f), f);
}

/* --- the USB drive --- */

static int check_drive(const char *drive, struct fault *f)
{
	static struct drives offered;
	drives_find(&offered, true);
	for (unsigned i = 0; i < offered.count; i++) {
		if (strcmp(offered.drive[i].path, drive) != 0)
			continue;
		if (access(drive, W_OK) == 0)
			return 0;
		return fault_set(f, FAULT_REFUSED,
				 "you cannot write to this USB drive. Check its write-protect "
				 "switch, or use another drive");
	}
	return fault_set(f, FAULT_ABSENT, "the USB drive was unplugged. Plug it in again");
}

/* Remounts the working directory, which must be a mount point, for this mount namespace. */
static int forbid_links(void)
{
	return mount(NULL, ".", NULL,
		     MS_REMOUNT | MS_BIND | MS_NOSYMFOLLOW | MS_NOSUID | MS_NODEV | MS_NOEXEC,
		     NULL);
}

/*
 * Makes the drive the working directory. The caller controls what is on it, so root must not follow
 * its symbolic links. The private mount namespace also keeps the caller from replacing the drive
 * after the check, for which access() uses the caller's id.
 */
static int enter_drive(const struct request *r, const char *drive, struct fault *f)
{
	const bool is_private = unshare(CLONE_NEWNS) == 0
				&& mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0
				&& setresuid(r->caller, -1, -1) == 0;
	if (is_private && check_drive(drive, f) < 0)
		return -1;
	if (is_private && setresuid(0, -1, -1) == 0 && chdir(drive) == 0 && forbid_links() == 0)
		return 0;
	return fault_set(f, FAULT_IO, "the USB drive cannot be opened safely: %s", strerror(errno));
}

static int back_up(struct request *r, struct fault *f)
{
	char *operand = (char *)(r->is_elevated ? "." : r->value[0]);
	const char *drive = r->value[0];
	if ((r->is_elevated ? enter_drive(r, drive, f) : check_drive(drive, f)) < 0)
		return -1;
	return run_verb(r, &verb_backup, &(struct arguments){ .count = 1, .operand = &operand }, f);
}

/* --- operations that run as the owner of the home --- */

static int show_code(struct request *r, struct fault *f)
{
	const struct arguments a = { .given_count = 1, .given = { { "show-code", "" } } };
	return owner_become(r->context.home, f) < 0 ? -1 : run_verb(r, &verb_backup, &a, f);
}

static int confirm_code(struct request *r, struct fault *f)
{
	struct recovery_code typed;
	if (owner_become(r->context.home, f) < 0 || recovery_parse(r->value[0], &typed, f) < 0
	    || recovery_confirm(r->context.home, &typed, f) < 0)
		return -1;
	return json_print(r->context.out, json_object(), f);
}

static bool is_yes(const char *value)
{
	return value && strcmp(value, "yes") == 0;
}

static int set_totals(struct request *r, struct fault *f)
{
	const char *home = r->context.home, *value = is_yes(r->value[0]) ? "yes" : "no";
	if (owner_become(home, f) < 0 || init_replace_setting(home, "monthly_totals", value, f) < 0)
		return -1;
	return json_print(r->context.out, json_object(), f);
}

static int join(struct request *r, struct fault *f)
{
	char line[INVITATION_LINE_SIZE], *operand = line;
	const struct arguments a = { .given_count = 1 + is_yes(r->value[1]),
				     .given = { { "yes", "" }, { "monthly-totals", "" } },
				     .count = 1,
				     .operand = &operand };
	struct invitation invitation;
	if (owner_become(r->context.home, f) < 0
	    || invitation_parse(r->value[0], &invitation, f) < 0)
		return -1;
	if (standalone_state(r->context.home) == STANDALONE_NO)
		return fault_set(f, FAULT_REFUSED, "this workshop already belongs to a network");
	invitation_format(&invitation, line);
	return run_verb(r, &verb_join, &a, f);
}

static int check_setting(const char *name, const char *value, struct fault *f)
{
	static struct settings ignored;
	const struct setting *t = setting_find(name);
	if (setting_take(t, &ignored, value))
		return 0;
	return fault_set(f, FAULT_INPUT, "\"%.80s\" cannot be published. Expected: %s", value,
			 t->accepted);
}

/* The contact is withdrawn first and published last, so that an interruption publishes nothing that
 * the user has not seen. */
static int publish(struct request *r, struct fault *f)
{
	static const char *const name[VALUES_MAX] = { "directory_accepts", "contact",
						      "directory_hours", "directory_contact" };
	const char *home = r->context.home;
	int rc = owner_become(home, f);
	for (unsigned i = 0; rc == 0 && i < VALUES_MAX; i++)
		rc = check_setting(name[i], r->value[i], f);
	if (rc == 0)
		rc = init_replace_setting(home, "directory_contact", "no", f);
	for (unsigned i = 0; rc == 0 && i < VALUES_MAX; i++)
		rc = init_replace_setting(home, name[i], r->value[i], f);
	if (rc < 0 || client_reload(home, f) < 0)
		return -1;
	return json_print(r->context.out, json_object(), f);
}

/* --- one request --- */

static int refuse_request(struct fault *f)
{
	return fault_set(f, FAULT_USAGE, "tracd-admin accepts only the requests of trac web");
}

static int run(struct request *r, const char *name, struct fault *f)
{
	static const struct {
		const char *name;
		unsigned values;
		int (*run)(struct request *r, struct fault *f);
	} operation[] = {
		{ "backup", 1, back_up },
		{ "code", 0, show_code },
		{ "code", 1, confirm_code },
		{ "join", 1, join },
		{ "join", 2, join },
		{ "totals", 1, set_totals },
		{ "directory", VALUES_MAX, publish },
	};
	unsigned count = 0;
	while (r->value[count])
		count++;
	for (size_t i = 0; i < sizeof operation / sizeof *operation; i++) {
		if (strcmp(operation[i].name, name) != 0 || operation[i].values != count)
			continue;
		if (operation[i].run(r, f) < 0)
			return -1;
		/* This makes tracd repeat its checks, so that its alerts end at once. */
		client_reload(r->context.home, &(struct fault){ 0 });
		return 0;
	}
	return refuse_request(f);
}

/* --- in tracd-admin --- */

static int read_values(struct buffer *input, const char *value[VALUES_MAX + 1], struct fault *f)
{
	if (file_read("-", input, f) < 0)
		return -1;
	struct span rest = { input->data, input->used }, line;
	for (unsigned i = 0; i < VALUES_MAX && span_take_line(&rest, &line); i++) {
		if (!text_is_clean((const char *)line.data, line.size))
			return refuse_request(f);
		input->data[line.data + line.size - input->data] = '\0';
		value[i] = (const char *)line.data;
	}
	return rest.size ? refuse_request(f) : 0;
}

static void print_progress(uint64_t done, uint64_t total, uint64_t count)
{
	printf(PROGRESS_LINE "%" PRIu64 " %" PRIu64 " %" PRIu64 "\n", done, total, count);
	fflush(stdout);
}

int admin_serve(const char *operation)
{
	const char *value[VALUES_MAX + 1] = { 0 }, *caller = getenv("PKEXEC_UID");
	char *result = NULL;
	size_t size = 0;
	struct request r = {
		.context = { .home = SERVICE_HOME, .json = true, .err = stderr },
		.value = value,
		.is_elevated = true,
		.caller = caller ? (uid_t)strtoul(caller, NULL, 10) : 0,
	};
	struct fault f = { 0 };
	struct buffer input;
	buffer_init(&input, INPUT_BYTES_MAX);
	progress_tell(print_progress);
	/* A command may print its result and then fail; the caller gets only one of the two. */
	r.context.out = open_memstream(&result, &size);
	int rc = caller && getuid() == 0 ? read_values(&input, value, &f) : refuse_request(&f);
	if (rc == 0)
		rc = run(&r, operation, &f);
	if (fclose(r.context.out) == 0 && rc == 0)
		fputs(result, stdout);
	if (rc < 0)
		json_print(stdout,
			   json_pack("{s:i, s:o, s:o}", "code", f.code, "text", json_path(f.text),
				     "parts", json_path(f.parts)),
			   &(struct fault){ 0 });
	free(result);
	buffer_clear(&input);
	return rc < 0 ? fault_exit(f.code) : 0;
}

/* --- in trac web --- */

/* The output of pkexec and of tracd-admin may begin with warnings. */
static int read_reply(int code, const char *output, FILE *out, struct fault *f)
{
	if (code == PKEXEC_CANCELLED)
		return fault_set(f, FAULT_REFUSED, "not confirmed: nothing was changed");
	if (code == PKEXEC_REFUSED)
		return fault_set(f, FAULT_REFUSED,
				 "nothing was changed, because this needs the password of an "
				 "administrator of this computer");
	const char *begin = *output == '{' ? output : strstr(output, "\n{");
	json_t *reply = begin ? json_loads(begin, JSON_DISABLE_EOF_CHECK, NULL) : NULL;
	const char *text, *parts;
	int fault;
	if (code == 0 && reply)
		return json_print(out, reply, f);
	const int rc = json_unpack(reply, "{s:i, s:s, s:s}", "code", &fault, "text", &text, "parts",
				   &parts);
	if (rc == 0)
		fault_take(f, (unsigned)fault, text, *parts ? parts : NULL);
	else
		fault_set(f, FAULT_IO, "tracd-admin stopped unexpectedly. Try again");
	json_decref(reply);
	return -1;
}

static bool relay_progress(const char *line)
{
	struct progress progress;
	char *next;
	if (strncmp(line, PROGRESS_LINE, strlen(PROGRESS_LINE)) != 0)
		return false;
	const uint64_t done = strtoull(line + strlen(PROGRESS_LINE), &next, 10);
	const uint64_t total = strtoull(next, &next, 10);
	progress_start(&progress, "", false);
	progress_update(&progress, done, total, strtoull(next, NULL, 10));
	return true;
}

static int run_elevated(const char *operation, const char *const *value, FILE *out, struct fault *f)
{
	char helper[PATH_MAX];
	struct buffer input, output;
	if (access(PKEXEC, X_OK) < 0 || !beside_program("tracd-admin", helper))
		return fault_set(
			f, FAULT_CONFIG,
			"the application cannot ask for an administrator's password. Ask "
			"the administrator of this computer to install the package pkexec");
	const char *const argv[] = { PKEXEC, "--disable-internal-agent", helper, operation, NULL };
	buffer_init(&input, INPUT_BYTES_MAX);
	buffer_init(&output, OUTPUT_BYTES_MAX);
	for (; *value; value++)
		write_format(&input, "%s\n", *value);
	const struct program pkexec = { .argv = (char *const *)argv,
					.bytes = { input.data, input.used },
					.consume_line = relay_progress };
	int rc = input.failed ? fault_set(f, FAULT_INPUT, "the text is too long. Shorten it") : 0;
	if (rc == 0) {
		const int code = program_run(&pkexec, &output);
		rc = read_reply(code, output.used ? (const char *)output.data : "", out, f);
	}
	buffer_clear(&input);
	buffer_clear(&output);
	return rc;
}

int admin_request(const char *home, const char *operation, const char *const *value, FILE *out,
		  struct fault *f)
{
	struct request r = { .context = { .home = home, .json = true, .out = out, .err = stderr },
			     .value = value };
	struct stat s;
	for (const char *const *at = value; *at; at++) {
		if (!text_is_clean(*at, strlen(*at)))
			return fault_set(f, FAULT_INPUT,
					 "the text contains control characters. Type it again");
	}
	if (geteuid() == 0 || (stat(home, &s) == 0 && s.st_uid == geteuid()))
		return run(&r, operation, f);
	if (home_is_service(home))
		return run_elevated(operation, value, out, f);
	return fault_set(f, FAULT_REFUSED, "only the user who owns %.200s can do this", home);
}
