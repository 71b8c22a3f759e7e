/* The routes for benches, which route.c serves after those of API_ROUTES. */
#ifndef TRAC_API_REPORTS_H
#define TRAC_API_REPORTS_H

#include "cli/api/route.h"

#define API_BENCH_ROUTES(X) X(post_report) X(put_report) X(shredos)
API_BENCH_ROUTES(API_ROUTE_DECLARE)

#endif
