/* The error for an event id that is already in use. */
#ifndef TRAC_EVENT_ID_H
#define TRAC_EVENT_ID_H

/* A template for fault_is(), with the code FAULT_INPUT. Its arguments are "id", the reference of
 * the recorded event, and the first field that differs. */
extern const char event_id_reused[];

#endif
