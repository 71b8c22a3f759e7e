/* The files *.sql of this room as texts, and what they have in common. */
#ifndef TRAC_SQL_TEXTS_H
#define TRAC_SQL_TEXTS_H

extern const char sql_schema[], sql_session[], sql_clear[], sql_figures[];

/* A second tracd-sql waits here until the first has committed, and goes on from there. */
#define SQL_LOCK "select pg_advisory_xact_lock(hashtext('tracd'))"

#endif
