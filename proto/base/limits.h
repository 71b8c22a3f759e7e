/*
 * Every limit of the network and of one node, with its reason. A quantity that someone else
 * controls and that has no limit here is a defect.
 */
#ifndef TRAC_BASE_LIMITS_H
#define TRAC_BASE_LIMITS_H

/* --- the network: all nodes must agree on these --- */

/* The entry bundles of C2SP tlog-tiles store lengths as uint16. */
#define ENTRY_SIZE_MAX 65535

/* Entries of one log. The store keeps an index in 5 bytes. */
#define ENTRIES_MAX ((UINT64_C(1) << 40) - 1)

/* One frame. A frame of this size takes 1 ms at CURVE speed (0.6 GB/s), so interactive requests do
 * not wait long behind it; 200 entries or more are worth the cost of a proof and a round trip. */
#define FRAME_ENTRIES_MAX 256
#define FRAME_BYTES_MAX (256 * 1024)

/* A proof in a 64-bit tree: two hashes for each level, because a range proof has two sides. */
#define PROOF_HASHES_MAX 128

/* Names in C2SP signed notes are URLs without a scheme; ours are <network>/<member>[/<epoch>]. */
#define NETWORK_MAX 63
#define MEMBER_NAME_MAX 63
#define ORIGIN_MAX 159

/* C2SP signed-note requires support for at least 16 signatures of up to about 5 kB each: 80 kB and
 * the text. Notes from peers and strangers have smaller limits. */
#define NOTE_SIGNATURES_MAX 32
#define NOTE_BYTES_MAX (96 * 1024)
/* One log signature and 16 cosignatures of Ed25519 are below 3 KiB. */
#define CHECKPOINT_BYTES_MAX 4096
/* Evidence of a fork: two checkpoints and three proofs, with one hash on each line of 45 bytes. */
#define EVIDENCE_BYTES_MAX (2 * CHECKPOINT_BYTES_MAX + 3 * 45 * (PROOF_HASHES_MAX + 1) + 256)
/* Hubs that cosign: 18 regions and room for revoked hubs. When there are more, the first ones in
 * the member log count, because gossip names each with one bit. */
#define COSIGNERS_MAX 64
/* Logs outside the network that one hub cosigns as a witness. */
#define WITNESS_LOGS_MAX 16

/* Text fields of events: serials are 5 to 25 characters, models below 60. */
#define TEXT_MAX 128
#define COMMUNE_SIZE 5
#define EVENT_ID_SIZE 16
#define EVENT_IDENTIFIERS_MAX 16
#define EVENT_ATTACHMENTS_MAX 16
/* Lists inside a body. The longest are the serials announced for one lot. */
#define EVENT_LIST_MAX 512
/* The disks of one device that can be judged. The largest rack servers have about a hundred. */
#define DEVICE_DISKS_MAX 128

/* 397 workshops and the hubs, times ten. A registry of this size takes 6 MiB. */
#define MEMBERS_MAX 4096
#define MEMBER_ADDRESSES_MAX 4
/* Epochs of one member: enough for a workshop that loses its log every few years for a century.
 * Each epoch is a log of its own and counts against LOGS_MAX. */
#define EPOCHS_MAX 16
/* Key rotations of one member, as many as epochs. All members together have at most MEMBERS_MAX. */
#define ROTATIONS_MAX 16
/* Guardians of the authority's key, and changes of that key. Every checkpoint of the member log
 * carries the proof of these changes: 2 x 1 KiB of CHECKPOINT_BYTES_MAX. */
#define GUARDIANS_MAX 7
#define SUCCESSIONS_MAX 2
/* Départements of a region. Occitanie has the most, 13. */
#define DEPARTMENTS_MAX 16
#define DEPARTMENT_SIZE 3
#define REGION_SIZE 2
#define ADDRESS_MAX 127
#define TITLE_MAX 127
#define NOTICE_MAX 255           /* a name with its address and telephone number */

/* Received events outside these dates are stored but flagged; new ones are refused. */
#define EVENT_TIME_MIN_MS 1577836800000   /* 2020-01-01 UTC */
#define EVENT_FUTURE_MAX_MS 86400000      /* one day, for clocks that drift and wrong time zones */

/* --- one node --- */

/* libzmq closes a connection that sends more. A frame with its proof and headers fits. */
#define GOSSIP_BYTES_MAX (FRAME_BYTES_MAX + 16 * 1024)
/* Memory for a decoded message. Decoded structs can be many times larger than their input; a frame
 * of 256 entries needs 1.2 times its size. */
#define UNPACK_BUDGET(size) (4 * (size) + 64 * 1024)
/*
 * Messages a second, and in one burst, that a peer may send. Messages above it are dropped
 * undecoded. A greeting may be followed by the heads of all LOGS_MAX logs at once. A peer that
 * catches up asks for 1,000 frames a second or more (256,000 entries). Verifying 2,000 checkpoints
 * takes 9 % of a core. Frames that we asked for do not count.
 */
#define PEER_RATE 2000
#define PEER_BURST 8192
/* Frames requested from one peer at once. They hold the entries of two commits, so that the next
 * ones arrive while one commit is being flushed; at most 4 MiB are in flight. */
#define WANTS_MAX 16
/* Links of a hub: 397 workshops and the other hubs. */
#define LINKS_MAX 512
/* Peers that a workshop dials. */
#define DIALS_MAX 16
/* Logs in the core: those of the members and the member log. */
#define LOGS_MAX (MEMBERS_MAX + 1)

/* Requests on the control socket. An append of 1,000 events of 300 bytes takes 0.3 MiB. */
#define CONTROL_BYTES_MAX (4 * 1024 * 1024)
#define CONTROL_CLIENTS_MAX 128
/* A bundle: 4,096 events of one device with their proofs. When there are more, it holds the newest
 * and says that it is incomplete. */
#define BUNDLE_BYTES_MAX (16 * 1024 * 1024)
#define LOOKUP_EVENTS_MAX 4096
#define LOOKUP_IDENTIFIERS_MAX 64
/*
 * Lookups by lot, donor or watch. One year of the largest hub's donors is some 5,000 devices of ten
 * events. The answer is one bundle; when there are more events, it holds the newest and says that
 * it is incomplete. Unpacked it takes twice its size; tracd frees it at once, trac when it exits.
 */
#define LOOKUP_WIDE_EVENTS_MAX 65536
#define BUNDLE_WIDE_BYTES_MAX (64 * 1024 * 1024)
/* Devices listed in one lookup. Each is looked up alone, in a tenth of a millisecond, while others
 * wait. */
#define LOOKUP_LIST_MAX 1000
/* An ExplainRequest names at most this many events, because each needs a fold of its device. */
#define EXPLAIN_EVENTS_MAX 256
/* Rows of one answer about indicators: all of them by month and département for four years. */
#define FIGURE_ROWS_MAX 262144
/* Groups of one answer, of 1 kB each: every département in every month of fifty years. */
#define FIGURE_GROUPS_MAX 65536
/* The durations, parties and workshops in all groups of one answer, of 40 bytes each. */
#define FIGURE_POINTS_MAX 1048576
/* Values returned by one search. */
#define SEARCH_VALUES_MAX 100

/* Attachments. Bench reports are below 100 kB, a certificate with pictures below 16 MB. */
#define ATTACHMENT_BYTES_MAX (16 * 1024 * 1024)
#define ATTACH_PIECE_MAX (256 * 1024)
/* Files in one request. A hard disk takes 0.3 s for small ones, and others wait. */
#define ATTACH_FILES_MAX 32
/* A piece of an attachment that is sent to another member, and the same piece sealed: half a
 * frame. */
#define LETTER_PIECE_MAX (128 * 1024)
#define LETTER_BYTES_MAX (LETTER_PIECE_MAX + 48)
/* Questions of workshops to hubs: the longest lists LOOKUP_LIST_MAX identifiers. An answer has the
 * size of a bundle, and comes in pieces of at most half a frame. */
#define ASK_BYTES_MAX (128 * 1024)
#define ANSWER_BYTES_MAX BUNDLE_WIDE_BYTES_MAX
#define ANSWER_PIECE_MAX (128 * 1024)
/* Entries that a hub shows at once: it hashes them in some milliseconds, while others wait. */
#define SHOW_KEY_SIZE 32
#define SHOW_RANGES_MAX 64
#define SHOW_ENTRIES_MAX 4096
#define SHOW_BYTES_MAX (1024 * 1024)
/*
 * Petitions. One is ten lines of text and a signature. PETITIONS_MAX limits those that wait at one
 * hub while the authority is offline. PETITIONS_A_DAY limits the members that one hub can have
 * admitted in 24 hours: its whole region, of which the largest has 58 workshops, while a thief of
 * its key would need months to fill the network with names.
 */
#define PETITION_BYTES_MAX 4096
#define PETITIONS_MAX 8
#define PETITIONS_A_DAY 64
/* All attachments of one node together: what a workshop's disk can spare. */
#define ATTACHMENTS_BYTES_MAX (UINT64_C(16) * 1024 * 1024 * 1024)

/* Beneficiaries of one node: a few years of the largest workshop. Events of one beneficiary: a
 * device, its return, and lessons. */
#define TOKENS_MAX 1000000
#define TOKEN_KEYS_MAX 256

/* One commit. LMDB 0.9.24 has open bugs in the handling of very large transactions. */
#define COMMIT_EVENTS_MAX 2048
#define COMMIT_BYTES_MAX (4 * 1024 * 1024)

/* Events from which a name is erased at once, as many as a commit has; and the different texts that
 * have it. The word of the hub is recorded in events of GAPS_MAX entries. */
#define ERASE_EVENTS_MAX COMMIT_EVENTS_MAX
#define ERASE_TEXTS_MAX 256
/* Codes that one pass over the log looks for; each is compared with every text. */
#define SAYERS_CODES_MAX 64
#define GAPS_MAX 128

/* Ways in which the versions of trac made the id of one event: each costs two lookups. */
#define ID_WAYS_MAX 8

#endif
