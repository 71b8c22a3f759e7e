/* Secure random bytes. */
#include "daemon/common/random.h"

#include <assert.h>
#include <sodium.h>
#include <stdint.h>
#include <string.h>

void random_bytes(void *to, size_t size)
{
	randombytes_buf(to, size);
}

void random_salt(void *to, size_t size)
{
	static uint8_t stock[4096];
	static size_t left;
	assert(size <= RANDOM_SALT_MAX);
	if (left < size) {
		random_bytes(stock, sizeof stock);
		left = sizeof stock;
	}
	left -= size;
	memcpy(to, stock + left, size);
	explicit_bzero(stock + left, size);
}
