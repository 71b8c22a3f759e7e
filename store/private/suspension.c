/* Blocks the signals with which a terminal suspends a process. */
#include "store/private/suspension.h"

#include <signal.h>

static unsigned depth;
static sigset_t former_mask;

void suspension_defer(void)
{
	sigset_t stops;
	if (depth++ > 0)
		return;
	sigemptyset(&stops);
	sigaddset(&stops, SIGTSTP);
	sigaddset(&stops, SIGTTIN);
	sigaddset(&stops, SIGTTOU);
	sigprocmask(SIG_BLOCK, &stops, &former_mask);
}

void suspension_allow(void)
{
	if (depth > 0 && --depth == 0)
		sigprocmask(SIG_SETMASK, &former_mask, nullptr);
}
