/* Fuzz target for the lists of requests and hand-overs. */
#include <sys/mman.h>
#include <unistd.h>

#include "cli/workshop/requests/request_list.h"
#include "tests/fuzz/fuzz.h"

static void read_rows(struct request_list *l, struct fault *f)
{
	static const struct fields none;
	struct column *rival[2];
	int got;
	while (request_list_find_rivals(l, rival))
		rival[1]->passed = PASSED_MAP;
	request_list_check_dates(l, &none, f);
	REQUIRE(list_again(&l->list, f) == 0);
	do {
		struct fields row = { 0 };
		got = request_list_next(l, &none, &row, f);
		REQUIRE(got >= 0 || (f->code != FAULT_NONE && f->text[0]));
		for (unsigned i = 0; i < row.count; i++)
			REQUIRE(*row.at[i].value);
		fields_clear(&row);
	} while (got > 0 || (got < 0 && f->code == FAULT_INPUT));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct map map = { .subject = &request_subject };
	static struct request_list l;
	struct fault f = { .code = FAULT_NONE };
	char path[32];
	const int fd = memfd_create("list", MFD_CLOEXEC);
	REQUIRE(fd >= 0 && write(fd, data, size) == (ssize_t)size);
	snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
	if (request_list_open(&l, path, NULL, &map, &f) == 0)
		read_rows(&l, &f);
	else
		REQUIRE(f.code != FAULT_NONE && f.text[0]);
	list_close(&l.list);
	close(fd);
	return 0;
}
