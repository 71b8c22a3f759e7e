/* Telephone and social security numbers, which never leave a workshop. */
#ifndef TRAC_EVENT_PERSONAL_H
#define TRAC_EVENT_PERSONAL_H

/* Whether a text holds one, however its digits are grouped. */
bool personal_has_number(const char *text);
/* The same without a telephone number that is joined to a word, as in "Dupont0612345678". The
 * member log is validated with this rule, so it must never change. */
bool personal_has_separate_number(const char *text);
/* Overwrites with x the digits of each such number in a text, and each e-mail address. */
void personal_cut_contacts(char *text);

#endif
