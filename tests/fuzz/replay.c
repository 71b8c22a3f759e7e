/*
 * Runs a fuzz target on the files and folders given as arguments, to replay the
 * corpus and past crashes without libFuzzer, and on some changed copies of each file.
 * All targets are linked here: replay_note runs that of fuzz_note.c.
 * The changes follow from the number of the copy alone, so a failure comes again. Each
 * file has its own process: a crash is reported, and the other files still run.
 */
#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/fuzz/fuzz.h"

/* A search with libFuzzer tries millions: these are for make check. */
#define COPIES 40

/* tests.mk lists the TARGETS, and gives the function of each the name of its file. */
#define DECLARE(name) int fuzz_##name(const uint8_t *data, size_t size);
TARGETS(DECLARE)

static const struct {
	const char *name;
	int (*run)(const uint8_t *data, size_t size);
} targets[] = {
#define ROW(name) { #name, fuzz_##name },
	TARGETS(ROW)
};

static int (*target)(const uint8_t *data, size_t size);
static unsigned passed, failed;
static unsigned *copy;             /* shared with the child: the one that it runs */

/* A number below `most`, from a linear congruential generator. */
static size_t chance(uint64_t *seed, size_t most)
{
	*seed = *seed * 6364136223846793005u + 1442695040888963407u;
	return most ? (size_t)(*seed >> 33) % most : 0;
}

/* Changes the bytes in place as damaged files are changed. Returns the new size. */
static size_t change(uint8_t *data, size_t size, uint64_t *seed)
{
	static const uint8_t marks[] = "\0\xff\x80\"{}[],:;=\n\r\t -0129";
	const size_t at = chance(seed, size), span = chance(seed, size - at);
	switch (chance(seed, 5)) {
	case 0:                                        /* cut off */
		return at;
	case 1:                                        /* a part is lost */
		memmove(data + at, data + at + span, size - at - span);
		return size - span;
	case 2:                                        /* a part stands in another place */
		memmove(data + chance(seed, size - span), data + at, span);
		return size;
	case 3:
		data[at] ^= (uint8_t)(1 << chance(seed, 8));
		return size;
	default:
		data[at] = marks[chance(seed, sizeof marks - 1)];
		return size;
	}
}

static int run_copy(const uint8_t *data, size_t size, unsigned number)
{
	uint64_t seed = number;
	uint8_t *own = malloc(size ? size : 1);
	if (!own)
		return 1;
	memcpy(own, data, size);
	size_t left = size;
	for (size_t i = number ? 1 + number % 4 : 0; i && left; i--)
		left = change(own, left, &seed);
	/* of exact size, so that the sanitizers detect reads past the end */
	uint8_t *exact = realloc(own, left ? left : 1);
	int rc = target(exact ? exact : own, left);
	free(exact ? exact : own);
	return rc;
}

/* Runs in a child. Uses exit() so that the leak check runs. */
[[noreturn]] static void run_file(const char *path, size_t size)
{
	FILE *file = fopen(path, "rb");
	uint8_t *data = malloc(size ? size : 1);
	if (!file || !data || fread(data, 1, size, file) != size) {
		perror(path);
		exit(EXIT_FAILURE);
	}
	fclose(file);
	int rc = 0;
	for (*copy = 0; rc == 0 && *copy <= COPIES; ++*copy)
		rc = run_copy(data, size, *copy);
	free(data);
	exit(rc ? EXIT_FAILURE : EXIT_SUCCESS);
}

static void replay_file(const char *path, size_t size)
{
	int status = -1;
	pid_t child = fork();
	if (child == 0)
		run_file(path, size);
	if (child > 0 && waitpid(child, &status, 0) == child && status == 0) {
		passed++;
		return;
	}
	fprintf(stderr, "%s: failed with copy %u\n", path, *copy);
	failed++;
}

static void replay(const char *path);

static void replay_folder(const char *path)
{
	struct dirent **entry;
	int count = scandir(path, &entry, NULL, alphasort);
	if (count < 0) {
		perror(path);
		failed++;
		return;
	}
	for (int i = 0; i < count; i++) {
		char *inner;
		if (entry[i]->d_name[0] != '.'
		    && asprintf(&inner, "%s/%s", path, entry[i]->d_name) >= 0) {
			replay(inner);
			free(inner);
		}
		free(entry[i]);
	}
	free(entry);
}

static void replay(const char *path)
{
	struct stat st;
	if (stat(path, &st)) {
		perror(path);
		failed++;
	} else if (S_ISDIR(st.st_mode)) {
		replay_folder(path);
	} else {
		replay_file(path, (size_t)st.st_size);
	}
}

static void find_target(const char *program)
{
	const char *name = strstr(program, "replay_");
	for (size_t i = 0; name && i < sizeof targets / sizeof *targets; i++) {
		if (!strcmp(name + strlen("replay_"), targets[i].name))
			target = targets[i].run;
	}
}

int main(int argc, char **argv)
{
	find_target(argv[0]);
	if (!target) {
		fprintf(stderr, "%s: no fuzz target has this name\n", argv[0]);
		return 64;
	}
	copy = mmap(NULL, sizeof *copy, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (copy == MAP_FAILED) {
		perror("mmap");
		return EXIT_FAILURE;
	}
	for (int i = 1; i < argc; i++)
		replay(argv[i]);
	printf("%u passed, %u failed\n", passed, failed);
	if (passed + failed == 0)
		fprintf(stderr, "%s: no input: name files or folders of a corpus\n", argv[0]);
	return passed > 0 && failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
