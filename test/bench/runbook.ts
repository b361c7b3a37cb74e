/** A script of at least this many lines, all of which are reached. */
export function longScript(lines: number): string {
  const phase = (n: number): string => `phase_${n}() {
  local node
  node=$(kubectl get nodes --no-headers | awk '{print $1}' | head -n ${(n % 5) + 1} | tail -n 1)
  if [[ -z "$node" ]]; then
    exit 1
  fi
  echo "phase ${n}: \${node%%.*}"
  kubectl drain "$node" --ignore-daemonsets
  ssh "ops@$node" sudo systemctl reboot || true
  sleep 60
  until kubectl get node "$node" | grep -qw Ready; do
    sleep 5
  done
  kubectl uncordon "$node"
}
phase_${n}
`;
  return `set -euo pipefail\n${Array.from({ length: Math.ceil(lines / 16) }, (_, n) => phase(n)).join('')}`;
}

/** The same, with a drain whose failure is ignored. */
export const carelessScript = (lines: number): string => longScript(lines).replaceAll('--ignore-daemonsets', '$& || true');

/** Reboots four workers. With conditions, each is in the list only if a test at run time says so. */
export function branchingScript(hasConditions: boolean): string {
  const add = (node: string): string =>
    `${hasConditions ? `ssh ${node} test -f /var/run/reboot-required` : 'true'}; then nodes="$nodes ${node}"`;
  return `set -euo pipefail
nodes=
${[1, 2, 3, 4].map((n) => `if ${add(`worker-${n}`)}; fi`).join('\n')}
for node in $nodes; do
  kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data
  ssh "$node" sudo reboot || true
  sleep 60
  kubectl wait --for=condition=Ready "node/$node" --timeout=10m
  kubectl uncordon "$node"
done
`;
}
