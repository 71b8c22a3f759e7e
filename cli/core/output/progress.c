/* The progress bar. */
#include "cli/core/output/progress.h"

#include <inttypes.h>
#include <stdio.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/observer.h"

#define BAR_CELLS 30
#define DRAW_EVERY_MS 100

static void (*told)(uint64_t done, uint64_t total, uint64_t count);

void progress_tell(void (*tell)(uint64_t done, uint64_t total, uint64_t count))
{
	told = tell;
}

void progress_start(struct progress *p, const char *what, bool wanted)
{
	*p = (struct progress){ .what = what, .started_ms = clock_steady_ms() };
	p->shown = told || (wanted && observer_shows_status());
}

void progress_update(struct progress *p, uint64_t done, uint64_t total, uint64_t count)
{
	int64_t now = clock_steady_ms();
	if (!p->shown || now - p->drawn_ms < DRAW_EVERY_MS)
		return;
	p->drawn_ms = now;
	if (told) {
		told(done, total, count);
		return;
	}
	uint64_t spent = (uint64_t)(now - p->started_ms) + 1;
	char cells[BAR_CELLS], bar[2 * BAR_CELLS] = "";
	if (total) {
		for (unsigned i = 0; i < BAR_CELLS; i++)
			cells[i] = i < done * BAR_CELLS / total ? '#' : '.';
		snprintf(bar, sizeof bar, "[%.*s] %3u%% ", BAR_CELLS, cells,
			 (unsigned)(done * 100 / total));
	}
	observer_status("%s %s%" PRIu64 " (%" PRIu64 "/s)", p->what, bar, count,
			count * 1000 / spent);
}

void progress_end(struct progress *p)
{
	if (p->shown && p->drawn_ms && !told)
		observer_clear_status();
	p->shown = false;
}
