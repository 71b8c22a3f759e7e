# shellcheck shell=bash
# Two hubs have published a year whose months are all secret.
# releases: 1.5.0
. tests/net/indicators/year.bash

make_authority
for hub in east west; do
	next_port
	link=127.0.0.1:$PORT
	next_port
	say "http://127.0.0.1:$PORT" >"$WORK/$hub.site"
	make_node hub $hub --listen "$link" --address "$link" --http "127.0.0.1:$PORT"
	start $hub
done
make_node workshop vannes --commune 56260 --title 'Atelier de Vannes'
start vannes
running=(authority east west vannes)
on_day "$year-12-20" "${running[@]}"
{
	for month in {01..12}; do
		lives "$year-$month" 4 low_income 56
		lives "$year-$month" 1 everyone 56
		lives "$year-$month" 2 low_income 29
		lives "$year-$month" 1 everyone 29
	done
	lives "$year-03" 1 low_income
} >"$WORK/events"
record
on_day "$next-01-04" "${running[@]}"
for hub in authority east west; do wait_for 90 "$hub has the year" has_given $hub "$year" 97; done
on_day "$next-01-10" "${running[@]}"
for hub in authority east west; do
	wait_for 60 "$hub has counted" has_counted $hub published "$year-12"
done
publish east
is_cell 'secret secret' "$year" 56
is_cell '60 exact' "$year" 56 appareils_mis_a_disposition
shorter_periods >"$WORK/before"
{ lives "$next-01" 3 low_income && lives "$next-01" 1 everyone 99; } >"$WORK/events"
record
