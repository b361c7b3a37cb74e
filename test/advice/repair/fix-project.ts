/** Runs `fix` in this process on files in a temporary folder. */
import { join } from 'node:path';
import { check } from '../../../src/check.js';
import { loadConfiguration } from '../../../src/project/config/settings.js';
import { discoverPlans } from '../../../src/project/discovery/plans.js';
import type { Language } from '../../../src/maintenance/fix/emit.js';
import { fixProject } from '../../../src/maintenance/fix/fix.js';
import { describeFix } from '../../../src/maintenance/fix/summary.js';
import { NO_PROGRESS } from '../../../src/model/progress.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { folderWith } from '../../cli/premortem.js';
import { catalogueRules } from '../../engine/judge/rules.js';

/** As in the build, where only custom rules have a source. */
const rules = catalogueRules.map(({ source: _, ...rule }) => rule);

export const workload = (name: string, workers: readonly number[], more: object = {}) => ({
  name,
  namespace: 'shop',
  kind: 'Deployment',
  replicas: workers.length,
  labels: { app: name },
  pods: workers.map((worker, index) => ({ name: `${name}-${index}`, node: `w-${worker}` })),
  ...more,
});

export function cluster(workloads: readonly { name: string }[] = [], workers = 4): string {
  const node = (name: string, role: string) => ({ name, roles: [role], kubeletVersion: 'v1.33.2', kubeProxyVersion: 'v1.33.2' });
  const members = ['cp-1', 'cp-2', 'cp-3'];
  const monitor = { type: 'https', path: '/readyz', interval: '2s', fall: 2, rise: 2 };
  const spec = {
    kubernetesVersion: 'v1.33.2',
    nodes: [
      ...members.map((name) => ({
        ...node(name, 'control-plane'),
        taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }],
      })),
      ...Array.from({ length: workers }, (_, index) => node(`w-${index + 1}`, 'worker')),
    ],
    etcd: { topology: 'stacked' },
    loadBalancers: [
      {
        name: 'api',
        vendor: 'haproxy',
        fronts: 'kube-apiserver',
        members,
        onMarkedDown: 'shutdown-sessions',
        retries: 3,
        redispatch: true,
        monitor,
      },
    ],
    workloads,
    services: workloads.map(({ name }) => ({ name, namespace: 'shop', selector: { app: name } })),
  };
  return JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'shop' }, spec });
}

export const plan = (steps: string, window?: string) =>
  `apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nmetadata: { name: patch }\nspec:\n${window ? `  window: { duration: ${window} }\n` : ''}  steps:${steps}\n`;

export function fix(text: string, inventory = cluster(), file = 'plan.yaml', others: Record<string, string> = {}, language?: Language) {
  const result = fixFiles({ [file]: text, 'cluster.json': inventory }, others, {}, language);
  return { ...result, text: result.changes[0]?.after ?? text };
}

/** `named` are the arguments of the command, and `others` lie beside them. */
export function fixFiles(named: Record<string, string>, others: Record<string, string>, given: object, language?: Language) {
  const { folder, remove } = folderWith({ ...named, ...others });
  try {
    const paths = Object.keys(named).map((name) => join(folder, name));
    const options = { today: '2026-11-24', ...given };
    const config = loadConfiguration(undefined);
    const inputs = discoverPlans(paths, options, config, NO_PROGRESS);
    const result = runToCompletion(
      fixProject({ paths, options, config, inputs, ruleset: { rules, problems: [], homes: new Map() } }, { language, mitigates: true }),
    );
    if (result.isInvalid) throw new Error(result.report.findings.map(({ message }) => message).join('\n'));
    const printed = describeFix(result, {}).join('\n');
    // What the files say once their author has also added the first suggestion.
    const suggested = result.plans[0]?.suggestions?.[0]?.changes ?? [];
    const byFile = Map.groupBy([...result.changes, ...suggested], ({ file }) => file);
    const proposed = [...byFile.values()].map((own) => ({ ...own[0]!, after: own.at(-1)!.after }));
    return { ...result, printed, proposed };
  } finally {
    remove();
  }
}

export const lint = (text: string, inventory: string, diagnoses = false) =>
  check([parseInput({ file: 'plan.yaml', text }), parseInput({ file: 'cluster.json', text: inventory })], rules, {
    changes: false,
    diagnoses,
  }).report;
