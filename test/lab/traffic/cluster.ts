/** A control plane and real nodes. The cluster ends with the sandbox. */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { type ControlPlane, startControlPlane } from '../controllers/control-plane.js';
import { type AddImages, buildImages } from './image.js';
import { BRIDGE_ADDRESS, createBridge, NODES, SERVICE_RANGE } from './network.js';
import { boot } from './node.js';
import { untilNone } from './until.js';

export interface Cluster extends ControlPlane {
  /** Ends every process of the node at once, without a packet leaving the node. */
  readonly powerOff: (node: string) => Promise<void>;
  /** Resolves when the new kubelet has reported the node as Ready. */
  readonly powerOn: (node: string) => Promise<void>;
}

interface NodeObject {
  readonly metadata: { name: string };
  readonly status: { nodeInfo: { bootID: string }; conditions: { type: string; status: string }[] };
}

/** The other labs shorten the timers and disable service accounts. These flags restore upstream's defaults. */
const FLAGS = {
  serverFlags: {
    'bind-address': '0.0.0.0',
    'advertise-address': BRIDGE_ADDRESS,
    'service-cluster-ip-range': SERVICE_RANGE,
    'kubelet-preferred-address-types': 'InternalIP',
    'disable-admission-plugins': '',
    'default-not-ready-toleration-seconds': '300',
    'default-unreachable-toleration-seconds': '300',
  },
  managerFlags: {
    'node-monitor-grace-period': '50s',
    'node-monitor-period': '5s',
    'root-ca-file': 'certificates/apiserver.crt',
    'flex-volume-plugin-dir': 'volume-plugins',
  },
};

/** A kubelet that is younger than a probe's period delays that probe at random, which would distort the first round's start times. */
const WARM_UP_MS = 10_000;

/** `logs` is the folder for the logs of the nodes. */
export async function startCluster(logs: string, nodes: readonly string[] = NODES, addImages?: AddImages): Promise<Cluster> {
  createBridge();
  mkdirSync(logs, { recursive: true });
  const plane = await startControlPlane(FLAGS);
  const kubeconfig = readFileSync(plane.kubeconfig, 'utf8').replace('127.0.0.1', BRIDGE_ADDRESS);
  const images = buildImages(join(plane.folder, 'images'), addImages);
  const switches = new Map<string, () => Promise<void>>();
  const statusOf = async (node: string) =>
    (await plane.list<NodeObject>('/api/v1/nodes')).find(({ metadata }) => metadata.name === node)?.status;

  async function powerOn(node: string) {
    if (switches.has(node)) return;
    const lastBoot = (await statusOf(node))?.nodeInfo.bootID;
    switches.set(node, boot(node, { kubeconfig, images, logs }));
    await untilNone(`not Ready (see ${logs})`, 120, async () => {
      const now = await statusOf(node);
      const isReady = now?.conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
      return isReady && now?.nodeInfo.bootID !== lastBoot ? [] : [node];
    });
  }

  async function powerOff(node: string) {
    await switches.get(node)?.();
    switches.delete(node);
  }

  await Promise.all(nodes.map(powerOn));
  await pause(WARM_UP_MS);
  return { ...plane, powerOn, powerOff };
}
