/* The names of the methods of erasure, and the advice for each. */
#include "cli/core/wording/erasure_text.h"

#include <string.h>

static const struct {
	const char *name, *advice;
} method_text[] = {
	[METHOD_ANY] = { "any", N_("the donor's data require a wipe, or the reset of a phone") },
	[METHOD_VERIFIED_WIPE] = { "verified_wipe",
				   N_("the donor's data require a verified wipe: let the wipe tool read "
				      "the disk back") },
	[METHOD_PURGE] = { "purge",
			   N_("the donor's data require a purge: use ATA secure erase, NVMe format, "
			      "block erase or crypto erase, and then verify or overwrite the disk with "
			      "verification. A verified overwrite is enough only for a disk that is "
			      "recorded as a hard disk") },
	[METHOD_ENCRYPTED_RESET] = { "encrypted_reset",
				     N_("the donor's data require a purge: reset the device while its "
					"storage is encrypted") },
	[METHOD_DESTRUCTION] = { "destruction",
				 N_("the donor's data require the destruction of the storage: no wipe "
				    "is enough") },
};

const char *erasure_method_name(enum erasure_method method)
{
	return method_text[method].name;
}

const char *erasure_method_advice(enum erasure_method method)
{
	return method_text[method].advice;
}

const char *erasure_tool_text(const char *tool)
{
	if (strcmp(tool, "unknown") == 0)
		return _("unknown");
	return strcmp(tool, "settings") == 0 ? _("device settings") : tool;
}
