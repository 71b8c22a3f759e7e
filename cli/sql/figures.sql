-- Removes the figures of the groups that have changed. Versions up to 1.2 keep no hashes of groups, so all
-- of their figures are removed.
delete from figure where not exists (select from block where log = '||');
analyze replaced_block;
delete from figure using replaced_block where log like '%|%'
	and (by, period, place) = (split_part(log, '|', 1), split_part(log, '|', 2), split_part(log, '|', 3));
update copied set figures_at = now();
