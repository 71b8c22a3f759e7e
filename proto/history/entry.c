/* Classifies entries for the passes, and hands them to proto/grouping. */
#include <stdlib.h>
#include <string.h>

#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/history/passes.h"
#include "proto/redaction/erases.h"

void entries_group(const struct entry *entry, unsigned count, struct groups *out)
{
	struct group_entry *all = reallocarray(NULL, count, sizeof *all);
	*out = (struct groups){ 0 };
	for (unsigned i = 0; i < count; i++) {
		all[i] = (struct group_entry){
			.event = entry[i].input->event,
			.author = entry[i].input->author,
			.target = entry[i].target,
			.counted = entry[i].counted,
			.is_corrected = entry[i].notes & NOTE_CORRECTED,
		};
	}
	groups_find(all, count, out);
	free(all);
}

static bool is_statement(const struct entry *e)
{
	return e->kind && entry_tag(e) != TRAC__EVENT__BODY_CORRECTED
	       && entry_tag(e) != TRAC__EVENT__BODY_IDENTITY_LINKED;
}

/* A copy is logged later than its original, so it may precede any edit. */
static bool supports_edit(const struct entry *e, const struct entry *edit)
{
	const ProtobufCBinaryData *id = &e->input->event->id;
	return e->counted && !strcmp(e->input->author, edit->input->author)
	       && (order_compare_positions(e->input, edit->input) < 0
		   || (id->len == EVENT_ID_SIZE && event_id_is_of_copy(id->data)));
}

/* The lookup of a single event has no other statement, and leaves the edit as it is. */
static bool is_unfounded(const struct entry *all, const struct group_member *m, size_t count,
			 const struct entry *edit)
{
	bool has_statement = false;
	for (size_t i = 0; i < count; i++) {
		const struct entry *e = &all[m[i].entry];
		if (is_statement(e) && supports_edit(e, edit))
			return false;
		has_statement |= is_statement(e);
	}
	return has_statement;
}

bool entries_discount_edits(struct entry *all, const struct groups *g)
{
	bool is_marked = false;
	for (size_t first = 0, end; first < g->member_count; first = end) {
		end = group_end(g, first);
		for (size_t i = first; i < end; i++) {
			struct entry *e = &all[g->member[i].entry];
			if (e->kind || !e->counted || !event_is_edit(e->input->event)
			    || !is_unfounded(all, &g->member[first], end - first, e))
				continue;
			e->counted = false;
			e->notes |= NOTE_CORRECTED;
			is_marked = true;
		}
	}
	return is_marked;
}

unsigned entry_tag(const struct entry *e)
{
	return e->kind ? e->kind->tag : 0;
}

bool entry_is_missing(const struct entry *e)
{
	return e->kind && event_reports_missing(e->input->event);
}

bool entry_is_refused(const struct entry *e)
{
	return entry_tag(e) == TRAC__EVENT__BODY_TRANSFER_RECEIVED && !entry_is_missing(e)
	       && e->input->event->transfer_received->refused;
}

bool entry_is_from_outside(const struct entry *e)
{
	if (entry_tag(e) == TRAC__EVENT__BODY_COLLECTED)
		return !e->is_reception;
	return entry_tag(e) == TRAC__EVENT__BODY_RECEIVED && !entry_is_missing(e)
	       && e->input->event->received->origin == TRAC__ORIGIN__EXTERNAL && !e->is_reception;
}

bool entry_is_from_network(const struct entry *e)
{
	if (entry_tag(e) == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		return !entry_is_missing(e) && !entry_is_refused(e);
	return e->is_reception
	       || (entry_tag(e) == TRAC__EVENT__BODY_RECEIVED && !entry_is_missing(e)
		   && e->input->event->received->origin == TRAC__ORIGIN__NETWORK);
}

bool entry_is_departure(const struct entry *e)
{
	const unsigned tag = entry_tag(e);
	if (tag == TRAC__EVENT__BODY_INTAKE_REFUSED)
		return e->input->event->intake_refused->sent_back;
	return tag == TRAC__EVENT__BODY_MADE_AVAILABLE || tag == TRAC__EVENT__BODY_WEEE_HANDED_OVER
	       || tag == TRAC__EVENT__BODY_LOST;
}

/* Member names begin with a lower-case letter. Other recipients (SIREN, SIRET, RNA) are
 * organisations whose member name is unknown, so any member may receive. The same holds for a code,
 * which a standalone workshop records for a name that it does not know. */
bool shipment_is_for(const struct life_input *shipment, const char *member)
{
	const char *recipient = shipment->event->transfer_sent->recipient;
	bool name = recipient && recipient[0] >= 'a' && recipient[0] <= 'z' && !alias_is(recipient);
	return !name || strcmp(member, recipient) == 0;
}

bool entry_is_version_of(const struct entry *e, const ProtobufCBinaryData *id)
{
	const ProtobufCBinaryData *own = &e->input->event->id;
	if (!id->len || own->len != id->len)
		return false;
	return !memcmp(own->data, id->data, id->len)
	       || (id->len == EVENT_ID_SIZE
		   && (event_id_is_copy(own->data, id->data)
		       || event_id_is_copy(id->data, own->data)));
}
