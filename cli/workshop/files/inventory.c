/*
 * Readers for what tools say of a whole machine: dmidecode, lshw -json, agents of GLPI, ideviceinfo
 * and its like for Apple devices, and snapshots of eReuse Workbench. Only data that identifies the
 * machine and its parts is read, never its name, host, user, address or software.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/workshop/files/storage.h"
#include "cli/workshop/files/tree.h"

#define MB UINT64_C(1000000)
#define MIB (UINT64_C(1) << 20)

/* Adds a memory module to the machine, of whose memory it is a part. */
static int take_module(struct report *out, uint64_t size, const json_t *j,
		       const struct tree_row *row, struct fault *f)
{
	out->device.memory_bytes += size;
	return tree_part(out, TRAC__COMPONENT__RAM, size, j, row, f);
}

/* What lshw, GLPI and Workbench call the fields of a part, of a machine and of its board. */
static const struct tree_row part_rows[] = { { "serial", PART(serial), IS(PART_SERIAL) },
					     { "serialnumber", PART(serial), IS(PART_SERIAL) },
					     { "serialNumber", PART(serial), IS(PART_SERIAL) },
					     { "manufacturer", PART(maker), 0 },
					     { "vendor", PART(maker), 0 },
					     { "model", PART(model), 0 },
					     { "product", PART(model), 0 },
					     { "name", PART(model), 0 },
					     { 0 } };
static const struct tree_row machine_rows[] = { { "vendor", DEVICE(maker), 0 },
						{ "manufacturer", DEVICE(maker), 0 },
						{ "model", DEVICE(model), 0 },
						{ "serial", DEVICE(serial), IS(SERIAL) },
						{ "serialNumber", DEVICE(serial), IS(SERIAL) },
						{ "configuration.uuid", DEVICE(uuid), IS(UUID) },
						{ 0 } };
static const struct tree_row board_rows[] = {
	{ "serial", DEVICE(board_serial), IS(BOARD_SERIAL) }, { "vendor", DEVICE(board_maker), 0 },
	{ "serialNumber", DEVICE(board_serial), IS(BOARD_SERIAL) },
	{ "manufacturer", DEVICE(board_maker), 0 }, { 0 }
};

/*
 * --- dmidecode ---
 *
 * Blocks begin with "Handle 0x..." and a title, followed by indented "Key: value" lines. Lines with
 * deeper indentation belong to lists and are skipped.
 */

/* The first block of a title describes the machine, but each memory module and battery has one. */
static const struct block {
	const char *title;
	Trac__Component part;
	struct tree_row row[6];
} blocks[] = {
	{ "System Information", 0, { { "Manufacturer", DEVICE(maker), 0 },
		{ "Serial Number", DEVICE(serial), IS(SERIAL) }, { "UUID", DEVICE(uuid), IS(UUID) } } },
	{ "Base Board Information", 0, { { "Manufacturer", DEVICE(board_maker), 0 },
		{ "Serial Number", DEVICE(board_serial), IS(BOARD_SERIAL) } } },
	{ "Chassis Information", 0, { { "Serial Number", DEVICE(chassis_serial), IS(CHASSIS_SERIAL) },
		{ "Asset Tag", DEVICE(asset_tag), IS(ASSET_TAG) } } },
	{ "Processor Information", 0, { { "Version", DEVICE(cpu), 0 } } },
	{ "Memory Device", TRAC__COMPONENT__RAM, { { "Serial Number", PART(serial), IS(PART_SERIAL) },
		{ "Manufacturer", PART(maker), 0 }, { "Part Number", PART(model), 0 } } },
	{ "Portable Battery", TRAC__COMPONENT__BATTERY_PACK, {
		{ "SBDS Serial Number", PART(serial), IS(PART_SERIAL) },
		{ "Serial Number", PART(serial), IS(PART_SERIAL) },
		{ "Manufacturer", PART(maker), 0 }, { "Name", PART(model), 0 } } },
};
#define BLOCKS (sizeof blocks / sizeof *blocks)

struct dmi {
	char title[64];
	json_t *block;
	struct report *out;
	char chassis[FOUND_TEXT];
	bool seen[BLOCKS];
};

static int end_block(struct dmi *d, struct fault *f)
{
	struct found_device *m = &d->out->device;
	unsigned i = 0;
	while (i < BLOCKS && strcmp(d->title, blocks[i].title))
		i++;
	if (i == BLOCKS || (d->seen[i] && !blocks[i].part))
		return 0;
	if (blocks[i].part == TRAC__COMPONENT__RAM) {
		/* "4096 MB" or "1 GB", in powers of 1024; "No Module Installed" */
		const char *text = tree_text(d->block, "Size");
		const uint64_t n = tree_number(d->block, "Size");
		text += strspn(text, "0123456789");
		text += strspn(text, " ");
		const unsigned shift = *text == 'k' || *text == 'K' ? 10 : *text == 'M' ? 20
			: *text == 'G' ? 30 : *text == 'T' ? 40 : 0;
		return take_module(d->out, n < 1 << 20 ? n << shift : 0, d->block, blocks[i].row,
				   f);
	}
	if (blocks[i].part)
		return tree_part(d->out, blocks[i].part, 0, d->block, blocks[i].row, f);
	d->seen[i] = true;
	tree_take(m, d->block, blocks[i].row);
	/* boards and processors have a type, too */
	if (!strcmp(d->title, "Chassis Information"))
		tree_words(d->chassis, d->block, "Type");
	if (i == 0)
		found_model(m, tree_text(d->block, "Product Name"), tree_text(d->block, "Version"));
	return 0;
}

int dmidecode_read(struct span bytes, struct report *out, struct fault *f)
{
	struct dmi d = { .block = json_object(), .out = out };
	struct rows rows = { .left = bytes };
	size_t keys = 0;               /* how far those of this block are indented; 0: none yet */
	int rc = 0;
	while (rc >= 0 && rows_next(&rows)) {
		const size_t indent = strspn(rows.row, " \t");
		if (after(rows.row, "Handle 0x")) {
			rc = end_block(&d, f);
			json_object_clear(d.block);
			d.title[0] = '\0';
			keys = 0;
		} else if (!indent && rows.size && rows.size < sizeof d.title) {
			memcpy(d.title, rows.row, rows.size + 1);
		} else if (rows.row[indent]) {
			keys = keys ? keys : indent;
			if (indent && indent == keys)
				tree_line(d.block, rows.row);
		}
	}
	if (rc >= 0)
		rc = end_block(&d, f);
	if (rc >= 0 && !d.seen[0])
		rc = fault_set(f, FAULT_INPUT, "the \"System Information\" section is missing. Run "
					       "dmidecode as root, and save its whole output");
	out->has_device = d.seen[0];
	out->device.type = found_type(d.chassis, out->device.model);
	json_decref(d.block);
	return rc < 0 ? -1 : 0;
}

/* --- lshw -json: a tree, whose root is the machine; disks and memory are leaves --- */

static bool is_class(const json_t *node, const char *name)
{
	return !strcmp(tree_text(node, "class"), name);
}

/* Whether the id is name, with or without an index: "nvme", "nvme:0", "bank:1". */
static bool is_id(const json_t *node, const char *name)
{
	const char *id = tree_text(node, "id");
	size_t size = strlen(name);
	return !strncmp(id, name, size) && (!id[size] || id[size] == ':');
}

/* The first name of the node that is a device file; "" if it has none. */
static const char *lshw_path(const json_t *node)
{
	const json_t *names = tree_at(node, "logicalname");
	const char *name =
		json_string_value(json_is_array(names) ? json_array_get(names, 0) : names);
	return name && after(name, "/dev/") ? name : "";
}

static bool lshw_is_nvme(const json_t *node)
{
	return is_class(node, "storage") && (is_id(node, "nvme") || after(lshw_path(node), "/dev/nvme"));
}

/* lshw gives eMMC memory the class "generic". */
static bool lshw_is_storage(const json_t *node)
{
	return is_class(node, "disk") || lshw_is_nvme(node) || tree_at(node, "capabilities.mmc")
	       || tree_at(node, "capabilities.sd") || after(lshw_path(node), "/dev/mmcblk");
}

/* Takes the size from the node's children: NVMe namespaces, the areas of an eMMC chip, or the
 * medium in a drive. The largest child gives its name to a node that has none. */
static void lshw_add_children(struct report_disk *disk, const json_t *node)
{
	const json_t *list = tree_at(node, "children"), *child;
	uint64_t largest = 0;
	for (size_t i = 0; (child = json_array_get(list, i)); i++) {
		const uint64_t size = is_class(child, "volume") ? 0 : tree_number(child, "size");
		disk->capacity_bytes += size;
		if (size > largest && !*lshw_path(node))
			found_name(disk, lshw_path(child));
		largest = size > largest ? size : largest;
	}
}

static int lshw_disk(struct report *out, const json_t *node, bool usb, struct fault *f)
{
	struct report_disk disk = {
		.by_usb = usb, .is_removable = tree_at(node, "capabilities.removable") != NULL,
		.capacity_bytes = lshw_is_nvme(node) ? 0 : tree_number(node, "size"),
	};
	tree_take(&disk, node, disk_rows);
	found_name(&disk, lshw_path(node));
	snprintf(disk.kind, sizeof disk.kind, "%.30s",
		 tree_at(node, "capabilities.sd") ? "SD" : tree_text(node, "id"));
	if (!disk.capacity_bytes)
		lshw_add_children(&disk, node);
	if (lshw_is_nvme(node))
		found_wire(&disk, "nvme");
	/* lshw writes the serial number of an eMMC chip in decimal, and other tools in hex. */
	if (tree_at(node, "capabilities.mmc") && *disk.serial
	    && !disk.serial[strspn(disk.serial, "0123456789")])
		snprintf(disk.serial, sizeof disk.serial, "0x%08" PRIx64, tree_number(node, "serial"));
	return storage_add(out, &disk, f);
}

/* usb: a node above is a USB device. */
static int lshw_walk(struct report *out, const json_t *node, bool usb, unsigned depth,
		     struct fault *f)
{
	struct found_device *d = &out->device;
	const json_t *list = tree_at(node, "children"), *child;
	int rc = 0;
	if (depth > REPORT_DEPTH_MAX)
		return fault_set(f, FAULT_INPUT, "the JSON field \"children\" is nested more than "
						 "%d levels deep",
				 REPORT_DEPTH_MAX);
	usb = usb || !strncmp(tree_text(node, "businfo"), "usb@", 4);
	if (lshw_is_storage(node))
		return lshw_disk(out, node, usb, f);
	if (is_class(node, "bus") && is_id(node, "core") && !d->board_serial[0])
		tree_take(d, node, board_rows);
	else if (is_class(node, "processor") && !d->cpu[0])
		tree_words(d->cpu, node, "product");
	else if (is_class(node, "memory") && is_id(node, "memory"))
		d->memory_bytes += tree_number(node, "size");
	else if (is_class(node, "memory") && is_id(node, "bank"))
		rc = tree_part(out, TRAC__COMPONENT__RAM, tree_number(node, "size"), node,
			       part_rows, f);
	else if (is_class(node, "power") && is_id(node, "battery"))
		rc = tree_part(out, TRAC__COMPONENT__BATTERY_PACK, 0, node, part_rows, f);
	for (size_t i = 0; rc >= 0 && (child = json_array_get(list, i)); i++)
		rc = lshw_walk(out, child, usb, depth + 1, f);
	return rc < 0 ? -1 : 0;
}

/* Some firmware gives sizes only to the banks. Its own flash chip is a bank, too. */
static uint64_t lshw_sum_banks(const json_t *node)
{
	const json_t *child;
	uint64_t bytes = 0;
	if (strcasestr(tree_text(node, "description"), "flash") || lshw_is_storage(node))
		return 0;
	if (is_class(node, "memory") && is_id(node, "bank"))
		return tree_number(node, "size");
	for (size_t i = 0; (child = json_array_get(tree_at(node, "children"), i)); i++)
		bytes += lshw_sum_banks(child);
	return bytes;
}

int lshw_read(json_t *j, struct report *out, struct fault *f)
{
	/* newer versions write a list of one element */
	const json_t *root = json_is_array(j) ? json_array_get(j, 0) : j;
	struct found_device *d = &out->device;
	char product[FOUND_TEXT];
	if (!is_class(root, "system"))
		return fault_set(f, FAULT_INPUT, "the JSON field \"class\" is \"%.40s\", not "
						 "\"system\". Run lshw -json as root, and save its "
						 "whole output",
						 tree_text(root, "class"));
	out->has_device = true;
	tree_take(d, root, machine_rows);
	/* without the part number in brackets: "HP EliteBook 840 G3 (T9X55EA#ABF)" */
	tree_words(product, root, "product");
	char *bracket = strstr(product, " (");
	if (bracket)
		*bracket = '\0';
	found_model(d, product, tree_text(root, "version"));
	const char *chassis = tree_text(root, "configuration.chassis");
	d->type = found_type(*chassis ? chassis : tree_text(root, "description"), d->model);
	if (lshw_walk(out, root, false, 0, f) < 0)
		return -1;
	if (!d->memory_bytes)
		d->memory_bytes = lshw_sum_banks(root);
	return 0;
}

/* --- agents of GLPI: sizes are in megabytes, of 1000 for disks, of 1024 for memory --- */

/* Devices found by network discovery have their identity in an object of their own. */
static const struct tree_row glpi_machine[] = {
	{ "bios.ssn", DEVICE(serial), IS(SERIAL) },
	{ "bios.smanufacturer", DEVICE(maker), 0 },
	{ "bios.smodel", DEVICE(model), 0 },
	{ "bios.msn", DEVICE(board_serial), IS(BOARD_SERIAL) },
	{ "bios.mmanufacturer", DEVICE(board_maker), 0 },
	{ "bios.assettag", DEVICE(asset_tag), IS(ASSET_TAG) },
	{ "network_device.serial", DEVICE(serial), IS(SERIAL) },
	{ "network_device.manufacturer", DEVICE(maker), 0 },
	{ "network_device.model", DEVICE(model), 0 },
	{ "hardware.uuid", DEVICE(uuid), IS(UUID) },
	{ 0 }
};

/* More than 1 PB is an error in the file. */
static uint64_t megabytes(const json_t *j, const char *path, uint64_t unit)
{
	uint64_t n = tree_number(j, path);
	return n <= 1000000000 ? n * unit : 0;
}

/* Without the serial number of a disk, the agent for Linux reports the identifier of its partition
 * table (a GUID, or 8 hexadecimal digits in lower case) or of its LVM volume. */
static bool is_partition_id(const struct report_disk *m)
{
	char shape[FOUND_TEXT] = "";
	const char *digits = m->serial + (strncmp(m->serial, "0x", 2) ? 0 : 2);
	if (strlen(digits) == 8 && strspn(digits, "0123456789abcdef") == 8)
		return strpbrk(m->serial, "abcdefx") && *m->name && strncmp(m->name, "mmcblk", 6);
	for (size_t i = 0; m->serial[i]; i++)
		shape[i] = m->serial[i] == '-' ? '-' : 'x';
	return !strcmp(shape, "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx")
	       || !strcmp(shape, "xxxxxx-xxxx-xxxx-xxxx-xxxx-xxxx-xxxxxx");
}

static int glpi_storage(struct report *out, const json_t *j, struct fault *f)
{
	const char *type = tree_text(j, "type"), *name = tree_text(j, "name");
	struct report_disk disk = { .capacity_bytes = megabytes(j, "disksize", MB),
				     .capacity_rough = true }, *m = &disk;
	tree_take(m, j, disk_rows);
	snprintf(m->kind, sizeof m->kind, "%.30s", type);
	m->is_removable = strcasestr(type, "removable") != NULL;
	if (storage_is_kernel_name(name))
		found_name(m, name);
	if (is_partition_id(m))
		m->serial[0] = '\0';
	/* OCS on Windows writes the device path as the model, and the model as the name. */
	if (strcasestr(m->model, "PHYSICALDRIVE"))
		tree_words(m->model, j, "name");
	if (strcasestr(m->model, "PHYSICALDRIVE"))
		m->model[0] = '\0';
	found_wire(m, tree_text(j, "description"));
	found_wire(m, tree_text(j, "interface"));
	if (strcasestr(type, "ssd"))
		m->type = TRAC__MEDIUM_TYPE__SSD;
	else if (strcasestr(type, "hdd"))
		m->type = TRAC__MEDIUM_TYPE__HDD;
	if (strcasestr(m->model, "NVMe"))
		found_wire(m, "NVMe");
	return storage_add(out, m, f);
}

static int glpi_memory(struct report *out, const json_t *j, struct fault *f)
{
	return take_module(out, megabytes(j, "capacity", MIB), j, part_rows, f);
}

static int glpi_battery(struct report *out, const json_t *j, struct fault *f)
{
	const uint64_t designed = tree_number(j, "capacity"),
		       real = tree_number(j, "real_capacity");
	const int added = tree_part(out, TRAC__COMPONENT__BATTERY_PACK, 0, j, part_rows, f);
	struct report_part *p = added > 0 ? &out->part[out->part_count - 1] : NULL;
	if (p && designed && real && real <= 2 * designed && designed < UINT32_MAX) {
		p->has_health = true;
		p->health_percent = (uint32_t)(100 * real / designed);
	}
	return added;
}

static void add_imei(struct found_device *d, const char *text)
{
	char *to = !d->imei[0] ? d->imei : !d->other_imei[0] ? d->other_imei : NULL;
	if (to && text)
		found_ident(to, TRAC__IDENTIFIER_KIND__IMEI, text, strlen(text));
}

/* The agent's time, in the zone that the file gives as "+0200". */
static void glpi_time(struct report *out, const json_t *content)
{
	const char *date = tree_text(content, "accesslog.logdate");
	const char *zone = tree_text(content, "operatingsystem.timezone.offset");
	out->time = found_when(date);
	out->time.zoned = false;
	out->time.at.zone_minutes = 0;
	if ((*zone != '+' && *zone != '-') || strspn(zone + 1, "0123456789") != 4 || zone[5])
		return;
	int n = (int)strtol(zone + 1, NULL, 10), minutes = n / 100 * 60 + n % 100;
	if (minutes > 840)
		return;
	out->time.zoned = true;
	out->time.at.zone_minutes = *zone == '-' ? -minutes : minutes;
}

int glpi_json_read(json_t *request, struct report *out, struct fault *f)
{
	static const struct {
		const char *name;
		int (*take)(struct report *out, const json_t *j, struct fault *f);
	} lists[] = {
		{ "storages", glpi_storage },
		{ "memories", glpi_memory },
		{ "batteries", glpi_battery },
	};
	static const struct { const char *item; Trac__DeviceType type;
	} items[] = {
		{ "Phone", TRAC__DEVICE_TYPE__SMARTPHONE },
		{ "Printer", TRAC__DEVICE_TYPE__PRINTER },
		{ "Monitor", TRAC__DEVICE_TYPE__SCREEN },
		{ "NetworkEquipment", TRAC__DEVICE_TYPE__NETWORK_DEVICE },
	};
	struct found_device *d = &out->device;
	json_t *content = tree_at(request, "content"), *modems = tree_at(content, "modems"), *j;
	if (!json_is_object(content))
		return fault_set(f, FAULT_INPUT, "the JSON field \"content\" is missing, so this "
						 "file is not an inventory from a GLPI agent");
	out->has_device = true;
	tree_take(d, content, glpi_machine);
	const char *chassis = tree_text(content, "hardware.chassis_type");
	d->type = found_type(*chassis ? chassis : tree_text(content, "bios.type"), d->model);
	for (size_t i = 0; i < sizeof items / sizeof *items; i++) {
		if (!strcasecmp(tree_text(request, "itemtype"), items[i].item))
			d->type = items[i].type;
	}
	/* Older agents for Android report no chassis. */
	if (!d->type && (strcasestr(tree_text(content, "versionclient"), "android")
			 || strcasestr(tree_text(content, "operatingsystem.name"), "android")
			 || strcasestr(tree_text(content, "hardware.osname"), "android")))
		d->type = TRAC__DEVICE_TYPE__SMARTPHONE;
	/* Android tells no program the serial any more: a phone is known by its IMEIs. That of a
	 * laptop is of a card, which can be moved. */
	const bool is_phone = d->type == TRAC__DEVICE_TYPE__SMARTPHONE
		|| (d->type == TRAC__DEVICE_TYPE__TABLET && !d->serial[0]);
	for (size_t i = 0; is_phone && (j = tree_item(modems, i)); i++) {
		json_t *several = tree_at(j, "imei");
		add_imei(d, json_string_value(several));
		for (size_t k = 0; k < json_array_size(several); k++)
			add_imei(d, json_string_value(json_array_get(several, k)));
	}
	tree_words(d->cpu, tree_item(tree_at(content, "cpus"), 0), "name");
	glpi_time(out, content);
	for (size_t n = 0; n < sizeof lists / sizeof *lists; n++) {
		json_t *list = tree_at(content, lists[n].name);
		for (size_t i = 0; (j = tree_item(list, i)); i++) {
			if (lists[n].take(out, j, f) < 0)
				return fault_prefix(f, "%s", lists[n].name);
		}
	}
	d->memory_rough = !d->memory_bytes;
	if (d->memory_rough)
		d->memory_bytes = megabytes(content, "hardware.memory", MIB);
	return 0;
}

int glpi_xml_read(json_t *all, struct report *out, struct fault *f)
{
	json_t *request = tree_at(all, "request");
	return json_is_object(request) ? glpi_json_read(request, out, f)
		: fault_set(f, FAULT_INPUT, "the REQUEST element is missing, so this is not an "
					    "inventory from a GLPI or FusionInventory agent");
}

/*
 * --- Apple: ideviceinfo and cfgutil for telephones and tablets, system_profiler for computers, as
 * text, also in French, or with -json ---
 */

/* In the text of ideviceinfo, in that of system_profiler, and in its JSON. */
static const struct tree_row apple_machine[] = {
	{ "SerialNumber", DEVICE(serial), IS(SERIAL) },
	{ "Serial Number (system)", DEVICE(serial), IS(SERIAL) },
	{ "serial_number", DEVICE(serial), IS(SERIAL) },
	{ "serialNumber", DEVICE(serial), IS(SERIAL) },
	{ "Numéro de série (système)", DEVICE(serial), IS(SERIAL) },
	{ "IMEI", DEVICE(imei), IS(IMEI) },
	{ "UUID du matériel", DEVICE(uuid), IS(UUID) },
	{ "Identifiant du modèle", DEVICE(model), 0 },
	{ "deviceType", DEVICE(model), 0 },
	{ "Puce", DEVICE(cpu), 0 },
	{ "Nom du processeur", DEVICE(cpu), 0 },
	{ "InternationalMobileEquipmentIdentity", DEVICE(imei), IS(IMEI) },
	{ "InternationalMobileEquipmentIdentity2", DEVICE(other_imei), IS(IMEI) },
	{ "IMEI2", DEVICE(other_imei), IS(IMEI) },
	{ "Hardware UUID", DEVICE(uuid), IS(UUID) },
	{ "platform_UUID", DEVICE(uuid), IS(UUID) },
	{ "ProductType", DEVICE(model), 0 },
	{ "Model Identifier", DEVICE(model), 0 },
	{ "machine_model", DEVICE(model), 0 },
	{ "Chip", DEVICE(cpu), 0 },
	{ "Processor Name", DEVICE(cpu), 0 },
	{ "chip_type", DEVICE(cpu), 0 },
	{ "cpu_type", DEVICE(cpu), 0 },
	{ 0 }
};

/* "Activation Lock Status: Enabled", its French form, or "activation_lock_enabled" in JSON.
 * ideviceinfo prints "fm-activation-locked: WUVT", which is "YES" in Base64. */
static bool apple_is_locked(const json_t *j)
{
	const char *key;
	json_t *value;
	json_object_foreach((json_t *)j, key, value) {
		const char *text = json_string_value(value);
		if (text && strcasestr(key, "activation")
		    && (strcasestr(key, "lock") || strcasestr(key, "verrouillage")))
			return strcasestr(text, "enabled") || after(text, "Activ")
			       || after(text, "WUVT") || after(text, "YES");
	}
	return false;
}

static int apple_take(struct report *out, const json_t *j, struct fault *f)
{
	static const char *const memory[] = { "Memory", "physical_memory", "Mémoire" };
	static const char *const names[] = { "Model Name", "machine_name", "Nom du modèle" };
	struct found_device *d = &out->device;
	char *unit;
	tree_take(d, j, apple_machine);
	if (!d->serial[0])
		return fault_set(f, FAULT_INPUT, "the device's serial number is missing. Save the "
						 "whole output of ideviceinfo or system_profiler "
						 "SPHardwareDataType");
	/* "8 GB", "8 Go", in powers of 1024 */
	for (size_t i = 0; !d->memory_bytes && i < sizeof memory / sizeof *memory; i++) {
		const uint64_t size = strtoull(tree_text(j, memory[i]), &unit, 10);
		if (size < 100000 && (strstr(unit, "GB") || strstr(unit, "Go")))
			d->memory_bytes = size << 30;
	}
	out->has_device = true;
	memcpy(d->maker, "Apple", sizeof "Apple");
	d->type = after(d->model, "iPhone") ? TRAC__DEVICE_TYPE__SMARTPHONE
		: after(d->model, "iPad") ? TRAC__DEVICE_TYPE__TABLET : found_type("", d->model);
	/* Since the M2, the model identifier ("Mac14,2") no longer contains the product family. */
	for (size_t i = 0; !d->type && i < sizeof names / sizeof *names; i++)
		d->type = found_type("", tree_text(j, names[i]));
	d->locks = (unsigned)apple_is_locked(j) << TRAC__LOCK_TYPE__ACTIVATION_LOCK;
	return 0;
}

/* The value of an English key, or else of its French translation. */
static const char *apple_value(const json_t *j, const char *english, const char *french)
{
	return *tree_text(j, english) ? tree_text(j, english) : tree_text(j, french);
}

/* Parses the bytes in "500.11 GB (500,107,862,016 bytes)"; 0 if the text has none. */
static uint64_t apple_size(const char *text)
{
	uint64_t size = 0;
	text += strcspn(text, "(");
	for (; *text && *text != ')' && size < UINT64_C(1) << 56; text++) {
		if (*text >= '0' && *text <= '9')
			size = 10 * size + (uint64_t)(*text - '0');
	}
	return size;
}

/* Takes one block of the text if it describes a disk. A volume has a name such as "disk0s1". */
static int apple_block(const json_t *j, const char *section, struct report *out, struct fault *f)
{
	const char *name = apple_value(j, "BSD Name", "Nom BSD");
	const char *serial = apple_value(j, "Serial Number", "Numéro de série");
	const char *model = apple_value(j, "Model", "Modèle");
	const char *removable = apple_value(j, "Removable Media", "Support amovible");
	struct report_disk disk = {
		.capacity_bytes = apple_size(apple_value(j, "Capacity", "Capacité")),
		.by_usb = after(section, "USB") != NULL,
		.is_removable = after(removable, "Yes") || after(removable, "Oui"),
	};
	const char *number = after(name, "disk");
	if (number ? strchr(number, 's') != NULL : !disk.capacity_bytes || !*serial)
		return 0;
	found_name(&disk, name);
	found_ident(disk.serial, TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, serial, strlen(serial));
	found_words(disk.model, model, strlen(model));
	if (after(section, "Card Reader") || after(section, "Lecteur de carte"))
		snprintf(disk.kind, sizeof disk.kind, "SD");
	return storage_add(out, &disk, f);
}

int apple_read(struct span bytes, struct report *out, struct fault *f)
{
	struct rows rows = { .left = bytes };
	json_t *all = json_object(), *block = json_object();
	char section[32] = "";
	int rc = 0;
	while (rc == 0 && rows_next(&rows)) {
		const char *colon = strrchr(rows.row, ':');
		/* A title ends the block before it. That of a section is not indented. */
		if (colon && !colon[1 + strspn(colon + 1, " ")]) {
			rc = apple_block(block, section, out, f);
			json_object_update(all, block);
			json_object_clear(block);
			if (rows.row[0] != ' ')
				snprintf(section, sizeof section, "%.30s", rows.row);
		}
		tree_line(block, rows.row);
	}
	json_object_update(all, block);
	if (rc == 0 && (apple_block(block, section, out, f) < 0 || apple_take(out, all, f) < 0))
		rc = -1;
	json_decref(block);
	json_decref(all);
	return rc;
}

/* Takes the disks of a list, and of those inside of it. */
static int apple_disks(json_t *list, unsigned depth, struct report *out, struct fault *f)
{
	json_t *j;
	for (size_t i = 0; depth < REPORT_DEPTH_MAX && (j = json_array_get(list, i)); i++) {
		if (apple_disks(tree_at(j, "_items"), depth + 1, out, f) < 0)
			return -1;
		struct report_disk disk = {
			.capacity_bytes = tree_number(j, "size_in_bytes"),
			.is_removable = !strcmp(tree_text(j, "removable_media"), "yes"),
		};
		tree_take(&disk, j, disk_rows);
		found_name(&disk, tree_text(j, "bsd_name"));
		if (storage_add(out, &disk, f) < 0)
			return -1;
	}
	return 0;
}

int apple_json_read(json_t *j, struct report *out, struct fault *f)
{
	if (apple_disks(tree_at(j, "SPNVMeDataType"), 0, out, f) < 0
	    || apple_disks(tree_at(j, "SPSerialATADataType"), 0, out, f) < 0)
		return -1;
	json_t *mac = json_array_get(tree_at(j, "SPHardwareDataType"), 0);
	/* a single one of cfgutil; several are cut into reports */
	const json_t *phone = json_object_iter_value(json_object_iter(tree_at(j, "Output")));
	return apple_take(out, mac ? mac : phone ? phone : j, f);
}

/*
 * --- eReuse Workbench ---
 *
 * A machine, its components, and how their disks were erased; today, what dmidecode and smartctl
 * say. None of these erasures is verified: Workbench runs shred, which reads nothing back, or
 * badblocks, whose findings it does not look at.
 */

static int workbench_erasure(struct report *out, json_t *action, const struct report_disk *m,
			     struct fault *f)
{
	json_t *steps = tree_at(action, "steps");
	bool good = !strcmp(tree_text(action, "severity"), "Info");
	struct report_wipe *e = report_add_wipe(out, m, f);
	if (!e)
		return -1;
	for (size_t i = 0; i < json_array_size(steps); i++)
		good &= !strcmp(tree_text(json_array_get(steps, i), "severity"), "Info");
	snprintf(e->tool, sizeof e->tool, "eReuse Workbench");
	tree_words(e->method, action, "type");
	e->is_erasure = true;
	e->result = good ? TRAC__OUTCOME__SUCCESS : TRAC__OUTCOME__FAILURE;
	e->verification = TRAC__VERIFICATION_TYPE__NO_VERIFICATION;
	e->hidden = TRAC__HIDDEN_AREAS__HIDDEN_UNKNOWN;
	e->passes = (uint32_t)json_array_size(steps);
	if (!good) {
		snprintf(e->doubt, sizeof e->doubt, FAULT_WORDS("Workbench says"));
		tree_words(e->said, action, "severity");
	}
	e->began = found_when(tree_text(action, "startTime"));
	e->ended = found_when(tree_text(action, "endTime"));
	if (!e->ended.known)
		e->ended = out->time;
	const int64_t ms = e->began.known && e->ended.known
		? civil_to_ms(&e->ended.at) - civil_to_ms(&e->began.at) : 0;
	e->duration_seconds = ms > 0 ? (uint32_t)(ms / 1000) : 0;
	tree_hash(action, &e->run);
	return 0;
}

static int workbench_disk_take(struct report *out, const json_t *j, bool solid, struct fault *f)
{
	/* older versions call the actions events */
	json_t *list = tree_at(j, tree_at(j, "actions") ? "actions" : "events"), *action;
	struct report_disk disk = {
		.type = solid ? TRAC__MEDIUM_TYPE__SSD : TRAC__MEDIUM_TYPE__HDD,
		.capacity_bytes = tree_number(j, "size") % 1000000000 * MB, .capacity_rough = true,
	};
	snprintf(disk.name, sizeof disk.name, "%u", out->disk_count + 1);
	tree_take(&disk, j, disk_rows);
	const struct report_disk *m = report_add_disk(out, &disk, f);
	if (!m)
		return -1;
	for (size_t i = 0; (action = json_array_get(list, i)); i++) {
		if (!strncmp(tree_text(action, "type"), "Erase", 5)
		    && workbench_erasure(out, action, m, f) < 0)
			return -1;
	}
	return 0;
}

/* The script of today keeps what dmidecode and smartctl say. */
static int workbench_script(json_t *j, struct report *out, struct fault *f)
{
	const char *dmi = tree_text(j, "data.dmidecode");
	json_t *disks = tree_at(j, "data.smartctl"), *one;
	int rc = dmidecode_read((struct span){ (const uint8_t *)dmi, strlen(dmi) }, out, f);
	disks = disks ? disks : tree_at(j, "data.smart");
	/* a list, which may stand there as a text */
	json_t *own = json_is_string(disks) ? json_loads(json_string_value(disks), 0, NULL) : NULL;
	for (size_t i = 0; rc == 0 && (one = tree_item(own ? own : disks, i)); i++)
		rc = smartctl_read(one, out, f);
	json_decref(own);
	out->time = found_when(tree_text(j, "timestamp"));
	return rc;
}

int workbench_read(json_t *j, struct report *out, struct fault *f)
{
	struct found_device *d = &out->device;
	json_t *machine = tree_at(j, "device"), *list = tree_at(j, "components"), *one;
	int rc = 0;
	if (tree_at(j, "data.dmidecode"))
		return workbench_script(j, out, f);
	if (!json_is_object(machine))
		return fault_set(f, FAULT_INPUT, "the JSON field \"device\" is missing, so this "
						 "file is not an eReuse Workbench snapshot");
	out->has_device = true;
	tree_take(d, machine, machine_rows);
	d->type = found_type(tree_text(machine, "type"), d->model);
	out->time = found_when(tree_text(j, "endTime"));
	for (size_t i = 0; rc >= 0 && (one = json_array_get(list, i)); i++) {
		const char *type = tree_text(one, "type");
		if (!strcmp(type, "HardDrive") || !strcmp(type, "SolidStateDrive"))
			rc = workbench_disk_take(out, one, *type == 'S', f);
		else if (!strcmp(type, "RamModule"))
			rc = take_module(out, tree_number(one, "size") % 1000000000 * MIB, one,
					 part_rows, f);
		else if (!strcmp(type, "Processor") && !d->cpu[0])
			tree_words(d->cpu, one, "model");
		else if (!strcmp(type, "Motherboard") && !d->board_serial[0])
			tree_take(d, one, board_rows);
	}
	return rc < 0 ? -1 : 0;
}
