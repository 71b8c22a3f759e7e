/* trac verify on a PDF that contains its signature and the list of members. */
#ifndef TRAC_COMMANDS_VERIFY_DOCUMENT_H
#define TRAC_COMMANDS_VERIFY_DOCUMENT_H

#include "cli/terminal/verb.h"
#include "cli/workshop/documents/signature.h"
#include "proto/note/keys.h"

/* Verifies the PDF of trac report, and prints what is proved. `path` names it in errors. */
int verify_report(struct context *c, const char *path, const struct pdf_signature *s,
		  const struct verifier *authority, struct fault *f);

/* The same for the PDF of trac receipt. */
int verify_receipt(struct context *c, const char *path, const struct pdf_signature *s,
		   const struct verifier *authority, struct fault *f);

#endif
