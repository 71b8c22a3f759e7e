/* The user guide as a page of the application. */
#ifndef TRAC_APP_PAGE_GUIDE_H
#define TRAC_APP_PAGE_GUIDE_H

#include "cli/workshop/web/web.h"

extern const struct web_page pages_guide[];

#endif
