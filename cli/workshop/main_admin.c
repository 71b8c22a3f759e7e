/* tracd-admin: runs one operation of trac web as root, through pkexec (admin/admin.h). */
#include <signal.h>
#include <sodium.h>
#include <sys/stat.h>

#include "cli/core/output/clock.h"
#include "cli/workshop/admin/admin.h"
#include "daemon/common/random.h"
#include "proto/base/keyed_hash.h"

int main(int argc, char **argv)
{
	uint8_t seed[KEYED_HASH_SEED_SIZE];
	if (sodium_init() < 0)
		return fault_exit(FAULT_IO);
	random_bytes(seed, sizeof seed);
	keyed_hash_seed(seed);
	/* pkexec clears the environment, but passes on the caller's umask. */
	umask(022);
	signal(SIGPIPE, SIG_IGN);
	return admin_serve(argc == 2 ? argv[1] : "");
}
