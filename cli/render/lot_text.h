/* What was announced in a lot beside what arrived, as the terminal and the pages say it. */
#ifndef TRAC_RENDER_LOT_TEXT_H
#define TRAC_RENDER_LOT_TEXT_H

#include "cli/core/inventory/inventory.h"
#include "cli/core/provenance/provenance.h"
#include "cli/render/brief.h"
#include "proto/donation/donation.h"

/* Says what is to be looked for or asked about. false: the rows say no more. */
bool lot_say_needs(const struct brief *b, const struct lot_report *r);
/* Appends "Lot MAIRIE-7: 12 announced, 11 arrived." A donor is called by name, if a list gave
 * it. */
void lot_say_sum(const struct brief *b, const struct lot_report *r, struct buffer *out);
/* "missing", "misread: arrived under another serial" */
const char *lot_row_text(const struct lot_row *row);

#endif
