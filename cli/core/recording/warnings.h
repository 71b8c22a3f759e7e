/* The warnings that an event can get, and the facts about a device on which they depend. */
#ifndef TRAC_RECORDING_WARNINGS_H
#define TRAC_RECORDING_WARNINGS_H

#include "proto/device/device.h"
#include "proto/event/kind.h"

/* The facts about a device on which warnings depend. An unknown device has a zeroed status. */
struct device_status {
	Trac__DeviceType type;
	enum life_state state;
	char holder[MEMBER_NAME_MAX + 1];   /* the workshop that has it, or "" */
	bool has_arrived;                   /* That workshop has recorded an arrival. */
	bool is_collected;                  /* That arrival is only the collection at the donor. */
	char sender[MEMBER_NAME_MAX + 1];   /* the sender of a device in transit, or "" */
	Trac__Mode mode;                    /* the mode of its last hand-over */
	Trac__RecipientType recipient_type; /* the recipient of that hand-over */
	bool in_repair;                     /* It is in after-sales, and belongs to its user. */
	uint32_t broken;                    /* the functions that need a repair, as bits */
	bool is_tested;                     /* It was tested since its last repair or return. */
	bool is_ready;                      /* It is declared refurbished, and has no lock. */
	unsigned locks;                     /* the result of life_locks() */
	enum data_state data;
	struct device_erasure erasure; /* the erasure that its donor requires */
	unsigned doubts;               /* the doubts about its wipes, as bits of enum doubt */
};
struct device_status device_status(const struct lives *all, const struct life *l);
/* Returns true if data may be on the device, even if no disk was ever recorded. */
bool status_holds_data(const struct device_status *s);
/* Returns true if a user can choose this reason for the return of a device from where it is. */
bool status_fits_return(const struct device_status *s, Trac__ReturnReason reason);
/* Returns true if these data belong to a user who brought the device for repair. */
bool status_holds_user_files(const struct device_status *s);

/* Returns true if that work has recorded that arrival. */
bool event_implies(const Trac__Event *work, const Trac__Event *arrival);
/* Returns the status that the device would have if the member had recorded its arrival. */
struct device_status status_as_arrived(struct device_status s, const char *member);
/* Returns true if the rules take the device to be here for such an event, because it was sent here
 * or because somebody has confirmed that. `l` may be NULL. */
bool stay_is_assumed(const struct life *l, const char *member, const struct kind *k);

/* Programs receive and confirm the codes of warnings, which must never change. Warnings are shown
 * in this order. rules.c has the verdict on each. The comments appear in doc/reference.md. */
enum warning {
	WARNING_ALREADY_GONE,     /* The device has already left, or is recorded as lost. */
	WARNING_HELD_ELSEWHERE,   /* The device is at another workshop. */
	WARNING_NEVER_RECEIVED,   /* A device that never arrived leaves or is declared ready. */
	WARNING_ALREADY_HERE,     /* A device arrives although it is already in stock. */
	WARNING_NEVER_LEFT,       /* A device comes back although it is still in stock. */
	WARNING_NOT_ERASED,       /* The wipe is missing, has failed or is in doubt. */
	WARNING_BELOW_LEVEL,      /* The wipe is weaker than the donor requires. */
	WARNING_LOCKED,           /* A lock prevents others from using the device. */
	WARNING_NOT_WORKING,      /* A device with a defect is declared refurbished. */
	WARNING_LEAVES_AGAIN,     /* A departure is dated before a recorded departure. */
	WARNING_OVER_PRICE_CAP,   /* The price is above the legal cap. */
	WARNING_WRONG_REASON,     /* The reason of a return does not fit the departure. */
	WARNING_STILL_AWAY,       /* A device that you handed over or sent arrives here. */
	WARNING_OPEN_SHIPMENT,    /* A donor brings a device that a workshop has sent you. */
	WARNING_REPEATED,         /* The device's last action of that day had the same values. */
	WARNING_RESERVED,         /* The device is reserved for another request or person. */
	WARNING_REQUEST_MET,      /* The request in `need` is already met. */
	WARNING_REQUEST_TAKEN,    /* Another device is reserved for the request in `need`. */
	WARNING_MAY_REPLACE,      /* The recipient has another device in after-sales. */
	WARNING_UNKNOWN_REQUEST,  /* The request in `need` does not exist. */
	WARNING_NOT_REFURBISHED,  /* A device declared refurbished lacks a test or a wipe. */
	WARNING_OVER_VALUE_LIMIT, /* The value of a donation is above the legal limit. */
	WARNING_UNKNOWN_EVENT,    /* A correction cites an event that you have not recorded. */
	WARNING_ALREADY_UNDONE,   /* A correction cites an event that is already undone. */
	WARNING_UNRELATED_REPLACEMENT, /* The replacement has another kind and device. */
	WARNING_REPLACED_NUMBER,       /* A device arrives under a number that an edit replaced. */
	WARNING_NOT_COUNTED,       /* Another workshop had the device or the disk at that time. */
	WARNING_DISPUTED,          /* Another workshop has recorded the device, and no shipment. */
	WARNING_REVOKED_RECIPIENT, /* A shipment is addressed to a former member. */
	WARNING_UNKNOWN_RECIPIENT, /* A shipment is addressed to an unknown member. */
	WARNING_OTHER_MAKER,       /* The serial number is in stock under another maker. */
	WARNING_AMBIGUOUS_DISK,    /* The event could mean several disks, so it counts for none. */
	WARNING_OLD_DISK_UNKNOWN,  /* The event does not state which disk came out. */
	WARNING_STORAGE_REPAIRED,  /* A repair does not state whether the disk was changed. */
	WARNING_NOT_CHECKED,       /* No hub, or no history, could be consulted. */
	WARNING_FOREIGN_DISK,      /* The disk is recorded in another device. */
	WARNING_DEVICE_AS_DISK,    /* The disk's serial number is that of a device. */
	WARNING_FOREIGN_ASSET_TAG, /* Another device has the same inventory number. */
	WARNING_NOT_ARRIVED,       /* Work or a return names a device that has not arrived. */
	WARNING_SIMILAR_NUMBER,    /* A report's unknown number looks like one in stock. */
	WARNING_BEHIND_REVIEW,     /* An earlier row about the device waits in review. */
	WARNING_ARRIVAL_IMPLIED,   /* Work on a shipped device also records its arrival. */
	WARNING_COUNT,
};
/* A set of warnings is a uint64_t with these bits. */
#define WARNING_BIT(w) (UINT64_C(1) << (w))

struct warnings {
	const char *text[WARNING_COUNT]; /* an untranslated reason, or NULL if it does not apply */
};

/* The text of WARNING_ALREADY_GONE for a device that is lost. */
extern const char warning_still_lost[];
extern const char warning_arrival_implied[];

const char *warning_code(enum warning w);
/* Returns true for a departure, and for a declaration as refurbished. */
bool warnings_concern(const struct kind *k);
/* Returns the warnings that follow from the status before an event, so that a form can show them in
 * advance. `hand_over` is read only for that kind, and needs only its mode and to_owner. */
struct warnings warnings_find(const struct device_status *device, const char *member,
			      const struct kind *k, const Trac__MadeAvailable *hand_over);
/* Adds those that follow from the earlier events of the device. `l` is NULL if it has none. */
void warnings_foresee(struct warnings *w, const struct life *l, const char *member,
		      const struct kind *k);
/* Returns the first warning that applies, or WARNING_COUNT. */
enum warning warnings_first(const struct warnings *w);
/* Appends the translated reasons, separated by semicolons. */
void warnings_describe(const struct warnings *w, struct buffer *out);
uint64_t warnings_set(const struct warnings *w);
/* Appends the codes of a set, separated by commas. */
void warnings_write_set(uint64_t set, struct buffer *out);
/* Adds such codes to a set, and refuses an unknown one. `codes` may be NULL. */
int warnings_read_codes(const char *codes, uint64_t *set, struct fault *f);
/* Returns true if a rule has refused an event, and a confirmation of its codes lets it pass. */
bool refusal_is_confirmable(const struct refusal *r);

#define WARNINGS_JSON \
	"\"warnings\": [{\"index\": N, \"line\": N or null, \"device\", \"code\", \"detail\"}]"

#endif
