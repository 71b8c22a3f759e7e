/* The check of the LMDB library with which a program runs. It opens no database. */
#ifndef TRAC_DB_LIBRARY_H
#define TRAC_DB_LIBRARY_H

#include "proto/base/fault.h"

/* FAULT_CONFIG: the library has a file format that tracd does not know. */
int store_check_library(struct fault *f);

#endif
