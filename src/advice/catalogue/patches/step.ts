/** What the parts of a workload's change have in common. */
import type { LabelSelector } from '../../../model/cluster-object.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import type { ObjectName, Patch } from '../../../model/patches.js';
import { kubectlIn, shellWord, singleQuoted } from '../../../model/shell-words.js';
import type { Json } from '../../../model/values.js';
import type { InputObject, Objects } from './objects.js';
import { rolloutTimeoutMinutes } from '../../../kubernetes/rolling-update.js';

/** A workload whose replicas are all Ready, and whose names the API server would accept. */
export interface Target {
  readonly inventory: Inventory;
  readonly objects: Objects;
  readonly workload: Workload;
  readonly object: InputObject;
  readonly selector: LabelSelector;
  readonly replicas: number;
  /** Why one more of its pods cannot start, as a clause. */
  readonly noRoom: string | undefined;
}

/** One patch, with what the user reads and runs. */
export interface Step {
  readonly summary: readonly string[];
  readonly patch: Patch;
  readonly commands: readonly string[];
  readonly caveats: readonly string[];
}

/** A part of the patch of a pod spec. */
export interface TemplatePart {
  readonly summary: string;
  readonly spec: Json;
  readonly caveats: readonly string[];
}

/** Why there is no such step, as a clause. */
export interface Refusal {
  readonly reason: string;
  /** Set if only the owner's answer is missing. */
  readonly isQuestion?: true;
}

export const isRefusal = (result: object): result is Refusal => 'reason' in result;

export const patchOf = ({ kind, namespace, name }: ObjectName, content: Json): Patch => ({ kind, namespace, name, content });

export const kubectlOn = (verb: string, { kind, namespace, name }: ObjectName): string =>
  `${kubectlIn(namespace)} ${verb} ${shellWord(`${kind.toLowerCase()}/${name}`)}`;

export const patchCommand = (patch: Patch): string => `${kubectlOn('patch', patch)} -p ${singleQuoted(JSON.stringify(patch.content))}`;

export const timeoutOf = ({ workload }: Target, replicas: number): string => `--timeout=${rolloutTimeoutMinutes(workload, replicas)}m`;

export const rolloutStatus = (target: Target, replicas: number): string =>
  `${kubectlOn('rollout status', target.object)} ${timeoutOf(target, replicas)}`;
