/** A client of the lab's API server that keeps a watched copy of the objects. An object's ID is `namespace/name`, or its name. */
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

export type Labels = Record<string, string>;

export interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  lastTransitionTime?: string;
}

/** The fields that the lab reads, of all kinds together. */
export interface ApiObject {
  kind: Kind;
  metadata: {
    name: string;
    namespace?: string;
    uid: string;
    resourceVersion: string;
    generation?: number;
    labels?: Labels;
    annotations?: Labels;
    finalizers?: string[];
    deletionTimestamp?: string;
    ownerReferences?: { kind: string; uid: string }[];
  };
  spec: {
    nodeName?: string;
    hostNetwork?: boolean;
    restartPolicy?: string;
    containers: { name: string; image: string }[];
    volumes?: { name: string; configMap?: { name: string }; persistentVolumeClaim?: { claimName: string } }[];
    replicas?: number;
    unschedulable?: boolean;
    taints?: { key: string; value?: string; effect: string }[];
    type?: string;
    volumeName?: string;
    storageClassName?: string;
    source?: { persistentVolumeName: string };
    drivers?: { name: string }[] | null;
    username?: string;
    renewTime?: string;
    leaseTransitions?: number;
    jobTemplate?: { spec: { template: { spec: object } } };
  };
  status?: {
    phase?: string;
    conditions?: Condition[];
    observedGeneration?: number;
    replicas?: number;
    readyReplicas?: number;
    updatedReplicas?: number;
    desiredNumberScheduled?: number;
    updatedNumberScheduled?: number;
    numberReady?: number;
    containerStatuses?: { restartCount: number }[];
    allocatable?: Labels;
    addresses?: { type: string }[];
    nodeInfo?: Labels;
    volumesAttached?: { name: string }[];
    certificate?: string;
    attached?: boolean;
    attachError?: object;
    detachError?: object;
    loadBalancer?: { ingress?: object[] };
  };
  endpoints?: object[] | null;
  involvedObject?: { name: string };
  reason?: string;
}

const API_VERSIONS = {
  Node: 'v1',
  Namespace: 'v1',
  Pod: 'v1',
  Service: 'v1',
  ServiceAccount: 'v1',
  ConfigMap: 'v1',
  Event: 'v1',
  ResourceQuota: 'v1',
  PersistentVolume: 'v1',
  PersistentVolumeClaim: 'v1',
  Deployment: 'apps/v1',
  DaemonSet: 'apps/v1',
  StatefulSet: 'apps/v1',
  Job: 'batch/v1',
  CronJob: 'batch/v1',
  HorizontalPodAutoscaler: 'autoscaling/v2',
  PodDisruptionBudget: 'policy/v1',
  Lease: 'coordination.k8s.io/v1',
  EndpointSlice: 'discovery.k8s.io/v1',
  Ingress: 'networking.k8s.io/v1',
  IngressClass: 'networking.k8s.io/v1',
  PriorityClass: 'scheduling.k8s.io/v1',
  StorageClass: 'storage.k8s.io/v1',
  CSIDriver: 'storage.k8s.io/v1',
  CSINode: 'storage.k8s.io/v1',
  VolumeAttachment: 'storage.k8s.io/v1',
  ValidatingWebhookConfiguration: 'admissionregistration.k8s.io/v1',
  APIService: 'apiregistration.k8s.io/v1',
  CustomResourceDefinition: 'apiextensions.k8s.io/v1',
  CertificateSigningRequest: 'certificates.k8s.io/v1',
  ClusterRole: 'rbac.authorization.k8s.io/v1',
  ClusterRoleBinding: 'rbac.authorization.k8s.io/v1',
  Database: 'lab.example.com/v1',
  BackupLocation: 'lab.example.com/v1',
  HostReport: 'lab.example.com/v1',
};
export type Kind = keyof typeof API_VERSIONS;

export const idOf = ({ metadata: { namespace, name } }: ApiObject) => (namespace ? `${namespace}/${name}` : name);
export const nameOf = (id: string) => id.slice(id.indexOf('/') + 1);
export const namespaceOf = (id: string) => (id.includes('/') ? id.slice(0, id.indexOf('/')) : undefined);
export const conditionOf = (object: ApiObject | undefined, type: string) => object?.status?.conditions?.find((one) => one.type === type);
export const isTrue = (object: ApiObject | undefined, type: string) => conditionOf(object, type)?.status === 'True';
export const referenceTo = ({ kind, metadata: { name, uid } }: ApiObject) => ({ apiVersion: API_VERSIONS[kind], kind, name, uid });
export const timestamp = (ms = Date.now()) => new Date(ms).toISOString().replace(/\.\d+/, '');
export const microTimestamp = (ms = Date.now()) => new Date(ms).toISOString().replace('Z', '000Z');

/** Dates conditions as controllers do: the time of transition moves only with the status. */
export const dated = (conditions: Condition[], object: ApiObject, now = Date.now()) =>
  conditions.map((condition) => {
    const old = conditionOf(object, condition.type);
    return { ...condition, lastTransitionTime: (old?.status === condition.status && old.lastTransitionTime) || timestamp(now) };
  });

function collectionOf(kind: Kind, namespace?: string) {
  const version = API_VERSIONS[kind];
  const plural = `${kind.toLowerCase()}${kind.endsWith('s') ? 'es' : 's'}`;
  return `/${version === 'v1' ? 'api' : 'apis'}/${version}${namespace ? `/namespaces/${namespace}` : ''}/${plural}`;
}
const pathOf = (kind: Kind, id: string) => `${collectionOf(kind, namespaceOf(id))}/${nameOf(id)}`;

export class ApiError extends Error {
  status = 0;
}
/** For `catch`: ignores these HTTP statuses. */
export const except =
  (...statuses: number[]) =>
  (error: unknown) => {
    if (!(error instanceof ApiError && statuses.includes(error.status))) throw error;
  };

export function connect(kubeconfig: string, onError: (error: unknown) => void) {
  const { clusters, users } = JSON.parse(readFileSync(kubeconfig, 'utf8'));
  const agent = new Agent({ keepAlive: true, maxSockets: 48, rejectUnauthorized: false });
  const copies = new Map<Kind, Map<string, ApiObject>>();
  let closed = false;

  const open = (method: string, path: string, body = '', more: Labels = {}) =>
    new Promise<IncomingMessage>((resolve, reject) => {
      if (closed) throw new Error('the run has ended');
      const content = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) };
      const headers = { authorization: `Bearer ${users[0].user.token}`, ...content, ...more };
      request(`${clusters[0].cluster.server}${path}`, { agent, method, headers }, resolve).on('error', reject).end(body);
    });
  async function send(method: string, path: string, body: object, headers?: Labels): Promise<ApiObject> {
    const response = await open(method, path, JSON.stringify(body), headers);
    const answer = await text(response);
    const status = response.statusCode!;
    if (status >= 300) throw Object.assign(new ApiError(`${method} ${path}: ${status} ${answer.slice(0, 400)}`), { status });
    return JSON.parse(answer);
  }
  const isNewer = (object: ApiObject, than: ApiObject) => Number(object.metadata.resourceVersion) > Number(than.metadata.resourceVersion);
  async function patch(kind: Kind, id: string, body: object, subresource = '', type = 'merge') {
    const object = await send('PATCH', pathOf(kind, id) + subresource, body, { 'content-type': `application/${type}-patch+json` });
    const known = copies.get(kind)?.get(id);
    if (known && isNewer(object, known)) copies.get(kind)!.set(id, object);
  }
  async function follow(kind: Kind, copy: Map<string, ApiObject>) {
    while (!closed) {
      const response = await open('GET', `${collectionOf(kind)}?watch=1&resourceVersion=0`);
      // The server refuses a watch until its cache of that resource is filled.
      if (response.statusCode === 429 || response.statusCode === 404) {
        response.resume();
        await new Promise((resolve) => setTimeout(resolve, 200));
        continue;
      }
      for await (const line of createInterface({ input: response.on('error', onError) })) {
        const { type, object } = JSON.parse(line);
        if (!object?.metadata?.name) throw new Error(`the watch of ${kind} failed: ${line}`);
        const known = copy.get(idOf(object));
        if (type === 'DELETED') copy.delete(idOf(object));
        else if (!known || isNewer(object, known)) copy.set(idOf(object), object);
      }
      throw new Error(`the watch of ${kind} ended`);
    }
  }
  function copyOf(kind: Kind) {
    if (!copies.has(kind)) follow(kind, copies.set(kind, new Map()).get(kind)!).catch(onError);
    return copies.get(kind)!;
  }

  return {
    /** The first read of a kind starts its watch, and finds nothing. */
    all: (kind: Kind) => [...copyOf(kind).values()],
    get: (kind: Kind, id: string) => copyOf(kind).get(id),
    /** With `user`, the request is made under that name. */
    create(kind: Kind, id: string, { metadata, ...rest }: { metadata?: object; [field: string]: unknown } = {}, user?: string) {
      const object = { apiVersion: API_VERSIONS[kind], kind, metadata: { name: nameOf(id), ...metadata }, ...rest };
      return send(
        'POST',
        collectionOf(kind, namespaceOf(id)),
        object,
        user === undefined ? {} : { 'impersonate-user': user, 'impersonate-group': 'system:masters' },
      );
    },
    patch: (kind: Kind, id: string, body: object, subresource?: string) => patch(kind, id, body, subresource),
    /** Merges the conditions of nodes and pods by type, and replaces those of other kinds. */
    setStatus: (kind: Kind, id: string, status: object, uid?: string) =>
      patch(kind, id, { metadata: { uid }, status }, '/status', kind === 'Node' || kind === 'Pod' ? 'strategic-merge' : 'merge'),
    remove: (kind: Kind, id: string, options: object = { propagationPolicy: 'Background' }) => send('DELETE', pathOf(kind, id), options),
    evict: (id: string) =>
      send('POST', `${pathOf('Pod', id)}/eviction`, { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: nameOf(id) } }),
    close() {
      closed = true;
      agent.destroy();
    },
  };
}
