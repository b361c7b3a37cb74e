#!/usr/bin/env bash
# https://docs.siderolabs.com/talos/v1.13/reference/cli#talosctl-reboot
set -euo pipefail

for node in 10.0.0.11 10.0.0.12 10.0.0.13 10.0.0.21 10.0.0.22 10.0.0.23 10.0.0.24; do
  talosctl reboot --nodes "$node" --drain
  talosctl health --nodes 10.0.0.11
done
