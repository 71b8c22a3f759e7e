/*
 * Writes log lines to stderr, with a priority for the journal, or else with the time. The level
 * says who must act. Repeated lines are counted instead of shown. Anything but printable ASCII is
 * escaped.
 */
#ifndef TRAC_COMMON_LOG_H
#define TRAC_COMMON_LOG_H

enum log_level {
	LOG_BUG,      /* an error in this program; tests fail on it */
	LOG_ALERT,    /* the operator must act */
	LOG_NOTE,     /* a change of state */
	LOG_TRACE,    /* for developers; off by default */
};

/* Removes JOURNAL_STREAM from the environment unless stderr is that stream, as it is not in a
 * desktop's terminal. tracd calls this first, so that its children use the same format. */
void log_check_journal(void);
/* program: "tracd", "tracd-net"; borrowed for ever. most: the last level that is written. */
void log_init(const char *program, enum log_level most);
void log_line(enum log_level level, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

#endif
