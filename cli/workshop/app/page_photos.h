/* The photos of devices. */
#ifndef TRAC_APP_PAGE_PHOTOS_H
#define TRAC_APP_PAGE_PHOTOS_H

#include "cli/workshop/web/web.h"
#include "proto/history/history.h"

extern const struct web_page pages_photos[];

/* Writes the photos of a device and the buttons that add more, for a card of its page. typed: the
 * identifier in the address of that page. */
void photos_write(struct visit *v, const struct life *life, const char *typed);

#endif
