-- The private database of a node, HOME/bench/private.db. It holds the data that stays at a workshop.
-- Events are not here, but in the LMDB store.
--
-- Every page has a checksum (vfs.h). The sqlite3 shell can read the file, but a write by any other
-- program than tracd or trac is reported as damage.
--
-- Every table that is not derived has a rowid, by which a repair skips damaged pages (salvage.c).
PRAGMA page_size = 4096;
BEGIN;
PRAGMA user_version = 1;

-- === The database itself ========================================================================

-- One row for each committed transaction that changed data. A copy descends from another copy if it
-- has that copy's last row.
CREATE TABLE history (
	number INTEGER PRIMARY KEY,
	mark   INTEGER NOT NULL -- random
);

-- Single values; facts.h lists the names.
CREATE TABLE facts (
	name  TEXT NOT NULL UNIQUE,
	value NOT NULL
);

-- The files of older versions that were imported. A file that is still present after a crash is
-- recognised, and is not imported twice.
CREATE TABLE migrated_files (
	name   TEXT NOT NULL,
	sha256 BLOB NOT NULL
);

-- === Typed texts (texts.h) ======================================================================

-- Texts that events replace with a code, or shorten. Each is stored once.
CREATE TABLE texts (
	id     INTEGER PRIMARY KEY,
	text   TEXT NOT NULL UNIQUE,
	folded TEXT NOT NULL -- its letters and digits, in capitals and without accents
);
CREATE INDEX texts_by_folded ON texts (folded);

-- The codes and events that stand for a text. For a code, the row with the highest id counts.
CREATE TABLE text_keys (
	id   INTEGER PRIMARY KEY AUTOINCREMENT,
	key  TEXT NOT NULL, -- 'x-gqmrhmpgnrnf', or an event id in hexadecimal
	text INTEGER NOT NULL REFERENCES texts ON DELETE CASCADE
);
CREATE INDEX text_keys_by_key ON text_keys (key);
CREATE INDEX text_keys_by_text ON text_keys (text);

-- === Buyers and households (recipients.h) =======================================================

-- Events that identify who received a device, as they were typed. Only tracd can decrypt them.
CREATE TABLE recipients (
	id         INTEGER PRIMARY KEY,
	event      BLOB UNIQUE,                -- the event's id; NULL if tracd has not decrypted the row
	month      INTEGER,                    -- year * 12 + month - 1; NULL likewise
	is_leaving INTEGER NOT NULL DEFAULT 0, -- 1: delete the row once its month has been reported
	sealed     BLOB NOT NULL               -- nonce (16 bytes), then an encrypted Recipient message
);
CREATE INDEX recipients_by_month ON recipients (month);
CREATE INDEX recipients_leaving ON recipients (month) WHERE is_leaving;

-- Derived: keyed hashes of the device identifiers and of the words of the names in each row.
CREATE TABLE recipient_keys (
	hash      INTEGER NOT NULL,
	recipient INTEGER NOT NULL REFERENCES recipients ON DELETE CASCADE,
	PRIMARY KEY (hash, recipient)
) WITHOUT ROWID;
CREATE INDEX recipient_keys_by_recipient ON recipient_keys (recipient);

-- === Work at the bench ==========================================================================

-- Operations recorded at the bench. A row is written before its events are sent.
CREATE TABLE actions (
	seq        INTEGER PRIMARY KEY,  -- order of recording
	id         TEXT NOT NULL UNIQUE, -- hexadecimal; the same whenever the action is repeated
	time_ms    INTEGER NOT NULL,
	worker     TEXT NOT NULL,   -- who recorded it; '' at a terminal
	kind       TEXT NOT NULL,   -- 'received', 'sold', ..., or 'undo'
	subject    TEXT NOT NULL,   -- 'laptop:5' or 'laptop=SERIAL'; for 'undo', an action id or entries
	person     TEXT NOT NULL,   -- the donor's code in the address book, a structure's name, or ''
	answers    TEXT NOT NULL,   -- FIELD=VALUE, separated by tabs
	hand_over  TEXT NOT NULL,   -- hexadecimal id of the event in recipients, or ''
	entries    TEXT NOT NULL,   -- 'alpha/4410-4421,alpha/4430'; '' until an event is recorded
	events     BLOB NOT NULL,   -- the 16-byte event ids; empty in migrated rows
	is_pending INTEGER NOT NULL -- 1 until all events are known to be in the log
);
CREATE INDEX actions_by_worker ON actions (worker);
CREATE INDEX actions_by_kind ON actions (kind);
CREATE INDEX actions_by_person ON actions (person) WHERE person <> '';
CREATE INDEX actions_by_hand_over ON actions (hand_over) WHERE hand_over <> '';
CREATE INDEX actions_by_undone ON actions (subject) WHERE kind = 'undo';

-- Devices that were scanned for an operation that is not recorded yet.
CREATE TABLE trays (
	id      INTEGER PRIMARY KEY,
	worker  TEXT NOT NULL, -- '' if the tray is set aside
	action  TEXT NOT NULL,
	answers TEXT NOT NULL  -- FIELD=VALUE, separated by tabs
);
CREATE TABLE tray_items (
	id      INTEGER PRIMARY KEY, -- order of scanning
	tray    INTEGER NOT NULL,
	place   TEXT NOT NULL,       -- 'on', 'sure', 'late', 'due' or 'seen'
	time_ms INTEGER NOT NULL,
	code    TEXT NOT NULL
);
CREATE INDEX tray_items_by_tray ON tray_items (tray);

-- Notes on devices.
CREATE TABLE notes (
	id     INTEGER PRIMARY KEY,
	day    TEXT NOT NULL,
	device TEXT NOT NULL, -- a normalised identifier
	text   TEXT NOT NULL
);
CREATE INDEX notes_by_device ON notes (device);

-- Donors that imported lists refer to by name.
CREATE TABLE donors (
	id     INTEGER PRIMARY KEY,
	number TEXT NOT NULL, -- SIRET or RNA
	name   TEXT NOT NULL,
	folded TEXT NOT NULL  -- the name without case, accents and punctuation
);
CREATE INDEX donors_by_number ON donors (number);
CREATE INDEX donors_by_name ON donors (folded);

-- Lists that were imported.
CREATE TABLE imported_lists (
	id          INTEGER PRIMARY KEY,
	sha256      TEXT NOT NULL, -- hexadecimal
	first_entry TEXT NOT NULL,
	row_count   INTEGER NOT NULL,
	answers     TEXT NOT NULL  -- hashes of the values that were given for all rows
);
CREATE INDEX imported_lists_by_hash ON imported_lists (sha256);

-- Answers that are proposed again: the column mappings and date formats of lists, and the position
-- on the last sheet of labels.
CREATE TABLE saved_answers (
	id    INTEGER PRIMARY KEY,
	topic TEXT NOT NULL, -- see saved_answers.h
	key   TEXT NOT NULL,
	value TEXT NOT NULL,
	UNIQUE (topic, key)
);

-- The items of trac review.
CREATE TABLE review_items (
	number     INTEGER PRIMARY KEY,
	state      TEXT NOT NULL, -- 'waits', 'accepted' or 'dismissed'
	sha256     BLOB NOT NULL,
	kept       BLOB NOT NULL,
	line       INTEGER NOT NULL,
	time_ms    INTEGER NOT NULL,
	file       TEXT NOT NULL,
	format     TEXT NOT NULL,
	what       TEXT NOT NULL,
	why        TEXT NOT NULL,
	what_parts TEXT,
	why_parts  TEXT,
	likely     TEXT,
	reason     TEXT,
	event      TEXT,
	row_json   TEXT
);
CREATE INDEX review_items_by_state ON review_items (state);

-- === People and erasure =========================================================================

-- The address book.
CREATE TABLE person (
	id       INTEGER PRIMARY KEY,
	code     TEXT,          -- 'p-482193'; NULL for a role, which identifies nobody
	name     TEXT NOT NULL,
	name_key TEXT NOT NULL  -- its folded words, sorted
);
CREATE INDEX person_by_code ON person (code);
CREATE INDEX person_by_name ON person (name_key);

-- Events of other members that still contain a name that was erased here.
CREATE TABLE erased (
	id        INTEGER PRIMARY KEY,
	reference TEXT NOT NULL UNIQUE -- 'beta/5'
);

COMMIT;
