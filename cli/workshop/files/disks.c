/*
 * Readers for what tools say of disks: smartctl -j, hdparm -I and -i, nvme list -o json, and lsblk
 * -J with the columns of -O. Each reader sets report.unnamed if it finds no serial number.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/files/storage.h"
#include "cli/workshop/files/tree.h"

const struct tree_row disk_rows[] = { { "serial", MEDIUM(serial), IS(MEDIUM_SERIAL) },
				      { "serialnumber", MEDIUM(serial), IS(MEDIUM_SERIAL) },
				      { "serialNumber", MEDIUM(serial), IS(MEDIUM_SERIAL) },
				      { "SerialNumber", MEDIUM(serial), IS(MEDIUM_SERIAL) },
				      { "device_serial", MEDIUM(serial), IS(MEDIUM_SERIAL) },
				      { "wwn", MEDIUM(wwn), IS(WWN) },
				      { "model", MEDIUM(model), 0 },
				      { "product", MEDIUM(model), 0 },
				      { "ModelNumber", MEDIUM(model), 0 },
				      { "device_model", MEDIUM(model), 0 },
				      { 0 } };

/* --- smartctl -j: one ATA, NVMe or SCSI disk a document --- */

/* The path of the disk. If smartctl could not open the disk, only its command line has the path. */
static const char *smartctl_path(const json_t *j, const char *message)
{
	const char *path = tree_text(j, "device.name"), *word;
	const json_t *words = tree_at(j, "smartctl.argv");
	for (size_t i = 0; !*path && (word = json_string_value(json_array_get(words, i))); i++)
		path = after(word, "/dev/") ? word : "";
	/* A shell passes on a pattern that matches no disk. */
	return strstr(message, "No such ") || strpbrk(path, "*?[") ? "" : path;
}

static void smartctl_explain(const json_t *j, const char *message, struct fault *f)
{
	const char *serial = tree_text(j, "serial_number");
	if (*serial)
		fault_set(f, FAULT_INPUT,
			  "the disk reports the placeholder serial number \"%.40s\", as happens in "
			  "some docks. Connect it directly, and run smartctl -j again", serial);
	else
		fault_set(f, FAULT_INPUT, "the output has no disk serial number. Run smartctl -j "
					  "as root, on a disk that it can read");
	if (*message)
		fault_prefix(f, "smartctl says \"%s\"", message);
}

int smartctl_read(json_t *j, struct report *out, struct fault *f)
{
	static const struct tree_row row[] = {
		{ "serial_number", MEDIUM(serial), IS(MEDIUM_SERIAL) },
		{ "model_name", MEDIUM(model), 0 }, { "scsi_model_name", MEDIUM(model), 0 }, { 0 }
	};
	char vendor[FOUND_TEXT], product[FOUND_TEXT], text[FOUND_TEXT], said[FOUND_TEXT] = "";
	struct report_disk disk = { .capacity_bytes = tree_number(j, "user_capacity.bytes") };
	struct report_disk *m = &disk;
	const uint64_t time = tree_number(j, "local_time.time_t");
	if (time && time < UINT64_C(1) << 36) {
		out->time.known = out->time.zoned = true;
		civil_from_ms((int64_t)time * 1000, 0, &out->time.at);
	}
	/* the first message for the user: "/dev/sdd: Unknown USB bridge ..." */
	json_t *messages = tree_at(j, "smartctl.messages"), *message;
	for (size_t i = 0; !*said && (message = json_array_get(messages, i)); i++)
		found_text(said, tree_text(message, "string"),
			   strlen(tree_text(message, "string")));
	tree_take(m, j, row);
	tree_words(vendor, j, "vendor");
	tree_words(product, j, "product");
	if (!m->model[0] && strlen(vendor) + strlen(product) < TEXT_MAX)
		snprintf(m->model, sizeof m->model, "%.60s%s%.60s", vendor, *vendor ? " " : "",
			 product);
	const char *name = smartctl_path(j, said);
	/* behind a controller, all have its name: -d megaraid,0 tells them apart */
	const char *number = strchr(tree_text(j, "device.type"), ',');
	snprintf(m->name, sizeof m->name, "%.40s%.20s",
		 !strncmp(name, "/dev/", 5) ? name + 5 : name, number ? number : "");
	if (!m->capacity_bytes)
		m->capacity_bytes = tree_number(j, "nvme_total_capacity");
	const char *protocol = tree_text(j, "device.protocol");
	found_wire(m, strcmp(protocol, "ATA") || !tree_at(j, "sata_version") ? protocol : "sata");
	/* programs that pass JSON on write 5400.0 or "5400" */
	const json_t *rate = tree_at(j, "rotation_rate");
	if (!m->type && (json_is_number(rate) || *tree_text(j, "rotation_rate")))
		m->type = tree_number(j, "rotation_rate") ? TRAC__MEDIUM_TYPE__HDD
			: TRAC__MEDIUM_TYPE__SSD;
	if (m->type != TRAC__MEDIUM_TYPE__NVME
	    && strstr(tree_text(j, "scsi_transport_protocol.name"), "SAS"))
		found_wire(m, "sas");
	/* the WWN in NAA format: 4 bits of type, 24 bits of manufacturer, 36 bits of id */
	const uint64_t naa = tree_number(j, "wwn.naa"), oui = tree_number(j, "wwn.oui");
	const uint64_t id = tree_number(j, "wwn.id");
	if (naa && naa <= 15 && !(oui >> 24) && !(id >> 36)) {
		snprintf(text, sizeof text, "%016" PRIx64, naa << 60 | oui << 36 | id);
		found_wwn(m->wwn, text);
	}
	m->by_usb |= strstr(said, "USB bridge") != NULL;
	if (!m->serial[0] && !m->wwn[0])
		smartctl_explain(j, said, &out->unnamed);
	return storage_add(out, m, f);
}

/* --- hdparm -I and -i, which describe ATA disks, also several: "hdparm -I /dev/sd?" --- */

struct hdparm {
	struct report *out;
	int at;                        /* the disk that is being described; -1: none */
	char name[64];                 /* from the line "/dev/sda:" */
	uint64_t sectors;              /* of the short form */
	json_t *keys;
};

/* The index of the disk with the current name; disk_count if there is none. */
static unsigned hdparm_find(const struct hdparm *p)
{
	unsigned at = 0;
	while (at < p->out->disk_count && strcmp(p->out->disk[at].name, p->name))
		at++;
	return at;
}

static void hdparm_end(struct hdparm *p)
{
	static const struct tree_row row[] = {
		{ "Model Number", MEDIUM(model), 0 }, { "Serial Number", MEDIUM(serial), IS(MEDIUM_SERIAL) },
		{ "Logical Unit WWN Device Identifier", MEDIUM(wwn), IS(WWN) }, { 0 }
	};
	if (p->at < 0)
		return;
	struct report_disk *m = &p->out->disk[p->at];
	const char *turns = tree_text(p->keys, "Nominal Media Rotation Rate");
	const char *wire = tree_text(p->keys, "Transport");
	const uint64_t size = tree_number(p->keys, "Logical  Sector size");
	uint64_t sectors = tree_number(p->keys, "LBA48  user addressable sectors");
	tree_take(m, p->keys, row);
	sectors = sectors ? sectors : tree_number(p->keys, "LBA    user addressable sectors");
	sectors = sectors ? sectors : p->sectors;
	/* larger values exceed any disk: the file is damaged */
	if (sectors < UINT64_C(1) << 44 && size <= 65536)
		m->capacity_bytes = sectors * (size ? size : 512);
	if (*turns)
		m->type = after(turns, "Solid") ? TRAC__MEDIUM_TYPE__SSD : TRAC__MEDIUM_TYPE__HDD;
	if (*wire)
		m->interface = after(wire, "Serial") ? TRAC__MEDIUM_INTERFACE__SATA
			: TRAC__MEDIUM_INTERFACE__ATA_PARALLEL;
	json_object_clear(p->keys);
	p->at = -1;
	p->sectors = 0;
	if (m->serial[0])
		return;
	fault_set(&p->out->unnamed, FAULT_INPUT, "\"Serial Number\" is missing or invalid, so the disk cannot be "
						 "identified");
	if (*m->name)
		fault_prefix(&p->out->unnamed, "%s", m->name);
}

/* Ends the output for one path. A disk that hdparm could not read has only that name. */
static int hdparm_end_path(struct hdparm *p, struct fault *f)
{
	struct report_disk disk = { .capacity_bytes = 0 };
	memcpy(disk.name, p->name, sizeof disk.name);
	hdparm_end(p);
	return hdparm_find(p) < p->out->disk_count ? 0 : storage_add(p->out, &disk, f);
}

/* hdparm says which command it sends, but not whether the disk carried it out. */
static int hdparm_command(const struct hdparm *p, const char *row, unsigned line, struct fault *f)
{
	static const char *const erasing[] = {
		"SECURITY_ERASE", "BLOCK_ERASE", "CRYPTO_SCRAMBLE", "OVERWRITE_EXT",
	};
	const char *v = strstr(row, "Issuing ");
	struct report *out = p->out;
	bool erases = false;
	for (size_t i = 0; v && i < sizeof erasing / sizeof *erasing; i++)
		erases |= strstr(v, erasing[i]) != NULL;
	const unsigned at = hdparm_find(p);
	struct report_disk named = { .capacity_bytes = 0 };
	memcpy(named.name, p->name, sizeof p->name);
	struct report_disk *m = !erases ? NULL : at < out->disk_count ? &out->disk[at]
		: report_add_disk(out, &named, f);
	struct report_wipe *e = m ? report_add_wipe(out, m, f) : NULL;
	if (!e)
		return erases ? -1 : 0;
	snprintf(e->tool, sizeof e->tool, "hdparm");
	found_text(e->method, v + 8, strcspn(v + 8, " ,"));
	e->is_erasure = e->by_hand = true;
	e->line = line;
	return 0;
}

static int hdparm_line(struct hdparm *p, char *row, struct fault *f)
{
	const char *v, *model = value_of(row, "Model");
	const size_t size = strlen(row);
	if (after(row, "/dev/") && row[size - 1] == ':') {
		const int rc = hdparm_end_path(p, f);
		snprintf(p->name, sizeof p->name, "%.*s", (int)(size - 6), row + 5);
		return rc;
	}
	if ((strstr(row, "ATA") && strstr(row, " device, with")) || model) {
		struct report_disk disk = { .capacity_bytes = 0 };
		memcpy(disk.name, p->name, sizeof disk.name);
		hdparm_end(p);
		if (!report_add_disk(p->out, &disk, f))
			return -1;
		p->at = (int)p->out->disk_count - 1;
	}
	if (p->at < 0)
		return 0;
	/* " Model=ST500LM021-1KJ152, FwRev=0002LIM1, SerialNo=W62TST46", and "LBAsects=976773168"
	 * of a later line: what hdparm -i writes */
	struct report_disk *m = &p->out->disk[p->at];
	if (model)
		found_words(m->model, model, strcspn(model, ","));
	if ((v = strstr(row, "SerialNo=")))
		found_ident(m->serial, TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, v + 9,
			    strcspn(v + 9, ","));
	if ((v = strstr(row, "LBAsects=")))
		p->sectors = strtoull(v + 9, NULL, 10);
	tree_line(p->keys, row);
	return 0;
}

int hdparm_read(struct span bytes, struct report *out, struct fault *f)
{
	struct hdparm p = { .out = out, .at = -1, .keys = json_object() };
	struct rows rows = { .left = bytes };
	int rc = 0;
	while (rc == 0 && rows_next(&rows)) {
		rc = hdparm_command(&p, rows.row, rows.number, f);
		rc = rc < 0 ? -1 : hdparm_line(&p, rows.row, f);
	}
	rc = rc < 0 ? -1 : hdparm_end_path(&p, f);
	json_decref(p.keys);
	if (!out->unnamed.code)
		fault_set(&out->unnamed, FAULT_INPUT, "the output describes no disk. Run hdparm -I as "
						      "root, and save its whole output");
	return rc;
}

/* --- nvme list -o json, and lsblk -J --- */

/* From 2.11 on, the disks are controllers of the subsystems of a host. With multipath, a subsystem
 * is one disk, which each path of its namespaces describes. */
static int take_nvme(struct report *out, json_t *j, struct fault *f)
{
	const json_t *list = tree_at(j, tree_at(j, "Subsystems") ? "Subsystems" : "Controllers");
	json_t *spaces = tree_at(j, "Namespaces"), *one;
	for (size_t i = 0; (one = json_array_get(list, i)); i++) {
		if (take_nvme(out, one, f) < 0)
			return -1;
	}
	struct report_disk disk = { .capacity_bytes = tree_number(j, "PhysicalSize") };
	tree_take(&disk, j, disk_rows);
	if (list)
		return 0;
	if (!disk.serial[0])
		tree_take(&disk, json_array_get(tree_at(json_array_get(spaces, 0), "Paths"), 0),
			  disk_rows);
	if (!disk.serial[0])
		found_name(&disk, tree_text(j, "DevicePath"));
	for (size_t i = 0; (one = json_array_get(spaces, i)); i++)
		disk.capacity_bytes += tree_number(one, "PhysicalSize");
	found_wire(&disk, "nvme");
	return storage_add(out, &disk, f);
}

/* The size from lsblk: "238.5G" is rounded, in powers of 1024, and has a comma in some languages; a
 * number without unit is exact. */
static void take_size(struct report_disk *m, const json_t *j)
{
	static const char units[] = "KMGTP";
	const char *text = tree_text(j, "size");
	uint64_t whole = tree_number(j, "size"), tenths = 0;
	m->capacity_bytes = whole;
	text += strspn(text, "0123456789");
	if (*text == ',' || *text == '.') {
		tenths = text[1] >= '0' && text[1] <= '9' ? (uint64_t)(text[1] - '0') : 0;
		text += 1 + strspn(text + 1, "0123456789");
	}
	const char *unit = *text ? strchr(units, *text) : NULL;
	if (!unit || whole > 10000)
		return;
	unsigned shift = 10 * (unsigned)(unit - units + 1);
	m->capacity_bytes = (whole << shift) + (tenths << shift) / 10;
	m->capacity_rough = true;
}

/* Whether the text is where a live system has its own medium. */
static bool is_live(const char *mount)
{
	static const char *const places[] = {
		"/run/live/", "/lib/live/", "/cdrom", "/run/archiso/", "/run/initramfs/live",
		"/run/miso/", "/isodevice",
	};
	for (size_t i = 0; mount && i < sizeof places / sizeof *places; i++) {
		if (after(mount, places[i]))
			return true;
	}
	return false;
}

static bool holds_live(const json_t *j, unsigned depth)
{
	json_t *children = tree_at(j, "children"), *mounts = tree_at(j, "mountpoints");
	bool is = is_live(tree_text(j, "mountpoint"));
	for (size_t i = 0; !is && i < json_array_size(mounts); i++)
		is = is_live(json_string_value(json_array_get(mounts, i)));
	for (size_t i = 0; !is && depth < REPORT_DEPTH_MAX && i < json_array_size(children); i++)
		is = holds_live(json_array_get(children, i), depth + 1);
	return is;
}

static int take_block(struct report *out, json_t *j, struct fault *f)
{
	struct report_disk disk = { .is_removable = tree_yes(j, "rm") > 0,
				    .is_boot_drive = holds_live(j, 0) };
	tree_take(&disk, j, disk_rows);
	found_name(&disk, tree_text(j, "name"));
	snprintf(disk.kind, sizeof disk.kind, "%.30s", tree_text(j, "type"));
	take_size(&disk, j);
	found_wire(&disk, tree_text(j, "tran"));
	/* disks behind USB are said to turn whatever they are */
	if (!disk.type && !disk.by_usb && tree_yes(j, "rota") >= 0)
		disk.type = tree_yes(j, "rota") ? TRAC__MEDIUM_TYPE__HDD : TRAC__MEDIUM_TYPE__SSD;
	return storage_add(out, &disk, f);
}

static int read_list(json_t *j, const char *name, struct report *out,
		     int (*take)(struct report *out, json_t *j, struct fault *f),
		     const char *advice, struct fault *f)
{
	json_t *list = tree_at(j, name);
	if (!json_is_array(list))
		return fault_set(f, FAULT_INPUT, "the JSON field \"%s\" is not a list of disks",
						 name);
	for (size_t i = 0; i < json_array_size(list); i++) {
		if (take(out, json_array_get(list, i), f) < 0)
			return -1;
	}
	fault_set(&out->unnamed, FAULT_INPUT, "the JSON field \"%s\" lists no internal disk with a "
					      "serial number%s", name, advice);
	return 0;
}

int nvme_list_read(json_t *j, struct report *out, struct fault *f)
{
	return read_list(j, "Devices", out, take_nvme, FAULT_WORDS(". To list the disks again, run "
		"nvme list as root"), f);
}

int lsblk_read(json_t *j, struct report *out, struct fault *f)
{
	return read_list(j, "blockdevices", out, take_block,
			 FAULT_WORDS(". USB drives are ignored. To create a new list of the disks, "
				     "run lsblk -J -O as root"), f);
}
