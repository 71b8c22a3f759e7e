#!/usr/bin/env bash
# tracd releases the snapshot of a reader that was killed, which would pin every freed page.
# area: ledger
# cost: light
. "$(dirname "$0")/../begin.bash"

# reader die|list: dies inside a transaction after printing its pid, or prints the table of readers
reader() {
	python3 -B - "$WORK/authority/store" "$1" <<-'END'
		import ctypes as c, os, sys
		lmdb, READ_ONLY = c.CDLL('liblmdb.so.0'), 0x20000
		env, txn = c.c_void_p(), c.c_void_p()
		assert lmdb.mdb_env_create(c.byref(env)) == 0
		assert lmdb.mdb_env_open(env, sys.argv[1].encode(), READ_ONLY, 0) == 0
		if sys.argv[2] == 'die':
		    assert lmdb.mdb_txn_begin(env, None, READ_ONLY, c.byref(txn)) == 0
		    print(os.getpid(), flush=True)
		    os._exit(0)
		callback = c.CFUNCTYPE(c.c_int, c.c_char_p, c.c_void_p)
		lmdb.mdb_reader_list(env, callback(lambda t, _: print(t.decode()) or 0), None)
	END
}
make_authority
pid=$(reader die)
prints "^ *$pid " reader list || fail "the reader has left no slot"
for n in 1 2; do receive authority "5CG830100$n" && commit authority; done
is_released() { ! prints "^ *$pid " reader list; }
wait_for 30 "the slot is released" is_released
