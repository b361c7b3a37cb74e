import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { stepsOf } from '../helpers.js';

export const resource = (type, actions, before, changes = {}, more = {}) => ({
  address: `${type}.${more.name ?? 'main'}`,
  mode: 'managed',
  type,
  change: {
    actions: actions.split(' '),
    before: actions === 'create' ? null : before,
    after: actions === 'delete' ? null : { ...before, ...changes },
    ...more.change,
  },
});

export const planOf = (...changes) =>
  JSON.stringify({ format_version: '1.2', terraform_version: '1.9.0', resource_changes: changes }, undefined, 2);

/** Three workers, each with a replica of shop/web, which has no budget. */
export const clusterText = (labels = {}, node = (_index) => ({})) =>
  JSON.stringify({
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterInventory',
    metadata: { name: 'live' },
    spec: {
      kubernetesVersion: 'v1.33.5',
      controlPlane: { managed: true },
      nodes: ['a', 'b', 'c'].map((name, index) => ({ name, labels, providerID: `aws:///zone/i-0${index}`, ...node(index) })),
      services: [{ name: 'web', namespace: 'shop', selector: { app: 'web' } }],
      workloads: [
        {
          name: 'web',
          namespace: 'shop',
          kind: 'Deployment',
          replicas: 3,
          labels: { app: 'web' },
          pods: ['a', 'b', 'c'].map((name) => ({ name: `web-${name}`, node: name })),
        },
      ],
    },
  });

export const inventoryOf = (...args) => read([parseInput({ file: 'cluster.json', text: clusterText(...args) })]).inventories[0];

function outline(step) {
  const kind = ['parallel', 'sequence'].find((one) => one in step);
  if (kind) return `${kind}(${step[kind].map(outline).join(', ')})`;
  const { action, component, to, nodes, label, taint, mode, batch, rollout: { pools, size } = {} } = step;
  const words = [action, component, to, pools ?? (nodes?.labels ? Object.values(nodes.labels) : nodes), label, taint];
  return [...words, mode === 'abrupt' ? mode : undefined, batch && `by ${batch}`, size === undefined ? undefined : `to ${size}`]
    .flat()
    .filter(Boolean)
    .join(' ');
}

/** The steps of a runbook as one line, their documents, and its problems. */
export function readOn(inventory, file, text, files = {}) {
  const { steps, problems } = stepsOf(file, text, { inventory, files });
  return { line: steps.map(outline).join('; '), steps, problems: problems.map(({ severity, message }) => `${severity}: ${message}`) };
}

export const EKS_LABELS = { 'eks.amazonaws.com/nodegroup': 'apps' };
export const NODE_GROUP = {
  cluster_name: 'live',
  node_group_name: 'apps',
  version: '1.33',
  instance_types: ['m6i.xlarge'],
  labels: { tier: 'front' },
  taint: [],
  launch_template: [],
  scaling_config: [{ desired_size: 3, min_size: 1, max_size: 3 }],
};

export const REPLACED_GROUP = resource(
  'aws_eks_node_group',
  'create delete',
  NODE_GROUP,
  { node_group_name: undefined, instance_types: ['m6i.2xlarge'] },
  { change: { after_unknown: { node_group_name: true } } },
);
