/*
 * Finds the known word that a mistyped one probably stands for, for settings and verbs.
 *
 *	struct near n = near_to("rolle");
 *	near_try(&n, "role");
 *	near_try(&n, "title");
 *	n.best: "role"; NULL when no word is similar enough
 */
#ifndef TRAC_BASE_NEAR_H
#define TRAC_BASE_NEAR_H

struct near {
	const char *typed;     /* borrowed, like every word passed to near_try() */
	const char *best;
	unsigned slips;        /* edit distance between typed and best */
};

/* Returns the edit distance between two words, or UINT_MAX if one is too long to compare. */
unsigned near_distance(const char *a, const char *b);

struct near near_to(const char *typed);
/* Makes word the best match if it is closer than all words before it. It may have one slip for
 * every three letters; a slip is a missing, extra or wrong letter, or two neighbours exchanged. */
void near_try(struct near *n, const char *word);
/* Returns true if the best match is one slip away, or two in a long word. A more distant match of a
 * real word is usually another real word: "revert" is two slips from "report". */
bool near_is_close(const struct near *n);

#endif
