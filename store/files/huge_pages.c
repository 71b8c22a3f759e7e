/* Asks Linux for transparent huge pages. */
#include "store/files/huge_pages.h"

#include <limits.h>
#include <malloc.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>

#define HUGE_PAGE_SIZE ((size_t)2 << 20)
/* Enough for a certificate of 7,000 devices. It is only address space until it is used. */
#define HEAP_RESERVE ((size_t)256 << 20)
#define GLIBC_MMAP_MAX 65536

void huge_pages_advise(void *memory, size_t size)
{
	const size_t skipped = -(uintptr_t)memory % HUGE_PAGE_SIZE;
	if (size >= skipped + HUGE_PAGE_SIZE)
		madvise((char *)memory + skipped,
			(size - skipped) / HUGE_PAGE_SIZE * HUGE_PAGE_SIZE, MADV_HUGEPAGE);
}

/* Grows the heap by one large block, and frees the block without returning it to the kernel.
 * malloc() serves requests of any size from that free space before it maps more. */
void huge_pages_for_heap(void)
{
	mallopt(M_TRIM_THRESHOLD, INT_MAX);
	mallopt(M_MMAP_MAX, 0);
	/* The reserve is optional, and a failure of malloc() would end the process. */
	void *reserve = aligned_alloc(HUGE_PAGE_SIZE, HEAP_RESERVE);
	mallopt(M_MMAP_MAX, GLIBC_MMAP_MAX);
	if (reserve)
		huge_pages_advise(reserve, HEAP_RESERVE);
	free(reserve);
}
