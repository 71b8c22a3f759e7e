#!/usr/bin/env bash
# Oversized input is refused at every entry point with the limit named, in bounded memory and
# processor time.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
in=$WORK/in
mkdir -p "$in/folder"
printf '%s\n' kind=received origin=external donor_type=company date=2025-11-03 >"$in/map"
printf 'serial;maker\n5CG9000001;HP\n' >"$in/huge.csv"
cp tests/vectors/bench/erasure/nwipe042-four-zero.log "$in/huge.log"
printf 'PK\3\4' >"$in/huge.xlsx"
truncate -s 2G "$in"/huge.{csv,log,xlsx}
ln "$in/huge.log" "$in/folder/"
/usr/bin/python3 - "$in" <<'PYTHON'
import os, struct, sys, zipfile
os.chdir(sys.argv[1])

def book(name, part, xml, declared=None):
    """A workbook with that XML. declared: the unpacked size that its directory states."""
    with zipfile.ZipFile(name, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as z:
        if name.endswith(".xlsx"):
            z.writestr("xl/workbook.xml",
                       '<workbook><sheets><sheet name="a" r:id="r"/></sheets></workbook>')
            z.writestr("xl/_rels/workbook.xml.rels", '<Relationships><Relationship Id="r" '
                       'Type="x/worksheet" Target="sheet.xml"/></Relationships>')
        z.writestr(part, xml)
    if declared:
        with open(name, "r+b") as file:
            file.seek(file.read().rindex(b"PK\1\2") + 24)
            file.write(struct.pack("<I", declared))

for kind, part in ("xlsx", "xl/sheet.xml"), ("ods", "content.xml"):
    book("deep." + kind, part, "<a>" * 3000000)
    book("bomb." + kind, part, "<a>" + " " * 1000000, 2000000000)
    book("understated." + kind, part, "<a>" + " " * 1000000 + "</a>", 1000)

def crowded(name, count, stated, is_zip64):
    """An archive whose directory lists count files. stated: the number in its end record."""
    start = b"PK\3\4" + bytes(26)
    directory = (b"PK\1\2" + bytes(24) + b"\1" + bytes(17) + b"a") * count
    end = b""
    place = len(directory), len(start)
    if is_zip64:
        end = struct.pack("<4sQ12x4Q", b"PK\6\6", 44, count, count, *place)
        end += struct.pack("<4s4xQI", b"PK\6\7", sum(place), 1)
        place = 0, 0
    with open(name, "wb") as file:
        file.writelines((start, directory, end,
                         struct.pack("<4s4x2H2I2x", b"PK\5\6", stated, stated, *place)))

crowded("crowded64.xlsx", 1 << 21, 0, True)
crowded("crowded32.xlsx", (1 << 21) + 1, 1, False)
with zipfile.ZipFile("photos.xlsx", "w") as z:
    for n in range(20000):
        z.writestr(f"xl/media/image{n}.jpeg", "")
for name, text in {
    "deep.json": "[" * 3000000, "deeper.json": "[" * 5000000 + "]" * 5000000,
    "deep.jsonl": '{"kind": "stocked", "a": ' + "[" * 100000 + "\n",
    "deep.xml": "<a>" * 1000000, "deeper.xml": "<a>" * 2000000 + "</a>" * 2000000,
    "inventory.xml": "<REQUEST>" + "<a>" * 1000000,
}.items():
    with open(name, "w") as file:
        file.write(text)
PYTHON

# bounded TEXT ARGUMENT...: trac fails and prints TEXT, within 100 MB. Reading the whole input
# would exceed the limit on processor time.
bounded() {
	local status=0 peak_kb
	(
		ulimit -t 5
		exec /usr/bin/time -o "$WORK/time" -f '%U %S %M' "$BIN/trac" --home "$WORK/alpha" "${@:2}"
	) >"$WORK/out" 2>&1 || status=$?
	[[ $status -gt 0 && $status -lt 100 && $(tr -s '\n ' ' ' <"$WORK/out") = *"$1"* ]] ||
		fail "${*:2}: exit status $status, or no \"$1\" in: $(cat "$WORK/out")"
	read -r user system peak_kb < <(tail -n 1 "$WORK/time")
	say "${*:2}: $user + $system s, $peak_kb kB"
	[ "$peak_kb" -lt 100000 ] || fail "${*:2}: $peak_kb kB"
}

for file in "$in"/huge.*; do
	[[ $file = *.log ]] && limit=16 || limit=256
	bounded "limit of $limit MiB" import "$file"
	bounded 'larger than the limit of 67108864 bytes' verify "$file"
done
bounded 'limit of 16 MiB' import "$in/folder"
bounded 'limit of 256 MiB' import - < <(cat "$in/huge.csv")
bounded 'limit of 256 MiB' proof --devices "$in/huge.csv"
bounded 'larger than the limit of 67108864 bytes' verify - <"$in/huge.log"
bounded 'larger than the limit of 16777216 bytes' attach "$in/huge.log"
for kind in xlsx ods; do
	bounded 'limit of 256 levels' import --map "$in/map" "$in/deep.$kind"
	bounded 'limit of 1 GB' import --map "$in/map" "$in/bomb.$kind"
	bounded 'is damaged' import --map "$in/map" "$in/understated.$kind"
done
bounded 'limit of 2 MiB' import "$in/crowded64.xlsx"
bounded 'limit of 2 MiB' import "$in/crowded32.xlsx"
bounded 'is not an .xlsx' import "$in/photos.xlsx" # within that limit
bounded 'limit of 2048 levels' import "$in/deep.json"
bounded 'limit of 2048 levels' import "$in/deep.jsonl"
bounded 'deeper than 40 levels' import "$in/deep.xml"
bounded 'deeper than 40 levels' import "$in/inventory.xml"
bounded 'limit of 4194304' import "$in/deeper.json"
bounded 'limit of 4194304' import "$in/deeper.xml"
bounded 'limit of 2048 levels' record - <"$in/deep.jsonl"
bounded 'limit of 262144 bytes' record - <"$in/deeper.json"
bounded 'limit of 262144 bytes' record - < <(tail -c +100000 "$in/huge.csv")

say "the page refuses an upload at its first piece"
enter_web alpha
piece=$(curl -s -b "$WORK/jar" "$site/import" | sed -n 's/.*data-import="\([^"]*\)".*/\1/p')
says 'MB at once' curl -s -b "$WORK/jar" -H "Origin: $site" --data-binary serial \
	-H 'Content-Type: application/octet-stream' "$site$piece&name=a.csv&at=0&total=2147483648"
field_is alpha own_size 0 || fail "something was recorded"
