/*
 * Certificates of erasing programs: of KillDisk and Blancco, and reports of usody-sanitize. A state
 * is a success only by a word that is known to mean one; what nobody knows is left to a person.
 */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/core/output/csv.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/header.h"
#include "cli/workshop/files/tree.h"
#include "proto/base/character.h"

/* The words of Blancco and KillDisk. "Erased" stands in fingerprints and on the certificate itself,
 * "Successful" in reports. */
static const struct {
	const char *word;
	Trac__Outcome result;
} states[] = {
	{ "Successful", TRAC__OUTCOME__SUCCESS }, { "Erased", TRAC__OUTCOME__SUCCESS },
	{ "Successful with exceptions", TRAC__OUTCOME__PARTIAL },
	{ "Erased with exceptions", TRAC__OUTCOME__PARTIAL },
	{ "Erased with errors", TRAC__OUTCOME__PARTIAL },
	{ "Erased with warnings", TRAC__OUTCOME__PARTIAL },
	{ "Failed", TRAC__OUTCOME__FAILURE }, { "Not erased", TRAC__OUTCOME__FAILURE },
	{ "Cancelled", TRAC__OUTCOME__FAILURE }, { "Canceled", TRAC__OUTCOME__FAILURE },
	{ "Aborted", TRAC__OUTCOME__FAILURE }, { "Interrupted", TRAC__OUTCOME__FAILURE },
};

/* Appends an erasure of that disk by that tool; what: all that the file says of it, which gives its
 * id. NULL: too many. */
static struct report_wipe *certificate_add(struct report *out, const struct report_disk *disk,
					   const char *tool, const json_t *what, struct fault *f)
{
	struct report_wipe *e = disk ? report_add_wipe(out, disk, f) : NULL;
	if (!e)
		return NULL;
	out->is_wipe_log = true;
	e->is_erasure = e->is_untimed = true;
	e->line = out->wipe_count;
	e->hidden = TRAC__HIDDEN_AREAS__HIDDEN_UNKNOWN;
	e->verification = TRAC__VERIFICATION_TYPE__NO_VERIFICATION;
	snprintf(e->tool, sizeof e->tool, "%s", tool);
	tree_hash(what, &e->run);
	return e;
}

/* Makes a success doubtful, unless text, which tells why, is "" or 0; NULL: why says it all. */
static void certificate_doubt(struct report_wipe *e, const char *why, const char *text)
{
	if (e->result != TRAC__OUTCOME__SUCCESS || (text && (!*text || !strcmp(text, "0"))))
		return;
	e->result = TRAC__OUTCOME__PARTIAL;
	snprintf(e->doubt, sizeof e->doubt, "%s", why);
	found_text(e->said, text ? text : "", text ? strlen(text) : 0);
}

/* Sets the result by the word for the state; an unknown word leaves it unspecified. Then how it was
 * erased. commands: rounds by commands of the disk itself, by which a purge is done. Which one it
 * was is rarely said; ATA has one that every disk knows. */
static void certificate_judge(struct report_wipe *e, const struct report_disk *disk,
			      const char *state, const char *standard, uint64_t commands)
{
	found_text(e->said, state, strlen(state));
	for (size_t i = 0; i < sizeof states / sizeof *states; i++) {
		if (!strcasecmp(e->said, states[i].word))
			e->result = states[i].result;
	}
	if (e->result != TRAC__OUTCOME__SUCCESS)
		snprintf(e->doubt, sizeof e->doubt, FAULT_WORDS("the certificate says"));
	found_text(e->method, standard, strlen(standard));
	const bool is_crypto = strcasestr(standard, "crypto");
	if (commands || is_crypto || strcasestr(standard, "purge") || strcasestr(standard, "secure erase"))
		e->technique = is_crypto ? TRAC__ERASURE_TECHNIQUE__CRYPTO_ERASE
			: disk->interface == TRAC__MEDIUM_INTERFACE__SATA
			? TRAC__ERASURE_TECHNIQUE__ATA_SECURE_ERASE
				: TRAC__ERASURE_TECHNIQUE__BLOCK_ERASE;
}

/* --- KillDisk: XML of disks, and beside each how its erasure ended --- */

static int killdisk_pair(struct report *out, const json_t *report, const json_t *disk,
			 const json_t *result, struct fault *f)
{
	static const struct tree_row row[] = {
		{ "device-serial-number", MEDIUM(serial), IS(MEDIUM_SERIAL) },
		{ "device-product", MEDIUM(model), 0 }, { 0 }
	};
	struct report_disk one = { .capacity_bytes = tree_number(disk, "device-size") };
	snprintf(one.name, sizeof one.name, "%u", out->disk_count + 1);
	tree_take(&one, disk, row);
	json_t *both = json_pack("[O, O]", disk, result);
	struct report_wipe *e = certificate_add(out, report_add_disk(out, &one, f), "KillDisk",
						both, f);
	json_decref(both);
	if (!e)
		return -1;
	certificate_judge(e, &one, tree_text(result, "status"), tree_text(result, "method"), 0);
	out->began = out->time = e->ended = found_when(tree_text(report, "created"));
	/* "10%" of the disk was read again, or "100%" */
	const uint64_t percent = tree_number(result, "verification");
	/* That is the setting. Only a success shows that the verification took place. */
	if (!percent || percent > 100 || !strchr(tree_text(result, "verification"), '%')
	    || e->result != TRAC__OUTCOME__SUCCESS)
		return 0;
	e->verification = percent == 100 ? TRAC__VERIFICATION_TYPE__FULL
		: TRAC__VERIFICATION_TYPE__SAMPLED;
	e->verified_percent = (uint32_t)percent;
	e->verified = TRAC__OUTCOME__SUCCESS;
	return 0;
}

int killdisk_read(json_t *all, struct report *out, struct fault *f)
{
	json_t *report = tree_at(all, "report");
	json_t *disks = tree_at(report, "disk"), *results = tree_at(report, "erase-result");
	size_t i = 0;
	int rc = 0;
	for (; rc == 0 && tree_item(disks, i) && tree_item(results, i); i++)
		rc = killdisk_pair(out, report, tree_item(disks, i), tree_item(results, i), f);
	if (rc == 0 && (!i || tree_item(disks, i) || tree_item(results, i)))
		rc = fault_set(f, FAULT_INPUT, "the KillDisk certificate does not give a result "
					       "for every disk");
	return rc;
}

/* --- usody-sanitize, the eraser of eReuse: the commands that were run, and whether they did it
 * --- */

/* Takes the times of the steps, in seconds since 1970, and the command that erased. Returns whether
 * each command of each step ended well: a step calls itself a success before it has looked at its
 * commands. */
static bool sanitize_steps(struct report_wipe *e, const json_t *j)
{
	/* the steps have other names in older reports */
	json_t *steps = tree_at(j, tree_at(j, "steps") ? "steps" : "erasure_steps"), *step, *command;
	bool any = false, good = true;
	for (size_t i = 0; (step = json_array_get(steps, i)); i++) {
		const uint64_t end = tree_number(step, "end_time");
		const uint64_t began = tree_number(step, "start_time");
		if (end > began && began && end < UINT64_C(1) << 36) {
			e->ended.known = e->ended.zoned = true;
			civil_from_ms((int64_t)end * 1000, 0, &e->ended.at);
			e->duration_seconds += (uint32_t)(end - began);
		}
		good &= tree_yes(step, "success") == 1;
		for (size_t k = 0; (command = json_array_get(tree_at(step, "commands"), k)); k++) {
			const char *text = tree_text(command, "command");
			const json_t *code = tree_at(command, "return_code");
			if (strstr(text, "security-erase"))
				e->technique = TRAC__ERASURE_TECHNIQUE__ATA_SECURE_ERASE;
			else if (after(text, "nvme format"))
				e->technique = TRAC__ERASURE_TECHNIQUE__NVME_FORMAT;
			good &= json_is_integer(code) && !json_integer_value(code);
			any = true;
		}
	}
	return any && good;
}

/* NULL with a fault: the report names no disk. */
static const struct report_disk *sanitized_disk(struct report *out, const json_t *j,
						struct fault *f)
{
	static const struct tree_row row[] = { { "serial", MEDIUM(serial), IS(MEDIUM_SERIAL) },
					       { 0 } };
	json_t *smart = tree_at(j, "device_info.export_data.smart");
	const json_t *block = tree_at(j, "device_info.export_data.block");
	if (!block && !smart) {
		fault_set(f, FAULT_INPUT, "the report does not identify the wiped disk");
		return NULL;
	}
	const unsigned at = out->disk_count;
	if (smart && smartctl_read(smart, out, f) < 0)
		return NULL;
	struct report_disk *m = at < out->disk_count ? &out->disk[at]
		: report_add_disk(out, &(struct report_disk){ .capacity_bytes = 0 }, f);
	if (!m)
		return NULL;
	tree_take(m, block, row);
	if (!m->capacity_bytes)
		m->capacity_bytes = tree_number(block, "size");
	m->by_usb = !strcmp(tree_text(block, "tran"), "usb");
	return m;
}

int sanitize_read(json_t *j, struct report *out, struct fault *f)
{
	const char *version = tree_text(j, "version");
	const struct report_disk *disk = sanitized_disk(out, j, f);
	struct report_wipe *e = certificate_add(out, disk, "usody-sanitize", j, f);
	if (!e)
		return -1;
	tree_words(e->method, j, "method.name");
	snprintf(e->version, sizeof e->version, "%.30s",
		 *version ? version : tree_text(j, "sanitize_version"));
	const bool ended_well = sanitize_steps(e, j);
	e->result = tree_yes(j, "result") != 1 ? TRAC__OUTCOME__FAILURE : TRAC__OUTCOME__PARTIAL;
	if (tree_yes(j, "result") != 1) {
		snprintf(e->doubt, sizeof e->doubt, FAULT_WORDS("the report says \"result\": false"));
	} else if (!ended_well) {
		snprintf(e->doubt, sizeof e->doubt, FAULT_WORDS("one of the wipe commands failed"));
	} else if (tree_yes(j, "validation.result") == 0) {
		snprintf(e->doubt, sizeof e->doubt, FAULT_WORDS("the verification of the wipe failed"));
	} else if (tree_yes(j, "validation.result") < 0) {
		e->result = TRAC__OUTCOME__SUCCESS;
	} else {
		e->result = e->verified = TRAC__OUTCOME__SUCCESS;
		e->verification = TRAC__VERIFICATION_TYPE__SAMPLED;
	}
	return 0;
}

/* --- Blancco Drive Eraser: XML, whose report names the machine that wiped the disks --- */

static const struct tree_row blancco_disk[] = { { "target.serial", MEDIUM(serial),
						  IS(MEDIUM_SERIAL) },
						{ "target.model", MEDIUM(model), 0 },
						{ "serial", MEDIUM(serial), IS(MEDIUM_SERIAL) },
						{ "model", MEDIUM(model), 0 },
						{ 0 } };
static const struct tree_row blancco_owner[] = { { "system.serial", DEVICE(serial), IS(SERIAL) },
						 { "system.manufacturer", DEVICE(maker), 0 },
						 { "system.model", DEVICE(model), 0 },
						 { "system serial", DEVICE(serial), IS(SERIAL) },
						 { "system manufacturer", DEVICE(maker), 0 },
						 { "system model", DEVICE(model), 0 },
						 { 0 } };

/* The disk that an erasure was aimed at: one that the machine lists, or else a new one. A target
 * without a serial is matched by its model with a listed disk that has no serial and no erasure. */
static const struct report_disk *blancco_target(struct report *out, const json_t *j,
						struct fault *f)
{
	struct report_disk target = { .capacity_bytes = 0 };
	tree_take(&target, j, blancco_disk);
	for (unsigned i = 0; i < out->disk_count; i++) {
		const struct report_disk *disk = &out->disk[i];
		bool is_free = !strcmp(disk->model, target.model);
		for (unsigned k = 0; k < out->wipe_count; k++)
			is_free &= out->wipe[k].disk != i;
		if (!strcmp(disk->serial, target.serial) && (*target.serial || is_free))
			return disk;
	}
	found_wire(&target, tree_text(j, "target.interface_type"));
	return report_add_disk(out, &target, f);
}

/* Blancco also erases partitions, volumes and files, and reports those as successful. */
static void blancco_check_extent(struct report_wipe *e, const json_t *j,
				 const struct report_disk *disk)
{
	const char *type = tree_text(j, "target.type");
	const uint64_t size = tree_number(j, "target.capacity");
	const uint64_t cleaned = tree_number(j, "cleaned_sectors");
	const bool is_storage = disk->is_of_phone
		&& (strcasestr(type, "internal") || strcasestr(type, "mobile") || !strcasecmp(type, "flash"));
	if (!is_storage && strcasecmp(type, "disk") && strcasecmp(type, "drive")
	    && strcasecmp(type, "device"))
		certificate_doubt(e, FAULT_WORDS("the wipe did not cover a whole disk; the report "
						 "says that its target was of the type"), type);
	/* the margin allows for sizes that were rounded */
	if ((size && size < disk->capacity_bytes - disk->capacity_bytes / 50)
	    || (cleaned && cleaned < tree_number(j, "target.sectors")))
		certificate_doubt(e, FAULT_WORDS("fewer bytes were erased than the disk has"), NULL);
}

/* Returns the text of an entry on one line. The texts of a repeated entry are joined. */
static const char *blancco_message(const json_t *j, const char *path, struct buffer *out)
{
	json_t *entry = tree_at(j, path);
	const size_t count = json_is_array(entry) ? json_array_size(entry) : 1;
	out->used = 0;
	for (size_t i = 0; i < count; i++) {
		const char *at = json_string_value(json_is_array(entry) ? json_array_get(entry, i)
									: entry);
		for (bool is_new_word = true; at && *at; at++) {
			const bool is_space = (unsigned char)*at <= ' ';
			if (!is_space && is_new_word && out->used)
				write_u8(out, ' ');
			if (!is_space)
				write_u8(out, (uint8_t)*at);
			is_new_word = is_space;
		}
	}
	return text_end(out);
}

/* An exception may only inform, as the one that Blancco adds for every SSD, or may mean that data
 * remain. Its text is therefore kept for a person to judge. */
static void blancco_keep_remark(struct report_wipe *e, const char *text)
{
	size_t size = strlen(text);
	hash_bytes(text, size, &e->remark_hash);
	e->is_remark_open = true;
	if (size > REMARK_SIZE - sizeof "...")
		size = character_boundary(text, REMARK_SIZE - sizeof "...");
	snprintf(e->remark, sizeof e->remark, "%.*s%s", (int)size, text, text[size] ? "..." : "");
}

static void blancco_judge(struct report_wipe *e, const json_t *j, const struct report_disk *disk)
{
	static const struct { const char *path, *why; } doubts[] = {
		{ "failed_sectors", FAULT_WORDS("sectors that were not erased:") },
		{ "total_errors", FAULT_WORDS("errors:") },
		{ "failure_message", FAULT_WORDS("the certificate says") },
	};
	struct buffer exception = { .max = SIZE_MAX }, other = { .max = SIZE_MAX };
	const char *remark = blancco_message(j, "exception_message", &exception);
	const bool has_remark = *remark && strcmp(remark, "0") != 0;
	const char *state = tree_text(j, "state");
	if (has_remark && (!strcasecmp(state, "Successful with exceptions")
			   || !strcasecmp(state, "Erased with exceptions")))
		state = "Successful";
	certificate_judge(e, disk, state, tree_text(j, "erasure_standard_name"),
			  tree_number(j, "firmware_rounds"));
	for (size_t i = 0; i < sizeof doubts / sizeof *doubts; i++)
		certificate_doubt(e, doubts[i].why, blancco_message(j, doubts[i].path, &other));
	blancco_check_extent(e, j, disk);
	if (has_remark && e->result == TRAC__OUTCOME__SUCCESS)
		blancco_keep_remark(e, remark);
	buffer_clear(&exception);
	buffer_clear(&other);
}

/* log: the first entry of the report's document log. */
static int blancco_erasure(struct report *out, json_t *j, const struct report_disk *disk,
			   const json_t *log, struct fault *f)
{
	const char *end = tree_text(j, "end_time");
	unsigned hours, minutes, seconds;
	const char *product = tree_text(log, "author.product_name");
	const char *tool = strcasestr(product, "Drive Eraser") ? "Blancco Drive Eraser"
		: strcasestr(product, "Mobile") ? "Blancco Mobile" : "Blancco";
	struct report_wipe *e = certificate_add(out, disk, tool, j, f);
	if (!e)
		return -1;
	snprintf(e->version, sizeof e->version, "%.30s", tree_text(log, "author.product_version"));
	blancco_judge(e, j, disk);
	e->passes = (uint32_t)(tree_number(j, "total_erasure_rounds") % 100);
	if (sscanf(tree_text(j, "elapsed_time"), "%4u:%2u:%2u", &hours, &minutes, &seconds) == 3)
		e->duration_seconds = hours * 3600 + minutes * 60 + seconds;
	e->began = found_when(tree_text(j, "start_time"));
	e->ended = found_when(*end ? end : tree_text(j, "timestamp"));
	if (!e->ended.known)
		e->ended = found_when(tree_text(log, "date"));
	const struct found_time *first = e->began.known ? &e->began : &e->ended;
	if (first->known
	    && (!out->began.known || civil_to_ms(&first->at) < civil_to_ms(&out->began.at)))
		out->began = *first;
	out->time = e->ended;
	return 0;
}

static int blancco_disks(struct report *out, json_t *disks, struct fault *f)
{
	json_t *one;
	for (size_t i = 0; (one = tree_item(disks, i)); i++) {
		struct report_disk disk = { .capacity_bytes = tree_number(one, "capacity") };
		snprintf(disk.name, sizeof disk.name, "%zu", i + 1);
		tree_take(&disk, one, blancco_disk);
		found_wire(&disk, tree_text(one, "interface_type"));
		snprintf(disk.kind, sizeof disk.kind, "%.30s", tree_text(one, "interface_type"));
		if (!report_add_disk(out, &disk, f))
			return -1;
	}
	return 0;
}

/* True if a disk of a phone, or the target of an erasure, is a memory card. */
static bool blancco_is_card(const struct report *out, const json_t *j)
{
	const char *type = tree_text(j, "type"), *serial = tree_text(j, "serial");
	for (unsigned i = 0; *serial && i < out->disk_count; i++) {
		if (!strcmp(out->disk[i].serial, serial))
			return true;
	}
	return strcasestr(type, "SD") || strcasestr(type, "card") || strcasestr(type, "external");
}

static unsigned blancco_locks(const json_t *hardware)
{
	static const struct { const char *path; Trac__LockType lock; } row[] = {
		{ "system.find_my_iphone", TRAC__LOCK_TYPE__ACTIVATION_LOCK },
		{ "system.frp_status", TRAC__LOCK_TYPE__ACTIVATION_LOCK },
		{ "system.mdm_status", TRAC__LOCK_TYPE__MDM },
	};
	unsigned locks = 0;
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		if (cell_answer("is_locked", tree_text(hardware, row[i].path)) == ANSWER_YES)
			locks |= 1u << row[i].lock;
	}
	return locks;
}

/* A report of Blancco's eraser for phones describes the phone, not the computer that erased it. The
 * built-in storage has no serial number, and is added after the memory cards. */
static int blancco_phone(struct report *out, const json_t *hardware, struct fault *f)
{
	static const struct tree_row row[] = {
		{ "system.imei", DEVICE(imei), IS(IMEI) },
		{ "system.imei_two", DEVICE(other_imei), IS(IMEI) }, { 0 }
	};
	struct found_device *d = &out->device;
	struct report_disk storage = { .type = TRAC__MEDIUM_TYPE__FLASH, .capacity_rough = true,
				       .is_of_phone = true };
	json_t *one;
	tree_take(d, hardware, row);
	if (*tree_text(hardware, "system.market_name"))
		tree_words(d->model, hardware, "system.market_name");
	d->type = strcasestr(d->model, "pad") || strcasestr(d->model, "tab")
		? TRAC__DEVICE_TYPE__TABLET : TRAC__DEVICE_TYPE__SMARTPHONE;
	d->locks = blancco_locks(hardware);
	for (size_t i = 0; (one = tree_item(tree_at(hardware, "disks.disk"), i)); i++) {
		struct report_disk card = { .kind = "SD", .name = "SD", .model = "SD card",
					    .capacity_bytes = tree_number(one, "capacity") };
		const bool is_card = blancco_is_card(out, one);
		tree_take(&card, one, blancco_disk);
		if (is_card && !report_add_disk(out, &card, f))
			return -1;
		if (!is_card && !storage.capacity_bytes)
			storage.capacity_bytes = card.capacity_bytes;
	}
	return report_add_disk(out, &storage, f) ? 0 : -1;
}

static int blancco_report(struct report *out, const json_t *data, struct fault *f)
{
	const json_t *hardware = tree_at(data, "blancco_hardware_report");
	const json_t *log = tree_item(tree_at(data, "description.document_log.log_entry"), 0);
	json_t *wipes = tree_at(data, "blancco_erasure_report.erasures.erasure"), *one;
	const char *chassis = tree_text(hardware, "system.chassis_type");
	const bool is_phone = strcasestr(tree_text(log, "author.product_name"), "mobile")
		|| strcasestr(chassis, "mobile");
	tree_take(&out->device, hardware, blancco_owner);
	out->has_device |= hardware || wipes;
	out->device.type = found_type(chassis, out->device.model);
	out->time = found_when(tree_text(log, "date"));
	if (is_phone ? blancco_phone(out, hardware, f) < 0
		     : blancco_disks(out, tree_at(hardware, "disks.disk"), f) < 0)
		return -1;
	for (size_t i = 0; (one = tree_item(wipes, i)); i++) {
		/* A card is no part of the phone, and its erasure says nothing about the phone. */
		if (is_phone && blancco_is_card(out, tree_at(one, "target")))
			continue;
		const struct report_disk *disk = is_phone ? &out->disk[out->disk_count - 1]
			: blancco_target(out, one, f);
		if (blancco_erasure(out, one, disk, log, f) < 0)
			return -1;
		struct report_wipe *e = &out->wipe[out->wipe_count - 1];
		if (is_phone && e->technique != TRAC__ERASURE_TECHNIQUE__CRYPTO_ERASE)
			e->technique = TRAC__ERASURE_TECHNIQUE__FACTORY_RESET;
	}
	if (!out->began.known)
		out->began = out->time;
	if (is_phone)
		out->time = out->began;
	out->is_wipe_log = !is_phone;
	return 0;
}

static int none_told(struct fault *f)
{
	return fault_set(f, FAULT_INPUT, "this Blancco report contains no wipe. Export the report "
					 "that was created after the wipe");
}

int blancco_read(json_t *all, struct report *out, struct fault *f)
{
	json_t *reports = tree_at(all, "root.report"), *report;
	reports = reports ? reports : tree_at(all, "report");
	reports = reports ? reports : all;
	for (size_t n = 0; (report = tree_item(reports, n)); n++) {
		if (blancco_report(out, tree_at(report, "blancco_data"), f) < 0)
			return -1;
	}
	return out->disk_count ? 0 : out->has_device ? report_no_disk("Blancco", f) : none_told(f);
}

/* --- Blancco: the list of reports as CSV --- */

static const char *const titles[] = {
	"erasure state", "disk serial", "disk model", "erasure standard", "report date",
	"system serial", "system manufacturer", "system model",
};

#define DATE_TITLE "report date"
/* What may follow that title. A person can write it, too. */
static const char *const order_marks[] = {
	[DATES_UNDECIDED] = "", [DATES_DAY_FIRST] = " (dd/mm/yyyy)",
	[DATES_MONTH_FIRST] = " (mm/dd/yyyy)", [DATES_MIXED] = " (mixed)",
};

/* The list may have all columns that the console knows. */
#define HEADER_SIZE 8192

static bool has_titles(struct span line, char row[HEADER_SIZE])
{
	const int size = line.size < HEADER_SIZE ? (int)line.size : HEADER_SIZE - 1;
	snprintf(row, HEADER_SIZE, "%.*s", size, (const char *)line.data);
	return strcasestr(row, titles[0]) && strcasestr(row, titles[1]);
}

static struct span first_line(struct span bytes)
{
	const uint8_t *end = memchr(bytes.data, '\n', bytes.size);
	return (struct span){ bytes.data, end ? (size_t)(end - bytes.data) : bytes.size };
}

struct span blancco_find_header(struct span bytes)
{
	char row[HEADER_SIZE], *rest;
	for (size_t at = 0, n = 0; at < bytes.size && n < HEADER_ROWS; n++) {
		const struct span left = { bytes.data + at, bytes.size - at };
		const struct span line = first_line(left);
		at += line.size + 1;
		/* A title row may mention the columns, too, but not as a whole cell. */
		for (rest = has_titles(line, row) ? row : NULL; rest;) {
			const char *cell = strsep(&rest, ",;\t\"\r");
			char title[FOUND_TEXT];
			found_text(title, cell, strlen(cell));
			if (!strcasecmp(title, titles[0]))
				return line;
		}
	}
	return first_line(bytes);
}

/* Reads the rows of a list as objects, whose keys are the titles in lower case. */
struct blancco_list {
	struct csv csv;
	FILE *in;
	char separator;
	enum date_order stated;        /* in the title of the dates */
	json_t *titles, *row;
};

/* list_end() is due also after a failure. */
static int list_begin(struct blancco_list *l, struct span bytes, struct fault *f)
{
	const struct span header = blancco_find_header(bytes);
	bytes = (struct span){ header.data, bytes.size - (size_t)(header.data - bytes.data) };
	*l = (struct blancco_list){ .in = fmemopen((void *)bytes.data, bytes.size, "r"),
				    .titles = json_array(), .row = json_object() };
	l->separator = memchr(bytes.data, ';', header.size) ? ';'
		: memchr(bytes.data, '\t', header.size) ? '\t' : ',';
	const int got = csv_open(&l->csv, l->in, l->separator, f) < 0 ? -1 : csv_next(&l->csv, f);
	for (unsigned i = 0; got > 0 && i < l->csv.cells; i++) {
		char title[FOUND_TEXT];
		found_text(title, l->csv.cell[i], strlen(l->csv.cell[i]));
		for (char *at = title; *at; at++)
			*at = (char)tolower((unsigned char)*at);
		const char *mark = after(title, DATE_TITLE);
		for (int k = DATES_DAY_FIRST; mark && k <= DATES_MIXED; k++) {
			if (!after(mark, order_marks[k]))
				continue;
			l->stated = (enum date_order)k;
			title[strlen(DATE_TITLE)] = '\0';
		}
		json_array_append_new(l->titles, json_string(title));
	}
	return got;
}

static int list_row(struct blancco_list *l, struct fault *f)
{
	const int got = csv_next(&l->csv, f);
	json_object_clear(l->row);
	for (unsigned i = 0; got > 0 && i < l->csv.cells && i < json_array_size(l->titles); i++)
		json_object_set_new(l->row, json_string_value(json_array_get(l->titles, i)),
				    json_string(l->csv.cell[i]));
	return got;
}

static void list_end(struct blancco_list *l)
{
	csv_close(&l->csv);
	if (l->in)
		fclose(l->in);
	json_decref(l->titles);
	json_decref(l->row);
}

enum date_order blancco_date_order(struct span list, enum date_order answer,
				   char ambiguous[FOUND_TEXT])
{
	struct blancco_list l;
	struct fault f = { .code = FAULT_NONE };
	int got = list_begin(&l, list, &f) > 0;
	enum date_order order = l.stated;
	ambiguous[0] = '\0';
	while (got > 0 || (got < 0 && f.code == FAULT_INPUT)) {
		got = list_row(&l, &f);
		const char *date = tree_text(l.row, DATE_TITLE);
		order |= date_order_shown(date);
		if (!*ambiguous && date_is_ambiguous(date))
			found_text(ambiguous, date, strlen(date));
	}
	list_end(&l);
	/* Spreadsheets use semicolons in countries that write the day first. */
	if (!order)
		order = answer ? answer : l.separator == ';' ? DATES_DAY_FIRST : DATES_UNDECIDED;
	if (order)
		ambiguous[0] = '\0';
	return order;
}

void blancco_write_row(struct span header, struct span row, enum date_order order,
		       struct buffer *out)
{
	char ambiguous[FOUND_TEXT];
	size_t at = 0;
	write_bytes(out, header.data, header.size);
	write_bytes(out, row.data, row.size);
	if (out->failed || !order)
		return;
	const enum date_order alone = blancco_date_order((struct span){ out->data, out->used },
							 DATES_UNDECIDED, ambiguous);
	const size_t size = strlen(DATE_TITLE);
	while (at + size <= header.size
	       && strncasecmp((const char *)header.data + at, DATE_TITLE, size))
		at++;
	if (alone == order || (!alone && !*ambiguous) || at + size > header.size)
		return;
	out->used = at + size;
	write_format(out, "%s", order_marks[order]);
	write_bytes(out, header.data + at + size, header.size - at - size);
	write_bytes(out, row.data, row.size);
}

/* j: the cells of the row by their titles. */
static int blancco_row(struct report *out, const json_t *j, enum date_order order, unsigned line,
		       struct fault *f)
{
	static const struct tree_row row[] = {
		{ "disk serial", MEDIUM(serial), IS(MEDIUM_SERIAL) }, { "disk model", MEDIUM(model), 0 }, { 0 }
	};
	char all[2048] = "";
	struct report_disk disk = { .capacity_bytes = 0 };
	for (size_t i = 0; i < sizeof titles / sizeof *titles; i++)
		snprintf(all + strlen(all), sizeof all - strlen(all), "%.200s\n",
			 tree_text(j, titles[i]));
	tree_take(&disk, j, row);
	struct report_wipe *e = certificate_add(out, report_add_disk(out, &disk, f), "Blancco", j,
						f);
	if (!e)
		return -1;
	hash_bytes(all, strlen(all), &e->run);
	tree_take(&out->device, j, blancco_owner);
	out->has_device = true;
	certificate_judge(e, &disk, tree_text(j, "erasure state"), tree_text(j, "erasure standard"), 0);
	out->began = e->ended = found_when_ordered(tree_text(j, DATE_TITLE), order);
	/* Without a time of day, nothing shows that a success came after a failure of the same day.
	 * The failure therefore counts as the later one. */
	if (e->ended.is_day_only && e->result != TRAC__OUTCOME__SUCCESS)
		e->ended.at.second = 1;
	out->time = e->ended;
	e->line = line;
	return 0;
}

bool blancco_is_csv(struct span bytes)
{
	char row[HEADER_SIZE];
	return has_titles(blancco_find_header(bytes), row);
}

/* Reads the titles and one row: recognise.c puts them together. */
int blancco_csv_read(struct span bytes, struct report *out, struct fault *f)
{
	struct blancco_list l;
	char ambiguous[FOUND_TEXT];
	const enum date_order order = blancco_date_order(bytes, DATES_UNDECIDED, ambiguous);
	int got = list_begin(&l, bytes, f);
	while (got > 0 && !out->wipe_count && (got = list_row(&l, f)) > 0) {
		if (*tree_text(l.row, titles[0]) || *tree_text(l.row, titles[1]))
			got = blancco_row(out, l.row, order, l.csv.row_line, f);
	}
	list_end(&l);
	return got < 0 ? -1 : out->wipe_count ? 0 : none_told(f);
}
