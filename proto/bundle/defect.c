/* Decides whether anyone may rely on a bundle. */
#include "proto/bundle/defect.h"

enum bundle_defect bundle_find_defect(const struct opened_bundle *b,
				      const struct completeness *attested, const char *signer)
{
	const struct member *issuer = signer ? registry_by_name(b->registry, signer) : NULL;
	bool has_contested = false, has_void = false;
	for (unsigned i = 0; i < b->count; i++) {
		has_contested |= b->entry[i].contested;
		has_void |= b->entry[i].proof == LINE_REVOKED;
	}
	if (issuer && issuer->revoked_from != REVOKED_NEVER)
		return DEFECT_SIGNER_REVOKED;
	if (attested && attested->is_damaged)
		return DEFECT_ATTESTATION_DAMAGED;
	if (attested && completeness_is_refuted(attested))
		return DEFECT_INCOMPLETE;
	if (bundle_members_forked(b))
		return DEFECT_MEMBERS_FORKED;
	if (has_contested)
		return DEFECT_CONTESTED;
	if (bundle_count_unsigned(b) > 0)
		return DEFECT_UNSIGNED;
	return has_void && !signer ? DEFECT_VOID : DEFECT_NONE;
}
