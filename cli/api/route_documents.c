/*
 * POST /certificates, /delivery-notes and /labels: the files of trac proof, trac delivery and trac
 * label. The command writes into a temporary directory, and tracd signs what must be signed.
 *
 * The options are in the body, because proxies log URLs and an option may be a name.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/api/command.h"
#include "cli/api/route.h"
#include "cli/core/output/files.h"
#include "cli/core/output/lang.h"
#include "store/files/folder.h"

#define BODY_MAX (256 * 1024)

#define LANGUAGE_MEMBER "language", API_TEXT, .description = "fr (the default) or en."

struct document {
	const struct verb *verb;
	const char *path_option; /* the option that specifies where the command writes */
	const char *path_key;    /* the key of its output that has the path of the file */
	const char *content_type;
};

/* --- the arguments --- */

static bool has_option(const struct verb *v, const char *name)
{
	const struct option_row *row = v->option;
	while (row->name && strcmp(row->name, name))
		row++;
	return row->name;
}

/* A member becomes the option of the same name, and the items of a list become the operands. The
 * arguments borrow from call->members. Free a->operand also after a failure. */
static int read_arguments(struct api_call *call, const struct verb *v, struct arguments *a,
			  struct fault *f)
{
	const json_t *devices = json_object_get(call->members, "devices");
	a->operand = calloc(json_array_size(devices) + 1, sizeof *a->operand);
	if (!a->operand)
		return fault_set(f, FAULT_IO, "out of memory");
	for (size_t i = 0; i < json_array_size(devices); i++)
		a->operand[a->count++] = (char *)json_string_value(json_array_get(devices, i));
	for (const struct api_parameter *p = call->route->member; p->name; p++) {
		const char *value = api_member(call, p->name);
		if (value && has_option(v, p->name))
			api_add_option(a, p->name, value);
	}
	/* trac label makes new labels only with this operand. */
	if (given(a, "count"))
		a->operand[a->count++] = "new";
	return 0;
}

/* --- the file --- */

static int remove_file(void *folder, const char *name)
{
	unlinkat(*(const int *)folder, name, 0);
	return 0;
}

static void remove_directory(const char *path)
{
	int folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (folder >= 0) {
		folder_each(folder, remove_file, &folder);
		close(folder);
	}
	rmdir(path);
}

/* Runs the command in the language of the document, and responds with the file. */
static int respond_file(struct api_call *call, const struct document *d, const struct arguments *a,
			struct fault *f)
{
	const char *language = api_member(call, "language");
	struct context c = *call->context;
	if (language && strcmp(language, "fr") && strcmp(language, "en"))
		return api_reject(call, 400, "language", "language must be fr or en.");
	c.french = !language || !strcmp(language, "fr");
	if (!lang_use(c.french))
		return fault_set(f, FAULT_CONFIG, "the French messages of trac are not installed");
	json_t *output = api_run_command(&c, d->verb, a, f);
	lang_english();
	const char *path = json_string_value(json_object_get(output, d->path_key));
	const int rc = output ? file_read(path, &call->out, f) : -1;
	json_decref(output);
	call->status = 200;
	call->content_type = d->content_type;
	return rc;
}

static int respond_document(struct api_call *call, const struct document *d, struct fault *f)
{
	const char *temporary = getenv("TMPDIR");
	char directory[PATH_MAX], file[PATH_MAX + 16];
	struct arguments a = { 0 };
	snprintf(directory, sizeof directory, "%s/trac-api-XXXXXX",
		 temporary && *temporary ? temporary : "/tmp");
	if (!mkdtemp(directory))
		return fault_set(f, FAULT_IO, "cannot create %s: %s", directory, strerror(errno));
	snprintf(file, sizeof file, "%s/document", directory);
	api_add_option(&a, d->path_option, d->verb == &verb_certificate ? directory : file);
	const int rc = read_arguments(call, d->verb, &a, f) < 0 ? -1 : respond_file(call, d, &a, f);
	free(a.operand);
	remove_directory(directory);
	return rc;
}

static bool has_devices(const struct api_call *call)
{
	return json_array_size(json_object_get(call->members, "devices")) > 0;
}

/* --- certificates --- */

static int handle_certificate(struct api_call *call, struct fault *f)
{
	static const struct document d = { &verb_certificate, "output", "document",
					   "application/pdf" };
	if (!api_member(call, "donor") && !api_member(call, "lot"))
		return api_reject(call, 400, "donor", "Give a donor or a lot.");
	return respond_document(call, &d, f);
}

static const struct api_parameter certificate_member[] = {
	{ "donor", API_TEXT, .description = "The donor's SIRET, SIREN, RNA or name." },
	{ "year", API_NUMBER, 2000, 2999, 0, "The year to certify. Default: this year." },
	{ "lot", API_TEXT,
	  .description = "The devices of this lot, instead of a year. Also give the donor if "
			 "several lots have this name." },
	{ "name", API_TEXT, .description = "The donor's name, as it is to be printed." },
	{ "stock", API_NUMBER, 1, 100000000, 0,
	  "The retired devices that a public donor had on 1 January, for the reuse rate." },
	{ "annex", API_BOOLEAN, .description = "true: add the wipes of each device." },
	{ "here", API_BOOLEAN,
	  .description = "true: if no hub answers, do not answer 503, but warn in the certificate "
			 "that events may be missing." },
	{ LANGUAGE_MEMBER },
	{ 0 },
};

const struct api_route api_route_certificate = {
	.method = "POST",
	.path = "/certificates",
	.scope = TOKEN_DOCUMENTS,
	.body_max = BODY_MAX,
	.member = certificate_member,
	.handle = handle_certificate,
};

/* --- delivery notes --- */

static int handle_delivery(struct api_call *call, struct fault *f)
{
	static const struct document d = { &verb_delivery, "pdf", "pdf", "application/pdf" };
	if (has_devices(call) == (api_member(call, "lot") != NULL))
		return api_reject(call, 400, "devices", "Give either devices or a lot.");
	return respond_document(call, &d, f);
}

static const struct api_parameter delivery_member[] = {
	{ "devices", API_LIST, .description = "Serial numbers, labels or other identifiers." },
	{ "lot", API_TEXT, .description = "The devices of this lot, instead of a list." },
	{ "to", API_TEXT, .description = "The recipient's name. Default: a line to fill in." },
	{ "warranty", API_NUMBER, 1, 120, 0, "Months, for devices without a recorded warranty." },
	{ LANGUAGE_MEMBER },
	{ 0 },
};

const struct api_route api_route_delivery = {
	.method = "POST",
	.path = "/delivery-notes",
	.scope = TOKEN_DOCUMENTS,
	.body_max = BODY_MAX,
	.member = delivery_member,
	.handle = handle_delivery,
};

/* --- labels --- */

static int handle_labels(struct api_call *call, struct fault *f)
{
	static const struct document pdf = { &verb_label, "pdf", "pdf", "application/pdf" };
	static const struct document zpl = { &verb_label, "zpl", "zpl", "text/plain" };
	const char *format = api_member(call, "format");
	if (!has_devices(call) && !api_member(call, "count"))
		return api_reject(call, 400, "devices", "Give devices, or a count of new labels.");
	if (format && strcmp(format, "pdf") && strcmp(format, "zpl"))
		return api_reject(call, 400, "format", "format must be pdf or zpl.");
	return respond_document(call, format && !strcmp(format, "zpl") ? &zpl : &pdf, f);
}

static const struct api_parameter label_member[] = {
	{ "devices", API_LIST, .description = "Serial numbers, labels or other identifiers." },
	{ "count", API_NUMBER, 1, 5000, 0, "The number of new labels, which name no device yet." },
	{ "sheet", API_NUMBER, 24, 65, 0,
	  "24 or 65 labels on an A4 sheet. Default: one label on each page." },
	{ "from", API_NUMBER, 1, 65, 0, "The first unused position on the sheet." },
	{ "roll", API_TEXT, .description = "The size for a label printer in mm, such as 62x29." },
	{ "dpi", API_NUMBER, 203, 300, 0, "With roll: 203 or 300." },
	{ "format", API_TEXT, .description = "pdf (the default), or with roll also zpl." },
	{ 0 },
};

const struct api_route api_route_labels = {
	.method = "POST",
	.path = "/labels",
	.scope = TOKEN_DOCUMENTS,
	.body_max = BODY_MAX,
	.member = label_member,
	.handle = handle_labels,
};
