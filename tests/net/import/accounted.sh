#!/usr/bin/env bash
# Each disk that a sample report names is recorded, or the import says why it is not.
# area: import
# cost: heavy
. "$(dirname "$0")/../begin.bash"
samples=(tests/vectors/bench tests/vectors/benches)
for format in apple certificate glpi glpi_xml hdparm lsblk lshw nvme nwipe smartctl workbench; do
	samples+=("tests/fuzz/corpus/$format")
done
# Third-party files are not part of the repository.
[ ! -d ../shared/data/third-party/inventory ] || samples+=(../shared/data/third-party/inventory)
tests/world/accounted.py "$BUILD/bin" "${samples[@]}"
