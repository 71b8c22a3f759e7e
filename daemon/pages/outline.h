/* The geometry of the outlines in map.tsv, which are SVG paths of the commands M, l and z. */
#ifndef TRAC_PAGES_OUTLINE_H
#define TRAC_PAGES_OUTLINE_H

#include "proto/base/bytes.h"

struct point {
	double x, y;
};

struct box {
	struct point min, max;
};
#define BOX_EMPTY ((struct box){ { 1e9, 1e9 }, { -1e9, -1e9 } })

/* A region is enlarged to fit this size, in which one unit is about one pixel. */
#define VIEW_WIDTH 632
#define VIEW_HEIGHT 490

struct view {
	struct point origin;
	double zoom, height;
};

/* Enlarges the box until it contains the outline. */
void outline_bound(const char *path, struct box *box);
/* Returns the view that shows the box as large as possible, centred horizontally. */
struct view outline_fit(const struct box *box);
/* Writes the outline as an SVG path, with the origin moved and then enlarged by zoom. */
void outline_write(const char *path, struct point origin, double zoom, struct buffer *out);
/* Finds the best place for a label: the inner point that is farthest from the border. Returns the
 * square of that distance. */
double outline_center(const char *path, struct point *center);

#endif
