/* Parses the listening address, finds the hosts that reach it, and binds it. */
#include "cli/workshop/api/address.h"

#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/workshop/api/route.h"
#include "store/home/address.h"

static void add_host(struct api_address *a, const char *host)
{
	for (unsigned i = 0; i < a->host_count; i++) {
		if (!strcmp(a->host[i], host))
			return;
	}
	if (a->host_count < API_HOSTS_MAX)
		snprintf(a->host[a->host_count++], sizeof *a->host, "%s", host);
}

static void add_interfaces(struct api_address *a)
{
	struct ifaddrs *all;
	char text[INET_ADDRSTRLEN];
	if (getifaddrs(&all) < 0)
		return;
	for (const struct ifaddrs *i = all; i; i = i->ifa_next) {
		if (i->ifa_addr && i->ifa_addr->sa_family == AF_INET && (i->ifa_flags & IFF_UP)
		    && !(i->ifa_flags & IFF_LOOPBACK))
			add_host(a, inet_ntop(AF_INET,
					      &((const struct sockaddr_in *)i->ifa_addr)->sin_addr,
					      text, sizeof text));
	}
	freeifaddrs(all);
}

static void add_machine_names(struct api_address *a)
{
	char name[HOST_NAME_MAX + 1] = "", local[sizeof name + sizeof ".local"];
	add_host(a, "localhost");
	add_host(a, "127.0.0.1");
	if (gethostname(name, sizeof name - 1) < 0 || !*name)
		return;
	add_host(a, name);
	snprintf(local, sizeof local, "%s.local", name);
	add_host(a, local);
}

int api_address_parse(struct api_address *a, const char *text, struct fault *f)
{
	char address[ADDRESS_MAX + 1];
	struct in_addr v4;
	if (!address_read(text, ADDRESS_HTTP, address))
		return fault_set(
			f, FAULT_USAGE,
			"invalid address \"%.60s\". Use HOST:PORT, such as 127.0.0.1:8440, "
			"or *:8440 for all interfaces",
			text);
	const char *colon = strrchr(address, ':');
	const int brackets = *address == '[';
	*a = (struct api_address){ .port = (unsigned)strtoul(colon + 1, NULL, 10) };
	snprintf(a->bind, sizeof a->bind, "%.*s", (int)(colon - address) - 2 * brackets,
		 address + brackets);
	a->is_loopback = inet_pton(AF_INET, a->bind, &v4) == 1
				 ? ntohl(v4.s_addr) >> 24 == IN_LOOPBACKNET
				 : !strcmp(a->bind, "localhost") || !strcmp(a->bind, "::1");
	if (!strcmp(a->bind, "*") || !strcmp(a->bind, "0.0.0.0") || !strcmp(a->bind, "::"))
		add_interfaces(a);
	else
		add_host(a, a->bind);
	add_machine_names(a);
	return 0;
}

static int listen_at(const struct addrinfo *at, unsigned *port)
{
	struct sockaddr_in6 bound = { 0 }; /* the port has the same offset in both families */
	socklen_t size = sizeof bound;
	const int fd = socket(at->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return -1;
	setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){ 1 }, sizeof(int));
	if (bind(fd, at->ai_addr, at->ai_addrlen) < 0 || listen(fd, SOMAXCONN) < 0
	    || getsockname(fd, (struct sockaddr *)&bound, &size) < 0) {
		const int error = errno;
		close(fd);
		errno = error;
		return -1;
	}
	*port = ntohs(bound.sin6_port);
	return fd;
}

int api_address_listen(struct api_address *a, struct fault *f)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV };
	struct addrinfo *found;
	char port[16];
	int fd = -1;
	snprintf(port, sizeof port, "%u", a->port);
	const int rc = getaddrinfo(strcmp(a->bind, "*") ? a->bind : "0.0.0.0", port, &hints,
				   &found);
	if (rc != 0)
		return fault_set(f, FAULT_UNAVAILABLE, "cannot resolve the host %s: %s", a->bind,
				 gai_strerror(rc));
	for (const struct addrinfo *at = found; at && fd < 0; at = at->ai_next)
		fd = listen_at(at, &a->port);
	if (fd < 0)
		fault_set(f, FAULT_BUSY,
			  "cannot listen on %s, port %u: %s. Use an address of this machine and a "
			  "free port above 1023",
			  a->bind, a->port, strerror(errno));
	freeaddrinfo(found);
	return fd;
}

const char *api_address_url(const struct api_address *a, bool has_tls, char out[API_URL_SIZE])
{
	const bool is_v6 = strchr(a->host[0], ':');
	snprintf(out, API_URL_SIZE, "http%s://%s%s%s:%u" API_ROOT, has_tls ? "s" : "",
		 is_v6 ? "[" : "", a->host[0], is_v6 ? "]" : "", a->port);
	return out;
}

bool api_address_has_tls(const struct api_address *a, const struct api_settings *s)
{
	return !a->is_loopback || *s->certificate;
}
