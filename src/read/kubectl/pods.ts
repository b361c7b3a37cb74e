import { isSystemNamespace } from '../../platforms/detect.js';
import type { ListedPod } from '../fragment.js';
import { notePodOfOwner } from './cluster-objects.js';
import { isAddress } from '../join/addresses.js';
import { type Cursor, child, children, pointerOf, strings, text } from './cursor.js';
import type { Draft } from './draft.js';
import { reportMissingName } from './nodes.js';
import type { KubeObject } from './objects.js';
import { ownerOf } from './owner.js';
import { readControlPlanePod } from './static-pods.js';
import { readKubeVip } from '../../balancers/kube-vip/kube-vip.js';

const FIELDS = {
  '': 'metadata/name',
  name: 'metadata/name',
  namespace: 'metadata/namespace',
  labels: 'metadata/labels',
  owner: 'metadata/ownerReferences',
  node: 'spec/nodeName',
  images: 'spec/containers',
  tolerations: 'spec/tolerations',
  nodeSelector: 'spec/nodeSelector',
  requiredLabels: 'spec/affinity',
  nodeAffinity: 'spec/affinity',
  requests: 'spec/containers',
  priority: 'spec/priority',
  volumes: 'spec/volumes',
  spreading: 'spec/affinity',
  hostPorts: 'spec/containers',
  nodeSkew: 'spec/topologySpreadConstraints',
  zoneSpreading: 'spec/affinity',
  mindsOthers: 'spec/affinity',
  scheduling: 'spec',
  terminationGracePeriodSeconds: 'spec/terminationGracePeriodSeconds',
  execProbeTimeout: 'spec/containers',
  unsealedBy: 'spec/containers',
  ip: 'status/podIP',
  phase: 'status/phase',
  ready: 'status/conditions',
} as const;

/** A Pod: where it runs, whose it is, and what ties it there. A static pod of the control plane says more (`static-pods.ts`). */
export function readPod(object: KubeObject, draft: Draft): void {
  const { cursor } = object;
  const metadata = child(cursor, 'metadata');
  const name = metadata && text(metadata, 'name');
  if (name === undefined) return reportMissingName(cursor, 'Pod');
  const labels = strings(metadata!, 'labels');
  const spec = child(cursor, 'spec');
  const status = child(cursor, 'status');
  const node = spec && text(spec, 'nodeName');
  const ip = status && text(status, 'podIP');
  const phase = status && text(status, 'phase');
  const ready = status && readyOf(status, phase, node);
  const owner = controllerOf(metadata!, labels);
  const deadline = text(metadata!, 'deletionTimestamp');
  const facts = spec && draft.readReplica(spec, labels);
  const claims = facts?.volumes?.some(({ type }) => type === 'persistentVolumeClaim') ? claimsOf(spec!) : [];
  const own = owner?.kind === 'Node' || fromFile(metadata!);
  const pod: ListedPod = {
    name,
    namespace: text(metadata!, 'namespace') ?? 'default',
    ...(node !== undefined && { node }),
    ...(ip !== undefined && isAddress(ip) && { ip }),
    ...(ready !== undefined && { ready: ready && serving(phase) && deadline === undefined }),
    ...(phase !== undefined && { phase }),
    ...(deadline !== undefined && { deadline }),
    ...(labels && { labels }),
    ...(owner && { owner }),
    ...(own && { static: true as const }),
    ...(owner === undefined && isGuard(metadata!, labels) && { recreated: true as const }),
    ...facts,
    ...(claims.length > 0 && { claims }),
    at: { file: cursor.base.file, pointer: pointerOf(cursor), fields: FIELDS },
  };
  draft.pods.push(pod);
  notePodOfOwner(pod, cursor, draft);
  if (spec && serving(phase)) readKubeVip(spec, draft);
  if (own && spec) readControlPlanePod(pod, spec, draft);
}

const claimsOf = (spec: Cursor): string[] =>
  children(spec, 'volumes').flatMap((volume) => {
    const claim = child(volume, 'persistentVolumeClaim');
    return (claim && text(claim, 'claimName')) ?? [];
  });

/** Conditions outlive the phase they were true in. */
const serving = (phase: string | undefined): boolean => phase === undefined || phase === 'Running';

/** The kubelet reports readiness, so an unscheduled pod has no Ready condition. */
function readyOf(status: Cursor, phase: string | undefined, node: string | undefined): boolean | undefined {
  const condition = children(status, 'conditions').find((candidate) => candidate.value.type === 'Ready');
  if (condition) return condition.value.status === 'True';
  return phase === 'Pending' && node === undefined ? false : undefined;
}

/**
 * A static Pod records its source in an annotation
 * (https://kubernetes.io/docs/reference/labels-annotations-taints/#kubernetes-io-config-source).
 */
function fromFile(metadata: Cursor): boolean {
  const annotations = metadata.value.annotations;
  return (
    typeof annotations === 'object' &&
    annotations !== null &&
    (annotations as Record<string, unknown>)['kubernetes.io/config.source'] === 'file'
  );
}

/**
 * OpenShift's operators run a guard pod without a controller beside each static Pod, so that a budget can block drains of the control
 * plane. They recreate it when its node is back (openshift/library-go `pkg/operator/staticpod/controller/guard`).
 */
const isGuard = (metadata: Cursor, labels: Readonly<Record<string, string>> | undefined): boolean =>
  labels?.app === 'guard' && isSystemNamespace(text(metadata, 'namespace') ?? '');

/**
 * The controller of a pod. A ReplicaSet of a Deployment is called after it and its pod-template-hash, so that the Deployment is known
 * without the ReplicaSet (https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pod-template-hash-label).
 */
function controllerOf(metadata: Cursor, labels: Readonly<Record<string, string>> | undefined): ListedPod['owner'] {
  const owner = ownerOf(metadata);
  const hash = labels?.['pod-template-hash'];
  if (owner?.kind !== 'ReplicaSet' || !hash || !owner.name.endsWith(`-${hash}`)) return owner;
  return { kind: 'Deployment', name: owner.name.slice(0, -hash.length - 1) };
}
