/* trac: the verbs of everyday. */
#include "cli/terminal/verb.h"

#define ROW(name, when, group) VERB_##when(name)
static const struct verb *const daily[] = { VERBS(ROW) NULL };

int main(int argc, char **argv)
{
	return trac_start(argc, argv, daily, false);
}
