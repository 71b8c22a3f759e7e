/* Carries removals over to a restored database, and warns of those that may be undone. */
#include "cli/backup/restore_removals.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/backup/manifest.h"
#include "cli/core/home/drive_files.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/wrap.h"
#include "proto/calendar/civil.h"
#include "proto/event/event.h"
#include "store/private/tokens.h"
#include "store/upgrade/private_db.h"

void undone_begin(struct undone_removals *u, const char *home, bool is_log_kept)
{
	struct fault ignored;
	*u = (struct undone_removals){ .tokens = json_array(), .is_log_kept = is_log_kept };
	upgrade_private_db(home, &ignored);
	struct private_db *db = private_open(home, PRIVATE_READ, &ignored);
	if (db)
		removals_list(db, &u->known, &ignored);
	private_close(db);
}

/* Copying a backup can make its files look newer, so an earlier day in its name counts. */
static int64_t backup_time(const char *folder)
{
	char path[PATH_MAX], day[sizeof "2026-12-27"];
	const char *slash = strrchr(folder, '/');
	struct civil named;
	struct stat s;
	const int64_t written_ms = backup_find_data(folder, path) && stat(path, &s) == 0
					   ? s.st_mtime * INT64_C(1000)
					   : clock_now_ms();
	snprintf(day, sizeof day, "%.10s", slash ? slash + 1 : folder);
	if (civil_parse(day, clock_zone(written_ms), &named) < 0)
		return written_ms;
	named.hour = 0;
	return civil_to_ms(&named) + DAY_MS < written_ms ? civil_to_ms(&named) : written_ms;
}

static void add_token(void *names, const struct token *t)
{
	json_array_append_new(names, json_text(t->name));
}

int undone_finish(struct undone_removals *u, const char *home, const char *folder, struct fault *f)
{
	char path[PATH_MAX];
	int64_t made_ms;
	u->is_unlisted = manifest_read(folder, &made_ms) == BACKUP_UNLISTED;
	u->since_ms = backup_time(folder);
	/* The backup of an older version has no database, and no tokens. */
	if (!home_path(home, PRIVATE_PATH, path) || access(path, F_OK) < 0)
		return 0;
	struct private_db *db = private_open_file(path, f);
	const int rc = !db || removals_import(db, &u->known, f) < 0
			       ? -1
			       : tokens_each(db, add_token, u->tokens, f);
	private_close(db);
	return rc;
}

void undone_print(const struct undone_removals *u, const struct context *c)
{
	char time[TIME_TEXT], trac[COMMAND_MAX];
	if (!u->since_ms)
		return;
	wrap_format(c->out,
		    _("The backup was made on %s. Names that you have removed since then, and API "
		      "tokens that you have revoked, may be back.\n"),
		    time_text(u->since_ms, clock_zone(u->since_ms), c->french, time));
	wrap_format(
		c->out, "%s\n",
		u->is_log_kept ? _("tracd removes them again when it starts.")
		: home_is_standalone(c->home)
			? _("A standalone workshop has no other record of these removals, so "
			    "repeat them yourself.")
			: _("tracd removes them again once other nodes have returned its log. Repeat "
			    "the removals that it had not sent yet."));
	if (u->is_unlisted && (u->is_log_kept || !home_is_standalone(c->home)))
		wrap_format(c->out, "%s\n",
			    _("Also repeat the removals that a version before 1.1 had made."));
	if (json_array_size(u->tokens) > 0)
		wrap_format(c->out,
			    _("These tokens are valid. To revoke one, run: %stoken revoke NAME\n"),
			    home_trac_command(c->home, trac));
	for (size_t i = 0; i < json_array_size(u->tokens); i++)
		fprintf(c->out, "  %s\n", safe(json_string_value(json_array_get(u->tokens, i))));
}

json_t *undone_json(const struct undone_removals *u, json_t *object)
{
	json_object_set_new(object, "removals_undone_since",
			    u->since_ms ? json_time(u->since_ms, clock_zone(u->since_ms))
					: json_null());
	json_object_set(object, "tokens", u->tokens);
	return object;
}

void undone_clear(struct undone_removals *u)
{
	free(u->known.at);
	json_decref(u->tokens);
}
