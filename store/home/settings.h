/*
 * The settings of a node. The table in settings_table.c parses and checks tracd.conf (split by
 * libconfuse) and prints the commented sample, conf/tracd.conf.sample.
 *
 * The home of a node is a folder:
 *	tracd.conf       settings
 *	authority.vkey   public key of the network's authority: one C2SP vkey line with the name
 *	                 <network>/members; the only root of trust
 *	standalone.vkey  what authority.vkey was while the node was standalone
 *	keys/sign.key    Ed25519 seed, mode 0600 (store/files/keyfile.h)
 *	keys/link.key    CURVE secret key, mode 0600
 *	keys/cosign.key  Ed25519 seed of a hub that cosigns logs of others, mode 0600
 *	keys/hash.key    key for hashes of what events say, mode 0600 (daemon/keys/keys.c)
 *	store/           LMDB
 *	tracd.sock       control socket, mode 0660
 */
#ifndef TRAC_HOME_SETTINGS_H
#define TRAC_HOME_SETTINGS_H

#include <stdio.h>

#include "proto/base/limits.h"
#include "proto/ident/code.h"
#include "proto/members/registry.h"
#include "proto/note/keys.h"

/* The home of the service that the package installs. */
#define SERVICE_HOME "/var/lib/tracd"
#define STANDALONE_VKEY "standalone.vkey"
/* The longest path of a program or folder. */
#define PROGRAM_MAX 255
/* The longest connection string of PostgreSQL. */
#define SQL_MAX 511
#define SETTINGS_BYTES_MAX ((size_t)64 * 1024) /* The largest settings need 8 KiB. */
/* Room for the names of the groups of pages. */
#define PAGES_MAX 63

/* A peer to dial. In the file: 64 hex digits of its CURVE public key, '@', host:port. */
struct peer_address {
	uint8_t key[LINK_KEY_SIZE];
	char address[ADDRESS_MAX + 1];     /* tcp://host:port */
};

/* Read by trac api. */
struct api_settings {
	char listen[ADDRESS_MAX + 1];      /* host:port; "": none */
	char certificate[PROGRAM_MAX + 1]; /* "": a self-signed one */
	char key[PROGRAM_MAX + 1];         /* "": in the file of the certificate */
	unsigned plain_upload;             /* 1: other machines may upload without TLS */
	unsigned rate;                     /* requests a minute, for each token */
};

struct settings {
	char home[256];
	char network[NETWORK_MAX + 1];     /* from authority.vkey */
	struct verifier authority;         /* named <network>/members */
	char standalone[NETWORK_MAX + 1];  /* settings_standalone() */
	char member[MEMBER_NAME_MAX + 1];
	unsigned role;                     /* enum Role of member.proto */
	char title[TITLE_MAX + 1];
	char structure[TEXT_MAX + 1];
	char commune[COMMUNE_SIZE + 1];
	char listen[ADDRESS_MAX + 1];      /* tcp://host:port to bind; "": only dial out */
	char address[ADDRESS_MAX + 1];     /* where others can reach it; "": they cannot */
	char alert_program[PROGRAM_MAX + 1];   /* "": none */
	char backup_copy[PROGRAM_MAX + 1];     /* a folder, or as in remote.h; "": none */
	char http[ADDRESS_MAX + 1];        /* 127.0.0.1:port; port 0: any; "": no HTTP */
	char http_public[ADDRESS_MAX + 1]; /* the same for the public pages alone, behind a proxy */
	char http_metrics[ADDRESS_MAX + 1]; /* the same for monitoring alone */
	char pages[PAGES_MAX + 1];         /* the words of settings_pages() */
	char public_url[PUBLIC_URL_MAX + 1];   /* "": the address is learned from the hubs */
	char publisher[NOTICE_MAX + 1];    /* of the public pages, and who answers for them */
	char publishing_director[NOTICE_MAX + 1];
	char hosting[NOTICE_MAX + 1];
	char contact[NOTICE_MAX + 1];      /* whom people ask */
	unsigned directory_contact;        /* 1: hubs may list the contact and the hours */
	char directory_hours[TITLE_MAX + 1];
	char directory_accepts[TITLE_MAX + 1];   /* the words of settings_accepted_types() */
	char sql[SQL_MAX + 1];             /* where tracd-sql connects to; "": nowhere */
	struct api_settings api;
	unsigned peer_count;
	struct peer_address peer[DIALS_MAX];
	char fence[256];                   /* folder of the fence; "": HOME.fence */
	unsigned net_memory_mib;           /* RLIMIT_DATA of tracd-net */
	unsigned hubs_to_dial;             /* hubs of the registry, besides the peers */
	unsigned scope;                    /* 1: own, only of a workshop; 0: all logs */
	unsigned log_level;                /* enum log_level of daemon/common/log.h */
	unsigned witness_policy;           /* hubs that must cosign: proto/members/policy.h */
	unsigned witness_log_count;
	struct verifier witness_log[WITNESS_LOGS_MAX];   /* logs of others to cosign */
	unsigned publish_threshold;        /* smaller cells of a publication are hidden */
	unsigned monthly_totals;           /* 1: it consents to small totals */
	unsigned move_hand_overs;          /* 1: old ones lose their households in the log */
};

/* Reads home/tracd.conf and home/authority.vkey. FAULT_CONFIG: the sentence has the file, line,
 * setting, the value found and what is accepted. */
int settings_load(struct settings *s, const char *home, struct fault *f);
/* Does the same, as if tracd.conf contained the text. */
int settings_try(struct settings *s, const char *home, const char *text, struct fault *f);
/* Reads home/tracd.conf alone. */
int settings_read(struct settings *s, const char *home, struct fault *f);
/* Writes the name of the network of its own that the node has or had (proto/members/standalone.h);
 * "": it never was standalone. network: the present one. */
void settings_standalone(const char *home, const char *network, char out[NETWORK_MAX + 1]);
#define SETTINGS_NAMES_MAX 512
/* Writes the names of the settings that differ, with commas between. */
void settings_differ(const struct settings *a, const struct settings *b,
		     char out[SETTINGS_NAMES_MAX]);
/* The groups of public pages that are served, with the bits of enum page_group
 * (daemon/pages/pages.h). Only hubs and the authority serve the directory of workshops. */
enum { PAGES_FIGURES = 1, PAGES_DEVICES = 2, PAGES_VERIFY = 4, PAGES_WORKSHOPS = 8 };
unsigned settings_pages(const struct settings *s);
/* The setting directory_accepts, with one bit for each value of DeviceType. */
unsigned settings_accepted_types(const struct settings *s);
/* Prints the commented sample with every setting, its bounds and its default. */
void settings_sample(FILE *out);

#endif
