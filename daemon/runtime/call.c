/* Calls, which are requests in progress, and their replies. */
#include <assert.h>
#include <string.h>

#include "daemon/runtime/internal.h"
#include "proto/wire/unpack.h"

void call_defer(struct call *c, const struct call_work *type, void *work)
{
	call_cancel(c);
	c->work_type = type;
	c->work = work;
}

void call_finish(struct call *c, const struct fault *error)
{
	struct fault copy; /* The error may be a member of the work. */
	if (error)
		copy = *error;
	call_cancel(c);
	c->done(c->ctx, error ? &copy : NULL);
}

bool call_is_pending(const struct call *c)
{
	return c->work != NULL;
}

void call_read_progress(const struct call *c, Trac__Progress *out)
{
	out->has_is_pending = out->is_pending = true;
	if (c->work_type->read_progress)
		c->work_type->read_progress(c->work, out);
}

void call_cancel(struct call *c)
{
	void *work = c->work;
	c->work = NULL;
	if (work)
		c->work_type->destroy(work);
}

void reply_write(const Trac__Reply *r, struct buffer *b)
{
	buffer_reset(b);
	pack(r, b);
}

void reply_body(Trac__Reply__BodyCase which, const void *body, struct buffer *b)
{
	const ProtobufCFieldDescriptor *field =
		protobuf_c_message_descriptor_get_field(&trac__reply__descriptor, which);
	Trac__Reply r = TRAC__REPLY__INIT;
	assert(field->descriptor == ((const ProtobufCMessage *)body)->descriptor);
	r.body_case = which;
	r.done = (Trac__Empty *)body; /* all bodies share this place */
	reply_write(&r, b);
}

ProtobufCBinaryData reply_parts(const struct fault *f)
{
	return (ProtobufCBinaryData){ strlen(f->parts), (uint8_t *)f->parts };
}

void reply_fill_refusal(const struct fault *f, Trac__Refusal *out)
{
	trac__refusal__init(out);
	out->has_code = out->has_parts = true;
	out->code = f->code;
	out->text = (char *)f->text;
	out->parts = reply_parts(f);
}

void reply_refusal(const struct fault *f, struct buffer *b)
{
	Trac__Reply r = TRAC__REPLY__INIT;
	Trac__Refusal refusal;
	reply_fill_refusal(f, &refusal);
	r.refusal = &refusal;
	reply_write(&r, b);
}

void reply_done(struct buffer *b)
{
	const Trac__Empty done = TRAC__EMPTY__INIT;
	reply_body(TRAC__REPLY__BODY_DONE, &done, b);
}
