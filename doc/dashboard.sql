-- A dashboard in SQL, for Metabase, Superset or psql: each query is one card. It needs the rights of
-- tracd_reader alone. doc/reference.md lists the views.

-- The year in figures, région by région
select year, region,
	max(value) filter (where id = 'I01') as collected,
	max(value) filter (where id = 'I02') as refurbished,
	max(value) filter (where id = 'I03t') as made_available,
	max(value) filter (where id = 'I05') as solidarity_percent
from tracd.figures_by_year_region group by year, region order by year desc, region;

-- Devices given to households, month by month
select month, value as devices from tracd.figures_by_month where id = 'I03' order by month;

-- The ten départements that got most, wherever the workshop is
select destination, sum(value) as devices from tracd.devices_counted where id = 'I03t'
group by destination order by devices desc limit 10;

-- From whom devices came, and what became of them in the end
select coalesce(donor_type, 'not said') as donor,
	sum(value) filter (where id = 'I01') as collected,
	sum(value) filter (where id = 'I08d') as made_available,
	sum(value) filter (where id = 'I08w') as waste
from tracd.devices_counted where id in ('I01', 'I08d', 'I08w')
group by donor order by collected desc;

-- How fresh all of this is
select * from tracd.copied_until;
