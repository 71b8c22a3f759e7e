/*
 * The figures (indicators): what folded lives contribute to them. The contributions depend only on
 * the lives, so a hub can apply the difference when a life changes, and two hubs with the same logs
 * have the same counters. Devices are counted by cycle; costs, training and similar events are
 * counted one by one. Corrected and invalid events do not count, repeated ones count once.
 * doc/indicators.md has the definitions.
 *
 * Contributions are added to cells. Cells are summed into measures (figure_sum.h). A figure is one
 * measure, or the ratio of two.
 */
#ifndef TRAC_FIGURE_FIGURE_H
#define TRAC_FIGURE_FIGURE_H

#include "proto/history/history.h"

/* What is counted. Unless stated otherwise, number is 1, and amount and detail are 0. */
enum counter {
	COUNT_COLLECTED = 1,       /* party: donor; detail: enum fate, FATE_ bits */
	COUNT_REFURBISHED = 2,     /* party: donor; detail: MADE_ bits */
	COUNT_DISTRIBUTED = 3,     /* party: prescriber; detail: DIST_ bits; amount: price */
	COUNT_DELAY = 4,           /* a distribution; detail: days since its collection */
	COUNT_WEEE = 5,            /* party: recipient; number: 1 for each cycle; amount: grams */
	COUNT_COST = 6,            /* detail: enum CostItem, COST_WITH_TAX; number: minutes;
	                            * amount: cents */
	COUNT_TRAINING = 7,        /* detail: enum TrainingType; number: people; amount: minutes */
	COUNT_SATISFACTION = 8,    /* detail: score; number: answers; amount: score * answers */
	COUNT_NEED = 9,            /* a household's request */
	COUNT_HANDOVER = 10,       /* to a final user, for good; detail: 1 if the device came back
	                            * to after-sales within a year */
	COUNT_STOCK = 11,          /* in stock; detail: the day of the month since when */
	COUNT_LAPSED = 12,         /* declared refurbished, but that does not hold; detail: enum
	                            * lapse */
	COUNT_STATED = 13,         /* a sum that its workshop has stated; party: a prescriber;
	                            * detail: place in stated_measure (stated.h); number: may be
	                            * below 0, as a complement of two */
	COUNT_COVERAGE = 14,       /* hand-overs that need a report, or that a report covers
	                            * (backlog.h); detail: enum coverage */
	COUNT_WEIGHED = 15,        /* a distribution of a device that was weighed; amount: grams */
	/* This hand-over is not the one that I03t counts for its cycle. Its detail has DIST_ bits
	 * only for what no earlier hand-over has counted. */
	COUNT_FURTHER = 16,
	COUNTER_LAST = COUNT_FURTHER,
};

/* Beside the item of a cost: its amount includes tax. */
enum { COST_WITH_TAX = 256, COST_ITEM_MASK = 255 };

enum coverage {
	COVERAGE_KEPT,             /* a distribution whose household stays at the workshop */
	COVERAGE_KEPT_PRICE,       /* the same, and its mode and price stay there too */
	COVERAGE_MONTHLY,          /* number: such distributions in a monthly report */
	COVERAGE_YEARLY,           /* the same in a yearly report */
	COVERAGE_DESTINATION,      /* number: those of a monthly report that went to destination */
};

/* The fate of a collected cycle. */
enum fate {
	FATE_UNDERWAY, FATE_DISTRIBUTED, FATE_STOCK, FATE_PARTS, FATE_WEEE, FATE_REFUSED, FATE_LOST,
	FATE_COUNT
};
/* Beside the fate of a collected cycle: how it was acquired, if an event says it. */
enum { FATE_GIVEN = 256, FATE_BOUGHT = 512, FATE_MASK = 255 };

/* What the rules confirm of a refurbished cycle. */
enum {
	MADE_CONFIRMED = 1,        /* it may be called refurbished */
	MADE_ERASED = 2,           /* no data were left on it */
	MADE_TESTED = 4,           /* all its functions were tested, and work */
};

/* The properties of a distribution, as bits. */
enum {
	DIST_FNE = 1,              /* counts in I03 */
	DIST_SOLIDARITY = 2,       /* given, or sold at a solidarity price */
	DIST_SALE = 4,             /* a solidarity distribution that was a sale */
	DIST_COLLECTED_HERE = 8,   /* origin and workshop are in one département */
	DIST_GIVEN_HERE = 16,      /* workshop and destination are in one département */
	DIST_PRIORITY = 32,        /* in a priority district (QPV) */
	DIST_NEED = 64,            /* answers a household's request */
	DIST_COMMITTED = 128,      /* with the commitment of a beneficiary */
	DIST_CONFIRMED = 256,      /* the rules confirm that it was refurbished */
	DIST_ERASED = 512,         /* the rules confirm that no data were left on it */
	DIST_DATA_LEFT = 1024,     /* a disk left not erased, or its last erasure failed */
	DIST_OVER_CAP = 2048,      /* sold above the cap of the price */
	DIST_ORIGIN_KNOWN = 4096,  /* the départements of origin and workshop are known */
	DIST_GOAL_KNOWN = 8192,    /* those of workshop and destination are */
	DIST_PRIORITY_KNOWN = 16384,   /* an event says whether it is in a priority district */
	DIST_TESTED = 32768,       /* the rules confirm that all its functions work */
	/* All 16 bits are in use. Places matter only in COUNT_DISTRIBUTED with DIST_SOLIDARITY, so
	 * one of their bits has another meaning elsewhere. */
	DIST_SHORT_LOAN = DIST_COLLECTED_HERE,   /* without DIST_SOLIDARITY: it earns no CO2e */
	DIST_EARNS_CARBON = DIST_COLLECTED_HERE, /* in COUNT_FURTHER: it follows short loans only */
};

/* Parties are a SIRET, an RNA or a short name; longer ones end with a hash. */
#define PARTY_MAX 31
/* A larger amount can only come from a foreign log, because kind.c refuses it. It counts
 * nowhere. */
#define AMOUNT_COUNTED_MAX UINT64_C(100000000000)

/* Cells identify an agreement by a hash of its name, in so many hexadecimal digits. */
#define AGREEMENT_KEY_MAX 12
/* Writes that hash, which ignores case and accents. It is "" for an empty name or NULL. */
void agreement_key(const char *name, char out[AGREEMENT_KEY_MAX + 1]);

/* The fields up to agreement identify the cell. They are compared byte by byte, so zero the struct
 * before filling it. */
struct contribution {
	uint8_t counter;
	uint8_t device_type;       /* 0: no device, or unknown type */
	uint16_t month;            /* year * 12 + month - 1, in the time zone of the workshop */
	uint16_t detail;
	uint8_t donor_type;        /* of the cycle; 0: not said, or no device */
	uint8_t public;            /* for whom it was made available; 0: not said, or it was not */
	char department[4];        /* of the workshop: "31", "2A", "974"; zero-padded */
	char origin[4];            /* where the device came from; "": not said, or no device */
	char destination[4];       /* where it went; "": not said, or not distributed */
	char structure[MEMBER_NAME_MAX + 1];  /* member that it is attributed to; zero-padded */
	char party[PARTY_MAX + 1]; /* zero-padded */
	char agreement[AGREEMENT_KEY_MAX + 1];   /* zero-padded; "": none */
	uint64_t number, amount;   /* added to the cell */
	const struct life_input *at;   /* the event that decides; borrowed; NULL in a stored cell */
};

/* Receives the contributions. */
struct contribution_sink {
	void (*add)(void *ctx, const struct contribution *c);
	/* True if this event counts here. NULL: all events do. A life none of whose events counts
	 * here contributes nothing; it counts where its own events are. */
	bool (*is_here)(void *ctx, const struct life_input *input);
	void *ctx;
};

/*
 * Passes the contributions of all lives, and of events that are about no device, to the sink. A
 * collection is attributed to the first receiver, and everything else to the author of the event
 * that counts. The département is that of the event's commune. An event about
 * several lives counts in the first.
 */
void lives_contribute(const struct lives *l, const struct parts *p,
		      const struct contribution_sink *to);

/* What a workshop weighed, in grams, by the last event that says so; 0: nobody did. */
unsigned life_weighed(const struct life *l);

/* What figures are made of. */
enum measure {
	MEASURE_NONE,
	MEASURE_COLLECTED, MEASURE_REFURBISHED, MEASURE_REFURBISHED_CONFIRMED,
	MEASURE_REFURBISHED_ERASED, MEASURE_REFURBISHED_TESTED,
	MEASURE_LAPSED_DATA, MEASURE_LAPSED_FAILED,
	MEASURE_DISTRIBUTED, MEASURE_DATA_LEFT, MEASURE_ERASED,
	MEASURE_FNE, MEASURE_FNE_ERASED, MEASURE_FNE_TESTED, MEASURE_FNE_CONFIRMED,
	MEASURE_FNE_PROGRAMME,                      /* since 2023 */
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
	MEASURE_KEPT,                               /* distributions that need a report */
	MEASURE_COUNT
};

/* The source of the factors of conf/data/law.tsv. */
#define CARBON_SOURCE \
	"DINUM, Guide de bonnes pratiques numérique responsable pour les organisations, " \
	"version 1, 2023, page 42"
/* Grams of CO2e that a refurbished device saves, made available in this month; -1: no factor.
 * source: who says so; may be NULL. */
int64_t carbon_factor(unsigned device_type, unsigned month, const char **source);
/* Adds a cell to the measures that are plain sums. carbon: of carbon_factor(), which is slow. */
void measure_cell(const struct contribution *cell, int64_t carbon, uint64_t measure[MEASURE_COUNT]);

enum unit {
	UNIT_COUNT, UNIT_PERCENT,
	UNIT_EUROS,      /* numerator in cents */
	UNIT_DAYS,
	UNIT_MINUTES, UNIT_HOURS,   /* numerator in minutes */
	UNIT_SCORE,      /* a mean with two decimals */
	UNIT_KG,         /* numerator in grams */
	UNIT_COUNT_OF_UNITS
};
const char *unit_name(enum unit u);        /* such as "percent" */

/* How a figure can be narrowed down. It is left out of an answer that asks for more. */
enum {
	ALONG_TIME = 1,               /* a period, and groups by month */
	ALONG_WORKSHOP = 2,           /* a member, its département, and all other groups */
	ALONG_ORIGIN = 4,             /* the département that devices came from, type of donor */
	ALONG_DESTINATION = 8,        /* that to which they went, and for whom */
	NEEDS_PEOPLE = 16,            /* only known beside files: trac indicators --population */
	/* It is answered only by name, because workshops compare the full lists of two hubs, of
	 * which one may be of version 1.0.0. */
	NEEDS_NAME = 32,
};

/* The definition of a figure, from which help, tables, CSV and JSON are made. */
struct figure {
	const char *id;            /* I01 */
	const char *label, *label_fr;   /* without commas, because they are printed in CSV */
	enum unit unit;
	enum measure numerator;
	enum measure denominator;  /* MEASURE_NONE: no denominator, or target */
	uint64_t target;           /* constant denominator: 2,000,000 for I04; 0: none */
	unsigned narrowed;         /* ALONG_ and NEEDS_ bits */
	const char *formula, *formula_fr;   /* one sentence */
};
extern const struct figure figures[];   /* ends with a NULL id; figure_table.c */
/* NULL: there is none with this id, such as I03 or i03. */
const struct figure *figure_find(const char *id);

/* The second number of a figure, from the measures of a group. */
uint64_t figure_denominator(const struct figure *g, const uint64_t measure[MEASURE_COUNT]);
/* False for figures that cannot be narrowed down so far, along being ALONG_ bits; in groups, also
 * for empty ones, and for those with a target for the whole network. */
bool figure_is_told(const struct figure *g, const uint64_t measure[MEASURE_COUNT], unsigned along,
		    bool grouped);

/* What a figure is made of: bits 1 << enum counter, and what a sum must tell apart for it. */
enum {
	SOURCE_STRUCTURES = 1 << 20,  /* the sums of each structure */
	SOURCE_PARTIES = 1 << 21,     /* different donors and prescribers */
	SOURCE_PUBLICS = 1 << 22,     /* for whom devices were */
};
unsigned figure_source(const struct figure *g);

/*
 * Whether a figure counts a contribution. value: what it adds to the numerator; for a median of
 * days, its days. today: days since 1970-01-01.
 */
bool figure_counts(const struct figure *g, const struct contribution *c, int64_t today,
		   uint64_t *value);
/* -1: the figure counts no devices or events, and the fault says what shows the rest. */
int figure_listed(const struct figure *g, struct fault *f);
/* What the hand-overs of one cycle add to I03t and I20. */
struct cycle_use {
	unsigned hand_overs;
	unsigned with_factor, without_factor;   /* of those that earn CO2e */
	uint64_t carbon_grams;
	const char *carbon_source;              /* NULL unless with_factor */
};
/* Adds the cycle to *total. */
void cycle_use_add(const struct life *l, unsigned cycle, struct cycle_use *total);
/* Days from the day that a contribution of COUNT_STOCK names to today. */
unsigned stock_days(const struct contribution *c, int64_t today);

#endif
