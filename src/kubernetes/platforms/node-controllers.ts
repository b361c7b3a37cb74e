/** The objects with which a controller in the cluster runs a maintenance. */
import { lazy } from '../../model/memoize.js';
import { registered } from '../../model/registry.js';
import type { Json } from '../../model/values.js';
import type { NodeController } from './platform.js';

const controllers = lazy((): readonly NodeController[] => registered('platforms').flatMap(({ controller }) => controller ?? []));

const upgradersByKind = lazy(
  (): ReadonlyMap<string | undefined, NodeController> =>
    new Map(controllers().flatMap((one) => (one.onlyUpgrades ? one.kinds.map((kind) => [`${kind}.${one.group}`, one] as const) : []))),
);

/** Whether the objects of a `Kind.group` order an upgrade of nodes. */
export const isNodeControllerKind = (kind: string | undefined): boolean => upgradersByKind().has(kind);

export const isProgressCondition = (kind: string, type: string): boolean => upgradersByKind().get(kind)?.progressCondition === type;

/** Whether a Job or pod with these labels does the work of such a controller. */
export const isMaintenanceJob = (labels: Json): boolean =>
  controllers().some(({ jobLabel }) => jobLabel !== undefined && jobLabel in labels);
