/* The internals of a draft (event.h), used only by draft.c and draft_value.c. */
#ifndef TRAC_INPUT_DRAFT_H
#define TRAC_INPUT_DRAFT_H

#include "proto/event/event.h"
#include "proto/input/input.h"

struct draft {
	const struct kind *kind;
	Trac__Event event;
	ProtobufCMessage *body;
	int default_zone;
	bool keeps_hidden;
	char *maker, *scope;          /* for identifiers without their own */
	struct chunk *memory;
	size_t used;                  /* size of all chunks */
};

/* Returns true if the identifier must not be cleaned: see draft_keep_hidden(). */
bool draft_is_kept(const struct draft *d, const char *identifier);
/* Returns memory that lives as long as the draft. NULL: the event is too long. */
void *draft_alloc(struct draft *d, size_t size, struct fault *f);
char *draft_text(struct draft *d, const char *from, size_t size, struct fault *f);
ProtobufCMessage *draft_message(struct draft *d, const ProtobufCMessageDescriptor *type,
				struct fault *f);

/* Returns room for another value of a list. draft_list_commit() adds the value to the list. */
void *draft_list_room(struct draft *d, ProtobufCMessage *m,
		      const ProtobufCFieldDescriptor *field, struct fault *f);
void draft_list_commit(ProtobufCMessage *m, const ProtobufCFieldDescriptor *field);

/* Sets one field. name is the field's name as the user typed it, for messages. After a refusal the
 * field is unchanged. */
int draft_single(struct draft *d, const char *name, ProtobufCMessage *m,
		 const ProtobufCFieldDescriptor *field, const char *text, struct fault *f);
/* The same, but adds the values of "a,b,c" if the field is a list. */
int draft_field(struct draft *d, const char *name, ProtobufCMessage *m,
		const ProtobufCFieldDescriptor *field, const char *text, struct fault *f);

#endif
