/* Wraps the allocator of the C library, and ends the process when it fails. */
#include "daemon/common/memory.h"

#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/fault.h"

static const char *message;
static const char *temporary_file;

void memory_set_message(const char *line)
{
	message = line;
}

void memory_set_temporary_file(const char *path)
{
	temporary_file = path;
}

/* A sanitizer has its own allocator, which also ends the process when it fails. */
#ifndef WITH_SANITIZER

/* The caller may hold any lock, so this function uses no stream and runs no exit handler. */
[[noreturn]] static void exit_out_of_memory(void)
{
	char line[FAULT_TEXT_MAX];
	if (temporary_file)
		unlink(temporary_file);
	if (message)
		snprintf(line, sizeof line, "%s\n", message);
	else
		snprintf(line, sizeof line,
			 "%s: out of memory. Close other programs, or raise the memory limit\n",
			 program_invocation_short_name);
	while (write(STDERR_FILENO, line, strlen(line)) < 0 && errno == EINTR)
		continue;
	_exit(fault_exit(FAULT_FULL));
}

/* Libraries allocate before any constructor of the program runs, so each function looks up the
 * real one at its first call. */

void *malloc(size_t size)
{
	static typeof(malloc) *_Atomic real;
	if (!real)
		real = (typeof(malloc) *)dlsym(RTLD_NEXT, "malloc");
	void *memory = real(size);
	if (!memory)
		exit_out_of_memory();
	return memory;
}

void *calloc(size_t count, size_t size)
{
	static typeof(calloc) *_Atomic real;
	if (!real)
		real = (typeof(calloc) *)dlsym(RTLD_NEXT, "calloc");
	void *memory = real(count, size);
	if (!memory)
		exit_out_of_memory();
	return memory;
}

void *realloc(void *old, size_t size)
{
	static typeof(realloc) *_Atomic real;
	if (!real)
		real = (typeof(realloc) *)dlsym(RTLD_NEXT, "realloc");
	void *memory = real(old, size);
	/* A size of zero frees the old block, and returns NULL. */
	if (!memory && (size > 0 || !old))
		exit_out_of_memory();
	return memory;
}

#endif
