/* The stylesheet, logo and font. assets/assets.mk makes whole.css, and finds the font. */
#include "daemon/pages/assets.h"

#include <string.h>

#define BODY(name) ((struct span){ name, sizeof(name) })

static const uint8_t style[] = {
#embed "gen/daemon/pages/assets/whole.css"
};
static const uint8_t logo[] = {
#embed "assets/logo.svg"
};
static const uint8_t font[] = {
#embed ASSET_FONT
};

bool asset_find(const char *path, struct asset *out)
{
	if (!strcmp(path, "/style.css"))
		*out = (struct asset){ "text/css; charset=utf-8", BODY(style), false };
	else if (!strcmp(path, "/logo.svg"))
		*out = (struct asset){ "image/svg+xml", BODY(logo), true };
	else if (!strcmp(path, "/inter.ttf"))
		*out = (struct asset){ "font/ttf", BODY(font), true };
	else
		return false;
	return true;
}
