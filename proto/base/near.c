/* The Damerau-Levenshtein distance between two words, computed row by row. */
#include "proto/base/near.h"

#include <limits.h>
#include <string.h>

/* Settings and verbs are shorter; longer words match nothing. */
#define WORD_MAX 32

static unsigned least(unsigned a, unsigned b)
{
	return a < b ? a : b;
}

static unsigned slips_between(const char *a, size_t m, const char *b, size_t n)
{
	unsigned d[WORD_MAX + 1][WORD_MAX + 1];
	for (size_t i = 0; i <= m; i++)
		d[i][0] = (unsigned)i;
	for (size_t j = 0; j <= n; j++)
		d[0][j] = (unsigned)j;
	for (size_t i = 1; i <= m; i++) {
		for (size_t j = 1; j <= n; j++) {
			const bool same = a[i - 1] == b[j - 1];
			d[i][j] = least(least(d[i - 1][j], d[i][j - 1]) + 1,
					d[i - 1][j - 1] + !same);
			if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
				d[i][j] = least(d[i][j], d[i - 2][j - 2] + 1);
		}
	}
	return d[m][n];
}

unsigned near_distance(const char *a, const char *b)
{
	const size_t m = strlen(a), n = strlen(b);
	return m > WORD_MAX || n > WORD_MAX ? UINT_MAX : slips_between(a, m, b, n);
}

struct near near_to(const char *typed)
{
	return (struct near){ .typed = typed };
}

void near_try(struct near *n, const char *word)
{
	const size_t typed = strlen(n->typed), size = strlen(word);
	if (typed > WORD_MAX || size > WORD_MAX)
		return;
	const unsigned slips = slips_between(n->typed, typed, word, size);
	if (3 * slips > size || (n->best && slips >= n->slips))
		return;
	n->best = word;
	n->slips = slips;
}

bool near_is_close(const struct near *n)
{
	enum { LONG_WORD = 9 };
	return n->best && n->slips <= (strlen(n->best) < LONG_WORD ? 1 : 2);
}
