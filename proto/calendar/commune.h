/* From the INSEE code of a commune to its département, region and time zone. */
#ifndef TRAC_CALENDAR_COMMUNE_H
#define TRAC_CALENDAR_COMMUNE_H

#include <stdint.h>

#include "proto/wire/event.pb-c.h"

/* Département of a commune: "2A004" -> "2A", "97411" -> "974". Empty when malformed. */
void commune_department(const char *commune, char out[4]);
/* Whether text is the code of a département: 31, 2A, 974. */
bool is_department(const char *text);
/* INSEE uses this code in place of a département for every foreign country. */
#define DEPARTMENT_ABROAD "99"
/* Minutes that the clocks of a commune are ahead of UTC at a time, for months and days of figures;
 * otherwise: the result for an unknown place. */
int commune_zone(const char *commune, int64_t ms, int otherwise);
/* The same for an event: its days and years are those of the workshop that recorded it, whatever
 * offset its date was written with. */
int event_zone(const Trac__Event *e);
/* Region of a département, as "53 Bretagne"; "" for none. */
const char *department_region(const char *department);
/* Its name, as "Morbihan"; "" for none. */
const char *department_name(const char *department);

#endif
