/* One-shot multicast DNS queries. */
#include "daemon/common/mdns.h"

#include <arpa/nameser.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <poll.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <unistd.h>

#include "daemon/common/clock.h"

#define GROUP 0xe00000fb /* 224.0.0.251 */
#define PORT 5353
#define QUERIES 3
#define QUERY_WAIT_MS 1000
#define RESPONSE_BYTES_MAX 9000 /* RFC 6762, section 17 */
#define IS_RESPONSE 0x8000
#define CACHE_FLUSH 0x8000

static size_t length_without_dot(const char *host)
{
	const size_t length = strlen(host);
	return length - (length > 0 && host[length - 1] == '.');
}

bool mdns_is_local(const char *host)
{
	const size_t length = length_without_dot(host), suffix = strlen(".local");
	return length > suffix && strncasecmp(host + length - suffix, ".local", suffix) == 0;
}

/* Consumes a name, and returns whether it is the host's. */
static bool read_name(struct reader *r, struct span response, const char *host)
{
	const size_t length = length_without_dot(host);
	char name[NS_MAXDNAME];
	const int size = r->failed
				 ? -1
				 : ns_name_uncompress(response.data, response.data + response.size,
						      r->data, name, sizeof name);
	r->failed |= size < 0;
	return size >= 0 && read_bytes(r, (size_t)size) && strlen(name) == length
	       && strncasecmp(name, host, length) == 0;
}

unsigned mdns_parse(struct span response, const char *host, struct in_addr out[MDNS_ADDRESSES_MAX])
{
	unsigned count = 0;
	struct reader r;
	reader_init(&r, response.data, response.size);
	read_u16(&r); /* id */
	const bool is_response = read_u16(&r) & IS_RESPONSE;
	unsigned questions = read_u16(&r), answers = read_u16(&r);
	read_u32(&r); /* the sizes of the other sections */
	for (; questions > 0 && !r.failed; questions--) {
		read_name(&r, response, host);
		read_u32(&r); /* type and class */
	}
	for (; is_response && answers > 0 && !r.failed && count < MDNS_ADDRESSES_MAX; answers--) {
		const bool is_host = read_name(&r, response, host);
		const unsigned type = read_u16(&r), class = read_u16(&r) & ~CACHE_FLUSH;
		read_u32(&r); /* time to live */
		const size_t size = read_u16(&r);
		const uint8_t *data = read_bytes(&r, size);
		if (data && is_host && type == ns_t_a && class == ns_c_in && size == sizeof *out)
			memcpy(&out[count++], data, size);
	}
	return count;
}

static void write_query(struct buffer *b, const char *host)
{
	uint8_t name[NS_MAXCDNAME];
	size_t size = 0;
	if (ns_name_pton(host, name, sizeof name) < 0) {
		b->failed = true;
		return;
	}
	while (name[size] != 0)
		size += name[size] + 1u;
	write_u32(b, 0); /* id and flags */
	write_u16(b, 1); /* one question, and no records */
	write_u16(b, 0);
	write_u32(b, 0);
	write_bytes(b, name, size + 1);
	write_u16(b, ns_t_a);
	write_u16(b, ns_c_in);
}

/* Sends the query on every interface that supports multicast. false: there is none. */
static bool send_query(int fd, const struct buffer *query)
{
	const struct sockaddr_in to = { .sin_family = AF_INET,
					.sin_port = htons(PORT),
					.sin_addr.s_addr = htonl(GROUP) };
	const unsigned needed = IFF_UP | IFF_MULTICAST;
	struct ifaddrs *all;
	bool is_sent = false;
	if (query->failed || getifaddrs(&all) < 0)
		return false;
	for (const struct ifaddrs *i = all; i; i = i->ifa_next) {
		if (!i->ifa_addr || i->ifa_addr->sa_family != AF_INET
		    || (i->ifa_flags & needed) != needed)
			continue;
		const struct in_addr *own = &((const struct sockaddr_in *)i->ifa_addr)->sin_addr;
		const struct sockaddr *address = (const struct sockaddr *)&to;
		is_sent |= setsockopt(fd, IPPROTO_IP, IP_MULTICAST_IF, own, sizeof *own) == 0
			   && sendto(fd, query->data, query->used, 0, address, sizeof to) > 0;
	}
	freeifaddrs(all);
	return is_sent;
}

static unsigned await_response(int fd, const char *host, struct in_addr out[MDNS_ADDRESSES_MAX])
{
	const int64_t end_ms = clock_mono_ms() + QUERY_WAIT_MS;
	struct pollfd p = { .fd = fd, .events = POLLIN };
	uint8_t response[RESPONSE_BYTES_MAX];
	unsigned count = 0;
	for (int64_t left_ms = QUERY_WAIT_MS; count == 0 && left_ms > 0;
	     left_ms = end_ms - clock_mono_ms()) {
		const ssize_t size = poll(&p, 1, (int)left_ms) > 0
					     ? recv(fd, response, sizeof response, 0)
					     : -1;
		if (size > 0)
			count = mdns_parse((struct span){ response, (size_t)size }, host, out);
	}
	return count;
}

unsigned mdns_resolve(const char *host, struct in_addr out[MDNS_ADDRESSES_MAX])
{
	const int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	struct buffer query;
	unsigned count = 0;
	if (fd < 0)
		return 0;
	buffer_init(&query, NS_PACKETSZ);
	write_query(&query, host);
	for (unsigned i = 0; count == 0 && i < QUERIES && send_query(fd, &query); i++)
		count = await_response(fd, host, out);
	buffer_clear(&query);
	close(fd);
	return count;
}
