/* Draws the workshop's name, number and contact at the top of a receipt or a delivery note. */
#include <stdio.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/documents/pdf.h"
#include "proto/bundle/bundle_said.h"
#include "proto/members/standalone.h"

#define TOP_Y 42
#define GAP 10

const char *certificate_format_number(const char *id, char out[TEXT_MAX + 1])
{
	if (strlen(id) == SIRET_SIZE)
		snprintf(out, TEXT_MAX + 1, "SIRET %.3s %.3s %.3s %s", id, id + 3, id + 6, id + 9);
	else
		snprintf(out, TEXT_MAX + 1, "%s%s", !*id ? "" : *id == 'W' ? "RNA " : "SIREN ", id);
	return out;
}

void certificate_put_letterhead(struct pdf *pdf, const struct opened_bundle *b, const char *member,
				const char *title)
{
	const struct member *m = registry_by_name(b->registry, member);
	const char *network = registry_network(b->registry);
	char number[TEXT_MAX + 1], membership[2 * TEXT_MAX], contact[NOTICE_MAX + 1];
	char line[sizeof number + sizeof membership + sizeof contact + 2 * sizeof " · "];
	bundle_contact(b, member, contact);
	certificate_format_number(m ? m->structure : "", number);
	snprintf(membership, sizeof membership, _("member of the network %s"), network);
	snprintf(line, sizeof line, "%s%s%s%s%s", number, *number ? " · " : "",
		 is_standalone(network) ? _("workshop without a network") : membership,
		 *contact ? " · " : "", contact);
	pdf_move(pdf, TOP_Y);
	const float x = PDF_MARGIN + certificate_put_emblem(pdf) + GAP;
	const float width = PDF_MARGIN + PDF_WIDTH - x;
	pdf_write(pdf, &(struct pdf_style){ .size = 11, .is_bold = true }, x, width,
		  m && *m->title ? m->title : member);
	pdf_write(pdf, &(struct pdf_style){ .size = 9, .grey = PDF_GREY }, x, width, line);
	pdf_move(pdf, pdf_y(pdf) + 17);
	pdf_write(pdf, &(struct pdf_style){ .size = 25, .is_bold = true, .role = "H1" }, PDF_MARGIN,
		  PDF_WIDTH, title);
	pdf_move(pdf, pdf_y(pdf) + 16);
}
