/* Shows, confirms and replaces the recovery code. */
#include "cli/backup/backup_code.h"

#include "cli/backup/secret.h"
#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/node/recovery_sheet.h"
#include "cli/terminal/wrap.h"
#include "daemon/common/random.h"
#include "store/files/recovery.h"

int code_require_access(const char *home, struct fault *f)
{
	struct home h;
	bool is_keyless;
	if (home_read_open(home, &h, &is_keyless, f) < 0)
		return -1;
	if (!is_keyless)
		return 0;
	return fault_set(
		f, FAULT_REFUSED,
		"backups contain the node's keys, which only root and the owner of the node "
		"can read. Repeat the command with sudo");
}

/* tracd then repeats its checks, so that its alerts change at once. */
static void notify_daemon(const char *home)
{
	client_reload(home, &(struct fault){ 0 });
}

int code_show(struct context *c, struct fault *f)
{
	if (code_require_access(c->home, f) < 0)
		return -1;
	if (!c->json)
		return recovery_sheet_print(c, f);
	json_t *sheet = json_pack("{s:b}", "confirmed", recovery_is_confirmed(c->home));
	if (recovery_sheet_json(c->home, sheet, f) == 0)
		return json_print(c->out, sheet, f);
	json_decref(sheet);
	return -1;
}

static int confirm(const char *home, struct secret *typed, struct fault *f)
{
	struct recovery_code code;
	const bool is_read = secret_read(typed, SECRET_CODE, f) == 0
			     && recovery_parse(typed->text, &code, f) == 0;
	const int rc = is_read ? recovery_confirm(home, &code, f) : -1;
	secret_wipe(&code, sizeof code);
	return rc;
}

int code_confirm(struct context *c, const char *file, struct fault *f)
{
	struct secret typed = { .file = file };
	int rc;
	if (code_require_access(c->home, f) < 0)
		return -1;
	do
		rc = confirm(c->home, &typed, f);
	while (rc < 0 && secret_retry(&typed, f));
	secret_clear(&typed);
	if (rc < 0)
		return -1;
	notify_daemon(c->home);
	if (c->json)
		return json_print(c->out, json_pack("{s:b}", "confirmed", true), f);
	if (!c->quiet)
		wrap_format(c->out, "%s\n",
			    _("The recovery code is confirmed. Keep the sheet away from this "
			      "computer and from the backups."));
	return 0;
}

int code_replace(struct context *c, struct fault *f)
{
	uint8_t random[RECOVERY_BYTES];
	if (code_require_access(c->home, f) < 0)
		return -1;
	random_bytes(random, sizeof random);
	const int rc = recovery_replace(c->home, random, f);
	secret_wipe(random, sizeof random);
	if (rc < 0)
		return -1;
	notify_daemon(c->home);
	if (code_show(c, f) < 0)
		return -1;
	if (!c->json)
		wrap_format(c->out, "%s\n",
			    _("Earlier backups still need the previous code. Make a new backup on "
			      "each drive before you destroy the previous sheet."));
	return 0;
}
