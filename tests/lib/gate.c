/*
 * For tests, preloaded: while the directory $GATE exists, each new thread creates the file
 * $GATE/waiting, and starts its work only when the test has removed that file.
 */
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

struct start {
	void *(*routine)(void *);
	void *arg;
};

static void *run_after_gate(void *ctx)
{
	const struct start start = *(struct start *)ctx;
	char path[PATH_MAX];
	free(ctx);
	snprintf(path, sizeof path, "%s/waiting", getenv("GATE"));
	const int fd = open(path, O_WRONLY | O_CREAT, 0600);
	while (fd >= 0 && access(path, F_OK) == 0)
		nanosleep(&(struct timespec){ .tv_nsec = 5000000 }, NULL);
	if (fd >= 0)
		close(fd);
	return start.routine(start.arg);
}

int pthread_create(pthread_t *thread, const pthread_attr_t *attr, void *(*routine)(void *),
		   void *arg)
{
	int (*real)(pthread_t *, const pthread_attr_t *, void *(*)(void *), void *);
	struct start *start = malloc(sizeof *start);
	if (!start)
		abort();
	*start = (struct start){ routine, arg };
	*(void **)&real = dlsym(RTLD_NEXT, "pthread_create");
	return real(thread, attr, run_after_gate, start);
}
