/* Applies the rules of recording to a correction, and lists what its author must confirm. */
#include "cli/core/corrections/internal.h"
#include "cli/core/output/json.h"

void consent_set_options(struct batch *b, const struct consent *c, bool is_dry_run)
{
	b->options = (struct batch_options){
		.strictness = c->is_strict ? REFUSES_NOTICES : REFUSES_CONTRADICTIONS,
		.confirmed = is_dry_run && c->is_asked ? UINT64_MAX : c->confirmed,
		.is_dry_run = is_dry_run,
		.is_correction = true,
	};
}

uint64_t consent_list_effects(const struct batch *b, const struct consent *c, json_t *effects)
{
	uint64_t contradictions = 0;
	for (size_t i = 0; i < json_array_size(b->result.warnings); i++) {
		json_t *one = json_array_get(b->result.warnings, i);
		const uint64_t before = contradictions;
		if (json_object_get(one, "contradicts"))
			warnings_read_codes(text_in(one, "code"), &contradictions,
					    &(struct fault){ 0 });
		if (contradictions != before && b->options.is_dry_run && c->is_asked)
			json_array_append(effects, one);
	}
	json_array_extend(effects, b->result.effects);
	return contradictions;
}
