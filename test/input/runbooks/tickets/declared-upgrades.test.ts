import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../../src/check.js';
import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { runbookSteps } from '../../../../src/input/runbooks/interpret.js';
import { runbook } from '../helpers.js';
import { catalogueRules } from '../../../engine/judge/rules.js';
import { fence, summary } from './helpers.js';

const clusterWith = (label, more = '') =>
  parseInput({
    file: 'cluster.yaml',
    text: `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: shop }
spec:
  kubernetesVersion: v1.33.4
  nodes:
${['a1', 'a2', 'b1'].map((name) => `    - { name: ${name}, roles: [worker], labels: { ${label}: ${name[0]} } }`).join('\n')}
${more}`,
  });
const EKS = clusterWith('eks.amazonaws.com/nodegroup');

function steps(text, variables = {}, cluster = EKS) {
  const parsed = runbook('plan.md', text, { variables });
  const result = runbookSteps(parsed, parsed.runbook, read([cluster]).inventories[0]);
  const describe = ({ document: { each, action, command, component, to, nodes }, steps: inner }) =>
    each
      ? `${each.nodes} by ${each.batch} (${inner.map(describe).join(', ')})`
      : [command ?? (component ? undefined : action), component, to, nodes].filter(Boolean).join(' ');
  const reported = result.problems.filter(({ severity, message }) => severity !== 'info' && !message.startsWith('no step'));
  return [
    ...result.steps.map(describe),
    ...reported.map(({ severity, at }) => `${severity}@${text.slice(0, at.start).split('\n').length}`),
  ].join('; ');
}

const both = (version) => `control-plane v${version}; kubelet v${version} a1,a2,b1`;
const EDIT = fence('cluster_version = "1.34"', 'hcl');
const APPLY = fence('terraform apply');
const CONTROL_PLANE = 'aws eks update-cluster-version --kubernetes-version 1.34';
const POOL = 'eksctl upgrade nodegroup --name a --kubernetes-version 1.34';

for (const [text, expected, variables] of [
  [`${EDIT}${APPLY}`, `${both('1.34')}; warning@3`],
  [`${EDIT}${fence('kubectl cordon a1\nterraform apply')}`, `cordon a1; ${both('1.34')}; warning@3`],
  [
    `${EDIT}${fence('kubectl drain a1\nterraform apply')}`,
    'control-plane v1.34; kubelet v1.34 a2,b1; drain a1; terraform apply; warning@3',
  ],
  [`${EDIT}${fence('terraform apply -target=aws_eks_addon.dns')}`, `${both('1.34')}; terraform apply -target=aws_eks_addon.dns; warning@3`],
  [`${EDIT}${fence('terraform destroy')}`, `${both('1.34')}; terraform destroy; warning@3`],
  [fence('terraform apply -var kubernetes_version=1.34.1'), `${both('1.34.1')}; warning@3`],
  [fence(`sed -i 's/k8s_version = "1.33"/k8s_version = "1.34"/' main.tf\ntofu apply`), `${both('1.34')}; warning@3`],
  [fence('-cluster_version = "1.35"\n+cluster_version = "1.34"', 'diff'), `${both('1.34')}; warning@4`],
  [fence('resource "aws_eks_node_group" "a" {\n  version = "1.33"\n}', 'hcl'), ''],
  [fence('resource "helm_release" "a" {\n  version = "1.34"\n}', 'hcl'), ''],
  [fence('CLUSTER_VERSION=1.34\nkubectl cordon a1'), 'cordon a1'],
  ['1. Bump `cluster_version` in `main.tf`.\n2. Merge the change.', `${both('1.34')}; warning@1`],
  ['1. Bump `cluster_version` in `main.tf`.', `${both('1.35')}; warning@1`, { VERSION: '1.35' }],
  ['1. Change the Kubernetes version to 1.33.9.', `${both('1.33.9')}; warning@1`],
  [fence('cluster_version = "1.28"', 'hcl'), `${both('1.34')}; warning@3`],
  [`${EDIT}${fence('cluster_version = "1.35"', 'hcl')}`, `${both('1.34')}; warning@3`],
  ['1. Upgrade the node pools to 1.34.', `${both('1.34')}; warning@1`],
  ['1. Upgrade the control plane in the console.', 'control-plane v1.34; warning@1'],
  [
    '1. Upgrade the control plane in the console.\n2. Cordon a1.\n3. Upgrade the node groups.',
    'control-plane v1.34; cordon a1; kubelet v1.34 a1,a2,b1; warning@1; warning@3',
  ],
  [`${EDIT}${fence(POOL)}`, `control-plane v1.34; ${POOL}; warning@3`],
  [`# Plan\n## Upgrade the node groups${fence(POOL)}`, POOL],
  [`${EDIT}${fence(CONTROL_PLANE)}`, `${CONTROL_PLANE}; kubelet v1.34 a1,a2,b1; warning@3`],
  ['# Plan\n## Pre-upgrade checks of the cluster\nCordon a1.\n## Update the cluster add-ons\n', 'cordon a1'],
  ['Cordon a1. Upgrade the addon to a newer version before upgrading the cluster.', 'cordon a1; warning@1'],
  ['Upgrade the cluster to 1.34.', `${both('1.34')}; warning@1`],
  [`For each node in the pool a:${fence('kubectl drain <node>')}`, 'error@3'],
  [`For each node in the old node pool:${fence('kubectl drain <node>')}`, 'error@3'],
  [`For each node in the old node pool:${fence('kubectl drain <node>')}`, 'drain b1', { NODE: 'b1' }],
  [`# Plan\n## Kubernetes version upgrade${fence('kubectl drain a1')}`, 'drain a1'],
  [
    `${fence(CONTROL_PLANE)}Upgrade the node groups in the console.${fence('kubectl drain a1')}`,
    `${CONTROL_PLANE}; kubelet v1.34 a2,b1; drain a1; warning@5`,
  ],
  [
    `# Plan${fence(CONTROL_PLANE)}## Upgrade the node groups\nClick Update.\n## Then${fence('kubectl drain a1')}`,
    `${CONTROL_PLANE}; kubelet v1.34 a2,b1; drain a1; warning@5`,
  ],
  [`# Plan\nCordon a1.\n## Rollback${EDIT}`, 'cordon a1'],
])
  test(`managed cluster: ${JSON.stringify(text)}`, () => assert.is(steps(text, variables), expected));

test('the nodes of an unknown provider are drained one at a time', () =>
  assert.is(steps(EDIT, {}, clusterWith('pool')), 'control-plane v1.34; a1,a2,b1 by 1 (drain, kubelet v1.34, uncordon); warning@3'));

test('a PodDisruptionBudget that allows no eviction blocks the rollout of a changed version', () => {
  const workloads = `  workloads:
    - { name: db, namespace: shop, kind: Deployment, replicas: 1, budget: { minAvailable: 1 }, pods: [{ name: db-a, node: a2 }] }`;
  const files = [runbook('plan.md', `${EDIT}${APPLY}`), clusterWith('eks.amazonaws.com/nodegroup', workloads)];
  const { findings } = check(files, catalogueRules, { changes: false }).report;
  assert.match(
    findings
      .filter(({ severity }) => severity === 'error')
      .map(({ message }) => message)
      .join(),
    /shop\/db/,
  );
});

const tuppr = (kind, spec) => `apiVersion: tuppr.home-operations.com/v1alpha1\nkind: ${kind}\nmetadata: { name: main }\nspec: ${spec}\n`;
const FILES = {
  'upgrades/talos.yaml': tuppr('TalosUpgrade', '{ talos: { version: v1.12.1 } }'),
  'upgrades/kubernetes.yaml': tuppr('KubernetesUpgrade', '{ kubernetes: { version: v1.35.0 } }'),
  'app.yaml': 'kind: ConfigMap\n',
};
const TALOS = 'cp-1,cp-2,cp-3,w1,w2,w3,w4 by 1 (# no command: upgrade Talos node-ready)';

for (const [text, expected, variables] of [
  [
    '1. Edit `upgrades/talos.yaml`.\n2. Update the version in `upgrades/kubernetes.yaml`.',
    `${TALOS}; upgrade cluster v1.35.0; warning@1; warning@2`,
  ],
  [fence('vim upgrades/kubernetes.yaml\ngit add upgrades/kubernetes.yaml'), 'upgrade cluster v1.35.2; warning@3', { VERSION: 'v1.35.2' }],
  ['Edit `app.yaml`. Cordon cp-1.', 'cordon cp-1'],
  [`Edit \`upgrades/talos.yaml\`.${fence('talosctl -n cp-1 upgrade')}`, 'talosctl -n cp-1 upgrade'],
  [fence(FILES['upgrades/talos.yaml'], 'yaml'), TALOS],
])
  test(`controller: ${JSON.stringify(text)}`, () => assert.is(summary('docs/plan.md', text, variables, FILES), expected));

test.run();
