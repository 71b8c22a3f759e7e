/* Prints the recovery sheet, and offers a backup. */
#include "cli/node/recovery_sheet.h"

#include <string.h>
#include <unistd.h>

#include "cli/core/home/drive_files.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/person.h"
#include "cli/terminal/wrap.h"
#include "store/files/recovery.h"
#include "store/home/saved.h"

#define RULE "----------------------------------------------------------------------"

struct sheet {
	char code[RECOVERY_TEXT_SIZE], id[RECOVERY_ID_SIZE];
};

static int read_sheet(const char *home, struct sheet *out, struct fault *f)
{
	struct recovery_code code;
	if (recovery_read(home, &code, f) < 0)
		return -1;
	recovery_format(&code, out->code);
	recovery_id(&code, out->id);
	secret_wipe(&code, sizeof code);
	return 0;
}

int recovery_sheet_json(const char *home, json_t *object, struct fault *f)
{
	struct sheet sheet;
	if (read_sheet(home, &sheet, f) < 0)
		return -1;
	json_object_set_new(object, "recovery_code", json_string(sheet.code));
	json_object_set_new(object, "recovery_code_id", json_string(sheet.id));
	return 0;
}

int recovery_sheet_print(const struct context *c, struct fault *f)
{
	char trac[COMMAND_MAX];
	struct sheet sheet;
	struct home h;
	if (home_read_keyless(c->home, &h, f) < 0 || read_sheet(c->home, &sheet, f) < 0)
		return -1;
	fprintf(c->out, RULE "\n");
	fprintf(c->out, _("Recovery sheet %s of %s\n"), sheet.id, h.self.key.name);
	fprintf(c->out, _("\n  Recovery code: %s\n\n"), sheet.code);
	wrap_format(c->out, "%s\n",
		    _("Print this sheet, or copy it by hand. Keep it away from this computer and "
		      "from the backups."));
	wrap_format(c->out, "%s\n",
		    _("No backup can be restored without this code, and nobody can recover it for "
		      "you."));
	wrap_format(c->out, "%s\n",
		    _("The code is useless without a backup on another drive. To restore one, run: "
		      "sudo trac restore --from DIR"));
	fprintf(c->out, RULE "\n");
	if (!recovery_is_confirmed(c->home))
		wrap_format(c->out,
			    _("Then type the code back from the sheet: %sbackup --confirm-code\n"),
			    home_trac_command(c->home, trac));
	secret_wipe(&sheet, sizeof sheet);
	return 0;
}

/* Uses the layout of a drive, wherever the disk is mounted. */
static int back_up(struct context *c, const char *disk, struct fault *f)
{
	int words;
	const struct verb *backup = verb_find(c, 1, (char *[]){ "backup" }, &words);
	char name[NAME_MAX + 1], folder[PATH_MAX], keep[8], days[8], *operand = folder;
	const struct arguments a = { .given_count = 2,
				     .given = { { "keep", keep }, { "keep-days", days } },
				     .count = 1,
				     .operand = &operand };
	struct home h;
	if (access(disk, F_OK) < 0)
		return fault_set(f, FAULT_INPUT,
				 "the directory %s does not exist. Check that the disk is mounted",
				 safe(disk));
	if (saved_together(c->home, disk))
		return fault_set(f, FAULT_INPUT,
				 "%s is on the same disk as this node, and would be lost with it. "
				 "Choose a directory on another disk",
				 safe(disk));
	if (home_read_keyless(c->home, &h, f) < 0)
		return -1;
	drive_name_folder(&h, name);
	snprintf(keep, sizeof keep, "%d", DRIVE_KEEP);
	snprintf(days, sizeof days, "%d", DRIVE_KEEP_DAYS);
	if (strstr(disk, name) || !home_path(disk, name, folder))
		snprintf(folder, sizeof folder, "%s", disk);
	return backup->run(c, &a, f);
}

void recovery_offer_backup(struct context *c, const char *reason)
{
	char folder[ANSWER_MAX], text[FAULT_TEXT_MAX];
	struct fault f;
	if (c->json || c->quiet || !person_is_there(c->out))
		return;
	/* A new home is created as its owner, who may have no access to a drive. */
	if (getuid() == 0 && (seteuid(0) < 0 || setegid(0) < 0))
		return;
	wrap_format(c->out, "%s\n", reason);
	for (;;) {
		fputs(_("Directory for the backup, for example /media/usb (Enter: later): "),
		      c->out);
		fflush(c->out);
		if (person_answer(folder, &f) < 0 || !*folder || back_up(c, folder, &f) == 0)
			return;
		fprintf(c->out, "  %s\n", lang_fault(&f, text));
	}
}

int recovery_welcome(struct context *c, bool asks, struct fault *f)
{
	if (c->json || c->quiet)
		return 0;
	if (recovery_sheet_print(c, f) < 0)
		return -1;
	if (asks)
		recovery_offer_backup(
			c, _("Make a first backup now, on a USB drive or another disk."));
	return 0;
}
