/* Reads and writes the file last-clock: one line with the four numbers of a clock_history. */
#include "store/home/clock_history.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "proto/calendar/civil.h"

#define NUMBERS 4
/* Numbers have a fixed width, so the file is overwritten in place, even on a full disk. */
#define DIGITS 15
#define LINE_SIZE ((ssize_t)NUMBERS * (DIGITS + 1))

static int open_file(const char *home, int flags)
{
	char path[PATH_MAX + 16];
	snprintf(path, sizeof path, "%s/last-clock", home);
	return open(path, flags | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0640);
}

bool clock_history_read(const char *home, struct clock_history *out)
{
	char line[LINE_SIZE + 1] = "", *at = line;
	int64_t number[NUMBERS];
	const int fd = open_file(home, O_RDONLY);
	*out = (struct clock_history){ 0 };
	if (fd < 0)
		return false;
	bool is_valid = read(fd, line, LINE_SIZE) == LINE_SIZE;
	close(fd);
	for (ssize_t i = 0; i < NUMBERS; i++) {
		number[i] = strtoll(at, &at, 10);
		is_valid &= number[i] >= 0 && at == line + i * (DIGITS + 1) + DIGITS;
	}
	if (!is_valid || number[3] > CLOCK_CONFIRMED)
		return false;
	*out = (struct clock_history){ number[0], number[1], number[2],
				       (enum clock_basis)number[3] };
	return true;
}

bool clock_history_write(const char *home, const struct clock_history *h)
{
	char line[2 * LINE_SIZE];
	snprintf(line, sizeof line, "%0*lld %0*lld %0*lld %0*d\n", DIGITS,
		 (long long)h->accepted_ms, DIGITS, (long long)h->jump_ms, DIGITS,
		 (long long)h->denied_ms, DIGITS, (int)h->basis);
	const int fd = open_file(home, O_WRONLY | O_CREAT);
	if (fd < 0)
		return false;
	const bool is_written = write(fd, line, LINE_SIZE) == LINE_SIZE;
	close(fd);
	return is_written;
}

int clock_history_check(const char *home, int64_t now_ms, struct fault *f)
{
	struct clock_history h;
	if (clock_history_read(home, &h) && !h.denied_ms && llabs(now_ms - h.accepted_ms) <= DAY_MS)
		return 0;
	return fault_set(f, FAULT_REFUSED,
			 "nothing is deleted by age until tracd has accepted the date of this "
			 "machine. Start tracd if it is stopped, then run trac status");
}
