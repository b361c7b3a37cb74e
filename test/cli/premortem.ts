import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Command, type Ended, openResident } from './resident.js';

export const root = fileURLToPath(new URL('../..', import.meta.url));
/** The built command line: what users run, not the sources. */
export const entry = join(root, 'dist/cli.cjs');

/** The command does not inherit the environment of the tests, so that its output is the same everywhere. */
const CLEAN = {
  PATH: process.env.PATH,
  LANG: 'C',
  XDG_CACHE_HOME: process.env.XDG_CACHE_HOME,
  PREMORTEM_TODAY: process.env.PREMORTEM_TODAY,
};

let resident: ((command: Command) => Ended) | undefined;

/** Runs the built command line in the resident process. With `alone`, standard input or another script, it starts a new one, as users do. */
export function premortem(
  args: readonly string[],
  options: {
    readonly cwd?: string;
    readonly input?: string | Buffer;
    readonly env?: Record<string, string>;
    readonly script?: string;
    readonly alone?: true;
  } = {},
): Ended {
  const { cwd = root, input, script = entry, alone } = options;
  const env = { ...CLEAN, ...options.env };
  if (!alone && input === undefined && script === entry) {
    resident ??= openResident(join(root, 'dist/cli/run.cjs'));
    return resident({ args, cwd, env });
  }
  const { status, stdout, stderr } = spawnSync(process.execPath, [script, ...args], {
    cwd,
    input: input ?? '',
    encoding: 'utf8',
    maxBuffer: 1 << 28,
    env,
  });
  return { status, stdout, stderr };
}

/** Creates a temporary folder with these files. */
export function folderWith(files: Readonly<Record<string, string>>): { readonly folder: string; readonly remove: () => void } {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return { folder, remove: () => rmSync(folder, { recursive: true, force: true }) };
}

export const INVENTORY = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: small }
spec:
  kubernetesVersion: v1.29.4
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.29.4, kubeProxyVersion: v1.29.4 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.29.4, kubeProxyVersion: v1.29.4 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.29.4, kubeProxyVersion: v1.29.4 }
    - { name: worker, count: 4, kubeletVersion: v1.29.4, kubeProxyVersion: v1.29.4 }
  etcd: { topology: stacked }
  loadBalancers:
    - name: api
      vendor: haproxy
      fronts: kube-apiserver
      members: [cp-1, cp-2, cp-3]
      onMarkedDown: shutdown-sessions
      monitor: { type: tcp, interval: 2s, fall: 3, rise: 2 }
  dns:
    provider: coredns
    pods:
      - { name: coredns-a, node: worker-1, ip: 10.244.1.10 }
      - { name: coredns-b, node: worker-2, ip: 10.244.2.10 }
`;

/** The same with all DNS pods on cp-1. Stopping it is an outage that takes a few dozen runs to explore, against hundreds with two nodes. */
export const FRAGILE = INVENTORY.replace('node: worker-1', 'node: cp-1').replace('node: worker-2', 'node: cp-1');

/** The same with a service whose only pod runs on that master too: two outages. */
export const FRAGILE_TWICE = FRAGILE.replace(
  '  dns:\n',
  `  services:
    - { name: web, namespace: shop, selector: { app: web } }
  workloads:
    - { name: web, namespace: shop, kind: Deployment, replicas: 1, labels: { app: web }, pods: [{ name: web-1, node: cp-1, ip: 10.244.1.11 }] }
  dns:
`,
);

export const PLAN = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: restart-dns }
spec:
  inventory: inventory.yaml
  window: { duration: 1h }
  steps:
    - { id: only, action: wait, duration: 1m }
`;
