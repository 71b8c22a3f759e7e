/* The facts of a device in its row of the stock. */
#include "store/stock/stock.h"

#include "store/db/row.h"

#define INDEX_BITS 40

void held_set_facts(struct held *h, const struct device_fact_source *source,
		    struct position (*where)(const void *ctx, const struct life_input *input),
		    const void *ctx)
{
	for (unsigned i = 0; device_facts[i].name; i++) {
		if (device_facts[i].number) {
			h->fact[i] = device_facts[i].number(source);
			continue;
		}
		const struct position at = where(ctx, device_facts[i].find(source));
		h->fact[i] = (uint64_t)at.log << INDEX_BITS | at.index;
	}
}

struct position held_fact_event(const struct held *h, const struct device_fact *fact)
{
	const uint64_t packed = h->fact[fact - device_facts];
	return (struct position){ (uint32_t)(packed >> INDEX_BITS),
				  packed & ((UINT64_C(1) << INDEX_BITS) - 1) };
}

void held_write_facts(const struct held *h, struct buffer *out)
{
	for (unsigned i = 0; device_facts[i].name; i++)
		write_u64(out, h->fact[i]);
}

void held_read_facts(struct reader *r, struct held *out)
{
	for (unsigned i = 0; device_facts[i].name; i++)
		out->fact[i] = read_u64(r);
}
