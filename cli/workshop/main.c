/* trac-all: every verb. trac replaces itself with it for what it does not do itself. */
#include "cli/terminal/verb.h"

int main(int argc, char **argv)
{
	return trac_start(argc, argv, verbs_all, true);
}
