/*
 * The numbers that this node's events had while they waited in a quarantine (doc/spec/store.md).
 *
 * A waiting event is numbered as if it followed the stored log. When peers return lost entries, the
 * event gets a higher number, and a reference that was printed for it names another event.
 */
#ifndef TRAC_HOME_HELD_NUMBERS_H
#define TRAC_HOME_HELD_NUMBERS_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"

/* Adds one record to a list for held_numbers_save(). */
void held_numbers_add(struct buffer *list, unsigned epoch, uint64_t index,
		      const uint8_t id[EVENT_ID_SIZE]);
/* Appends the list to the file, durably. */
int held_numbers_save(const char *home, const struct buffer *list, struct fault *f);

/* Calls `visit` for each recorded number from `first` to `last`, until it fails. Without the file,
 * no number is recorded. */
typedef int held_number_visit(void *ctx, uint64_t index, const uint8_t id[EVENT_ID_SIZE],
			      struct fault *f);
int held_numbers_each(const char *home, unsigned epoch, uint64_t first, uint64_t last,
		      held_number_visit *visit, void *ctx, struct fault *f);

#endif
