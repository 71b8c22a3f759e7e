/* Checks a store before LMDB uses it: its size, its first pages, and all pages. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "store/db/check_page.h"
#include "store/db/db.h"
#include "store/db/db_internal.h"

/* Size of the pages behind the end of the file that LMDB may have allocated and freed without
 * writing them. */
#define UNWRITTEN_MAX (1 << 20)
/* Number of attempts to find a state that no writer replaces before its pages are protected: some
 * seconds. On a busy machine a hundred may fail one after the other. */
#define LOOKS_MAX 10000
#define DATA_PATH_MAX (PATH_MAX + sizeof "/data.mdb")

static const char *data_path(const struct store *s, char path[DATA_PATH_MAX])
{
	snprintf(path, DATA_PATH_MAX, "%s%s", s->place.path, s->place.file ? "" : "/data.mdb");
	return path;
}

int db_is_whole(const struct store *s, struct fault *f)
{
	uint64_t used = store_bytes(s), there;
	char path[DATA_PATH_MAX];
	struct stat st;
	if (stat(data_path(s, path), &st))
		return fault_set(f, FAULT_IO, "%s: %s", path, strerror(errno));
	there = (uint64_t)st.st_size;
	if (there >= used || (used - there <= UNWRITTEN_MAX && 2 * there >= used))
		return 0;
	return fault_set(f, FAULT_IO, "%s is truncated: it has %llu of %llu bytes. Stop tracd, "
			 "then run 'trac store repair', which keeps the old file",
			 path, (unsigned long long)there, (unsigned long long)used);
}

static struct pages *pages_look(const struct store *s, struct fault *f)
{
	char path[DATA_PATH_MAX];
	return pages_open(data_path(s, path), PAGES_NEWEST, f);
}

int db_first_pages(const struct store *s, struct fault *f)
{
	struct pages *p = pages_look(s, f);
	pages_close(p);
	return p ? 0 : -1;
}

static int pages_doubt(struct store *s, struct pages *p, struct fault *f)
{
	struct pages_sum sum;
	pages_check(p, &sum);
	s->lost = sum.lost;
	if (sum.bad == 0)
		return 0;
	*f = sum.first;
	return fault_prefix(f, "problems found: %llu. The first problem is the following",
			    (unsigned long long)sum.bad);
}

/* Checks the newest state once. false: a writer replaced it before the transaction could protect
 * its pages. */
static bool content_look(struct store *s, int *rc, struct fault *f)
{
	MDB_txn *t;
	struct pages *p = pages_look(s, f);
	int begun = p ? mdb_txn_begin(s->env, NULL, MDB_RDONLY, &t) : 0;
	bool held = true;
	*rc = begun ? db_fault(s, begun, "begin", f) : -1;
	if (p && !begun) {
		held = mdb_txn_id(t) == pages_txnid(p);
		if (held)
			*rc = pages_doubt(s, p, f);
		mdb_txn_abort(t);
	}
	pages_close(p);
	return held;
}

int db_content(struct store *s, struct fault *f)
{
	int rc;
	for (int look = 0; look < LOOKS_MAX; look++) {
		if (content_look(s, &rc, f))
			return rc;
	}
	return fault_set(f, FAULT_BUSY, "cannot check database %s, because it is being written "
			 "continuously. Try again",
			 s->place.path);
}
