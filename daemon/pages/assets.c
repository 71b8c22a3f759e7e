/* The stylesheet, logo and font, included by the assembler. */
#include "daemon/pages/assets.h"

#include <string.h>

/* assets/assets.mk defines the paths of the files that are not in the source tree. */
#ifndef ASSET_STYLE
#define ASSET_STYLE ""
#define ASSET_FONT ""
#endif

#define EMBED(name, file) \
	__asm__(".pushsection .rodata\n" #name ": .incbin \"" file "\"\n" #name "_end:\n" \
		".popsection"); \
	extern const uint8_t(name)[], name##_end[]
#define BODY(name) ((struct span){ name, (uintptr_t)name##_end - (uintptr_t)(name) })

#pragma GCC visibility push(hidden)
EMBED(asset_style, ASSET_STYLE);
EMBED(asset_logo, "daemon/pages/assets/logo.svg");
EMBED(asset_font, ASSET_FONT);
#pragma GCC visibility pop

bool asset_find(const char *path, struct asset *out)
{
	if (!strcmp(path, "/style.css"))
		*out = (struct asset){ "text/css; charset=utf-8", BODY(asset_style), false };
	else if (!strcmp(path, "/logo.svg"))
		*out = (struct asset){ "image/svg+xml", BODY(asset_logo), true };
	else if (!strcmp(path, "/inter.ttf"))
		*out = (struct asset){ "font/ttf", BODY(asset_font), true };
	else
		return false;
	return true;
}
