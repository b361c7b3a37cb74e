#!/usr/bin/env bash
maintain() {
  kubectl drain "$1" --ignore-daemonsets --timeout=300s
  ssh "$1" sudo reboot
  while ping -c 1 "$1" >/dev/null; do sleep 2; done
  until ssh "$1" true; do sleep 10; done
  until kubectl get node "$1" | grep -qw Ready; do sleep 10; done
  kubectl uncordon "$1"
}
maintain worker-1
maintain worker-2
