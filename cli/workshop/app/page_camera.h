/* /camera: a phone as a scanner. */
#ifndef TRAC_APP_PAGE_CAMERA_H
#define TRAC_APP_PAGE_CAMERA_H

#include "cli/workshop/web/web.h"

extern const struct web_page pages_camera[];

#endif
