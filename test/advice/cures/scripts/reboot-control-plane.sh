#!/usr/bin/env bash
for host in cp-1 cp-2 cp-3; do
  ssh "admin@$host" sudo reboot
  sleep 20
done
