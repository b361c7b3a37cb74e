import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { proofsOf, unprovenFor } from '../../../src/maintenance/gate/proof.js';
import { componentOf, isEvictable } from '../../../src/maintenance/gate/pod-state.js';
import { describeRestart, restartsBetween } from '../../../src/maintenance/gate/restarts.js';
import { marksOf, NOT_SETTLING, settleTimeLeft, settlingAfter } from '../../../src/maintenance/gate/settle.js';
import { isOnlyForUpgrades, lostSources, stepSources, unreadSources, unseenIn } from '../../../src/maintenance/gate/sources.js';
import { differenceOfClusters } from '../../../src/maintenance/gate/state.js';
import { at, pod } from './cluster.js';
import {
  between,
  checking,
  created,
  DELETED,
  host,
  item,
  MINUTE,
  NOT_READY,
  OLD_SNAPSHOT,
  rebooted,
  replica,
  set,
  started,
  stateOf,
  time,
  waiting,
} from './states.js';

const test = suite('gate: reading two states');

const podState = (one: object, ...nodes: object[]) => stateOf([...nodes, one]).pods[0];
const web = (...fields: object[]) => replica('web-0', 'a', undefined, ...fields);
const system = (component: string, on: string, minutes = -100) =>
  set(pod(`kube-system/${component}-${on}`, on, `Node/${on}`, { component }), started(minutes));
const CLAIM = { 'spec.volumes': [{ emptyDir: {} }, { persistentVolumeClaim: {} }] };

test('a node is leaving if it is deleted or has the taint of an autoscaler, and is a server if it runs etcd', () => {
  const state = (...fields: object[]) => stateOf([host('a', ...fields)]).nodes.get('a');
  const tainted = (...keys: string[]) => ({ 'spec.taints': keys.map((key) => ({ key })) });
  assert.equal(
    [{}, DELETED, tainted('gpu'), tainted('gpu', 'ToBeDeletedByClusterAutoscaler')].map((one) => state(one).isLeaving),
    [false, true, false, true],
  );
  assert.equal([state().isServer, state({ 'metadata.labels': { 'node-role.kubernetes.io/etcd': 'true' } }).isServer], [false, true]);
  assert.not.ok(state({ 'status.conditions': [{ type: 'DiskPressure', status: 'True' }] }).isReady);
});

test('the problem of a pod tells a failure from a start', () => {
  const problem = (one: object, ...nodes: object[]) => Object.values(podState(one, ...nodes).problem ?? {}).join(' ');
  const pending = { 'status.phase': 'Pending' };
  const init = (state: object) => ({ ...pending, ...NOT_READY, 'status.initContainerStatuses': [{ state }] });
  assert.is(problem(web()), '');
  assert.is(problem(web(init({ waiting: { reason: 'ErrImagePull' } }))), 'is in ErrImagePull true');
  assert.is(problem(web(waiting('ContainerCreating'), pending)), 'is Pending false');
  assert.is(problem(web(pending, { 'spec.nodeName': undefined })), 'is Pending without a node false');
  assert.is(problem(web(), host('a', NOT_READY)), 'is on a node that is not Ready false');
  assert.is(problem(web({ 'status.conditions': [{ type: 'Initialized', status: 'True' }] })), 'is not Ready false');
  assert.is(problem(web({ 'status.conditions[1]': { type: 'Resizing', status: 'False' } })), '');
  assert.is(problem(web(init({ running: {} }))), 'is Pending false');
  const job = (fields: object) => problem(replica('web-0', 'a', 'Job', fields));
  assert.equal([job(NOT_READY), job(init({ running: {} })), job(pending)], ['', '', 'is Pending false']);
});

test('a drain evicts neither pods that run to completion, nor those of a DaemonSet, nor static Pods', () => {
  const policies = ['Always', 'Never', 'OnFailure'].map((restartPolicy) => web({ 'spec.restartPolicy': restartPolicy }));
  const others = [...['Job', 'DaemonSet'].map((kind) => replica('web-0', 'a', kind)), system('etcd', 'a')];
  assert.equal(
    [...policies, ...others].map((one) => isEvictable(podState(one))),
    [true, false, false, false, false, false],
  );
});

test('the runs of a CronJob have one owner, and only pods of kube-system are components', () => {
  const owners = ['Job/backup-29000000', 'StatefulSet/db-29000000', ''].map((owner) => podState(pod('shop/a', 'a', owner)).owner.id);
  assert.equal(owners, ['Job shop/backup', 'StatefulSet shop/db-29000000', 'Pod shop/a']);
  assert.equal(
    [system('etcd', 'a'), web({ 'metadata.labels.component': 'etcd' })].map((one) => componentOf(podState(one))),
    ['etcd', undefined],
  );
});

test('a pod has the start times of its oldest and newest running containers', () => {
  const starts = (...minutes: number[]) => {
    const state = podState(web({ 'status.containerStatuses': minutes.map((one) => ({ state: { running: { startedAt: at(one) } } })) }));
    return [state.started, state.lastStarted];
  };
  assert.equal(
    [starts(2, 1, 3), starts()],
    [
      [time(1), time(3)],
      [Number.NaN, Number.NaN],
    ],
  );
});

test('finished pods are left out, and terminating ones are kept apart', () => {
  const { pods, terminating } = stateOf([
    web(),
    replica('web-1', 'a', undefined, DELETED),
    replica('web-2', 'a', 'Job', { 'status.phase': 'Succeeded' }),
  ]);
  assert.equal(
    [pods, terminating].map((list) => list.map(({ name }) => name)),
    [['web-0'], ['web-1']],
  );
});

test('a state lists a kind if it has one of its objects, or its request did not fail', () => {
  const lists = (status: string, ...items: object[]) => stateOf(items, 10, { sources: { pods: status } }).lists('Pod');
  assert.equal([lists('empty'), lists('not-served'), lists('forbidden'), lists('forbidden', web())], [true, true, false, true]);
});

test('two states are of one cluster if kube-system has the same uid, or else if they share a node', () => {
  const namespaces = (uid: string) =>
    ['default', 'kube-system'].map((name) => item('v1', 'Namespace', name, { 'metadata.uid': name === 'default' ? name : uid }));
  const difference = (one: object[], other: object[]) => differenceOfClusters(stateOf(one), stateOf(other));
  assert.is(difference(namespaces('a'), namespaces('a')), undefined);
  assert.match(difference(namespaces('a'), namespaces('b')), 'different uids');
  assert.is(difference([host('a'), host('b'), namespaces('a')], [host('b')]), undefined);
  assert.is(difference([host('b')], [host('b'), namespaces('a')]), undefined);
  assert.is(difference([host('a')], [host('a', { 'metadata.uid': 'new' })]), 'they have no node in common');
});

function restarts(earlier: object[], later: object[]) {
  const { before, now } = between(earlier, later);
  return restartsBetween(before, now).map(
    (one) => `${describeRestart(one)} at ${one.time === undefined ? '?' : (one.time - time(0)) / MINUTE}`,
  );
}

test('a new boot ID shows a reboot, and without boot IDs a new kernel or a change of readiness does', () => {
  const [noId, kernel] = [{ 'status.nodeInfo.bootID': undefined }, { 'status.nodeInfo.kernelVersion': '6.9.0' }];
  const flapped = (minutes: number) => ({ 'status.conditions[0].lastTransitionTime': at(minutes) });
  assert.equal(restarts([host('a')], [host('a', kernel, flapped(3))]), []);
  assert.equal(restarts([host('a', noId)], [host('a', flapped(0))]), []);
  assert.equal(restarts([host('a')], [host('a', noId)]), []);
  assert.equal(restarts([host('a', noId)], [host('a', kernel)]), ['a rebooted at ?']);
  assert.equal(restarts([host('a', noId)], [host('a', flapped(3))]), ['a rebooted at 3']);
  assert.equal(restarts([host('a')], [host('a', rebooted(3), { 'metadata.uid': 'new' })]), ['a replaced another machine at 3']);
});

test('a node has returned at the later of its readiness and the start of its oldest container', () => {
  const returned = (ready: number, ...starts: number[]) =>
    restarts(
      [host('a')],
      [
        host('a', rebooted(ready)),
        web(waiting('ContainerCreating')),
        starts.map((one) => replica(`p-${one}`, 'a', undefined, started(one))),
      ],
    );
  assert.equal([returned(3, 4, 6), returned(5, 4), returned(0, -1)].flat(), ['a rebooted at 4', 'a rebooted at 5', 'a rebooted at ?']);
});

test('a new server stands in for one that is gone, but not for a worker', () => {
  assert.equal(
    restarts(
      [host('master-1'), host('master-2')],
      ['master-2', 'worker', 'master-3', 'master-4'].map((name) => host(name)),
    ),
    ['master-3 replaced another machine at ?'],
  );
  assert.equal(restarts([host('worker')], [host('master-1')]), []);
});

test('an API server or etcd member has restarted if it started later than before, and not as part of a reboot', () => {
  const earlier = [host('a'), host('b'), system('etcd', 'a'), system('kube-apiserver', 'a'), system('kube-scheduler', 'b')];
  assert.equal(
    restarts(earlier, [system('etcd', 'a', 4), system('kube-apiserver', 'a'), system('kube-scheduler', 'b', 4), system('etcd', 'b', 4)]),
    ['etcd restarted on a at 4'],
  );
  const afterBoot = (minutes: number, name = 'a') =>
    restarts(earlier, [host(name, rebooted(3)), web(started(3)), system('etcd', 'a', minutes)]).slice(1);
  assert.equal([afterBoot(5), afterBoot(5.5), afterBoot(4, 'b')], [[], ['etcd restarted on a at 5.5'], ['etcd restarted on a at 4']]);
  const down = set(system('etcd', 'a'), waiting('CrashLoopBackOff'));
  assert.equal(
    [restarts([down], [system('etcd', 'a', 4)]), restarts([down], [system('etcd', 'a', -1)])],
    [['etcd restarted on a at 4'], []],
  );
});

test('kube-proxy counts as restarted once all its other pods have started after the last reboot of a server', () => {
  const earlier = ['master-1', 'master-2', 'worker'].map((name) => host(name));
  const later = [host('master-1', rebooted(4)), host('master-2', rebooted(2)), host('worker', rebooted(9))];
  const proxies = (...starts: number[]) =>
    restarts(earlier, [
      later,
      system('kube-proxy', 'master-1', 3),
      system('coredns', 'x'),
      starts.map((one, index) => system('kube-proxy', `n${index}`, one)),
    ]).slice(3);
  assert.equal([proxies(6, 5, 7), proxies(6, 4), proxies()], [['kube-proxy restarted on all nodes at 5'], [], []]);
  assert.equal(restarts(earlier, [host('worker', rebooted(2)), system('kube-proxy', 'x', 5)]), ['worker rebooted at 2']);
});

test('a Kafka broker counts as restarted if it is Ready and has started since the earlier state', () => {
  const broker = { 'metadata.labels': { 'strimzi.io/name': 'events-kafka' } };
  assert.equal(restarts([], [web(broker, started(1))]), ['pod shop/web-0 started on a at 1']);
  for (const one of [web(broker, started(0)), web(broker, started(1), NOT_READY), web(started(1))]) assert.equal(restarts([], [one]), []);
});

const proof = (...pods: object[]) => between([host('a')], [host('a', rebooted(5)), pods]).returned.get('a');

test('a node is proven by pods that are new and have started in its current boot', () => {
  const counts = (...fields: object[]) => [proof(web(...fields))].map(({ pods, withVolumes }) => `${pods} ${withVolumes}`)[0];
  const fresh = { ...created(1), ...started(6) };
  assert.equal(
    [counts(fresh), counts(fresh, CLAIM), counts(fresh, { 'spec.volumes': [{ ephemeral: {} }], 'spec.hostNetwork': true })],
    ['1 0', '1 1', '0 1'],
  );
  assert.equal([counts(started(6)), counts(created(0), started(3)), counts(created(1), started(2.5))], ['0 0', '1 0', '0 0']);
  assert.is(counts(created(1), { 'status.initContainerStatuses': [{ state: { running: { startedAt: at(6) } } }] }), '1 0');
  const succeeded = { 'status.phase': 'Succeeded' };
  assert.equal([counts(created(6), succeeded), counts(created(1), succeeded)], ['1 0', '0 0']);
  assert.is(between([host('a')], [host('a', rebooted(5), NOT_READY), web(fresh)]).returned.get('a').pods, 0);
  assert.equal([proof(web(), replica('other', 'b', undefined, CLAIM)).needsVolumes, proof(web()).needsVolumes], [true, false]);
});

test('a rebooted node is dated by its readiness or its containers, and a new one by its creation', () => {
  const since = (earlier: object[], ...later: object[]) => between(earlier, later).returned.get('a').since;
  assert.equal(
    [since([host('a')], host('a', rebooted(5)), web(started(6))), since([host('a')], host('a', rebooted(0)), web(started(6)))],
    [time(5), time(6)],
  );
  assert.equal([since([], host('a', created(2), rebooted(5))), since([], host('a'))], [time(2), undefined]);
  assert.is(between([], [host('a', rebooted(9)), web(created(1), started(2))]).returned.get('a').pods, 1);
  assert.is(between([host('a')], [host('a')]).returned.size, 0);
});

test('a proof lasts while the boot does, even if its pods are gone', () => {
  const earlier = between([host('a')], [host('a', rebooted(5)), web(created(6), started(6), CLAIM)]).returned;
  const later = (fields: object) => {
    const { before, now } = between([host('a')], [host('a', rebooted(5), fields)]);
    const { pods, withVolumes } = proofsOf(before, now, restartsBetween(before, now), earlier).get('a');
    return [pods, withVolumes];
  };
  assert.equal(
    [later({}), later({ 'status.nodeInfo.bootID': 'third' })],
    [
      [1, 1],
      [0, 0],
    ],
  );
});

test('a node is unproven only for what the pod needs', () => {
  const needs = (pods: number, withVolumes: number, ...fields: object[]) =>
    unprovenFor(podState(web(...fields)), new Map([['a', { pods, withVolumes }]]));
  assert.equal([needs(0, 0, CLAIM), needs(1, 0, CLAIM), needs(1, 1, CLAIM)], ['the pod network', 'volumes', undefined]);
  assert.equal([needs(1, 0), needs(0, 0, { 'spec.hostNetwork': true })], [undefined, undefined]);
});

/** Why the settle time restarts between two healthy polls. */
function disturbance(earlier: object[], first: object[], second: object[]) {
  const verdict = (items: object[]) => {
    const comparison = between(earlier, items);
    return { differences: [], marks: marksOf(comparison, restartsBetween(comparison.before, comparison.now)) };
  };
  return settlingAfter(settlingAfter(NOT_SETTLING, verdict(first), 1), verdict(second), 2).restarts[0]?.cause;
}

test('a reboot or a new leader between two polls restarts the settle time', () => {
  const [a, flapped] = [[host('a')], { 'status.conditions[0].lastTransitionTime': at(8) }];
  assert.is(disturbance(a, a, [host('a', { 'status.nodeInfo.bootID': 'second' })]), 'a rebooted');
  for (const later of [a, [a, host('b')], [host('a', flapped, DELETED)], [host('a', flapped, NOT_READY)]])
    assert.is(disturbance(a, a, later), undefined);
  const lease = (leaseTransitions: number) => [
    item('coordination.k8s.io/v1', 'Lease', 'shop/leader', { spec: { holderIdentity: 'x', leaseTransitions } }),
  ];
  assert.equal(
    [disturbance(lease(1), lease(1), lease(2)), disturbance([], lease(1), lease(2))],
    ['Lease shop/leader went to x', undefined],
  );
});

test('so does a container on a returned node, unless it runs to completion or was restarting before', () => {
  const count = (restartCount: number) => ({ 'status.containerStatuses[0].restartCount': restartCount });
  const cause = (node: object, kind?: string, ...earlier: object[]) =>
    disturbance([host('a'), earlier], [node, replica('web-0', 'a', kind, count(1))], [node, replica('web-0', 'a', kind, count(2))]);
  const back = host('a', rebooted(5));
  assert.is(cause(back), 'a container of Pod shop/web-0 restarted on a');
  assert.equal(
    [cause(host('a')), cause(back, 'Job'), cause(back, undefined, web(count(5), started(-0.5)))],
    [undefined, undefined, undefined],
  );
  assert.ok(disturbance([host('a')], [back, web(started(5))], [back, web(started(6))]));
});

test('the settle time begins with the first healthy poll, and keeps the last twenty causes of its restarts', () => {
  const [healthy, faulty] = [{ differences: [{ outcome: 'listed' }] }, { differences: [{ outcome: 'blocks', message: 'down' }] }];
  const after = (...verdicts: object[]) =>
    verdicts.reduce((settling, verdict, index) => settlingAfter(settling, verdict, index), NOT_SETTLING);
  assert.equal([after(faulty, healthy, healthy).since, after(faulty, faulty).restarts], [1, []]);
  assert.equal(after(healthy, { ...healthy, unreadable: 'refused' }), {
    since: undefined,
    marks: undefined,
    restarts: [{ time: 1, cause: 'refused' }],
  });
  const { restarts: kept } = after(...Array.from({ length: 25 }, () => [healthy, faulty]).flat());
  assert.equal([kept.length, kept.at(-1).time], [20, 49]);
  const marked = (count: number) => ({ ...healthy, marks: new Map([['a', { count, cause: 'a' }]]) });
  assert.equal([after(marked(1), healthy, marked(2)).since, after(healthy, marked(2)).since], [2, 0]);
  assert.equal(
    [90, 110, 130].map((began) => settleTimeLeft({ since: 100 }, 30, began)),
    [30, 20, undefined],
  );
  assert.is(settleTimeLeft(NOT_SETTLING, 30, 0), undefined);
});

test('a step reads the lists that have fields, except those that only the gate or an upgrade needs', () => {
  const resources = [
    { name: 'a', fields: {} },
    { name: 'b' },
    { name: 'c', isForGate: true },
    { name: 'd', fields: {}, kind: 'PodSecurityPolicy' },
  ];
  assert.equal([stepSources(resources), resources.map(isOnlyForUpgrades)], [['a'], [false, true, false, true]]);
});

test('a list is unread if it is missing, failed or forbidden, or had objects and is no longer served', () => {
  const unread = (name: string, status?: string, former?: string) =>
    unreadSources(stateOf([], 10, { sources: { [name]: status } }), [name], stateOf([], 0, { sources: { [name]: former } })).join();
  const routes = 'httproutes.gateway.networking.k8s.io';
  assert.equal(
    [unread('pods'), unread('pods', 'forbidden'), unread(routes, 'failed')],
    ['pods (missing)', 'pods (forbidden)', `${routes} (failed)`],
  );
  assert.is(unread('endpoints', 'not-served', 'collected'), 'endpoints (not-served)');
  for (const none of [
    unread('pods', 'empty'),
    unread('pods', 'collected'),
    unread('endpoints'),
    unread(routes, 'forbidden'),
    unread(routes, 'not-served', 'collected'),
  ])
    assert.is(none, '');
});

test('a list that had objects blocks if it fails or is no longer served', () => {
  const lost = (former: string, status: string, errors = {}, name = 'mice') =>
    checking(lostSources)([], [], { before: { sources: { [name]: former } }, now: { sources: { [name]: status }, errors } }).text;
  assert.is(lost('collected', 'failed', { mice: 'timeout' }), 'blocks: the resource mice can no longer be listed: timeout');
  assert.is(lost('collected', 'failed'), 'blocks: the resource mice can no longer be listed');
  assert.is(lost('collected', 'not-served'), 'blocks: the resource mice is no longer served');
  assert.equal([lost('empty', 'failed'), lost('collected', 'forbidden'), lost('collected', 'failed', {}, 'metrics')], ['', '', '']);
});

test('whatever either state lacks is named as not compared', () => {
  const unseen = (before: object, now: object) => unseenIn(stateOf([], 0, before), stateOf([], 10, now));
  assert.equal(
    unseen(
      { sources: { a: 'failed', c: 'forbidden', d: 'failed', e: 'empty' } },
      { sources: { a: 'forbidden', b: 'failed', c: 'empty', d: 'collected', e: 'empty' } },
    ),
    [
      'a could not be listed (forbidden): update the role from docs/reference/snapshots.md',
      'b could not be listed (failed)',
      '0.json lacks c and d, so only their own times show what is new',
    ],
  );
  assert.match(
    unseen({}, { sources: { 'customresourcedefinitions.apiextensions.k8s.io': 'failed' } })[1],
    'unknown without their definitions',
  );
  const files = (before: object, now: object) => unseen(before, now).map((text) => text.split(' is from an earlier version')[0]);
  assert.equal([files({}, {}), files(OLD_SNAPSHOT, {}), files(OLD_SNAPSHOT, OLD_SNAPSHOT)], [[], ['0.json'], ['10.json']]);
});

test.run();
