# Converts conf/communes.txt to a table with one row for each département: the first two characters
# of its INSEE codes, and ";CODE name" for each of its communes. Run it with LC_ALL=C.
BEGIN { FS = ";" }
/^#/ { next }
{
	sub(/^[^ ]* /, "")
	for (i = 1; i <= NF; i++) {
		key = substr($i, 1, 2)
		if (!(key in row))
			order[count++] = key
		if (!seen[$i]++)
			row[key] = row[key] ";" $i
	}
}
END { for (i = 0; i < count; i++) print order[i] "\t" row[order[i]] }
