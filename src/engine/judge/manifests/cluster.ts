import type { Budget, Inventory, Service, Workload } from '../../../model/inventory.js';
import type { matchesLabelSelector } from '../../../kubernetes/selector.js';

export interface DeclaredBudget extends Pick<Budget, 'minAvailable' | 'maxUnavailable' | 'at'> {
  readonly name: string;
  readonly namespace: string;
  readonly selector?: Parameters<typeof matchesLabelSelector>[1];
}

/** A declared workload, and what scheduling its pods on the snapshot showed. */
export interface DeclaredRollout {
  readonly workload: Workload;
  readonly autoscaled: boolean;
  readonly unschedulable?: readonly { readonly reason: string; readonly lacksCapacity: boolean }[];
  /** Why the additional pod that a rolling update waits for fits on no node. */
  readonly stall?: string;
}

/** The input of the rules that need no plan: one cluster with its manifests applied. */
export interface DeclaredCluster {
  readonly inventory: Inventory;
  /** The Kubernetes version of the snapshot, or else the version that the repository declares. */
  readonly kubernetesVersion: string | undefined;
  readonly budgets: readonly DeclaredBudget[];
  readonly rollouts: readonly DeclaredRollout[];
  /** The workloads that the change deletes, with 0 replicas. */
  readonly deletedWorkloads: readonly Workload[];
  /** The workloads that serve cluster DNS, the deleted ones last. */
  readonly dnsWorkloads: readonly Workload[];
  /** The earlier versions of what the change edits or deletes. */
  readonly previous: {
    readonly workloads: readonly Workload[];
    readonly services: readonly Service[];
    readonly budgets: readonly DeclaredBudget[];
  };
}

/** The kind, namespace and name of a workload, such as `Deployment shop/web`. */
export const workloadName = ({ kind = 'Deployment', namespace = 'default', name }: Workload): string => `${kind} ${namespace}/${name}`;
