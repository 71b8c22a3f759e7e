/* Membership of the service's group takes effect at the next login. trac does not wait for it. */
#ifndef TRAC_HOME_GROUP_H
#define TRAC_HOME_GROUP_H

/* Runs the command line again under sg(1) if the installed home is closed to this process, but the
 * user is a member of its group. Returns if that is not so, or not possible. */
void group_enter(const char *home, char *const *argv);

#endif
