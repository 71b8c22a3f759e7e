/* The page on which a donor follows the devices of a receipt. */
#ifndef TRAC_PAGES_GIFT_H
#define TRAC_PAGES_GIFT_H

#include "daemon/pages/facts.h"
#include "daemon/pages/html.h"
#include "proto/donation/donation.h"

/* "MEMBER/CODE" follows both the path and the request to tracd. */
#define GIFT_PATH "/don/"
#define FACTS_GIFT "gift "

enum gift_state { GIFT_UNKNOWN, GIFT_OPEN, GIFT_CLOSED, GIFT_UNCOUNTED };
enum gift_mark { GIFT_LOCKED = 1, GIFT_MISSING = 2, GIFT_DISK_FAILED = 4, GIFT_DISK_DOUBTED = 8 };

/* tracd sends this struct unchanged to tracd-http. It names no donor, device or recipient. */
struct facts_gift {
	enum gift_state state;
	char workshop[TITLE_MAX + 1], contact[NOTICE_MAX + 1];
	uint8_t has_closed;        /* That workshop has left the network. */
	int64_t first_ms, last_ms; /* the civil times of the arrivals */
	struct donor_summary total;
	unsigned withdrawn, shortfall; /* as in struct donation */
	uint8_t line[EVENT_LIST_MAX];  /* bits of enum gift_mark for each line of the receipt */
	uint8_t is_small;              /* The devices that were handed over are counted as ready. */
	Trac__Sensitivity sensitivity; /* that of all devices, or 0 */
	uint64_t carbon_grams;
	unsigned carbon_devices;
	char carbon_source[TITLE_MAX + 1];
	uint32_t pending, void_, doubted; /* as in struct facts_device */
};

/* Returns -1 if the bytes come from another version of tracd. */
int facts_gift_read(struct span bytes, struct facts_gift *out);
/* `region` is NULL if the hub publishes no indicators. */
void page_gift(const struct page *p, const struct facts_gift *g,
	       const struct facts_figures *region);

/* Returns "laptop" or "laptops". The type LOT_TYPES stands for a loose disk. */
const char *gift_name_type(const struct page *p, unsigned type, unsigned count);

#endif
