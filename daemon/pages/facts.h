/*
 * What the public pages show, as plain data. tracd collects it from its store and sends it to
 * tracd-http (daemon/common/ipc.h) as the bytes of this module. Nothing else of a device or a
 * workshop leaves tracd for a page: no serial, no donor, no household, no price.
 */
#ifndef TRAC_PAGES_FACTS_H
#define TRAC_PAGES_FACTS_H

#include <stdint.h>

#include "proto/base/bytes.h"
#include "proto/base/limits.h"
#include "proto/device/device.h"
#include "proto/publication/publication.h"

/* What tracd-http asks for: these words as the path of IPC_HTTP_ASK, which no URL begins with. */
#define FACTS_FIGURES "figures"
#define FACTS_DEVICE "device "       /* followed by the code of a label */
#define FACTS_DIRECTORY "directory"
#define FACTS_DATA "data"            /* the newest publication */
/* Where its files are. */
#define DATA_PATH "/data/"

/* --- figures --- */

/* Eight years of all départements: a row takes 14 bytes, and the answer of tracd WEB_PIECE_MAX.
 * When there are more, the oldest years are left out, and since says so. */
#define FACTS_ROWS_MAX 15000
#define FACTS_WORKSHOPS_MAX 1000

/* Computers and telephones given to low-income households, those of them on which no data are left
 * by what is recorded, and those that may also be called refurbished; devices that the workshops
 * declared refurbished, and those that the rules confirm; devices given to anybody, collected, and
 * handed over as waste. */
enum facts_number {
	FACTS_GIVEN, FACTS_ERASED, FACTS_SURE, FACTS_HOUSEHOLDS,
	FACTS_MADE = FACTS_HOUSEHOLDS, FACTS_MADE_SURE, FACTS_OUT, FACTS_COLLECTED, FACTS_WASTE,
	FACTS_NUMBERS
};

/* The devices of the workshops of one département in one month, or the published low-income counts
 * of a year (proto/publication/publication.h). All numbers are 0 without a row. */
struct facts_row {
	uint16_t month;                /* MONTH_NUMBER(); January for a year */
	bool is_year;
	char place[4];                 /* "31"; "": not known; of households also "R76" and "FR" */
	uint32_t number[FACTS_NUMBERS];
};

struct facts_workshop {
	char department[4];
	int64_t last_ms;               /* when a person last recorded an event there; 0: never */
	char title[TITLE_MAX + 1];     /* only of those that are silent, and not new; else "" */
};

struct facts_figures {
	int64_t made_ms;               /* when this was collected */
	bool omits_devices;            /* some have too many events to be counted */
	int64_t newest_ms;             /* the newest last_ms of all workshops; 0: there is none */
	uint32_t waiting;              /* entries that the figures lack so far */
	uint32_t reporting;            /* workshops of which an event is held */
	bool own;                      /* only of workshops whose logs concern this one */
	uint16_t since;                /* first year that is told; 0: all are */
	uint16_t threshold;            /* numbers from 1 to below this are secret */
	uint16_t told;                 /* the last month that counts as over */
	char region[4];                /* of this hub: "R76"; "": it has none */
	uint32_t count, workshops;
	struct facts_row *row;         /* owned, like the next */
	struct facts_workshop *workshop;   /* admitted */
	struct backlog backlog;        /* owned; what the rows lack */
};

/* A workshop that was silent for longer than this is named. */
#define FACTS_SILENT_MS BACKLOG_SILENT_MS

void facts_figures_write(const struct facts_figures *g, struct buffer *out);
/* Reads what the function above wrote; facts_figures_clear() frees it. -1: malformed. */
int facts_figures_read(struct span bytes, struct facts_figures *g);
void facts_figures_clear(struct facts_figures *g);

/* --- the directory of workshops --- */

struct facts_entry {
	char title[TITLE_MAX + 1];
	char commune[6], department[4];    /* INSEE codes; "": not stated */
	char contact[NOTICE_MAX + 1];  /* "": not published, like the next */
	char hours[TITLE_MAX + 1];
	uint16_t accepts;              /* one bit for each DeviceType */
	uint16_t last_month;           /* in which a person recorded an event there; 0: never */
	bool is_active;                /* that was less than FACTS_SILENT_MS ago */
};

struct facts_directory {
	char region[4];                /* of this hub: "R76"; "": it has none */
	uint32_t count;                /* at most FACTS_WORKSHOPS_MAX */
	struct facts_entry *entry;
};

/* Every workshop fits in FRAME_BYTES_MAX. If their contacts and hours do not, the last workshops
 * are written without them. */
void facts_directory_write(const struct facts_directory *d, struct buffer *out);
/* Free d->entry, also after a failure. */
int facts_directory_read(struct span bytes, struct facts_directory *d);

/* --- open data --- */

struct facts_open {
	char signer[TITLE_MAX + 1];
	char made[21], from[8], to[8]; /* "2026-03-02T10:04:11Z", "2026-01"; made "": there is none */
};

void facts_open_write(const struct facts_open *d, struct buffer *out);
int facts_open_read(struct span bytes, struct facts_open *d);

/* --- a device --- */

enum facts_found { FOUND_NONE, FOUND_ONE, FOUND_SEVERAL };

/* Yes, no, or not known from what is recorded. */
enum facts_truth { FACTS_UNKNOWN, FACTS_YES, FACTS_NO };

/* Where the device is in its life, as far as anyone may know. */
enum facts_stage {
	STAGE_WORKSHOP, STAGE_READY, STAGE_GIVEN, STAGE_ENDED, STAGE_LOST, STAGE_STOLEN,
	STAGE_MOVING,                  /* between two workshops, since moved_ms */
	STAGE_ABANDONED,               /* last at a workshop that has left the network */
	STAGE_LAST = STAGE_ABANDONED,
};

#define FACTS_DISKS_MAX 8
#define FACTS_UNTESTED_SIZE 256

enum facts_data { DISK_LEFT, DISK_ERASED, DISK_DESTROYED };

struct facts_disk {
	uint8_t type;                  /* enum MediumType */
	uint8_t data;                  /* enum facts_data */
	uint8_t technique;             /* of the erasure: enum ErasureTechnique; 0: not said */
	bool verified;
	bool doubted;                  /* the erasure contradicts itself */
	int64_t day_ms;                /* of the erasure or destruction, in civil time; 0: none */
	uint64_t capacity_bytes;       /* 0: unknown */
};

struct facts_milestone {
	uint8_t kind;   /* enum milestone_kind */
	int64_t day_ms; /* in civil time; 0 if the device has not reached it */
};

struct facts_device {
	enum facts_found found;
	bool own;                      /* by the logs that concern this workshop; hubs know more */
	uint8_t type;                  /* enum DeviceType */
	char model[TEXT_MAX + 1];      /* maker and model; "": not recorded */
	int64_t made_ms;               /* when this was collected, in UTC */
	enum facts_stage stage;
	uint8_t milestones;
	struct facts_milestone milestone[MILESTONES_MAX];
	int64_t moved_ms;              /* when it left for another workshop; 0: it did not */
	enum facts_truth refurbished;  /* may be called so */
	int64_t refurbished_ms;        /* when it was declared, in civil time; 0: it was not */
	char department[4];            /* of that workshop */
	char workshop[TITLE_MAX + 1];  /* who handed it over, else who declared it */
	char contact[NOTICE_MAX + 1];  /* whom to ask there, as it says itself; "": it does not */
	bool has_closed;               /* that workshop has left the network */
	int64_t given_ms;              /* when it was made available; 0: it was not */
	/* When its user got it back from a repair, or 0. The verdicts are those of its
	 * hand-over. */
	int64_t repaired_ms;
	uint16_t warranty_months;      /* 0: none is recorded */
	uint8_t tested, broken;        /* functions in their last test, and those that failed */
	int64_t tested_ms;
	enum facts_truth works;        /* all functions were tested, and no defect is left */
	char untested[2][FACTS_UNTESTED_SIZE];   /* the required functions, in French and English */
	/* as recorded last; 0 or "": not recorded */
	uint64_t memory_bytes;
	char cpu[TEXT_MAX + 1], system[TEXT_MAX + 1], grade[2];
	uint8_t battery;               /* percent of its first capacity */
	bool is_erased;                /* no data of an earlier owner are left */
	uint8_t disks;
	struct facts_disk disk[FACTS_DISKS_MAX];
	/* the proof: lines that are signed and proved, and those that are not, by reason */
	uint32_t proved, pending, void_, doubted;
	uint8_t hubs;                  /* that vouch for the log with the fewest */
};

void facts_device_write(const struct facts_device *d, struct buffer *out);
int facts_device_read(struct span bytes, struct facts_device *d);

#endif
