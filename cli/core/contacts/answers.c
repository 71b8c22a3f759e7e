/* Reads and writes saved answers in the private database of a home. */
#include "cli/core/contacts/contacts.h"

int answer_recall(const char *home, const char *topic, const char *key, struct buffer *out,
		  struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int rc = db ? saved_answers_get(db, topic, key, out, f) : -1;
	private_close(db);
	return rc;
}

int answer_save(const char *home, const char *topic, const char *key, const char *value,
		struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	const int rc = db ? saved_answers_set(db, topic, key, value, f) : -1;
	private_close(db);
	return rc;
}
