/* Buffered line reader over a file descriptor. */
#include "cli/core/output/lines.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/bytes.h"

void lines_open(struct lines *l, int fd)
{
	*l = (struct lines){ .fd = fd, .text = malloc(LINE_MAX_BYTES) };
}

void lines_close(struct lines *l)
{
	free(l->text);
	l->text = NULL;
}

static char *line_end(const struct lines *l)
{
	return memchr(l->text + l->start, '\n', l->end - l->start);
}

int lines_would_wait(const struct lines *l)
{
	struct pollfd p = { .fd = l->fd, .events = POLLIN };
	return !l->ended && !line_end(l) && poll(&p, 1, 0) == 0;
}

/* Moves the remaining bytes to the front of the buffer and reads more after them. */
static int read_more(struct lines *l, struct fault *f)
{
	memmove(l->text, l->text + l->start, l->end - l->start);
	l->end -= l->start;
	l->start = 0;
	if (l->end == LINE_MAX_BYTES)
		return fault_set(f, FAULT_INPUT, "line %u: longer than the limit of %d bytes",
				 l->number + 1, LINE_MAX_BYTES);
	ssize_t got;
	do {
		got = read(l->fd, l->text + l->end, LINE_MAX_BYTES - l->end);
	} while (got < 0 && errno == EINTR);
	if (got < 0)
		return fault_set(f, FAULT_IO, "line %u: cannot be read: %s", l->number + 1,
				 strerror(errno));
	l->ended = got == 0;
	l->end += (size_t)got;
	return 0;
}

int lines_next(struct lines *l, char **line, size_t *size, struct fault *f)
{
	char *end;
	while (!(end = line_end(l)) && !l->ended) {
		if (read_more(l, f) < 0)
			return -1;
	}
	if (!end && l->start == l->end)
		return 0;
	if (l->number == 0)
		l->start += text_mark_size(l->text + l->start, l->end - l->start);
	*line = l->text + l->start;
	*size = (size_t)((end ? end : l->text + l->end) - *line);
	l->start += *size + (end != NULL);
	l->number++;
	return 1;
}
