/** A script whose only mistake is the ignored failure in line 4. */
export const CARELESS = `#!/usr/bin/env bash
set -euo pipefail
for node in worker-1 worker-2; do
  kubectl drain "$node" --ignore-daemonsets --timeout=10m || true
  ssh "$node" sudo systemctl reboot || true
  until kubectl get node "$node" | grep -qw NotReady; do sleep 5; done
  kubectl wait --for=condition=Ready "node/$node" --timeout=15m
  kubectl uncordon "$node"
done
`;

/** A playbook whose only mistake is the missing `serial`. */
export const PLAYBOOK = `- hosts: workers
  tasks:
    - command: kubectl drain {{ inventory_hostname }} --ignore-daemonsets
      delegate_to: localhost
    - reboot:
    - command: kubectl wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=15m
      delegate_to: localhost
    - command: kubectl uncordon {{ inventory_hostname }}
      delegate_to: localhost
`;
