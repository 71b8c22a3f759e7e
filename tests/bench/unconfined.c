/*
 * Replaces the sandbox in the tracd whose instructions are counted. Valgrind runs inside the
 * process and needs executable memory, which the sandbox forbids.
 */
#include "daemon/common/sandbox.h"

int sandbox_check_kernel(struct fault *f)
{
	(void)f;
	return 0;
}

int sandbox_enter(enum sandbox_role role, const char *home, const char *fence, size_t memory_bytes,
		  struct fault *f)
{
	(void)role;
	(void)home;
	(void)fence;
	(void)memory_bytes;
	(void)f;
	return 0;
}
