/** What each add-on reports about its own health in the status of its custom resources. */
import type { ConditionMeaning } from '../../model/condition.js';
import { lazy } from '../../model/memoize.js';
import type { ResourceRequest } from '../../model/resource.js';
import type { Json } from '../../model/values.js';
import type { FieldMap } from '../kept-fields.js';
import { fromAddons } from './installations.js';

/** One way in which an object is unhealthy. */
export interface Symptom {
  /** Identifies the symptom among those of its object. */
  readonly key: string;
  /** The severity of the symptom, for comparison with the same symptom at another time. Higher is worse. */
  readonly degree: number;
  /** The end of a sentence that begins with the object's name, such as `is degraded`. */
  readonly text: string;
  /** The key that this symptom has in a snapshot without the feature `health`. */
  readonly formerKey?: string;
}

export interface HealthReport extends ResourceRequest {
  readonly plural: string;
  /** The product's name, as in `Installation.addon`. */
  readonly addon: string;
  /** Matches the labels of the add-on's pods that may still be copying data while the resource's status reports it healthy. */
  readonly omitsResync?: (labels: Readonly<Record<string, string>>) => boolean;
  /** Set if the objects are storage that workloads of any namespace may use. */
  readonly isStorage?: true;
  /** The fields of the resource that `premortem collect` keeps in a snapshot, in addition to those in `paths`. */
  readonly kept?: FieldMap;
  readonly symptoms: (object: Json) => readonly Symptom[];
}

/** An unhealthy state that an object reports about what it has deployed. */
export interface ReportedHealth {
  readonly state: string;
  /** When the state began, as a timestamp. */
  readonly since: string | undefined;
  /** Where the deployed workloads run. */
  readonly namespace: string | undefined;
}

/** How to interpret the status conditions of a custom resource whose condition types do not show whether True is healthy. */
export interface ConditionReport {
  /** The custom resource, as `Kind.group`. */
  readonly kind: string;
  /** What a condition means. If undefined, the meaning is inferred from the words in `type`. */
  readonly meaningOf: (type: string, reason: string) => ConditionMeaning | undefined;
  /** Set if the resource's conditions have no `status` field. */
  readonly isTrueIfPresent?: true;
  /** Set if the resource reports health outside of its conditions. `collect` keeps the text at `paths`, masked. */
  readonly health?: { readonly paths: readonly string[]; readonly unhealthyState: (object: Json) => ReportedHealth | undefined };
}

export const conditionReports = lazy(
  (): ReadonlyMap<string, ConditionReport> => new Map(fromAddons(({ conditions }) => conditions).map((report) => [report.kind, report])),
);

/** How to read each add-on's health from its custom resources. For an add-on that is not listed, pod readiness shows its health. */
export const healthReports = lazy((): readonly HealthReport[] => fromAddons(({ health }) => health));
