/* Loads libcurl on demand. */
#include "cli/workshop/commands/libcurl.h"

#include <dlfcn.h>

struct libcurl libcurl;

#define LOAD(name) (*(void **)&libcurl.name = dlsym(library, "curl_" #name))

int libcurl_load(struct fault *f)
{
	void *library = dlopen("libcurl.so.4", RTLD_NOW);
	if (library && LOAD(easy_init) && LOAD(easy_cleanup) && LOAD(easy_reset)
	    && LOAD(easy_setopt) && LOAD(easy_perform) && LOAD(easy_getinfo) && LOAD(easy_strerror)
	    && LOAD(slist_append) && LOAD(slist_free_all))
		return 0;
	return fault_set(f, FAULT_CONFIG,
			 "cannot load the library libcurl (%s). Install the package libcurl4",
			 dlerror());
}
