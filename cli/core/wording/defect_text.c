/* The sentences for each defect of a proof. */
#include "cli/core/wording/defect_text.h"

#include "cli/core/output/lang.h"

int defect_refuse(const struct view *v, const struct completeness *attested, const char *signer,
		  const char *path, struct fault *f)
{
	const unsigned all = v->bundle.count, unsigned_count = bundle_count_unsigned(&v->bundle);
	switch (bundle_find_defect(&v->bundle, attested, signer)) {
	case DEFECT_NONE:
		break;
	case DEFECT_SIGNER_REVOKED:
		return fault_set(
			f, FAULT_UNPROVED,
			"this certificate cannot be trusted: the authority revoked its signer \"%s\", "
			"and it may have been signed after that. Ask another member of the network "
			"to issue a new certificate",
			signer);
	case DEFECT_ATTESTATION_DAMAGED:
		return fault_set(
			f, FAULT_UNPROVED,
			"%s was changed or damaged: its attestation has no valid signature. Ask for "
			"the file again",
			path);
	case DEFECT_INCOMPLETE:
		return fault_set(
			f, FAULT_UNPROVED,
			"%s: the file lacks events that a hub has attested. Ask a hub for the "
			"same document, and inform the network's authority",
			path);
	case DEFECT_MEMBERS_FORKED:
		return fault_set(
			f, FAULT_UNPROVED,
			"%s: the member log of %s has forked into two conflicting histories, so "
			"revocations may be missing. Ask the authority which history is valid",
			path, registry_network(v->bundle.registry));
	case DEFECT_CONTESTED:
		return fault_set(
			f, FAULT_UNPROVED,
			"%s: %u of %u entries are in only one of the two conflicting histories of a "
			"forked log. Ask for a new file once the authority has chosen one",
			path, v->contested, all);
	case DEFECT_UNSIGNED:
		return fault_set(
			f, FAULT_UNPROVED,
			"%s: %u of %u entries are not proved, because their author has not signed "
			"them yet. Ask for a new file once they are signed. Other entries that are "
			"void (author revoked): %u",
			path, unsigned_count, all, v->pending + v->revoked - unsigned_count);
	case DEFECT_VOID:
		return fault_set(
			f, FAULT_UNPROVED,
			"%s: %u of %u entries are void, because the authority has revoked their "
			"author. If the file belongs to a certificate, verify the PDF",
			path, v->revoked, all);
	}
	return 0;
}

const char *defect_warning(enum bundle_defect defect)
{
	switch (defect) {
	case DEFECT_NONE:
		break;
	case DEFECT_SIGNER_REVOKED:
		return _(
			"Verification will refuse this file, because this workshop is revoked. Ask "
			"another member of the network to issue it.");
	case DEFECT_ATTESTATION_DAMAGED:
	case DEFECT_INCOMPLETE:
		return _(
			"Verification will refuse this file, because its attestation does not match "
			"it. Delete it, and create it again.");
	case DEFECT_MEMBERS_FORKED:
		return _(
			"Verification will refuse this file, because the list of members exists in two "
			"conflicting versions. Ask the authority to replace its key.");
	case DEFECT_CONTESTED:
		return _(
			"Verification will refuse this file, because some of its events are in a log "
			"with two conflicting histories. Delete it, and create it again once the authority has chosen "
			"one.");
	case DEFECT_UNSIGNED:
		return _(
			"Verification will refuse this file, because some of its events are not signed "
			"yet. Delete it, and create it again once this node has sent all its events.");
	case DEFECT_VOID:
		return _(
			"Verification will refuse this file, because the authority has revoked the "
			"author of some of its events. Create a certificate instead, which does not rely "
			"on those events.");
	}
	return NULL;
}
