/*
 * Prepares lock.mdb. Each LMDB reader writes to this file through a map. If that needs new disk
 * blocks, as on btrfs, a full disk ends the process with SIGBUS. The file therefore gets blocks
 * that it keeps. Older kernels allocate new ones nevertheless; then the problem is reported before
 * LMDB starts, or later by store_guard() if the disk fills up.
 */
#ifndef TRAC_DB_LOCKS_H
#define TRAC_DB_LOCKS_H

#include "proto/base/fault.h"

/*
 * Prepares lock.mdb for this number of readers if nobody uses it, and tests whether it can be
 * written. *held is a descriptor that keeps the file locked until LMDB locks it; -1: none. Close it
 * only after LMDB has closed the store, because closing it releases all locks of this process on
 * the file. FAULT_FULL: there is no room for the file.
 */
int locks_prepare(int folder, unsigned readers, int *held, struct fault *f);

#endif
