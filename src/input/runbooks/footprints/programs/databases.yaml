# Dumps and health checks of databases. SQL from a file or from the input is not read, so it may change data.

pg_isready:
  source: pg_isready(1) of PostgreSQL 15
  calls: query
  ignores: any
  examples:
    pg_isready -h localhost -t 5: { calls: [query] }

pg_dump, pg_dumpall:
  source: pg_dump(1) and pg_dumpall(1) of PostgreSQL 15
  slow: true
  calls: query
  ignores: any -h= -p= -U= -d= -F= -n= -N= -T= -j= -Z=
  options:
    -f, --file=: { writes: <value> }
  examples:
    pg_dump -h localhost -Fc -f out postgres: { writes: [out], calls: [query] }
    pg_dumpall -h localhost --globals-only: { calls: [query] }

pg_basebackup:
  source: pg_basebackup(1) of PostgreSQL 15
  slow: true
  calls: backup
  ignores: -h= --host= -p= --port= -U= --username= -d= --dbname= -w --no-password -F= --format= -X= --wal-method= -z --gzip -Z=
    --compress= -c= --checkpoint= -l= --label= -P --progress -v --verbose -R --write-recovery-conf -r= --max-rate=
  options:
    -D, --pgdata=: { writes: <value> }
    --waldir=: { writes: <value> }
  examples:
    pg_basebackup -h localhost -D out -Ft -c fast: { writes: [out], calls: [backup] }

pg_restore:
  source: pg_restore(1) of PostgreSQL 15
  slow: true
  ignores: -l --list -h= --host= -p= --port= -U= --username= -c --clean -C --create --if-exists -O --no-owner -j= --jobs= -F= -v -a -s -t=
  options:
    -d, --dbname=: { calls: data }
    -f, --file=: { writes: <value> }
  examples:
    pg_restore --list a.dump: {}
    pg_restore -h localhost -d postgres a.dump: { calls: [data] }

psql:
  source: psql(1) of PostgreSQL 15
  slow: true
  calls: data
  ignores: -h= --host= -p= --port= -U= --username= -d= --dbname= -w -A -t -q -x -X -1 -v= --csv
  options:
    -l, --list: { cancels: calls, calls: query }
    -c, --command=: { cancels: calls, sql: true }
    -f, --file=: { calls: data }
    -o, --output=: { writes: <value> }
  examples:
    psql -h localhost -l: { calls: [query] }
    psql -h localhost -c 'select 1': { calls: [query] }
    psql -h localhost -c 'create table a ()': { calls: [data] }
    psql -h localhost -c 'select 1' -f a.txt: { calls: [query, data] }

mysql, mariadb:
  source: mysql(1) and mariadb(1) of 10.11
  slow: true
  calls: data
  ignores: -h= --host= -P= --port= -u= --user= -p= --password -D= --database= -B -N -s
  options:
    -e, --execute=: { cancels: calls, sql: true }
  examples:
    mysql -h 127.0.0.1 -e 'show databases': { calls: [query] }
    mysql -h 127.0.0.1 shop: { calls: [data] }

# The password of -p is attached. A bare -p asks for it, and is read as if the next word were the password.
# --opt is the default, and includes --lock-tables.
mysqldump, mariadb-dump:
  source: mysqldump(1) of MariaDB 10.11, and client/mysqldump.cc of MySQL
  slow: true
  calls: lock
  ignores: -h= --host= -P= --port= -u= --user= -p= --password -S= --socket= --defaults-file= --defaults-extra-file= -A --all-databases
    -B --databases -q --quick -R --routines -E --events --triggers -d --no-data --no-tablespaces --hex-blob
    --add-drop-table --add-drop-database --ignore-table= --default-character-set= --max-allowed-packet= -C --compress
    --set-gtid-purged --column-statistics -v
  options:
    -r, --result-file=: { writes: <value> }
    --single-transaction: { cancels: calls, calls: query }
    --skip-lock-tables: { cancels: calls, calls: query }
  examples:
    mysqldump -h 127.0.0.1 --single-transaction -r out shop: { writes: [out], calls: [query] }
    mysqldump -h 127.0.0.1 shop: { calls: [lock] }
    mysqldump --single-transaction=0 shop: { calls: [lock, query] }
    mysqldump --skip-lock-tables --opt shop: unknown
    mysqldump --delete-master-logs shop: unknown
    mysqldump -p --result-file=out shop: unknown
    mysqldump -p -r out shop: unknown

mysqladmin, mariadb-admin:
  source: mysqladmin(1) and mariadb-admin(1) of mariadb 10.11
  ignores: -h= --host= -P= --port= -u= --user= -p= --password -S= --socket= --defaults-file= --defaults-extra-file= -s --silent --wait
    --connect-timeout=
  subcommands:
    # Further operands are further commands.
    ping, status, version, processlist, extended-status, variables:
      subcommands:
        '': { calls: query }
  examples:
    mysqladmin -h 127.0.0.1 ping: { calls: [query] }
    mysqladmin ping shutdown: unknown

mongodump:
  source: mongodump --help of 100.13
  slow: true
  calls: query
  writes: <--out or dump>
  ignores: --uri= -h= --host= --port= -u= --username= -p= --password= --authenticationDatabase= -d= --db= -c= --collection= --gzip --oplog
    --quiet --ssl --readPreference= --config=
  options:
    -o, --out=: {}
    --archive: { cancels: writes, writes: <value> }
  examples:
    mongodump --host localhost --gzip --archive=out: { writes: [out], calls: [query] }
    mongodump --host localhost: { writes: [dump], calls: [query] }

mongorestore:
  source: mongorestore --help of 100.13
  slow: true
  calls: data
  ignores: --uri= -h= --host= --port= -u= --username= -p= --password= -d= --db= --gzip --archive --drop
  examples:
    mongorestore --host localhost --drop dir: { calls: [data] }

redis-cli, valkey-cli:
  source: --help of redis-cli 7.0 and valkey-cli 9.1
  ignores: -h= -p= -s= -a= -u= -n= --user= --pass= --tls --cacert= --cert= --key= --no-auth-warning --raw -c -e
  subcommands:
    ping, info, role, dbsize, lastsave, get, llen, config get, client list, cluster info, cluster nodes: { calls: query }
    PING, INFO, ROLE, DBSIZE, LASTSAVE, GET, LLEN, CONFIG GET, CLIENT LIST, CLUSTER INFO, CLUSTER NODES: { calls: query }
    bgsave, BGSAVE: { calls: backup }
    # It reads commands from its input.
    '':
      calls: data
      options:
        --rdb=: { cancels: calls, calls: backup, writes: <value> }
    '*': { calls: data }
  examples:
    redis-cli -h localhost ping: { calls: [query] }
    redis-cli bgsave: { calls: [backup] }
    redis-cli --rdb out: { writes: [out], calls: [backup] }
    redis-cli flushall: { calls: [data] }
