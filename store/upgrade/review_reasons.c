/* Recognises the sentences that those releases wrote. They must never be reworded here. */
#include "store/upgrade/review_reasons.h"

#include <string.h>

#include "store/private/sql.h"

/* Each text is a part of the English sentence. */
static const struct {
	const char *text;
	unsigned causes;
	const char *field, *codes;
} reasons[] = {
	{ "but events before 2020 cannot be recorded", .causes = CAUSE_TOO_OLD },
	{ "two serials in one cell", CAUSE_SEVERAL_SERIALS, .field = "serial" },
	{ "needs a device: give its serial", .field = "serial" },
	{ "with another inventory number: look at", .causes = CAUSE_OTHER_TAG },
	{ "the report states a success, with the remark", .causes = CAUSE_ONLY_REMARK },
	{ "but the disk may belong to another device", .causes = CAUSE_WHOSE_DISK },
	{ "so the failure may have come last", .causes = CAUSE_WIPE_ORDER },
	{ "this certificate belongs to the wipe of", .causes = CAUSE_AWAITS_LOG },
	{ "its event was taken back", .causes = CAUSE_UNDONE },
	{ "which was typed by hand earlier", .codes = "similar_number" },
};

/* The first argument of these lists the codes of the rules. */
static const char *const refusals[] = {
	"not recorded without confirm=%s",
	"refused in strict mode, because of the warning %s",
	"not recorded (%s)",
};

static unsigned find_wipe_causes(const struct review_row *row)
{
	if (row->row_json || !row->line)
		return 0;
	if (strstr(row->what, "): failure") || strstr(row->what, "): partial"))
		return CAUSE_FAILED_WIPE;
	return strstr(row->what, "): success with a remark") ? CAUSE_OPEN_REMARK : 0;
}

void review_reason_derive(struct review_row *row, struct old_reason *room)
{
	fault_take(&room->why, FAULT_INPUT, row->why, row->why_parts);
	*room->codes = '\0';
	row->field = room->why.about.field;
	row->codes = room->codes;
	row->causes = find_wipe_causes(row);
	for (size_t i = 0; i < sizeof refusals / sizeof *refusals; i++) {
		if (fault_is(&room->why, refusals[i]))
			fault_argument(&room->why, 1, room->codes, sizeof room->codes);
	}
	for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++) {
		if (!strstr(row->why, reasons[i].text))
			continue;
		row->causes |= reasons[i].causes;
		row->field = reasons[i].field ? reasons[i].field : row->field;
		row->codes = reasons[i].codes ? reasons[i].codes : row->codes;
	}
}

static int upgrade_item(void *db, const struct review_row *stored, struct fault *f)
{
	struct review_row row = *stored;
	struct old_reason room;
	review_reason_derive(&row, &room);
	const int rc = sql_run(
		db, "UPDATE review_items SET (codes, field, causes) = (?, ?, ?) WHERE number = ?",
		SQL_ARGS(sql_text(row.codes), sql_text(row.field), sql_int(row.causes),
			 sql_int(row.number)),
		f);
	return rc < 0 ? -1 : 0;
}

int upgrade_review_reasons(struct private_db *db, struct fault *f)
{
	const int rc =
		sql_run(db,
			"UPDATE review_items SET (why, why_parts, row_json) = ('', NULL, NULL)"
			" WHERE state = 'accepted' AND format = 'list'",
			nullptr, f);
	return rc < 0 ? -1 : review_items_select(db, false, upgrade_item, db, f);
}
