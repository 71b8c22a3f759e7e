/* Every verb. */
#include "cli/terminal/verb.h"

#define ROW(name, when, group) &verb_##name,
const struct verb *const verbs_all[] = { VERBS(ROW) NULL };
