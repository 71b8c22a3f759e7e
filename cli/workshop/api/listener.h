/* Accepts connections, and serves each in a process of its own. A slow client, a long request or a
 * crash therefore affects no other client. */
#ifndef TRAC_API_LISTENER_H
#define TRAC_API_LISTENER_H

#include "cli/workshop/api/session.h"

/* Serves a listening socket until SIGTERM or SIGINT. Requests in progress are then completed. */
int listener_run(struct api_service *service, int fd, struct fault *f);

#endif
