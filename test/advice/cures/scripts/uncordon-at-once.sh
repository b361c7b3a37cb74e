#!/usr/bin/env bash
set -e
NODE=worker-3
kubectl drain "$NODE" --ignore-daemonsets --timeout=10m
ssh "$NODE" sudo reboot || true
kubectl uncordon "$NODE"
