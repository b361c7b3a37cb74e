/** Brings the cases of `odd-pods.ts` into their state on one control plane, and emulates their kubelets. */
import { setTimeout as pause } from 'node:timers/promises';
import type { ControlPlane } from '../controllers/control-plane.js';
import { actAsKubelet, type ApiObject, create, patch, pathOf, urlOf } from '../differential/cluster.js';
import { type App, nodeOf, type OddCase, objectsOf, REMOVED_FINALIZER, SCALED } from './odd-pods.js';

type Pod = ApiObject & { metadata: { finalizers?: string[]; deletionGracePeriodSeconds?: number } };

const POLL = 1500;
/** How long `deleted` pods are past their grace period when the snapshot is taken. */
const PAST_GRACE = 65_000;
const UNREADY = [{ type: 'Ready', status: 'False' }];

const listPods = async (plane: ControlPlane) =>
  (await plane.list<Pod>('/api/v1/pods?resourceVersion=0')).map((pod): Pod => ({ ...pod, kind: 'Pod' }));

/**
 * Pods in `kept` stay as they are until they are deleted. Pods in `slow` terminate once their node is in `draining`.
 * Pods in `hanging`, and those on `dead` nodes, never terminate.
 */
export function startKubelets(plane: ControlPlane) {
  const [kept, slow, hanging, dead, draining] = Array.from({ length: 5 }, () => new Set<string>());
  let isStopped = false;
  async function sync(pod: Pod) {
    const { uid, deletionTimestamp, deletionGracePeriodSeconds, finalizers = [] } = pod.metadata;
    if (deletionTimestamp && finalizers.includes(REMOVED_FINALIZER))
      await patch(plane, urlOf(pod), { metadata: { finalizers: finalizers.filter((one) => one !== REMOVED_FINALIZER) } });
    if (dead.has(pod.spec.nodeName!) || hanging.has(uid) || (slow.has(uid) && !draining.has(pod.spec.nodeName!))) return;
    if (!deletionTimestamp) return kept.has(uid) ? undefined : actAsKubelet(plane, pod);
    // A kubelet reports a terminal phase before it deletes a pod.
    if (pod.status.phase !== 'Succeeded' && pod.status.phase !== 'Failed')
      await patch(plane, `${urlOf(pod)}/status`, { metadata: { uid }, status: { phase: 'Failed', conditions: UNREADY } });
    if (deletionGracePeriodSeconds !== 0) await plane.call('DELETE', urlOf(pod), { gracePeriodSeconds: 0, preconditions: { uid } });
  }
  async function run() {
    for (; !isStopped; await pause(POLL)) await listPods(plane).then((pods) => Promise.all(pods.map(sync)));
  }
  const running = run();
  async function stop() {
    isStopped = true;
    await running;
  }
  return { kept, slow, hanging, dead, draining, stop };
}

type Kubelets = ReturnType<typeof startKubelets>;

const podsOf = (pods: readonly Pod[], id: string, app: string) =>
  pods.filter(({ metadata }) => metadata.namespace === id && metadata.labels.app === app);

async function untilRunning(plane: ControlPlane, cases: readonly OddCase[], count: (app: App) => number) {
  for (let polls = 0; polls < 400; polls++, await pause(POLL)) {
    const pods = (await listPods(plane)).filter(({ status }) => status.phase === 'Running');
    if (cases.every(({ id, apps }) => apps.every((app) => podsOf(pods, id, app.name).length >= count(app)))) return pods;
  }
  throw new Error('the pods do not start');
}

const reportStatus = (plane: ControlPlane, node: string, status: string) =>
  patch(plane, `/api/v1/nodes/${node}/status`, {
    status: { conditions: [{ type: 'Ready', status, lastHeartbeatTime: new Date().toISOString() }] },
  });

async function createCase(plane: ControlPlane, one: OddCase) {
  await create(plane, { kind: 'Namespace', metadata: { name: one.id, labels: { lab: one.id } } });
  await create(plane, nodeOf(one.id, one.node));
  const { uid } = JSON.parse((await plane.ask('GET', `/api/v1/nodes/${one.node}`, undefined, 'application/json')).text).metadata;
  for (const app of [{ name: 'agent', owner: 'DaemonSet' }, ...one.apps])
    for (const object of objectsOf(one, app, uid)) await create(plane, object, one.id);
}

/** Cordons the node, so that every later pod goes to the spare one. */
async function addSpare(plane: ControlPlane, { id, node, spare, apps }: OddCase) {
  await patch(plane, `/api/v1/nodes/${node}`, { spec: { unschedulable: true } });
  await create(plane, nodeOf(id, spare));
  for (const { owner, name, here, elsewhere } of apps)
    if (SCALED.includes(owner)) await patch(plane, `${pathOf(owner, id)}/${name}`, { spec: { replicas: here + elsewhere } });
}

async function disturbPod(plane: ControlPlane, kubelets: Kubelets, { owner, name, state, finalizer, hangs }: App, pod: Pod) {
  const { uid, namespace, finalizers = [] } = pod.metadata;
  kubelets.kept.add(uid);
  if (finalizer) await patch(plane, urlOf(pod), { metadata: { finalizers: [...finalizers, finalizer] } });
  if (['unready', 'Pending', 'Succeeded', 'Failed'].includes(state))
    await patch(plane, `${urlOf(pod)}/status`, { status: { phase: state === 'unready' ? 'Running' : state, conditions: UNREADY } });
  if (state === 'Pending without conditions')
    await patch(plane, `${urlOf(pod)}/status`, { status: { phase: 'Pending', conditions: null } });
  if (state === 'deleted' && hangs) kubelets.hanging.add(uid);
  else if (state === 'terminating' || owner === 'deleted DaemonSet') kubelets.slow.add(uid);
  if (state === 'deleted') await plane.call('DELETE', urlOf(pod), { gracePeriodSeconds: 1 });
  else if (kubelets.slow.has(uid)) await plane.call('DELETE', urlOf(pod), { gracePeriodSeconds: 3600 });
  if (owner === 'deleted DaemonSet') await plane.call('DELETE', `${pathOf('DaemonSet', namespace)}/${name}`);
}

async function disturbNode(plane: ControlPlane, kubelets: Kubelets, { node, kubelet }: OddCase, pods: readonly Pod[]) {
  if (kubelet !== 'NotReady') kubelets.dead.add(node);
  await reportStatus(plane, node, kubelet.startsWith('NotReady') ? 'False' : 'Unknown');
  if (kubelet === 'out of service')
    await plane.kubectl(['taint', 'node', node, 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute']);
  for (const pod of pods) {
    await patch(plane, `${urlOf(pod)}/status`, { status: { conditions: UNREADY } });
    // Taint-based eviction has deleted the pods.
    if (kubelet === 'unreachable for long' && pod.metadata.labels.app !== 'agent') await plane.call('DELETE', urlOf(pod));
  }
}

export async function setUp(plane: ControlPlane, kubelets: Kubelets, cases: readonly OddCase[]) {
  await Promise.all(cases.map((one) => createCase(plane, one)));
  await untilRunning(plane, cases, ({ here }) => here);
  await Promise.all(cases.map((one) => addSpare(plane, one)));
  const pods = await untilRunning(plane, cases, ({ here, elsewhere }) => here + elsewhere);
  await Promise.all(
    cases.map(async (one) => {
      const here = pods.filter(({ spec }) => spec.nodeName === one.node);
      if (one.kubelet !== 'Ready') await disturbNode(plane, kubelets, one, here);
      for (const app of one.apps) await disturbPod(plane, kubelets, app, podsOf(here, one.id, app.name)[0]);
    }),
  );
  await pause(PAST_GRACE);
  await Promise.all(
    cases.flatMap(({ node, spare }) => [
      patch(plane, `/api/v1/nodes/${node}`, { spec: { unschedulable: false } }),
      reportStatus(plane, spare, 'True'),
    ]),
  );
  await pause(2 * POLL);
}
