/* Quotes the cells of a CSV file. */
#include "proto/base/csv_write.h"

#include <string.h>

void csv_write(struct buffer *out, const char *text)
{
	write_u8(out, '"');
	if (*text && strchr("=+-@\t\r", *text))
		write_u8(out, '\'');
	for (; *text; text++) {
		if (*text == '"')
			write_u8(out, '"');
		write_u8(out, (uint8_t)*text);
	}
	write_u8(out, '"');
}
