-- The private database of a node, HOME/bench/private.db. It holds the data that stays at a workshop.
-- Events are not here, but in the LMDB store.
--
-- Every page has a checksum (vfs.h). The sqlite3 shell can read the file, but a write by any other
-- program than tracd or trac is reported as damage.
--
-- Every table that is not derived has a rowid, by which a repair skips damaged pages (salvage.c).
PRAGMA page_size = 4096;
BEGIN;
PRAGMA user_version = 2;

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

-- What was removed on purpose, so that a restore removes it again (removals.h).
CREATE TABLE removals (
	id     INTEGER NOT NULL UNIQUE CHECK (id > 0), -- random
	digest INTEGER NOT NULL,
	is_due INTEGER NOT NULL DEFAULT 0 CHECK (is_due IN (0, 1))
);
CREATE INDEX removals_by_digest ON removals (digest);

-- === Other members (members.h) ==================================================================

-- The newest SignedListing of each member.
CREATE TABLE member_listings (
	member  TEXT NOT NULL UNIQUE,
	listing BLOB NOT NULL
);

-- At a server: a time on the last day on which each member was connected.
CREATE TABLE member_contacts (
	member  TEXT NOT NULL UNIQUE,
	time_ms INTEGER NOT NULL
);

-- The number of entries of each log whose delivery errors have been applied to the requests.
CREATE TABLE delivery_positions (
	origin  TEXT NOT NULL UNIQUE,
	entries INTEGER NOT NULL CHECK (entries >= 0)
);

-- === Typed texts (texts.h) ======================================================================

-- Texts that events replace with a code, or shorten. Each is stored once.
CREATE TABLE texts (
	id     INTEGER PRIMARY KEY,
	text   TEXT NOT NULL UNIQUE,
	folded TEXT NOT NULL -- its words, without case and accents
);
CREATE INDEX texts_by_folded ON texts (folded);
CREATE INDEX texts_by_letters ON texts (replace(folded, ' ', ''));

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
	event      BLOB NOT NULL UNIQUE,       -- the event's id
	month      INTEGER NOT NULL,           -- MONTH_NUMBER()
	is_leaving INTEGER NOT NULL DEFAULT 0, -- 1: delete the row once its month has been reported
	sealed     BLOB NOT NULL               -- nonce (16 bytes), then an encrypted Recipient message
);

-- Derived: keyed hashes of the device identifiers and of the words of the names in each row.
-- Those of words also encode a range of ids (recipients.c).
CREATE TABLE recipient_keys (
	hash      INTEGER NOT NULL,
	recipient INTEGER NOT NULL REFERENCES recipients ON DELETE CASCADE,
	PRIMARY KEY (hash, recipient)
) WITHOUT ROWID;
CREATE INDEX recipient_keys_by_recipient ON recipient_keys (recipient);

-- Derived: what the households add to the indicators, encrypted like them (own_counters.h). A block
-- is 256 entries of a log, and is valid while the store has the same stamp for it.
CREATE TABLE counter_blocks (
	block  INTEGER PRIMARY KEY,
	stamp  INTEGER NOT NULL,
	sealed BLOB NOT NULL
) WITHOUT ROWID;
CREATE INDEX counter_stamps ON counter_blocks (block, stamp);

-- Derived: the sums of all blocks, by the month of the events.
CREATE TABLE counter_months (
	month  INTEGER PRIMARY KEY,
	sealed BLOB NOT NULL
) WITHOUT ROWID;

-- What deleted recipients had added to those sums. It cannot be computed again.
CREATE TABLE counter_forgotten (
	month  INTEGER NOT NULL UNIQUE,
	sealed BLOB NOT NULL
);

-- Derived: events whose row in recipients was replaced or deleted, until their block is expired.
CREATE TABLE counter_changes (event BLOB PRIMARY KEY) WITHOUT ROWID;
CREATE TRIGGER recipients_removed AFTER DELETE ON recipients
	WHEN EXISTS (SELECT 1 FROM counter_blocks) BEGIN
	INSERT INTO counter_changes VALUES (old.event) ON CONFLICT DO NOTHING;
END;
-- Only a migration adds the rows of events that the log already has.
CREATE TRIGGER file_migrated AFTER INSERT ON migrated_files BEGIN
	DELETE FROM counter_blocks;
	DELETE FROM counter_months;
END;

-- The commune of the household that a hand-over has equipped.
CREATE TABLE household_communes (
	event   BLOB NOT NULL UNIQUE CHECK (length(event) = 16),
	commune TEXT NOT NULL
);

-- === Requests for equipment (requests.h) ========================================================

-- The texts of a request. A request without any has no row.
CREATE TABLE requests (
	id         INTEGER PRIMARY KEY,
	code       TEXT NOT NULL UNIQUE, -- 'n-0123456789ab'
	person     TEXT NOT NULL DEFAULT '',
	prescriber TEXT NOT NULL DEFAULT '',
	commune    TEXT NOT NULL DEFAULT '',
	district   TEXT NOT NULL DEFAULT '',
	charter    TEXT NOT NULL DEFAULT '',
	reference  TEXT NOT NULL DEFAULT '',
	contact    TEXT NOT NULL DEFAULT '',
	note       TEXT NOT NULL DEFAULT ''
);

-- A step does not refer to requests, because it outlives the texts.
CREATE TABLE request_steps (
	id           INTEGER PRIMARY KEY, -- order of recording
	event        BLOB NOT NULL UNIQUE CHECK (length(event) = 16),
	code         TEXT NOT NULL,
	state        INTEGER NOT NULL CHECK (state BETWEEN 0 AND 6), -- enum request_state
	time_ms      INTEGER NOT NULL,
	zone_minutes INTEGER NOT NULL,
	device_type  INTEGER NOT NULL, -- 0 unless this step opens the request
	public       INTEGER NOT NULL,
	is_urgent    INTEGER NOT NULL CHECK (is_urgent IN (0, 1)),
	device       TEXT NOT NULL DEFAULT '',
	corrections  INTEGER NOT NULL DEFAULT 0 CHECK (corrections >= 0), -- those in force
	is_cancelled INTEGER NOT NULL DEFAULT 0 CHECK (is_cancelled IN (0, 1)) -- by a delivery error
);
CREATE INDEX request_steps_by_code ON request_steps (code);

-- The events that have edited, undone or restored a step.
CREATE TABLE request_corrections (
	event      BLOB NOT NULL UNIQUE CHECK (length(event) = 16),
	step       INTEGER NOT NULL REFERENCES request_steps,
	is_restore INTEGER NOT NULL CHECK (is_restore IN (0, 1))
);

-- The states of the open requests, so that their list reads no closed one.
CREATE TABLE open_requests (
	code  TEXT NOT NULL UNIQUE,
	state INTEGER NOT NULL CHECK (state BETWEEN 0 AND 2)
);

-- Hand-overs that cite a request that did not exist.
CREATE TABLE unmatched_hand_overs (event BLOB NOT NULL UNIQUE CHECK (length(event) = 16));

-- === Work at the bench ==========================================================================

-- Operations recorded at the bench. A row is written before its events are sent.
CREATE TABLE actions (
	seq        INTEGER PRIMARY KEY,  -- order of recording
	id         TEXT NOT NULL UNIQUE, -- hexadecimal; the same whenever the action is repeated
	time_ms    INTEGER NOT NULL,
	worker     TEXT NOT NULL,   -- who recorded it; '' at a terminal
	kind       TEXT NOT NULL,   -- 'received', 'sold', ..., or 'undo'
	subject    TEXT NOT NULL,   -- 'laptop:5' or 'laptop=SERIAL'; for 'undo', an action id or entries
	person     TEXT NOT NULL,   -- the donor's code or number, a structure's name, or ''
	answers    TEXT NOT NULL,   -- FIELD=VALUE, separated by tabs
	hand_over  TEXT NOT NULL,   -- hexadecimal id of the event in recipients, or ''
	entries    TEXT NOT NULL,   -- 'alpha/4410-4421,alpha/4430'; '' until an event is recorded
	events     BLOB NOT NULL,   -- the 16-byte event ids; empty in migrated rows
	is_pending INTEGER NOT NULL -- 1 until all events are known to be in the log
);
CREATE INDEX actions_by_worker ON actions (worker);
CREATE INDEX actions_by_time ON actions (time_ms);
CREATE INDEX actions_by_kind ON actions (kind);
CREATE INDEX actions_by_person ON actions (person) WHERE person <> '';
CREATE INDEX actions_by_hand_over ON actions (hand_over) WHERE hand_over <> '';
CREATE INDEX actions_by_undone ON actions (subject) WHERE kind = 'undo';

-- Devices that were scanned for an operation that is not recorded yet.
CREATE TABLE trays (
	id      INTEGER PRIMARY KEY,
	station INTEGER CHECK (station > 0), -- the workstation; NULL if the tray is set aside
	worker  TEXT NOT NULL, -- who has last used it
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

-- The shelves, due dates and reservations of devices (placements.h).
CREATE TABLE placements (
	id           INTEGER PRIMARY KEY,
	event        BLOB NOT NULL UNIQUE, -- the id of the event that was recorded with it
	device       TEXT NOT NULL,        -- a normalised identifier
	shelf        TEXT NOT NULL,
	due          TEXT NOT NULL,        -- '2027-01-15'
	reserved_for TEXT NOT NULL,
	is_undone    INTEGER NOT NULL DEFAULT 0,
	correction   BLOB                  -- the id of the event that last changed is_undone
);
CREATE INDEX placements_by_device ON placements (device);
CREATE INDEX placements_by_shelf ON placements (shelf, device) WHERE shelf <> '';
CREATE INDEX placements_by_correction ON placements (correction) WHERE correction IS NOT NULL;

-- Photos of devices (photos.h). The identifier is hashed, so no row has text that could be a name.
CREATE TABLE photos (
	id      INTEGER PRIMARY KEY AUTOINCREMENT,
	device  BLOB NOT NULL,    -- the SHA-256 of a normalised identifier
	time_ms INTEGER NOT NULL, -- when it was added
	size    INTEGER NOT NULL,
	jpeg    BLOB NOT NULL     -- without metadata
);
CREATE INDEX photos_by_device ON photos (device);
CREATE INDEX photos_by_time ON photos (time_ms, size);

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

-- The last certificate that was created for each choice of devices. Its files are not kept.
CREATE TABLE certificates (
	id           INTEGER PRIMARY KEY,
	selection    TEXT UNIQUE, -- a key for that choice; NULL for those of version 1.3.0
	donor        TEXT,        -- of a yearly one: its number or certificate_key(); never a name
	donor_number TEXT NOT NULL DEFAULT '', -- SIRET, SIREN or RNA
	year         INTEGER NOT NULL CHECK (year >= 0),
	is_of_lot    INTEGER NOT NULL DEFAULT 0 CHECK (is_of_lot IN (0, 1)),
	time_ms      INTEGER NOT NULL,
	devices      INTEGER NOT NULL CHECK (devices >= 0),
	claims       BLOB NOT NULL DEFAULT x'' CHECK (length(claims) % 8 = 0), -- sorted hashes
	UNIQUE (donor, year)
);

-- Lists that were imported.
CREATE TABLE imported_lists (
	id          INTEGER PRIMARY KEY,
	sha256      TEXT NOT NULL, -- hexadecimal
	first_entry TEXT NOT NULL,
	row_count   INTEGER NOT NULL,
	answers     TEXT NOT NULL  -- hashes of the values that were given for all rows
);
CREATE INDEX imported_lists_by_hash ON imported_lists (sha256);

-- Keyed hashes of the cells of each imported row of a register, by which its edits are found.
CREATE TABLE imported_rows (
	arrival TEXT NOT NULL UNIQUE, -- a part of the id of the row's arrival, in hexadecimal
	hashes  TEXT NOT NULL
);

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
	row_json   TEXT,
	-- the data of the reason: struct refusal in proto/base/fault.h
	codes      TEXT NOT NULL DEFAULT '',
	field      TEXT NOT NULL DEFAULT '',
	causes     INTEGER NOT NULL DEFAULT 0
);
CREATE INDEX review_items_by_file ON review_items (sha256, line);

-- Reports that benches have delivered (inbox_reports.h). An erasure reads them whole, so they have
-- no words in name_word.
CREATE TABLE inbox_reports (
	number   INTEGER PRIMARY KEY AUTOINCREMENT,
	state    INTEGER NOT NULL,     -- enum inbox_state
	time_ms  INTEGER NOT NULL,     -- of its arrival; in the state 2, of its removal
	bench    TEXT NOT NULL,        -- the name of a token or of a directory
	name     TEXT NOT NULL,        -- of the file, or ''
	format   TEXT NOT NULL,
	device   TEXT NOT NULL,
	parts    INTEGER NOT NULL,
	wipes    INTEGER NOT NULL,
	failures INTEGER NOT NULL,
	sha256   BLOB NOT NULL UNIQUE, -- of the body when it arrived
	body     BLOB NOT NULL         -- without personal data, unless it is a PDF
);
CREATE INDEX inbox_reports_by_state ON inbox_reports (state, time_ms);

-- === The HTTP API (tokens.h) ====================================================================

-- A token is deleted when it is revoked.
CREATE TABLE tokens (
	id         INTEGER PRIMARY KEY,
	name       TEXT NOT NULL UNIQUE, -- an identifier of the program or bench, not free text
	sha256     BLOB NOT NULL UNIQUE, -- of the secret
	scopes     INTEGER NOT NULL,     -- bits of enum token_scope
	created_ms INTEGER NOT NULL,
	used_ms    INTEGER NOT NULL      -- 0: never
);

-- === People and erasure =========================================================================

-- The address book.
CREATE TABLE person (
	id       INTEGER PRIMARY KEY,
	code     TEXT,          -- 'p-482193'; NULL for a role, which identifies nobody
	name     TEXT NOT NULL, -- '' after a removal: the code stays reserved
	name_key TEXT NOT NULL  -- its folded words, sorted
);
CREATE INDEX person_by_code ON person (code);
CREATE INDEX person_by_name ON person (name_key);

-- Entries of the address book that were merged into a main entry (people.h).
CREATE TABLE merged_people (
	code TEXT NOT NULL UNIQUE,
	main TEXT NOT NULL CHECK (main <> code)
);
CREATE INDEX merged_people_by_main ON merged_people (main);

-- Events of other members that still contain a name that was erased here.
CREATE TABLE erased (
	id        INTEGER PRIMARY KEY,
	reference TEXT NOT NULL UNIQUE -- 'beta/5'
);

-- Derived: the folded words of all free text, by which a name is found and erased (mentions.h).
-- FTS5 is not used, because it keeps deleted words. name_words() is defined in mentions.c.
CREATE TABLE name_word (
	source INTEGER NOT NULL, -- the table: enum mention_source
	word   TEXT NOT NULL,
	row    INTEGER NOT NULL, -- the rowid in that table
	PRIMARY KEY (source, word, row)
) WITHOUT ROWID;

-- Inserting into this view adds the words of a row to the index (is_added = 1) or removes them.
CREATE VIEW name_word_change (is_added, source, row, words) AS SELECT 0, 0, 0, '' WHERE 0;
CREATE TRIGGER name_word_changed INSTEAD OF INSERT ON name_word_change BEGIN
	INSERT INTO name_word SELECT DISTINCT new.source, value, new.row FROM json_each(new.words)
		WHERE new.is_added ON CONFLICT DO NOTHING;
	DELETE FROM name_word WHERE NOT new.is_added AND source = new.source AND row = new.row
		AND word IN (SELECT value FROM json_each(new.words));
END;

CREATE TRIGGER person_added AFTER INSERT ON person BEGIN
	INSERT INTO name_word_change VALUES (1, 1, new.rowid, name_words(1, new.name));
END;
CREATE TRIGGER person_removed AFTER DELETE ON person BEGIN
	INSERT INTO name_word_change VALUES (0, 1, old.rowid, name_words(1, old.name));
END;
CREATE TRIGGER person_changed AFTER UPDATE OF name ON person BEGIN
	INSERT INTO name_word_change VALUES (0, 1, old.rowid, name_words(1, old.name));
	INSERT INTO name_word_change VALUES (1, 1, new.rowid, name_words(1, new.name));
END;

CREATE TRIGGER texts_added AFTER INSERT ON texts BEGIN
	INSERT INTO name_word_change VALUES (1, 2, new.rowid, name_words(2, new.text));
END;
CREATE TRIGGER texts_removed AFTER DELETE ON texts BEGIN
	INSERT INTO name_word_change VALUES (0, 2, old.rowid, name_words(2, old.text));
END;
CREATE TRIGGER texts_changed AFTER UPDATE OF text ON texts BEGIN
	INSERT INTO name_word_change VALUES (0, 2, old.rowid, name_words(2, old.text));
	INSERT INTO name_word_change VALUES (1, 2, new.rowid, name_words(2, new.text));
END;

CREATE TRIGGER notes_added AFTER INSERT ON notes BEGIN
	INSERT INTO name_word_change VALUES (1, 3, new.rowid, name_words(3, new.text, new.device));
END;
CREATE TRIGGER notes_removed AFTER DELETE ON notes BEGIN
	INSERT INTO name_word_change VALUES (0, 3, old.rowid, name_words(3, old.text, old.device));
END;
CREATE TRIGGER notes_changed AFTER UPDATE OF text, device ON notes BEGIN
	INSERT INTO name_word_change VALUES (0, 3, old.rowid, name_words(3, old.text, old.device));
	INSERT INTO name_word_change VALUES (1, 3, new.rowid, name_words(3, new.text, new.device));
END;

CREATE TRIGGER actions_added AFTER INSERT ON actions BEGIN
	INSERT INTO name_word_change VALUES (1, 4, new.rowid, name_words(4, new.worker,
		new.subject, new.person, new.answers));
END;
CREATE TRIGGER actions_removed AFTER DELETE ON actions BEGIN
	INSERT INTO name_word_change VALUES (0, 4, old.rowid, name_words(4, old.worker,
		old.subject, old.person, old.answers));
END;
CREATE TRIGGER actions_changed AFTER UPDATE OF worker, subject, person, answers ON actions BEGIN
	INSERT INTO name_word_change VALUES (0, 4, old.rowid, name_words(4, old.worker,
		old.subject, old.person, old.answers));
	INSERT INTO name_word_change VALUES (1, 4, new.rowid, name_words(4, new.worker,
		new.subject, new.person, new.answers));
END;

CREATE TRIGGER trays_added AFTER INSERT ON trays BEGIN
	INSERT INTO name_word_change VALUES (1, 5, new.rowid, name_words(5, new.worker,
		new.answers));
END;
CREATE TRIGGER trays_removed AFTER DELETE ON trays BEGIN
	INSERT INTO name_word_change VALUES (0, 5, old.rowid, name_words(5, old.worker,
		old.answers));
END;
CREATE TRIGGER trays_changed AFTER UPDATE OF worker, answers ON trays BEGIN
	INSERT INTO name_word_change VALUES (0, 5, old.rowid, name_words(5, old.worker,
		old.answers));
	INSERT INTO name_word_change VALUES (1, 5, new.rowid, name_words(5, new.worker,
		new.answers));
END;

CREATE TRIGGER tray_items_added AFTER INSERT ON tray_items BEGIN
	INSERT INTO name_word_change VALUES (1, 6, new.rowid, name_words(6, new.code));
END;
CREATE TRIGGER tray_items_removed AFTER DELETE ON tray_items BEGIN
	INSERT INTO name_word_change VALUES (0, 6, old.rowid, name_words(6, old.code));
END;
CREATE TRIGGER tray_items_changed AFTER UPDATE OF code ON tray_items BEGIN
	INSERT INTO name_word_change VALUES (0, 6, old.rowid, name_words(6, old.code));
	INSERT INTO name_word_change VALUES (1, 6, new.rowid, name_words(6, new.code));
END;

CREATE TRIGGER donors_added AFTER INSERT ON donors BEGIN
	INSERT INTO name_word_change VALUES (1, 7, new.rowid, name_words(7, new.name));
END;
CREATE TRIGGER donors_removed AFTER DELETE ON donors BEGIN
	INSERT INTO name_word_change VALUES (0, 7, old.rowid, name_words(7, old.name));
END;
CREATE TRIGGER donors_changed AFTER UPDATE OF name ON donors BEGIN
	INSERT INTO name_word_change VALUES (0, 7, old.rowid, name_words(7, old.name));
	INSERT INTO name_word_change VALUES (1, 7, new.rowid, name_words(7, new.name));
END;

CREATE TRIGGER saved_answers_added AFTER INSERT ON saved_answers BEGIN
	INSERT INTO name_word_change VALUES (1, 8, new.rowid, name_words(8, new.value));
END;
CREATE TRIGGER saved_answers_removed AFTER DELETE ON saved_answers BEGIN
	INSERT INTO name_word_change VALUES (0, 8, old.rowid, name_words(8, old.value));
END;
CREATE TRIGGER saved_answers_changed AFTER UPDATE OF value ON saved_answers BEGIN
	INSERT INTO name_word_change VALUES (0, 8, old.rowid, name_words(8, old.value));
	INSERT INTO name_word_change VALUES (1, 8, new.rowid, name_words(8, new.value));
END;

CREATE TRIGGER review_items_added AFTER INSERT ON review_items BEGIN
	INSERT INTO name_word_change VALUES (1, 9, new.rowid, name_words(9, new.row_json,
		new.what, new.file, new.why, new.what_parts, new.why_parts, new.likely,
		new.reason, new.field));
END;
CREATE TRIGGER review_items_removed AFTER DELETE ON review_items BEGIN
	INSERT INTO name_word_change VALUES (0, 9, old.rowid, name_words(9, old.row_json,
		old.what, old.file, old.why, old.what_parts, old.why_parts, old.likely,
		old.reason, old.field));
END;
CREATE TRIGGER review_items_changed AFTER UPDATE OF row_json, what, file, why, what_parts,
	why_parts, likely, reason, field ON review_items BEGIN
	INSERT INTO name_word_change VALUES (0, 9, old.rowid, name_words(9, old.row_json,
		old.what, old.file, old.why, old.what_parts, old.why_parts, old.likely,
		old.reason, old.field));
	INSERT INTO name_word_change VALUES (1, 9, new.rowid, name_words(9, new.row_json,
		new.what, new.file, new.why, new.what_parts, new.why_parts, new.likely,
		new.reason, new.field));
END;

CREATE TRIGGER placements_added AFTER INSERT ON placements BEGIN
	INSERT INTO name_word_change VALUES (1, 10, new.rowid, name_words(10, new.reserved_for,
		new.shelf, new.device));
END;
CREATE TRIGGER placements_removed AFTER DELETE ON placements BEGIN
	INSERT INTO name_word_change VALUES (0, 10, old.rowid, name_words(10, old.reserved_for,
		old.shelf, old.device));
END;
CREATE TRIGGER placements_changed AFTER UPDATE OF reserved_for, shelf, device ON placements BEGIN
	INSERT INTO name_word_change VALUES (0, 10, old.rowid, name_words(10, old.reserved_for,
		old.shelf, old.device));
	INSERT INTO name_word_change VALUES (1, 10, new.rowid, name_words(10, new.reserved_for,
		new.shelf, new.device));
END;

CREATE TRIGGER requests_added AFTER INSERT ON requests BEGIN
	INSERT INTO name_word_change VALUES (1, 12, new.rowid, name_words(12, new.person,
		new.prescriber, new.commune, new.reference, new.contact, new.note));
END;
CREATE TRIGGER requests_removed AFTER DELETE ON requests BEGIN
	INSERT INTO name_word_change VALUES (0, 12, old.rowid, name_words(12, old.person,
		old.prescriber, old.commune, old.reference, old.contact, old.note));
END;
CREATE TRIGGER requests_changed AFTER UPDATE OF person, prescriber, commune, reference, contact, note
	ON requests BEGIN
	INSERT INTO name_word_change VALUES (0, 12, old.rowid, name_words(12, old.person,
		old.prescriber, old.commune, old.reference, old.contact, old.note));
	INSERT INTO name_word_change VALUES (1, 12, new.rowid, name_words(12, new.person,
		new.prescriber, new.commune, new.reference, new.contact, new.note));
END;

CREATE TRIGGER request_steps_added AFTER INSERT ON request_steps BEGIN
	INSERT INTO name_word_change VALUES (1, 13, new.rowid, name_words(13, new.device));
END;
CREATE TRIGGER request_steps_removed AFTER DELETE ON request_steps BEGIN
	INSERT INTO name_word_change VALUES (0, 13, old.rowid, name_words(13, old.device));
END;
CREATE TRIGGER request_steps_changed AFTER UPDATE OF device ON request_steps BEGIN
	INSERT INTO name_word_change VALUES (0, 13, old.rowid, name_words(13, old.device));
	INSERT INTO name_word_change VALUES (1, 13, new.rowid, name_words(13, new.device));
END;

COMMIT;
