/*
 * The reports of erasures beside a certificate: a folder of files as programs wrote them, each
 * named after its hash, which stands in the annex and in the signed event. Those that name people
 * stay at the workshop.
 */
#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/files.h"
#include "cli/workshop/certificate/proof_work.h"
#include "cli/workshop/files/report.h"

/* Whether nobody is named in it, as far as a program can tell: of a PDF none can. */
static bool is_nameless(struct buffer *file)
{
	const struct span bytes = { file->data, file->used };
	enum report_format format = report_recognise(bytes);
	return format != REPORT_PDF && format != REPORT_UNKNOWN
	       && !report_cut(format, file->data, file->used);
}

/* Logs of nwipe begin with "[2026/11/22", so '[' alone tells nothing. */
static const char *ending_of(const struct buffer *file)
{
	const char first = file->used ? (char)file->data[0] : 0;
	const bool is_list = first == '[' && file->used > 1 && !isdigit(file->data[1]);
	return first == '<' ? "xml" : first == '{' || is_list ? "json" : "txt";
}

/* Writes the report of this event, if it is here and names nobody. -1: no more can be written. */
static int write_report(struct proof_work *w, struct client *c, const Trac__Event *e,
			struct fault *f)
{
	const ProtobufCBinaryData *hash = event_cited_report(e);
	char hex[2 * HASH_SIZE + 1], path[sizeof w->reports_path + 40];
	struct buffer file, copy;
	struct fault absent;
	if (!hash || hash->len != HASH_SIZE)
		return 0;
	buffer_init(&file, ATTACHMENT_BYTES_MAX);
	buffer_init(&copy, ATTACHMENT_BYTES_MAX);
	int rc = attach_read(c, hash->data, &file, &absent);
	const bool is_here = rc == 0;
	if (rc < 0)
		rc = c->fd < 0 ? fault_take(f, absent.code, absent.text, absent.parts) : 0;
	write_bytes(&copy, file.data, file.used);
	if (is_here && is_nameless(&copy)) {
		hex_write(hex, hash->data, hash->len);
		snprintf(path, sizeof path, "%s/%.*s.%s", w->reports_path, REPORT_DIGITS, hex,
			 ending_of(&file));
		/* a program wipes several disks at once, and writes one report */
		const bool is_new = access(path, F_OK) < 0;
		rc = file_write(path, (struct span){ file.data, file.used }, 0600, FILE_REPLACE, f);
		w->reports += is_new;
	} else {
		w->reports_left++;
	}
	buffer_clear(&file);
	buffer_clear(&copy);
	return rc;
}

int proof_write_reports(struct proof_work *w, struct fault *f)
{
	const struct donation *p = &w->proof;
	struct client c;
	if (mkdir(w->reports_path, 0755) < 0 && errno != EEXIST)
		return fault_set(f, FAULT_IO, "cannot create %s: %s",
					      w->reports_path, strerror(errno));
	int rc = client_open(&c, w->home, f);
	for (unsigned i = 0; i < p->count && rc == 0; i++) {
		const struct life *l = &p->lives->life[p->device[i].life];
		const struct life_line *at = NULL;
		while (rc == 0 && (at = donor_next_erasure(l, p->device[i].cycle, at)))
			rc = write_report(w, &c, at->input->event, f);
	}
	for (unsigned i = 0; i < p->loose_count && rc == 0; i++) {
		if (p->loose[i].by)
			rc = write_report(w, &c, p->loose[i].by->input->event, f);
	}
	client_close(&c);
	return rc;
}
