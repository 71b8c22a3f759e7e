/* Serves the requests of one connection: authenticates each, calls its handler, and logs it. */
#ifndef TRAC_API_SESSION_H
#define TRAC_API_SESSION_H

#include "cli/terminal/verb.h"
#include "cli/workshop/api/limits.h"
#include "cli/workshop/api/tls.h"

/* What all connections have in common. */
struct api_service {
	struct context context;
	struct limits *limits;
	struct tls *tls; /* NULL: plain HTTP only */
	bool allows_plain_upload;
};

/* Returns when the connection is closed. */
void session_serve(struct api_service *service, unsigned slot, int fd);

#endif
