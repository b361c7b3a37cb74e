/** Scripts that reboot nodes and give each wait a deadline. The generator does not know which of them end early. */
import { randomOf } from '../../differential/generate.js';
import { type App, nodeOf, objectsOf, type Random } from '../cluster.js';

/** From a reboot command until the Node is NotReady, as with the default grace period. */
export const GRACE_SECONDS = 52;
/** From a Node becoming Ready until the API server on it accepts connections. */
export const SERVER_START_SECONDS = 8;
const POLL_SECONDS = 5;

/** Each is several seconds from every duration of the lab, so that a busy machine does not decide the outcome. */
const REBOOT_SECONDS = [85, 112];
const READY_LIMITS = [5, 15, 45, 130, 180, 300, 600];
const NOT_READY_LIMITS = [10, 30, 70, 120, 120, 300];

const APP: App = { name: 'web', kind: 'Deployment', replicas: 2, budget: { minAvailable: 1 } };
const IS_READY = 'kubectl get node "$node" | grep -qw Ready';
const HAS_NEW_BOOT_ID = `[ "$(kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}')" != "$boot" ]`;

/** Each loop is one line, so that its line is also that of its `exit`. */
const LOOPS: ((check: string, seconds: number) => string)[] = [
  (check, seconds) =>
    `tries=0; until ${check}; do tries=$((tries + 1)); [ "$tries" -le ${seconds / POLL_SECONDS} ] || exit 1; sleep ${POLL_SECONDS}; done`,
  (check, seconds) =>
    `for try in $(seq 0 ${seconds / POLL_SECONDS}); do if ${check}; then break; fi; [ "$try" -lt ${seconds / POLL_SECONDS} ] || exit 1; sleep ${POLL_SECONDS}; done`,
  (check, seconds) => `end=$((SECONDS + ${seconds})); until ${check}; do [ "$SECONDS" -lt "$end" ] || exit 1; sleep ${POLL_SECONDS}; done`,
];

function waitForReady({ pick }: Random, seconds: number) {
  const forms = [
    `kubectl wait --for=condition=Ready "node/$node" --timeout=${seconds}s`,
    `kubectl wait --for=condition=Ready "node/$node" --timeout=${seconds}s`,
    `timeout ${seconds} kubectl wait --for=condition=Ready "node/$node" --timeout=1h`,
    `timeout ${seconds} bash -c "until kubectl get node $node | grep -qw Ready; do sleep 3; done"`,
    ...LOOPS.map((loop) => loop(IS_READY, seconds)),
  ];
  return pick(forms);
}

function rebootAndWait(random: Random) {
  const { pick } = random;
  const reboot = 'ssh "$node" sudo systemctl reboot || true';
  const ready = waitForReady(random, pick(READY_LIMITS));
  const forms = [
    [reboot, `until kubectl get node "$node" | grep -qw NotReady; do sleep 3; done`, ready],
    [reboot, `kubectl wait --for=condition=Ready=Unknown "node/$node" --timeout=${pick(NOT_READY_LIMITS)}s`, ready],
    [reboot, 'sleep 60', ready],
    [
      `boot=$(kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}')`,
      reboot,
      pick(LOOPS)(HAS_NEW_BOOT_ID, pick(READY_LIMITS)),
      ready,
    ],
  ];
  return pick(forms);
}

/** The last step on a control-plane node, which may go through the API server at this address. */
function uncordonThrough({ pick }: Random, address: string) {
  const own = `kubectl --server https://${address}:6443`;
  const uncordon = `${own} uncordon "$node"`;
  const retried = (command: string) => `until ${command}; do sleep 3; done`;
  return pick([
    [uncordon],
    [`${own} get nodes`, 'kubectl uncordon "$node"'],
    [retried(uncordon)],
    [retried(`${own} get --raw /readyz`), uncordon],
    [retried(`${own} get nodes`), uncordon],
    ['kubectl uncordon "$node"'],
  ]);
}

function hostOf(id: string, name: string, address: string, isServer: boolean) {
  const node = nodeOf(id, name);
  const role = 'node-role.kubernetes.io/control-plane';
  const nodeInfo = { ...node.status.nodeInfo, bootID: `${name}-0` };
  return {
    ...node,
    metadata: { ...node.metadata, labels: { ...node.metadata.labels, ...(isServer && { [role]: '' }) } },
    spec: { taints: isServer ? [{ key: role, effect: 'NoSchedule' }] : [] },
    status: { ...node.status, nodeInfo, addresses: [{ type: 'InternalIP', address }] },
  };
}

export function generateEnding(seed: number) {
  const random = randomOf(seed);
  const id = `p${seed}`;
  const names = ['a', 'b', 'c', 'd', 'x', 'y', 'z'].map((letter) => `${id}-${letter}`);
  const addressOf = (index: number) => `127.${1 + ((seed >> 8) % 250)}.${seed & 255}.${index + 1}`;
  const isOfServer = random.chance(0.3);
  const maintained = isOfServer ? names.slice(4, 5) : names.slice(0, 2);
  const rebootSeconds = random.pick(REBOOT_SECONDS);
  const body = [
    'kubectl drain "$node" --ignore-daemonsets --timeout=10m',
    ...rebootAndWait(random),
    ...(isOfServer ? uncordonThrough(random, addressOf(4)) : ['kubectl uncordon "$node"']),
  ];
  const lines = [
    '#!/usr/bin/env bash',
    'set -euo pipefail',
    ...(random.chance(0.25) ? [`trap 'kubectl uncordon "$node"' EXIT`] : []),
    ...(random.chance(0.3) ? [`kubectl cordon ${maintained.join(' ')}`] : []),
    `for node in ${maintained.join(' ')}; do`,
    ...body.map((line) => `  ${line}`),
    'done',
  ];
  const spec = { rebootDuration: `${rebootSeconds}s` };
  return {
    id,
    rebootSeconds,
    nodes: names.map((name, index) => hostOf(id, name, addressOf(index), index >= 4)),
    earlier: [],
    objects: objectsOf(id, APP),
    files: {
      'plan.sh': `${lines.join('\n')}\n`,
      'durations.json': JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'lab' }, spec }),
    },
  };
}

export type GeneratedEnding = ReturnType<typeof generateEnding>;
