/*
 * Groups the files of a folder by machine and assigns disks to machines. The serial of a disk is
 * never believed alone: behind a USB dock or a RAID controller, several disks have the serial of
 * the box. Size, model and WWN must agree with it, each as far as both readings give it.
 */
#include "cli/workshop/import/machines.h"

#include <ctype.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/workshop/import/machine_import.h"
#include "proto/base/array.h"
#include "proto/base/hashtable.h"

/* --- are two readings of one disk? --- */

/* The serial of ATA IDENTIFY, and what nwipe keeps of a longer one. */
#define SERIAL_CUT 20

uint64_t medium_key(const struct report_disk *m)
{
	const struct ident i = m->serial[0]
		? ident_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, m->serial, "")
		: ident_of(TRAC__IDENTIFIER_KIND__WWN, m->wwn, "");
	return i.junk || !i.value[0] ? 0 : hash_text(i.value);
}

/* Whether cut is the beginning of a longer serial, of which a tool kept 20 characters. */
static bool is_cut(const char *whole, const char *cut)
{
	size_t size = SERIAL_CUT;
	if (strlen(whole) <= size)
		return false;
	while (size && whole[size - 1] == ' ')
		size--;
	return strlen(cut) == size && !memcmp(whole, cut, size);
}

/* Below this, a size was given in the wrong unit: no disk of a computer is so small. */
#define SIZE_LEAST (UINT64_C(1) << 24)

/* Stricter than may_be_one() of proto/history/looks.c, though identifiers are read alike: tools
 * give exact sizes and whole models, and a person is asked about what clashes. */
enum medium_match medium_compare(const struct report_disk *a, const struct report_disk *b)
{
	const bool one_wwn = value_same(TRAC__IDENTIFIER_KIND__WWN, a->wwn, "", b->wwn, "");
	const bool agree = !a->serial[0] || !b->serial[0] ? one_wwn
		: value_same(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, a->serial, "", b->serial, "")
		  || is_cut(a->serial, b->serial) || is_cut(b->serial, a->serial);
	if (!agree)
		return MEDIUM_OTHER;
	/* each port of a SAS disk has a WWN of its own, which differs in the last digit */
	if (a->wwn[0] && b->wwn[0] && !one_wwn
	    && (strlen(a->wwn) != 16 || a->wwn[0] != '5' || strncasecmp(a->wwn, b->wwn, 15)))
		return MEDIUM_CLASH;
	/* more than rounding and hidden areas explain */
	const uint64_t x = a->capacity_bytes, y = b->capacity_bytes;
	const uint64_t more = x > y ? x : y, apart = x > y ? x - y : y - x;
	if (x >= SIZE_LEAST && y >= SIZE_LEAST
	    && apart > more / (a->capacity_rough || b->capacity_rough ? 8 : 50))
		return MEDIUM_CLASH;
	/* people type "Samsung" where a tool gives "MZ7LN256HMJP": without a digit it is no
	 * model */
	return strpbrk(a->model, "0123456789") && strpbrk(b->model, "0123456789")
	       && !model_agrees(a->model, b->model) ? MEDIUM_CLASH : MEDIUM_SAME;
}

int medium_clash(const struct report_disk *a, const struct report_disk *b, struct fault *f)
{
	const struct report_disk *const both[] = { a, b };
	const char *name[2], *size[2];
	char room[2][NUMBER_TEXT];
	for (int i = 0; i < 2; i++) {
		const struct report_disk *m = both[i];
		name[i] = m->model[0] ? m->model : m->name[0] ? m->name : "?";
		size[i] = m->capacity_bytes ? size_text(m->capacity_bytes, false, room[i]) : "?";
	}
	return fault_set(f, FAULT_INPUT, "two disks report the serial number %s: %.60s (%s) and "
					 "%.60s (%s). A dock or controller may report its own "
					 "number. Specify the serial number on the disk's label. "
					 "If a size or a model was mistyped, correct that event first",
			 a->serial[0] ? a->serial : a->wwn, name[0], size[0], name[1], size[1]);
}

int medium_by_usb(const struct report_disk *m, struct fault *f)
{
	return fault_set(f, FAULT_INPUT, "the serial number %s was read through USB, and was "
					 "already seen in another wipe or device. It may therefore "
					 "be the number of the USB adapter. Specify the number on "
					 "the disk's label with medium.serial=...", m->serial);
}

const struct report_disk *medium_twin(const struct report *machine, unsigned i)
{
	const struct report_disk *one = &machine->disk[i];
	/* "nvme0", "nvme0n1" and "nvme0n2" are one */
	const size_t x = found_controller(one->name) ? found_controller(one->name)
						     : strlen(one->name);
	for (unsigned k = 0; one->serial[0] && k < machine->disk_count; k++) {
		const struct report_disk *other = &machine->disk[k];
		size_t y = found_controller(other->name);
		y = y ? y : strlen(other->name);
		/* one WWN: two paths to one disk; two: they can be told apart */
		if (k != i && !(one->wwn[0] && other->wwn[0]) && x && y
		    && strncmp(one->name, other->name, x < y ? x : y)
		    && medium_compare(one, other) != MEDIUM_OTHER)
			return other;
	}
	return NULL;
}

/* --- are two of one machine? --- */

bool device_is_named(const struct found_device *d)
{
	return d->serial[0] || d->uuid[0] || d->board_serial[0] || d->imei[0];
}

static bool has_imei(const struct found_device *d, const char *imei)
{
	return value_same(TRAC__IDENTIFIER_KIND__IMEI, d->imei, "", imei, "")
	       || value_same(TRAC__IDENTIFIER_KIND__IMEI, d->other_imei, "", imei, "");
}

/* Makers of boards leave the same serial in many, and what is recorded as one device stays so. */
static bool device_clash(const struct found_device *a, const struct found_device *b)
{
	return a->uuid[0] && b->uuid[0]
	       && value_same(TRAC__IDENTIFIER_KIND__SERIAL, a->serial, a->maker, b->serial,
			     b->maker)
	       && !value_same(TRAC__IDENTIFIER_KIND__UUID, a->uuid, "", b->uuid, "");
}

/* Compares the serials; if one is missing, the UUIDs, the IMEIs or the board serials. */
bool device_same(const struct found_device *a, const struct found_device *b)
{
	if (device_clash(a, b)
	    || (a->imei[0] && b->imei[0] && !has_imei(a, b->imei) && !has_imei(a, b->other_imei)))
		return false;
	if (a->serial[0] && b->serial[0])
		return value_same(TRAC__IDENTIFIER_KIND__SERIAL, a->serial, a->maker, b->serial,
				  b->maker);
	if (a->uuid[0] && b->uuid[0])
		return value_same(TRAC__IDENTIFIER_KIND__UUID, a->uuid, "", b->uuid, "");
	if (a->imei[0] && b->imei[0])
		return true;
	return value_same(TRAC__IDENTIFIER_KIND__BOARD_SERIAL, a->board_serial, a->board_maker,
			  b->board_serial, b->board_maker);
}

static uint64_t hash_of(Trac__IdentifierKind kind, const char *value, const char *maker)
{
	const struct ident is = ident_of(kind, value, maker);
	return is.junk ? 0 : hash_text(is.value) | 1;
}

static struct device_key key_of(unsigned folder, const struct found_device *d)
{
	return (struct device_key){
		.folder = folder,
		.serial = hash_of(TRAC__IDENTIFIER_KIND__SERIAL, d->serial, d->maker),
		.uuid = hash_of(TRAC__IDENTIFIER_KIND__UUID, d->uuid, ""),
		.imei = hash_of(TRAC__IDENTIFIER_KIND__IMEI, d->imei, ""),
		.board = hash_of(TRAC__IDENTIFIER_KIND__BOARD_SERIAL, d->board_serial,
				 d->board_maker),
	};
}

void machines_clear(struct machines *m)
{
	for (unsigned i = 0; i < m->count; i++) {
		free(m->at[i].file);
		report_clear(&m->at[i].all);
	}
	free(m->at);
	free(m->key);
	*m = (struct machines){ 0 };
}

const struct machine *machine_with(const struct machines *m, unsigned folder,
				   const struct report_disk *disk, bool *several,
				   const struct report_disk **medium)
{
	const struct machine *found = NULL;
	*several = false;
	for (unsigned i = 0; i < m->count; i++) {
		const struct machine *one = &m->at[i];
		for (unsigned k = 0; one->folder == folder && k < one->all.disk_count; k++) {
			/* one that contradicts it by its size has its serial nevertheless */
			if (!storage_is_part(&one->all.disk[k])
			    || medium_compare(&one->all.disk[k], disk) == MEDIUM_OTHER)
				continue;
			*several |= found && found != one;
			found = one;
			if (medium)
				*medium = &one->all.disk[k];
		}
	}
	return *several ? NULL : found;
}

/* --- what several files say of one machine --- */

/* Fills the texts that are empty; they stand one behind the other. */
static void fill(char (*to)[FOUND_TEXT], const char (*from)[FOUND_TEXT], size_t size)
{
	for (size_t i = 0; i < size / FOUND_TEXT; i++) {
		if (!to[i][0])
			memcpy(to[i], from[i], FOUND_TEXT);
	}
}

/* A size that a tool rounded gives way to an exact one. */
static void fill_size(uint64_t *to, bool *is_rough, uint64_t from, bool from_rough)
{
	if (!from || (*to && (!*is_rough || from_rough)))
		return;
	*to = from;
	*is_rough = from_rough;
}

static void join_medium(struct report_disk *to, const struct report_disk *from)
{
	fill(&to->serial, &from->serial, offsetof(struct report_disk, name));
	fill_size(&to->capacity_bytes, &to->capacity_rough, from->capacity_bytes,
		  from->capacity_rough);
	to->type = to->type ? to->type : from->type;
	to->interface = to->interface ? to->interface : from->interface;
	to->by_usb |= from->by_usb;
	to->formats |= from->formats;
	if (!to->name[0])
		memcpy(to->name, from->name, sizeof to->name);
}

/* Whether a disk without serial is probably m: the same model, and a size within 2 %. */
static bool is_like(const struct report_disk *nameless, const struct report_disk *m)
{
	uint64_t a = nameless->capacity_bytes, b = m->capacity_bytes;
	uint64_t apart = a > b ? a - b : b - a;
	size_t short_model = strlen(nameless->model);
	if (strlen(m->model) < short_model)
		short_model = strlen(m->model);
	return apart <= b / 50 && !strncmp(nameless->model, m->model, short_model);
}

static bool has_name(const struct report_disk *m)
{
	return m->serial[0] || m->wwn[0];
}

/* Whether one disk is known by its WWN alone, and the other by its serial. */
static bool is_named_apart(const struct report_disk *a, const struct report_disk *b)
{
	return a->wwn[0] && !a->serial[0] && b->serial[0] && !b->wwn[0] && a->capacity_bytes
	       && *a->model && *b->model && is_like(a, b);
}

/* True if both have one kernel name. "nvme0" and "nvme0n1" are one disk. */
static bool has_same_path(const struct report_disk *a, const struct report_disk *b)
{
	const size_t size = found_controller(a->name);
	return size ? size == found_controller(b->name) && !strncmp(a->name, b->name, size)
		    : a->name[0] && !strcmp(a->name, b->name);
}

/* Finds another reading of the disk with that index, which has no identifier. A tool lists each
 * disk once, so two similar disks that one tool lists under different names are different disks. */
static struct report_disk *find_other_reading(const struct report *all, unsigned index)
{
	const struct report_disk *m = &all->disk[index];
	struct report_disk *found = NULL;
	for (unsigned k = 0; k < all->disk_count; k++) {
		struct report_disk *other = &all->disk[k];
		const bool is_unread = !m->capacity_bytes || !other->capacity_bytes;
		if (k == index)
			continue;
		if (has_same_path(m, other) && (is_unread || is_like(m, other)))
			return other;
		if (!found && !is_unread && is_like(m, other) && !(m->formats & other->formats))
			found = other;
	}
	return found;
}

/* Joins each disk without an identifier with another reading of it. */
static void join_nameless(struct report *all)
{
	for (unsigned i = all->disk_count; i-- > 0;) {
		struct report_disk *m = &all->disk[i];
		struct report_disk *other = has_name(m) ? NULL : find_other_reading(all, i);
		if (!other)
			continue;
		join_medium(other, m);
		memmove(m, m + 1, (--all->disk_count - i) * sizeof *m);
	}
}

/* smartctl reads the disks of a RAID volume through its controller, as "sda,0" and "sda,1". */
static void mark_volumes(struct report *all)
{
	bool has_members = false;
	for (unsigned i = 0; i < all->disk_count; i++)
		has_members |= has_name(&all->disk[i]) && strchr(all->disk[i].name, ',');
	for (unsigned i = 0; i < all->disk_count; i++)
		all->disk[i].has_listed_members =
			has_members && storage_is_volume(all->disk[i].model);
}

/* Leaves each disk of a machine once, and tells which of them cannot be told apart. */
static void settle_disks(struct machine *one)
{
	struct report *all = &one->all;
	join_nameless(all);
	mark_volumes(all);
	/* readings by different names are joined if they can be of no other disk */
	for (unsigned i = 0; i < all->disk_count; i++) {
		struct report_disk *a = &all->disk[i], *b = NULL;
		unsigned fits = 0, alike = 0;
		for (unsigned k = 0; k < all->disk_count; k++) {
			alike += is_named_apart(&all->disk[k], a) || k == i;
			if (!is_named_apart(a, &all->disk[k]))
				continue;
			fits++;
			b = &all->disk[k];
		}
		if (fits != 1 || alike != 1)
			continue;
		join_medium(b, a);
		*a = all->disk[--all->disk_count];
		i--;
	}
	/* disks with one serial and different WWNs are known by these: a controller gave them its
	 * own serial; others with one serial cannot be told apart */
	for (unsigned i = 0; i < all->disk_count; i++) {
		for (unsigned k = 0; k < i; k++) {
			struct report_disk *a = &all->disk[k], *b = &all->disk[i];
			if (medium_compare(a, b) != MEDIUM_CLASH)
				continue;
			if (a->wwn[0] && b->wwn[0])
				a->serial_shared = b->serial_shared = true;
			else
				medium_clash(a, b, &one->clash);
		}
	}
	for (unsigned i = 0; i < all->disk_count; i++) {
		if (all->disk[i].serial_shared)
			all->disk[i].serial[0] = '\0';
	}
}

/* Copies the data of `from` into the empty fields of `to`. */
static int report_join(struct report *to, const struct report *from, struct fault *f)
{
	struct found_device *d = &to->device;
	if (from->has_device) {
		fill(&d->serial, &from->device.serial, offsetof(struct found_device, memory_bytes));
		fill_size(&d->memory_bytes, &d->memory_rough, from->device.memory_bytes,
			  from->device.memory_rough);
		d->type = d->type ? d->type : from->device.type;
		to->has_device = true;
	}
	if (from->time.known && (!to->time.known || civil_to_ms(&from->time.at)
				 > civil_to_ms(&to->time.at)))
		to->time = from->time;
	if (!to->time.known && *from->time.unread)
		to->time = from->time;
	for (unsigned i = 0; i < from->disk_count; i++) {
		struct report_disk disk = from->disk[i], *m = &disk;
		unsigned k = 0;
		disk.formats |= from->format ? UINT32_C(1) << from->format : 0;
		while (k < to->disk_count && medium_compare(&to->disk[k], m) != MEDIUM_SAME)
			k++;
		if (k < to->disk_count)
			join_medium(&to->disk[k], m);
		else if (!report_add_disk(to, m, f))
			return -1;
	}
	for (unsigned i = 0; i < from->part_count; i++) {
		const struct report_part *p = &from->part[i];
		unsigned k = 0;
		while (k < to->part_count && !value_same(TRAC__IDENTIFIER_KIND__PART_SERIAL,
							 to->part[k].serial, "", p->serial, ""))
			k++;
		if (k == to->part_count && !report_add_part(to, p, f))
			return -1;
		if (p->has_health && !to->part[k].has_health) {
			to->part[k].has_health = true;
			to->part[k].health_percent = p->health_percent;
		}
	}
	return 0;
}

/* --- machines that are not one, and disks in two --- */

/* A disk, and the machine that lists it. */
struct seat {
	uint64_t key;
	struct machine *machine;
	const struct report_disk *disk;
};

static void tell_disk(const struct seat *a, const struct seat *b)
{
	char other[200];
	if (a->machine->clash.text[0])
		return;
	device_words(&b->machine->all.device, other);
	fault_set(&a->machine->clash, FAULT_INPUT,
		  "the disk %.60s is also listed in the inventory of %.90s. If the disk was moved, "
		  "accept both inventories. Otherwise check the serial numbers on the labels",
		  a->disk->serial[0] ? a->disk->serial
		  : a->disk->wwn, other);
}

static void tell_serial(struct machine *m, const struct machine *other)
{
	const struct found_device *a = &m->all.device, *b = &other->all.device;
	if (!m->clash.text[0])
		fault_set(&m->clash, FAULT_INPUT, "two machines report the serial number %.60s: "
						  "%.60s with the UUID %.40s, and %.60s with the "
						  "UUID %.40s. Check their labels, and specify "
						  "serial=... or label=... for each",
			  a->serial, a->model, a->uuid, b->model, b->uuid);
}

/* Marks the machines of all folders that do. */
static void machines_compare(struct machines *m)
{
	struct seat *seat = NULL;
	unsigned count = 0, room = 0;
	for (unsigned i = 0; i < m->count; i++) {
		const struct report *all = &m->at[i].all;
		for (unsigned k = 0; k < all->disk_count; k++) {
			ARRAY_MORE(seat, count, room);
			const struct report_disk *disk = &all->disk[k];
			seat[count] = (struct seat){ medium_key(disk), &m->at[i], disk };
			for (unsigned n = 0; seat[count].key && n < count; n++) {
				if (!storage_is_part(disk) || !storage_is_part(seat[n].disk)
				    || seat[n].key != seat[count].key
				    || seat[n].machine == &m->at[i]
				    || device_same(&seat[n].machine->all.device, &all->device)
				    || medium_compare(seat[n].disk, disk) == MEDIUM_OTHER)
					continue;
				tell_disk(&seat[n], &seat[count]);
				tell_disk(&seat[count], &seat[n]);
			}
			count++;
		}
	}
	free(seat);
	for (unsigned i = 0; i < m->count; i++) {
		for (unsigned k = 0; k < i; k++) {
			struct machine *a = &m->at[i], *b = &m->at[k];
			if (!m->key[i].serial || m->key[i].serial != m->key[k].serial
			    || !device_clash(&a->all.device, &b->all.device))
				continue;
			tell_serial(a, b);
			tell_serial(b, a);
		}
	}
}

/* --- which file is of which machine --- */

static void machine_add_file(struct machine *m, const struct files *l, unsigned at)
{
	unsigned *more = realloc(m->file, (m->file_count + 1) * sizeof *more);
	m->file = more;
	/* sort by hash, so that file names and their order have no influence */
	unsigned to = m->file_count++;
	for (; to > 0 && memcmp(l->at[more[to - 1]].hash.b, l->at[at].hash.b, HASH_SIZE) > 0; to--)
		more[to] = more[to - 1];
	more[to] = at;
}

/* Two disks with one serial cannot be told apart, nor can what becomes of them. */
static void check_disks(struct machine *one, const struct report *found)
{
	const struct report_disk *twin = NULL;
	for (unsigned i = 0; !one->clash.text[0] && i < found->disk_count; i++) {
		if (storage_is_part(&found->disk[i]) && (twin = medium_twin(found, i)))
			medium_clash(twin, &found->disk[i], &one->clash);
	}
}

static bool tells_disks(const struct import_file *file)
{
	return file->state == FILE_UNREAD && file->good && !file->found.has_device
	       && !file->found.is_wipe_log && file->found.disk_count;
}

/* Gives the file to its machine, or makes a new one. A log of wipes describes none. */
static int take_machine_file(struct machines *m, struct files *l, unsigned at)
{
	struct import_file *file = &l->at[at];
	struct fault *f = &file->fault;
	struct machine *one = NULL;
	if (file->state != FILE_UNREAD || !file->good || !file->found.has_device
	    || file->found.is_wipe_log)
		return 0;
	if (!device_is_named(&file->found.device)) {
		fault_set(f, FAULT_INPUT, MESSAGE_NO_IDENTIFIER);
		return 0;
	}
	const struct device_key key = key_of(file->folder, &file->found.device);
	for (unsigned i = 0; i < m->count; i++) {
		const struct device_key *a = &m->key[i];
		if (a->folder != key.folder
		    || !((a->serial && a->serial == key.serial) || (a->uuid && a->uuid == key.uuid)
			 || (a->imei && a->imei == key.imei) || (a->board && a->board == key.board))
		    || !device_same(&m->at[i].all.device, &file->found.device))
			continue;
		if (one) {
			fault_set(f, FAULT_INPUT, "cannot tell which machine this file describes: "
						  "it has no serial number, and matches several "
						  "machines in other files of the same directory");
			return 0;
		}
		one = &m->at[i];
	}
	if (!one) {
		ARRAY_MORE(m->at, m->count, m->room);
		ARRAY_MORE(m->key, m->count, m->key_room);
		one = &m->at[m->count++];
		*one = (struct machine){ .folder = file->folder };
	}
	one->lists_disks |= report_is_inventory(file->format) && file->found.disk_count;
	check_disks(one, &file->found);
	machine_add_file(one, l, at);
	const int rc = report_join(&one->all, &file->found, f);
	m->key[one - m->at] = key_of(one->folder, &one->all.device);
	return rc;
}

/* Whether a and b stand in one place: a file with several reports, or a folder. */
static bool is_beside(const struct import_file *a, const struct import_file *b, bool in_file)
{
	return a->folder == b->folder && (!in_file || !strcmp(a->path, b->path));
}

/* Whether two reports of one tool, in which one name stands for two disks, are of two machines. */
static bool are_apart(const struct import_file *a, const struct import_file *b)
{
	for (unsigned i = 0; i < a->found.disk_count; i++) {
		for (unsigned k = 0; a->format == b->format && k < b->found.disk_count; k++) {
			const struct report_disk *x = &a->found.disk[i];
			const struct report_disk *y = &b->found.disk[k];
			if (*x->name && !strcmp(x->name, y->name) && (has_name(x) || has_name(y))
			    && medium_compare(x, y) == MEDIUM_OTHER)
				return true;
		}
	}
	return false;
}

/* Whether nothing in that place speaks of a second machine: no output that cannot be read, and no
 * second /dev/sda. */
static bool is_alone(const struct files *l, const struct import_file *file, bool in_file)
{
	for (unsigned i = 0; i < l->count; i++) {
		const struct import_file *other = &l->at[i];
		if (is_beside(file, other, in_file)
		    && ((!other->good && report_is_machine(other->format))
			|| (tells_disks(other) && are_apart(file, other))))
			return false;
	}
	return true;
}

/* The only machine of the file, or else of the folder, unless it lists its own disks. */
static struct machine *only_machine(const struct machines *m, const struct files *l,
				    struct import_file *file, bool in_file)
{
	struct machine *found = NULL;
	for (unsigned i = 0; i < m->count; i++) {
		struct machine *one = &m->at[i];
		bool is_here = false;
		for (unsigned k = 0; !is_here && k < one->file_count; k++)
			is_here = is_beside(file, &l->at[one->file[k]], in_file);
		if (is_here && found)
			return NULL;
		found = is_here ? one : found;
	}
	if (!found && in_file)
		return only_machine(m, l, file, false);
	/* A disk without an identifier cannot be looked up in the list of an inventory. */
	if (!found || (found->lists_disks && report_names_disk(&file->found)))
		return NULL;
	if (is_alone(l, file, in_file))
		return found;
	fault_set(&file->fault, FAULT_INPUT, "the report of the disk %.60s is in a directory with "
					     "files of several machines. Specify which machine "
					     "contains the disk",
					     file->found.disk[0].serial);
	return NULL;
}

/* Whether both names begin with one word that has a number: "PC12-smart.json",
 * "PC12-dmidecode.txt". */
static bool is_named_alike(const struct import_file *a, const struct import_file *b)
{
	const char *x = strrchr(a->path, '/'), *y = strrchr(b->path, '/');
	const size_t size = x && y ? strcspn(x, "-_. ") : 0;
	return size && a->folder == b->folder && size == strcspn(y, "-_. ") && !memcmp(x, y, size)
	       && strcspn(x, "0123456789") < size;
}

/* Finds the machine of the disks in a file. If nothing tells it, that whose files are named alike
 * is proposed: a person decides. */
static const struct machine *disks_machine(const struct machines *m, const struct files *l,
					   struct import_file *file)
{
	const struct machine *found = NULL;
	for (unsigned i = 0; i < file->found.disk_count; i++) {
		bool several;
		const struct machine *one = machine_with(m, file->folder, &file->found.disk[i],
							 &several, NULL);
		if (several || (found && one && one != found)) {
			fault_set(&file->fault, FAULT_INPUT,
				"cannot tell which machine this file describes. Other reports in "
				"the same directory place its disks in several machines. Specify "
				"the machine when you accept the file");
			return NULL;
		}
		found = one ? one : found;
	}
	found = found ? found : only_machine(m, l, file, file->text != NULL);
	for (unsigned i = 0; !found && i < m->count; i++) {
		const struct machine *one = &m->at[i];
		for (unsigned k = 0; k < one->file_count; k++) {
			if (is_named_alike(file, &l->at[one->file[k]]))
				memcpy(file->likely, one->all.device.serial, sizeof file->likely);
		}
	}
	return found;
}

/* Joins the reports about single disks; their data takes precedence over inventories, and those
 * of the first formats over others. */
static int join_disks(struct machine *one, int number, struct files *l, const int *chosen,
		      const unsigned *order)
{
	struct report all = { 0 }, before = one->all;
	struct fault f;
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < l->count; i++) {
		const unsigned k = order[i];
		if (chosen[k] != number)
			continue;
		check_disks(one, &l->at[k].found);
		if (report_join(&all, &l->at[k].found, &f) < 0)
			rc = -1;
		else
			machine_add_file(one, l, k);
	}
	if (rc == 0 && all.disk_count) {
		rc = report_join(&all, &before, &f);
		one->all = all;
		all = before;
	}
	report_clear(&all);
	settle_disks(one);
	return rc;
}

/* Sorts by format in the order of enum report_format (dmidecode, GLPI, lshw), then by hash; file
 * names have no influence. */
static int by_format(const void *a, const void *b, void *ctx)
{
	const struct files *l = ctx;
	const struct import_file *x = &l->at[*(const unsigned *)a];
	const struct import_file *y = &l->at[*(const unsigned *)b];
	if (x->format != y->format)
		return x->format < y->format ? -1 : 1;
	return memcmp(x->hash.b, y->hash.b, HASH_SIZE);
}

int machines_find(struct files *l, struct machines *out, struct fault *f)
{
	*out = (struct machines){ 0 };
	int *chosen = malloc((l->count + 1) * sizeof *chosen);
	unsigned *order = malloc((l->count + 1) * sizeof *order);
	int rc = 0;
	for (unsigned i = 0; i < l->count; i++)
		order[i] = i;
	qsort_r(order, l->count, sizeof *order, by_format, l);
	for (unsigned i = 0; rc == 0 && i < l->count; i++)
		rc = take_machine_file(out, l, order[i]);
	/* a machine is chosen for each file before any is joined, so that the order has no
	 * influence */
	for (unsigned i = 0; rc == 0 && i < l->count; i++) {
		const struct machine *one = tells_disks(&l->at[i])
			? disks_machine(out, l, &l->at[i])
			: NULL;
		chosen[i] = one ? (int)(one - out->at) : -1;
	}
	for (unsigned i = 0; rc == 0 && i < out->count; i++)
		rc = join_disks(&out->at[i], (int)i, l, chosen, order);
	machines_compare(out);
	free(chosen);
	free(order);
	return rc < 0 ? fault_set(f, FAULT_LIMIT,
				  "the files of one machine list too many disks or parts")
		      : 0;
}
