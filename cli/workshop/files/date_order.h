/* The order of day and month in dates such as 03/11/2026. It is decided once for a whole column,
 * because a single date often fits both orders. */
#ifndef TRAC_FILES_DATE_ORDER_H
#define TRAC_FILES_DATE_ORDER_H

/* The values are bits. The order of a column is the OR of what its dates show. */
enum date_order {
	DATES_UNDECIDED = 0,
	DATES_DAY_FIRST = 1,
	DATES_MONTH_FIRST = 2,
	DATES_MIXED = 3,
};

#define DATE_TEXT_SIZE 64

/* The only order that fits the date: 25/03/2026 or 03/25/2026. Otherwise DATES_UNDECIDED. */
enum date_order date_order_shown(const char *text);
/* True if the date is valid in both orders, and means two different days. */
bool date_is_ambiguous(const char *text);
/* Rewrites a date of a column with that order so that the day is first and the clock has 24 hours.
 * Returns the text itself or out; NULL if the order is mixed and the date depends on it. */
const char *date_normalise(const char *text, enum date_order order, char out[DATE_TEXT_SIZE]);

#endif
