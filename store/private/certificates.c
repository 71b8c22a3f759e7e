/* Queries and changes the table of certificates. */
#include "store/private/certificates.h"

#include "store/private/sql.h"

int certificates_put(struct private_db *db, const char *donor, const struct certificate_row *row,
		     struct fault *f)
{
	const int rc =
		sql_run(db,
			"INSERT OR REPLACE INTO certificates (donor, year, time_ms, devices) "
			"VALUES (?, ?, ?, ?)",
			SQL_ARGS(sql_text(donor), sql_int(row->year), sql_int(row->time_ms),
				 sql_int(row->devices)),
			f);
	return rc < 0 ? -1 : 0;
}

int certificates_list(struct private_db *db, const char *donor, struct certificate_row *out,
		      int most, struct fault *f)
{
	struct sql_rows r;
	int count = 0;
	sql_select(&r, db,
		   "SELECT year, devices, time_ms FROM certificates WHERE donor = ? "
		   "ORDER BY year DESC",
		   SQL_ARGS(sql_text(donor)));
	while (count < most && sql_next(&r))
		out[count++] = (struct certificate_row){ (unsigned)sql_column_int(&r, 0),
							 (unsigned)sql_column_int(&r, 1),
							 sql_column_int(&r, 2) };
	return sql_finish(&r, f) < 0 ? -1 : count;
}
