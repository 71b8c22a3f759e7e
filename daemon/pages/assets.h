/*
 * The files that the pages of a hub and of trac web share: /style.css, /logo.svg and /inter.ttf.
 * They are compiled in (assets/assets.mk). The stylesheet refers to the font by a relative address.
 */
#ifndef TRAC_PAGES_ASSETS_H
#define TRAC_PAGES_ASSETS_H

#include "proto/base/bytes.h"

/* The directives that a Content-Security-Policy needs for these files. */
#define ASSETS_POLICY "style-src 'self'; font-src 'self'; img-src 'self' data:"

/* The attribute that gives an element an icon of bootstrap-icons. The build finds each use of this
 * macro and adds the icon to the stylesheet, so the name must be a literal. */
#define ICON(name) " data-icon=\"" name "\""

struct asset {
	const char *type; /* for Content-Type */
	struct span body;
	bool is_stable; /* rarely changes between versions, so a browser may cache it */
};

/* Returns false if no file has this path. */
bool asset_find(const char *path, struct asset *out);

#endif
