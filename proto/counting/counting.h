/*
 * Counting: what the history of a device contributes to the indicators. Pure.
 *
 * Contributions with equal dimensions add up to a cell, and cells add up to measures. A
 * contribution depends only on the history. A node can therefore apply the difference when a
 * history changes, and two hubs with the same logs have the same cells.
 *
 * Devices count once in each cycle, and costs, training and similar events count one by one.
 * Corrected and invalid events do not count. doc/indicators.md has the definitions.
 */
#ifndef TRAC_PROTO_COUNTING_H
#define TRAC_PROTO_COUNTING_H

#include "proto/calendar/month.h"
#include "proto/counting/totals_plan.h"
#include "proto/device/device.h"

/* The version of the counting rules. Raise it when the same events give other measures; each node
 * then counts all devices again. */
#define FOLD_RULES 30
/* The first version with the current rule for "erased". After older ones, trac reassess is due. */
#define FOLD_RULES_EVIDENCE 27

/* Replaces the missing département of a hand-over while its workshop counts it. The device then has
 * the workshop's département as its destination, which I09 does not consider known. */
#define DEPARTMENT_ASSUMED "="

/* --- contributions --- */

/* The kinds of contribution. By default, number is 1, and amount and detail are 0. */
enum counter {
	COUNT_COLLECTED = 1,    /* party: donor; detail: enum fate, FATE_ bits */
	COUNT_REFURBISHED = 2,  /* party: donor; detail: MADE_ bits */
	COUNT_DISTRIBUTED = 3,  /* party: prescriber; detail: DIST_ bits; amount: price */
	COUNT_DELAY = 4,        /* a distribution; detail: days since its collection */
	COUNT_WEEE = 5,         /* party: recipient; number: 1 for each cycle; amount: grams */
	COUNT_COST = 6,         /* detail: enum CostItem, COST_WITH_TAX; number: minutes;
	                            * amount: cents */
	COUNT_TRAINING = 7,     /* detail: enum TrainingType; number: people; amount: minutes */
	COUNT_SATISFACTION = 8, /* detail: score; number: answers; amount: score * answers */
	COUNT_NEED = 9,         /* a household's request */
	COUNT_HANDOVER = 10,    /* to a final user, for good; detail: 1 if the device came back
	                            * to after-sales within a year */
	COUNT_STOCK = 11,       /* in stock; detail: the day of the month since when */
	COUNT_LAPSED = 12,      /* declared refurbished, but that does not hold; detail: enum
	                            * lapse */
	COUNT_STATED = 13,      /* a sum of deleted households, or a prescriber of a total;
	                            * detail: place in stated_measure; number: may be
	                            * below 0, as a complement of two */
	COUNT_COVERAGE = 14,    /* hand-overs that need a report, or that a report covers
	                            *; detail: enum coverage */
	COUNT_WEIGHED = 15,     /* a distribution of a device that was weighed; amount: grams */
	/* This hand-over is not the one that I03t counts for its cycle. Its detail has DIST_ bits
	 * only for what no earlier hand-over has counted. */
	COUNT_FURTHER = 16,
	COUNT_ARRIVED = 17,  /* a device entered the stock of a member; party: PARTY_ */
	COUNT_DEPARTED = 18, /* it left that stock; party: PARTY_ */
	/* A hand-over in I03 whose device another workshop may have counted before. */
	COUNT_REPEATED = 19,
	COUNT_HIDDEN =
		20,       /* a hand-over whose household is private; detail: a bit for each trait */
	COUNT_TOTAL = 21, /* a sum in a total of one month; detail: enum total_column */
	/* The same in a total of several months, under the last of them. The field `agreement`
	 * identifies the total. Its other details are those of enum pooled. */
	COUNT_POOLED = 22,
	COUNTER_LAST = COUNT_POOLED,
};

/* Where a device came from, or where it went. trac indicators --by party prints these names. */
#define PARTY_DONOR "donor"
#define PARTY_WORKSHOP "workshop"
#define PARTY_RETURN "return"
#define PARTY_USER "final_user"
#define PARTY_ORGANISATION "organisation" /* an intermediary or a public body */
#define PARTY_OWNER "owner"               /* a hand-back after a repair */
#define PARTY_CANCELLED "cancelled"       /* by a delivery error or a refund */
#define PARTY_WASTE "recycling"
#define PARTY_PARTS "parts"
#define PARTY_LOST "lost"
#define PARTY_OTHER "unrecorded"

/* A flag in the detail of a cost: its amount includes tax. */
enum { COST_WITH_TAX = 256, COST_ITEM_MASK = 255 };

/* The private database has cells with the first three values. The others are in the order in which
 * the backlog needs them. */
enum coverage {
	/* A hand-over whose household stays at the workshop. The amount is its rank, which is the
	 * entry_rank() of its first version. */
	COVERAGE_KEPT,
	COVERAGE_KEPT_PRICE, /* the same, and its mode and price stay there too */
	COVERAGE_RETAINED,   /* number: such hand-overs in the sums of deleted households */
	COVERAGE_COUNTABLE,  /* one that can count in I03; amount: its rank */
	COVERAGE_UNTYPED,    /* one that could, if its device had a type */
	COVERAGE_SHARED,     /* one whose device has events of other members */
	COVERAGE_CHANGED,    /* an entry that may change a hand-over; amount: the rank of that */
	COVERAGE_TOTAL,      /* number: hand-overs in totals; amount: CoveredMonth.changes */
	COVERAGE_UNCHECKED,  /* number: the same in a report of 1.6.0, which states no changes */
	COVERAGE_COMPARED,   /* number: the same in totals that state their countable ones */
	COVERAGE_COUNTED,    /* number: CoveredMonth.countable; amount: the sum of their ranks */
	/* number: hand-overs whose totals have only I03 by destination; amount: hand-overs that
	 * have no destination there */
	COVERAGE_UNPLACED,
	COVERAGE_DECLARED, /* number: hand-overs for which the authority has declared I03 */
	/* number: at most so many of a total went to the destination; amount:
	 * CoveredMonth.withdrawn. The field `agreement` identifies the total. */
	COVERAGE_DESTINATION,
};

/* What the log shows of a private hand-over. */
enum trait {
	TRAIT_HIDDEN,    /* holds for each */
	TRAIT_FIRST,     /* it counts in I03t */
	TRAIT_COUNTABLE, /* it can count in I03, or could if its device had a type */
	TRAIT_COUNTABLE_ERASED,
	TRAIT_COUNTABLE_TESTED,
	TRAIT_COUNTABLE_CONFIRMED,
	TRAIT_REPEATED, /* it is countable, but another workshop may have counted the device */
	TRAIT_DATA_LEFT,
	TRAIT_CARBON, /* it earns CO2e; sums have the grams */
	TRAIT_CAPPED, /* a public body gave the device, so its price has a cap */
	/* The others hold only with TRAIT_FIRST. */
	TRAIT_ERASED,
	TRAIT_ORIGIN_KNOWN,
	TRAIT_COLLECTED_HERE,
	TRAIT_MADE_HERE, /* it was refurbished in the département of the hand-over */
	TRAIT_ALL_HERE,  /* both of these */
	TRAIT_OTHER_TYPE,
	TRAIT_CARBON_KNOWN, /* It follows from the type and the month, and has no bit. */
	TRAIT_COUNT
};

/* The sums of a total. Logs contain the first SUMS_SENT, so their order is fixed. */
enum total_column {
	SUM_HAND_OVERS,
	SUM_FNE,
	SUM_COMPLETE, /* hand-overs of I03t that state all that I03 needs */
	SUM_SOLIDARITY,
	SUM_PRICED,
	SUM_PRICE,
	SUM_PRIORITY,
	SUM_PRIORITY_KNOWN,
	SUM_NEEDS_MET,
	SUM_COMMITTED,
	SUM_GOAL_KNOWN,
	SUMS_SENT,
	/* The bounds of those of SUM_GOAL_KNOWN that stayed in the workshop's département. */
	SUM_HERE_LEAST = SUMS_SENT,
	SUM_HERE_MOST,
	/* Only totals up to 2.0.0 have these, from which counts were published. */
	SUM_OLD_FIRST,
	SUM_OLD_ERASED,
	SUM_OLD_TESTED,
	SUM_OLD_CONFIRMED,
	SUM_OLD_OTHER_TYPE,
	SUM_OLD_NOT_MADE,
	SUM_OLD_OVER_CAP,
	SUM_COUNT
};

enum pooled {
	POOLED_SIZE = SUM_COUNT, /* number: all hand-overs of the total */
	POOLED_DECLARED,         /* the same, if the authority has declared it */
	/* number: those of the cell's month. The last month of the total is added to this value. */
	POOLED_MONTH,
};

/* Returns a number that orders the entries of one member. */
uint64_t entry_rank(unsigned epoch, uint64_t index);

/* The fate of a collected cycle. */
enum fate {
	FATE_UNDERWAY,
	FATE_DISTRIBUTED,
	FATE_STOCK,
	FATE_PARTS,
	FATE_WEEE,
	FATE_REFUSED,
	FATE_LOST,
	FATE_COUNT
};
/* Flags in the detail of a collected cycle: how it was acquired, if that is recorded. */
enum { FATE_GIVEN = 256, FATE_BOUGHT = 512, FATE_MASK = 255 };

/* What the rules confirm of a refurbished cycle. */
enum {
	MADE_CONFIRMED = 1, /* it may be called refurbished */
	MADE_ERASED = 2,    /* no data were left on it */
	MADE_TESTED = 4,    /* all its functions were tested, and work */
};

/* The properties of a distribution, as bits. */
enum {
	DIST_FNE = 1,                /* counts in I03 */
	DIST_SOLIDARITY = 2,         /* given, or sold at a solidarity price */
	DIST_SALE = 4,               /* a solidarity distribution that was a sale */
	DIST_COLLECTED_HERE = 8,     /* origin and workshop are in one département */
	DIST_GIVEN_HERE = 16,        /* workshop and destination are in one département */
	DIST_PRIORITY = 32,          /* in a priority district (QPV) */
	DIST_NEED = 64,              /* answers a household's request */
	DIST_COMMITTED = 128,        /* with the commitment of a beneficiary */
	DIST_CONFIRMED = 256,        /* the rules confirm that it was refurbished */
	DIST_ERASED = 512,           /* the rules confirm that no data were left on it */
	DIST_DATA_LEFT = 1024,       /* a disk left not erased, or its last erasure failed */
	DIST_OVER_CAP = 2048,        /* sold above the cap of the price */
	DIST_ORIGIN_KNOWN = 4096,    /* the départements of origin and workshop are known */
	DIST_GOAL_KNOWN = 8192,      /* those of workshop and destination are */
	DIST_PRIORITY_KNOWN = 16384, /* an event says whether it is in a priority district */
	DIST_TESTED = 32768,         /* the rules confirm that all its functions work */
	/* All 16 bits are in use. Places matter only in COUNT_DISTRIBUTED with DIST_SOLIDARITY, so
	 * one of their bits has another meaning elsewhere. Tests matter only with DIST_FNE. */
	DIST_INCOMPLETE = DIST_TESTED, /* without DIST_FNE: an unstated detail decides I03 */
	DIST_SHORT_LOAN = DIST_COLLECTED_HERE,   /* without DIST_SOLIDARITY: it earns no CO2e */
	DIST_EARNS_CARBON = DIST_COLLECTED_HERE, /* in COUNT_FURTHER: it follows short loans only */
};

/* Parties are a SIRET, an RNA or a short name; longer ones end with a hash. */
#define PARTY_MAX 31
/* A larger amount can only come from a foreign log, because kind.c refuses it. It counts
 * nowhere. */
#define AMOUNT_COUNTED_MAX UINT64_C(100000000000)

/* The length of the hexadecimal hash by which cells identify an agreement. */
#define AGREEMENT_KEY_MAX 12
/* Writes that hash, which ignores case and accents. It is "" for an empty name or NULL. */
void agreement_key(const char *name, char out[AGREEMENT_KEY_MAX + 1]);

/* The fields up to agreement identify the cell. They are compared byte by byte, so zero the struct
 * before filling it. */
struct contribution {
	uint8_t counter;
	uint8_t device_type; /* 0: no device, or unknown type */
	uint16_t month;      /* MONTH_NUMBER(), in the time zone of the workshop */
	uint16_t detail;
	uint8_t donor_type;  /* of the cycle; 0: not recorded, or no device */
	uint8_t public;      /* for whom it was made available; 0: not recorded, or it was not */
	char department[4];  /* of the workshop: "31", "2A", "974"; zero-padded */
	char origin[4];      /* where the device came from; "": not recorded, or no device */
	char destination[4]; /* where it went; "": not recorded, or not distributed */
	char structure[MEMBER_NAME_MAX + 1];   /* member that it is attributed to; zero-padded */
	char party[PARTY_MAX + 1];             /* zero-padded */
	char agreement[AGREEMENT_KEY_MAX + 1]; /* zero-padded; "": none */
	uint64_t number, amount;               /* added to the cell */
	const struct life_input *at; /* the event that decides; borrowed; NULL in a stored cell */
};

struct contribution_sink {
	void (*add)(void *ctx, const struct contribution *c);
	/* Returns true if the event belongs to the device being counted. NULL accepts all. */
	bool (*is_here)(void *ctx, const struct life_input *input);
	void *ctx;
};

/* Passes on the contributions of all histories, and of events that concern no device. A collection
 * belongs to the first receiver, the stock and its movements to the holder, and everything else to
 * the author of the event that counts. The département is that of the event's commune. An event of
 * several histories counts in the first. */
void lives_contribute(const struct lives *l, const struct parts *p,
		      const struct contribution_sink *to);
/* Returns the last recorded weight in grams, or 0. */
unsigned life_weighed(const struct life *l);

/* What the hand-overs of one cycle add to I03t and I20. */
struct cycle_use {
	unsigned hand_overs;
	unsigned with_factor, without_factor; /* of those that earn CO2e */
	uint64_t carbon_grams;
	const char *carbon_source; /* NULL unless with_factor */
};
/* Adds the cycle to *total. */
void cycle_use_add(const struct life *l, unsigned cycle, struct cycle_use *total);

/* --- measures: the numerators and denominators of indicators --- */

/* clang-format off */
enum measure {
	MEASURE_NONE,
	MEASURE_COLLECTED, MEASURE_REFURBISHED, MEASURE_REFURBISHED_CONFIRMED,
	MEASURE_REFURBISHED_ERASED, MEASURE_REFURBISHED_TESTED,
	MEASURE_LAPSED_DATA, MEASURE_LAPSED_FAILED,
	MEASURE_DISTRIBUTED, MEASURE_DATA_LEFT, MEASURE_ERASED,
	MEASURE_FNE, MEASURE_FNE_ERASED, MEASURE_FNE_TESTED, MEASURE_FNE_CONFIRMED,
	MEASURE_FNE_PROGRAMME,                      /* from FNE_FIRST_MONTH to FNE_LAST_MONTH */
	MEASURE_OUT_PUBLIC, MEASURE_OUT_TYPE, MEASURE_OUT_MADE,   /* why it is not in I03 */
	MEASURE_FATE,                               /* FATE_COUNT measures, one for each fate */
	MEASURE_FATE_LAST = MEASURE_FATE + FATE_COUNT - 1,
	MEASURE_FATE_KNOWN,                         /* neither in stock nor under way */
	MEASURE_GIVEN, MEASURE_ACQUIRED_KNOWN, MEASURE_ACQUIRED_UNKNOWN,
	MEASURE_SOLIDARITY, MEASURE_SOLIDARITY_MEDIAN, MEASURE_SOLIDARITY_BASE,
	/* solidarity distributions whose places are known, and those in one département */
	MEASURE_ORIGIN_KNOWN, MEASURE_COLLECTED_HERE, MEASURE_GOAL_KNOWN, MEASURE_GIVEN_HERE,
	MEASURE_ALL_KNOWN, MEASURE_ALL_HERE, MEASURE_PLACE_UNKNOWN,
	MEASURE_STRUCTURES, MEASURE_STRUCTURES_LOCAL,
	MEASURE_PRIORITY, MEASURE_PRIORITY_KNOWN, MEASURE_PRIORITY_UNKNOWN,
	MEASURE_NEEDS, MEASURE_NEEDS_MET, MEASURE_COMMITTED,
	MEASURE_COST_TECHNICAL, MEASURE_COST_ALL, MEASURE_SUBSIDY,  /* cents */
	MEASURE_COST_BEFORE_TAX, MEASURE_COST_WITH_TAX,    /* the two parts of MEASURE_COST_ALL */
	MEASURE_WORK_MINUTES,
	/* devices of the structures that recorded such costs */
	MEASURE_REFURBISHED_COSTED, MEASURE_DISTRIBUTED_COSTED, MEASURE_REFURBISHED_TIMED,
	MEASURE_DELAY_MEDIAN, MEASURE_DELAY_MEDIAN_BASE,   /* base 2: a median may end in .5 */
	MEASURE_DELAY_P90, MEASURE_DELAY_LONGEST, MEASURE_DELAY_BASE,
	MEASURE_PEOPLE, MEASURE_PEOPLE_MINUTES, MEASURE_STAFF,
	MEASURE_SCORES, MEASURE_ANSWERS, MEASURE_ANSWERS_GOOD,
	MEASURE_CARBON, MEASURE_CARBON_KNOWN,              /* grams; devices that have a factor */
	MEASURE_WEEE, MEASURE_WEEE_GRAMS,
	MEASURE_WEIGHED, MEASURE_WEIGHED_GRAMS,
	MEASURE_DONORS, MEASURE_DONOR_TYPES, MEASURE_PRESCRIBERS,
	MEASURE_PRICE, MEASURE_PRICED, MEASURE_OVER_CAP,
	MEASURE_HANDOVERS, MEASURE_AFTER_SALES,
	MEASURE_STOCK, MEASURE_STOCK_MEDIAN, MEASURE_STOCK_BASE,
	MEASURE_WORKSHOPS, MEASURE_WORKSHOPS_REPORTING,
	MEASURE_KEPT,                               /* not 0 if a month needs the backlog */
	MEASURE_ARRIVED, MEASURE_DEPARTED,
	MEASURE_REPEATED,
	MEASURE_COUNT
};
/* clang-format on */

/* The period of the programme's national goal, from January 2023 to December 2027. */
#define FNE_FIRST_MONTH MONTH_NUMBER(2023, 1)
#define FNE_LAST_MONTH MONTH_NUMBER(2027, 12)

/* The source of the factors of conf/data/law.tsv. */
#define CARBON_SOURCE \
	"DINUM, Guide de bonnes pratiques numérique responsable pour les organisations, " \
	"version 1, 2023, page 42"
/* Returns the grams of CO2e that a device saves if it is handed over in that month, or -1 if its
 * type has no factor. `source` may be NULL. */
int64_t carbon_factor(unsigned device_type, unsigned month, const char **source);
/* No factor is larger. */
#define CARBON_GRAMS_MAX 54900
/* Adds a cell of COUNT_HIDDEN to the sums of its traits. */
void traits_add(const struct contribution *cell, uint64_t trait[TRAIT_COUNT]);
/* Adds a cell to the measures that are plain sums. `carbon` is its carbon_factor(). */
void measure_cell(const struct contribution *cell, int64_t carbon, uint64_t measure[MEASURE_COUNT]);

/*
 * --- sums of deleted households ---
 *
 * A workshop counts a hand-over with and without its household. When it deletes the household, it
 * keeps the differences as cells of COUNT_STATED.
 */

/* The details of such cells, and the columns of totals up to 2.0.0. */
#define STATED_COUNT 30
extern const enum measure stated_measure[STATED_COUNT];

/* Converts a contribution with its household (sign 1) or without it (sign -1). */
void stated_convert(const struct contribution *c, int sign, const struct contribution_sink *to);

/*
 * --- totals ---
 *
 * A log does not state who received a device, so its workshop sends sums (HandOvers in
 * event.proto). No sum depends on a fact that the log shows of single devices, except on whether
 * they can count in I03. Only those that can are listed by destination, and only with I03.
 */

/* The most months and départements that a total covers. */
#define COVERED_MAX 256

/* The dimensions are compared as bytes, so zero a row before filling it. */
struct total_row {
	char department[4], destination[4], prescriber[PARTY_MAX + 1];
	int64_t column[SUMS_SENT];
};

struct total {
	bool is_detailed; /* The workshop has agreed to list all sums by destination. */
	unsigned count, room;
	struct total_row *row; /* owned */
};

/* The difference that its household makes to what one hand-over counts for. Begin with zeros. */
struct private_use {
	struct total_row place;
	uint8_t device_type;
	uint64_t measure[MEASURE_COUNT]; /* modulo 2^64, like the next */
	uint64_t trait[TRAIT_COUNT];
};

/* Adds a contribution of the hand-over with its household (sign 1) or without it (sign -1). */
void private_use_add(struct private_use *use, const struct contribution *c, int sign);
/* Returns false, and adds nothing, if the household is not known. */
bool total_add_use(struct total *t, const struct private_use *use);
/* Adds a cell that stated_convert() has made. */
void total_add_retained(struct total *t, const struct contribution *cell, int sign);
void total_merge(struct total *t, const struct total *other);
/* Returns the number of hand-overs in the rows of a département, or in all rows for NULL. */
uint64_t total_hand_overs(const struct total *t, const char *department);
/* Appends the event that is sealed. `to` supplies all fields except the rows. */
void total_write(struct total *t, const Trac__HandOvers *to, struct buffer *out);
void total_clear(struct total *t);
/* Writes the code that replaces the name of a prescriber in a total. */
void prescriber_code(const char *party, char out[PARTY_MAX + 1]);

#endif
