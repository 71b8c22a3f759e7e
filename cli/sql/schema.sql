-- What tracd-sql makes in an empty database. tracd_data has the tables, which it alone writes and
-- reads; tracd has the views, for people and their tools. All of it is a copy: when the comment of
-- tracd_data names another layout, the tables are made and filled anew. The views stay, since analysts
-- build theirs on them: a new layout may add columns at their end, and changes none.
create schema tracd_data;
comment on schema tracd_data is 'tracd layout 5';
comment on schema tracd is 'Devices refurbished by the network: begin with the view figures';
set local search_path = tracd_data;

-- how far each log is copied; what counts of it lies from counts_from to below counts_to
create table position (log text primary key, size bigint not null, root text not null,
	counts_from bigint not null, counts_to bigint not null);
-- entries never change, but for those that are erased: only log and index are left of them
create table event (log text not null, index bigint not null, id uuid, kind text, time timestamptz,
	day date, commune text, department text, lot text, device text, body jsonb,
	primary key (log, index));
create index on event (kind, day);
create index on event (device);
-- entries that an event says may be erased, until the hub has done so
create table erasure (log text not null, index bigint not null, primary key (log, index));

-- what each device adds to the figures that are sums, replaced block by block; each group of figures is a
-- block too
create table block (log text not null, number bigint not null, hash text not null,
	primary key (log, number));
create table contribution (log text not null, block bigint not null, device text not null,
	event text not null, id text not null, month date not null, member text not null,
	department text not null, region text not null, device_type text, donor_type text, public text,
	origin text not null, destination text not null, party text not null, value numeric not null);
create index on contribution (log, block);
create index on contribution (id, month);
-- Statistics would copy texts that may be erased. Under Citus, they are out of tracd-sql's reach.
alter table event alter lot set statistics 0, alter device set statistics 0,
	alter body set statistics 0;
alter table contribution alter party set statistics 0;

-- finished values, also of medians and shares; "by" is as in trac indicators --by
create table figure (by text not null, period text not null, place text not null, id text not null,
	value numeric, numerator numeric not null, denominator numeric,
	status text not null, unattributed bigint not null, at_most numeric,
	primary key (by, period, place, id));
create table indicator (number int not null, id text primary key, label text not null,
	label_fr text not null, unit text not null, formula text not null, formula_fr text not null);
create table workshop (member text primary key, title text not null, siret text not null,
	commune text not null, department text not null, department_name text not null, region text not null,
	revoked bool not null);
create table copied (only_row bool primary key default true check (only_row),
	events_at timestamptz, figures_at timestamptz);
insert into copied default values;

set local search_path = tracd, tracd_data;
create or replace view figures as
	select id, label, unit, value, numerator, denominator, label_fr,
		status, unattributed, at_most
	from figure join indicator using (id) where by = '' order by number;
create or replace view figures_by_year as
	select period as year, id, label, unit, value, numerator, denominator, label_fr,
		status, unattributed, at_most
	from figure join indicator using (id) where by = 'year';
create or replace view figures_by_month as
	select period as month, id, label, unit, value, numerator, denominator, label_fr,
		to_date(period, 'YYYY-MM') as first_day, status, unattributed, at_most
	from figure join indicator using (id) where by = 'month';
create or replace view figures_by_department as
	select place as department, id, label, unit, value, numerator, denominator, label_fr,
		status, unattributed, at_most
	from figure join indicator using (id) where by = 'department';
create or replace view figures_by_year_region as
	select period as year, place as region, id, label, unit, value, numerator, denominator, label_fr,
		status, unattributed, at_most
	from figure join indicator using (id) where by = 'year,region';
create or replace view figures_by_year_department as
	select period as year, place as department, id, label, unit, value, numerator, denominator, label_fr,
		status, unattributed, at_most
	from figure join indicator using (id) where by = 'year,department';
create or replace view figures_by_year_member as
	select period as year, place as member, id, label, unit, value, numerator, denominator, label_fr,
		status, unattributed, at_most
	from figure join indicator using (id) where by = 'year,member';
create or replace view figures_by_month_department as
	select period as month, place as department, id, label, unit, value, numerator, denominator, label_fr,
		to_date(period, 'YYYY-MM') as first_day, status, unattributed, at_most
	from figure join indicator using (id) where by = 'month,department';
create or replace view indicators as
	select id, label, label_fr, unit, formula, formula_fr from indicator order by number;
create or replace view devices_counted as
	select id, month, value, device, event, member, department, device_type, donor_type, public,
		origin, destination, party, region
	from contribution where id <> 'I13';
-- one row for each device that was made available; what is not known of it is null
create or replace view devices_made_available as
	select c.month, c.device, c.event, c.member, c.department, c.region, c.device_type, c.public,
		d.value::int as days, extract(year from c.month)::int - s.year as age
	from contribution c left join contribution d
		on d.id = 'I13' and (d.log, d.block, d.device, d.event) = (c.log, c.block, c.device, c.event)
	left join event f on f.log = regexp_replace(c.device, '/[0-9]+$', '')
		and f.index = regexp_replace(c.device, '.*/', '')::bigint
	left join lateral (select max(left(coalesce(e.body->>'in_service_on', e.body->>'year'), 4)::int) as year
		from event e where e.device = f.device) s on true
	where c.id = 'I03t';
create or replace view workshops as
	select member, title, siret, commune, department, department_name, region, revoked from workshop;
create or replace view events_by_month as
	select date_trunc('month', day)::date as month, department, kind, count(*) as events
	from event join position using (log)
	where kind is not null and index >= counts_from and index < counts_to group by 1, 2, 3;
create or replace view copied_until as
	select events_at, figures_at, (select sum(size) from position) as events from copied;

comment on view figures is 'Each indicator over all years, as trac indicators prints it';
comment on view figures_by_year is 'As trac indicators --by year';
comment on view figures_by_month is 'As trac indicators --by month';
comment on view figures_by_department is 'As trac indicators --by department, that of the workshop';
comment on view figures_by_year_region is 'As trac indicators --by year,region';
comment on view figures_by_year_department is 'As trac indicators --by year,department';
comment on view figures_by_year_member is 'As trac indicators --by year,structure';
comment on view figures_by_month_department is 'As trac indicators --by month,department';
comment on view indicators is 'The definition of each indicator';
comment on view devices_counted is 'The devices in each indicator that is a sum. Group sum(value) '
	'as you like for one id. The column party is the donor, prescriber or waste organisation';
comment on view devices_made_available is 'How many days after its collection each device was made '
	'available, and how old it was then';
comment on view workshops is 'The members of the network, and where they are';
comment on view events_by_month is 'How many events of each kind the workshops recorded';
comment on view copied_until is 'When the events and the indicators were last copied';
do $$
declare
	v record;
begin
	for v in select c.relname, a.attname from pg_class c join pg_attribute a on a.attrelid = c.oid
		where c.relnamespace = 'tracd'::regnamespace and a.attnum > 0
	loop
		execute format('comment on column tracd.%I.%I is %L', v.relname, v.attname,
			case v.attname
			when 'id' then 'Short name of the figure: the view indicators says what it means'
			when 'value' then 'In the unit of the figure; null: nothing to divide by, or not yet known'
			when 'status' then 'exact; at_least: the value is a lower bound; unknown: not yet known'
			when 'at_most' then 'The upper end of the range that value begins; null: it has none'
			when 'unattributed' then 'Hand-overs that the value may lack until their workshops report'
			when 'numerator' then 'In devices, grams, cents, minutes or days'
			when 'denominator' then 'Of a share or mean; null: the figure has none'
			when 'department' then 'Code of the department of the workshop; empty: not known'
			when 'origin' then 'Code of the department that the device came from; empty: not known'
			when 'destination' then 'Code of the department that it went to; empty: not known'
			when 'device' then 'Its first event: trac show finds the device by it'
			when 'event' then 'The event that decides: trac show finds it'
			when 'party' then 'Donor, prescriber or eco-organisation, by figure'
			when 'public' then 'For whom it was made available'
			when 'month' then 'In the time zone of the workshop'
			when 'first_day' then 'The month as a date, for the axis of a chart'
			when 'region' then 'Code and name of the region of the workshop; empty: not known'
			when 'days' then 'From its collection until it was made available; null: not known'
			when 'age' then 'In years, since it was put in service; null: not known'
			when 'figures_at' then 'The figures are those of the hub at this time'
			end);
	end loop;
end $$;
