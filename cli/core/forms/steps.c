/* The questions of forms: kinds, their fields in order, defaults and checks; and how the
 * answers to them are read. */
#include "cli/core/forms/steps.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/fields/body.h"
#include "cli/core/fields/fields.h"
#include "cli/core/forms/forms.h"
#include "cli/core/forms/text.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/erasure_text.h"
#include "proto/base/near.h"
#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/ident/data.h"
#include "proto/ident/fold.h"
#include "proto/input/input.h"
#include "proto/input/value.h"
#include "proto/wire/unpack.h"

/* In the usual order of work, without kinds that do not concern a single device. */
static const char *const kind_name[] = {
	"received", "identified", "audited", "data_erased", "tested", "refurbished_declared",
	"stocked", "made_available", "transfer_sent", "transfer_received", "repaired",
	"upgraded", "os_installed", "graded", "medium_removed", "medium_destroyed", "reserved",
	"returned", "intake_refused", "dismantled", "weee_handed_over", "lost",
	"training_given", "cost_recorded", "medium_received", "locked", "unlocked",
};

/* Why something is asked that a file, a row or a list does not say. */
#define WHEN \
	N_("The file has no date, and the date decides the order of a device's events. Enter a " \
	   "date such as 12/03/2026, or 12/03/2026 14:30.")
#define UNSAID \
	N_("The imported file has no valid value for this field. If you do not know the value, " \
	   "leave the answer empty, and the item stays in the review list.")
#define OF_ALL \
	N_("The imported list lacks this value, and your answer applies to every row. If the " \
	   "value differs between rows, type quit and add a column to the list.")
#define AGREEMENT N_("Agreement with a funder")
/* disk_ask.h replaces this question with a list of choices, unless only one disk can be meant. */
#define OLD_DISK N_("Serial number of the old disk, if you have it")
#define OLD_DESTINATION N_("Where did the old disk go?")

/* The rows of a kind are in the order in which they are asked. "failed" is not a field of tested
 * events: the answer fills grid, version, count and results. Nobody is asked for a shipment, which
 * is known or not. That a disk is wiped or destroyed is never proposed: a person says so. */
static const struct form_step step[] = {
	{ "received", "origin", N_("From a donor or from another workshop?"), .value = "external" },
	{ "received", "donor_type", N_("What type of donor?"), .value = "company",
	  .when = "origin=external",
	  .help = N_("The type of donor decides which rules apply to the device's data and price."),
	  .is_spoken = true },
	{ "received", "donor",
	  N_("SIRET of the donor (needed for its certificate), or a short "
	     "name such as mairie-31"),
	  .optional = true, .when = "origin=external", .is_spoken = true,
	  .help = N_("The SIRET is needed to list the device on its donor's certificate.") },
	{ "received", "asset_tag", N_("Donor's inventory number, such as MUR-0231"),
	  .optional = true, .when = "donor" },
	{ "received", "device_type", N_("What is it?"), .value = "laptop", .is_spoken = true },
	{ "received", "sensitivity", SENSITIVITY_QUESTION, .optional = true,
	  .when = "origin=external", .help = SENSITIVITY_HELP },
	{ "received", "date", N_("When did it arrive?"), .value = NULL },
	{ "received", "lot", N_("Name of the lot, such as MAIRIE-7"), .optional = true,
	  .help = N_("The lot groups these devices in lists, labels and certificates.") },
	{ "received", "agreement", AGREEMENT, .optional = true },
	{ "transfer_received", "date", N_("When did it arrive?"), .value = NULL },
	{ "transfer_received", "agreement", AGREEMENT, .optional = true },
	{ "identified", "device_type", N_("What is it?"), .value = "laptop", .is_spoken = true },
	{ "identified", "brand", N_("Brand"), .optional = true, .is_spoken = true },
	{ "identified", "model", N_("Model"), .optional = true, .is_spoken = true },
	{ "identified", "medium.serial", N_("Serial number of its disk"), .optional = true },
	{ "identified", "medium.type", N_("What kind of disk?"), .value = "other",
	  .when = "medium.serial" },
	{ "identified", "medium.capacity_bytes", N_("Size of the disk, such as 256 GB"),
	  .optional = true, .when = "medium.serial" },
	{ "audited", "decision", N_("What should be done with the device?"), .value = "reuse" },
	{ "audited", "defect", N_("What is wrong with the device? List numbers, such as 3,7"),
	  .optional = true },
	{ "data_erased", "date", N_("On which day was it wiped?"), .value = NULL },
	{ "data_erased", "medium.serial", N_("Serial number of its disk"), .optional = true },
	{ "data_erased", "medium.type", N_("What kind of disk?"), .value = "other",
	  .help = N_("The type of disk is printed on the disk. If you cannot see it, choose "
		     "\"unknown type\".") },
	/* Only a pipe is asked for the level, because its answers are read by position. */
	{ "data_erased", "level", N_("How thoroughly was it wiped?"), .value = "clear",
	  .help = N_("The wipe level \"purge\" means that not even a laboratory can recover the "
		     "data.") },
	{ "data_erased", "technique", N_("How was it wiped?"), .value = "overwrite",
	  .is_chosen = true,
	  .may_be_unstated = true },
	{ "data_erased", FIELD_ENCRYPTED,
	  N_("Was the storage encrypted before the reset? yes or no"),
	  .when = "technique=factory_reset", .is_spoken = true,
	  .help = N_("The donor requires a purge, and a reset is one only if the storage was "
		     "encrypted. The device's security settings show whether it is.") },
	{ "data_erased", "tool", N_("With which tool?"), .value = N_("unknown"),
	  .may_be_unstated = true },
	{ "data_erased", "verification", N_("Was the wipe checked afterwards?"),
	  .help = N_("Full verification means that the wipe tool read back the whole disk."),
	  .may_be_unstated = true },
	{ "data_erased", "result", N_("Did the wipe succeed?"), .value = NULL },
	{ "tested", "failed", N_("What does not work? List numbers, such as 1,2"),
	  .optional = true },
	{ "refurbished_declared", "warranty_months", N_("Months of warranty"), .value = "6",
	  .optional = true },
	{ "stocked", "place", N_("Where is it now?"), .value = "storeroom",
	  .may_be_unstated = true },
	{ "made_available", "to_owner",
	  N_("Does the device go back to the user who brought it? "
	     "yes or no"),
	  .help = N_("Only the user who brought the device for repair may get it back with the "
		     "files that are on it.") },
	{ "made_available", "mode", N_("Given, sold or lent?"), .value = "donation",
	  .is_spoken = true },
	{ "made_available", "price_cents", N_("Unit price in euros"),
	  .when = "mode=solidarity_sale" },
	{ "made_available", "price_cents", N_("Unit price in euros"),
	  .when = "mode=market_sale" },
	{ "made_available", "recipient_type", N_("Which type of recipient?"), .value = "final_user",
	  .help = N_("An intermediary passes the device on to somebody else.") },
	{ "made_available", "public", N_("For which target group?"), .value = "low_income",
	  .is_spoken = true,
	  .help = N_("The network's indicators use this answer. If you are not sure, ask your "
		     "workshop instead of guessing.") },
	{ "made_available", "department", N_("In which département?"),
	  .help = N_("Enter 99 if the device goes to a foreign country."),
	  .may_be_unstated = true },
	{ "made_available", "agreement", AGREEMENT, .optional = true },
	{ "transfer_sent", "recipient", N_("To which workshop? Type its short name"),
	  .value = NULL },
	{ "transfer_sent", "nature",
	  N_("Does the other workshop get ownership, or only possession "
	     "(as in a loan)?"),
	  .value = "ownership",
	  .help = N_("Ownership: the other workshop becomes the owner. Possession: your workshop "
		     "remains the owner. A device that changes owner before it is wiped cannot be "
		     "confirmed as refurbished.") },
	{ "repaired", "operation", N_("What was done?"), .is_spoken = true },
	{ "repaired", ANSWER_OLD_DISK, OLD_DISK, .optional = true, .when = "operation=storage" },
	{ "repaired", ANSWER_OLD_DESTINATION, OLD_DESTINATION, .when = "operation=storage",
	  .is_spoken = true },
	{ "repaired", "result", N_("Did it succeed?"), .value = "success", .is_spoken = true },
	{ "repaired", "part", N_("Was a spare part fitted?"), .optional = true },
	{ "repaired", "minutes", N_("Time spent, in minutes"), .optional = true },
	{ "upgraded", "component", N_("What was changed?"), .value = "ram" },
	{ "upgraded", ANSWER_OLD_DISK, OLD_DISK, .optional = true, .when = "component=disk" },
	{ "upgraded", ANSWER_OLD_DESTINATION, OLD_DESTINATION, .when = "component=disk",
	  .is_spoken = true },
	{ "upgraded", "before_bytes", N_("Size before, such as 4 GB"), .when = "component=ram" },
	{ "upgraded", "before_bytes", N_("Size before, such as 4 GB"), .when = "component=disk" },
	{ "upgraded", "after_bytes", N_("Size after the upgrade, such as 8 GB"),
	  .when = "component=ram" },
	{ "upgraded", "after_bytes", N_("Size after the upgrade, such as 8 GB"),
	  .when = "component=disk" },
	{ "upgraded", "part", N_("Which disk went in?"), .when = "component=disk",
	  .help = N_("A used disk must be wiped, unless its wipe is already recorded."),
	  .is_spoken = true },
	{ "upgraded", "medium.serial", N_("Serial number of its disk"), .optional = true,
	  .when = "component=disk" },
	{ "upgraded", "medium.type", N_("What kind of disk?"), .value = "other",
	  .when = "medium.serial" },
	{ "os_installed", "system", N_("Which system?"), .value = "Debian" },
	{ "os_installed", "version", N_("Which version?"), .value = "12",
	  .may_be_unstated = true },
	{ "os_installed", "licence", N_("Which licence?"), .value = "free_software",
	  .may_be_unstated = true },
	{ "graded", "grade", N_("Which grade?"), .value = "b" },
	{ "medium_removed", "medium.serial", N_("Serial number of its disk"), .optional = true },
	{ "medium_removed", "medium.type", N_("What kind of disk?"), .value = "other" },
	{ "medium_removed", "destination", N_("Where does the disk go?"), .value = "to_destruction",
	  .optional = true },
	{ "medium_removed", "recipient", N_("To which workshop? Type its short name"),
	  .value = NULL },
	{ "medium_destroyed", "medium.serial", N_("Serial number of its disk"), .optional = true },
	{ "medium_destroyed", "medium.type", N_("What kind of disk?"), .value = "other" },
	{ "medium_destroyed", "method", N_("How was it destroyed?"), .value = "shredding",
	  .may_be_unstated = true },
	{ "medium_destroyed", "result", N_("Did the destruction succeed?"), .value = NULL },
	{ "reserved", "need",
	  N_("For which request for equipment is the device reserved? Type the "
	     "request's code, such as n-7f3a9c21"),
	  .value = NULL },
	{ "returned", "reason", N_("Why did it come back?"), .value = "after_sales",
	  .is_spoken = true },
	{ "intake_refused", "reason", N_("Why was it refused?"), .value = "too_old",
	  .is_spoken = true,
	  .may_be_unstated = true },
	{ "intake_refused", "sent_back", N_("Has the donor taken it back? yes or no"),
	  .value = "no", .is_spoken = true },
	{ "dismantled", "part", N_("Which parts were kept? List numbers, such as 1,2"),
	  .value = "ram,disk", .is_spoken = true },
	{ "weee_handed_over", "recipient",
	  N_("Who took the waste away? Type a short name, such as "
	     "ecologic"),
	  .value = NULL,
	  .may_be_unstated = true },
	{ "weee_handed_over", "waste_code", N_("Waste code"), .value = "16 02 14",
	  .may_be_unstated = true },
	{ "weee_handed_over", "weight_grams", N_("Total weight in kg (blank if not weighed)"),
	  .optional = true, .is_spoken = true,
	  .help = N_("The weight of several devices is divided among them. If you have no scales, "
		     "leave this blank: the donor's certificate then gives an estimate.") },
	{ "lost", "nature", N_("Lost or stolen?"), .value = "loss", .is_spoken = true },
	{ "training_given", "people", N_("How many people?"), .value = "1" },
	{ "training_given", "minutes", N_("Time spent, in minutes"), .value = "60" },
	{ "training_given", "type", N_("What kind of training?"), .value = "first_steps" },
	{ "training_given", "frame", N_("On which occasion?"), .value = "at_delivery" },
	{ "training_given", "agreement", AGREEMENT, .optional = true },
	{ "cost_recorded", "item", N_("What was paid for?"), .value = "part" },
	{ "cost_recorded", "amount_cents", N_("Amount in euros"), .value = NULL },
	{ "cost_recorded", "tax_included", N_("Is tax included? yes or no"), .value = "no" },
	{ "medium_received", "medium.serial", N_("Serial number of its disk"), .optional = true },
	{ "medium_received", "medium.type", N_("What kind of disk?"), .value = "other" },
	{ "medium_received", "donor_type", N_("What type of donor?"), .value = "company",
	  .help = N_("The type of donor decides which rules apply to the disk's data."),
	  .is_spoken = true },
	{ "medium_received", "donor",
	  N_("SIRET of the donor (needed for its certificate), or a short name such as mairie-31"),
	  .optional = true,
	  .help = N_("The SIRET is needed to list the disk on its donor's certificate."),
	  .is_spoken = true },
	{ "medium_received", "lot", N_("Name of the lot, such as MAIRIE-7"), .optional = true,
	  .help = N_("The lot groups these devices in lists, labels and certificates.") },
	{ "locked", "lock", N_("Which locks does the device have? List numbers, such as 1,2"),
	  .is_spoken = true },
	{ "unlocked", "lock", N_("Which lock was released? List numbers, such as 1,2"),
	  .optional = true, .is_spoken = true,
	  .help = N_("If you leave this blank, all of the device's locks (such as a BIOS password) "
		     "are recorded as released.") },
	/* what waits for a person, and lists that do not say enough */
	{ "wipe", "medium.serial", N_("Serial number on the disk's label"), .optional = true,
	  .help = N_("This wipe report has no disk serial number, which happens with some "
		     "adapters. Enter the number from the disk's label if it has one.") },
	{ "wipe", "device", N_("Which device has this disk? Scan its label"),
	  .help = N_("Enter the device's serial number, or a label that the network knows. Enter 0 "
		     "for a loose disk that was wiped outside any device and is now in stock.") },
	{ "wipe", "date", N_("On which date?"), .optional = true, .help = WHEN },
	{ "certificate", "medium.serial", N_("Serial number of the disk that was wiped"),
	  .optional = true,
	  .help = N_("The disk's serial number is on the wipe certificate and on the disk. If you "
		     "enter the number, that disk is recorded as wiped. If you do not, the wipe "
		     "applies to whichever disk the device contained on the day of the wipe.") },
	{ "certificate", "device", N_("Which device has this disk? Scan its label"),
	  .optional = true,
	  .help = N_("Enter the device's serial number, or a label that the network knows. You can "
		     "skip this question if the wiped disk is identified by its own serial "
		     "number.") },
	{ "certificate", "date", N_("On which day was it wiped?"), .help = WHEN },
	{ "certificate", "medium.type", N_("What kind of disk?"),
	  .help = N_("The type of disk is printed on the disk. If you cannot see it, choose "
		     "\"unknown type\".") },
	{ "certificate", "tool", N_("With which tool?"),
	  .help = N_("Enter the name of the program that wrote the wipe certificate, such as "
		     "Blancco or KillDisk.") },
	{ "certificate", "technique", N_("How was it wiped?"),
	  .help = N_("Choose the wipe method that the certificate names. If the certificate names "
		     "no method from this list, choose overwrite.") },
	{ "certificate", "verification", N_("Was the wipe checked afterwards?"),
	  .value = "no_verification",
	  .help = N_("Full verification means that the wipe tool read back the whole disk.") },
	{ "certificate", "result", N_("Did the wipe succeed?"),
	  .help = N_("Choose success only if the certificate reports a successful wipe without "
		     "exceptions or errors. If you are not sure, stop here, and the certificate "
		     "stays in the review list.") },
	{ "file", "device", N_("Which device is it? Scan its label"),
	  .help = N_("Enter the device's serial number, or a label that the network knows.") },
	{ "file", "date", N_("On which date?"), .optional = true, .help = WHEN },
	{ "row", "serial", N_("Serial number"), .optional = true, .help = UNSAID },
	{ "row", "maker", N_("Maker"), .optional = true, .help = UNSAID },
	{ "row", "model", N_("Model"), .optional = true, .help = UNSAID },
	{ "row", "date", N_("On which date?"), .optional = true, .help = UNSAID },
	{ "list", "kind", N_("Have these devices arrived at the workshop?"),
	  .help = N_("Devices that are here are recorded as received. If the donor has only "
		     "announced them, import the list again when they arrive.") },
	{ "list", "donor_type", N_("Who gave these devices?"),
	  .help = N_("Your answer records only the type of donor, not a name. The network's "
		     "indicators count devices by type of donor.") },
	{ "list", "date", N_("When did they arrive?"), .when = "kind=received", .help = OF_ALL },
	{ "list", "date", N_("When were the devices announced?"), .when = "kind=donation_announced",
	  .help = OF_ALL },
	{ "list", "date", N_("When did it happen?"), .when = "kind", .help = OF_ALL },
	{ "list", "date", N_("When did the devices arrive, or when were they announced?"),
	  .help = OF_ALL },
};

bool form_step_of(const char *of, unsigned i, struct form_step *out)
{
	for (unsigned at = 0; at < sizeof step / sizeof *step; at++) {
		if (!strcmp(step[at].of, of) && i-- == 0) {
			*out = step[at];
			return true;
		}
	}
	return false;
}

bool form_step_applies(const struct form_step *q, const struct fields *answers)
{
	char name[64];
	const size_t size = q->when ? strcspn(q->when, "=") : 0;
	snprintf(name, sizeof name, "%.*s", (int)size, q->when ? q->when : "");
	const char *value = size ? fields_value(answers, name) : NULL;
	if (!size || !value || !q->when[size])
		return !size || value;
	const struct kind *k = kind_by_name(q->of);
	const ProtobufCFieldDescriptor *d = k ? form_field(k, name) : NULL;
	return d ? word_value(d->descriptor, value) == word_value(d->descriptor, q->when + size + 1)
	       : !strcmp(value, q->when + size + 1);
}

bool form_step_about(const char *of, const char *field, const struct fields *known,
		     struct form_step *out)
{
	for (unsigned i = 0; form_step_of(of, i, out); i++) {
		if (!strcmp(out->field, field) && form_step_applies(out, known))
			return true;
	}
	return false;
}

const struct kind *form_kind_at(unsigned i)
{
	return i < sizeof kind_name / sizeof *kind_name ? kind_by_name(kind_name[i]) : NULL;
}

const char *form_grid_at(Trac__DeviceType type, unsigned i)
{
	const char *word = word_of(&trac__device_type__descriptor, type, false);
	for (unsigned at = 0; word && at < data_grids.count; at++) {
		const struct data_row row = data_row(&data_grids, at);
		const char *const *cell = row.cell;
		if (!strcmp(cell[0], "standard") && !strcmp(cell[2], word)
		    && !strcmp(cell[4], "yes") && i-- == 0)
			return cell[3];
	}
	return NULL;
}

/* "medium.type": the message "medium" of a body type, or NULL when name is plain. */
static const ProtobufCFieldDescriptor *outer_field(const struct kind *k, const char *name,
						   const char **inner)
{
	char outer[64];
	size_t size = strcspn(name, ".");
	if (size >= sizeof outer)
		return NULL;
	memcpy(outer, name, size);
	outer[size] = '\0';
	*inner = name[size] ? name + size + 1 : NULL;
	return protobuf_c_message_descriptor_get_field_by_name(kind_body_type(k), outer);
}

const ProtobufCFieldDescriptor *form_field(const struct kind *k, const char *name)
{
	static const ProtobufCFieldDescriptor encrypted = {
		.name = FIELD_ENCRYPTED, .label = PROTOBUF_C_LABEL_OPTIONAL,
		.type = PROTOBUF_C_TYPE_BOOL,
	};
	const char *inner;
	if (k->tag == TRAC__EVENT__BODY_DATA_ERASED && !strcmp(name, FIELD_ENCRYPTED))
		return &encrypted;
	const ProtobufCFieldDescriptor *d = outer_field(k, name, &inner);
	if (!d || !inner)
		return d;
	if (d->type != PROTOBUF_C_TYPE_MESSAGE)
		return NULL;
	return protobuf_c_message_descriptor_get_field_by_name(d->descriptor, inner);
}

const ProtobufCFieldDescriptor *form_answer_field(const struct kind *k, const char *name)
{
	if (form_may_fit_disk(k) && !strcmp(name, ANSWER_OLD_DESTINATION))
		k = kind_by_tag(TRAC__EVENT__BODY_MEDIUM_REMOVED);
	return form_field(k, name);
}

/* --- checks --- */

Trac__Event *form_event_open(const struct fields *l, const char *name, const char *value,
			     struct fault *f)
{
	static const char *const of_time[] = { "kind", "date", "zone", "id", FIELD_ENCRYPTED };
	struct draft *d = draft_create(kind_by_name(fields_value(l, "kind")));
	Trac__Event *e = NULL;
	struct buffer b;
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < l->count; i++) {
		bool is_left_out = false;
		for (unsigned k = 0; k < sizeof of_time / sizeof *of_time; k++)
			is_left_out |= !strcmp(l->at[i].name, of_time[k]);
		if (!is_left_out)
			rc = draft_set(d, l->at[i].name, l->at[i].value, f);
	}
	if (rc == 0 && name && strcmp(name, FIELD_ENCRYPTED) != 0)
		rc = draft_set(d, name, value, f);
	buffer_init(&b, ENTRY_SIZE_MAX);
	if (rc == 0)
		draft_write(d, &b);
	if (b.failed)
		fault_set(f, FAULT_INPUT, "the event is too large: at most %d bytes fit into an "
					  "entry of the log", ENTRY_SIZE_MAX);
	else if (rc == 0)
		e = event_open((struct span){ b.data, b.used }, f);
	draft_destroy(d);
	buffer_clear(&b);
	return e;
}

#define RULES_MAX 40

/* Refuses what would make one device or disk of two. */
static int check_single(const struct fields *l, const char *name, const char *value,
			struct fault *f)
{
	const char *serial = strcmp(name, "serial") ? NULL : fields_value(l, "serial");
	if (serial && strcmp(serial, value) != 0)
		return fault_set(f, FAULT_INPUT, "this device already has the serial number %s. "
						 "Finish the questions about this device before "
						 "you scan another device",
						 quote_text(serial).text);
	const bool is_tag = !strcmp(name, "asset_tag") || !strcmp(name, "label");
	if ((!strcmp(name, "medium.serial") && ident_is_several(value))
	    || (is_tag && strpbrk(value, ",;")))
		return fault_set(f, FAULT_INPUT, "\"%s\" contains several numbers. Enter only one",
				 quote_text(value).text);
	return fields_check_serial(name, value, f);
}

int form_check_value(const struct fields *l, const char *name, const char *value, struct fault *f)
{
	const struct kind *k = kind_by_name(fields_value(l, "kind"));
	const char *inner = NULL;
	const ProtobufCFieldDescriptor *outer = outer_field(k, name, &inner);
	struct field_rule rule[RULES_MAX];
	unsigned n = 0;
	if (fields_check_structure(name, value, f) < 0 || check_single(l, name, value, f) < 0)
		return -1;
	Trac__Event *e = form_event_open(l, name, value, f);
	const ProtobufCMessage *m = e && outer ? event_body(e, &k) : NULL;
	const size_t count = m && inner ? field_count(m, outer) : 0;
	if (count)
		m = field_message(m, outer, count - 1);
	/* the message by its rules, but nothing is required yet */
	for (const struct field_rule *r = m ? message_rules(m->descriptor) : NULL;
	     r && r->name && n < RULES_MAX - 1; r++) {
		rule[n] = *r;
		rule[n++].required = false;
	}
	rule[n].name = NULL;
	const int rc = m ? message_check(m, rule, inner ? outer->name : k->name, true, f)
		: e && !outer ? 0 : -1;
	unpack_free(e);
	return rc;
}

/* --- words for kinds and answers --- */

/* What people say for the words of kinds and answers: the participles in which the dialogue asks,
 * as in "Given, sold or lent?". of: an enumeration, or KIND. The French words stand without
 * accents, as word_is() compares them. What may mean two things is asked, not guessed. */
#define KIND "kind"
#define UNCLEAR _("\"%s\" may mean \"%s\" or \"%s\". Type the one that you mean")
static const struct participle {
	const char *of, *said[5], *means, *or_else;
} participle[] = {
	{ KIND, { "efface", "erased", "wiped" }, "data_erased", NULL },
	{ KIND, { "detruit", "destroyed" }, "medium_destroyed", NULL },
	{ KIND, { "reconditionne", "refurbished" }, "refurbished_declared", NULL },
	{ KIND, { "expedie", "sent" }, "transfer_sent", NULL },
	{ KIND, { "donne", "given" }, "made_available", NULL },
	{ KIND, { "vendu", "sold" }, "made_available", NULL },
	{ KIND, { "prete", "lent" }, "made_available", NULL },
	{ KIND, { "remis", "handed over" }, "made_available", "weee_handed_over" },
	{ KIND, { "perdu", "vole", "stolen" }, "lost", NULL },
	{ "Mode", { "donne", "given" }, "donation", NULL },
	{ "Mode", { "vendu", "sold" }, "solidarity_sale", "market_sale" },
	{ "Mode", { "prete", "lent" }, "loan", NULL },
	{ "Mode", { "loue", "rented" }, "rental", NULL },
	{ "LossNature", { "perdu", "lost" }, "loss", NULL },
	{ "LossNature", { "vole", "stolen" }, "theft", NULL },
};

/* NULL: none. */
static const struct participle *participle_find(const char *of, const char *line)
{
	for (size_t i = 0; i < sizeof participle / sizeof *participle; i++) {
		const struct participle *p = &participle[i];
		for (unsigned k = 0; !strcmp(p->of, of) && p->said[k]; k++) {
			if (word_is(line, p->said[k]))
				return p;
		}
	}
	return NULL;
}

const struct kind *form_kind_named(const char *word)
{
	for (unsigned i = 0; form_kind_at(i); i++) {
		if (kind_is_called(form_kind_at(i), word))
			return form_kind_at(i);
	}
	const struct participle *p = participle_find(KIND, word);
	return p && !p->or_else ? kind_by_name(p->means) : NULL;
}

bool form_ask_kind(const char *line, bool french, struct buffer *out)
{
	const struct participle *p = participle_find(KIND, line);
	if (!p || !p->or_else)
		return false;
	const struct kind *a = kind_by_name(p->means), *b = kind_by_name(p->or_else);
	write_format(out, UNCLEAR, safe(line), french ? a->label_fr : a->label,
		     french ? b->label_fr : b->label);
	write_format(out, "\n");
	return true;
}

/* --- answers in words --- */

/* Refuses "weak battery" or "battery 60 %", in either order: it works, and who notes it as broken
 * could not call the device refurbished. */
static int refuse_weak_battery(const ProtobufCEnumDescriptor *e, const char *field,
			       const char *text, struct fault *f)
{
	char copy[128], *at = copy, *word;
	bool found = false;
	snprintf(copy, sizeof copy, "%s", text);
	while (e == &trac__function__descriptor && (word = strsep(&at, " ")) != NULL)
		found |= word_value(e, word) == TRAC__FUNCTION__BATTERY;
	if (!found)
		return 0;
	if (!strcmp(field, "defect"))
		return fault_set(f, FAULT_INPUT, "a weak battery is not a defect. To record its "
						 "remaining capacity in percent, type "
						 "battery=PERCENT");
	return fault_set(f, FAULT_INPUT, "a weak battery still works, so do not list it as a "
					 "failed function. To record its remaining capacity in "
					 "percent, type battery=PERCENT when you record the "
					 "\"audited\" event");
}

static const char *label_of(const struct form *s, const char *field)
{
	const char *dot = strchr(field, '.');
	return field_label(dot ? dot + 1 : field, s->french);
}

/* The value of a word, its number or its participle; -1: it may be two, or is none of them. */
static int read_word(const struct form *s, const char *field, const ProtobufCEnumDescriptor *e,
		     const char *one, struct fault *f)
{
	char *end;
	const long number = strtol(one, &end, 10);
	struct buffer words;
	if (*one && !*end && number > 0 && number < 1000 && word_of(e, (int)number, false))
		return (int)number;
	const int value = word_value(e, one);
	if (value > 0)
		return value;
	const struct participle *p = participle_find(e->short_name, one);
	const int means = p ? word_value(e, p->means) : -1;
	if (p)
		return !p->or_else ? means
		       : fault_set(f, FAULT_INPUT, UNCLEAR, quote_text(one).text,
				   word_label(e, means, s->french),
				   word_label(e, word_value(e, p->or_else), s->french));
	if (refuse_weak_battery(e, field, one, f) < 0)
		return -1;
	/* the choices of the question that is asked now stand above it */
	if (s->asked && (!strcmp(s->asked, field) || !strcmp(s->asked, "failed")))
		return fault_set(f, FAULT_INPUT, _("\"%s\" is not in the list"), quote_text(one).text);
	buffer_init(&words, 1024);
	form_append_words(e, s->french, &words);
	fault_set(f, FAULT_INPUT, _("%s: \"%s\" is not one of: %s"), label_of(s, field),
		  quote_text(one).text, text_end(&words));
	buffer_clear(&words);
	return -1;
}

int form_read_words(const struct form *s, const char *field, const ProtobufCEnumDescriptor *e,
		    const char *line, char *out, size_t room, struct fault *f)
{
	char one[128];
	size_t used = 0;
	out[0] = '\0';
	while (*line && used + sizeof one < room) {
		size_t size = strcspn(line, ",");
		const char *from = line;
		line += size + (line[size] != '\0');
		for (; size && *from == ' '; size--)
			from++;
		while (size && from[size - 1] == ' ')
			size--;
		snprintf(one, sizeof one, "%.*s", (int)size, from);
		const int v = read_word(s, field, e, one, f);
		if (v < 0)
			return -1;
		used += (size_t)snprintf(out + used, room - used, "%s%s", used ? "," : "",
					 word_of(e, v, false));
	}
	return 0;
}

/* --- other answers --- */

int form_refuse_number(const char *field, const char *line, struct fault *f)
{
	const bool is_number = *line && !line[strspn(line, "0123456789")] && strlen(line) <= 2;
	if (!is_number || !strcmp(field, "version") || !strcmp(field, "department"))
		return 0;
	return fault_set(f, FAULT_INPUT, "this question expects a name, not the number of a menu "
					 "item. If the name really is this number, put the field's "
					 "name before it: type %1s=%s",
					 field, line);
}

/* Who is asked whether it succeeded, or was checked, answers yes or no: turns that into a word. */
static int read_yes(const struct form *s, const ProtobufCEnumDescriptor *e, const char **line,
		    struct fault *f)
{
	const int all = TRAC__VERIFICATION_TYPE__FULL, some = TRAC__VERIFICATION_TYPE__SAMPLED;
	const bool checks = e == &trac__verification_type__descriptor;
	struct fault ignored;
	bool yes;
	if ((!checks && e != &trac__outcome__descriptor)
	    || value_yes("", *line, &yes, &ignored) < 0)
		return 0;
	if (checks && yes)
		return fault_set(f, FAULT_INPUT, _("how was the wipe checked? Type %d for %s, or "
						   "%d for %s"),
				 all, word_label(e, all, s->french), some,
				 word_label(e, some, s->french));
	*line = checks ? "no_verification" : yes ? "success" : "failure";
	return 0;
}

/* --- to which workshop --- */

bool form_asks_member(const struct form *s, const char *field)
{
	return !strcmp(field, "recipient")
	       && (s->kind->tag == TRAC__EVENT__BODY_TRANSFER_SENT
		   || s->kind->tag == TRAC__EVENT__BODY_MEDIUM_REMOVED);
}

const char *form_member_title(const struct member *m)
{
	return *m->title ? m->title : m->name;
}

/* Iterates over the workshops and hubs that have not left the network. Begin with *at at 0. */
static const struct member *next_member(const struct form *s, unsigned *at)
{
	const struct registry *r = s->known.life ? s->known.life->view.bundle.registry : NULL;
	while (r && *at < registry_count(r)) {
		const struct member *m = registry_member(r, (*at)++);
		if (m->role != TRAC__ROLE__AUTHORITY && member_may_link(m))
			return m;
	}
	return NULL;
}

const struct member *form_member_at(const struct form *s, unsigned i)
{
	const struct member *m;
	for (unsigned at = 0; (m = next_member(s, &at));) {
		if (strcmp(m->name, s->member) != 0 && i-- == 0)
			break;
	}
	return m;
}

static bool is_own_title(const struct form *s, const char *typed)
{
	const struct member *m;
	for (unsigned at = 0; (m = next_member(s, &at));) {
		if (!strcmp(m->name, s->member))
			return word_is(typed, form_member_title(m));
	}
	return false;
}

/* The only workshop that is called so, wholly or by a word of its title; NULL: none, or several. */
static const char *member_called(const struct form *s, const char *typed)
{
	const struct member *other;
	const char *found = NULL;
	unsigned count = 0;
	for (unsigned i = 0; (other = next_member(s, &i));) {
		char title[TITLE_MAX + 1], *at = title, *word;
		bool has_word = false;
		if (!strcmp(other->name, s->member))
			continue;
		if (!strcmp(typed, other->name) || word_is(typed, form_member_title(other)))
			return other->name;
		snprintf(title, sizeof title, "%s", form_member_title(other));
		while ((word = strsep(&at, " ")) != NULL)
			has_word |= *word && word_is(typed, word);
		found = has_word ? other->name : found;
		count += has_word;
	}
	return count == 1 ? found : NULL;
}

/* How many slips lead from the typed text, in capitals, to a name, a title or a word of it; a
 * number above all others: too many. */
static unsigned slips_to(const char *typed, const char *text)
{
	char folded[TEXT_MAX + 1], *at = folded, *word;
	struct near n = near_to(typed);
	fold_capitals(text, folded);
	near_try(&n, folded);
	unsigned least = n.best ? n.slips : UINT_MAX;
	while ((word = strsep(&at, " -")) != NULL) {
		n = near_to(typed);
		near_try(&n, word);
		least = n.best && n.slips < least ? n.slips : least;
	}
	return least;
}

/* The title of the workshop that was probably meant; NULL: none is near. */
static const char *member_near(const struct form *s, const char *typed)
{
	char folded[TEXT_MAX + 1];
	const struct member *m;
	const char *best = NULL;
	unsigned least = UINT_MAX;
	fold_capitals(typed, folded);
	for (unsigned i = 0; (m = next_member(s, &i));) {
		const unsigned name = slips_to(folded, m->name);
		const unsigned title = slips_to(folded, form_member_title(m));
		const unsigned slips = name < title ? name : title;
		best = slips < least ? form_member_title(m) : best;
		least = slips < least ? slips : least;
	}
	return best;
}

/* Turns a number, a name or a title into the name of a workshop. Text that is like none of them
 * stays, as it may be a SIRET; what is nearly one is refused. */
static int read_member(const struct form *s, const char *line, char out[FORM_LINE_MAX + 1],
		       struct fault *f)
{
	char *end;
	const unsigned long number = strtoul(line, &end, 10);
	if (!strcmp(line, s->member) || is_own_title(s, line))
		return fault_set(f, FAULT_INPUT, _("you entered this workshop itself. Enter the "
						   "workshop that receives the device"));
	const struct member *listed = !*end && number && number <= FORM_MEMBERS_SHOWN
					      ? form_member_at(s, (unsigned)number - 1)
					      : NULL;
	const char *name = listed ? listed->name : member_called(s, line);
	const char *near = name || strlen(line) > TEXT_MAX ? NULL : member_near(s, line);
	if (near)
		return fault_set(f, FAULT_INPUT, _("there is no known workshop \"%s\". Did you "
						   "mean %s? To keep the name that you entered, "
						   "type recipient=%s"),
				 quote_text(line).text, near, line);
	snprintf(out, FORM_LINE_MAX + 1, "%s", name ? name : line);
	return 0;
}

/* A larger number without a unit was probably meant as grams. */
#define DEVICE_GRAMS_MAX 100000

/* Writes grams with their unit, so that reading the result again gives the same weight. */
static int read_weight(const struct form *s, const char *line, char out[FORM_LINE_MAX + 1],
		       struct fault *f)
{
	const uint64_t devices = s->device_count ? s->device_count : 1;
	char digits[VALUE_OWN_SIZE];
	struct fault ignored;
	const uint64_t grams = value_own("weight", "weight_grams", line, digits, &ignored) == 0
		? strtoull(digits, NULL, 10) : 0;
	if (grams < devices)
		return fault_set(f, FAULT_INPUT, "\"%s\" is not a weight. Enter kilograms, such as "
				 "6 or 2,1, or nothing if it was not weighed", quote_text(line).text);
	if (grams / devices > DEVICE_GRAMS_MAX && !strpbrk(line, "gGtT"))
		return fault_set(f, FAULT_INPUT, "\"%s\" is very heavy in kilograms. Add the unit, "
				 "g or kg", quote_text(line).text);
	snprintf(out, FORM_LINE_MAX + 1, "%s g", digits);
	return 0;
}

const char *form_keep_grams(const char *field, const char *value, char out[FORM_LINE_MAX + 1])
{
	if (strcmp(field, "weight_grams") != 0 || !*value || value[strspn(value, "0123456789 ")])
		return value;
	snprintf(out, FORM_LINE_MAX + 1, "%s g", value);
	return out;
}

int form_read(const struct form *s, const char *field, const char *line,
	      char out[FORM_LINE_MAX + 1], struct fault *f)
{
	const ProtobufCFieldDescriptor *d = form_answer_field(s->kind, field);
	const bool is_word = d && d->type == PROTOBUF_C_TYPE_ENUM;
	const bool is_number = d && (d->type == PROTOBUF_C_TYPE_UINT32
				     || d->type == PROTOBUF_C_TYPE_UINT64);
	struct fault ignored;
	uint64_t v;
	bool yes;
	if (form_asks_member(s, field))
		return read_member(s, line, out, f);
	if (form_disk_ask(s, field))
		return form_read_disk(s, form_disk_ask(s, field), line, out, f);
	if (!strcmp(field, "weight_grams"))
		return read_weight(s, line, out, f);
	if (is_word && read_yes(s, d->descriptor, &line, f) < 0)
		return -1;
	if (is_word)
		return form_read_words(s, field, d->descriptor, line, out, FORM_LINE_MAX + 1, f);
	/* an amount in euros, or a size in GB, as people say them */
	const bool is_amount = strstr(field, "_cents"), is_size = strstr(field, "_bytes");
	const char *part = is_size ? fields_value(&s->event, "component") : NULL;
	const bool is_memory = part && word_value(&trac__component__descriptor, part)
					       == TRAC__COMPONENT__RAM;
	if ((is_amount || is_size)
	    && value_own(field, is_memory ? "memory_bytes" : field, line, out, &ignored) == 0)
		return 0;
	if (is_amount || is_size)
		return fault_set(f, FAULT_INPUT, is_amount
				 ? _("%s: \"%s\" is not an amount. Enter euros, such as 15 or "
				     "12,50")
				 : _("%s: \"%s\" is not a clear size. Enter it with its unit, such "
				     "as 256 GB or 1 TB"),
				 label_of(s, field), quote_text(line).text);
	/* all else stays as it is typed, when it is such */
	snprintf(out, FORM_LINE_MAX + 1, "%s", line);
	if (d && d->type == PROTOBUF_C_TYPE_STRING)
		return form_refuse_number(field, line, f);
	if (is_number && value_number(field, line, &v, &ignored) < 0)
		return fault_set(f, FAULT_INPUT, _("%s: \"%s\" is not a whole number"),
				 label_of(s, field), quote_text(line).text);
	if (d && d->type == PROTOBUF_C_TYPE_BOOL && value_yes(field, line, &yes, &ignored) < 0)
		return fault_set(f, FAULT_INPUT, _("%s: \"%s\" is neither yes nor no"),
				 label_of(s, field), quote_text(line).text);
	return 0;
}
