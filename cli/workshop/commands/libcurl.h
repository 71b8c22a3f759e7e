/* libcurl, loaded on demand. Linking it would load about 25 more libraries for every command of
 * trac-all, which almost doubles the time to start. */
#ifndef TRAC_COMMANDS_LIBCURL_H
#define TRAC_COMMANDS_LIBCURL_H

#include <curl/curl.h>

#include "proto/base/fault.h"

/* Each member is the function of libcurl whose name is "curl_" followed by the member's name. */
extern struct libcurl {
	__typeof__(curl_easy_init) *easy_init;
	__typeof__(curl_easy_cleanup) *easy_cleanup;
	__typeof__(curl_easy_reset) *easy_reset;
	__typeof__(curl_easy_setopt) *easy_setopt;
	__typeof__(curl_easy_perform) *easy_perform;
	__typeof__(curl_easy_getinfo) *easy_getinfo;
	__typeof__(curl_easy_strerror) *easy_strerror;
	__typeof__(curl_slist_append) *slist_append;
	__typeof__(curl_slist_free_all) *slist_free_all;
} libcurl;

/* Fills `libcurl`. Fails with FAULT_CONFIG if the library is missing or too old. */
int libcurl_load(struct fault *f);

#endif
