#!/bin/sh
# The program of every pod: an HTTP server on port 8080 that answers with the pod's name.
# START_SECONDS pass before the server listens. After SIGTERM, the server keeps serving for STOP_SECONDS, or until SIGKILL if that is "never".
if [ "$STOP_SECONDS" = never ]; then trap '' TERM; else trap 'sleep "$STOP_SECONDS"; exit 0' TERM; fi
mkdir -p /www
hostname >/www/index.html
{
  sleep "$START_SECONDS"
  exec httpd -f -p 8080 -h /www
} &
wait
