import type { Place } from '../../model/place.js';
import type { ReleaseValues } from '../desired/chart-values.js';
import type { DesiredObject } from '../../input/read/desired-object.js';
import type { Json } from '../../model/values.js';
import type { DeployedObject, Deployer, InstalledChart } from '../delivery.js';
import { alterCredentials } from '../disclosure/credentials.js';
import type { OverrideSet } from '../overrides/override.js';
import type { RemoteChart, Tools } from './tools.js';
import type { Tree } from '../tree.js';

/** A part of a deployment that was not rendered. */
export interface Gap {
  readonly place: Place;
  readonly reason: string;
  /**
   * `failed`: the deployment is broken or was refused. `incomplete`: it lacks a program or a part. `skipped`: it is out of reach by design.
   */
  readonly kind: 'failed' | 'incomplete' | 'skipped';
  /** What was left out. The gap is only mentioned when this differs between base and head. */
  readonly content: unknown;
  /** The files beside that of `place` that the content comes from. */
  readonly inputs?: readonly string[];
  /** The part of `reason` that says why a render failed. */
  readonly error?: string;
  /** No object is missing from the result because of it. */
  readonly hasAllObjects?: true;
  /** The objects are also as they will be deployed. Only a hook or a check was left out. */
  readonly hasExactObjects?: true;
  /** The build failed, but its readable deployers were followed. */
  readonly hasDeployers?: true;
  /** What was left out is a chart that was not downloaded. */
  readonly isRemoteChart?: true;
  /** Argo CD refuses this path of a source. */
  readonly refusedPath?: { readonly path: string; readonly problem: string };
  /** What was left out is a values file of this source. Argo CD renders nothing if the source lacks it. */
  readonly absentValues?: { readonly file: string; readonly source: Json };
  /** What was left out are the objects of encrypted files. */
  readonly isEncrypted?: true;
  /** The program that would render it is not installed, so a change of it fails the check. */
  readonly lacksProgram?: true;
  /** A download failed or a time limit was reached. That says nothing about the repository, so the check fails. */
  readonly isUnchecked?: true;
  /** What was left out can be downloaded. */
  readonly needsDownload?: true;
  /** The deployer has an input that the render lacked, so the real objects may differ. */
  readonly lacksInput?: true;
}

/** A value that the schema of a chart refuses. */
export interface Refusal {
  readonly chart: string;
  /** Empty for the values as a whole. */
  readonly path: string;
  readonly problem: string;
  readonly place: Place;
}

/** All that a run of kustomize or helm reads. */
export interface StagedBuild {
  readonly paths: readonly string[];
  readonly texts: readonly string[];
  /** The objects that it declares, before any renaming. Asking for them parses its files. Undefined for a chart. */
  readonly names: (() => readonly { readonly kind: string; readonly name: string }[]) | undefined;
}

/** What rendering one deployment needs, and what it records. */
export interface RenderContext {
  readonly tree: Tree;
  readonly tools: Tools;
  readonly kubernetesVersion: string | undefined;
  /** What the cluster serves of an API group, as `group/version` and `group/version/Kind`. Undefined if that is unknown. */
  readonly servedApis?: (group: string) => readonly string[] | undefined;
  /** The files that were read. */
  readonly used: Set<string>;
  /** The other files that a template can read. */
  readonly readable: string[];
  /** The values and variables that templates were given. */
  readonly received: Json[];
  /** The clusters that the merge generators of an ApplicationSet name, and those that they name on the other side of the change. */
  readonly namedClusters: Json[];
  readonly otherClusters?: readonly Json[];
  /** Set in a control render, which alters credentials. */
  readonly isControl?: boolean;
  /** The resources of a kustomization that are missing or do not parse are left out, and do not fail the build. */
  readonly omitsUnreadable?: true;
  readonly gaps: Gap[];
  readonly charts: InstalledChart[];
  readonly overrides: OverrideSet[];
  readonly refusals: Refusal[];
  /** The fields below `spec` that are set and were not applied. */
  readonly unapplied: { readonly path: string }[];
  /** The objects beside the deployer. Without a name, only those that have been rendered so far. */
  readonly find: (kind: string, name?: string) => readonly DesiredObject[];
  /** Offers to postpone a build. If that is accepted, the build yields no objects for now. */
  readonly postpones: (build: StagedBuild) => boolean;
  /** Whether a file is left out of the artifact that Flux deploys from. */
  readonly isExcluded?: (file: string) => boolean;
}

/** The records of a deployment before it is rendered. */
export const emptyRecords = (): Pick<
  RenderContext,
  'used' | 'readable' | 'received' | 'namedClusters' | 'gaps' | 'charts' | 'overrides' | 'refusals'
> => ({
  used: new Set(),
  readable: [],
  received: [],
  namedClusters: [],
  gaps: [],
  charts: [],
  overrides: [],
  refusals: [],
});

/** Records values or variables on their way to a template, and returns them as the template gets them. */
export function receiveValues({ received, isControl }: RenderContext, values: Json): Json {
  received.push(values);
  return isControl ? alterCredentials(values) : values;
}

/** The same for values from a Secret, all of which are private. */
export const receiveSecret = <T>(context: RenderContext, stringData: T): T => receiveValues(context, { stringData }).stringData as T;

export const hasReceivedSecret = ({ received }: RenderContext): boolean => received.some(({ stringData }) => stringData !== undefined);

export interface Rendered {
  readonly context: RenderContext;
  readonly objects: readonly DesiredObject[];
}

/** A deployment after rendering. `owner` is as in `DesiredObject.owners`. */
export interface Rendering extends Rendered {
  readonly owner: string;
  readonly target: string;
  readonly deployer: Deployer;
  /** The rendered objects of a kind beside the deployer. */
  readonly neighbours: (kind: string) => readonly DeployedObject[];
  /** Renders the deployment again, with another version of the object that declares it. */
  readonly repeat: (context: RenderContext, parent: DesiredObject | undefined) => DesiredObject[];
}

/** Whether the result lacks objects because of one of these gaps. */
export const omitsObjects = (gaps: readonly Gap[]): boolean => gaps.some(({ hasAllObjects }) => !hasAllObjects);

export function skip({ gaps }: RenderContext, place: Place, reason: string, content: unknown, inputs: readonly string[] = []): [] {
  gaps.push({ place, reason, content, inputs, kind: 'skipped' });
  return [];
}

/** An argument of `helm --set` or of one of its variants. */
export interface Parameter {
  readonly flag: 'set' | 'set-string' | 'set-literal';
  readonly path: string;
  readonly value: string;
}

export interface Release extends ReleaseValues {
  /** A folder in the repository, or a chart to download. */
  readonly chart: string | RemoteChart;
  readonly place: Place;
  /** The files that its values come from. */
  readonly inputs: readonly string[];
  /** The files that may patch the object that declares it. */
  readonly patches?: readonly string[];
  /** Applied after `values`. */
  readonly parameters?: readonly Parameter[];
  /** Takes the place of the chart's values.yaml. */
  readonly defaults?: Json | undefined;
  /** Argo CD applies hooks itself, and leaves them in the cluster. */
  readonly keepsHooks?: boolean;
  /** Kustomizations without resources, which Flux applies in turn to the output of Helm. */
  readonly postRenderers?: readonly Json[];
  readonly skipsCrds?: boolean;
  readonly skipsSchema?: boolean;
  readonly kubernetesVersion?: string | undefined;
  readonly apiVersions?: readonly string[];
}

export const startOf = (file: string): Place => ({ file, pointer: '/0' });
