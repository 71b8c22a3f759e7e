/* Formats the messages of modules, and passes them to the observer. */
#include "cli/core/output/observer.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "proto/ident/fold.h"

#define MESSAGE_BYTES_MAX 8192

static struct observer current;

struct observer observer_set(struct observer o)
{
	const struct observer previous = current;
	current = o;
	return previous;
}

static void deliver(void (*callback)(void *, const char *), const char *format, va_list arguments)
{
	char text[MESSAGE_BYTES_MAX];
	if (!callback)
		return;
	vsnprintf(text, sizeof text, format, arguments);
	callback(current.context, text);
}

void observer_notice(const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	deliver(current.notice, format, arguments);
	va_end(arguments);
}

bool observer_shows_status(void)
{
	return current.status != NULL;
}

void observer_status(const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	deliver(current.status, format, arguments);
	va_end(arguments);
}

void observer_clear_status(void)
{
	if (current.status)
		current.status(current.context, "");
}

bool observer_explains(void)
{
	return current.explain != NULL;
}

void observer_explain(const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	deliver(current.explain, format, arguments);
	va_end(arguments);
}

void observer_suggest(const char *command)
{
	if (current.suggest)
		current.suggest(current.context, command);
}

int observer_show_table(struct text_table *t, struct fault *f)
{
	if (current.show_table)
		return current.show_table(current.context, t, f);
	buffer_clear(&t->text);
	return 0;
}

bool observer_can_ask(void)
{
	return current.ask != NULL;
}

int observer_ask(struct question *q, char answer[ANSWER_MAX], struct fault *f)
{
	assert(current.ask);
	return current.ask(current.context, q, answer, f);
}

void observer_refuse_answer(const struct fault *why)
{
	char words[FAULT_TEXT_MAX];
	observer_explain("  %s\n", safe_sentence(lang_fault(why, words)));
}

bool answer_is_unknown(const char *answer)
{
	static const char *const word[] = {
		"0",
		"-",
		"unknown",
		"not known",
		"i do not know",
		"inconnu",
		"je ne sais pas",
		"on ne sait pas",
		"none",
		"aucun",
	};
	for (size_t k = 0; k < sizeof word / sizeof *word; k++) {
		if (fold_is_same(answer, word[k]))
			return true;
	}
	return false;
}
