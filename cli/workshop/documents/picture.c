/* Reads pictures with libpng. */
#include "cli/workshop/documents/picture.h"

#include <png.h>
#include <stdlib.h>
#include <string.h>

/* A picture of 16 million pixels takes 48 MB while it is read. */
#define PIXELS_MAX (16 * 1024 * 1024)

/* The average of the pixels that become pixel (x, y) of to. */
static void shrink_one(const struct picture *from, struct picture *to, unsigned x, unsigned y)
{
	const unsigned left = x * from->width / to->width, top = y * from->height / to->height;
	unsigned right = (x + 1) * from->width / to->width;
	unsigned bottom = (y + 1) * from->height / to->height;
	uint64_t sum[3] = { 0 }, count = 0;
	right += right == left;
	bottom += bottom == top;
	for (unsigned v = top; v < bottom; v++) {
		const uint8_t *at = from->rgb + 3 * ((size_t)v * from->width + left);
		for (unsigned u = left; u < right; u++, at += 3, count++) {
			sum[0] += at[0];
			sum[1] += at[1];
			sum[2] += at[2];
		}
	}
	for (unsigned i = 0; i < 3; i++)
		to->rgb[3 * ((size_t)y * to->width + x) + i] = (uint8_t)(sum[i] / count);
}

static void shrink(struct picture *p)
{
	struct picture to = { PICTURE_WIDTH_MAX, PICTURE_HEIGHT_MAX, NULL };
	if (p->width <= to.width && p->height <= to.height)
		return;
	/* keep the proportions: the side that is too long by more decides */
	if ((uint64_t)p->width * to.height > (uint64_t)p->height * to.width)
		to.height = p->height * to.width / p->width;
	else
		to.width = p->width * to.height / p->height;
	to.width += !to.width;
	to.height += !to.height;
	to.rgb = malloc((size_t)to.width * to.height * 3);
	for (unsigned y = 0; y < to.height; y++) {
		for (unsigned x = 0; x < to.width; x++)
			shrink_one(p, &to, x, y);
	}
	free(p->rgb);
	*p = to;
}

static int decode(png_image *image, struct picture *p, struct fault *f)
{
	const png_color white = { 255, 255, 255 };
	if ((uint64_t)image->width * image->height > PIXELS_MAX)
		return fault_set(f, FAULT_LIMIT, "the picture has %u x %u pixels, which is too "
						 "large. Reduce it: a width of %d pixels is enough",
						 image->width, image->height, PICTURE_WIDTH_MAX);
	image->format = PNG_FORMAT_RGB;
	*p = (struct picture){ image->width, image->height, malloc(PNG_IMAGE_SIZE(*image)) };
	if (!png_image_finish_read(image, &white, p->rgb, 0, NULL))
		return fault_set(f, FAULT_INPUT, "the picture is damaged: %s", image->message);
	shrink(p);
	return 0;
}

int picture_read(struct picture *p, struct span png, struct fault *f)
{
	png_image image = { .version = PNG_IMAGE_VERSION };
	*p = (struct picture){ 0 };
	if (png.size < 8 || memcmp(png.data, "\x89PNG\r\n\x1a\n", 8))
		return fault_set(f, FAULT_INPUT, "the picture is not a PNG file. Save it as PNG");
	if (!png_image_begin_read_from_memory(&image, png.data, png.size))
		return fault_set(f, FAULT_INPUT, "the picture is damaged: %s", image.message);
	int rc = decode(&image, p, f);
	png_image_free(&image);
	if (rc < 0)
		picture_clear(p);
	return rc;
}

int picture_copy(struct picture *p, unsigned width, unsigned height, struct span rgb)
{
	*p = (struct picture){ 0 };
	if (!width || !height || width > PICTURE_WIDTH_MAX || height > PICTURE_HEIGHT_MAX
	    || rgb.size != (size_t)width * height * 3)
		return -1;
	*p = (struct picture){ width, height, malloc(rgb.size) };
	if (!p->rgb)
		return -1;
	memcpy(p->rgb, rgb.data, rgb.size);
	return 0;
}

void picture_clear(struct picture *p)
{
	free(p->rgb);
	*p = (struct picture){ 0 };
}
