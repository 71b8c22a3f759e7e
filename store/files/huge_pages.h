/*
 * Asks Linux for transparent huge pages. A program that fills tens of megabytes once otherwise
 * spends much of its time on page faults and TLB misses, most of all in a virtual machine.
 * These functions are hints: where huge pages are disabled or unavailable, only the gain is lost.
 */
#ifndef TRAC_FILES_HUGE_PAGES_H
#define TRAC_FILES_HUGE_PAGES_H

#include <stddef.h>

/* For memory that is about to be filled. A range that contains no whole huge page is ignored. */
void huge_pages_advise(void *memory, size_t size);

/* For the later allocations of the main thread. The process then keeps the memory that it frees,
 * so do not call this in a server. */
void huge_pages_for_heap(void);

#endif
