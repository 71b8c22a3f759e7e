/* Explains the defect of a proof to the person who verifies it, and to the one who writes it. */
#ifndef TRAC_WORDING_DEFECT_TEXT_H
#define TRAC_WORDING_DEFECT_TEXT_H

#include "cli/core/provenance/provenance.h"

/* Fails with FAULT_UNPROVED if bundle_find_defect() finds a defect. `path` names the file. */
int defect_refuse(const struct view *v, const struct completeness *attested, const char *signer,
		  const char *path, struct fault *f);
/* Returns the translated warning for the writer of a proof, or NULL for DEFECT_NONE. */
const char *defect_warning(enum bundle_defect defect);

#endif
