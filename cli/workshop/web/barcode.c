/*
 * Calls libzbar, which is loaded at run time. Linking it would load X11, D-Bus and Video4Linux
 * into every command, and its development package cannot be installed for a cross build.
 */
#include "cli/workshop/web/barcode.h"

#include <dlfcn.h>
#include <string.h>

/* The parts of the interface of libzbar.so.0 that are used. */
enum { ZBAR_ALL = 0, ZBAR_EAN13 = 13, ZBAR_CODE39 = 39, ZBAR_QR = 64, ZBAR_CODE128 = 128 };
enum { ZBAR_ENABLE = 0, ZBAR_TEST_INVERTED = 0x81 };
enum { ZBAR_GREY = 'Y' | '8' << 8 | '0' << 16 | '0' << 24 };
static struct {
	void *(*image_scanner_create)(void);
	void (*image_scanner_destroy)(void *scanner);
	int (*image_scanner_set_config)(void *scanner, int type, int setting, int value);
	void *(*image_create)(void);
	void (*image_destroy)(void *image);
	void (*image_set_format)(void *image, unsigned long format);
	void (*image_set_size)(void *image, unsigned width, unsigned height);
	void (*image_set_data)(void *image, const void *data, unsigned long size, void *cleanup);
	int (*scan_image)(void *scanner, void *image);
	const void *(*image_first_symbol)(const void *image);
	const void *(*symbol_next)(const void *symbol);
	int (*symbol_get_type)(const void *symbol);
	const char *(*symbol_get_data)(const void *symbol);
	unsigned (*symbol_get_data_length)(const void *symbol);
	unsigned (*symbol_get_loc_size)(const void *symbol);
	int (*symbol_get_loc_x)(const void *symbol, unsigned index);
	int (*symbol_get_loc_y)(const void *symbol, unsigned index);
} zbar;

#define LOAD(name) (*(void **)&zbar.name = dlsym(library, "zbar_" #name))

/* Other 1D codes are not used on computers, and a part of one is easily misread as a whole. */
static const struct {
	int type;
	const char *name;
} formats[] = {
	{ ZBAR_QR, "qr_code" },
	{ ZBAR_CODE128, "code_128" },
	{ ZBAR_CODE39, "code_39" },
	{ ZBAR_EAN13, "ean_13" },
};
#define FORMATS (sizeof formats / sizeof *formats)

static bool load_zbar(void)
{
	void *library = dlopen("libzbar.so.0", RTLD_LAZY);
	return library && LOAD(image_scanner_create) && LOAD(image_scanner_destroy)
	       && LOAD(image_scanner_set_config) && LOAD(image_create) && LOAD(image_destroy)
	       && LOAD(image_set_format) && LOAD(image_set_size) && LOAD(image_set_data)
	       && LOAD(scan_image) && LOAD(image_first_symbol) && LOAD(symbol_next)
	       && LOAD(symbol_get_type) && LOAD(symbol_get_data) && LOAD(symbol_get_data_length)
	       && LOAD(symbol_get_loc_size) && LOAD(symbol_get_loc_x) && LOAD(symbol_get_loc_y);
}

/* Returns NULL if the content is not text. */
static json_t *symbol_json(const void *symbol)
{
	const char *format = "unknown";
	const unsigned points = zbar.symbol_get_loc_size(symbol);
	json_t *corners = json_array();
	for (size_t i = 0; i < FORMATS; i++) {
		if (formats[i].type == zbar.symbol_get_type(symbol))
			format = formats[i].name;
	}
	/* A 1D code has a point for each line that crosses it. */
	for (unsigned i = 0; i < points; i += points / 8 + 1)
		json_array_append_new(corners,
				      json_pack("{s:i, s:i}", "x", zbar.symbol_get_loc_x(symbol, i),
						"y", zbar.symbol_get_loc_y(symbol, i)));
	return json_pack("{s:o, s:s, s:s%}", "cornerPoints", corners, "format", format, "rawValue",
			 zbar.symbol_get_data(symbol), (size_t)zbar.symbol_get_data_length(symbol));
}

json_t *barcodes_find(struct span grey, unsigned long width, unsigned long height, struct fault *f)
{
	if (!width || !height || width > BARCODE_SIDE_MAX || height > BARCODE_SIDE_MAX
	    || grey.size != width * height) {
		fault_set(f, FAULT_INPUT,
			  "the camera frame has the wrong size: it must have one byte for each "
			  "pixel, and at most %d pixels on each side",
			  BARCODE_SIDE_MAX);
		return NULL;
	}
	if (!load_zbar()) {
		fault_set(f, FAULT_ABSENT,
			  "this browser cannot read bar codes by itself. The workshop's computer "
			  "can read them after this command: "
			  "sudo apt install --no-install-recommends libzbar0");
		return NULL;
	}
	void *scanner = zbar.image_scanner_create(), *image = zbar.image_create();
	json_t *found = json_array();
	zbar.image_scanner_set_config(scanner, ZBAR_ALL, ZBAR_ENABLE, 0);
	for (size_t i = 0; i < FORMATS; i++)
		zbar.image_scanner_set_config(scanner, formats[i].type, ZBAR_ENABLE, 1);
	zbar.image_scanner_set_config(scanner, ZBAR_ALL, ZBAR_TEST_INVERTED, 1);
	zbar.image_set_format(image, ZBAR_GREY);
	zbar.image_set_size(image, (unsigned)width, (unsigned)height);
	zbar.image_set_data(image, grey.data, grey.size, NULL);
	zbar.scan_image(scanner, image);
	for (const void *s = zbar.image_first_symbol(image); s; s = zbar.symbol_next(s))
		json_array_append_new(found, symbol_json(s));
	zbar.image_destroy(image);
	zbar.image_scanner_destroy(scanner);
	return found;
}
