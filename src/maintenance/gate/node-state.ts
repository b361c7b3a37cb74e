import { provisioners } from '../../kubernetes/addons/installations.js';
import { isControlPlane } from '../../model/inventory.js';
import { lazy } from '../../model/memoize.js';
import { recordOf, recordsOf, stringOf } from '../../model/values.js';
import type { LabelMap } from '../../model/cluster-object.js';
import type { ListedObject } from './state.js';

export interface NodeState extends ListedObject {
  readonly uid: string;
  readonly labels: LabelMap;
  readonly isReady: boolean;
  readonly isCordoned: boolean;
  /** It is being deleted, as by an autoscaler. */
  readonly isLeaving: boolean;
  /** When its removal began, in milliseconds since the epoch. NaN if that is unknown. */
  readonly leavingSince: number;
  /** It runs the control plane or etcd. */
  readonly isServer: boolean;
  /** Empty in a snapshot of an earlier version. */
  readonly bootId: string;
  readonly kernel: string;
  readonly kubeletVersion: string;
  /** When its Ready condition last changed, in milliseconds since the epoch. NaN if that is unknown. */
  readonly transitionTime: number;
}

/** kubernetes/autoscaler `cluster-autoscaler/utils/taints/taints.go`. The value of that taint is the Unix time at which it was set. */
const leavingTaints = lazy((): readonly unknown[] => [
  'ToBeDeletedByClusterAutoscaler',
  ...provisioners().map(({ leavingTaint }) => leavingTaint),
]);

export function nodeStateOf(object: ListedObject): NodeState {
  const { name, metadata, spec, status, place } = object;
  const ready = recordsOf(status.conditions).find(({ type }) => type === 'Ready');
  const labels = recordOf(metadata.labels) as LabelMap;
  const info = recordOf(status.nodeInfo);
  const taint = recordsOf(spec.taints).find(({ key }) => leavingTaints().includes(key));
  return {
    ...object,
    uid: stringOf(metadata.uid),
    labels,
    isReady: ready?.status === 'True',
    isCordoned: spec.unschedulable === true,
    isLeaving: metadata.deletionTimestamp != null || taint !== undefined,
    leavingSince: Number(taint?.value) * 1000 || Date.parse(stringOf(taint?.timeAdded ?? metadata.deletionTimestamp)),
    isServer: isControlPlane({ name, labels, at: place }) || 'node-role.kubernetes.io/etcd' in labels,
    bootId: stringOf(info.bootID),
    kernel: stringOf(info.kernelVersion),
    kubeletVersion: stringOf(info.kubeletVersion),
    transitionTime: Date.parse(stringOf(ready?.lastTransitionTime)),
  };
}
