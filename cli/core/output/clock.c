/* The clock and the random numbers of the machine, and the time zone of the node. */
#include "cli/core/output/clock.h"

#include <limits.h>
#include <stdio.h>
#include <time.h>

#include "daemon/common/random.h"
#include "proto/calendar/commune.h"

static char node_commune[COMMUNE_SIZE + 1];

static int64_t clock_ms(clockid_t id)
{
	struct timespec t;
	clock_gettime(id, &t);
	return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

int64_t clock_now_ms(void)
{
	return clock_ms(CLOCK_REALTIME);
}

int64_t clock_steady_ms(void)
{
	return clock_ms(CLOCK_MONOTONIC);
}

void clock_set_commune(const char *commune)
{
	snprintf(node_commune, sizeof node_commune, "%s", commune);
}

int clock_zone(int64_t ms)
{
	const int zone = commune_zone(node_commune, ms, INT_MAX);
	return zone != INT_MAX ? zone : clock_machine_zone(ms);
}

int clock_zone_of_local(int64_t local_ms)
{
	return clock_zone(local_ms - clock_zone(local_ms) * INT64_C(60000));
}

int clock_machine_zone(int64_t ms)
{
	time_t seconds = (time_t)(ms / 1000);
	struct tm local;
	return localtime_r(&seconds, &local) ? (int)(local.tm_gmtoff / 60) : 0;
}

void random_event_id(int64_t now_ms, uint8_t id[EVENT_ID_SIZE])
{
	random_bytes(id, EVENT_ID_SIZE);
	for (int i = 0; i < 6; i++)
		id[i] = (uint8_t)((uint64_t)now_ms >> (8 * (5 - i)));
	id[6] = (uint8_t)(0x70 | (id[6] & 0x0f));   /* RFC 9562 5.7: version 7 */
	id[8] = (uint8_t)(0x80 | (id[8] & 0x3f));   /* and variant 10 */
}
