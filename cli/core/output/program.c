/* Starts a program with its input in memory and its output in a pipe. */
#include "cli/core/output/program.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "store/files/folder.h"

static int program_input(const struct program *p)
{
	const int fd = memfd_create("input", MFD_CLOEXEC);
	const struct span text = { (const uint8_t *)p->input, p->input ? strlen(p->input) : 0 };
	const struct span bytes = p->input ? text : p->bytes;
	if (fd < 0 || folder_write(fd, bytes, 0) == 0)
		return fd;
	close(fd);
	return -1;
}

[[noreturn]] static void program_become(const struct program *p, int in, int out)
{
	const struct rlimit most = { p->file_max, p->file_max };
	if (dup2(in, STDIN_FILENO) < 0 || dup2(out, STDOUT_FILENO) < 0 ||
	    dup2(out, STDERR_FILENO) < 0 || (p->folder && chdir(p->folder) < 0) ||
	    (p->file_max && setrlimit(RLIMIT_FSIZE, &most) < 0))
		_exit(PROGRAM_ABSENT - 1);
	execvp(p->argv[0], p->argv);
	_exit(PROGRAM_ABSENT);
}

/* Offers the complete lines from *start on to the caller, and removes those that it consumes. */
static void offer_lines(const struct program *p, struct buffer *said, size_t *start)
{
	uint8_t *end;
	while (*start < said->used
	       && (end = memchr(said->data + *start, '\n', said->used - *start))) {
		const size_t next = (size_t)(end + 1 - said->data);
		if (p->consume_line((const char *)said->data + *start)) {
			memmove(said->data + *start, end + 1, said->used - next);
			said->used -= next - *start;
		} else {
			*start = next;
		}
	}
}

/* Reads to the end, also what has no room, so that the program never waits for us. */
static void program_hear(const struct program *p, int from, struct buffer *said)
{
	char part[4096];
	size_t line_start = 0;
	ssize_t got;
	while ((got = read(from, part, sizeof part)) > 0 || (got < 0 && errno == EINTR)) {
		const size_t room = said->max - said->used - 1;
		if (got > 0)
			write_bytes(said, part, (size_t)got < room ? (size_t)got : room);
		if (p->consume_line)
			offer_lines(p, said, &line_start);
	}
	write_u8(said, 0);
}

int program_run(const struct program *p, struct buffer *said)
{
	int ends[2], status = -1;
	const int in = p->file ? fcntl(p->file, F_DUPFD_CLOEXEC, 0) : program_input(p);
	if (in < 0 || pipe2(ends, O_CLOEXEC) < 0) {
		if (in >= 0)
			close(in);
		return -1;
	}
	const pid_t pid = fork();
	if (pid == 0)
		program_become(p, in, ends[1]);
	close(in);
	close(ends[1]);
	program_hear(p, ends[0], said);
	close(ends[0]);
	while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR)
		;
	return pid > 0 && WIFEXITED(status) && !said->failed ? WEXITSTATUS(status) : -1;
}
