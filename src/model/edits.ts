/** The content of commands that change configuration or pod templates. */
import type { PodLabelEdit } from './cluster-edit.js';
import type { WorkloadQuery } from './effects.js';

/** A change to a file on a host, or to a ConfigMap. */
export type Edit = {
  /** A path, or `ConfigMap namespace/name`. */
  readonly target: string;
} & (
  | { readonly kind: 'sed'; readonly scripts: readonly string[]; readonly extended: boolean }
  /** New values by slash-separated path. */
  | { readonly kind: 'assign'; readonly values: Readonly<Record<string, string>> }
  | { readonly kind: 'yq'; readonly expression: string }
  | { readonly kind: 'write' | 'append'; readonly text: string }
  | { readonly kind: 'unknown' }
);

/** Workloads whose pod template a command changes in a way that is not known. */
export type Rolled = (
  | { readonly kind: 'Release'; readonly name: string; readonly namespace: string | undefined }
  | { readonly kind: 'Addon'; readonly name: string; readonly version: string | undefined }
  | { readonly kind: 'workloads'; readonly query: WorkloadQuery }
) & { readonly newImages: boolean | 'earlier' };

/** `namespace` is undefined for that of the kubeconfig context, and for a kind without namespaces. */
export interface CreatedObject {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
}

/** A workload in a rendered chart. */
export interface RenderedWorkload extends CreatedObject {
  readonly images: readonly string[];
  readonly replicas: number | undefined;
}

/** A request about objects that make an operator drain a node. A command that only names an object does not show its node. */
export interface MaintenanceRequest {
  readonly verb: 'create' | 'await' | 'delete';
  readonly objects: readonly { readonly name: string; readonly node?: string }[];
}

/** What a call changes besides its effect. */
export interface CallContent {
  readonly maintenance?: MaintenanceRequest;
  readonly edit?: Edit;
  readonly rolls?: Rolled;
  readonly podLabels?: PodLabelEdit;
  /** All the objects that it creates or updates, if they are known. */
  readonly creates?: readonly CreatedObject[];
  /** The workloads of its local chart, if that could be rendered. */
  readonly rendered?: readonly RenderedWorkload[];
  /** The images that its rollout sets, or that the workloads in its manifests have. */
  readonly images?: readonly string[];
  /** What a call that is otherwise simulated also applies, as a noun phrase: `the machine configuration`. */
  readonly unreadContent?: string;
}
