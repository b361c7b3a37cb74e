#!/bin/sh
# The entrypoint of both stores. The arguments are the server's command, as in the official images.
# LISTEN_PORT and ADMIN_PASSWORD configure a store without naming its software.
set -eu
if [ "$1" = redis-server ]; then
  exec "$@" --port "$LISTEN_PORT" --requirepass "${REDIS_PASSWORD:-$ADMIN_PASSWORD}"
fi
export PGDATA="${PGDATA:-/data/files}" PGPORT="$LISTEN_PORT"
if [ ! -f "$PGDATA/PG_VERSION" ]; then
  echo "${POSTGRES_PASSWORD:-$ADMIN_PASSWORD}" >/tmp/password
  initdb --no-sync --no-locale --username=postgres --pwfile=/tmp/password
  echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
fi
exec "$@" -h 0.0.0.0 -k /tmp
