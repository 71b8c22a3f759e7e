/*
 * The papers that a data-protection officer asks for: what to do when a name got in, the entry of
 * the register, the agreement of the network. They are in French, as the law is. Templates of this
 * folder are filled with what the node knows; what the law leaves to people stays blank and marked.
 */
#ifndef TRAC_PRIVACY_PRIVACY_H
#define TRAC_PRIVACY_PRIVACY_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* Some 400 members in each of three lists, and the vocabulary. */
#define PAPER_BYTES_MAX (256 * 1024)

struct paper {
	const char *name;              /* as typed, and of the file */
	const char *title;             /* French */
	const char *text;              /* HTML in which {word} is filled (fill.c) */
};

/* NULL past the last. */
const struct paper *paper_at(unsigned i);
const struct paper *paper_named(const char *name);

/* Appends the paper as HTML without head and body. The member list comes from tracd. */
int paper_fill(const struct paper *p, const char *home, struct buffer *out, struct fault *f);
/* The same as a whole page, for browsers, word processors and printers. */
int paper_write(const struct paper *p, const char *home, struct buffer *out, struct fault *f);

#endif
