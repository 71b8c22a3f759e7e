/*
 * Restricts what a process can do after its start: seccomp with an allow list, Landlock if the
 * kernel has it, a memory limit, no core dumps. A system call that is not on the list fails with
 * ENOSYS, which libraries can handle. A few calls that only an intruder makes (exec, ptrace and the
 * like) end the process with SIGSYS and a line on stderr that names the call. Builds with a
 * sanitizer only turn off core dumps, because its runtime needs other calls; the tests of the
 * sandbox use the release build.
 */
#ifndef TRAC_COMMON_SANDBOX_H
#define TRAC_COMMON_SANDBOX_H

#include <stddef.h>

#include "proto/base/fault.h"

enum sandbox_role {
	SANDBOX_STORE,   /* tracd: writes below its home, Unix sockets; no network socket, no fork,
	                  * no exec: daemon/runtime/spawner.h starts its children */
	SANDBOX_NET,     /* tracd-net: TCP; reads the files that resolve names; no exec */
	SANDBOX_HTTP,    /* tracd-http: accepts TCP on an open socket; no files, no exec */
	SANDBOX_SPAWNER, /* the process that starts the children: fork, exec, wait, and what the
	                  * children need until they enter their own sandbox; writes no file */
};

/* Tries a system call filter in a child process. FAULT_CONFIG: the kernel has no seccomp. */
int sandbox_check_kernel(struct fault *f);

/* memory_bytes: RLIMIT_DATA; 0: no limit. home and fence (daemon/ledger/watermark.c) are the only
 * folders in which SANDBOX_STORE may write; NULL for other roles. */
int sandbox_enter(enum sandbox_role role, const char *home, const char *fence, size_t memory_bytes,
		  struct fault *f);

#endif
