/* Validates, summarises and anonymises the files that benches send. */
#include "cli/workshop/files/upload.h"

#include <stdio.h>
#include <string.h>

/* Writers may add a few bytes after the last marker of a PDF. */
#define PDF_TAIL 64

/* A bench may report what it saw, but must not dictate events. */
static bool is_list_of_events(enum report_format format)
{
	return format == REPORT_CSV || format == REPORT_JSON_LINES || format == REPORT_LIST;
}

static bool is_accepted(enum report_format format)
{
	return format != REPORT_UNKNOWN && format != REPORT_EMPTY && format != REPORT_PHOTO
	       && format != REPORT_OTHER_TEXT && !is_list_of_events(format);
}

unsigned upload_count_failures(const struct report *r)
{
	unsigned count = 0;
	for (unsigned i = 0; i < r->wipe_count; i++)
		count += r->wipe[i].result != TRAC__OUTCOME__SUCCESS && !r->wipe[i].by_hand;
	return count;
}

static void summarise(struct upload *u, const struct report *r)
{
	const char *const identifier[] = { r->device.serial, r->device.imei,
					   r->disk_count ? r->disk[0].serial : "" };
	for (size_t i = 0; i < sizeof identifier / sizeof *identifier && !*u->device; i++)
		snprintf(u->device, sizeof u->device, "%s", identifier[i]);
	for (unsigned i = 0; i < r->wipe_count; i++) {
		u->wipes += r->wipe[i].is_erasure;
		u->is_truncated |= r->wipe[i].cut;
	}
	u->failures += upload_count_failures(r);
}

static int parse_part(void *ctx, struct span part, unsigned line)
{
	struct upload *u = ctx;
	const enum report_format format = report_recognise(part);
	const uintptr_t offset = (uintptr_t)part.data - (uintptr_t)u->body.data;
	struct fault ignored; /* trac review explains it once the report is recorded */
	struct report r;
	(void)line;
	if (is_list_of_events(format)) {
		u->format = format;
		return -1;
	}
	/* The row of a table is a copy, and has no personal data that report_cut() knows. */
	if (offset < u->body.used)
		report_cut(format, u->body.data + offset, part.size);
	if (report_read(format, part, &r, &ignored) == 0)
		summarise(u, &r);
	else
		u->is_truncated = true;
	report_clear(&r);
	u->parts++;
	return 0;
}

static int reject(enum report_format format, struct span bytes, struct fault *f)
{
	struct report r;
	if (format != REPORT_EMPTY && format != REPORT_OTHER_TEXT)
		return fault_set(
			f, FAULT_INPUT,
			"this file is not the report of a known tool. Send a wipe log, an "
			"inventory or a PDF certificate; trac help import lists the tools");
	report_read(format, bytes, &r, f); /* explains what to send instead */
	report_clear(&r);
	return -1;
}

int upload_parse(struct span bytes, struct upload *out, struct fault *f)
{
	*out = (struct upload){ .format = bytes.size ? report_recognise(bytes) : REPORT_EMPTY };
	buffer_init(&out->body, 2 * UPLOAD_BYTES_MAX); /* UTF-8 may be longer than UTF-16 */
	if (bytes.size > UPLOAD_BYTES_MAX)
		return fault_set(f, FAULT_INPUT, "a report may have at most %d bytes",
				 UPLOAD_BYTES_MAX);
	if (!is_accepted(out->format))
		return reject(out->format, bytes, f);
	const bool is_pdf = out->format == REPORT_PDF;
	struct plain p = is_pdf ? (struct plain){ .text = bytes } : plain_open(bytes);
	write_bytes(&out->body, p.text.data, p.text.size);
	plain_close(&p);
	const struct span body = { out->body.data, out->body.used };
	if (buffer_check(&out->body, FAULT_WORDS("the file"), f) < 0)
		return -1;
	if (is_pdf) {
		const size_t tail = body.size < PDF_TAIL ? body.size : PDF_TAIL;
		out->is_truncated = !memmem(body.data + body.size - tail, tail, "%%EOF", 5);
		out->parts = 1;
		return 0;
	}
	if (report_each(out->format, body, parse_part, out) < 0)
		return reject(out->format, bytes, f);
	report_cut(out->format, out->body.data, out->body.used); /* the text around the parts */
	return 0;
}
