/* One device of a proof in one line. */
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/workshop/certificate/proof.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/keys.h"
#include "proto/redaction/serial_code.h"

const char *proof_text(struct buffer *b)
{
	b->failed = false;
	if (b->used == b->max)
		b->used--;
	write_u8(b, 0);
	return b->failed ? "" : (const char *)b->data;
}

/* Moves the text to a cell and empties b. */
static void line_take(struct buffer *b, char cell[CELL_ROOM])
{
	snprintf(cell, CELL_ROOM, "%s", proof_text(b));
	buffer_reset(b);
}

static const char *word(const ProtobufCEnumDescriptor *e, int value, bool french)
{
	const char *w = word_label(e, value, french);
	return w ? w : _("not stated");
}

/* --- names --- */

const char *proof_ident_at(const struct life *l, Trac__IdentifierKind kind, unsigned number)
{
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (l->ident[i].kind == kind && !l->ident[i].junk && !number--)
			return donor_spell_ident(l, &l->ident[i]);
	}
	return NULL;
}

const char *proof_ident(const struct life *l, Trac__IdentifierKind kind)
{
	return proof_ident_at(l, kind, 0);
}

static const char *name_said(const struct life *l, const struct ident *serial)
{
	const int best = life_ident(l);
	struct alias code;
	if (serial && alias_read(serial->value, &code))
		serial = NULL;         /* The device may also have a readable serial number. */
	if (!serial && best >= 0)
		serial = &l->ident[best];
	return serial ? donor_spell_ident(l, serial) : _("no number");
}

const char *proof_name(const struct donation *p, const struct donor_device *d)
{
	return name_said(&p->lives->life[d->life], d->serial);
}

const char *proof_listed(const struct donation *p, const struct donor_device *d)
{
	return d->listed_life ? name_said(d->listed_life, d->listed_serial) : proof_name(p, d);
}

unsigned proof_numbers(const struct donor_device *d, const struct life *l,
		       const char *number[NUMBERS_MAX])
{
	const char *scope = NULL;
	unsigned count = 0;
	for (unsigned i = 0; i < l->ident_count && count < NUMBERS_MAX; i++) {
		const struct ident *id = &l->ident[i];
		if (id->kind != TRAC__IDENTIFIER_KIND__ASSET_TAG || id->junk
		    || ident_is_hidden_number(id)
		    || (scope && strcmp(scope, id->scope)))
			continue;
		scope = id->scope;
		number[count++] = donor_spell_ident(l, id);
	}
	return count || !d->listed_life || l == d->listed_life ? count
	       : proof_numbers(d, d->listed_life, number);
}

/* The numbers in the inventory of the donor, else the label of a workshop. */
static void put_inventory(const struct life *l, const struct donor_device *d, struct buffer *out)
{
	const char *number[NUMBERS_MAX];
	const char *label = proof_ident(l, TRAC__IDENTIFIER_KIND__LABEL);
	const unsigned count = proof_numbers(d, l, number);
	for (unsigned i = 0; i < count; i++)
		write_format(out, "%s%s", i ? ", " : "", number[i]);
	if (!count)
		write_format(out, "%s", label ? label : "-");
}

/* Appends the IMEIs other than `shown`, each after the separator unless it comes first. */
static void put_imeis(const struct life *l, const char *shown, const char *separator,
		      struct buffer *out)
{
	const char *imei;
	for (unsigned i = 0; (imei = proof_ident_at(l, TRAC__IDENTIFIER_KIND__IMEI, i)); i++) {
		if (strcmp(imei, shown) != 0)
			write_format(out, "%s%s", out->used ? separator : "", imei);
	}
}

/* "laptop HP EliteBook 840 G5": the last brand and model on record, else those of the list. */
static void put_model(const struct life *l, const struct life *listed, bool french,
		      struct buffer *out)
{
	const struct life_input *own = life_identified(l);
	const struct life_input *at = own || !listed ? own : life_identified(listed);
	const char *brand = NULL, *model = NULL;
	if (at)
		event_model(at->event, &brand, &model);
	brand = brand ? brand : donor_spell_maker(l);
	model = model ? model : "";
	write_format(out, "%s", l->type ? word(&trac__device_type__descriptor, l->type, french)
					: _("device"));
	if (*brand && strncasecmp(brand, model, strlen(brand)))
		write_format(out, " %s", brand);
	if (*model)
		write_format(out, " %s", model);
}

/* --- disks --- */

#define HOW_ROOM 160

const char *proof_disk_type(Trac__MediumType type, bool french)
{
	const char *label = word_label(&trac__medium_type__descriptor, (int)type, french);
	return label && type != TRAC__MEDIUM_TYPE__MEDIUM_OTHER ? label : _("disk");
}

static const char *method(const ProtobufCEnumDescriptor *e, int value, bool french)
{
	return value ? word(e, value, french) : _("method not stated");
}

/* What became of the data on these disks: "erased on 2026-03-12 (crypto erase), verified". Only the
 * report of a program shows that it was. */
static void say_how(const struct donor_disk *d, unsigned count, bool fr, char out[HOW_ROOM])
{
	const Trac__Event *e = d->by ? d->by->event : NULL;
	const char *how = _("method not stated");
	char day[TIME_TEXT] = "";
	if (e)
		event_day_text(e, fr, day);
	if (e && e->body_case == TRAC__EVENT__BODY_DATA_ERASED)
		how = method(&trac__erasure_technique__descriptor, e->data_erased->technique, fr);
	else if (e && e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED)
		how = method(&trac__destruction_method__descriptor,
			     e->medium_destroyed->method, fr);
	if (d->data == DATA_ERASED && !d->reported && d->verified)
		snprintf(out, HOW_ROOM, dngettext("trac",
			"erased on %s (%s), verified according to the workshop, no report attached",
			"all erased on %s (%s), verified according to the workshop, no report "
			"attached",
			count), day, how);
	else if (d->data == DATA_ERASED && !d->reported)
		snprintf(out, HOW_ROOM, dngettext("trac", "erased on %s (%s), no report",
						  "all erased on %s (%s), no report", count), day, how);
	else if (d->data == DATA_ERASED && d->verified)
		snprintf(out, HOW_ROOM, dngettext("trac", "erased on %s (%s), verified",
						  "all erased on %s (%s), verified", count), day, how);
	else if (d->data == DATA_ERASED)
		snprintf(out, HOW_ROOM, dngettext("trac", "erased on %s (%s)",
						  "all erased on %s (%s)", count), day, how);
	else if (d->data == DATA_DESTROYED)
		snprintf(out, HOW_ROOM, dngettext("trac", "destroyed on %s (%s)",
						  "all destroyed on %s (%s)", count), day, how);
	else if (d->data == DATA_FAILED)
		snprintf(out, HOW_ROOM, "%s", _("ERASURE FAILED"));
	else if (d->data == DATA_WEAK)
		snprintf(out, HOW_ROOM, _("WIPE TOO WEAK, on %s (%s)"), day, how);
	else if (d->data == DATA_TO_ERASE)
		snprintf(out, HOW_ROOM, "%s", _("NO RECORDED WIPE"));
	else if (d->is_back)
		snprintf(out, HOW_ROOM, "%s", _("given back to the donor, no wipe recorded"));
	else
		snprintf(out, HOW_ROOM, "%s", _("new, without data"));
	if (d->data == DATA_ERASED && !d->verified) {
		const size_t size = strlen(out);
		snprintf(out + size, HOW_ROOM - size, "%s", dngettext("trac", ", not verified",
								      ", not verified", count));
	}
}

/* Writes the names of the disks that were treated like the first-th, and how. Marks them as told.
 * Names that would fill the cell are only counted. */
static void put_group(const struct donor_disks *all, unsigned first, bool *told, bool fr,
		      struct buffer *out)
{
	char how[HOW_ROOM], other[HOW_ROOM];
	unsigned count = 0;
	size_t left = 0;
	say_how(&all->item[first], 1, fr, how);
	for (unsigned i = first; i < all->count; i++) {
		const struct donor_disk *d = &all->item[i];
		say_how(d, 1, fr, other);
		if (told[i] || strcmp(how, other))
			continue;
		told[i] = true;
		if (out->used > CELL_ROOM / 2 && count)
			left++;
		else
			write_format(out, "%s%s", count ? ", " : out->used ? "\n" : "",
				     d->serial ? d->serial : proof_disk_type(d->type, fr));
		count++;
	}
	if (left)
		write_format(out, _(" and %zu more"), left);
	say_how(&all->item[first], count, fr, how);
	write_format(out, fr ? " : %s" : ": %s", how);
}

static bool has_data(const struct donor_disk *d)
{
	return data_is_left(d->data);
}

/* Those with data on them come first. */
static void put_disks(const struct donation *p, const struct donor_device *d, bool fr,
		      struct buffer *out)
{
	struct donor_disks disks;
	bool told[DEVICE_DISKS_MAX] = { false };
	donor_disks(p, d, &disks);
	for (unsigned i = 0; i < disks.count; i++) {
		if (!told[i] && has_data(&disks.item[i]))
			put_group(&disks, i, told, fr, out);
	}
	for (unsigned i = 0; i < disks.count; i++) {
		if (!told[i])
			put_group(&disks, i, told, fr, out);
	}
	if (disks.more)
		write_format(out, "\n%s", _("THIS DEVICE HAS TOO MANY DISKS TO CHECK THEM ALL"));
	else if (!disks.count && disks.none)
		write_format(out, "%s", _("no disk"));
	else if (!disks.count && life_find_last(&p->lives->life[d->life], d->cycle,
						EVENT_KIND(MEDIUM_REMOVED)))
		write_format(out, "%s", _("disk removed, no other disk recorded"));
	else if (!disks.count)
		write_format(out, "%s", d->has_disk ? _("no disk or wipe recorded") : "-");
}

/* --- the line --- */

static void put_marks(const struct donation *p, const struct donor_device *d, struct buffer *out)
{
	/* Both kinds of departure have the same mark. */
	const unsigned repeated = d->trouble & TROUBLE_LEFT ? TROUBLE_UNKNOWN : 0;
	for (unsigned i = 0; i < TROUBLES; i++) {
		const char *mark = d->trouble & ~repeated & 1u << i ? trouble_mark(1u << i) : "";
		if (*mark)
			write_format(out, "%s%s", out->used ? "\n" : "", mark);
	}
	if (d->listed_life) {
		write_format(out, "\n");
		write_format(out, _("announced as %s"), proof_listed(p, d));
	}
}

void proof_line(const struct donation *p, const struct donor_device *d, bool french,
		struct proof_line *out)
{
	const struct life *l = &p->lives->life[d->life];
	struct buffer b;
	buffer_init(&b, CELL_ROOM);
	put_inventory(l, d, &b);
	line_take(&b, out->cell[CELL_INVENTORY]);
	/* what the first column has already is not repeated */
	snprintf(out->serial, sizeof out->serial, "%s",
		 strcmp(out->cell[CELL_INVENTORY], proof_name(p, d)) ? proof_name(p, d) : "-");
	write_format(&b, "%s", out->serial);
	put_imeis(l, out->serial, "\nIMEI ", &b);
	line_take(&b, out->cell[CELL_SERIAL]);
	put_imeis(l, "", " ", &b);
	line_take(&b, out->imeis);
	put_model(l, d->listed_life, french, &b);
	line_take(&b, out->cell[CELL_MODEL]);
	if (d->trouble & TROUBLE_ABSENT)
		write_format(&b, "-");
	else
		put_disks(p, d, french, &b);
	line_take(&b, out->cell[CELL_DISKS]);
	if (!(d->trouble & TROUBLE_ABSENT))
		proof_fate(p, d, french, &b);
	put_marks(p, d, &b);
	line_take(&b, out->cell[CELL_FATE]);
	buffer_clear(&b);
}
