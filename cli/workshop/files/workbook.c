/* Tells an .xlsx from an .ods by its parts. */
#include "cli/workshop/files/workbook.h"

#include <string.h>

static int manifest_start(void *ctx, const char *name, const char **attribute, struct fault *f)
{
	(void)attribute;
	(void)f;
	*(bool *)ctx |= !strcmp(name, "encryption-data");
	return 0;
}

/* The manifest of an .ods file is readable even if its other parts are encrypted. */
static bool has_password(struct package *p)
{
	bool is_encrypted = false;
	const struct xml_reader r = { manifest_start, NULL, NULL, &is_encrypted };
	struct fault ignored;
	package_read(p, "META-INF/manifest.xml", &r, &ignored);
	return is_encrypted;
}

int sheet_add(struct source *s, const char *name, const char *part, bool hidden, struct fault *f)
{
	if (s->sheets == SHEETS_MAX)
		return fault_set(f, FAULT_INPUT, "the workbook has more than %d sheets. Save the "
						 "sheet with the list as a separate file",
				 SHEETS_MAX);
	struct sheet *new = &s->sheet[s->sheets++];
	*new = (struct sheet){ .hidden = hidden };
	snprintf(new->name, sizeof new->name, "%s", name ? name : "");
	snprintf(new->part, sizeof new->part, "%s", part);
	return 0;
}

int workbook_sheets(FILE *file, struct source *s, struct fault *f)
{
	struct package *p = package_open(file, f);
	int rc = -1;
	if (p && xlsx_is_workbook(p))
		rc = xlsx_sheets(p, s, f);
	else if (p && has_password(p))
		rc = fault_set(f, FAULT_INPUT, "the workbook has a password. Save it again without a password");
	else if (p && package_has(p, "content.xml"))
		rc = ods_sheets(p, s, f);
	else if (p)
		rc = fault_set(f, FAULT_INPUT, "this ZIP archive is not an .xlsx or .ods workbook. "
					       "Unpack it, and import its files");
	if (rc == 0 && !s->sheets)
		rc = fault_set(f, FAULT_INPUT, "the workbook has no sheet");
	package_close(p);
	return rc;
}

int workbook_text(FILE *file, struct sheet *sheet, FILE *out, struct fault *f)
{
	struct package *p = package_open(file, f);
	if (!p)
		return -1;
	const int rc = xlsx_is_workbook(p) ? xlsx_text(p, sheet, out, f)
		: ods_text(p, sheet, out, f);
	package_close(p);
	return rc;
}
