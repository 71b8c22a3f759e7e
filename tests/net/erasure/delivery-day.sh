#!/usr/bin/env bash
# A delivery note has the day of the hand-over, whenever it is printed.
# rooms: cli/labels/delivery
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=Europe/Paris

record() { exits 0 trac shop record "$1" serial=5CG0NOTE01 maker=HP date="$2" "${@:3}"; }
is_dated() {
	exits 0 trac shop delivery 5CG0NOTE01 --pdf "$WORK/note.pdf"
	says "Date: $1" pdftotext "$WORK/note.pdf" -
}

make_authority
make_node workshop shop --commune 31555
start shop
record received 2026-03-02 origin=external donor_type=company device_type=screen
is_dated "$(date +%F)"
record made_available 2026-03-09 mode=donation recipient_type=public_body public=everyone \
	department=31
is_dated 2026-03-09
check_all
