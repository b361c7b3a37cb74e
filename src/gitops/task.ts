/** One deployment that is to be rendered. */
import type { Place } from '../model/place.js';
import { valueAt } from '../model/values.js';
import type { DeployedObject } from './delivery.js';
import type { DesiredObject } from '../input/read/desired-object.js';
import { isApplicationSet, isApplication, isHelmChart, isHelmRelease } from './deployer-kinds.js';
import { readableDeployers } from './readable-deployers.js';
import { renderApplicationSet } from './render/application-set.js';
import { renderApplication } from './render/argo.js';
import type { Gap, RenderContext } from './render/context.js';
import { renderFluxKustomization } from './render/flux.js';
import { renderHelmChart } from './render/helm-controller.js';
import { renderHelmRelease } from './render/helm-release.js';
import { LocalFailure, NotDownloaded, NoTimeLeft, RenderError, type Tools, Unchecked } from './render/tools.js';

export interface Location {
  /** The target that gets the objects. */
  readonly target: string;
  /** The target that has the deployer, with its sources and ConfigMaps. */
  readonly host: string;
}

export interface Task extends Location {
  readonly owner: string;
  readonly place: Place;
  readonly parent?: DeployedObject;
  readonly render: (context: RenderContext) => DesiredObject[];
}

/** Deeper chains of Kustomizations and Applications are taken for a loop. The project's own limit. */
const MAX_DEPTH = 12;

export function follow(context: RenderContext, deployer: DesiredObject): DesiredObject[] {
  if (deployer.owners.length > MAX_DEPTH) throw new RenderError(`deployments are nested more than ${MAX_DEPTH} levels deep`);
  if (isHelmRelease(deployer)) return renderHelmRelease(context, deployer);
  if (isHelmChart(deployer)) return renderHelmChart(context, deployer);
  if (isApplicationSet(deployer)) return renderApplicationSet(context, deployer);
  return isApplication(deployer) ? renderApplication(context, deployer) : renderFluxKustomization(context, deployer);
}

const contentOf = ({ tree, used }: RenderContext, { parent }: Task): unknown[] => [
  parent?.value,
  ...[...used].map((file) => tree.text(file)),
];

/** A failure becomes a gap. */
export function renderOrRecord(context: RenderContext, task: Task): DesiredObject[] {
  try {
    return task.render(context);
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    // If a part was left out, such as a remote base that a patch needs, the failure may be ours.
    const isIndependent = error instanceof LocalFailure || error instanceof Unchecked;
    const omitted = isIndependent ? undefined : context.gaps.find(({ hasAllObjects, lacksInput }) => !hasAllObjects || lacksInput);
    // A chart has no list of files, and a download or a time limit would fail again.
    const mayBeList = context.charts.length === 0 && !(error instanceof Unchecked) && !(task.parent && isApplicationSet(task.parent));
    const deployers = mayBeList ? readableDeployers(context, task.render) : [];
    context.gaps.push({
      ...(deployers.length > 0 && { hasDeployers: true }),
      place: task.place,
      content: contentOf(context, task),
      error: error.message,
      ...(error instanceof Unchecked && { isUnchecked: true }),
      kind: omitted || error instanceof NoTimeLeft || error instanceof NotDownloaded ? 'incomplete' : 'failed',
      reason: omitted ? `${omitted.reason}, and the rest does not render: ${error.message}` : error.message,
    });
    return deployers;
  }
}

/** A field that was not applied may alter the effect of any change to the deployment. */
export function unappliedGaps(context: RenderContext, task: Task): Gap[] {
  if (context.unapplied.length === 0) return [];
  const paths = [...new Set(context.unapplied.map(({ path }) => `spec.${path}`))];
  const reason = `${paths.join(' and ')} ${paths.length === 1 ? 'is' : 'are'} not applied`;
  return [{ place: task.place, kind: 'skipped', hasAllObjects: true, reason, content: contentOf(context, task) }];
}

/** Deployments that read ConfigMaps and sources wait for those that may create them. */
export function phaseOf(object: DesiredObject): number {
  if (isHelmRelease(object)) return 2;
  return valueAt(object.value, 'spec.postBuild.substituteFrom') === undefined ? 0 : 1;
}

/** Ends a render that was only meant to start a program. */
class Started extends Error {}

/** Starts the first run of kustomize or helm that a task needs, and does not wait for it. */
export function startAhead(context: RenderContext, task: Task): void {
  const render: Tools['render'] = (...run) => {
    context.tools.start(...run);
    throw new Started();
  };
  try {
    task.render({ ...context, tools: { ...context.tools, render } });
  } catch (error) {
    if (!(error instanceof Started || error instanceof RenderError)) throw error;
  }
}
