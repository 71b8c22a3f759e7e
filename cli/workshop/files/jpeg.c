/* Copies the segments of a JPEG file (ITU-T T.81, annex B) that describe its pixels. */
#include "cli/workshop/files/jpeg.h"

enum marker {
	BASELINE_FRAME = 0xc0,
	PROGRESSIVE_FRAME = 0xc2,
	HUFFMAN_TABLE = 0xc4,
	FIRST_RESTART = 0xd0,
	LAST_RESTART = 0xd7,
	IMAGE_START = 0xd8,
	IMAGE_END = 0xd9,
	SCAN = 0xda,
	QUANTISATION_TABLE = 0xdb,
	RESTART_INTERVAL = 0xdd,
};

static size_t read_16(const uint8_t *at)
{
	return (size_t)at[0] << 8 | at[1];
}

static bool is_frame(unsigned marker)
{
	return marker >= BASELINE_FRAME && marker <= PROGRESSIVE_FRAME;
}

static bool is_needed(unsigned marker)
{
	return is_frame(marker) || marker == HUFFMAN_TABLE || marker == QUANTISATION_TABLE
	       || marker == RESTART_INTERVAL || marker == SCAN;
}

/* In the data of a scan, 0xff is followed by 0 or by a restart marker. */
static size_t scan_end(struct span jpeg, size_t at)
{
	for (; at + 1 < jpeg.size; at++) {
		const unsigned next = jpeg.data[at + 1];
		if (jpeg.data[at] == 0xff && next && (next < FIRST_RESTART || next > LAST_RESTART))
			return at;
	}
	return jpeg.size;
}

static bool has_size(const uint8_t *frame, size_t size, unsigned side_max)
{
	const size_t height = size >= 9 ? read_16(frame + 5) : 0;
	const size_t width = size >= 9 ? read_16(frame + 7) : 0;
	return height && width && height <= side_max && width <= side_max;
}

int jpeg_strip(struct span jpeg, unsigned side_max, struct buffer *out, struct fault *f)
{
	bool has_frame = false, has_scan = false;
	size_t at = jpeg.size >= 2 && read_16(jpeg.data) == (0xff00 | IMAGE_START) ? 2 : jpeg.size;
	write_bytes(out, jpeg.data, at == 2 ? 2 : 0);
	while (at + 2 <= jpeg.size && jpeg.data[at] == 0xff) {
		const uint8_t *segment = jpeg.data + at;
		const unsigned marker = segment[1];
		if (marker == IMAGE_END && has_scan) {
			write_bytes(out, segment, 2);
			return buffer_check(out, FAULT_WORDS("the file"), f);
		}
		const size_t size = at + 4 <= jpeg.size ? 2 + read_16(segment + 2) : 0;
		if (size < 4 || size > jpeg.size - at || (marker == SCAN && !has_frame)
		    || (is_frame(marker) && !has_size(segment, size, side_max)))
			break;
		has_frame |= is_frame(marker);
		has_scan |= marker == SCAN;
		const size_t end = marker == SCAN ? scan_end(jpeg, at + size) : at + size;
		if (is_needed(marker))
			write_bytes(out, segment, end - at);
		at = end;
	}
	return fault_set(
		f, FAULT_INPUT,
		"the photo must be a complete JPEG file with at most %u pixels on each side. To "
		"convert the photo automatically, add it on the device's page in the web "
		"application",
		side_max);
}
