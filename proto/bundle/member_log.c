/* The lifetime of a shared member log. */
#include "proto/bundle/member_log.h"

#include <stdlib.h>

#include "proto/wire/unpack.h"

struct member_log *member_log_read(struct buffer *packed, struct fault *f)
{
	struct member_log *log = calloc(1, sizeof *log);
	struct head head;
	log->users = 1;
	log->checkpoint.max = CHECKPOINT_BYTES_MAX;
	log->packed = *packed;
	buffer_init(packed, packed->max);
	log->message = unpack(&trac__proved_log__descriptor,
			      (struct span){ log->packed.data, log->packed.used },
			      UNPACK_BORROW_BYTES, f);
	const ProtobufCBinaryData *note = log->message ? &log->message->checkpoint : NULL;
	if (!note || head_parse(&head, (struct span){ note->data, note->len }, f) < 0) {
		member_log_release(log);
		return NULL;
	}
	log->root = head.c.root;
	return log;
}

struct member_log *member_log_share(struct member_log *log)
{
	if (log)
		log->users++;
	return log;
}

void member_log_release(struct member_log *log)
{
	if (!log || --log->users > 0)
		return;
	registry_destroy(log->registry);
	unpack_free(log->message);
	buffer_clear(&log->packed);
	buffer_clear(&log->checkpoint);
	free(log);
}
