/** A control plane and real nodes. The cluster ends with the sandbox. */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { type ControlPlane, startControlPlane } from '../controllers/control-plane.js';
import { type AddImages, buildImages } from './image.js';
import { BRIDGE_ADDRESS, createBridge, NODES, SERVICE_RANGE } from './network.js';
import { boot } from './node.js';
import { untilNone } from './until.js';

export type Cluster = ControlPlane;

interface NodeObject {
  readonly metadata: { name: string };
  readonly status: { conditions: { type: string; status: string }[] };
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
  for (const node of nodes) boot(node, { files: { kubeconfig }, images, logs });
  await untilNone(`not Ready (see ${logs})`, 120, async () => {
    const isReady = ({ status }: NodeObject) => status.conditions.some((one) => one.type === 'Ready' && one.status === 'True');
    const ready = (await plane.list<NodeObject>('/api/v1/nodes')).filter(isReady).map(({ metadata }) => metadata.name);
    return nodes.filter((node) => !ready.includes(node));
  });
  await pause(WARM_UP_MS);
  return plane;
}
