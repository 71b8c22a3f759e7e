/*
 * Finds doubts about erasures that are recorded as successful: details that cannot be true. The
 * speed limits of interfaces are in conf/data/law.tsv.
 */
#include "proto/event/doubt.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "proto/event/event.h"
#include "proto/event/fact.h"
#include "proto/event/law.h"

/* Capacities that other events give may be rounded: 256 can stand for 238 to 256. */
#define ROUNDED(bytes) ((bytes) / 10 * 9)

static const struct {
	const char *name, *label, *label_fr;
} doubts[DOUBTS] = {
	{ "too_fast", "faster than the interface carries",
		"plus rapide que l'interface ne le permet" },
	{ "too_little", "fewer bytes than the medium holds",
		"moins d'octets que le support n'en contient" },
	{ "same_report", "its report serves another medium too",
		"son rapport sert aussi pour un autre support" },
	{ "hidden_left", "hidden areas were left", "des zones cachées sont restées" },
	{ "degaussed_flash", "flash memory cannot be degaussed",
		"la mémoire flash ne se démagnétise pas" },
	{ "flash_purge", "overwriting flash is no purge",
		"réécrire de la mémoire flash n'est pas une purge" },
	{ "contradiction", "its fields contradict each other",
		"ses champs se contredisent" },
	{ "technique", "such a medium has no such command",
		"un tel support n'a pas cette commande" },
	{ "shared_serial", "another disk has its serial, too",
		"un autre disque a le même numéro de série" },
};

static unsigned place_of(enum doubt d)
{
	unsigned at = 0;
	while (at < DOUBTS - 1 && (unsigned)d != 1u << at)
		at++;
	assert((unsigned)d == 1u << at);
	return at;
}

const char *doubt_name(enum doubt d)
{
	return doubts[place_of(d)].name;
}

const char *doubt_label(enum doubt d, bool fr)
{
	return fr ? doubts[place_of(d)].label_fr : doubts[place_of(d)].label;
}

/* --- what other events say about the medium --- */

struct known {
	Trac__MediumType type;
	uint64_t capacity_bytes;
	bool rounded;                 /* capacity_bytes comes from another event */
};

static struct known know(const Trac__Medium *m, Trac__MediumType type, uint64_t capacity_bytes)
{
	const bool has_capacity = m && m->capacity_bytes;
	return (struct known){
		.type = m && m->type ? m->type : type,
		.capacity_bytes = has_capacity ? m->capacity_bytes : capacity_bytes,
		.rounded = !has_capacity,
	};
}

/* --- single doubts --- */

static uint64_t speed_of(const char *kind, const ProtobufCEnumDescriptor *words, int value,
			 int day)
{
	char parameter[40];
	const char *word = value > 0 ? word_of(words, value, false) : kind;
	if (!word)
		return UINT64_MAX;
	snprintf(parameter, sizeof parameter, "speed_%s", word);
	int64_t speed = law_value(parameter, day, NULL);
	return speed < 0 ? UINT64_MAX : (uint64_t)speed;
}

/* Highest possible speed in bytes a second: the lower one of interface and medium. */
static uint64_t speed_limit(const Trac__Medium *m, Trac__MediumType type, int day)
{
	uint64_t medium = speed_of("other", &trac__medium_type__descriptor, (int)type, day);
	uint64_t wire = UINT64_MAX;
	if (m && m->has_interface)
		wire = speed_of(NULL, &trac__medium_interface__descriptor, (int)m->interface,
				day);
	return wire < medium ? wire : medium;
}

/* Only overwriting transfers the data. Other techniques are commands that may take seconds. */
static bool is_too_fast(const Trac__DataErased *b, const struct known *k, int day)
{
	uint64_t bytes = b->has_erased_bytes ? b->erased_bytes : k->capacity_bytes;
	uint64_t passes = b->passes ? b->passes : 1;
	if (b->technique != TRAC__ERASURE_TECHNIQUE__OVERWRITE || !b->has_duration_seconds)
		return false;
	/* the last second may have just begun */
	uint64_t seconds = (uint64_t)b->duration_seconds + 1;
	return bytes / seconds > speed_limit(b->medium, k->type, day) / passes;
}

static bool is_too_little(const Trac__DataErased *b, const struct known *k)
{
	uint64_t least = k->rounded ? ROUNDED(k->capacity_bytes) : k->capacity_bytes;
	return b->has_erased_bytes && b->erased_bytes < least;
}

static bool contradicts_itself(const Trac__DataErased *b)
{
	bool none = b->verification == TRAC__VERIFICATION_TYPE__NO_VERIFICATION;
	if (b->has_verification_result && b->verification_result != TRAC__OUTCOME__SUCCESS)
		return true;
	if (none && (b->has_verification_result || b->verified_percent > 0))
		return true;
	return b->verification == TRAC__VERIFICATION_TYPE__FULL && b->has_verified_percent
	       && b->verified_percent < 100;
}

/* True if a medium of this type does not have the command. NVMe disks are often recorded as "ssd",
 * which raises no doubt. */
static bool has_no_such_command(const Trac__DataErased *b, Trac__MediumType type)
{
	bool disk = type == TRAC__MEDIUM_TYPE__HDD, emmc = type == TRAC__MEDIUM_TYPE__EMMC;
	if (b->technique == TRAC__ERASURE_TECHNIQUE__NVME_FORMAT)
		return disk || emmc;
	if (b->technique == TRAC__ERASURE_TECHNIQUE__BLOCK_ERASE)
		return disk;
	return b->technique == TRAC__ERASURE_TECHNIQUE__ATA_SECURE_ERASE
	       && (emmc || type == TRAC__MEDIUM_TYPE__NVME);
}

static unsigned doubts_of_erasure(const Trac__DataErased *b, const struct known *k, int day)
{
	unsigned bits = 0;
	bool purge = b->level == TRAC__ERASURE_LEVEL__PURGE;
	if (is_too_fast(b, k, day))
		bits |= DOUBT_TOO_FAST;
	if (is_too_little(b, k))
		bits |= DOUBT_TOO_LITTLE;
	if (b->hidden_areas == TRAC__HIDDEN_AREAS__HIDDEN_LEFT)
		bits |= DOUBT_HIDDEN_LEFT;
	if (purge && medium_is_flash(k->type)
	    && b->technique == TRAC__ERASURE_TECHNIQUE__OVERWRITE)
		bits |= DOUBT_FLASH_PURGE;
	if (contradicts_itself(b))
		bits |= DOUBT_CONTRADICTION;
	if (has_no_such_command(b, k->type))
		bits |= DOUBT_TECHNIQUE;
	return bits;
}

unsigned erasure_own_doubts(const Trac__Event *e, Trac__MediumType type, uint64_t capacity_bytes)
{
	if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED
	    && e->data_erased->result == TRAC__OUTCOME__SUCCESS) {
		const struct known k = know(e->data_erased->medium, type, capacity_bytes);
		return doubts_of_erasure(e->data_erased, &k, event_day(e));
	}
	if (e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED
	    && e->medium_destroyed->result == TRAC__OUTCOME__SUCCESS
	    && e->medium_destroyed->method == TRAC__DESTRUCTION_METHOD__DEGAUSSING) {
		const struct known k = know(e->medium_destroyed->medium, type, capacity_bytes);
		return medium_is_flash(k.type) ? DOUBT_DEGAUSSED_FLASH : 0;
	}
	return 0;
}

static bool is_same_text(const char *a, const char *b)
{
	return strcmp(a ? a : "", b ? b : "") == 0;
}

/* True if the erasure had begun at that time. Foreign times may have any value, so this avoids
 * overflow. */
static bool is_begun_by(const Trac__Event *a, int64_t ms)
{
	uint64_t lasted = (uint64_t)a->data_erased->duration_seconds * 1000;
	return a->time_ms <= ms || (uint64_t)a->time_ms - (uint64_t)ms <= lasted;
}

bool erasures_are_one_run(const Trac__Event *a, const Trac__Event *b)
{
	const Trac__DataErased *left = a->data_erased, *right = b->data_erased;
	return is_same_text(left->tool, right->tool)
	       && is_same_text(left->tool_version, right->tool_version)
	       && is_begun_by(a, b->time_ms) && is_begun_by(b, a->time_ms);
}
