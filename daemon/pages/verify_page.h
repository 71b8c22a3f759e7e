/*
 * The page /verify: checks bundles, donors' proofs and published figures in the browser of whoever
 * opens it, also from a saved copy (its parts: verify/). It asks
 * nobody, so it needs no Content-Security-Policy but its own, which allows scripts and style in
 * the page. Only the logo and the font come from the server; a saved copy does without them.
 */
#ifndef TRAC_PAGES_VERIFY_PAGE_H
#define TRAC_PAGES_VERIFY_PAGE_H

#include "daemon/pages/html.h"

/* Writes the page with the authority's key in it (verifier_format()), so that it trusts the network
 * of the node that serves it, and with the ways to its other pages. */
void pages_verify_write(const struct page *p, const char *vkey);

#endif
