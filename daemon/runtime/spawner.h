/*
 * A small process that starts tracd-net and tracd-http, also after they end. tracd cannot do this
 * itself, because children inherit its seccomp filter. The spawner is forked before tracd enters
 * its sandbox, and only knows these two programs. When tracd ends, the spawner and both programs
 * end too.
 */
#ifndef TRAC_RUNTIME_SPAWNER_H
#define TRAC_RUNTIME_SPAWNER_H

#include <sys/types.h>

#include "proto/base/fault.h"

enum spawn_program { SPAWN_NET, SPAWN_HTTP };

struct spawner {
	int fd; /* socket to the spawner; -1: not started */
	pid_t pid;
	unsigned net_memory_mib; /* of tracd-net, set before the start; 0: default */
};

/* A program that was started. The caller owns both descriptors. */
struct spawned {
	pid_t pid;
	int fd;     /* our end of its socket pair */
	int said;   /* reading end of its stderr */
	int before; /* wait status of the process that it replaces; 0: there was none */
};

/* Forks the spawner. folder has tracd-net and tracd-http; copied. Call it before threads are
 * started, keys are read and the sandbox is entered. */
int spawner_start(struct spawner *s, const char *folder, struct fault *f);
/* Starts the program. If its previous process still runs, that is killed first. */
int spawner_spawn(struct spawner *s, enum spawn_program program, struct spawned *out,
		  struct fault *f);
void spawner_stop(struct spawner *s);

#endif
