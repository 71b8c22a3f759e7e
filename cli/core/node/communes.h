/* French communes by their INSEE codes and postal codes: conf/communes.txt. */
#ifndef TRAC_NODE_COMMUNES_H
#define TRAC_NODE_COMMUNES_H

#include "proto/base/fault.h"
#include "proto/base/limits.h"

/* The longest name has 45 letters. */
#define COMMUNE_NAME 80

struct commune_named {
	char name[COMMUNE_NAME];       /* "": no commune has this INSEE code today */
	/* the largest commune whose postal code it is: "31113", "Castanet-Tolosan"; "": none */
	char postal_code[COMMUNE_NAME], postal_name[COMMUNE_NAME];
};

/* Checks the value of an option --commune. "" is accepted. */
int commune_check(const char *code, struct fault *f);

/* Writes the INSEE code of the only commune with that name. Case and accents are ignored. */
int commune_by_name(const char *name, char code[COMMUNE_SIZE + 1], struct fault *f);

/* false: the list is not installed. */
bool commune_find(const char *code, struct commune_named *out);

#endif
