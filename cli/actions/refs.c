/* Resolution of event references to event ids. */
#include "cli/actions/refs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/device/query.h"

/* Whether the field holds event ids. */
static bool is_citing(const char *name)
{
	static const char *const field[] = {
		"target", "replacement", "shipment", "reference", "evidence",
	};
	for (size_t i = 0; i < sizeof field / sizeof *field; i++) {
		if (!strcmp(name, field[i]))
			return true;
	}
	return false;
}

/* Appends the id of the event with that reference. */
static int refs_find(const struct view *v, const char *reference, struct buffer *out)
{
	char name[REFERENCE_MAX], hex[2 * EVENT_ID_SIZE + 1];
	for (unsigned i = 0; i < v->count; i++) {
		const struct proved_entry *e = v->entry[i];
		const ProtobufCBinaryData *id = &v->event[i]->id;
		if (strcmp(bundle_reference(e, name), reference) || id->len != EVENT_ID_SIZE)
			continue;
		hex_write(hex, id->data, id->len);
		write_format(out, "%s", hex);
		return 0;
	}
	return -1;
}

/* Refuses to correct an event of another member: such a correction would have no effect. */
static int check_own(const char *own, const char *reference, struct fault *f)
{
	const size_t size = strcspn(reference, "/");
	if (strlen(own) == size && !strncmp(own, reference, size))
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s: %.80s was recorded by another member, and only its "
					 "author can correct it. Record a new event with what you "
					 "observed instead", "target", reference);
}

static int resolve(struct client *c, const char *own, const char *field, const char *reference,
		   struct buffer *out, struct fault *f)
{
	struct query k;
	int rc = query_ask_over(&k, c, reference, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc == 0 && refs_find(&k.view, reference, out) < 0)
		rc = fault_set(f, FAULT_ABSENT, "%1s: this node has no event %.80s. Check the "
						"reference with trac show %.80s, or specify the "
						"event's id", field, reference, reference);
	if (rc == 0 && !strcmp(field, "target"))
		rc = check_own(own, reference, f);
	query_clear(&k);
	return rc;
}

/* Resolves one value or a comma-separated list. Values that are not references stay as they are. */
static int resolve_list(struct client *c, const char *own, struct field *at, struct fault *f)
{
	struct buffer out;
	char one[TEXT_MAX + 1];
	const char *from = at->value;
	int rc = 0;
	buffer_init(&out, EVENT_LIST_MAX * (2 * EVENT_ID_SIZE + 1) + TEXT_MAX);
	for (;;) {
		size_t size = strcspn(from, ",");
		if (memchr(from, '/', size) && size < sizeof one) {
			memcpy(one, from, size);
			one[size] = '\0';
			rc = resolve(c, own, at->name, one, &out, f);
		} else {
			write_bytes(&out, from, size);
		}
		from += size;
		if (rc < 0 || *from == '\0')
			break;
		write_u8(&out, ',');
		from++;
	}
	write_u8(&out, '\0');
	char *value = rc == 0 && !out.failed ? strdup((char *)out.data) : NULL;
	if (rc == 0 && !value)
		rc = fault_set(f, FAULT_LIMIT, "the field %1s refers to too many events", at->name);
	if (value) {
		free(at->value);
		at->value = value;
	}
	buffer_clear(&out);
	return rc;
}

int refs_fields(struct client *c, const char *own, struct fields *l, struct fault *f)
{
	for (unsigned i = 0; i < l->count; i++) {
		if (is_citing(l->at[i].name) && strchr(l->at[i].value, '/')
		    && resolve_list(c, own, &l->at[i], f) < 0)
			return -1;
	}
	return 0;
}
