/* /tokens: the tokens of the HTTP API. */
#ifndef TRAC_APP_PAGE_TOKENS_H
#define TRAC_APP_PAGE_TOKENS_H

#include "cli/workshop/web/web.h"

extern const struct web_page pages_tokens[];

#endif
