/* The refusals of tracd that a client recognises with fault_is(). Released versions send and expect
 * the same text, so never reword them. */
#ifndef TRAC_WIRE_REFUSALS_H
#define TRAC_WIRE_REFUSALS_H

/* Each message takes a name. */
extern const char refusal_unknown_member[], refusal_name_not_found[];
/* It takes the name of a message and the number of the field. */
extern const char refusal_unknown_field[];
/* It takes the version of trac. */
extern const char refusal_other_version[];

#endif
