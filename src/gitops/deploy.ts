import { hash } from 'node:crypto';
import { cached } from '../model/cached.js';
import type { Place } from '../model/place.js';
import { apiGroupOf, type DesiredObject, keyOf, kindOf, nameOf } from './desired/object.js';
import { isEqual } from '../model/equal.js';
import { textAt, valueAt } from '../model/values.js';
import { isApplicationSet, renderApplicationSet } from './render/application-set.js';
import { destinationOf, isApplication, renderApplication } from './render/argo.js';
import { BuildSources } from './render/build-sources.js';
import { emptyRecords, type Gap, type RenderContext, type Rendering, type StagedBuild, startOf } from './render/context.js';
import type { DeployedObject, Deployer } from './delivery.js';
import { fieldsOf } from './fields.js';
import { isFluxKustomization, renderFluxKustomization } from './render/flux.js';
import { isHelmRelease, renderHelmRelease } from './render/helm-release.js';
import { isHelmChart, renderHelmChart } from './render/helm-controller.js';
import { deliveryOf, policyOf } from './policies.js';
import { isSameOn, type Lookup, ProviderIndex, type Staged } from './postponed.js';
import { renderUnit } from './render/render-unit.js';
import { RenderError, type Tools } from './render/tools.js';
import type { Tree } from './tree.js';
import type { Unit } from './render/units.js';

export interface OwnedGap extends Gap {
  /** The deployment, as in `DesiredObject.owners`. */
  readonly owner: string;
  /** The target that lacks objects because of it. */
  readonly target: string;
  /** The files that the deployment read. */
  readonly files: readonly string[];
}

interface Location {
  /** The target that gets the objects. */
  readonly target: string;
  /** The target that has the deployer, with its sources and ConfigMaps. */
  readonly host: string;
}

interface Task extends Location {
  readonly owner: string;
  readonly place: Place;
  readonly parent?: DeployedObject;
  readonly render: (context: RenderContext) => DesiredObject[];
}

interface Postponed extends Task {
  readonly sources: BuildSources;
}

export const isDeployer = (object: DesiredObject): boolean =>
  isFluxKustomization(object) || isHelmRelease(object) || isApplication(object) || isApplicationSet(object) || isHelmChart(object);

/** Deeper chains of Kustomizations and Applications are taken for a loop. The project's own limit. */
const MAX_DEPTH = 12;

/** Renders units and follows the Flux and Argo CD objects in them, as their controllers would. */
export class Deployments {
  /** The objects of each target, which is the name of a cluster or an environment. */
  readonly targets = new Map<string, DeployedObject[]>();
  /** What deploys to each target, by id. */
  readonly deployers = new Map<string, Map<string, Deployer>>();
  /** The deployments that wait for `resume`, by a digest of all that their result depends on. */
  readonly postponed = new Map<string, Postponed>();
  readonly gaps: OwnedGap[] = [];
  /** The deployments that were not postponed. */
  readonly renderings: Rendering[] = [];
  readonly tree: Tree;
  readonly used = new Set<string>();
  /** Those of `used` that were read by a deployment which is not postponed. */
  readonly rendered = new Set<string>();
  /** Whether a Kustomization or an Application deploys files of this repository. */
  hasController = false;
  /** One queue for each phase. */
  private readonly pending: readonly Task[][] = [[], [], []];
  private readonly followed = new Set<string>();
  private readonly locations = new Map<Deployer, Location>();
  private readonly byKind = new Map<string, DeployedObject[]>();
  private readonly providers = new ProviderIndex();
  /** The deployments that were postponed, by all that identifies their task. */
  private readonly staged = new Map<string, Staged>();
  private readonly base: Deployments | undefined;
  private readonly tools: Tools;
  private readonly versionOf: (target: string) => string | undefined;
  private readonly isLazy: boolean;

  /**
   * `isLazy` postpones each run of kustomize or helm whose output cannot lead to further files. What `base` postponed is not
   * staged again if nothing that it read differs.
   */
  constructor(tree: Tree, tools: Tools, versionOf: (target: string) => string | undefined, isLazy: boolean, base: Deployments | undefined) {
    this.tree = tree;
    this.tools = tools;
    this.versionOf = versionOf;
    this.isLazy = isLazy;
    this.base = isEqual(base?.tree.charts, tree.charts) ? base : undefined;
  }

  deploy(units: readonly Unit[], targetOf: (unit: Unit) => string): void {
    for (const unit of units) {
      const target = targetOf(unit);
      const render: Task['render'] = (context) => renderUnit(context, unit);
      this.start({ target, host: target, owner: unit.values ?? unit.path, place: startOf(unit.file), render });
    }
    this.runPending();
  }

  resume(signatures: Iterable<string>): void {
    for (const signature of signatures) this.runPostponed(signature);
    this.runPending();
  }

  locationOf(deployer: Deployer): Location {
    return this.locations.get(deployer)!;
  }

  private runPending(): void {
    for (let queue; (queue = this.pending.find((tasks) => tasks.length > 0)); ) this.start(queue.shift()!);
  }

  private runPostponed(signature: string): void {
    const task = this.postponed.get(signature);
    if (task && this.postponed.delete(signature)) this.render(task);
  }

  private find(host: string, kind: string, name: string | undefined): readonly DesiredObject[] {
    if (name !== undefined)
      for (const { signature, sources } of this.providers.of(host, kind))
        if (this.postponed.has(signature) && sources.declares(name, kind)) this.runPostponed(signature);
    return (this.byKind.get(`${host}\n${kind}`) ?? []).filter((object) => name === undefined || nameOf(object) === name);
  }

  private contextOf({ parent, target, host }: Task): RenderContext {
    return {
      tree: this.tree,
      tools: this.tools,
      kubernetesVersion: this.versionOf(target),
      ...emptyRecords(),
      unapplied: parent ? fieldsOf(kindOf(parent), apiGroupOf(parent), parent.value.spec).filter(({ use }) => use === undefined) : [],
      find: (kind, name) => this.find(host, kind, name),
      postpones: () => false,
    };
  }

  private start(task: Task): void {
    if (!this.isLazy) return this.render(task);
    const { parent, target, host, owner, place } = task;
    const settings = JSON.stringify([parent?.value.metadata, parent?.value.spec]);
    const identity = JSON.stringify([target, host, owner, place, parent?.owners, this.versionOf(target)]) + settings;
    const earlier = this.base?.staged.get(identity);
    const isSame = earlier && isSameOn(earlier, this.tree, (kind, name) => this.find(host, kind, name));
    const staged = isSame ? earlier : this.stageOrRender(task, settings);
    if (!staged) return;
    this.staged.set(identity, staged);
    this.postponed.set(staged.signature, { ...task, sources: staged.sources });
    this.providers.add(target, staged);
    this.register(task, staged, 'unrelated', false);
  }

  /** Undefined if the deployment could not wait, and has been rendered. */
  private stageOrRender(task: Task, settings: string): Staged | undefined {
    const [builds, lookups]: [StagedBuild[], Lookup[]] = [[], []];
    const find: RenderContext['find'] = (kind, name) => {
      const found = this.find(task.host, kind, name);
      lookups.push({ kind, name, found });
      return found;
    };
    const context: RenderContext = { ...this.contextOf(task), find, postpones: (build) => builds.push(build) > 0 };
    const { result: objects, reads } = this.tree.record(() => renderOrRecord(context, task));
    if (builds.length === 0) {
      this.complete(task, context, objects);
      return undefined;
    }
    const referenced = lookups.flatMap(({ name, found }) => (name === undefined ? [] : found.map(({ value }) => JSON.stringify(value))));
    const sources = new BuildSources([settings, ...referenced], builds);
    if (objects.length > 0 || sources.leadsFurther(this.tree)) {
      this.render(task);
      return undefined;
    }
    const names = JSON.stringify([task.target, task.owner, task.parent?.owners, builds.map(({ paths }) => paths)]);
    const signature = hash('sha256', [names, settings, ...referenced, ...builds.flatMap(({ texts }) => texts)].join('\0'));
    return { signature, sources, reads, lookups, used: context.used, charts: context.charts, gaps: context.gaps };
  }

  private render(task: Task): void {
    const context = this.contextOf(task);
    this.complete(task, context, renderOrRecord(context, task));
  }

  private complete(task: Task, context: RenderContext, objects: readonly DesiredObject[]): void {
    const deployer = this.register(task, context, 'complete', objects.length === 0);
    this.renderings.push({
      owner: task.owner,
      target: task.target,
      context,
      objects,
      deployer,
      neighbours: (kind) => this.byKind.get(`${task.host}\n${kind}`) ?? [],
      repeat: (again, parent) => renderOrRecord(again, parent ? { ...task, render: (own) => follow(own, parent) } : task),
    });
    for (const file of context.used) this.rendered.add(file);
    for (const object of objects) this.add(object, deployer, task);
    const files = [...context.used, task.place.file, ...(task.parent?.inputs ?? [])];
    this.gaps.push(
      ...[...context.gaps, ...unappliedGaps(context, task)].map((gap) => ({ ...gap, owner: task.owner, target: task.target, files })),
    );
  }

  /** `state` is its rendering unless a gap leaves out objects. */
  private register(task: Task, { used, gaps, charts }: Staged | RenderContext, state: Deployer['rendering'], isEmpty: boolean): Deployer {
    const { parent, target, owner, place } = task;
    for (const file of used) this.used.add(file);
    this.hasController ||= parent !== undefined && (isApplication(parent) || isFluxKustomization(parent)) && used.size > 0;
    const rendering = gaps.some(({ hasAllObjects }) => !hasAllObjects) ? 'partial' : state;
    const deployer: Deployer = {
      ...policyOf(parent, rendering === 'complete' && isEmpty),
      id: owner,
      place,
      object: parent,
      charts,
      rendering,
    };
    cached(this.targets, target, () => []);
    cached(this.deployers, target, () => new Map()).set(owner, deployer);
    this.locations.set(deployer, task);
    return deployer;
  }

  private add(rendered: DesiredObject, deployer: Deployer, { target, owner, parent }: Task): void {
    const inputs = parent ? [...rendered.inputs, parent.place.file, ...parent.inputs] : rendered.inputs;
    const object = { ...rendered, inputs, owners: [...(parent?.owners ?? []), owner], delivery: deliveryOf(deployer, rendered) };
    cached(this.targets, target, () => []).push(object);
    cached(this.byKind, `${target}\n${kindOf(object)}`, () => []).push(object);
    if (!isDeployer(object)) return;
    const identity = JSON.stringify([target, object.value]);
    if (this.followed.has(identity)) return;
    this.followed.add(identity);
    const remote = destinationOf(object) ?? textAt(object.value, 'spec.kubeConfig.secretRef.name')?.replace(/-kubeconfig$/, '');
    const task = { target: remote ?? target, host: target, owner: keyOf(object), place: object.place, parent: object };
    this.pending[phaseOf(object)]!.push({ ...task, render: (context) => follow(context, object) });
  }
}

function follow(context: RenderContext, deployer: DesiredObject): DesiredObject[] {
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
function renderOrRecord(context: RenderContext, task: Task): DesiredObject[] {
  try {
    return task.render(context);
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    // If a part was left out, such as a remote base that a patch needs, the failure may be ours.
    const omitted = context.gaps.find(({ hasAllObjects }) => !hasAllObjects);
    context.gaps.push({
      place: task.place,
      content: contentOf(context, task),
      error: error.message,
      kind: omitted ? 'incomplete' : 'failed',
      reason: omitted ? `${omitted.reason}, and the rest does not render: ${error.message}` : error.message,
    });
    return [];
  }
}

/** A field that was not applied may alter the effect of any change to the deployment. */
function unappliedGaps(context: RenderContext, task: Task): Gap[] {
  if (context.unapplied.length === 0) return [];
  const paths = [...new Set(context.unapplied.map(({ path }) => `spec.${path}`))];
  const reason = `${paths.join(' and ')} ${paths.length === 1 ? 'is' : 'are'} not applied`;
  return [{ place: task.place, kind: 'skipped', hasAllObjects: true, reason, content: contentOf(context, task) }];
}

/** Deployments that read ConfigMaps and sources wait for those that may create them. */
function phaseOf(object: DesiredObject): number {
  if (isHelmRelease(object)) return 2;
  return valueAt(object.value, 'spec.postBuild.substituteFrom') === undefined ? 0 : 1;
}
