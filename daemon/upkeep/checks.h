/*
 * What needs a person, as far as tracd can tell: each check raises its alert, or clears it. trac
 * status, trac doctor, the pages of trac web, the alert program and the metrics go by the alerts,
 * so that none says that all is well while another does not.
 */
#ifndef TRAC_UPKEEP_CHECKS_H
#define TRAC_UPKEEP_CHECKS_H

struct node;

/* Call it from time to time, and before the alerts are told. */
void checks_look(struct node *n);
/* The part of it that is cheap enough to precede each status. */
void checks_look_for_damage(struct node *n);
/* Leaves a reminder to run trac reassess if an older version has folded the store. Call it before
 * the store is folded again. */
void checks_note_upgrade(struct node *n);

#endif
