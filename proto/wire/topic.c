/* The names of the causes of alerts. */
#include "proto/wire/topic.h"

static const char *const label[] = {
	[TOPIC_PAST] = "incident",
	[TOPIC_DAMAGE] = "damage",
	[TOPIC_OWN_LOG] = "quarantine",
	[TOPIC_TWIN] = "twin",
	[TOPIC_CLAIM] = "peer_claim",
	[TOPIC_STRAYS] = "former_name",
	[TOPIC_UNFINISHED] = "quarantine_unfinished",
	[TOPIC_MEMBERS] = "member_log",
	[TOPIC_NAME] = "member_name",
	[TOPIC_SIGN_KEY] = "signing_key",
	[TOPIC_LINK_KEY] = "link_key",
	[TOPIC_NEXT_KEYS] = "next_keys",
	[TOPIC_COMMIT] = "commit",
	[TOPIC_INDEX] = "index",
	[TOPIC_FIGURES] = "indicators",
	[TOPIC_TAKE] = "receiving",
	[TOPIC_SIGN] = "signing",
	[TOPIC_ROOM] = "disk_space",
	[TOPIC_RESCUE] = "database_file",
	[TOPIC_CLOCK] = "clock",
	[TOPIC_CONTROL] = "control_socket",
	[TOPIC_START] = "process_start",
	[TOPIC_ENDS] = "process_exits",
	[TOPIC_LISTEN] = "listen",
	[TOPIC_HUBS] = "hubs_unreachable",
	[TOPIC_ADDRESS] = "address",
	[TOPIC_STANDING] = "not_a_member",
	[TOPIC_LINE] = "packet_loss",
	[TOPIC_ADMISSION] = "admission",
	[TOPIC_ADMISSIONS] = "admissions",
	[TOPIC_CLEAR] = "redaction",
	[TOPIC_COPY] = "backup_copy",
	[TOPIC_SEALED] = "sealed_keys",
	[TOPIC_NEWCOMERS] = "newcomers",
	[TOPIC_BACKUP] = "backup",
	[TOPIC_VOUCHED] = "cosignatures",
	[TOPIC_SETTINGS] = "settings",
	[TOPIC_PROGRAM] = "alert_program",
	[TOPIC_REASSESS] = "reassess",
	[TOPIC_PRIVATE] = "private_database",
	[TOPIC_ALARMS] = "alarms",
	[TOPIC_STORE] = "database",
	[TOPIC_PURGE] = "private_purge",
	[TOPIC_JOURNAL] = "journal",
	[TOPIC_FULL] = "disk_full",
	[TOPIC_SQL] = "sql_copy",
	[TOPIC_SILENT] = "silent_workshops",
	[TOPIC_CERTIFICATE] = "certificate",
};
static_assert(sizeof label / sizeof *label == TOPICS, "each topic needs a label");

const char *topic_label(enum topic topic)
{
	return label[topic];
}
