/* The logs of the database, as a storage for the rules of proto/fork/log_copy.h. */
#ifndef TRAC_LOG_COPY_H
#define TRAC_LOG_COPY_H

#include "proto/fork/log_copy.h"
#include "store/db/db.h"

extern const struct log_storage lmdb_log_storage;

/* A pointer to a struct log_copy, which is valid until the end of the enclosing block. */
#define STORED_LOG(t, log) (&(const struct log_copy){ &lmdb_log_storage, (t), (log) })

#endif
