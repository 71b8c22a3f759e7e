/* The sentences and rows of trac stock, which pages and routes also use. */
#ifndef TRAC_RENDER_STOCK_ROWS_H
#define TRAC_RENDER_STOCK_ROWS_H

#include "cli/core/inventory/inventory.h"
#include "cli/terminal/rows.h"
#include "proto/base/bytes.h"
#include "proto/device/device.h"
#include "proto/history/history.h"

/* Appends "12 devices are here, 2 of them with data that must be erased". */
void stock_words(const struct stock *s, bool french, struct buffer *out);
/* Appends "12 departures; 3 sales for 180.00 EUR". */
void stock_write_totals(const struct stock *s, bool french, struct buffer *out);
/* Returns those totals as members of a JSON object. */
json_t *stock_totals_json(const struct stock *s);
/* At a hub, the workshops with their ready devices and open requests. Elsewhere, no row or NULL. */
void stock_say_workshops(struct rows *r, const struct stock *s);
json_t *stock_workshops_json(struct context *c, const struct stock *s);
/* The devices that are listed. */
void stock_say(struct rows *r, const struct stock *s);
void stock_write_incomplete(struct incomplete_count n, bool french, struct buffer *out);

#endif
