/* A conversation with trac scan: lines in, words and events out. In a header, because only tests
 * that link the code of trac can use it. */
#ifndef TRAC_UNIT_TALK_H
#define TRAC_UNIT_TALK_H

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cli/scan/talk_event.h"
#include "cli/scan/talk_say.h"
#include "tests/unit/events.h"

struct session {
	struct talk talk;
	struct fields always;
	struct buffer out;            /* reply to the last line */
	enum talk_act act;
	struct form_now now;
	bool asks;                    /* at a terminal the test says yes itself */
};

static inline void start(struct session *t)
{
	memset(t, 0, sizeof *t);
	t->talk.form.member = "alpha";
	snprintf(t->talk.form.commune, sizeof t->talk.form.commune, "31555");
	t->talk.form.always = &t->always;
	t->now.ms = SAMPLE_NOW_MS;
	buffer_init(&t->out, FORM_TEXT_MAX);
	talk_start(&t->talk);
}

static inline void stop(struct session *t)
{
	talk_clear(&t->talk);
	fields_clear(&t->always);
	buffer_clear(&t->out);
}

/* Says yes to what is asked at a terminal. Here the event stays among those that wait, which are
 * known as what is recorded is. */
static inline void agree(struct session *t)
{
	if (t->talk.want != WANT_RECORD)
		return;
	write_format(&t->out, "Record: ");
	form_append_event(&t->talk.pending[t->talk.pending_count - 1], t->talk.form.french,
			  &t->out);
	write_format(&t->out, "\n");
	talk_finished(&t->talk, &t->out);
}

/* Enters one line; each takes a second, and lookups find nothing. */
static inline void line(struct session *t, const char *text)
{
	struct form_known none = { .candidates = 0 };
	buffer_reset(&t->out);
	t->now.ms += 1000;
	t->now.id[0]++;
	t->act = talk_line(&t->talk, text, &t->now, &t->out);
	if (t->act == TALK_LOOKUP)
		talk_looked(&t->talk, &none, &t->out);
	agree(t);
}

/* Enters lines separated by '|'. */
static inline void lines(struct session *t, const char *text)
{
	char copy[1024], *at = copy, *one;
	snprintf(copy, sizeof copy, "%s", text);
	while ((one = strsep(&at, "|")) != NULL)
		line(t, one);
}

static inline void expect_said(struct session *t, const char *words)
{
	write_u8(&t->out, 0);
	if (!strstr((const char *)t->out.data, words))
		fail_msg("\"%s\" is not in: %s", words, (const char *)t->out.data);
	t->out.used--;
}

static inline void expect_prompt(struct session *t, const char *words)
{
	buffer_reset(&t->out);
	talk_prompt(&t->talk, &t->out);
	expect_said(t, words);
}

static inline void expect_field(const struct session *t, unsigned i, const char *name,
				const char *value)
{
	assert_true(i < t->talk.pending_count);
	const char *is = fields_value(&t->talk.pending[i], name);
	if (!is || strcmp(is, value))
		fail_msg("%s of event %u is %s, not %s", name, i, is ? is : "absent", value);
}

/* Checks that the pending event is valid. */
static inline void expect_good(const struct session *t, unsigned i)
{
	struct defaults d = { .commune = "", .now_ms = t->now.ms };
	struct buffer b;
	struct fault f;
	buffer_init(&b, ENTRY_SIZE_MAX);
	if (fields_event(&t->talk.pending[i], &d, &b, d.id, &f) < 0)
		fail_msg("event %u: %s", i, f.text);
	buffer_clear(&b);
}

#endif
