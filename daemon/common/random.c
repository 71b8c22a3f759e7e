/* Secure random bytes. */
#include "daemon/common/random.h"

#include <assert.h>
#include <errno.h>
#include <stdint.h>
#include <string.h>
#include <sys/random.h>

int random_fill(void *to, size_t size, struct fault *f)
{
	char *at = to;
	while (size > 0) {
		ssize_t got = getrandom(at, size, 0);

		if (got < 0 && errno == EINTR)
			continue;
		if (got <= 0)
			return fault_set(f, FAULT_IO, "cannot get random bytes from the system: %s",
					 strerror(errno));
		at += got;
		size -= (size_t)got;
	}
	return 0;
}

int random_salt(void *to, size_t size, struct fault *f)
{
	static uint8_t stock[4096];
	static size_t left;
	assert(size <= RANDOM_SALT_MAX);
	if (left < size) {
		left = 0;
		if (random_fill(stock, sizeof stock, f) < 0)
			return -1;
		left = sizeof stock;
	}
	left -= size;
	memcpy(to, stock + left, size);
	explicit_bzero(stock + left, size);
	return 0;
}
