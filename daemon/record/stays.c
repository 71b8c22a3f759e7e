/* Takes out of new events what stays at the workshop: one call for each kind of thing. */
#include "daemon/record/stays.h"

#include "daemon/record/agreements.h"
#include "daemon/record/own_labels.h"
#include "daemon/record/recipients.h"
#include "daemon/record/request_steps.h"
#include "daemon/record/typed.h"
#include "store/private/texts.h"

int stays_take(struct node *n, struct txn *reader, Trac__Event *e, unsigned no_names, bool *changed,
	       struct fault *f)
{
	texts_release(n->texts);
	const bool unscoped = own_labels_unscope(n, e);
	/* first, as the list has what was typed */
	const int household = recipients_keep(n, reader, e, f);
	*changed = household > 0 || unscoped;
	if (household < 0 || typed_take(n, reader, e, no_names, changed, f) < 0)
		return -1;
	/* These two look the device up, which needs its identifiers as the log has them. */
	const int has_inherited = agreement_inherit(n, reader, e, f);
	*changed |= has_inherited > 0;
	return has_inherited < 0 || requests_follow_return(n, reader, e, f) < 0 ? -1 : household;
}
