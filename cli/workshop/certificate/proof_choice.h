/* The former interface of choice_read(), which only trac export still uses. */
#ifndef TRAC_CERTIFICATE_PROOF_CHOICE_H
#define TRAC_CERTIFICATE_PROOF_CHOICE_H

#include "cli/workshop/certificate/certificate.h"

#define proof_choice_read(p, a, home, now_ms, f) \
	choice_read(p, &(struct choice_request){ .donor = given(a, "donor"), \
						 .lot = given(a, "lot") }, home, f)

#endif
