#!/bin/bash
set -e
kubectl drain w-2 --ignore-daemonsets --delete-emptydir-data
ssh w-2 sudo /opt/flash.sh
kubectl uncordon w-2
kubectl drain w-3 --ignore-daemonsets --delete-emptydir-data --force
kubectl uncordon w-3
