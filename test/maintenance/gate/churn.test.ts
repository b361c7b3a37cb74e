/** Changes that are in progress in one of the two states. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { at, find, type Item, pod, unready } from './cluster.js';
import { type Change, compare, named, remove, young, inNodeGroup } from './compare.js';

const test = suite('gate: changes in progress');

const proxy = (items: Item[]) => find(items, 'DaemonSet', 'kube-proxy');
const proxies = (items: Item[]) => items.filter(({ kind, metadata }) => kind === 'Pod' && metadata.name.startsWith('kube-proxy'));
const atRevision =
  (revision: string, generation: number): Change =>
  (items) => {
    proxy(items).metadata.generation = generation;
    for (const { metadata } of proxies(items)) metadata.labels = { ...metadata.labels, 'controller-revision-hash': revision };
  };

test('the first pod of a DaemonSet may terminate for a rollout, but for no other reason', () => {
  const blocking = (generation: number) =>
    compare(
      (items) => {
        proxy(items).metadata.generation = generation;
        proxy(items).status.numberReady = 5;
        find(items, 'Pod', 'kube-proxy-5').metadata.deletionTimestamp = at(10.4);
      },
      atRevision('a', 1),
    ).blocking;
  assert.equal([blocking(2), blocking(1)], [[], ['DaemonSet kube-system/kube-proxy has 5 of 6 pods ready']]);
});

test('the last pod of a DaemonSet may start with a new revision, but a replacement with the old one is awaited', () => {
  const blocking = (revision: string) =>
    compare(
      (items) => {
        remove(items, named('kube-proxy-5'));
        items.push(young(unready(pod('kube-system/kube-proxy-6', 'worker-3', 'DaemonSet/kube-proxy'), 'ContainerCreating')));
        atRevision(revision, 1)(items);
        proxy(items).status.numberReady = 5;
      },
      atRevision('a', 1),
    ).blocking.length;
  assert.equal([blocking('b'), blocking('a')], [0, 1]);
});

test('the DaemonSet pod of a deleted node is not counted', () => {
  const { blocking } = compare((items) => {
    remove(items, named('worker-3'));
    unready(find(items, 'Pod', 'kube-proxy-5'));
    proxy(items).status = { desiredNumberScheduled: 5, numberReady: 5 };
  }, inNodeGroup);
  assert.equal(blocking, []);
});

test('a pod that was only starting in the earlier snapshot excuses no later fault', () => {
  const outcome = (created: number, change: Change, restartCount = 0) =>
    compare(change, (items) => {
      const starting = unready(find(items, 'Pod', 'web-1'));
      starting.metadata.creationTimestamp = at(created);
      starting.status.containerStatuses = [{ name: 'main', restartCount }];
      find(items, 'Deployment', 'web').status.readyReplicas = 1;
    }).differences.find(({ check }) => check === 'workload').outcome;
  const otherFails: Change = (items) => {
    find(items, 'Pod', 'web-1').status.conditions = [{ type: 'Ready', status: 'True' }];
    unready(find(items, 'Pod', 'web-0'), 'CrashLoopBackOff');
  };
  const failsLater: Change = (items) =>
    (find(items, 'Pod', 'web-1').status.conditions = [{ type: 'Ready', status: 'False', lastTransitionTime: at(5) }]);
  assert.equal([outcome(-0.5, otherFails), outcome(-0.5, failsLater)], ['blocks', 'blocks']);
  assert.equal(
    [outcome(-60, otherFails), outcome(-0.5, otherFails, 3), outcome(-0.5, () => {})],
    ['there-before', 'there-before', 'there-before'],
  );
});

test('scaling up does not excuse a new pod that was Ready and no longer is', () => {
  const blocking = (minutes: number) =>
    compare((items) => {
      const added = young(pod('shop/web-2', 'worker-3', 'ReplicaSet/web-5d8', { app: 'web', 'pod-template-hash': '5d8' }));
      added.status.containerStatuses[0].state.running.startedAt = at(9.6);
      added.status.conditions = [{ type: 'Ready', status: 'False', lastTransitionTime: at(minutes) }];
      find(items, 'Deployment', 'web').spec.replicas = 3;
      items.push(added);
    }).blocking;
  assert.equal([blocking(9.5), blocking(9.9)], [[], ['Deployment shop/web has 2 of 3 pods ready: web-2 on worker-3 is not Ready']]);
});

test.run();
