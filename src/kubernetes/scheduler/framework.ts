import type { NamedNode, Pod, Workload } from '../../model/inventory.js';
import type { Amounts } from '../quantity.js';
import type { PodCounters } from './pod-counts.js';

type Placement = 'nodeSelector' | 'requiredLabels' | 'nodeAffinity' | 'tolerations' | 'hostPorts';
type Spreading = 'scheduling' | 'spreading' | 'nodeSkew' | 'zoneSpreading';

/** What the filters read of a workload. Object identity tells workloads apart. */
export type PodTemplate = {
  readonly [Field in 'namespace' | 'namespaceLabels' | 'labels' | Placement | Spreading]?: Workload[Field] | undefined;
};

export interface Taint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

/** The pod that is being scheduled. */
export interface IncomingPod {
  readonly template: PodTemplate;
  readonly requests: Amounts | undefined;
  readonly volumes: Pod['volumeTopology'];
  /** Whether some node is known to match its nodeSelector. Nodes with unknown labels then do not match. */
  readonly selectorIsKnown: boolean;
  /** Whether it may run on control-plane nodes when their taints or its tolerations are unknown. */
  readonly onControlPlane: boolean;
  /** Whether it belongs to a newer revision than the running pods of its workload. */
  readonly isNewRevision: boolean;
}

/** The fields of a template that a static filter may read. Pods that agree in these fields share their verdicts. */
export const STATIC_FIELDS = ['nodeSelector', 'requiredLabels', 'nodeAffinity', 'tolerations'] as const;
export type StaticField = (typeof STATIC_FIELDS)[number];
export type StaticTemplate = Pick<PodTemplate, StaticField>;

/** What a static filter knows about the incoming pod. */
export interface StaticConstraints extends Pick<IncomingPod, 'selectorIsKnown' | 'onControlPlane'> {
  readonly template: StaticTemplate;
}

/** The current state of a cluster, as one incoming pod sees it. */
export interface ClusterView {
  /** Both lists are indexed on first use and must not change. */
  readonly nodes: readonly NamedNode[];
  readonly workloads: readonly PodTemplate[];
  readonly countPods: PodCounters;
  readonly isCordoned: (node: NamedNode) => boolean;
  /** A taint that the pod does not tolerate and that the inventory does not list. */
  readonly addedTaint: (node: NamedNode) => Taint | undefined;
  readonly usedPorts: (node: NamedNode) => Workload['hostPorts'];
  readonly freeResources: (node: NamedNode) => Amounts | undefined;
  /** Deleted nodes and, with `tainted`, those with an untolerated cordon or added taint. A new set after each change. */
  readonly excludedNodes: (tainted: boolean) => ReadonlySet<string>;
}

/** The reasons why a node is rejected, as kube-scheduler words them; undefined if it passes. */
export type Verdict = readonly string[] | undefined;
export type NodeCheck = (node: NamedNode) => Verdict;

/** `prepare` builds the check for one pod, as PreFilter does. It returns undefined if the filter does not apply to the pod. */
export type Filter =
  /** Reads only the pod's template and the node's inventory entry, so its verdict is cached. Added taints are checked separately. */
  | {
      readonly kind: 'static';
      readonly prepare: (pod: StaticConstraints, cluster: Pick<ClusterView, 'addedTaint'>) => NodeCheck | undefined;
    }
  /** `node` filters read the state of one node or the pod's volumes. `topology` filters count the pods on other nodes too. */
  | { readonly kind: 'node' | 'topology'; readonly prepare: (pod: IncomingPod, cluster: ClusterView) => NodeCheck | undefined };
