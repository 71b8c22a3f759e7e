/* The rule for signing without a link. */
#include "proto/note/apart.h"

#define DAY_S 86400

static bool is_same(const struct checkpoint *a, const struct checkpoint *b)
{
	return a->size == b->size && (a->size == 0 || hash_equal(&a->root, &b->root));
}

/* A hub that knows another head of this size or a larger one forbids the signature, whenever it
 * said so and whatever it was asked. */
static enum apart_word judge_words(const struct apart *a)
{
	enum apart_word word = APART_UNANSWERED;
	for (unsigned i = 0; i < a->count; i++) {
		const struct seen *e = &a->word[i];

		if (e->head.size >= a->head.size && !is_same(&e->head, &a->head))
			return APART_OTHER;
		if (e->nonce != a->number || !is_same(&e->head, &a->head) || word == APART_YES)
			continue;
		word = e->made_s + APART_DAYS * DAY_S >= a->now_s ? APART_YES : APART_OLD;
	}
	return word;
}

enum apart_word apart_judge(const struct apart *a)
{
	if (!a->settled)
		return APART_UNSETTLED;
	if (a->fence != FENCE_GOOD && a->fence != FENCE_FRESH)
		return APART_FENCE;
	if (a->number == 0 || a->stick != a->number)
		return APART_STICK;
	return judge_words(a);
}
