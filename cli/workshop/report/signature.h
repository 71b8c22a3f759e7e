/* The former names of cli/workshop/documents/signature.h. */
#ifndef TRAC_REPORT_SIGNATURE_H
#define TRAC_REPORT_SIGNATURE_H

#include "cli/workshop/documents/signature.h"

#define report_signature_read pdf_signature_read
#define report_signature_clear pdf_signature_clear
#define report_is_signed(file) pdf_is_signed(file, "tracd publication v1\n")

#endif
