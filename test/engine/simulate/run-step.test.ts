import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deletesOf } from '../../../src/model/effects.js';
import { parseCommand } from '../../../src/input/runbooks/commands/parse.js';
import { describeStepEffect } from '../../../src/report/sections/plan-summary.js';
import { of, span, timelineOf } from './timeline.js';
import { long } from '../../long.js';

const test = suite('run steps with declared effects');
const MORE = '  etcd: { topology: stacked, rejoin: 0s }';
const run = (rest: string) => [`{ id: by-hand, action: run, command: ./patch.sh, duration: 10m, ${rest} }`];
const kinds = (rest: string) => timelineOf({ version: 'v1.31.4', more: MORE, steps: run(rest) }).impacts.map(({ kind }) => kind);

test("the components in affects are down on the step's nodes while it runs", () => {
  const steps = run('affects: { components: [etcd], nodes: [cp-1, cp-2] }, mode: graceful');
  const timeline = timelineOf({ version: 'v1.31.4', more: MORE, steps });
  const [lost] = of(timeline, 'etcd-no-quorum');
  assert.equal([span(lost!), lost!.certainty], [[0, 600], 'certain']);
  assert.match(describeStepEffect(timeline.steps[0]!), /etcd is down meanwhile on cp-1 and cp-2/);
  assert.equal(kinds('affects: { components: [etcd], nodes: [cp-1] }, mode: graceful').includes('etcd-no-quorum'), false);
  assert.ok(kinds('affects: { components: [etcd] }, mode: abrupt').includes('etcd-no-quorum'), 'on every node where it names none');
});

test('the nodes in affects go down if it names no component', () => {
  const pods =
    '  workloads: [{ name: web, namespace: shop, kind: Deployment, replicas: 1, budget: { minAvailable: 1 }, pods: [{ name: web-0, node: worker-3 }] }]';
  const below = (rest: string) => of(timelineOf({ version: 'v1.31.4', more: pods, steps: run(rest) }), 'workload-below-budget').length;
  assert.is(below('affects: { nodes: [worker-3] }, mode: abrupt'), 1);
  assert.is(below('affects: { nodes: [worker-3] }'), 1, 'without a mode, both are simulated');
});

long(test)('a reboot command returns at once, so without a wait the next host may go down too', () => {
  const lost = (rest = '') => {
    const steps = [1, 2, 3].map((n) => `{ id: r${n}, action: run, command: ssh cp-${n} sudo reboot${rest} }`);
    return of(timelineOf({ version: 'v1.31.4', more: MORE, steps }), 'etcd-no-quorum').map(({ certainty }) => certainty);
  };
  assert.equal(new Set(lost()), new Set(['possible']));
  assert.equal(lost(', gate: [node-ready, etcd-healthy]'), []);
  assert.equal(lost(', duration: 5m'), [], 'who gives its length waits for it');
});

test('draining the affected nodes first is proposed, as for any other stop', () => {
  const more =
    '  workloads: [{ name: web, namespace: shop, kind: Deployment, replicas: 2, budget: { minAvailable: 2 }, pods: [{ name: web-0, node: worker-3 }, { name: web-1, node: worker-2 }] }]';
  const helps = (rest: string) =>
    timelineOf({ version: 'v1.31.4', more, steps: run(rest) }).counterfactuals.filter(
      ({ change }) => change === 'drain the nodes before by-hand',
    ).length;
  assert.is(helps('affects: { nodes: [worker-3] }, mode: abrupt'), 1);
  assert.is(helps('affects: { nodes: [worker-3], components: [kubelet] }, mode: abrupt'), 0);
});

test('a read-only command takes seconds by default, and any other command takes minutes', () => {
  const likely = (command: string) => {
    const { steps } = timelineOf({
      version: 'v1.31.4',
      more: MORE,
      steps: [`{ id: between, action: run, command: "${command}", affects: {} }`],
    });
    return (steps[0]!.to - steps[0]!.from) / 1000;
  };
  for (const command of ['kubectl get nodes', 'uptime']) assert.is(likely(command), 5, command);
  for (const command of [
    './patch.sh',
    'kubectl -n a rollout status deploy/b',
    'kubectl wait --for=condition=Ready node/a',
    'kubectl get pods -w',
  ])
    assert.is(likely(command), 300, command);
});

test('a component that is not simulated is reported', () => {
  const { assumptions } = timelineOf({
    version: 'v1.31.4',
    more: MORE,
    steps: run('affects: { components: [firmware, etcd] }, mode: graceful'),
  });
  assert.equal(
    assumptions.flatMap(({ fact }) => (fact.startsWith('what stops working') ? [fact] : [])),
    ['what stops working while firmware is down at by-hand'],
  );
});

test('affected workloads may be down during the command, and certainly are if it has a mode; deleted ones stay deleted', () => {
  const more = `  workloads:
    - { name: web, namespace: shop, kind: Deployment, replicas: 2, budget: { minAvailable: 1 } }
    - { name: db, namespace: data, kind: StatefulSet, replicas: 1, budget: { minAvailable: 1 }, pods: [{ name: db-0, node: worker-3 }] }`;
  const below = (command: string, rest = '') => {
    const steps = [`{ id: by-hand, action: run, command: ${command}, duration: 10m${rest} }`];
    return of(timelineOf({ version: 'v1.31.4', more, steps }), 'workload-below-budget').map(({ target, certainty, to }) =>
      [target, certainty, to === null ? 'for good' : 'meanwhile'].join(' '),
    );
  };
  const affects = ', affects: { workloads: [shop/web] }';
  assert.equal(below('./patch.sh'), []);
  assert.equal(below('./patch.sh', affects), ['shop/web possible meanwhile']);
  assert.equal(below('kubectl -n shop rollout restart deploy/web && kubectl -n shop get pods | grep web', affects), [], 'pods go in turn');
  assert.equal(below('kubectl -n shop scale deploy/web --replicas=0', affects), ['shop/web possible meanwhile']);
  assert.equal(below('./patch.sh', `${affects}, mode: graceful`), ['shop/web certain meanwhile']);
  assert.equal(below('kubectl delete ns shop'), ['shop/web certain for good']);
  assert.equal(below('kubectl -n data delete sts/db --cascade=foreground'), ['data/db certain for good']);
  assert.equal(below('kubectl -n data delete sts/db --cascade=orphan'), []);
  assert.equal(below('helm uninstall web -n shop', affects), ['shop/web certain for good']);
});

test('the deleted namespaces and workloads are read from the arguments of kubectl and helm', () => {
  const deleted = (command: string) => {
    const { namespaces, workloads, affected } = deletesOf({ effects: parseCommand(command) });
    return [...namespaces.map((name) => `all of ${name}`), ...workloads, ...(affected ? [] : ['nothing'])].join(', ');
  };
  assert.is(deleted('kubectl delete namespace shop data'), 'all of shop, all of data');
  assert.is(deleted('sudo /usr/bin/kubectl --context prod delete ns/shop --wait=false'), 'all of shop');
  assert.is(deleted('kubectl delete -n shop deployment web api && kubectl delete ds agent'), 'shop/web, shop/api, agent');
  assert.is(deleted('kubectl delete all --all -n shop'), 'all of shop');
  for (const harmless of [
    'kubectl delete pod web-1',
    'kubectl get ns shop',
    'kubectl delete ns kube-system',
    'kubectl delete ns shop --dry-run=server',
    'echo delete ns shop',
  ])
    assert.is(deleted(harmless), 'nothing', harmless);
});

test('uninstalling a release removes its workloads, and the backends of a Service of that name', () => {
  const gone = (service: string, command = 'helm uninstall ingress -n edge') => {
    const more = `  workloads: [{ name: ingress-nginx, namespace: edge, kind: Deployment, replicas: 2 }]
  services: [{ name: ingress-nginx, namespace: edge, type: LoadBalancer${service} }]`;
    const steps = [`{ id: off, action: run, command: ${command}, duration: 1m }`];
    return of(timelineOf({ version: 'v1.31.4', more, steps }), 'service-unreachable').map(({ to }) => to);
  };
  assert.equal(gone(''), [null]);
  assert.equal(gone(', selector: { app: ingress }'), [null]);
  assert.equal(gone(', endpoints: [{ name: ingress-nginx-1, node: worker-1 }, { name: ingress-nginx-2, node: worker-2 }]'), [null]);
  assert.equal(gone('', 'kubectl -n edge scale deploy/ingress-nginx --replicas=0'), [null]);
  assert.equal(gone('', 'helm uninstall ingress -n other'), []);
  assert.equal(gone(', endpoints: [{ name: traefik-1, node: worker-1 }]'), [], 'others stand behind it');
});

test.run();
