import { PROVISIONERS } from '../addons/registry.js';
import { recordOf, recordsOf, stringOf } from '../model/values.js';
import { isControlPlane } from '../model/inventory.js';
import type { Place } from '../model/place.js';
import type { ListedObject } from './state.js';

export interface NodeState {
  readonly name: string;
  readonly uid: string;
  readonly place: Place;
  readonly isReady: boolean;
  /** The other conditions that keep pods off the node, such as `DiskPressure`. */
  readonly problems: readonly string[];
  readonly isCordoned: boolean;
  /** The keys of the taints that keep pods off it, except those that repeat a condition, the cordon or its role. */
  readonly taints: readonly string[];
  /** The extended resources and huge pages that it offers. A driver or a kernel argument provides them. */
  readonly resources: readonly string[];
  /** An autoscaler ignores a node without a provider ID (kubernetes/autoscaler, NodeGroupForNode of the cloud providers). */
  readonly hasProvider: boolean;
  /** It is being deleted, as by an autoscaler. */
  readonly isLeaving: boolean;
  /** It runs the control plane or etcd. */
  readonly isServer: boolean;
  /** Empty in a snapshot of an earlier version. */
  readonly bootId: string;
  readonly kernel: string;
  /** When its Ready condition last changed, in milliseconds since the epoch. NaN if that is unknown. */
  readonly transitionTime: number;
}

/** kubernetes/autoscaler `cluster-autoscaler/utils/taints/taints.go`. */
const LEAVING_TAINTS: readonly unknown[] = ['ToBeDeletedByClusterAutoscaler', ...PROVISIONERS.map(({ leavingTaint }) => leavingTaint)];
const PROBLEMS: readonly unknown[] = ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'NetworkUnavailable'];
/** kubernetes/api `core/v1/well_known_taints.go`. */
const IMPLIED_TAINT = /^node\.kubernetes\.io\/(?:not-ready|unreachable|unschedulable|\w+-pressure|network-unavailable)$|^node-role\./;

export function nodeStateOf({ name, metadata, spec, status, place }: ListedObject): NodeState {
  const conditions = recordsOf(status.conditions);
  const ready = conditions.find(({ type }) => type === 'Ready');
  const labels = recordOf(metadata.labels) as Record<string, string>;
  const info = recordOf(status.nodeInfo);
  return {
    name,
    uid: stringOf(metadata.uid),
    place,
    isReady: ready?.status === 'True',
    problems: conditions.filter((one) => PROBLEMS.includes(one.type) && one.status === 'True').map(({ type }) => stringOf(type)),
    isCordoned: spec.unschedulable === true,
    taints: recordsOf(spec.taints)
      .filter(({ key, effect }) => effect !== 'PreferNoSchedule' && !IMPLIED_TAINT.test(stringOf(key)))
      .map(({ key }) => stringOf(key)),
    resources: Object.entries(recordOf(status.allocatable))
      .filter(([resource, amount]) => /\/|^hugepages-/.test(resource) && Number.parseFloat(String(amount)) > 0)
      .map(([resource]) => resource),
    hasProvider: stringOf(spec.providerID) !== '',
    isLeaving: metadata.deletionTimestamp != null || recordsOf(spec.taints).some(({ key }) => LEAVING_TAINTS.includes(key)),
    isServer: isControlPlane({ name, labels, at: place }) || 'node-role.kubernetes.io/etcd' in labels,
    bootId: stringOf(info.bootID),
    kernel: stringOf(info.kernelVersion),
    transitionTime: Date.parse(stringOf(ready?.lastTransitionTime)),
  };
}
