/** Who applies a rendered object to its cluster, and what happens to it when it changes or leaves the repository. */
import type { Place } from '../model/place.js';
import type { DesiredObject } from '../input/read/desired-object.js';

/**
 * What happens to an object that its deployer no longer declares. `manual`: it stays until someone prunes it, as in an Argo CD Application
 * without automatic pruning.
 */
export type Pruning = 'automatic' | 'manual' | 'never';

/**
 * How a changed object is applied. The API server refuses a `patch` or a `replace` (PUT) of an immutable field. `recreate` then deletes
 * and creates the object. `never` leaves an existing object as it is.
 */
export type UpdateMethod = 'patch' | 'replace' | 'recreate' | 'never';

export interface DeliveryPolicy {
  readonly pruning: Pruning;
  /** Whether deleting the deployer deletes the object. */
  readonly cascades: boolean;
  readonly update: UpdateMethod;
}

/** A chart that a deployer installs. It is known even if the chart cannot be rendered. */
export interface InstalledChart {
  /** The name and namespace of the release. */
  readonly name: string;
  readonly namespace: string;
  /** The name of a remote chart, or the folder of a local one. */
  readonly chart: string;
  /** Undefined for a local chart and for the latest version. */
  readonly version: string | undefined;
  /** May hold credentials: compare them, but never print them. */
  readonly values: unknown;
  /** The files that may hold the values. */
  readonly valuesFiles: readonly string[];
  /** The remote charts that a local chart depends on. `key` holds their values, to which the local chart's defaults belong too. */
  readonly wrapped: readonly WrappedChart[];
}

export interface WrappedChart extends Pick<InstalledChart, 'chart' | 'version' | 'values'> {
  readonly key: string;
}

/** A Flux, Argo CD or k3s object that deploys others, or a `folder`: a manifest, kustomization or chart that none of them refers to. */
export interface Deployer extends DeliveryPolicy {
  readonly kind: 'Kustomization' | 'HelmRelease' | 'HelmChart' | 'Application' | 'ApplicationSet' | 'folder';
  /** The key of the object, or the path of a folder. It is the last of the `owners` of what it deploys. */
  readonly id: string;
  readonly place: Place;
  /** The object itself, which may be in another cluster than what it deploys. Undefined for a folder. */
  readonly object: DeployedObject | undefined;
  /** `manual`: an Application without automated sync. */
  readonly sync: 'automatic' | 'manual' | 'suspended';
  /** The namespace that it creates if it is missing. */
  readonly createsNamespace: string | undefined;
  readonly charts: readonly InstalledChart[];
  /**
   * `partial`: it deploys objects that are not known, for example from a remote chart. `unrelated`: it was not rendered, because the
   * change does not reach it and its sources name no changed object, nor anything that one refers to.
   */
  readonly rendering: 'complete' | 'partial' | 'unrelated';
}

/** The policy of the deployer, with the annotations of one object applied. */
export interface Delivery extends DeliveryPolicy {
  readonly deployer: Deployer;
}

export interface DeployedObject extends DesiredObject {
  readonly delivery: Delivery;
}

/** An object that one deployer prunes, while another declares it. */
export interface Move {
  readonly from: Deployer;
  /** The other one declared it before, too. */
  readonly wasShared: boolean;
}

/** What becomes of an object that the head no longer declares. */
export interface Removal {
  /** `pending`: it stays until someone prunes it. `unknown`: its deployer could not be rendered in the head. */
  readonly outcome: 'deleted' | 'pending' | 'kept' | 'unknown';
  /** The outermost deployer that leaves the repository with it. Undefined if only the object leaves. */
  readonly withDeployer: Deployer | undefined;
}
