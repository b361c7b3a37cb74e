/** The controllers in a cluster that carry out steps of a plan. A step names its controller in `controller`. */
import type { Inventory, Workload } from '../model/inventory.js';
import { lazy } from '../model/memoize.js';
import type { Place } from '../model/place.js';
import type { ActionStep } from '../model/plan.js';
import { registered } from '../model/registry.js';
import { splitImage } from './image-tags.js';

export interface WorkController {
  /** The name of its workload. An installation may add a prefix to it. */
  readonly name: string;
  /** The end of the repository of its image. */
  readonly image?: string;
  /** It may run in another cluster or at a provider, so a snapshot without it proves nothing. */
  readonly mayRunElsewhere?: true;
  /** Whether a command only asks this controller for its work, which is not simulated. */
  readonly isAskedBy?: (step: ActionStep) => boolean;
  /**
   * What keeps the controller from working on these nodes, although it runs. `earlier` are the steps that have started before.
   * `start` is the time at which the plan begins, in milliseconds, or NaN.
   */
  readonly lockOn?: (inventory: Inventory, nodes: readonly string[], earlier: readonly ActionStep[], start: number) => Lock | undefined;
}

export interface Lock {
  /** A clause, such as `Cluster prod is paused`. */
  readonly text: string;
  readonly place: Place;
}

export const workControllers = lazy((): readonly WorkController[] =>
  [...registered('addons'), ...registered('platforms')].flatMap(({ workController }) => workController ?? []),
);

/** A plan may name a controller of its own. */
export function controllerOf(step: ActionStep): WorkController | undefined {
  const { controller } = step;
  if (controller === undefined) return workControllers().find(({ isAskedBy }) => isAskedBy?.(step));
  return workControllers().find(({ name }) => name === controller) ?? { name: controller };
}

export function workloadsOfController({ workloads }: Inventory, { name, image }: WorkController): Workload[] {
  const hasImage = ({ images = [] }: Workload): boolean =>
    image !== undefined && images.some((one) => splitImage(one).repository.endsWith(image));
  return workloads.filter((one) => one.kind !== 'Job' && (one.name === name || one.name.endsWith(`-${name}`) || hasImage(one)));
}
