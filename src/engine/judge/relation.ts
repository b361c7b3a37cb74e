import type { Harm } from '../../model/decision.js';
import type { Evidence } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import { type Located, type Place, placeOf } from '../../model/place.js';
import type { Plan } from '../../model/plan.js';
import type { Timeline } from '../../model/timeline.js';
import type { ResourceRequest } from '../../model/resource.js';
import type { DeclaredCluster } from './manifests/cluster.js';
import type { PodLocations } from '../simulate/pods/pod-locations.js';
import type { PodGroup } from './facts/pod-groups.js';
import type { LocatedPod } from './facts/pods.js';

/** The input of the rules: one plan, one cluster and their simulated timeline. */
export interface World {
  readonly inventory: Inventory;
  readonly plan: Plan;
  readonly timeline: Timeline;
  /** Where pods run at each step, if the caller has followed them. Read it through `facts/pods.ts`. */
  readonly podLocations?: PodLocations | undefined;
  /** The current date, if provided. Used when the plan has no start time. */
  readonly today?: string;
  /** The whole plan, if this is one phase of it. Use it to look at earlier or later steps. */
  readonly whole?: World;
}

export type FieldType = 'bool' | 'int' | 'double' | 'string' | 'list<string>';

/** The TypeScript value of a field's CEL type. */
export type FieldValue<T extends FieldType = FieldType> = T extends 'bool'
  ? boolean
  : T extends 'int' | 'double'
    ? number
    : T extends 'list<string>'
      ? readonly string[]
      : string;

/** The type and documentation of a relation's field. */
export interface Field<T extends FieldType = FieldType> {
  readonly type: T;
  readonly what: string;
  /** The name of the underlying fact in the inventory or plan. Defaults to the field's name. */
  readonly fact?: string;
  /** The values of an enumerated string field. A rule that compares it with any other string fails to load. */
  readonly words?: readonly string[];
}

export type Fields = Readonly<Record<string, Field>>;

/** A missing fact, and where it would be declared. */
export interface Fact {
  /** Its path in the documents: `serviceDownAction`, `dns/pods`. */
  readonly fact: string;
  /** The node, balancer or step that lacks it. */
  readonly of?: string;
  readonly place: Place;
  /** The number of nodes that lack it. */
  readonly count: number;
  /** Set if a whole list is missing. A rule's other missing facts are then not reported. */
  readonly list?: true;
}

/** A value that was provided but cannot be evaluated. */
export interface UnusableFact {
  /** Why not: `"latest" is not a version`. */
  readonly text: string;
  /** Replaces `text` in fingerprints. */
  readonly identity: string;
  /** Equal for the facts that differ only in a version. Defaults to `identity`. */
  readonly topic?: string;
  /** Advice for cases where correcting the value would not help. */
  readonly remedy?: string;
}

/** A row of a relation. An undefined value is unknown, and is not treated as false or as a default. */
export interface Row<F extends Fields = Fields> {
  readonly values: { readonly [K in keyof F]: FieldValue<F[K]['type']> | undefined };
  readonly place: Place;
  /** Replaces the fields that hold phrases in a finding's identity, so that their `values` can be reworded. */
  readonly identity?: { readonly [K in keyof F]?: string | undefined };
  /** The locations of individual fields. Each defaults to `place`. */
  readonly places?: { readonly [K in keyof F]?: Place };
  /** Name of what the row is about, for messages. */
  readonly of?: string;
  /** Overrides the fact that is requested when a field is unknown. */
  readonly facts?: { readonly [K in keyof F]?: string };
  /** Why a field is unknown, if no missing fact is the reason. */
  readonly unusable?: { readonly [K in keyof F]?: UnusableFact };
  /** Lower bounds for unknown versions. A condition that holds for every later version can still be decided. */
  readonly least?: { readonly [K in keyof F]?: string | undefined };
  /** Overrides the object that lacks a field's fact, which defaults to the row's own. */
  readonly lacking?: { readonly [K in keyof F]?: { readonly of: string; readonly place: Place; readonly count: number } };
  /** The number of nodes that it represents. */
  readonly count?: number;
  /** The number of inventory entries that it represents. `place` is the first. */
  readonly entries?: number;
  /** The workloads or Services that it is about, if its values name only some. */
  readonly targets?: readonly string[];
  /** Ids of the plan's steps it is about. */
  readonly steps?: readonly string[];
  /** The pods that it describes, and the values of the relation's `podFields` once they have moved. */
  readonly pods?: {
    readonly groups: () => readonly PodGroup[];
    readonly valuesOf: (pods: readonly LocatedPod[]) => Readonly<Record<string, FieldValue | undefined>>;
  };
  /** Its cause chain, with the primary location first. Used as the row's evidence. */
  readonly chain?: readonly [Evidence, ...Evidence[]];
  /** The input does not decide the row's question, so a note about the row has the meaning `doubt`. */
  readonly isUndecided?: boolean;
  /** Set on the placeholder row for a missing list. */
  readonly unlisted?: true;
  /** Indices of its impacts in the timeline. */
  readonly impacts?: readonly number[];
  /** Its harms, if no impact shows them. */
  readonly harms?: readonly Harm[];
  /** The assumed facts on which it rests, as clauses. */
  readonly assumes?: readonly string[];
  /** The advice for this row that replaces a rule's general fix, by rule id. */
  readonly remedies?: Readonly<Record<string, string | undefined>>;
  /** The sources for this row, which replace those of the rule. */
  readonly references?: readonly string[];
  /** Its finding is never merged with those of other batches. */
  readonly standsAlone?: true;
}

/** A table of facts that rules can query. */
export interface Relation<F extends Fields = Fields> {
  readonly name: string;
  /** One sentence: what a row is. */
  readonly what: string;
  /** An example condition for the documentation. */
  readonly example: string;
  readonly fields: F;
  /** Set if rows are events in time. A rule that joins two such relations also matches rows from different phases. */
  readonly momentary?: true;
  /** The fields that depend on where pods run. A rule that also binds a momentary relation reads them as they are at that step. */
  readonly podFields?: readonly string[];
  /** Set if a rule declared the relation over Kubernetes objects. */
  readonly request?: ResourceRequest;
  readonly rows: (world: World) => readonly Row<F>[];
  /** The rows for a custom rule that reads `field`, by which `rows` does not tell objects apart. */
  readonly finer?: { readonly field: string; readonly rows: (world: World) => readonly Row<F>[] };
  /** Set if the relation is over manifests. It then has no rows for a plan. */
  readonly declaredRows?: (cluster: DeclaredCluster) => readonly Row<F>[];
}

/** Declares a relation, so that the compiler checks its rows against its fields. */
export const relation = <const F extends Fields>(declared: Relation<F>): Relation<F> => declared;

/** The placeholder row for a missing list. Every field is unknown. */
export function unknownRow<F extends Fields>(fields: F, place: Place, fact: string): Row<F> {
  const names = Object.keys(fields) as (keyof F)[];
  return {
    values: Object.fromEntries(names.map((name) => [name, undefined])) as Row<F>['values'],
    place,
    facts: Object.fromEntries(names.map((name) => [name, fact])) as NonNullable<Row<F>['facts']>,
    unlisted: true,
  };
}

/** The row that a rule's variable currently refers to. */
export interface Bound {
  readonly relation: Relation;
  readonly row: Row;
}

export function factOf({ relation: { fields }, row }: Bound, field: string): Fact {
  const { of, place, count } = row.lacking?.[field] ?? { of: row.of, place: placeIn(row, field), count: row.count ?? 1 };
  return {
    fact: row.facts?.[field] ?? fields[field]?.fact ?? field,
    ...(of !== undefined && { of }),
    place,
    count,
    ...(row.unlisted && { list: true }),
  };
}

export function placeIn(row: Row, field?: string): Place {
  return (field === undefined ? undefined : row.places?.[field]) ?? row.place;
}

/** The `places` of fields that have the same name in a row and in the object that it describes. */
export const placesOf = (object: Located, fields: readonly string[]): Record<string, Place> =>
  Object.fromEntries(fields.map((field) => [field, placeOf(object, field)]));
