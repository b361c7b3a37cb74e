import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { describeCertainty, describeEffect, effectOn } from '../../../src/advice/mitigations/effect.js';
import { adviceFor, mitigationsAgainst } from '../../../src/advice/mitigations/ranking.js';
import { scalabilityOf } from '../../../src/kubernetes/software/scalability.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { premortem } from '../../cli/premortem.js';
import { change, impact, timeline } from '../../report/build.js';
import { cluster, lint, plan, workload } from './fix-project.js';
import { simulateSmall, web, WEB_SERVICE } from '../../engine/simulate/small.js';
import { long } from '../../long.js';

const test = suite('advice');

const OUTAGE = [impact('dns-resolution', 0, 1800)];
const leaving = (share: number, seconds: number) => ({ shortens: [0], residues: [{ impacts: [0], share, longest: seconds * 1000 }] });

test('a fix counts as verified only if it removes all of the outage, and otherwise shows before and after', () => {
  const judged = (effect: object) => {
    const result = effectOn(change('edit', effect), [0], { impacts: OUTAGE });
    return [result.verified, describeEffect(result)];
  };
  assert.equal(judged({ removes: [0] }), [true, 'prevents it']);
  assert.equal(judged(leaving(0.01, 16)), [false, 'shortens the worst case from 30m to 16s']);
  assert.equal(judged(leaving(0.03, 50)), [false, 'shortens the worst case from 30m to 50s']);
  assert.equal(judged(leaving(0.5, 1800)), [false, 'removes about 50% of it; the rest still lasts up to 30m at worst']);
  assert.equal(judged({}), [false, 'no effect']);
});

test('the label of a fix says why the fix is not verified', () => {
  const labelOf = (effect: object) => describeCertainty(effectOn(change('edit', { removes: [0], ...effect }), [0], { impacts: OUTAGE }));
  assert.is(labelOf({}), 'availability verified by simulation');
  assert.is(labelOf({ loses: 'data' }), 'may lose data');
  assert.is(labelOf({ loses: 'a quorum' }), 'may lose a quorum');
  assert.is(labelOf({ recheck: undefined }), 'not verified');
  assert.is(labelOf({ recheck: { added: ['shop/web is unreachable'], kept: [] } }), 'trade-off');
  assert.is(labelOf({ recheck: { added: [], kept: [{ impacts: [0], message: 'DNS lookups fail' }] } }), 'partial');
});

test('a verified fix ranks first, then a nearly complete one, a trade-off and a poor one', () => {
  const counterfactuals = [
    change('poor', leaving(0.5, 900)),
    change('trade-off', { removes: [0], recheck: { added: ['shop/web is unreachable'], kept: [] } }),
    change('nearly', leaving(0.01, 16)),
    change('verified', { removes: [0], who: 'network' }),
  ];
  const ranked = mitigationsAgainst([0], timeline({ impacts: OUTAGE, counterfactuals }));
  assert.equal(
    ranked.map(({ mitigation }) => mitigation.change),
    ['verified', 'nearly', 'trade-off', 'poor'],
  );
});

const reportOf = (steps: string, inventory: string) => lint(plan(`\n    - ${steps}`), inventory);
const adviceOn = (rule: string, ...given: Parameters<typeof reportOf>) =>
  reportOf(...given)
    .findings.find((finding) => finding.rule === `outage/${rule}`)
    .remediation.replaceAll(/\s+/g, ' ');

long(test)('general advice leaves out what the plan does already', () => {
  const servers = (more: string) => adviceOn('etcd-no-quorum', `{ action: reboot, role: control-plane, ${more} }`, cluster());
  assert.match(servers('batch: 3'), /^Stop one member at a time\. Wait until/);
  assert.match(servers('batch: 3, gate: etcd-healthy'), /^Stop one member at a time\.$/);
  assert.match(servers('batch: 1'), /^Wait until/);

  const pinned = JSON.parse(cluster([workload('web', [1], { nodeSelector: { disk: 'ssd' } })]));
  pinned.spec.nodes.find(({ name }) => name === 'w-1').labels = { disk: 'ssd' };
  pinned.spec.services = [];
  const pending = (steps: string) => adviceOn('pods-pending', steps, JSON.stringify(pinned));
  assert.match(pending('{ action: drain, nodes: [w-1, w-2], wait: 20m }'), /^Use smaller batches\. Uncordon each/);
  assert.match(
    pending('{ each: { nodes: [w-1, w-2] }, steps: [{ action: drain }, { action: wait, duration: 20m }, { action: uncordon }] }'),
    /^Add a temporary node/,
  );
});

test('with two etcd members, the advice is a third', () => {
  const two = JSON.parse(cluster());
  two.spec.nodes.splice(2, 1);
  two.spec.loadBalancers[0].members.pop();
  const advice = adviceOn('etcd-no-quorum', '{ action: reboot, role: control-plane, batch: 1 }', JSON.stringify(two));
  assert.match(advice, /^With two etcd members.*Add a third/);
});

test('a fix that needs another team comes with a workaround, and a mitigation marked as an idea is never recommended', () => {
  const advised = (...counterfactuals: ReturnType<typeof change>[]) => {
    const { cure, workaround } = adviceFor([0], timeline({ impacts: OUTAGE, counterfactuals }));
    return [cure?.mitigation.change, workaround?.mitigation.change];
  };
  const theirs = change('setting', { who: 'network', removes: [0] });
  const step = change('step', { role: 'workaround', removes: [0] });
  assert.equal(advised(step, theirs), ['setting', 'step']);
  assert.equal(advised(step, theirs, change('own cure', { removes: [0] })), ['own cure', undefined]);
  assert.equal(advised(step, change('weak cure', leaving(0.8, 1500))), [undefined, 'step']);
  assert.equal(advised(change('idea', { role: 'idea', removes: [0] })), [undefined, undefined]);
});

long(test)('the fix for overlapping reboots is to drain and wait, not to close connections', () => {
  const dns = { provider: 'coredns', pods: ['worker-1', 'worker-2'].map((node) => ({ name: `dns-${node}`, node })) };
  const reboot = { id: 'reboot', action: 'reboot', mode: 'abrupt', duration: '5m', async: true, wait: '20s' };
  const result = simulateSmall({
    balancer: { serviceDownAction: 'none' },
    spec: { dns },
    steps: [{ each: { nodes: ['cp-1', 'worker-1', 'worker-2'], batch: 1 }, steps: [reboot] }],
  });
  const indices = result.impacts.flatMap(({ kind, fraction }, index) => (kind === 'dns-resolution' && fraction > 0 ? [index] : []));
  const { cure, workaround } = adviceFor(indices, result);
  assert.equal(
    [cure?.mitigation.change, cure?.left, workaround],
    ['drain the nodes before reboot, and wait until each is Ready again', 0, undefined],
  );
  const graceful = result.counterfactuals.find((one) => one.change.startsWith('stop kube-apiserver'))!;
  assert.ok(effectOn(graceful, indices, result).left > 0);
});

test('the advice for a drain that deletes data names the affected workload', () => {
  const { counterfactuals } = simulateSmall({
    spec: {
      workloads: [
        web(
          {
            kind: 'StatefulSet',
            volumes: [{ type: 'emptyDir', name: 'data' }],
            mounts: [{ volume: 'data', paths: ['/data'], type: 'emptyDir' }],
          },
          ['worker-1'],
        ),
      ],
      services: [WEB_SERVICE],
    },
    steps: [{ id: 'reboot', action: 'reboot', node: 'worker-1', mode: 'graceful', duration: '3m' }],
  });
  assert.is(
    counterfactuals.find((one) => one.change.startsWith('drain'))?.cost,
    'kubectl will ask for --delete-emptydir-data, with which a drain deletes volumes that nothing shows to be disposable: shop/web (data); shop/web may then lose data',
  );
});

test('replicas, an autoscaler and leader election show that a workload can run twice; anti-affinity does not', () => {
  const deployment = (name: string, replicas: number, pod: object = {}) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: 'shop' },
    spec: { replicas, template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: name }], ...pod } } },
  });
  const autoscaler = (name: string, maxReplicas: number, namespace = 'shop') => ({
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name, namespace },
    spec: { maxReplicas, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name } },
  });
  const apart = [{ topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'apart' } } }];
  const items = [
    { apiVersion: 'v1', kind: 'Node', metadata: { name: 'w-1' } },
    ...['alone', 'autoscaled', 'capped'].map((name) => deployment(name, 1)),
    deployment('pair', 2),
    deployment('apart', 1, { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: apart } } }),
    deployment('controller', 1, { containers: [{ name: 'manager', image: 'manager', args: ['--leader-elect'] }] }),
    ...[autoscaler('autoscaled', 5), autoscaler('capped', 1), autoscaler('alone', 5, 'other')],
  ];
  const [inventory] = read([
    parseInput({ file: 'dump.json', text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) }),
  ]).inventories;
  const scalable = inventory!.workloads.filter((workload) => scalabilityOf(inventory!, workload).answer === 'yes').map(({ name }) => name);
  assert.equal(scalable.sort(), ['autoscaled', 'controller', 'pair']);
});

long(test)('lint and fix recommend the same fix and workaround for the incident ticket, with the command for its pool', () => {
  for (const command of ['lint', 'fix']) {
    const printed = premortem([command, 'examples/master-reboot-ticket']).stdout.replace(/\s+/g, ' ');
    assert.match(printed, /Permanent fix[^:]*: (?:- )?set Action On Service Down to Reject on apiserver-vip/, command);
    assert.match(printed, 'tmsh modify ltm pool apiserver service-down-action reset', command);
    assert.match(printed, /Workaround for this window[^:]*: (?:- )?move CoreDNS to workers before `master-3重启`/, command);
  }
});

test.run();
