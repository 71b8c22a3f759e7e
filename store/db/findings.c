/* Reports the findings of a check. */
#include "store/db/findings.h"

#include <stdio.h>

void check_fault(struct fault *f, const char *fmt, va_list args)
{
	char text[FAULT_TEXT_MAX], parts[FAULT_PARTS_MAX];
	const bool fits = template_write(parts, sizeof parts, fmt, args);
	vsnprintf(text, sizeof text, fmt, args);
	fault_take(f, FAULT_UNPROVED, text, fits ? parts : NULL);
}

void check_tell(struct check_report *r, const struct fault *f)
{
	r->bad++;
	if (r->tell)
		r->tell(r->ctx, f);
}

void check_bad(struct check_report *r, const char *fmt, ...)
{
	struct fault f;
	va_list args;
	va_start(args, fmt);
	check_fault(&f, fmt, args);
	va_end(args);
	check_tell(r, &f);
}
