/* Formats the messages of modules, and passes them to the observer. */
#include "cli/core/output/observer.h"

#include <stdarg.h>
#include <stdio.h>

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
