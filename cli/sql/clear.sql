-- Takes out what the rows that follow replace. PostgreSQL has to know that these lists are short, or it
-- reads whole tables for them.
analyze replaced_log, replaced_block, erased;
delete from event where log in (select log from replaced_log);
update event set id = null, kind = null, time = null, day = null, commune = null, department = null,
	lot = null, device = null, body = null
	where (log, index) in (select log, index from erased);
delete from erasure where log in (select log from replaced_log);
delete from contribution where (log, block) in (select log, number from replaced_block);
delete from block where (log, number) in (select log, number from replaced_block);
-- Of these two tables, only the rows that differ are written.
delete from position where log in (select log from (table position except table new_position) old);
insert into position table new_position except table position;
delete from workshop where member in (select member from (table workshop except table new_workshop) old);
insert into workshop table new_workshop except table workshop;
update copied set events_at = now();
