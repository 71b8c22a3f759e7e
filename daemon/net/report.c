/* Messages to tracd. */
#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <event2/event.h>

#include "daemon/common/ipc.h"
#include "daemon/net/net.h"

static struct buffer *report_begin(struct net *n, enum ipc_type type)
{
	buffer_reset(&n->out);
	write_u8(&n->out, (uint8_t)type);
	return &n->out;
}

/* Sends the message. tracd relies on these reports, so if one is lost, the process ends and both
 * start again. */
static void end(struct net *n)
{
	if (n->out.failed ||
	    channel_send(n->channel, (struct span){ n->out.data, n->out.used }) < 0) {
		log_line(LOG_BUG, "the queue to tracd is full. Restarting tracd-net");
		net_end(n, 1);
	}
}

void net_end(struct net *n, int exit_code)
{
	n->exit_code = exit_code;
	event_base_loopbreak(n->base);
}

void report_ready(struct net *n, const char *address)
{
	write_text(report_begin(n, IPC_NET_READY), address);
	end(n);
}

void report_deaf(struct net *n, const struct fault *why)
{
	struct buffer *b = report_begin(n, IPC_NET_DEAF);
	write_text(b, why->text);
	write_text(b, why->parts);
	end(n);
}

void report_up(struct net *n, const struct link *l)
{
	struct buffer *b = report_begin(n, IPC_NET_UP);
	write_u32(b, l->id);
	write_u8(b, l->inbound);
	write_u32(b, l->inbound ? 0 : l->dial->id);
	write_bytes(b, l->key, KEY_BYTES);
	end(n);
}

void report_down(struct net *n, const struct link *l, const char *why)
{
	struct buffer *b = report_begin(n, IPC_NET_DOWN);
	write_u32(b, l->id);
	write_text(b, why);
	end(n);
}

void report_busy(struct net *n, const struct link *l)
{
	write_u32(report_begin(n, IPC_NET_BUSY), l->id);
	end(n);
}

void report_blocked(struct net *n, const struct link *l)
{
	write_u32(report_begin(n, IPC_NET_BLOCKED), l->id);
	end(n);
}

void report_dial(struct net *n, const struct dialer *d, enum why why)
{
	struct buffer *b = report_begin(n, IPC_NET_TRIED);
	write_u32(b, d->id);
	write_u8(b, (uint8_t)why);
	end(n);
}

void report_message(struct net *n, const struct link *l, struct span bytes)
{
	struct buffer *b = report_begin(n, IPC_NET_MESSAGE);
	write_u32(b, l->id);
	write_bytes(b, bytes.data, bytes.size);
	end(n);
	if (channel_queued(n->channel) > CHANNEL_BUSY)
		sources_hold(n, true);
}

void report_join(struct net *n, const struct link *l, struct span bytes)
{
	struct buffer *b = report_begin(n, IPC_NET_JOIN);
	write_u32(b, l->id);
	write_bytes(b, l->key, KEY_BYTES);
	write_bytes(b, bytes.data, bytes.size);
	end(n);
	if (channel_queued(n->channel) > CHANNEL_BUSY)
		sources_hold(n, true);
}

void report_note(struct net *n, enum log_level level, const char *fmt, ...)
{
	char text[FAULT_TEXT_MAX];
	va_list args;
	va_start(args, fmt);
	vsnprintf(text, sizeof text, fmt, args);
	va_end(args);
	struct buffer *b = report_begin(n, IPC_NET_NOTE);
	write_u8(b, (uint8_t)level);
	write_text(b, text);
	end(n);
}

const char *key_name(const uint8_t key[KEY_BYTES])
{
	static char name[9];
	hex_write(name, key, 4);
	return name;
}
