/** Small repositories, and `diff` run on them. */
import { join } from 'node:path';
import { dump } from 'js-yaml';
import { InstalledTools } from '../../src/project/gitops/tools.js';
import { folderWith, premortem } from '../cli/premortem.js';

export const hasRenderers = ['kustomize', 'helm'].every((name) => new InstalledTools({}).find(name) !== undefined);

/** Text, a document, or a list of documents, by file name. `undefined` deletes a file. */
export type Files = Record<string, string | object | undefined>;

export function texts(files: Files, prefix = '') {
  const yaml = (content: object) =>
    [content]
      .flat()
      .map((document) => dump(JSON.parse(JSON.stringify(document))))
      .join('---\n');
  const present = Object.entries(files).filter(([, content]) => content !== undefined);
  return Object.fromEntries(present.map(([name, content]) => [prefix + name, typeof content === 'string' ? content : yaml(content!)]));
}

interface Reported {
  rule: string;
  severity: string;
  message: string;
  location: { file: string; line: number };
}

interface Output {
  summary: { accepted: number; gone: number };
  remarks?: string[];
  unjudged: { file: string; reason: string }[];
  differences: { plan?: string; cluster?: string; new: Reported[]; worse: { after: Reported }[] }[];
}

export function diffOf(base: Files, changes: Files, args: string[] = [], path = process.env['PATH']!) {
  const head = texts({ ...base, ...changes });
  const { folder, remove } = folderWith({ ...texts(base, 'base/'), ...texts(head, 'head/') });
  try {
    const { status, stdout, stderr } = premortem(['diff', join(folder, 'base'), join(folder, 'head'), '-f', 'json', ...args], {
      env: { PATH: path },
    });
    if (stdout === '') throw new Error(stderr);
    const json: Output = { unjudged: [], ...JSON.parse(stdout) };
    const all: Reported[] = json.differences.flatMap((one) => [...one.new, ...one.worse.map(({ after }) => after)]);
    const findings = all.filter(({ severity }) => severity !== 'info');
    const lineAt = ({ file, line }: Reported['location']) => `${file}: ${head[file]?.split('\n')[line - 1]?.trim()}`;
    return {
      status,
      lineAt,
      json,
      findings,
      rules: [...new Set(findings.map(({ rule }) => rule))].sort(),
      remarks: (json.remarks ?? []).join('\n'),
      /** The file and the text of the line at which a rule is reported. */
      lineOf: (rule: string) => {
        const location = findings.find((finding) => finding.rule === rule)?.location;
        return location ? lineAt(location) : stdout;
      },
    };
  } finally {
    remove();
  }
}

export const object = (apiVersion: string, kind: string, name: string, spec?: object, namespace = 'shop') => ({
  apiVersion,
  kind,
  metadata: { name, namespace },
  spec,
});

export function deployment(replicas: unknown, pod: object = {}, name = 'web', namespace = 'shop') {
  const template = {
    metadata: { labels: { app: name } },
    spec: { containers: [{ name: name.replaceAll('.', '-'), image: `example.com/${name}:1` }], ...pod },
  };
  return object('apps/v1', 'Deployment', name, { replicas, selector: { matchLabels: { app: name } }, template }, namespace);
}

export const budget = (limit: object, name = 'web', app = name) =>
  object('policy/v1', 'PodDisruptionBudget', name, { ...limit, selector: { matchLabels: { app } } });

export const BLOCKS = 'manifest/budget-blocks-eviction';
export const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

export const node = (name: string, taint?: string) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { 'kubernetes.io/hostname': name, ...(taint && { [taint]: '' }) } },
  spec: { taints: taint ? [{ key: taint, effect: 'NoSchedule' }] : [] },
  status: {
    allocatable: { cpu: '4', pods: '110' },
    conditions: [{ type: 'Ready', status: 'True' }],
    nodeInfo: { kubeletVersion: 'v1.30.4' },
  },
});

let addresses = 0;

/** A Deployment with a ready pod on each of the nodes. */
export function running(name: string, namespace: string, nodes: string[]) {
  const pods = nodes.map((nodeName, index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${name}-${index}`,
      namespace,
      labels: { app: name },
      ownerReferences: [{ kind: 'ReplicaSet', name: `${name}-6d4b` }],
    },
    spec: { nodeName, containers: [{ name, image: `example.com/${name}:1` }] },
    status: { phase: 'Running', podIP: `10.244.${++addresses >> 8}.${addresses & 255}`, conditions: [{ type: 'Ready', status: 'True' }] },
  }));
  return [deployment(nodes.length, {}, name, namespace), ...pods];
}

/** A configuration whose only drill has these steps. */
export const drill = (...steps: object[]): Files => ({
  'premortem.yaml': 'drills: [drill.yaml]\n',
  'drill.yaml': { apiVersion: 'premortem.dev/v1alpha1', kind: 'Drill', metadata: { name: 'own' }, spec: { steps } },
});

/** Without a drill or a plan, `diff` simulates the default drills on both sides. This one costs a single run. */
export const IDLE_DRILL = drill({ action: 'wait', duration: '1m' });

/** One control-plane node and two workers, which run CoreDNS and shop/web. */
export const snapshot = (...more: object[]) => snapshotWithDnsOn(['w-1', 'w-2'], ...more);

export function snapshotWithDnsOn(dnsNodes: string[], ...more: object[]) {
  const workers = ['w-1', 'w-2'];
  const workloads = [
    ...running('coredns', 'kube-system', dnsNodes),
    ...running('web', 'shop', workers),
    { ...budget({ minAvailable: 1 }), status: { expectedPods: 2 } },
  ];
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'List',
    items: [node('cp-1', CONTROL_PLANE), ...workers.map((name) => node(name)), ...workloads, ...more],
  });
}
