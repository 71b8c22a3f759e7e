/* The SQL of tracd-sql. */
#include "cli/sql/texts.h"

const char sql_schema[] = {
#embed "schema.sql" suffix(, 0)
};
const char sql_session[] = {
#embed "session.sql" suffix(, 0)
};
const char sql_clear[] = {
#embed "clear.sql" suffix(, 0)
};
const char sql_figures[] = {
#embed "figures.sql" suffix(, 0)
};
