import type { Inventory } from '../../model/inventory.js';
import type { DesiredObject } from '../read/desired-object.js';
import type { Json } from '../../model/values.js';

export interface ObservedCluster {
  readonly inventory: Inventory;
  readonly objects: readonly DesiredObject[];
}

/** The steps of a ChangePlan, a manifest whose controller performs them, or the reason why there is neither. */
export type Rollout = { readonly steps: readonly Json[] } | { readonly manifest: Json } | { readonly notSimulated: string };

/** A version that a document asks for, and how its tool rolls it out. */
export interface VersionDeclaration {
  readonly tool: string;
  /** Names it in messages, and pairs it with the declaration before the change. */
  readonly subject: string;
  /** `cluster` is the control plane and then every node. `os` is the operating system. */
  readonly scope: 'cluster' | 'control-plane' | 'nodes' | 'os';
  /** What the version is of. Default: Kubernetes. */
  readonly product?: string;
  /** The name of the platform whose release this is, if neither the product nor the version shows that. */
  readonly distribution?: string;
  /** The name of the managed service that runs the cluster. */
  readonly provider?: string;
  /** Only the name of the field suggests that this is the version of a cluster. */
  readonly isInferred?: true;
  /** The path of the field in the document, joined with dots. */
  readonly field: string;
  /** Default: the value of the field. Empty if that may not be read. */
  readonly version?: string | undefined;
  /** The running version, if the document itself records it. */
  readonly previous?: string | undefined;
  /** The name of its cluster, unless that is the one to which the document is deployed. */
  readonly cluster?: string | undefined;
  /** Adding it upgrades an existing cluster instead of creating one. */
  readonly startsWhenAdded?: boolean;
  /** The nodes do not wait for the control plane. */
  readonly concurrent?: boolean;
  /** The tool goes through the intermediate minor versions by itself. */
  readonly chained?: boolean;
  /** The rollout evicts the pods of workers, and respects their budgets. */
  readonly drainsWorkers?: boolean;
  /** Which nodes the controller restarts or replaces once the object is applied, and at what pace. */
  readonly onNodes?: { readonly action: 'restart' | 'replace'; readonly text: string } | undefined;
  /** The machine image or template. Changing it replaces the nodes even if the version stays. */
  readonly image?: { readonly field: string; readonly name: string | undefined; readonly previous?: string | undefined };
  /** Whether a snapshot with a different name can be of its cluster, which ran `previous` before the change. */
  readonly fits?: (cluster: ObservedCluster, previous: string | undefined) => boolean;
  readonly rollout: (to: string, cluster: ObservedCluster) => Rollout;
}

export interface SourceDocument {
  readonly value: Json;
  readonly file: string;
  /** All documents of the same cluster, or of the repository if this one is not deployed. */
  readonly others: () => readonly SourceDocument[];
}

export type VersionSource = (document: SourceDocument) => VersionDeclaration[];

/** What a platform's `versions.ts` exports. */
export interface VersionSources {
  /** Objects that a controller acts on once they are deployed. */
  readonly objects?: readonly VersionSource[];
  /** Files that a command-line tool reads. */
  readonly files?: readonly VersionSource[];
  /** The API group of those files, if they look like manifests. */
  readonly fileGroup?: string;
  readonly terraform?: ProviderSchema;
}

/** The resource types and attribute names of a Terraform provider. */
export interface ProviderSchema {
  /** The key of its pool traits. */
  readonly provider: string;
  readonly cluster: { readonly type: string; readonly version: string; readonly running?: string; readonly pools?: string };
  readonly pool: {
    readonly type: string;
    readonly version: string;
    readonly name: string;
    readonly cluster: string;
    readonly image?: string;
  };
  /** The version of the cluster is only a minimum. */
  readonly isMinimumVersion?: true;
  readonly settings: (pool: unknown) => Json;
}
