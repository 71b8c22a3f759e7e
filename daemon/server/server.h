/*
 * The server: everything through which programs reach tracd.
 *
 * It owns the control socket of trac, the connection to tracd-http, the answers to other nodes'
 * questions, and the health checks. It passes each request to the subsystem that answers it.
 *
 * Invariants:
 * - A client gets its answers in the order of its requests.
 * - Another member may make only the requests that the table in requests.c allows.
 * - Another member gets at most 5 % of a hub's time, and its questions are never logged.
 * - trac status, trac doctor, the application and the metrics all use the same alerts.
 *
 * To add a request, define its message in proto/wire/control.proto, write its handler in the
 * subsystem that has the data, and add a row to the table in requests.c.
 *
 * Threads: only the event loop may call these functions.
 */
#ifndef TRAC_SERVER_SERVER_H
#define TRAC_SERVER_SERVER_H

#include "daemon/admission/admission.h"
#include "daemon/attachments/attachments.h"
#include "daemon/indicators/indicators.h"
#include "daemon/keys/keys.h"
#include "daemon/ledger/ledger.h"
#include "daemon/partners/partners.h"
#include "daemon/privacy/privacy.h"
#include "daemon/privatedb/privatedb.h"
#include "daemon/query/query.h"
#include "daemon/record/record.h"
#include "daemon/replication/replication.h"
#include "daemon/runtime/runtime.h"
#include "daemon/usb/usb.h"

struct server;

struct server_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
	struct record *record;
	struct usb *usb;
	struct admission *admission;
	struct attachments *attachments;
	struct queries *queries;
	struct indicators *indicators;
	struct privacy *privacy;
	struct partners *partners;
};

struct server *server_create(const struct server_dependencies *d);
void server_destroy(struct server *self);
/* Sets the function that applies new settings to the whole node, for trac reload. */
typedef int server_reloader(void *ctx, char late[SETTINGS_NAMES_MAX], struct fault *f);
void server_set_reloader(struct server *self, server_reloader *reload, void *ctx);

/* Binds tracd.sock. It fails with FAULT_BUSY if another tracd answers there. */
int server_listen(struct server *self, struct fault *f);
/* Starts tracd-http if the settings enable it. */
int server_spawn_http(struct server *self, struct fault *f);
/* Passes new settings to tracd-http. */
void server_reload(struct server *self);
/* Raises or clears the alerts about membership, connections, backups and damage. */
void server_check_health(struct server *self);

#endif
