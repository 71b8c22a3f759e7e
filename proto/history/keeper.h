/*
 * Decides whose events count for a device. This header is used only inside the fold.
 *
 * The keeper of a device is the member that has it, or had it last. Good news counts only from the
 * keeper, and bad news from anyone. Another member becomes the keeper by receiving a shipment, by
 * taking over from a collector or an intermediary, or by an arrival after the device has left.
 * A revoked member can record no shipment, so any arrival after its last event takes over too.
 *
 * Any other arrival is a claim. It begins a second version of the device's history, in which the
 * claimant's work counts, and which leaves the first version as it is. The versions become one when
 * the keeper records the shipment, or when the wrong event is corrected. doc/erasure.md explains
 * the rules, and part_keeper.c applies them to disks.
 */
#ifndef TRAC_HISTORY_KEEPER_H
#define TRAC_HISTORY_KEEPER_H

#include "proto/history/passes.h"

/* Further claims on one device do not count. */
#define VERSIONS_MAX 16
/* A failure belongs to every version that exists at its time. */
#define EVERY_VERSION UINT8_MAX

/* Finds a shipment that is dated after the arrival that it explains. Returns NULL if the device has
 * none. */
const struct entry *keeper_find_late_shipment(const struct entry *all, const struct group_member *m,
					      size_t count, const struct entry **arrival);
/* Marks the entries of strangers as not counted, and sets is_by_keeper and is_reception. Returns
 * true if it has marked any. */
bool keepers_judge(struct entry *all, const struct groups *g);
/* Makes each claim a group of its own, after the existing groups. The caller frees
 * claims->rival. */
void keepers_split(const struct entry *all, struct groups *g, struct claims *claims);

/* Marks the links and splits of strangers as not counted. Returns whether it has marked any
 * (keeper_link.c). */
bool keepers_judge_links(struct entry *all, unsigned count);

#endif
