// Writes test vectors with golang.org/x/mod/sumdb, and none of this project's code: a tiled log of
// 15 entries with a signed checkpoint for each size, and all RFC 6962 proofs for 8 entries.
// The output is deterministic.
//
// usage: vectors DIRECTORY
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

const origin = "example.org/go-log"
const logSize, provedSize = 15, 8

var stored []tlog.Hash

var reader = tlog.HashReaderFunc(func(indexes []int64) (hashes []tlog.Hash, err error) {
	for _, index := range indexes {
		hashes = append(hashes, stored[index])
	}
	return
})

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func write(name string, data []byte) {
	path := filepath.Join(os.Args[1], name)
	must(0, os.MkdirAll(filepath.Dir(path), 0o755))
	must(0, os.WriteFile(path, data, 0o644))
}

func root(size int64) tlog.Hash {
	if size == 0 {
		return must(tlog.ParseHash("47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="))
	}
	return must(tlog.TreeHash(size, reader))
}

func writeLog() {
	secret, public, err := note.GenerateKey(strings.NewReader(strings.Repeat("test", 8)), origin)
	signer := must(note.NewSigner(must(secret, err)))
	write("go-log.vkey", []byte(public+"\n"))
	var bundle, tile []byte
	for size := int64(0); size <= logSize; size++ {
		if size > 0 {
			entry := []byte(fmt.Sprintf("entry %d", size-1))
			hash := tlog.RecordHash(entry)
			stored = append(stored, must(tlog.StoredHashes(size-1, entry, reader))...)
			bundle = append(append(bundle, 0, byte(len(entry))), entry...)
			tile = append(tile, hash[:]...)
		}
		text := fmt.Sprintf("%s\n%d\n%s\n", origin, size, root(size))
		signed := must(note.Sign(&note.Note{Text: text}, signer))
		write(fmt.Sprintf("go-log/checkpoint.%d", size), signed)
		write("go-log/checkpoint", signed)
	}
	write(fmt.Sprintf("go-log/tile/entries/000.p/%d", logSize), bundle)
	write(fmt.Sprintf("go-log/tile/0/000.p/%d", logSize), tile)
}

// The keys are those of the vectors of github.com/transparency-dev/merkle.
func writeProofs() {
	var lines []string
	add := func(vector map[string]any) {
		lines = append(lines, string(must(json.Marshal(vector))))
	}
	for size := int64(1); size <= provedSize; size++ {
		for i := int64(0); i < size; i++ {
			add(map[string]any{"leafIdx": i, "treeSize": size, "root": root(size),
				"leafHash": stored[tlog.StoredHashIndex(0, i)],
				"proof":    must(tlog.ProveRecord(size, i, reader))})
			add(map[string]any{"size1": i + 1, "size2": size,
				"root1": root(i + 1), "root2": root(size),
				"proof": must(tlog.ProveTree(size, i+1, reader))})
		}
	}
	write("go-proofs.json", []byte("[\n"+strings.Join(lines, ",\n")+"\n]\n"))
}

func main() {
	writeLog()
	writeProofs()
}
