/* The table of photos. They are in no event, so no other node or API client sees them. */
#ifndef TRAC_PRIVATE_PHOTOS_H
#define TRAC_PRIVATE_PHOTOS_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

/* Every backup copies all photos, and delays writers while it does. */
#define PHOTOS_BYTES_MAX (500 * 1000 * 1000)
#define PHOTO_BYTES_MAX (400 * 1000)
#define PHOTO_SIDE_MAX 1280
#define PHOTOS_PER_DEVICE 12

struct photo {
	int64_t id;
	int64_t time_ms;
};

/* Adds a photo to the device with that normalised identifier, unless it has the same one.
 * FAULT_LIMIT: the photo is too large, or all photos together would be. */
int photos_add(struct private_db *db, const char *device, int64_t now_ms, struct span jpeg,
	       struct fault *f);
/* Lists at most `room` photos of one identifier, the oldest first. Returns their number, or -1. */
int photos_list(struct private_db *db, const char *device, struct photo *out, unsigned room,
		struct fault *f);
/* Finds a photo, and appends its file to `jpeg` unless that is NULL. FAULT_ABSENT. */
int photos_read(struct private_db *db, int64_t id, struct photo *out, struct buffer *jpeg,
		struct fault *f);

int photos_move(struct private_db *db, const char *from, const char *to, struct fault *f);
int photos_remove(struct private_db *db, int64_t id, struct fault *f);
int photos_remove_before(struct private_db *db, int64_t time_ms, struct fault *f);

struct photos_usage {
	uint64_t count, bytes;
};
/* Counts the photos that were added before that time. */
int photos_count(struct private_db *db, int64_t before_ms, struct photos_usage *out,
		 struct fault *f);

#endif
