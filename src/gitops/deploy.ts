import { hash } from 'node:crypto';
import { isEqual } from '../model/values.js';
import { apiGroupOf, type DesiredObject, keyOf, kindOf, nameOf } from '../input/read/desired-object.js';
import { isApplication, isFluxKustomization, isDeployer } from './deployer-kinds.js';
import { BuildSources, SourceTexts } from './render/build-sources.js';
import { emptyRecords, type Gap, type RenderContext, type Rendering, type StagedBuild, startOf } from './render/context.js';
import type { DeployedObject, Deployer } from './delivery.js';
import { fieldsOf } from './fields.js';
import { withoutVariableNames } from './render/flux.js';
import { deliveryOf, policyOf } from './policies.js';
import { isSameOn, type Lookup, ProviderIndex, type Staged } from './postponed.js';
import { renderUnit } from './render/render-unit.js';
import type { Tools } from './render/tools.js';
import { targetOfDeployer } from './repository.js';
import type { Tree } from './tree.js';
import type { Unit } from './render/units.js';
import { follow, type Location, phaseOf, renderOrRecord, startAhead, type Task, unappliedGaps } from './task.js';

export interface OwnedGap extends Gap {
  /** The deployment, as in `DesiredObject.owners`. */
  readonly owner: string;
  /** The target that lacks objects because of it. */
  readonly target: string;
  /** The files that the deployment read. */
  readonly files: readonly string[];
}

export const deploymentId = ({ target, owner }: Pick<Task, 'target' | 'owner'>): string => `${target}\n${owner}`;

export const targetOfDeployment = (id: string): string => id.slice(0, id.indexOf('\n'));

export interface RenderPolicy {
  /** Postpones each run of kustomize or helm whose output cannot lead to further files. */
  readonly isLazy: (target: string) => boolean;
  /** The head shows that a controller deploys the repository, through a root that does not build in the base. */
  readonly isRootRepaired?: true;
  /** The tools for a `deploymentId`, or for a render outside any deployment. They differ only in `allowRemote`. */
  readonly toolsOf: (id?: string) => Tools;
}

/** What templates can learn about the cluster of a target. */
type Capabilities = (target: string) => Pick<RenderContext, 'kubernetesVersion' | 'servedApis'>;

interface Postponed extends Task {
  readonly sources: BuildSources;
}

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
  private readonly tasks = new Map<Deployer, Task>();
  private readonly started = new Set<Task>();
  private readonly texts: SourceTexts;
  private readonly byKind = new Map<string, DeployedObject[]>();
  private readonly providers = new ProviderIndex();
  /** The deployments that were postponed, by all that identifies their task. */
  private readonly staged = new Map<string, Staged>();
  private readonly stagedInBase: ReadonlyMap<string, Staged> | undefined;
  private readonly base: Deployments | undefined;
  private readonly policy: RenderPolicy;
  private readonly capabilitiesOf: Capabilities;

  /** What `base` postponed is not staged again if nothing that it read differs. */
  constructor(tree: Tree, policy: RenderPolicy, base: Deployments | undefined, capabilitiesOf: Capabilities) {
    this.tree = tree;
    this.policy = policy;
    this.capabilitiesOf = capabilitiesOf;
    this.base = base;
    this.texts = base?.texts ?? new SourceTexts();
    this.stagedInBase = isEqual(base?.tree.charts, tree.charts) ? base?.staged : undefined;
  }

  deploy(units: readonly Unit[], targetOf: (unit: Unit) => string): void {
    const tasks = units.map((unit): Task => {
      const target = targetOf(unit);
      return {
        target,
        host: target,
        owner: unit.values ?? unit.path,
        place: startOf(unit.file),
        render: (context) => withoutVariableNames(renderUnit(context, unit)),
      };
    });
    this.pending[0]!.push(...tasks);
    this.runPending();
  }

  resume(signatures: Iterable<string>): void {
    for (const queue = [...signatures]; queue.length > 0;) {
      const next = queue.slice(1, 1 + this.policy.toolsOf().lanes).flatMap((signature) => this.postponed.get(signature) ?? []);
      this.startAhead(next, () => false);
      this.runPostponed(queue.shift()!);
    }
    this.runPending();
  }

  /** A cluster that a merge generator names only on the other side is registered on this side too, and gets the defaults. */
  addClustersOf(other: Deployments): void {
    const named = new Map(other.renderings.map((rendering) => [deploymentId(rendering), rendering.context.namedClusters]));
    for (const [index, rendering] of this.renderings.entries()) {
      const { context, deployer, objects } = rendering;
      const otherClusters = named.get(deploymentId(rendering)) ?? [];
      if (otherClusters.length === 0 || isEqual(otherClusters, context.namedClusters)) continue;
      const known = new Set(objects.map(keyOf));
      const all = rendering.repeat({ ...context, ...emptyRecords(), otherClusters }, undefined);
      this.renderings[index] = { ...rendering, objects: all, context: { ...context, otherClusters } };
      for (const { registered, ...object } of all.filter((one) => !known.has(keyOf(one))))
        this.add({ ...object, ...(registered && { registered: { ...registered, isAssumed: true } }) }, deployer, this.tasks.get(deployer)!);
    }
    this.runPending();
  }

  locationOf(deployer: Deployer): Location {
    return this.tasks.get(deployer)!;
  }

  private runPending(): void {
    for (let queue; (queue = this.pending.find((tasks) => tasks.length > 0));) this.start(queue.shift()!);
  }

  private runPostponed(signature: string): void {
    const task = this.postponed.get(signature);
    if (task && this.postponed.delete(signature)) this.render(task);
  }

  private find(host: string, kind: string, name: string | undefined): readonly DesiredObject[] {
    if (name !== undefined)
      for (const { signature, sources } of this.providers.of(host, kind))
        if (this.postponed.has(signature) && sources.declares(name, kind)) this.runPostponed(signature);
    return this.findRendered(host, kind, name);
  }

  private findRendered(host: string, kind: string, name?: string): readonly DeployedObject[] {
    return (this.byKind.get(`${host}\n${kind}`) ?? []).filter((object) => name === undefined || nameOf(object) === name);
  }

  /** Lets the other cores work on the tasks that come next. The results stay in the order of the tasks. */
  private startAhead(tasks: readonly Task[], postpones: RenderContext['postpones']): void {
    for (const task of tasks.filter((one) => !this.started.has(one))) {
      this.started.add(task);
      startAhead({ ...this.contextOf(task), find: (kind, name) => this.findRendered(task.host, kind, name), postpones }, task);
    }
  }

  private contextOf({ parent, target, host, owner }: Task): RenderContext {
    return {
      tree: this.tree,
      tools: this.policy.toolsOf(deploymentId({ target, owner })),
      ...this.capabilitiesOf(target),
      ...emptyRecords(),
      unapplied: parent ? fieldsOf(kindOf(parent), apiGroupOf(parent), parent.value.spec).filter(({ use }) => use === undefined) : [],
      find: (kind, name) => this.find(host, kind, name),
      postpones: () => false,
    };
  }

  private start(task: Task): void {
    if (!this.policy.isLazy(task.target) || this.policy.toolsOf(deploymentId(task)).allowRemote) return this.render(task);
    const { parent, target, host, owner, place } = task;
    const settings = JSON.stringify([parent?.value.metadata, parent?.value.spec]);
    const identity = JSON.stringify([target, host, owner, place, parent?.owners, this.capabilitiesOf(target).kubernetesVersion]) + settings;
    const earlier = this.stagedInBase?.get(identity);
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
    const sources = new BuildSources([settings, ...referenced], builds, this.texts);
    if (objects.length > 0 || sources.leadsFurther(this.tree)) {
      this.render(task);
      return undefined;
    }
    const names = JSON.stringify([task.target, task.owner, task.parent?.owners, builds.map(({ paths }) => paths)]);
    const signature = hash('sha256', names + sources.digests());
    return { signature, sources, reads, lookups, used: context.used, charts: context.charts, gaps: context.gaps };
  }

  private render(task: Task): void {
    const next = this.pending.find((tasks) => tasks.length > 0)?.slice(0, this.policy.toolsOf().lanes) ?? [];
    this.startAhead(next, (build) => this.policy.isLazy(task.target) && !new BuildSources([], [build], this.texts).leadsFurther(this.tree));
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
      neighbours: (kind) => this.findRendered(task.host, kind),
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
    this.targets.getOrInsertComputed(target, () => []);
    this.deployers.getOrInsertComputed(target, () => new Map()).set(owner, deployer);
    this.tasks.set(deployer, task);
    return deployer;
  }

  private add(rendered: DesiredObject, deployer: Deployer, { target, owner, parent }: Task): void {
    const inputs = parent ? [...rendered.inputs, parent.place.file, ...parent.inputs] : rendered.inputs;
    const object = { ...rendered, inputs, owners: [...(parent?.owners ?? []), owner], delivery: deliveryOf(deployer, rendered) };
    this.targets.getOrInsertComputed(target, () => []).push(object);
    this.byKind.getOrInsertComputed(`${target}\n${kindOf(object)}`, () => []).push(object);
    if (!isDeployer(object)) return;
    const identity = JSON.stringify([target, object.value]);
    if (this.followed.has(identity)) return;
    this.followed.add(identity);
    // A deployer that is not updated goes on with its former settings.
    const existing = object.delivery.update === 'never' ? this.base?.findRendered(target, kindOf(object), nameOf(object)) : undefined;
    const former = existing?.find((other) => keyOf(other) === keyOf(object));
    const applied = former ? { ...object, value: former.value } : object;
    const task = { target: targetOfDeployer(applied, target), host: target, owner: keyOf(object), place: object.place, parent: applied };
    this.pending[phaseOf(object)]!.push({ ...task, render: (context) => follow(context, applied) });
  }
}
