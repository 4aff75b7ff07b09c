#!/bin/bash
# Records the files in this folder from real servers. Run it as a user other than root, with PostgreSQL's programs in PATH:
#     record.sh QUERY_FILE OUTPUT_FOLDER
set -eu
query=$(realpath "$1") out=$(realpath "$2") here=$(dirname "$(realpath "$0")")
cd "$(mktemp -d)"
# The servers listen only on sockets in this folder. The port of pgN is 500N.
export PGHOST=$PWD PGPORT=5001 PGUSER=postgres PGDATABASE=postgres
trap 'kill -CONT ${frozen:-} 2>/dev/null || true; for n in 1 2 3 4; do stop $n 2>/dev/null || true; done; rm -rf "$PGHOST"' EXIT

sql() { psql -XAtq -v ON_ERROR_STOP=1 "$@"; }
start() { pg_ctl -sw -D pg$1 -l pg$1.log -o "-p 500$1" start; }
stop() { pg_ctl -sw -D pg$1 -m immediate stop; }
setting() { sql -c "ALTER SYSTEM SET $1 = '$2'" -c 'SELECT pg_reload_conf()' >/dev/null; }
standbys() { setting synchronous_standby_names "$1"; }
record() { sleep 1; psql -X -v ON_ERROR_STOP=1 -f "$query" "${@:2}" >"$out/$1.txt"; }
freeze() { frozen=$(sql -p 500$1 -c 'SELECT pid FROM pg_stat_wal_receiver'); kill -STOP $frozen; }
add() { pg_basebackup -NR -c fast -D pg$1 -d application_name=pg$1; start $1; }
# Runs the statements that the page offers.
fix() { sql -f "$here/fix-$1.sql" >/dev/null; record fixed-$1 -At; }
write() {
    sleep 1
    timeout 5 psql -Xq -c 'INSERT INTO probe DEFAULT VALUES' && result=succeeds || result="hangs (exit code $?)"
    echo "$1: a write $result" >>"$out/fix.log"
}
# Counts a standby's rows after its promotion.
promote() { pg_ctl -sw -D pg$1 promote; echo "$2: $(sql -p 500$1 -c 'SELECT count(*) FROM t') rows" >>"$out/failover.log"; }

initdb -N -U postgres pg1 >/dev/null
printf "listen_addresses = ''\nunix_socket_directories = '$PWD'\nwal_level = logical\nshared_buffers = 16MB\n" >>pg1/postgresql.conf
start 1
sql -c 'CREATE TABLE t (x int)' -c 'CREATE TABLE probe ()' -c 'CREATE ROLE app LOGIN' -c 'CREATE DATABASE shop'
record alone -At
sql -c 'ALTER ROLE ALL SET synchronous_commit = local'; record all-roles -At; sql -c 'ALTER ROLE ALL RESET ALL'
add 2
record async-one -At
: >"$out/fix.log"
fix one
stop 2; write 'the only standby is down'
standbys ''; write 'the fix is undone'
start 2; add 3
record async -At
setting synchronous_commit local; record async-local -At
fix two
stop 2; write 'one of two standbys is down'
start 2; sql -c 'ALTER SYSTEM RESET ALL' -c 'SELECT pg_reload_conf()' >/dev/null
record async-unprivileged -At -U app
record on-standby -At -p 5002

standbys 'pg2, pg3'
record first-1
record first-1.expanded -x
record first-1.unaligned -At
record first-1.csv --csv
record first-1.wrapped -P format=wrapped -P columns=40 -P border=2
record first-1.echoed -e
record first-1-unprivileged -At -U app
for value in off local remote_write remote_apply; do setting synchronous_commit $value; record $value -At; done
setting synchronous_commit local
sql -c 'ALTER ROLE postgres SET synchronous_commit = on'
record own-setting -At
setting synchronous_commit on
sql -c 'ALTER ROLE postgres RESET ALL' -c "ALTER ROLE app IN DATABASE shop SET synchronous_commit = 'FALSE'"
record override -At
sql -c 'ALTER ROLE app IN DATABASE shop RESET ALL'
setting fsync off; record fsync-off -At; setting fsync on
standbys 'FIRST 2 (pg2, pg3)'; record first-2 -At
standbys 'any 1 (pg2, pg3)'; record any-1 -At
standbys 'ANY 2 (*)'; record any-2 -At
standbys '3 (pg2, pg3, pg4)'; record too-few -At

mkdir wal
pg_receivewal -n --synchronous -D wal & archiver=$!
pg_recvlogical -n -d postgres -S changes --create-slot --start -F 1 -s 1 -f /dev/null & decoder=$!
sleep 2
standbys 'ANY 1 (*)'; record any-1-with-tools -At
standbys pg_recvlogical; record logical -At
kill -INT $archiver $decoder; wait

# pg3 stops receiving. The primary acknowledges a write, and crashes. Both standbys are promoted, to see which has the write.
: >"$out/failover.log"
standbys ''; sleep 1; freeze 3
sql -c 'INSERT INTO t VALUES (1)'
record async-behind -At
standbys pg2; sleep 1
sql -c 'INSERT INTO t VALUES (2)'
record sync-and-behind -At
echo "acknowledged: $(sql -c 'SELECT count(*) FROM t') rows" >>"$out/failover.log"
stop 1
# This discards the log that is waiting in the socket of pg3, as a broken network would.
stop 3; start 3
promote 2 'pg2, synchronous'
promote 3 'pg3, asynchronous'
