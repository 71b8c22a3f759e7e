# shellcheck shell=bash
# Two workshops at which a list of arrivals was read as a register, despite kind=received.
# releases: 1.3.0

printf '%s\n' kind=received donor_type=company >"$WORK/map"
for node in named unnamed; do
	donor=()
	[ $node = unnamed ] || donor=(--donor 21310555400017)
	trac $node init standalone --name $node --commune 31555 >/dev/null
	start $node
	{
		echo "N° de série;Marque;Type;Date d'entrée;Date de sortie;Statut"
		seq -f '5CG1%03g0AA;HP;portable;13/03/2021;20/02/2026;Donné' 30
	} >"$WORK/$node.csv"
	exits 0 trac $node import "$WORK/$node.csv" --map "$WORK/map" "${donor[@]}"
done
