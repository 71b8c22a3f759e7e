/* The function that the files of the module share. */
#ifndef TRAC_RECEIPT_INTERNAL_H
#define TRAC_RECEIPT_INTERNAL_H

#include "cli/workshop/receipt/receipt.h"

/* Returns tracd's reply, for unpack_free(), or NULL. */
Trac__Reply *receipt_ask(const char *home, Trac__ReceiptRequest *q, struct fault *f);

#endif
