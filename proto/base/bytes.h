/*
 * Reading and writing bytes with a sticky failure flag: after the first failure later calls do
 * nothing, and the caller checks once, at the end.
 */
#ifndef TRAC_BASE_BYTES_H
#define TRAC_BASE_BYTES_H

#include <stddef.h>
#include <stdint.h>

/* Programs of Windows begin a text with this mark. */
#define BYTE_ORDER_MARK "\xef\xbb\xbf"
/* Returns the size of that mark if the text begins with it, and otherwise 0. */
size_t text_mark_size(const void *text, size_t size);

/* Borrowed bytes. */
struct span {
	const uint8_t *data;
	size_t size;
};

struct reader {
	const uint8_t *data;   /* borrowed */
	size_t left;
	bool failed;
};

/* A growing buffer with a maximum size. A zeroed buffer has a maximum of 0: use buffer_init(). */
struct buffer {
	uint8_t *data;         /* owned; NULL while empty */
	size_t used;
	size_t room;
	size_t max;
	bool failed; /* over max */
};

/* In the order of their bytes; of two that begin alike, the shorter comes first. */
int span_compare(struct span a, struct span b);
static inline bool span_equal(struct span a, struct span b)
{
	return a.size == b.size && span_compare(a, b) == 0;
}

/* Removes one line from the front of s and sets line to it, without its newline. false: s has no
 * complete line. */
bool span_take_line(struct span *s, struct span *line);
/* Removes word from the front of s. false: s does not begin with it and is unchanged. */
bool span_take_word(struct span *s, const char *word);
/* Removes word from the front of s, then a clean text with the character end behind it, and copies
 * that text. false: s does not go on like this, or the text does not fit. */
bool span_take_field(struct span *s, const char *word, char end, char *to, size_t room);

void reader_init(struct reader *r, const void *data, size_t size);
uint8_t read_u8(struct reader *r);
uint16_t read_u16(struct reader *r);    /* all numbers are big-endian */
uint32_t read_u32(struct reader *r);
uint64_t read_u64(struct reader *r);
/* Returns the next size bytes, borrowed from the input, or NULL on failure. */
const uint8_t *read_bytes(struct reader *r, size_t size);
/* Reads a u32 length of at most max and returns that many bytes, borrowed; {NULL, 0} on failure. */
struct span read_span(struct reader *r, size_t max);
/* Reads a span into a string. The text and its NUL must fit into room bytes, and the text must not
 * contain a NUL. */
void read_text(struct reader *r, char *to, size_t room);
/* True if nothing failed and no input is left. */
bool reader_done(const struct reader *r);

void buffer_init(struct buffer *b, size_t max);
void buffer_clear(struct buffer *b);    /* frees the memory, keeps max */
void buffer_reset(struct buffer *b);    /* empties the buffer, keeps the memory */
struct fault;
/* Fails with FAULT_LIMIT if a write has passed the limit. `what` is marked with FAULT_WORDS(). */
int buffer_check(const struct buffer *b, const char *what, struct fault *f);
/* Appends size bytes that the caller must fill. Returns their address, or NULL on failure. */
uint8_t *buffer_grow(struct buffer *b, size_t size);
void write_u8(struct buffer *b, uint8_t v);
void write_u16(struct buffer *b, uint16_t v);
void write_u32(struct buffer *b, uint32_t v);
void write_u64(struct buffer *b, uint64_t v);
void write_bytes(struct buffer *b, const void *data, size_t size);
void write_span(struct buffer *b, struct span s);     /* u32 length, bytes */
void write_text(struct buffer *b, const char *text);  /* as a span */
void write_format(struct buffer *b, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));         /* no length, no end mark */

/* Big-endian numbers at a fixed place, for keys. */
void put_u32(uint8_t *to, uint32_t v);
void put_u64(uint8_t *to, uint64_t v);
uint32_t get_u32(const uint8_t *from);
uint64_t get_u64(const uint8_t *from);

/* Writes lower-case hexadecimal. to has room for 2 * size + 1 bytes. */
void hex_write(char *to, const void *data, size_t size);
/* Reads exactly size bytes from 2 * size digits of either case. Returns 0, or -1 when text is
 * anything else. */
int hex_read(void *to, size_t size, const char *text);
/* Writes standard base64 with padding. to has room for 4 * ((size + 2) / 3) + 1 bytes. Returns the
 * length of the text. */
size_t base64_write(char *to, const void *data, size_t size);
/* Strict: the padding must be canonical and unused bits must be zero. Returns the number of bytes
 * written, or -1 when text is not base64 or needs more than room bytes. */
long base64_read(void *to, size_t room, const char *text, size_t length);
/* The same in the alphabet for addresses, without padding. The written text has a terminator. */
void base64_url_write(struct buffer *out, struct span bytes);
long base64_url_read(void *to, size_t room, const char *text);

/* True for valid UTF-8 without control characters (below 0x20, 0x7f, U+0080 to U+009F). */
bool text_is_clean(const char *text, size_t size);
bool text_starts_with(const char *text, const char *start);
bool text_ends_with(const char *text, const char *end);

#endif
