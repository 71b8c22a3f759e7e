-- PostgreSQL as a transparent log. Like tracd, it follows the disks and the corrections of a device,
-- and keeps the RFC 6962 Merkle tree from which the events are proved. peer_log.c is its client.

-- An event of the benchmark has at most one disk, so a B-tree suffices. Fixed-size columns come
-- first, to avoid padding.
create table entry (
	time_ms bigint not null,
	position integer primary key,
	id uuid not null unique,
	corrects uuid,
	serial text,
	disk text,
	donor text,
	lot text,
	body bytea not null
);
create index on entry (serial);
create index on entry (lot);
create index on entry (time_ms);
create index on entry (disk) where disk is not null;
create index on entry (donor) where donor is not null;
create index on entry (corrects) where corrects is not null;

-- A tile has four levels of the tree: up to 16, 8, 4 and 2 hashes. A proof therefore needs a row
-- for every four levels, and no hashing. The key is the tile's height << 28 | its number. The
-- client computes the tiles.
create table tile (
	key integer primary key,
	level0 bytea not null,
	level1 bytea not null,
	level2 bytea not null,
	level3 bytea not null
);

-- One row, with the height of the highest tile.
create table checkpoint (height integer not null, root bytea not null);

-- Returns the entries of a device, of its disks and of the other devices that had these disks, with
-- their corrections. Then come the tiles of their proofs, each once, and the root, whose key is
-- null. An entry has no level1. The planner inlines this function into a prepared statement.
create function look_up(wanted text)
returns table (key integer, level0 bytea, level1 bytea, level2 bytea, level3 bytea)
language sql stable as $$
	with own as (
		select position, id, disk, body from entry where serial = wanted
	), related as (
		select position, id, body from own
		union all
		select position, id, body from entry where serial = any (array(
			select serial from entry
			where disk = any (array(select disk from own where disk is not null))
				and disk is not null and serial <> wanted))
	), found as (
		select position, body from related
		union all
		select position, body from entry
		where corrects = any (array(select id from related)) and corrects is not null
	)
	select position, body, null::bytea, null::bytea, null::bytea from found
	union all
	select key, level0, level1, level2, level3 from tile where key = any (array(
		select (h << 28) + (position >> (4 * h + 4))
		from generate_series(0, (select height from checkpoint)) h, found))
	union all
	select null, root, null, null, null from checkpoint
$$;
