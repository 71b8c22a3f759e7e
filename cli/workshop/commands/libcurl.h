/* libcurl, loaded on demand. Linking it would load about 25 more libraries for every command of
 * trac-all, which almost doubles the time to start. */
#ifndef TRAC_COMMANDS_LIBCURL_H
#define TRAC_COMMANDS_LIBCURL_H

#include <curl/curl.h>

#include "proto/base/fault.h"

/* Each member is the function of libcurl whose name is "curl_" followed by the member's name. */
extern struct libcurl {
	typeof(curl_easy_init) *easy_init;
	typeof(curl_easy_cleanup) *easy_cleanup;
	typeof(curl_easy_reset) *easy_reset;
	typeof(curl_easy_setopt) *easy_setopt;
	typeof(curl_easy_perform) *easy_perform;
	typeof(curl_easy_getinfo) *easy_getinfo;
	typeof(curl_easy_strerror) *easy_strerror;
	typeof(curl_slist_append) *slist_append;
	typeof(curl_slist_free_all) *slist_free_all;
} libcurl;

/* Fills `libcurl`. Fails with FAULT_CONFIG if the library is missing or too old. */
int libcurl_load(struct fault *f);

#endif
