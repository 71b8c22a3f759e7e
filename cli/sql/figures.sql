-- Writes the figures that have changed, so that those of past years stay as they are.
delete from figure f where not exists (select from next_figure n
	where (n.by, n.period, n.place, n.id) = (f.by, f.period, f.place, f.id)
	and (n.value, n.numerator, n.denominator, n.status, n.unattributed)
		is not distinct from (f.value, f.numerator, f.denominator, f.status, f.unattributed));
insert into figure select * from next_figure on conflict do nothing;
update copied set figures_at = now();
