/* The JSON of a lookup. */
#ifndef TRAC_WORDING_VIEW_JSON_H
#define TRAC_WORDING_VIEW_JSON_H

#include "cli/core/provenance/provenance.h"

/* Returns the document that VIEW_JSON describes. */
json_t *view_json(const struct view *v);
/* These return an element of "devices", its "identifiers", and an EVENT. */
json_t *view_life_json(const struct view *v, unsigned life);
json_t *view_idents_json(const struct life *l);
json_t *view_event_json(const struct view *v, const struct life_line *line);

#define VIEW_JSON \
	"{\"network\", \"query\", \"made\": time, " REACH_JSON ",\n" \
	" " COMPLETE_JSON ",\n" \
	" \"ambiguous\": bool, \"cut\": bool,\n" \
	" \"proved\": N, \"pending\": N, \"revoked\": N, \"orphans\": N, \"contested\": N,\n" \
	" \"unreadable\": N,\n" \
	" \"devices\": [{\"identifiers\": [IDENT], \"why_one\": [{\"a\", \"b\": IDENT, \"how\",\n" \
	"     \"reference\"}], \"type\",\n" \
	"   \"state\", \"data\", \"holder\", \"cycles\": N, \"parts\": [PART with \"data\", \"wipe\"],\n" \
	"   \"in_repair\": bool (in after-sales: do not erase), \"locks\": [string],\n" \
	"   \"below_level\": bool, \"required_method\",\n" \
	"   \"donor_data\", \"holder_closed\": bool (the holder has left the network),\n" \
	"   \"disks\": [{\"disk\", \"serial\", \"place\", \"data\", \"entry\", \"entry_position\"}],\n" \
	"   \"unnamed_disks\": [{\"type\", \"capacity_bytes\", \"data\", \"wipe\"}],\n" \
	"   \"alarms\": [ALARM], \"verdicts\": [{\"cycle\": N, \"rule\", \"verdict\",\n" \
	"     \"reason\", \"source\", \"decided_by\": N, \"events\": [reference]}],\n" \
	"   \"events\": [EVENT]}],\n" \
	" \"vouched\": [{\"log\", \"key\", \"statement\": N, \"size\": N, \"hubs\": N, \"of\": N, \"wanted\": N,\n" \
	"   \"enough\": bool, \"since\": time or null, \"by\": [{\"hub\", \"time\"}]}],\n" \
	" \"other\": [EVENT], \"missing\": [{\"log\", \"known\": N, \"held\": N}],\n" \
	" \"forks\": [{\"log\", \"small\": N, \"large\": N, \"common\": N, \"shown_by\"}],\n" \
	" \"part\": [PART with \"stays\": [{\"stock\": bool, \"device\", \"since\", \"from\",\n" \
	"   \"until\", \"to\", \"holder\", \"data\", \"erased\", \"wipe\"}]]}\n" \
	"\"wipe\": {\"reference\", \"time\", \"verified\": bool, \"doubts\": [string]} or null\n" \
	"PART: {\"kind\", \"value\", \"component\", \"type\", \"capacity_bytes\", \"model\"}\n" \
	"ALARM: {\"kind\", \"medium\", \"time\", \"reference\", \"healed\": bool}\n" \
	"IDENT: {\"kind\", \"value\", \"scope\"}\n" \
	"EVENT: {\"reference\", \"id\", \"time\", \"recorded\", \"author\", \"title\",\n" \
	" \"commune\", \"kind\", \"lot\", \"operator\", \"agreement\", \"body\": {fields},\n" \
	" \"attachments\": [{\"sha256\", \"size_bytes\", \"media_type\"}],\n" \
	" \"proof\": \"proved\", \"pending\", \"revoked\" or \"orphan\", \"tree_size\": N,\n" \
	" \"contested\": bool, \"branch\": bool, \"counted\": bool,\n" \
	" \"notes\": [string], \"state\", \"cycle\": N}"

#endif
