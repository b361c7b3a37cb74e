/** What a kubelet reports about its node: registration, status, Lease and CSINode. Messages follow those of the real kubelet. */
import { randomUUID } from 'node:crypto';
import { type Condition, conditionOf, dated, except, isTrue, type Labels, microTimestamp, referenceTo, timestamp } from './api.js';
import type { Lab } from './lab.js';

export const CSI_DRIVER = 'disk.csi.example.com';
export const NO_CNI =
  'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized';

const HEALTHY: Condition[] = [
  { type: 'MemoryPressure', status: 'False', reason: 'KubeletHasSufficientMemory', message: 'kubelet has sufficient memory available' },
  { type: 'DiskPressure', status: 'False', reason: 'KubeletHasNoDiskPressure', message: 'kubelet has no disk pressure' },
  { type: 'PIDPressure', status: 'False', reason: 'KubeletHasSufficientPID', message: 'kubelet has sufficient PID available' },
  // From the network plugin, node-problem-detector and a provider's monitoring agent.
  { type: 'NetworkUnavailable', status: 'False', reason: 'CalicoIsUp', message: 'Calico is running on this node' },
  { type: 'KernelDeadlock', status: 'False', reason: 'KernelHasNoDeadlock', message: 'kernel has no deadlock' },
  { type: 'ReadonlyFilesystem', status: 'False', reason: 'FilesystemIsNotReadOnly', message: 'Filesystem is not read-only' },
  { type: 'StorageReady', status: 'True', reason: 'DiskIsReady', message: 'Monitoring for the Disk system is active' },
];

/** A machine. Faults change its fields, and the kubelet reports the result. */
function newHost(name: string, labels: Labels, index: number) {
  return {
    name,
    labels: { 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux', 'kubernetes.io/arch': 'amd64', ...labels } as Labels,
    address: `192.0.2.${10 + index}` as string | undefined,
    index,
    up: true,
    registers: true,
    bootID: randomUUID() as string,
    machineID: randomUUID() as string,
    runtimeUpAt: 0,
    hasCniConfig: false,
    registersCsiDriver: true,
    kernelVersion: '6.8.0-51-generic',
    kubeletVersion: 'v1.34.2',
    runtimeHandlers: [{ name: 'runc', features: { userNamespaces: true } }, { name: 'runsc' }],
    memoryKi: 32_863_284,
    maxPods: 110,
    devices: {} as Labels,
    clockOffsetMs: 0,
    notReady: undefined as string | undefined,
    conditions: [] as Condition[],
    reported: '',
    renewedAt: 0,
  };
}
export type Host = ReturnType<typeof newHost>;

interface PodFacts {
  readonly runs: (app: string, node: string) => boolean;
  readonly volumesInUse: (node: string) => string[];
}

export function startNodes(lab: Lab, hosts: Map<string, Host>, pods: PodFacts) {
  const { api } = lab;
  let added = 0;

  function statusOf(host: Host) {
    host.hasCniConfig ||= pods.runs('calico-node', host.name);
    const starting = lab.isDue(host.runtimeUpAt) ? undefined : 'container runtime status check may not have completed yet';
    const problem = host.notReady ?? starting ?? (host.hasCniConfig ? undefined : NO_CNI);
    const ready = problem
      ? { type: 'Ready', status: 'False', reason: 'KubeletNotReady', message: problem }
      : { type: 'Ready', status: 'True', reason: 'KubeletReady', message: 'kubelet is posting ready status' };
    const capacity = { cpu: '8', memory: `${host.memoryKi}Ki`, pods: `${host.maxPods}`, 'ephemeral-storage': '100Gi', ...host.devices };
    const { bootID, machineID, kernelVersion, kubeletVersion } = host;
    const system = { osImage: 'Ubuntu 24.04.1 LTS', operatingSystem: 'linux', architecture: 'amd64', systemUUID: machineID };
    return {
      capacity,
      allocatable: { ...capacity, cpu: '7910m', memory: `${host.memoryKi - 1_048_576}Ki` },
      addresses: [...(host.address ? [{ type: 'InternalIP', address: host.address }] : []), { type: 'Hostname', address: host.name }],
      nodeInfo: { bootID, machineID, kernelVersion, kubeletVersion, containerRuntimeVersion: 'containerd://2.1.4', ...system },
      runtimeHandlers: host.runtimeHandlers,
      volumesInUse: pods.volumesInUse(host.name),
      conditions: [...new Map([...HEALTHY, ...host.conditions, ready].map((condition) => [condition.type, condition])).values()],
    };
  }

  async function register(host: Host) {
    const annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' };
    const spec = { providerID: `lab://${host.machineID}`, podCIDR: `10.244.${host.index}.0/24` };
    const { conditions: _, ...status } = statusOf(host);
    const node = await api.create('Node', host.name, { metadata: { labels: host.labels, annotations }, spec, status });
    const metadata = { ownerReferences: [referenceTo(node)] };
    host.registers = false;
    host.reported = '';
    await api.create('CSINode', host.name, { metadata, spec: { drivers: [] } });
    const lease = { holderIdentity: host.name, leaseDurationSeconds: Math.round(lab.ms(40) / 1000), renewTime: microTimestamp() };
    await api.create('Lease', `kube-node-lease/${host.name}`, { metadata, spec: lease });
  }

  async function report(host: Host) {
    if (host.registers) return register(host);
    const node = api.get('Node', host.name);
    if (!node) return;
    const now = Date.now() + host.clockOffsetMs;
    const status = statusOf(host);
    if (JSON.stringify(status) !== host.reported || conditionOf(node, 'Ready')?.status === 'Unknown') {
      const conditions = dated(status.conditions, node, now).map((condition) => ({ ...condition, lastHeartbeatTime: timestamp(now) }));
      await api.setStatus('Node', host.name, { ...status, conditions, addresses: [...status.addresses, { $patch: 'replace' }] });
      host.reported = JSON.stringify(status);
      if (node.status?.nodeInfo?.bootID !== host.bootID) {
        await lab.event(node, 'kubelet', 'InvalidDiskCapacity', 'invalid capacity 0 on image filesystem', 0);
        await lab.event(node, 'kubelet', 'Rebooted', `Node ${host.name} has been rebooted, boot id: ${host.bootID}`);
      }
    }
    if (Date.now() - host.renewedAt >= lab.ms(10)) {
      await api.patch('Lease', `kube-node-lease/${host.name}`, { spec: { renewTime: microTimestamp(now) } });
      if (host.renewedAt > 0 && Date.now() - host.renewedAt > lab.ms(40)) lab.fail(`the machine delayed a heartbeat of ${host.name}`);
      host.renewedAt = Date.now();
    }
    const hasDriver = host.registersCsiDriver && pods.runs('csi-node', host.name);
    if (hasDriver !== Boolean(api.get('CSINode', host.name)?.spec.drivers?.length)) {
      const drivers = hasDriver ? [{ name: CSI_DRIVER, nodeID: host.name, allocatable: { count: 25 } }] : [];
      await api.patch('CSINode', host.name, { spec: { drivers } });
    }
  }
  lab.reconcile(
    () => [...hosts.values()].filter(({ up }) => up),
    ({ name }) => name,
    report,
  );

  return {
    hosts,
    add(name: string, labels: Labels) {
      const host = newHost(name, labels, ++added);
      hosts.set(name, host);
      return host;
    },
    boot(host: Host) {
      Object.assign(host, { up: true, bootID: randomUUID(), runtimeUpAt: lab.after(4), renewedAt: 0 });
    },
    isReady: (name: string) => isTrue(api.get('Node', name), 'Ready'),
    /** Retries, because the node lifecycle controller writes the same list. */
    async taint(name: string, taint: { key: string; value?: string; effect: string }) {
      for (let done = false; !done; await lab.sleep(0.3)) {
        const { metadata, spec } = api.get('Node', name)!;
        const body = { metadata: { resourceVersion: metadata.resourceVersion }, spec: { taints: [...(spec.taints ?? []), taint] } };
        await api.patch('Node', name, body).then(() => (done = true), except(409));
      }
    },
  };
}
