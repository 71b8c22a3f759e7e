/*
 * A preloaded library that replaces the password hash with a trivial function. Sealing or opening
 * the keys of a node otherwise takes a second of CPU time.
 */
#include <sodium.h>

int crypto_pwhash(unsigned char *const out, unsigned long long outlen, const char *const passwd,
		  unsigned long long passwdlen, const unsigned char *const salt,
		  unsigned long long opslimit, size_t memlimit, int alg)
{
	(void)opslimit;
	(void)memlimit;
	(void)alg;
	for (unsigned long long i = 0; i < outlen; i++)
		out[i] = salt[i % crypto_pwhash_SALTBYTES] ^ (i < passwdlen ? passwd[i] : 0);
	return 0;
}
