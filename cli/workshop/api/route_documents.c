/*
 * POST /certificates, /delivery-notes and /labels. Each response is a file that is made in memory.
 *
 * The options are in the body, because proxies log URLs and an option may be a name.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/workshop/api/route.h"
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/labels/labels.h"

#define BODY_MAX (256 * 1024)

#define LANGUAGE_MEMBER "language", API_TEXT, .description = "fr (the default) or en."

/* Appends a document to call->out. */
typedef int document_make(struct api_call *call, const struct choice_request *devices, bool french,
			  struct fault *f);

/* Makes a document in its own language, and responds with it. */
static int respond_document(struct api_call *call, document_make *make, struct fault *f)
{
	const char *language = api_member(call, "language");
	const bool french = !language || !strcmp(language, "fr");
	const json_t *list = json_object_get(call->members, "devices");
	if (!french && strcmp(language, "en"))
		return api_reject(call, 400, "language", "language must be fr or en.");
	const char **device = calloc(json_array_size(list) + 1, sizeof *device);
	const struct choice_request devices = {
		.donor = api_member(call, "donor"),
		.year = api_member(call, "year"),
		.lot = api_member(call, "lot"),
		.device = device,
		.device_count = (unsigned)json_array_size(list),
	};
	for (unsigned i = 0; i < devices.device_count; i++)
		device[i] = json_string_value(json_array_get(list, i));
	call->status = 200;
	call->content_type = "application/pdf";
	const int rc = lang_use(french)
			       ? make(call, &devices, french, f)
			       : fault_set(f, FAULT_CONFIG,
					   "the French messages of trac are not installed");
	lang_english();
	free(device);
	return rc;
}

static bool has_devices(const struct api_call *call)
{
	return json_array_size(json_object_get(call->members, "devices")) > 0;
}

/* --- certificates --- */

static int make_certificate(struct api_call *call, const struct choice_request *devices,
			    bool french, struct fault *f)
{
	const struct certificate_request r = {
		.home = call->context->home,
		.devices = *devices,
		.french = french,
		.name = api_member(call, "name"),
		.stock = api_member(call, "stock"),
		.confirm = api_member(call, "confirm"),
		.with_annex = api_member(call, "annex"),
		.accepts_no_hub = api_member(call, "here"),
	};
	struct certificate made;
	int rc = certificate_make(&r, &made, f);
	if (rc == 0)
		rc = api_respond(call, 200, "application/pdf", made.pdf, f);
	certificate_clear(&made);
	return rc;
}

static int handle_certificate(struct api_call *call, struct fault *f)
{
	if (!api_member(call, "donor") && !api_member(call, "lot"))
		return api_reject(call, 400, "donor", "Give a donor or a lot.");
	return respond_document(call, make_certificate, f);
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
	{ "confirm", API_TEXT,
	  .description = "same_person: the gifts under this private donor's name, of several days "
			 "or places, are all from one person." },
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

static int make_delivery(struct api_call *call, const struct choice_request *devices, bool french,
			 struct fault *f)
{
	const struct delivery_request r = {
		.home = call->context->home,
		.devices = *devices,
		.french = french,
		.out = &call->out,
		.to = api_member(call, "to"),
		.warranty = api_member(call, "warranty"),
	};
	struct delivery_note note;
	return delivery_make(&r, &note, f);
}

static int handle_delivery(struct api_call *call, struct fault *f)
{
	if (has_devices(call) == (api_member(call, "lot") != NULL))
		return api_reject(call, 400, "devices", "Give either devices or a lot.");
	return respond_document(call, make_delivery, f);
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

static int make_labels(struct api_call *call, const struct choice_request *devices, bool french,
		       struct fault *f)
{
	const char *format = api_member(call, "format");
	const bool is_zpl = format && !strcmp(format, "zpl");
	const struct labels_request r = {
		.home = call->context->home,
		.device = devices->device,
		.device_count = devices->device_count,
		.adds_new = api_member(call, "count"),
		.count = api_member(call, "count"),
		.sheet = api_member(call, "sheet"),
		.from = api_member(call, "from"),
		.roll = api_member(call, "roll"),
		.dpi = api_member(call, "dpi"),
		.pdf = is_zpl ? NULL : "",
		.zpl = is_zpl ? "" : NULL,
		.out = &call->out,
	};
	struct labels made;
	(void)french;
	if (is_zpl)
		call->content_type = "text/plain";
	const int rc = labels_make(&r, &made, f);
	labels_clear(&made);
	return rc;
}

static int handle_labels(struct api_call *call, struct fault *f)
{
	const char *format = api_member(call, "format");
	if (!has_devices(call) && !api_member(call, "count"))
		return api_reject(call, 400, "devices", "Give devices, or a count of new labels.");
	if (format && strcmp(format, "pdf") && strcmp(format, "zpl"))
		return api_reject(call, 400, "format", "format must be pdf or zpl.");
	return respond_document(call, make_labels, f);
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
