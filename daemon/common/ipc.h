/*
 * The messages between tracd and its child processes over socket pairs: a u32 length, a u8 type,
 * then the fields listed below, in big-endian order (proto/base/bytes.h). The receiver checks every
 * field, whoever the sender is.
 *
 * The child uses the descriptor IPC_FD. It exits when the other end is closed.
 */
#ifndef TRAC_COMMON_IPC_H
#define TRAC_COMMON_IPC_H

#include "proto/base/bytes.h"
#include "proto/wire/gossip.h"

#define IPC_FD 3
/* A gossip message with its header. */
#define IPC_BYTES_MAX (GOSSIP_BYTES_MAX + 4096)
/* Invitations that one node keeps: more than twice the number of workshops in France. */
#define IPC_INVITATIONS_MAX 1024
/* A JoinRequest or JoinReply (invitation.proto). */
#define IPC_JOIN_BYTES_MAX PETITION_BYTES_MAX

enum ipc_type {
	/* tracd to tracd-net */
	IPC_NET_CONFIG = 1,  /* 32 bytes CURVE secret key, 32 public, text listen ("": none) */
	IPC_NET_ALLOW,       /* u32 count, count x 32 bytes: CURVE keys to admit; replaces all */
	IPC_NET_DIAL,        /* u32 dial id, text address, 32 bytes server key: connect, and
	                      * reconnect when the link ends */
	IPC_NET_UNDIAL,      /* u32 dial id */
	IPC_NET_DROP = 6,    /* u32 link */
	/* tracd-net to tracd */
	IPC_NET_READY,       /* text: the address on which it listens; "": none */
	IPC_NET_UP,          /* u32 link, u8 inbound, u32 dial id (0 if inbound), 32 bytes key */
	IPC_NET_DOWN,        /* u32 link, text why */
	IPC_NET_NOTE = 11,   /* u8 level (log.h), text: a line for the log of tracd */
	/* tracd to tracd-http */
	IPC_HTTP_CONFIG,     /* text address, u16 port (0: any) */
	IPC_HTTP_ANSWER,     /* u32 request id, u16 status, text content type, u8 enum ipc_cache,
	                      * u32 size of the whole body, u32 offset for the next IPC_HTTP_ASK (0:
	                      * complete), span body or the requested part of it */
	/* tracd-http to tracd */
	IPC_HTTP_READY,      /* u16 port */
	IPC_HTTP_ASK,        /* u32 request id, text path of at most 1,024 bytes, u32 offset (0
	                      * first, then that of the last answer) */
	IPC_HTTP_POST,       /* u32 request id, text path, span body */
	/* Never change these numbers: an older tracd may start a newer child after an update. */
	/* tracd-net to tracd */
	IPC_NET_TRIED,       /* u32 dial id, u8 enum why (why.h): the reason why it is not linked */
	IPC_NET_MESSAGE,     /* u32 link, gossip.proto (rest of the message), as received */
	/* tracd to tracd-net */
	IPC_NET_SEND,        /* u32 link, gossip.proto (rest of the message) */
	/* tracd to tracd-http, before IPC_HTTP_CONFIG */
	IPC_HTTP_PAGES,      /* u8 enum page_group bits (pages.h), text host of the site, text
	                      * its title, text vkey of the authority, text address for a proxy ("":
	                      * none), u16 port (0: any). IPC_HTTP_ASK may then have the words of
	                      * daemon/pages/facts.h as its path. */
	/* tracd-http to tracd */
	IPC_HTTP_PAGES_READY,   /* u16 port for the proxy */
	/* tracd-net to tracd */
	IPC_NET_DEAF,        /* text: why it does not listen yet, text: its parts (fault.h) */
	/* tracd to tracd-http, before IPC_HTTP_CONFIG */
	IPC_HTTP_IMPRINT,    /* texts publisher, director, hosting and contact: the settings */
	/* tracd to tracd-net */
	IPC_NET_OPEN,        /* u8: whether any key may connect, besides those of IPC_NET_ALLOW */
	IPC_NET_INVITED,     /* 32 bytes each (rest of the message): CURVE keys whose connections
	                      * carry one message of invitation.proto, not gossip; replaces all */
	/* tracd-net to tracd; IPC_NET_SEND answers it */
	IPC_NET_JOIN,        /* u32 link, 32 bytes key, that message (rest), as received */
	/* tracd to tracd-http, before IPC_HTTP_CONFIG, whose address may then be "" */
	IPC_HTTP_METRICS,    /* text address for monitoring, u16 port */
	/* tracd-net to tracd, while a ping is unanswered (daemon/net/watch.c) */
	IPC_NET_BUSY,        /* u32 link: bytes have moved in the last second */
	IPC_NET_BLOCKED,     /* u32 link: nothing moves, although small packets pass */
	/* tracd to tracd-net */
	IPC_NET_FALLBACK_KEY, /* 32 bytes CURVE secret key, 32 public: a former or next key */
};

/* What tracd-http asks for as the path /metrics when the client does not accept OpenMetrics. */
#define IPC_PROMETHEUS "metrics for Prometheus"

/* How long HTTP clients may cache an answer. */
enum ipc_cache {
	IPC_CACHE_NEVER,
	IPC_CACHE_SHORT,     /* for heads, which grow */
	IPC_CACHE_DAY,       /* for entries, which may be emptied */
	IPC_CACHE_FOREVER,   /* for data that never changes */
};

#endif
