/* The facts of pages as bytes. */
#include "daemon/pages/facts.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/pages/html.h"

/* The first byte says what follows, so that a changed form is refused and not misread. */
#define FORM_FIGURES 7
#define FORM_DEVICE 7
#define FORM_DATA 1
#define FORM_DIRECTORY 1

/* --- figures --- */

/* Numbers are in groups of 7 bits, the lowest first; one byte says which are not 0. */
static void write_row(struct buffer *out, const struct facts_row *r)
{
	unsigned some = 0;
	for (unsigned i = 0; i < FACTS_NUMBERS; i++)
		some |= (r->number[i] > 0) << i;
	write_u16(out, r->month);
	write_u8(out, r->is_year);
	write_bytes(out, r->place, 3);
	write_u8(out, (uint8_t)some);
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		uint32_t n = r->number[i];
		for (; n > 127; n >>= 7)
			write_u8(out, (uint8_t)(n | 128));
		if (r->number[i])
			write_u8(out, (uint8_t)n);
	}
}

static void read_row(struct reader *in, struct facts_row *r)
{
	r->month = read_u16(in);
	r->is_year = read_u8(in) != 0;
	const uint8_t *place = read_bytes(in, 3), some = read_u8(in);
	if (place)
		memcpy(r->place, place, 3);
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		unsigned part = some >> i & 1 ? 128 : 0;
		for (unsigned shift = 0; part > 127 && shift < 32; shift += 7) {
			part = read_u8(in);
			r->number[i] |= (uint32_t)(part & 127) << shift;
		}
	}
}

void facts_figures_write(const struct facts_figures *g, struct buffer *out)
{
	write_u8(out, FORM_FIGURES);
	write_u64(out, (uint64_t)g->made_ms);
	write_u64(out, (uint64_t)g->newest_ms);
	write_u32(out, g->waiting);
	write_u32(out, g->reporting);
	write_u8(out, g->own);
	write_u8(out, g->omits_devices);
	write_u16(out, g->since);
	write_u16(out, g->threshold);
	write_u16(out, g->told);
	write_text(out, g->region);
	write_u32(out, g->count);
	write_u32(out, g->workshops);
	for (uint32_t i = 0; i < g->count; i++)
		write_row(out, &g->row[i]);
	for (uint32_t i = 0; i < g->workshops; i++) {
		write_text(out, g->workshop[i].department);
		write_u64(out, (uint64_t)g->workshop[i].last_ms);
		write_text(out, g->workshop[i].title);
	}
	backlog_write(&g->backlog, month_at(g->made_ms, 0), out);
}

void facts_figures_clear(struct facts_figures *g)
{
	free(g->row);
	free(g->workshop);
	backlog_clear(&g->backlog);
	*g = (struct facts_figures){ .count = 0 };
}

int facts_figures_read(struct span bytes, struct facts_figures *g)
{
	struct reader in;
	*g = (struct facts_figures){ .count = 0 };
	reader_init(&in, bytes.data, bytes.size);
	if (read_u8(&in) != FORM_FIGURES)
		return -1;
	g->made_ms = (int64_t)read_u64(&in);
	g->newest_ms = (int64_t)read_u64(&in);
	g->waiting = read_u32(&in);
	g->reporting = read_u32(&in);
	g->own = read_u8(&in) != 0;
	g->omits_devices = read_u8(&in) != 0;
	g->since = read_u16(&in);
	g->threshold = read_u16(&in);
	g->told = read_u16(&in);
	read_text(&in, g->region, sizeof g->region);
	const uint32_t count = read_u32(&in), workshops = read_u32(&in);
	if (in.failed || count > FACTS_ROWS_MAX || workshops > FACTS_WORKSHOPS_MAX)
		return -1;
	g->row = calloc(count + 1, sizeof *g->row);
	g->workshop = calloc(workshops + 1, sizeof *g->workshop);
	for (; g->count < count; g->count++)
		read_row(&in, &g->row[g->count]);
	for (; g->workshops < workshops; g->workshops++) {
		struct facts_workshop *w = &g->workshop[g->workshops];
		read_text(&in, w->department, sizeof w->department);
		w->last_ms = (int64_t)read_u64(&in);
		read_text(&in, w->title, sizeof w->title);
	}
	backlog_read(&in, &g->backlog);
	if (reader_done(&in))
		return 0;
	facts_figures_clear(g);
	return -1;
}

/* --- the directory of workshops --- */

/* The size of an entry without its title, contact and hours is at most this. */
#define ENTRY_FIXED_BYTES 40

void facts_directory_write(const struct facts_directory *d, struct buffer *out)
{
	size_t needed = ENTRY_FIXED_BYTES;
	for (uint32_t i = 0; i < d->count; i++)
		needed += ENTRY_FIXED_BYTES + strlen(d->entry[i].title);
	write_u8(out, FORM_DIRECTORY);
	write_text(out, d->region);
	write_u32(out, d->count);
	for (const struct facts_entry *e = d->entry; e < d->entry + d->count; e++) {
		needed += strlen(e->contact) + strlen(e->hours);
		write_text(out, e->title);
		write_text(out, e->commune);
		write_text(out, e->department);
		write_text(out, needed <= FRAME_BYTES_MAX ? e->contact : "");
		write_text(out, needed <= FRAME_BYTES_MAX ? e->hours : "");
		write_u16(out, e->accepts);
		write_u16(out, e->last_month);
		write_u8(out, e->is_active);
	}
}

int facts_directory_read(struct span bytes, struct facts_directory *d)
{
	struct reader in;
	*d = (struct facts_directory){ .count = 0 };
	reader_init(&in, bytes.data, bytes.size);
	if (read_u8(&in) != FORM_DIRECTORY)
		return -1;
	read_text(&in, d->region, sizeof d->region);
	const uint32_t count = read_u32(&in);
	d->entry = count <= FACTS_WORKSHOPS_MAX ? calloc(count + 1, sizeof *d->entry) : NULL;
	for (; d->entry && d->count < count; d->count++) {
		struct facts_entry *e = &d->entry[d->count];
		read_text(&in, e->title, sizeof e->title);
		read_text(&in, e->commune, sizeof e->commune);
		read_text(&in, e->department, sizeof e->department);
		read_text(&in, e->contact, sizeof e->contact);
		read_text(&in, e->hours, sizeof e->hours);
		e->accepts = read_u16(&in);
		e->last_month = read_u16(&in);
		e->is_active = read_u8(&in) != 0;
	}
	return d->entry && reader_done(&in) ? 0 : -1;
}

/* --- open data --- */

void facts_open_write(const struct facts_open *d, struct buffer *out)
{
	write_u8(out, FORM_DATA);
	write_text(out, d->signer);
	write_text(out, d->made);
	write_text(out, d->from);
	write_text(out, d->to);
}

int facts_open_read(struct span bytes, struct facts_open *d)
{
	struct reader in;
	*d = (struct facts_open){ .made = "" };
	reader_init(&in, bytes.data, bytes.size);
	const bool known = read_u8(&in) == FORM_DATA;
	read_text(&in, d->signer, sizeof d->signer);
	read_text(&in, d->made, sizeof d->made);
	read_text(&in, d->from, sizeof d->from);
	read_text(&in, d->to, sizeof d->to);
	return known && reader_done(&in) ? 0 : -1;
}

/* --- a device --- */

static void write_disk(struct buffer *out, const struct facts_disk *k)
{
	write_u8(out, k->type);
	write_u8(out, k->data);
	write_u8(out, k->technique);
	write_u8(out, k->verified);
	write_u8(out, k->doubted);
	write_u64(out, (uint64_t)k->day_ms);
	write_u64(out, k->capacity_bytes);
}

static void read_disk(struct reader *in, struct facts_disk *k)
{
	k->type = read_u8(in);
	k->data = read_u8(in);
	k->technique = read_u8(in);
	k->verified = read_u8(in) != 0;
	k->doubted = read_u8(in) != 0;
	k->day_ms = (int64_t)read_u64(in);
	k->capacity_bytes = read_u64(in);
}

void facts_device_write(const struct facts_device *d, struct buffer *out)
{
	write_u8(out, FORM_DEVICE);
	write_u8(out, (uint8_t)d->found);
	write_u8(out, d->own);
	write_u8(out, d->type);
	write_text(out, d->model);
	write_u64(out, (uint64_t)d->made_ms);
	write_u8(out, (uint8_t)d->stage);
	write_u8(out, d->milestones);
	for (unsigned i = 0; i < d->milestones; i++) {
		write_u8(out, d->milestone[i].kind);
		write_u64(out, (uint64_t)d->milestone[i].day_ms);
	}
	write_u64(out, (uint64_t)d->moved_ms);
	write_u8(out, (uint8_t)d->refurbished);
	write_u64(out, (uint64_t)d->refurbished_ms);
	write_text(out, d->department);
	write_text(out, d->workshop);
	write_text(out, d->contact);
	write_u8(out, d->has_closed);
	write_u64(out, (uint64_t)d->given_ms);
	write_u64(out, (uint64_t)d->repaired_ms);
	write_u16(out, d->warranty_months);
	write_u8(out, d->tested);
	write_u8(out, d->broken);
	write_u64(out, (uint64_t)d->tested_ms);
	write_u8(out, (uint8_t)d->works);
	write_text(out, d->untested[0]);
	write_text(out, d->untested[1]);
	write_u64(out, d->memory_bytes);
	write_text(out, d->cpu);
	write_text(out, d->system);
	write_text(out, d->grade);
	write_u8(out, d->battery);
	write_u8(out, d->is_erased);
	write_u8(out, d->disks);
	for (unsigned i = 0; i < d->disks; i++)
		write_disk(out, &d->disk[i]);
	write_u32(out, d->proved);
	write_u32(out, d->pending);
	write_u32(out, d->void_);
	write_u32(out, d->doubted);
	write_u8(out, d->hubs);
}

int facts_device_read(struct span bytes, struct facts_device *d)
{
	struct reader in;
	*d = (struct facts_device){ .found = FOUND_NONE };
	reader_init(&in, bytes.data, bytes.size);
	if (read_u8(&in) != FORM_DEVICE)
		return -1;
	d->found = read_u8(&in);
	d->own = read_u8(&in) != 0;
	d->type = read_u8(&in);
	read_text(&in, d->model, sizeof d->model);
	d->made_ms = (int64_t)read_u64(&in);
	d->stage = read_u8(&in);
	d->milestones = read_u8(&in);
	if (d->milestones > MILESTONES_MAX)
		return -1;
	for (unsigned i = 0; i < d->milestones; i++) {
		d->milestone[i].kind = read_u8(&in) % MILESTONE_KINDS;
		d->milestone[i].day_ms = (int64_t)read_u64(&in);
	}
	d->moved_ms = (int64_t)read_u64(&in);
	d->refurbished = read_u8(&in);
	d->refurbished_ms = (int64_t)read_u64(&in);
	read_text(&in, d->department, sizeof d->department);
	read_text(&in, d->workshop, sizeof d->workshop);
	read_text(&in, d->contact, sizeof d->contact);
	d->has_closed = read_u8(&in) != 0;
	d->given_ms = (int64_t)read_u64(&in);
	d->repaired_ms = (int64_t)read_u64(&in);
	d->warranty_months = read_u16(&in);
	d->tested = read_u8(&in);
	d->broken = read_u8(&in);
	d->tested_ms = (int64_t)read_u64(&in);
	d->works = read_u8(&in);
	read_text(&in, d->untested[0], sizeof d->untested[0]);
	read_text(&in, d->untested[1], sizeof d->untested[1]);
	d->memory_bytes = read_u64(&in);
	read_text(&in, d->cpu, sizeof d->cpu);
	read_text(&in, d->system, sizeof d->system);
	read_text(&in, d->grade, sizeof d->grade);
	d->battery = read_u8(&in);
	d->is_erased = read_u8(&in) != 0;
	d->disks = read_u8(&in);
	if (d->disks > FACTS_DISKS_MAX)
		return -1;
	for (unsigned i = 0; i < d->disks; i++)
		read_disk(&in, &d->disk[i]);
	d->proved = read_u32(&in);
	d->pending = read_u32(&in);
	d->void_ = read_u32(&in);
	d->doubted = read_u32(&in);
	d->hubs = read_u8(&in);
	return reader_done(&in) && d->found <= FOUND_SEVERAL && d->stage <= STAGE_LAST ? 0 : -1;
}
