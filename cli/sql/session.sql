-- Said after each connection. Analysts get the role tracd_reader, which sees the views and no table.
do $$ begin
	if exists (select from pg_roles where rolname = 'tracd_reader') then
		grant usage on schema tracd to tracd_reader;
		grant select on all tables in schema tracd to tracd_reader;
	end if;
end $$;
set search_path = tracd_data;
create temp table replaced_log (log text) on commit delete rows;
create temp table replaced_block (log text, number bigint) on commit delete rows;
create temp table erased (log text, index bigint) on commit delete rows;
create temp table new_position (like position) on commit delete rows;
create temp table new_workshop (like workshop) on commit delete rows;
