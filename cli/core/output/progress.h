/* A progress bar in the observer's status line, which is redrawn ten times a second. A program
 * that shows progress in another way asks to be told instead. */
#ifndef TRAC_OUTPUT_PROGRESS_H
#define TRAC_OUTPUT_PROGRESS_H

#include <stdint.h>

struct progress {
	bool shown;
	const char *what;        /* borrowed */
	int64_t started_ms, drawn_ms;
};

/* wanted: false with --quiet and --json. */
void progress_start(struct progress *p, const char *what, bool wanted);
/* total 0: unknown; only the count is shown. */
void progress_update(struct progress *p, uint64_t done, uint64_t total, uint64_t count);
void progress_end(struct progress *p);
/* From now on tell() is called as often as a bar would be redrawn, and no bar is shown. */
void progress_tell(void (*tell)(uint64_t done, uint64_t total, uint64_t count));

#endif
