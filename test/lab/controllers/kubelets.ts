import type { ControlPlane } from './control-plane.js';
import { isReady, type Pod } from './objects.js';

/** A node with an emulated kubelet, which sends heartbeats, and starts and terminates its pods. */
export interface FakeNode {
  readonly name: string;
  readonly labels?: Readonly<Record<string, string>>;
}

export interface Kubelets {
  /** Registers more nodes. */
  readonly add: (nodes: readonly FakeNode[]) => Promise<void>;
  /** A host without power: its kubelet says nothing, and its pods run no more. */
  readonly down: (name: string) => void;
  readonly up: (name: string) => void;
  /** The nodes on which containers crash instead of starting. */
  readonly broken: Set<string>;
  readonly isDown: (name: string) => boolean;
  readonly stop: () => void;
}

/** How often kubelets look at their pods, and how often they renew their leases, milliseconds. */
const POLL_MS = 1000;
const LEASE_RENEWAL_MS = 2000;
/** Milliseconds that a container takes to start and to terminate. The start differs from the model's default, so the model must read it from the pods. */
const POD_START_MS = 10_000;
const POD_STOP_MS = 1000;

const CAPACITY = { cpu: '16', memory: '64Gi', pods: '110' };
const MERGE = 'application/merge-patch+json';
const STRATEGIC = 'application/strategic-merge-patch+json';

const conditions = (types: readonly string[], status = 'True') =>
  types.map((type) => ({
    type,
    status,
    reason: 'Lab',
    lastHeartbeatTime: new Date().toISOString(),
    lastTransitionTime: new Date().toISOString(),
  }));

/** Emulates kubelets through the API. No container runs. */
export function startFakeKubelets(
  { call, list }: ControlPlane,
  { starts = POD_START_MS, ends = POD_STOP_MS, looks = POLL_MS } = {},
): Kubelets {
  const broken = new Set<string>();
  const away = new Set<string>();
  const names = new Set<string>();
  const since = new Map<string, number>();
  /** When a node came back the last time. */
  const back = new Map<string, number>();
  const ready = async (name: string) =>
    call('PATCH', `/api/v1/nodes/${name}/status`, { status: { conditions: conditions(['Ready']) } }, STRATEGIC);
  const lease = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
  const spec = (name: string) => ({
    holderIdentity: name,
    leaseDurationSeconds: 40,
    renewTime: new Date().toISOString().replace('Z', '000Z'),
  });
  async function register({ name, labels }: FakeNode): Promise<void> {
    await call('POST', '/api/v1/nodes', {
      metadata: { name, labels: { 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux', ...labels } },
    });
    const addresses = [{ type: 'InternalIP', address: `10.0.0.${names.size + 1}` }];
    const nodeInfo = {
      kubeletVersion: 'v1.34.3',
      containerRuntimeVersion: 'containerd://2.1.4',
      kernelVersion: '6.8.0',
      osImage: 'lab',
      operatingSystem: 'linux',
      architecture: 'amd64',
      bootID: 'first',
      machineID: '',
      systemUUID: '',
      kubeProxyVersion: '',
    };
    await call(
      'PATCH',
      `/api/v1/nodes/${name}/status`,
      { status: { capacity: CAPACITY, allocatable: CAPACITY, addresses, nodeInfo } },
      MERGE,
    );
    await ready(name);
    await call('POST', lease, { metadata: { name }, spec: spec(name) });
    names.add(name);
  }

  let address = 0;
  /** When a pod was first seen like this. */
  const seen = (key: string): number => {
    const known = since.get(key) ?? Date.now();
    since.set(key, known);
    return Date.now() - known;
  };
  async function run(pod: Pod): Promise<void> {
    const { name, namespace, uid, deletionTimestamp } = pod.metadata;
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    if (deletionTimestamp) {
      if (seen(`ends ${uid}`) < ends) return;
      // The controller of a Job holds its pods back until it has counted them.
      await call('PATCH', `${path}/status`, { status: { phase: 'Failed' } }, MERGE);
      await call('DELETE', path, { gracePeriodSeconds: 0, preconditions: { uid } });
      return;
    }
    // What ran on a node that went down starts again.
    const again = back.get(pod.spec.nodeName ?? '') ?? 0;
    if (seen(`starts ${uid} ${again}`) < starts) {
      if (isReady(pod))
        await call('PATCH', `${path}/status`, { status: { conditions: conditions(['Ready', 'ContainersReady'], 'False') } }, STRATEGIC);
      return;
    }
    if (broken.has(pod.spec.nodeName!)) {
      const state = { waiting: { reason: 'CrashLoopBackOff' } };
      const containerStatuses = pod.spec.containers.map((container) => ({
        ...container,
        imageID: '',
        ready: false,
        restartCount: 3,
        state,
      }));
      const status = { phase: 'Running', conditions: conditions(['Ready', 'ContainersReady'], 'False'), containerStatuses };
      if (pod.status.containerStatuses?.[0]?.ready !== false) await call('PATCH', `${path}/status`, { status }, MERGE);
      return;
    }
    if (isReady(pod)) return;
    await call(
      'PATCH',
      `${path}/status`,
      {
        status: {
          phase: 'Running',
          podIP: pod.status.podIP ?? `10.244.${address >> 8}.${address++ & 255}`,
          conditions: conditions(['Initialized', 'Ready', 'ContainersReady', 'PodScheduled']),
          containerStatuses: pod.spec.containers.map(({ name: container, image }) => ({
            name: container,
            image,
            imageID: image,
            ready: true,
            started: true,
            restartCount: 0,
            state: { running: { startedAt: new Date().toISOString() } },
          })),
        },
      },
      MERGE,
    );
  }
  let ended = false;
  const again = async (every: number, what: () => Promise<unknown>) => {
    while (!ended) {
      await what().catch(() => undefined);
      await new Promise((next) => setTimeout(next, every));
    }
  };
  const isUp = (name: string) => names.has(name) && !away.has(name);
  void again(looks, async () => {
    const pods = await list<Pod>('/api/v1/pods');
    await Promise.all(
      pods.filter(({ spec: { nodeName } }) => nodeName !== undefined && isUp(nodeName)).map((pod) => run(pod).catch(() => undefined)),
    );
  });
  void again(LEASE_RENEWAL_MS, () =>
    Promise.all([...names].filter(isUp).map((name) => call('PATCH', `${lease}/${name}`, { spec: spec(name) }, MERGE))),
  );
  return {
    async add(nodes) {
      for (const node of nodes) await register(node);
    },
    down: (name) => void away.add(name),
    broken,
    isDown: (name) => away.has(name),
    up(name) {
      away.delete(name);
      back.set(name, Date.now());
      ready(name).catch(() => undefined);
    },
    stop() {
      ended = true;
    },
  };
}
