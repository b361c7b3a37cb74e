import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { failedPods, restartDifferences, stuckTerminating } from '../../../src/maintenance/gate/recovery/containers.js';
import { isOngoing } from '../../../src/maintenance/gate/recovery/difference.js';
import { endpointDifferences, endpointsByService, portDifferences } from '../../../src/maintenance/gate/recovery/endpoints.js';
import { excusedPods, groupsOf, rolloutLimit, startingPods } from '../../../src/maintenance/gate/recovery/pod-groups.js';
import { stoppedWorkloads } from '../../../src/maintenance/gate/recovery/stopped-workloads.js';
import { missingPods, workloadDifferences } from '../../../src/maintenance/gate/recovery/workloads.js';
import { at, pod } from './cluster.js';
import {
  between,
  checking,
  controller,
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

const test = suite('gate: the checks of workloads, containers and endpoints');

const NODES = [host('a'), host('b')];
const YOUNG = { ...NOT_READY, ...created(9) };
const ROLLING = { 'status.currentRevision': 'old', 'status.updateRevision': 'new' };
const LEAVING = [host('a'), host('b', DELETED)];
/** web-0 is on node a, and web-1 on node b. */
const first = (...fields: object[]) => replica('web-0', 'a', undefined, ...fields);
const second = (...fields: object[]) => replica('web-1', 'b', undefined, ...fields);
const daemon = (on: string, ...fields: object[]) => replica(`web-${on}`, on, 'DaemonSet', ...fields);
const HEALTHY = [NODES, controller('StatefulSet', 2, 2), first(), second()].flat();
const groupOf = (...items: object[]) => [...groupsOf(stateOf(items)).values()][0];

test('a group has the desired and ready replicas of its workload, without the DaemonSet pods on leaving nodes', () => {
  const counts = (...items: object[]) => [groupOf(...items)].map(({ pods, desired, reported }) => [pods.length, desired, reported])[0];
  assert.equal(counts(LEAVING, controller('StatefulSet', 3, 1), first(), second()), [2, 3, 1]);
  assert.equal(counts(LEAVING, controller('DaemonSet', 3, 1), daemon('a'), daemon('b')), [1, 2, 1]);
  assert.equal(counts(item('apps/v1', 'Deployment', 'shop/web')), [0, 1, 0]);
  const owned = (kind: string, ...owners: string[]) =>
    groupOf(controller(kind, 1, 1, { 'metadata.ownerReferences': owners.map((one) => ({ kind: one })) }))?.kind;
  assert.equal(
    [owned('ReplicaSet', 'App', 'Deployment'), owned('ReplicaSet', 'Rollout'), owned('StatefulSet', 'Deployment')],
    [undefined, 'ReplicaSet', 'StatefulSet'],
  );
  assert.is(groupOf(controller('StatefulSet', 1, 1, DELETED)), undefined);
});

test('a rollout is shown by revisions or by the Progressing condition, and never allows all pods to be missing', () => {
  const limitOf = (...items: object[]) => rolloutLimit(groupOf(...items), between(items, items));
  const limit = (kind: string, desired: number, ...fields: object[]) => limitOf(controller(kind, desired, 0, ...fields));
  const progressing = (reason: string) => ({ 'status.conditions': [{ reason: 'MinimumReplicasAvailable' }, { reason }] });
  const updating = progressing('ReplicaSetUpdated');
  assert.equal([limit('StatefulSet', 3, ROLLING), limit('StatefulSet', 1, ROLLING), limit('Deployment', 8, updating)], [1, 0, 2]);
  assert.is(limit('Deployment', 8, updating, { 'spec.strategy.rollingUpdate.maxUnavailable': 5 }), 5);
  const none = [
    limit('StatefulSet', 3, ROLLING, { 'status.currentRevision': 'new' }),
    limit('StatefulSet', 3, { 'status.updateRevision': 'new' }),
    limit('StatefulSet', 3, ROLLING, { 'spec.updateStrategy.type': 'OnDelete' }),
    limit('Deployment', 8, progressing('NewReplicaSetAvailable')),
    limit('Deployment', 8, updating, { 'spec.strategy.type': 'Recreate' }),
    limit('Deployment', 8, updating, { 'spec.paused': true }),
  ];
  assert.equal(none, Array(6).fill(undefined));
  const revisions = (...hashes: string[]) =>
    limitOf(
      NODES,
      controller('DaemonSet', 2, 2),
      hashes.map((hash, index) => daemon('ab'[index], { 'metadata.labels.controller-revision-hash': hash })),
    );
  assert.equal([revisions('a', 'a'), revisions('a', 'b')], [undefined, 1]);
});

const excuse = (earlier: object[], ...later: object[]) => [...excusedPods(between(earlier, later)).values()].join();

test('a pod is excused on a node that is leaving or joining, but not on one that went down', () => {
  assert.is(excuse(HEALTHY, LEAVING, second(waiting('CrashLoopBackOff'))), 'node-leaving');
  assert.equal(
    [excuse([], host('b', NOT_READY, created(9)), second()), excuse(HEALTHY, host('b', NOT_READY), second())],
    ['node-joining', ''],
  );
});

test('a replica that scaling has added may start for ten minutes, for two on a returned node, or wait for a node', () => {
  const added = (nodes: object[], ...fields: object[]) =>
    excuse(HEALTHY, nodes, controller('StatefulSet', 3, 1), second(NOT_READY, ...fields));
  assert.equal(
    [added(NODES, created(0.5)), added(NODES, created(0)), added(NODES, { 'spec.nodeName': undefined })],
    ['scale-up', '', 'scale-up'],
  );
  assert.is(added(NODES, created(9), waiting('CrashLoopBackOff')), '');
  const proving = (on: string) => set(pod('shop/other', on, ''), created(6), started(6));
  const returned = [host('b', rebooted(5)), proving('b')];
  assert.equal([added(returned, created(8.5)), added(returned, created(8)), added([returned[0]], created(9))], ['scale-up', '', '']);
  assert.is(added([host('c'), proving('c')], created(5), { 'spec.nodeName': 'c' }), 'scale-up');
  const daemons = (on: string) =>
    excuse([NODES, controller('DaemonSet', 2, 2)], host(on), proving(on), controller('DaemonSet', 3, 2), daemon(on, NOT_READY, created(5)));
  assert.equal([daemons('c'), daemons('b')], ['scale-up', '']);
});

test('a pod of less than two minutes is excused in a rollout, as a Job, or if its workload has the replicas that it had', () => {
  const same = controller('StatefulSet', 2, 1);
  assert.equal(
    [9, 8].map((minutes) => excuse(HEALTHY, NODES, set(same, ROLLING), first(), second(NOT_READY, created(minutes)))),
    ['rollout', ''],
  );
  const unscheduled = second(YOUNG, { 'spec.nodeName': undefined });
  assert.is(excuse(HEALTHY, NODES, set(same, ROLLING), first(), unscheduled), '');
  assert.is(excuse(HEALTHY, NODES, same, first(), second(YOUNG)), '');
  const third = replica('web-2', 'a');
  assert.equal(
    [second(YOUNG), unscheduled].map((one) => excuse(HEALTHY, NODES, same, first(), third, one)),
    ['starting', ''],
  );
  assert.is(excuse(HEALTHY, NODES, controller('StatefulSet', 1, 1), first(), second(YOUNG)), 'starting');
  assert.is(excuse([], NODES, replica('job', undefined, 'Job', YOUNG)), 'starting');
  assert.is(excuse(NODES, NODES, second(YOUNG)), '');
});

test('pods are expected to become Ready if they are young or excused, on a Ready node, and not failing', () => {
  const starting = (...later: object[]) => startingPods(between(HEALTHY, later)).join();
  assert.equal(
    [starting(NODES, second(YOUNG)), starting(NODES, controller('StatefulSet', 3, 1), second(NOT_READY, created(5)))],
    ['Pod shop/web-1', 'Pod shop/web-1'],
  );
  const job = replica('job', 'a', 'Job', YOUNG, { 'status.phase': 'Pending' });
  for (const one of [second(created(9)), second(NOT_READY, created(8)), second(YOUNG, waiting('ErrImagePull')), job])
    assert.is(starting(NODES, one), '');
  assert.is(starting(host('b', NOT_READY), second(YOUNG)), '');
});

const workloads = checking(workloadDifferences);

test('a workload blocks if its pods or its status show fewer ready replicas than it had and wants', () => {
  const later = (desired: number, ready: number, ...pods: object[]) =>
    workloads(HEALTHY, [NODES, controller('StatefulSet', desired, ready), pods]).text;
  const short = 'blocks: StatefulSet shop/web has 1 of 2 pods ready';
  assert.equal([later(2, 2, first(), second()), later(1, 1, first())], ['', '']);
  assert.equal([later(2, 2, first()), later(2, 1, first(), second())], [short, short]);
  assert.is(later(2, 2), 'blocks: StatefulSet shop/web has 0 of 2 pods ready');
  assert.is(later(2, 1, first(), second(NOT_READY)), `${short}: web-1 on b is not Ready`);
  assert.is(later(1, 1, first(), second(NOT_READY)), 'blocks: pod web-1 of StatefulSet shop/web on b is not Ready');
  assert.is(later(3, 2, first(), second()), 'scale-up: StatefulSet shop/web has 2 of 3 pods ready');
  assert.is(workloads([controller('StatefulSet', 2, 2)], [controller('StatefulSet', 2, 2)]).text, '');
  assert.is(workloads([], [pod('shop/bare', undefined, '')]).text, 'blocks: Pod shop/bare is Pending without a node');
});

test('as many unhealthy pods as before do not block, unless a pod of a DaemonSet has broken', () => {
  const swapped = (kind: string) => {
    const state = (a: object, b: object) => [NODES, controller(kind, 2, 1), replica('web-0', 'a', kind, a), replica('web-1', 'b', kind, b)];
    return [workloads(state(NOT_READY, {}), state({}, NOT_READY)).outcome, workloads(state(NOT_READY, {}), state(NOT_READY, {})).outcome];
  };
  assert.equal(
    [swapped('StatefulSet'), swapped('DaemonSet')],
    [
      ['there-before', 'there-before'],
      ['blocks', 'there-before'],
    ],
  );
  const missing = [controller('StatefulSet', 2, 1), first()];
  assert.is(workloads(missing, missing).outcome, 'there-before');
});

test('a rollout may take away the pods that are starting or terminating, up to its limit', () => {
  const outcome = (ready: number, ...pods: object[]) =>
    workloads(
      [NODES, controller('StatefulSet', 3, 3), first(), second(), replica('web-2', 'a')],
      [NODES, controller('StatefulSet', 3, ready, ROLLING), replica('web-2', 'a'), pods],
    ).outcome;
  assert.equal([outcome(2, first(), second(YOUNG)), outcome(2, first(), second(DELETED))], ['rollout', 'rollout']);
  assert.equal(
    [outcome(2, first()), outcome(1, first(DELETED), second(YOUNG)), outcome(2, first(), second(NOT_READY))],
    ['blocks', 'blocks', 'blocks'],
  );
});

test('the fault of a workload is identified by its oldest pod, shows one on a returned node, and has a node if all share it', () => {
  const fault = (nodes: object[], ...pods: object[]) => workloads(HEALTHY, [nodes, controller('StatefulSet', 2, 0), pods]).all[0];
  const pods = [second(NOT_READY, created(3), { 'status.phase': 'Pending' }), first(NOT_READY, created(1))];
  const { aspect, message, node, related } = fault([host('a'), host('b', rebooted(2))], ...pods);
  assert.equal([aspect, node, related], [`web-0 ${time(1)}`, undefined, ['Pod shop/web-0', 'Pod shop/web-1']]);
  assert.match(message, /: web-1 on b is Pending, and no new pod has yet started there with the pod network$/);
  assert.match(fault([host('b', rebooted(2))], second(NOT_READY)).message, /web-1 on b is not Ready$/);
  assert.equal(
    [fault(NODES, first(NOT_READY)).node, fault(LEAVING, second(NOT_READY), first(NOT_READY, created(1))).aspect],
    ['a', `web-0 ${time(1)}`],
  );
  const sets = ['web-5d8', 'other-5d8'].map((name) => item('apps/v1', 'ReplicaSet', `shop/${name}`, { 'spec.replicas': 0 }));
  const relatedTo = (kind: string) => workloads([], [controller(kind, 1, 0), sets]).all[0].related;
  assert.equal([relatedTo('Deployment'), relatedTo('StatefulSet')], [['ReplicaSet shop/web-5d8'], []]);
});

const missing = checking(missingPods);

test('a static Pod or an unchanged DaemonSet must keep its pod on a node that stays', () => {
  const etcd = pod('kube-system/etcd-b', 'b', 'Node/b');
  assert.is(missing([NODES, etcd], NODES).text, 'blocks: static Pod kube-system/etcd-b is missing on b');
  assert.equal(
    [missing([NODES, etcd], LEAVING).text, missing([NODES, etcd], []).text, missing([NODES, set(etcd, NOT_READY)], NODES).text],
    ['', '', ''],
  );
  const later = (...items: object[]) => missing([NODES, controller('DaemonSet', 2, 2), daemon('a'), daemon('b')], [NODES, ...items]).text;
  assert.is(later(controller('DaemonSet', 1, 1), daemon('a')), 'blocks: DaemonSet shop/web no longer has a pod on b');
  const edited = controller('DaemonSet', 1, 1, { 'spec.template.spec.nodeSelector': { disk: 'ssd' } });
  assert.equal([later(edited, daemon('a')), later(controller('DaemonSet', 2, 1), daemon('a')), later()], ['', '', '']);
});

test('the pods of an operator block if they are missing while its resource is unchanged', () => {
  const owner = (generation?: number, ...fields: object[]) =>
    item('example.com/v1', 'Cluster', 'shop/web', { 'metadata.generation': generation }, ...fields);
  const pods = (count: number, kind = 'Cluster') => Array.from({ length: count }, (_, index) => replica(`web-${index}`, 'a', kind));
  const later = (...items: object[]) => missing([NODES, owner(1), pods(2)], [NODES, ...items]);
  assert.is(later(owner(1), pods(1)).text, 'blocks: Cluster shop/web has 1 of its 2 pods');
  assert.equal(
    [later(owner(2)), later(owner(1, DELETED)), later(), later(owner(1), pods(2))].map(({ outcome }) => outcome),
    ['listed', 'listed', 'listed', ''],
  );
  assert.is(missing([owner(), pods(1)], [owner()]).outcome, 'listed');
  assert.is(missing([HEALTHY, pods(1, 'Job'), pod('shop/bare', 'a', '')], []).text, '');
});

test('something is ongoing for three of its intervals, but at least one minute and at most ten', () => {
  const ongoing = (interval: number, ago: number) =>
    isOngoing({ first: time(0), last: time(4 * interval), count: 4 }, time(4 * interval + ago));
  assert.equal(
    [ongoing(1, 2.9), ongoing(1, 3), ongoing(0, 0.9), ongoing(0, 1), ongoing(60, 9.9), ongoing(60, 10)],
    [true, false, true, false, true, false],
  );
  assert.ok(isOngoing({ first: 0, last: Number.NaN, count: 2 }, 0));
  assert.equal(
    [9, 10].map((ago) => isOngoing({ first: Number.NaN, last: 0, count: 2 }, ago * MINUTE)),
    [true, false],
  );
});

const restarts = checking(restartDifferences);
const restarted = (restartCount: number | undefined, minutes = -500, reason?: string) => ({
  'status.containerStatuses': [
    { name: 'sidecar', restartCount: restartCount && 0 },
    { name: 'main', restartCount, lastState: { terminated: { finishedAt: at(minutes), reason } } },
  ],
});

test('one restart of a container is listed, and more block while they go on', () => {
  const later = (...fields: object[]) => restarts([first(restarted(3))], [first(...fields)]);
  const container = 'Pod shop/web-0 on a restarted its container main';
  assert.is(later(restarted(4, 9, 'OOMKilled')).text, `listed: ${container} once, last 1m ago (OOMKilled)`);
  assert.is(later(restarted(5, 9.5)).text, `blocks: ${container} 2 times, last 30s ago`);
  assert.is(later({ 'status.containerStatuses': [{ name: 'main', restartCount: 4 }] }).text, `listed: ${container} once`);
  assert.equal(
    [later(restarted(3)).outcome, later(restarted(5, 2)).outcome, later(restarted(1, 9), created(5)).outcome],
    ['', 'recovered', 'listed'],
  );
  assert.is(later(restarted(5, 7), created(6)).outcome, 'recovered');
  assert.equal(
    [
      later(restarted(9, 9), { 'spec.restartPolicy': 'OnFailure' }).outcome,
      later(restarted(9, 9), { 'status.containerStatuses[1].state.waiting.reason': 'CrashLoopBackOff' }).outcome,
    ],
    ['', ''],
  );
});

test('the restart that a reboot causes does not count, and a static Pod keeps its count', () => {
  const afterBoot = (...fields: object[]) => restarts([host('a'), first(restarted(0))], [host('a', rebooted(5)), first(...fields)]).outcome;
  assert.equal(
    [
      afterBoot(restarted(1, 5)),
      afterBoot(restarted(2, 9)),
      afterBoot(restarted(1, 9), created(6)),
      afterBoot(restarted(1, 5), created(5)),
    ],
    ['', 'listed', 'listed', ''],
  );
  assert.equal([afterBoot(restarted(3, 6)), afterBoot(restarted(3, 5))], ['recovered', 'blocks']);
  const etcd = (...fields: object[]) => [set(pod('kube-system/etcd-a', 'a', 'Node/a'), restarted(3), ...fields)];
  assert.is(restarts(etcd(), etcd(created(5))).outcome, '');
});

test('a workload that was restarting before is excused, and without earlier counts the time of the restart decides', () => {
  const after = (...fields: object[]) => restarts([second(...fields), first(restarted(0))], [first(restarted(5, 9))]).outcome;
  assert.equal([after(restarted(2, -1)), after(restarted(1, -1)), after(restarted(2, -11))], ['there-before', 'blocks', 'blocks']);
  const uncounted = (...fields: object[]) => restarts([first(restarted(undefined))], [first(...fields)], { before: OLD_SNAPSHOT }).text;
  assert.match(uncounted(restarted(7, 9)), /^listed: .* at least once/);
  assert.equal([uncounted(restarted(7, -1)), uncounted(restarted(7, 0))], ['', '']);
  assert.match(uncounted(restarted(7, 9), created(5)), /^blocks: .* 7 times/);
  assert.is(restarts([first(restarted(undefined))], [first(restarted(7, 9))]).outcome, 'blocks');
});

test('a pod blocks if it is still terminating 15 seconds after its grace period', () => {
  const ends = (minutes: number, ...fields: object[]) => second({ 'metadata.deletionTimestamp': at(minutes) }, ...fields);
  const stuck = checking(stuckTerminating);
  assert.is(stuck([], [NODES, ends(9.7)]).text, 'blocks: Pod shop/web-1 on b is still terminating after its grace period');
  assert.is(
    stuck([], [ends(0, { 'spec.nodeName': undefined })]).text,
    'blocks: Pod shop/web-1 is still terminating after its grace period',
  );
  const excused = [stuck([], [ends(9.75)]), stuck([], [ends(-1)]), stuck([ends(1)], [ends(1)]), stuck([], [LEAVING, ends(1)])];
  assert.equal(
    excused.map(({ outcome }) => outcome),
    ['', 'there-before', 'there-before', 'node-leaving'],
  );
});

test('a pod that its kubelet has newly rejected is listed, unless a shutdown stopped it', () => {
  const ended = (reason?: string, phase = 'Failed') => first({ status: { phase, reason } });
  const failed = checking(failedPods);
  assert.is(failed([first()], [ended('Evicted')]).text, 'listed: Pod shop/web-0 on a has failed (Evicted)');
  assert.equal(
    [failed([], [ended('Terminated'), ended(), ended('NodeLost', 'Running')]).text, failed([ended()], [ended('Evicted')]).text],
    ['', ''],
  );
});

const service = (fields = {}, id = 'shop/web') =>
  item('v1', 'Service', id, { spec: { selector: { app: 'web' }, ports: [{ name: 'http', port: 80 }] } }, fields);
/** The endpoints of pods with these conditions. */
function slice(pods: object, fields = {}, id = 'shop/web') {
  const endpoints = Object.entries(pods).map(([name, conditions]) => ({ targetRef: { name }, conditions }));
  return item(
    'discovery.k8s.io/v1',
    'EndpointSlice',
    id,
    { 'metadata.labels': { 'kubernetes.io/service-name': id.split('/')[1] }, endpoints },
    fields,
  );
}
const [BOTH, ONLY_FIRST] = [slice({ 'web-0': {}, 'web-1': { ready: true } }), slice({ 'web-0': {} })];
const endpoints = checking(endpointDifferences);

test('EndpointSlices take precedence over Endpoints, and terminating endpoints do not count', () => {
  const subsets = [{ addresses: [{ ip: '10.0.0.1' }], notReadyAddresses: [{ ip: '10.0.0.2', targetRef: { name: 'x' } }] }];
  const of = (...items: object[]) =>
    Object.fromEntries(endpointsByService(stateOf([item('v1', 'Endpoints', 'shop/web', { subsets }), ...items])).get('Service shop/web'));
  assert.equal(of(), { '10.0.0.1': true, x: false });
  assert.equal(of(slice({ a: {}, b: { ready: false }, c: { terminating: true } }), slice({ d: { terminating: false } })), {
    a: true,
    b: false,
    d: true,
  });
});

test('a Service needs as many endpoints as it had, up to the pods that it selects and that are not excused', () => {
  const later = (...items: object[]) => endpoints([HEALTHY, service(), BOTH], [service(), ...items]);
  const { text, all } = later(NODES, first(), second(created(1)), replica('web-2', 'b', undefined, created(0.5)), ONLY_FIRST);
  assert.equal([text, all[0].aspect, all[0].node], ['blocks: Service shop/web has 1 of 2 endpoints ready', `web-2 ${time(0.5)}`, 'b']);
  assert.is(later(NODES, first(), second()).all[0].node, undefined);
  const excused = [controller('StatefulSet', 2, 1, ROLLING), second(YOUNG)];
  for (const items of [[NODES], [LEAVING, second()], [NODES, ...excused]]) assert.is(later(first(), ONLY_FIRST, ...items).text, '');
  assert.is(later(NODES).text, '');
});

test('a Service that selects nothing needs an endpoint while its former pods still run', () => {
  const unlabelled = { 'metadata.labels': {} };
  const later = (...items: object[]) => endpoints([HEALTHY, service(), BOTH], items).outcome;
  assert.equal(
    [later(service(), second(unlabelled)), later(service({ 'spec.selector.app': 'typo' }), second(), pod('shop/other', 'a', ''))],
    ['blocks', 'blocks'],
  );
  assert.equal([later(service(), LEAVING, second(unlabelled)), later(service(), pod('shop/other', 'a', ''))], ['', '']);
});

test('a Service without a selector needs its listed endpoints, and the Service kubernetes all those of its own servers', () => {
  const later = (id: string, pods: object, ...nodes: object[]) => {
    const manual = service({ 'spec.selector': undefined }, id);
    return endpoints([manual, slice({ a: {}, b: {} }, {}, id)], [manual, slice(pods, {}, id), nodes, first()]);
  };
  const servers = [host('master-1'), host('a')];
  assert.equal(
    [{ a: {} }, { a: {}, b: { ready: false } }, {}].map((pods) => later('shop/web', pods, ...servers).outcome),
    ['', 'blocks', 'blocks'],
  );
  assert.is(later('shop/web', {}).all[0].aspect, '');
  assert.equal(
    [later('default/kubernetes', { a: {} }, ...servers).outcome, later('default/kubernetes', { a: {} }, host('a')).outcome],
    ['blocks', ''],
  );
});

test('a Service with ready endpoints must keep those of each port', () => {
  const served = { ports: [{ name: 'http' }] };
  const ports = (earlier: object, later: object) => checking(portDifferences)([service(), earlier], [service(), later]).text;
  assert.is(ports(set(BOTH, served), BOTH), 'blocks: Service shop/web has no endpoint for its port 80');
  assert.equal([ports(BOTH, BOTH), ports(set(BOTH, served), set(BOTH, served)), ports(set(BOTH, served), slice({}))], ['', '', '']);
});

const stopped = checking(stoppedWorkloads);

test('a workload that was deleted or scaled to zero blocks if it leaves its Service without endpoints', () => {
  const later = (items: object[], next?: string) => stopped([HEALTHY, service(), BOTH], [service(), ...items], { next });
  const zero = controller('StatefulSet', 0, 0);
  assert.is(later([], 'a').text, 'blocks: StatefulSet shop/web was deleted, and Service shop/web has no endpoint left');
  assert.is(later([zero]).text, 'blocks: StatefulSet shop/web was scaled to zero, and Service shop/web has no endpoint left');
  assert.equal(
    [later([zero], 'a').outcome, later([controller('StatefulSet', 1, 0)]).outcome, later([replica('next', 'a', 'DaemonSet')]).outcome],
    ['listed', '', ''],
  );
  const autoscaler = (id: string, reason: string) =>
    item('autoscaling/v2', 'HorizontalPodAutoscaler', id, { 'status.conditions': [{}, { reason }] });
  const [idle, elsewhere, active] = [
    autoscaler('shop/a', 'ScalingDisabled'),
    autoscaler('other/a', 'ScalingDisabled'),
    autoscaler('shop/b', 'ValidMetricFound'),
  ];
  assert.equal([later([zero, idle, active]).outcome, later([zero, elsewhere, active]).outcome], ['scaled-down', 'blocks']);
});

test('a stopped workload is no fault if it served nothing, was not ready or has an owner, unless it is a system DaemonSet', () => {
  const outcome = (...earlier: object[]) => stopped([service(), ...earlier], [service()]).outcome;
  const [own, other] = [controller('StatefulSet', 1, 1), pod('shop/other', 'a', '', { app: 'web' })];
  const owned = set(own, { 'metadata.ownerReferences': [{ kind: 'App' }] });
  const none = [
    outcome(own, first()),
    outcome(own, first(NOT_READY), BOTH),
    outcome(owned, first(), BOTH),
    outcome(own, first({ 'metadata.labels': {} }), other, BOTH),
  ];
  assert.equal([...none, outcome(own, first(), other, BOTH)], ['', '', '', '', 'blocks']);
  const system = { 'metadata.namespace': 'kube-system' };
  const agent = (fields: object, kind = 'DaemonSet') => [host('a'), controller(kind, 1, 1, fields), replica('web-0', 'a', kind, fields)];
  assert.is(
    stopped(agent(system), []).text,
    'blocks: DaemonSet kube-system/web was deleted, and its pods were a part of the system on each node',
  );
  assert.equal(
    [
      stopped(agent({}), []),
      stopped(agent(system, 'StatefulSet'), []),
      stopped(agent(system), [controller('DaemonSet', 0, 0, system)]),
    ].map(({ text }) => text),
    ['', '', ''],
  );
  const dns = [service(system), set(BOTH, system)];
  assert.is(stopped([dns, agent(system, 'StatefulSet')], [dns, controller('StatefulSet', 0, 0, system)], { next: 'a' }).outcome, 'blocks');
});

test.run();
