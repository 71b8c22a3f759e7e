/* Lists what an erasure would change, and marks the texts that may name another person. */
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/privacy/erase.h"
#include "proto/redaction/name.h"

static void add_match(json_t *matches, const char *name, const char *place, const char *text)
{
	const bool is_name = !strcmp(place, PLACE_HAND_OVER) || !strcmp(place, PLACE_DONOR);
	json_array_append_new(matches,
			      json_pack("{s:s, s:o, s:b}", "place", place, "text", json_path(text),
					"longer", name_is_part_of_longer(text, name, is_name)));
}

json_t *erase_preview_json(const Trac__EraseReply *events, const struct erase_files *e)
{
	json_t *matches = json_array(), *texts, *unused;
	const char *place, *text;
	for (size_t i = 0; events && i < events->n_text; i++)
		add_match(matches, e->name, "event", events->text[i]->text);
	json_object_foreach(e->texts, place, texts)
	{
		json_object_foreach(texts, text, unused) add_match(matches, e->name, place, text);
	}
	return json_pack("{s:o, s:O, s:o}", "matches", matches, "recipients", e->recipients,
			 "notes", erase_notes_json(e));
}
