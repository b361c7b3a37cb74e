/** The model against the network cuts that the traffic lab has measured. */
import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { judgeCut } from '../../lab/traffic/cut/judge.js';
import { SHAPE, TOLERATIONS } from '../../lab/traffic/cut/rounds.js';
import { simulateSmall } from './small.js';
import { longExcept } from '../../long.js';

const test = suite('measured network cuts');
const CUTS = load(readFileSync(new URL('measured-cuts.yaml', import.meta.url), 'utf8'));
const VERSION = 'v1.34.3';

/** The lab's cluster as an inventory. */
function specOf(placement: Record<string, string[]>) {
  const podsOf = (name: string) => (placement[name] ?? ['w1']).map((node, index) => ({ name: `${name}-${index}`, node }));
  const workloads = [...SHAPE.workloads, { name: 'traefik', kind: 'Deployment' }].map(({ name, kind }) => ({
    name,
    kind,
    namespace: name === 'traefik' ? 'ingress' : 'shop',
    labels: { app: name },
    replicas: podsOf(name).length,
    pods: podsOf(name),
    tolerations: [
      { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: TOLERATIONS[name] ?? 300 },
    ],
  }));
  const nodes = [
    ...SHAPE.servers.map((name) => ({
      name,
      roles: ['control-plane'],
      taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }],
    })),
    ...SHAPE.workers.map((name) => ({ name })),
    { name: 'client', taints: [{ key: 'client', effect: 'NoSchedule' }] },
  ];
  return {
    nodes: nodes.map((node) => ({ ...node, kubeletVersion: VERSION, kubeProxyVersion: VERSION })),
    etcd: { topology: 'stacked' },
    loadBalancers: [
      { name: 'api', vendor: 'haproxy', fronts: 'kube-apiserver', members: SHAPE.servers, monitor: { type: 'https', interval: '2s' } },
    ],
    dns: { pods: podsOf('coredns') },
    workloads,
    services: workloads.map(({ name, namespace, labels }) => ({ name, namespace, protocol: 'TCP', selector: labels })),
  };
}

const inSeconds = ({ from, to }) => ({ from: from / 1000, to: (to ?? Infinity) / 1000 });

for (const { nodes, seconds, pods, measured } of CUTS)
  longExcept(test, ['cp3 for 360'])(`${nodes.join(', ')} for ${seconds} s`, () => {
    const steps = [{ action: 'disconnect', nodes, duration: `${seconds}s` }];
    const { impacts } = simulateSmall({ version: VERSION, spec: specOf(pods), steps });
    // The lab's HAProxy retries a connection on another member, which this inventory does not describe.
    const felt = impacts.filter(({ kind, fraction }) => kind !== 'api-unavailable' || fraction === 1);
    const rows = judgeCut(
      measured,
      felt.map((impact) => ({ ...impact, ...inSeconds(impact), worst: inSeconds(impact.worst) })),
    );
    assert.equal(
      rows.filter(({ fault }) => fault),
      [],
    );
  });

test('the judge notices a missed outage, a false alarm and an outage that lasts longer', () => {
  const measured = { 'dns-resolution': { from: 0, to: 60 } };
  const impact = { kind: 'dns-resolution', nodes: 1, from: 0, to: 10, worst: { to: 20 }, certainty: 'certain' };
  for (const rows of [judgeCut(measured, []), judgeCut({}, [impact]), judgeCut(measured, [impact])]) assert.ok(rows[0].fault);
});

test.run();
