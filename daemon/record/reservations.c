/* Moves a name between the reservations of a device and its hand-over. */
#include "daemon/record/reservations.h"

#include "daemon/record/private_data.h"
#include "daemon/record/recipients.h"
#include "proto/event/keys.h"
#include "proto/event/name.h"
#include "proto/event/recipient.h"
#include "proto/wire/unpack.h"
#include "store/private/placements.h"

struct change {
	struct private_db *db;
	const char *recipient; /* may be NULL */
	int rc;
	struct fault *fault;
};

/* A reservation for "Mme Benali" is that of Nadia Benali. */
static bool is_recipient(const void *recipient, const char *reserved_for)
{
	char word[NAME_FOLDED_SIZE];
	name_longest_word(reserved_for, word);
	return !recipient || name_occurs(recipient, word) || name_occurs(reserved_for, recipient);
}

static void drop_names(void *change, const struct ident *id)
{
	struct change *c = change;
	if (c->rc == 0)
		c->rc = placements_drop_names(c->db, id->value, is_recipient, c->recipient,
					      c->fault);
}

int reservations_forget(struct private_db *db, const Trac__Event *typed, struct fault *f)
{
	struct change c = { db, recipient_name(typed), 0, f };
	if (typed->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		event_idents(typed, drop_names, &c);
	return c.rc;
}

static void return_name(void *change, const struct ident *id)
{
	struct change *c = change;
	if (c->rc == 0)
		c->rc = placements_return_name(c->db, id->value, c->recipient, c->fault);
}

/* A correction does not need the private database, so it is recorded also if that is unreadable. */
int reservations_undo(struct node *n, const Trac__Corrected *correction, struct fault *f)
{
	Trac__Event *typed = NULL;
	struct fault ignored;
	if (correction->target.len == EVENT_ID_SIZE && !correction->has_replacement)
		recipients_read(n, correction->target.data, &typed, NULL, &ignored);
	struct change c = { NULL, typed ? recipient_name(typed) : NULL, 0, f };
	if (c.recipient && !(c.db = private_data_write(n, f)))
		c.rc = -1;
	if (c.db)
		event_idents(typed, return_name, &c);
	unpack_free(typed);
	return c.rc;
}
