# shellcheck shell=bash
# A workshop with one name in its log, its typed texts, notes, people, recipients and review list.
# releases: 0.3.0

make_authority
make_node workshop alpha --commune 31555
start alpha
arrive=(record --quiet received maker=HP origin=external donor_type=company)
trac alpha "${arrive[@]}" serial=5CG8ALL001 lot='don Kowalczyk' model='EliteBook Kowalczyk'
trac alpha "${arrive[@]}" serial=5CG8ALL002 --no-names lot=Weissenburger
trac alpha record --quiet made_available serial=5CG8ALL001 maker=HP mode=donation \
	recipient_type=final_user public=low_income department=31 person='Marek Kowalczyk'
printf 'N° de série;Marque;Lot\n5CG8ALL003;HP;Kowalczyk\n' >"$WORK/Kowalczyk.csv"
trac alpha import "$WORK/Kowalczyk.csv" </dev/null &>/dev/null || true
trac alpha note 5CG8ALL001 'login mkowalczyk, rendu par Rey pour Audrey' >/dev/null
trac alpha people --role 'Garage Kowalczyk'
trac alpha people --add 'Zofia Kowalczyk' >"$WORK/code"
