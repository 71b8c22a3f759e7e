/* Months as consecutive numbers. The year is month / 12, and month % 12 is 0 in January. */
#ifndef TRAC_CALENDAR_MONTH_H
#define TRAC_CALENDAR_MONTH_H

#include "proto/calendar/civil.h"

/* `month` counts from 1. */
#define MONTH_NUMBER(year, month) ((year) * 12 + (month) - 1)
#define MONTH_SIZE sizeof "2026-03"

unsigned month_at(int64_t ms, int zone_minutes);
/* The first instant of a month in UTC. */
int64_t month_start_ms(unsigned month);
unsigned month_days(unsigned month);
/* Returns noon of the same day so many months later, or of the last day of a shorter month. */
int64_t month_add_ms(int64_t from_ms, int zone_minutes, unsigned months);

/* These convert to and from a valid "2026-03". Any text may follow it. */
void month_name(unsigned month, char out[MONTH_SIZE]);
unsigned month_read(const char *text);

#endif
