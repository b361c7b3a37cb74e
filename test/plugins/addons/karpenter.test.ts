import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { budget, type Json, lint, madeBy, nodes, object, pod, run } from './helpers.js';

const test = suite('Karpenter');

const labels = { app: 'ingress' };
const cluster = (budgets: Json[], targetType = 'instance') => [
  ...nodes({ 'karpenter.sh/nodepool': 'main' }, ['n1', 'n2']),
  ...['n1', 'n2'].map((node) => pod(`ingress-${node}`, node, labels, madeBy('ReplicaSet', 'ingress'))),
  budget('ingress', labels, { minAvailable: 1 }),
  object('v1', 'Service', 'ingress', {
    metadata: {
      name: 'ingress',
      namespace: 'db',
      annotations: { 'service.beta.kubernetes.io/aws-load-balancer-nlb-target-type': targetType },
    },
    spec: { type: 'LoadBalancer', selector: labels, externalTrafficPolicy: 'Local' },
  }),
  object('karpenter.sh/v1', 'NodePool', 'main', {
    metadata: { name: 'main' },
    spec: { disruption: { budgets }, template: { spec: { nodeClassRef: { name: 'linux' } } } },
  }),
];
const drift = run(`kubectl patch ec2nodeclass linux --type merge -p '{"spec":{"amiSelectorTerms":[{"alias":"al2023@v20250915"}]}}'`);
const drains = ({ timeline }: ReturnType<typeof lint>) =>
  timeline.steps.filter(({ action }) => action === 'drain').map((step) => step.nodes.join());

test('drifted nodes are replaced at the pace of the strictest NodePool disruption budget that applies', () => {
  assert.equal(drains(lint(cluster([]), [drift])), ['n1', 'n2']);
  assert.equal(drains(lint(cluster([{ nodes: '60%' }, { nodes: '0', reasons: ['Empty'] }]), [drift])), ['n1,n2']);
  assert.ok(lint(cluster([{ nodes: '0' }]), [drift]).findings.some(({ message }) => message.includes('NodePool main is 0')));
});

test('Karpenter removes nodes from the load balancer before their pods have moved', () => {
  const outage = lint(cluster([{ nodes: '2' }]), [drift]).outage('service-unreachable');
  assert.is(outage?.severity, 'error');
  assert.match(outage!.remediation!, 'spec.disruption.budgets');
  assert.is(lint(cluster([{ nodes: '1' }], 'ip'), [drift]).outage('service-unreachable'), undefined);
});

test('a node with a do-not-disrupt pod is not drained, and the pod is reported', () => {
  const job = pod('job-1', 'n1', {}, { annotations: { 'karpenter.sh/do-not-disrupt': 'true' } });
  const result = lint([...cluster([]), job], [drift]);
  assert.equal(drains(result), ['n2']);
  assert.ok(result.findings.some(({ message }) => message.includes('db/job-1')));
});

test('deleting a Node or NodeClaim drains it regardless of the NodePool disruption budget', () => {
  const claim = object('karpenter.sh/v1', 'NodeClaim', 'c', { metadata: { name: 'c' }, status: { nodeName: 'n1' } });
  for (const what of ['node n1', 'nodeclaim c'])
    assert.equal(drains(lint([...cluster([{ nodes: '0' }]), claim], [run(`kubectl delete ${what}`)])), ['n1']);
});

test('an EKS upgrade makes the nodes drift if their AMI follows the control plane', () => {
  const onEks = cluster([]).map((item) =>
    item.kind === 'Node' ? { ...item, status: { nodeInfo: { kubeletVersion: 'v1.31.4-eks-1' } } } : item,
  );
  const nodeClass = (term: Json) =>
    object('karpenter.k8s.aws/v1', 'EC2NodeClass', 'linux', { metadata: { name: 'linux' }, spec: { amiSelectorTerms: [term] } });
  const upgrade = (...more: Json[]) =>
    lint([...onEks, ...more], [run('aws eks update-cluster-version --name c --kubernetes-version 1.32')]);
  assert.equal(drains(upgrade(nodeClass({ alias: 'al2023@latest' }))), ['n1', 'n2']);
  assert.equal(drains(upgrade(nodeClass({ id: 'ami-1' }))), []);
  assert.ok(upgrade().findings.some(({ message }) => message.includes('EC2NodeClass')));
});

test("pods move to Karpenter's replacement node, not to the node that is replaced next", () => {
  const unbudgeted = cluster([], 'ip').filter(({ kind }) => kind !== 'PodDisruptionBudget');
  assert.is(lint(unbudgeted, [drift]).outage('service-unreachable'), undefined);
});

test.run();
