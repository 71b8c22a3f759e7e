/* sd_notify without libsystemd: one datagram to $NOTIFY_SOCKET. */
#ifndef TRAC_COMMON_NOTIFY_H
#define TRAC_COMMON_NOTIFY_H

/* state: "READY=1", "STOPPING=1", "WATCHDOG=1" ... Does nothing without $NOTIFY_SOCKET. */
void notify_systemd(const char *state);

#endif
