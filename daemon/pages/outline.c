/* Parses, scales and labels outlines. */
#include "daemon/pages/outline.h"

#include <string.h>

/* The longest ring of map.tsv has 467 points. */
#define RING_POINTS_MAX 512
/* A label is placed on a grid of so many lines in each direction. */
#define GRID 24
#define ZOOM_MAX 9

struct ring {
	unsigned count;
	struct point point[RING_POINTS_MAX];
};

/* strtod() depends on the locale. */
static double parse_number(const char **at)
{
	const char *text = *at + strspn(*at, " ");
	const bool is_negative = *text == '-';
	double value = 0, unit = 1;
	for (text += is_negative; *text >= '0' && *text <= '9'; text++)
		value = value * 10 + (*text - '0');
	for (text += *text == '.'; *text >= '0' && *text <= '9'; text++)
		value += (*text - '0') * (unit /= 10);
	*at = text;
	return is_negative ? -value : value;
}

/* Parses one closed part of a path, such as an island. Returns false at the end of the path. */
static bool parse_ring(const char **path, struct ring *r)
{
	struct point at = { 0, 0 };
	r->count = 0;
	while (**path == 'M' || **path == 'l') {
		++*path;
		at.x += parse_number(path);
		at.y += parse_number(path);
		if (r->count < RING_POINTS_MAX)
			r->point[r->count++] = at;
	}
	*path += **path == 'z';
	return r->count > 0;
}

static void bound_ring(const struct ring *r, struct box *b)
{
	for (unsigned i = 0; i < r->count; i++) {
		const struct point at = r->point[i];
		b->min.x = at.x < b->min.x ? at.x : b->min.x;
		b->min.y = at.y < b->min.y ? at.y : b->min.y;
		b->max.x = at.x > b->max.x ? at.x : b->max.x;
		b->max.y = at.y > b->max.y ? at.y : b->max.y;
	}
}

void outline_bound(const char *path, struct box *box)
{
	struct ring r;
	while (parse_ring(&path, &r))
		bound_ring(&r, box);
}

struct view outline_fit(const struct box *box)
{
	const double width = box->max.x - box->min.x, height = box->max.y - box->min.y;
	double zoom = VIEW_WIDTH / width;
	zoom = zoom < VIEW_HEIGHT / height ? zoom : VIEW_HEIGHT / height;
	zoom = zoom < ZOOM_MAX ? zoom : ZOOM_MAX;
	const struct point origin = { box->min.x - (VIEW_WIDTH / zoom - width) / 2, box->min.y };
	return (struct view){ origin, zoom, height * zoom };
}

void outline_write(const char *path, struct point origin, double zoom, struct buffer *out)
{
	struct ring r;
	while (parse_ring(&path, &r)) {
		for (unsigned i = 0; i < r.count; i++)
			write_format(out, "%s%.0f %.0f", i ? " " : "M",
				     (r.point[i].x - origin.x) * zoom,
				     (r.point[i].y - origin.y) * zoom);
		write_u8(out, 'z');
	}
}

/* The square of the distance from a point to the segment from a to b. */
static double distance_to_edge(struct point at, struct point a, struct point b)
{
	const double dx = b.x - a.x, dy = b.y - a.y, length = dx * dx + dy * dy;
	double t = length > 0 ? ((at.x - a.x) * dx + (at.y - a.y) * dy) / length : 0;
	t = t < 0 ? 0 : t > 1 ? 1 : t;
	const double x = a.x + t * dx - at.x, y = a.y + t * dy - at.y;
	return x * x + y * y;
}

/* The square of the distance to the border; 0 for a point outside the ring. */
static double clearance(const struct ring *r, struct point at)
{
	double least = 1e18;
	bool is_inside = false;
	for (unsigned i = 0; i < r->count; i++) {
		const struct point a = r->point[i], b = r->point[(i + 1) % r->count];
		const double distance = distance_to_edge(at, a, b);
		least = distance < least ? distance : least;
		if ((a.y > at.y) != (b.y > at.y)
		    && at.x < a.x + (at.y - a.y) * (b.x - a.x) / (b.y - a.y))
			is_inside = !is_inside;
	}
	return is_inside ? least : 0;
}

double outline_center(const char *path, struct point *center)
{
	struct ring r;
	double best = -1;
	while (parse_ring(&path, &r)) {
		struct box b = BOX_EMPTY;
		bound_ring(&r, &b);
		for (unsigned i = 0; i < GRID * GRID; i++) {
			const unsigned column = i % GRID, row = i / GRID;
			const struct point at = {
				b.min.x + (b.max.x - b.min.x) * (column + .5) / GRID,
				b.min.y + (b.max.y - b.min.y) * (row + .5) / GRID,
			};
			const double room = clearance(&r, at);
			*center = room > best ? at : *center;
			best = room > best ? room : best;
		}
	}
	return best;
}
