/** What the commands of a plan do to objects that pods, routes and APIs refer to. */
import { runtimeEdgesTo } from '../../../kubernetes/dependencies/dependents.js';
import { entityId, nameOfEntity, workloadId } from '../../../kubernetes/dependencies/entity.js';
import { type EntityName } from '../../../model/edge.js';
import { type EntityId } from '../../../model/edge.js';
import { isNamespaced, kindNamed } from '../../../kubernetes/dependencies/object-name.js';
import { isGenerated, type StartReference, startReferencesTo } from '../../../kubernetes/dependencies/start-references.js';
import type { CreatedObject } from '../../../model/edits.js';
import { type Call, callsOf, hasTag, isReadOnlyCall } from '../../../model/effects.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, type Step } from '../../../model/plan.js';
import type { Cause, TimelineStep } from '../../../model/timeline.js';
import type { ScenarioChoices } from '../engine/choices.js';

/** A named object. Without a namespace in the command, it is the one object of that name, or the one in `default`. */
function idOf(inventory: Inventory, word: string, name: string, namespace: string | undefined): EntityId | undefined {
  const kind = kindNamed(word.replace(/\..*/, ''));
  if (kind === undefined) return undefined;
  if (!isNamespaced(kind) || namespace !== undefined) return entityId(kind, isNamespaced(kind) ? namespace : undefined, name);
  const isCandidate = (id: EntityId): boolean => id.startsWith(`${kind} `) && nameOfEntity(id).name === name;
  const known = [...(inventory.objects?.keys() ?? [])].filter(isCandidate);
  const [only, ...others] = new Set([...known, ...startReferencesTo(inventory, isCandidate).map(({ target }) => target)]);
  return only !== undefined && others.length === 0 ? only : entityId(kind, 'default', name);
}

/** What pods may need of some Helm releases. The loss of their workloads and Services is observed in the pods. */
function ownedBy({ objects }: Inventory, releases: readonly string[], namespace: string | undefined): EntityId[] {
  const isRelease = ({ kind, name, namespace: own }: EntityName): boolean =>
    kind === 'Release' && releases.includes(name) && own === (namespace ?? own);
  return [...(objects?.values() ?? [])]
    .filter(({ kind }) => /^(?:ConfigMap|Secret|ServiceAccount|PriorityClass|RuntimeClass)$/.test(kind))
    .flatMap(({ id, references }) => (references.some(({ target }) => isRelease(nameOfEntity(target))) ? id : []));
}

/** Helm deletes what a chart no longer has. That matters only if something outside the new chart refers to it. */
const isPruned = (inventory: Inventory, id: EntityId, kept: readonly CreatedObject[]): boolean =>
  !isAmong(id, kept) && usersOf(inventory, id).some((user) => !isAmong(user, kept) && !isInRelease(inventory, user, id));

function isInRelease({ objects }: Inventory, user: EntityId, id: EntityId): boolean {
  const releaseOf = (one: EntityId) => objects?.get(one)?.references.find(({ target }) => target.startsWith('Release '))?.target;
  return releaseOf(user) === releaseOf(id);
}

const namedBy = memoize((inventory: Inventory) =>
  memoize(({ objects, effect, creates, rolls }: Call): readonly EntityId[] => {
    if (creates && rolls?.kind === 'Release')
      return ownedBy(inventory, [rolls.name], rolls.namespace).filter((id) => isPruned(inventory, id, creates));
    if (effect.kind === 'uninstall') return ownedBy(inventory, effect.releases, effect.namespace);
    return (objects?.named ?? []).flatMap(({ kind, name }) => idOf(inventory, kind, name, objects!.namespace) ?? []);
  }),
);

const deletes = ({ objects, effect, rendered }: Call): boolean =>
  objects?.verb === 'delete' || effect.kind === 'uninstall' || rendered !== undefined;

/** A manifest or a chart may define any object, unless it was read. */
const mayCreate = (call: Call): boolean =>
  !isReadOnlyCall(call) &&
  call.effect.kind !== 'uninstall' &&
  (call.program === 'helm' ||
    call.rolls?.kind === 'Addon' ||
    call.manifest !== undefined ||
    /^(?:create|apply|replace)\b/.test(call.subcommand ?? ''));

function isAmong(id: EntityId, objects: readonly CreatedObject[]): boolean {
  const { kind, name, namespace } = nameOfEntity(id);
  return objects.some((one) => one.kind === kind && one.name === name && (!namespace || namespace === (one.namespace ?? namespace)));
}

const usersOf = (inventory: Inventory, id: EntityId): EntityId[] => [
  ...startReferencesTo(inventory, (target) => target === id).map(({ workload }) => workloadId(workload)),
  ...runtimeEdgesTo(inventory, id).map(({ from }) => from),
];

/** Whether a call creates an object. `maybe` includes a change to what refers to it, after which it may no longer be needed. */
function createsObject(inventory: Inventory, call: Call, id: EntityId): 'yes' | 'no' | 'maybe' {
  const { creates, rolls } = call;
  if (!mayCreate(call)) return 'no';
  if (!creates) return rolls?.kind === 'Release' && ownedBy(inventory, [rolls.name], rolls.namespace).includes(id) ? 'yes' : 'maybe';
  if (isAmong(id, creates)) return 'yes';
  const users = usersOf(inventory, id);
  return users.length > 0 && users.every((user) => isAmong(user, creates)) ? 'maybe' : 'no';
}

const answerOf = memoize((inventory: Inventory) =>
  memoize((call: Call) => {
    const answers = new Map<EntityId, ReturnType<typeof createsObject>>();
    return (id: EntityId) => answers.getOrInsertComputed(id, () => createsObject(inventory, call, id));
  }),
);

export interface DeletedObject {
  readonly id: EntityId;
  readonly references: readonly StartReference[];
}

/** The objects that the steps delete, that something refers to, and that no controller is known to create again. */
export const deletedObjectsOf = memoize((inventory: Inventory) =>
  memoize((steps: readonly Step[]): readonly DeletedObject[] => {
    const calls = actionsOf(steps).flatMap(callsOf);
    const ids = new Set(calls.flatMap((call) => (deletes(call) ? namedBy(inventory)(call) : [])));
    if (ids.size === 0) return [];
    const references = startReferencesTo(inventory, (id) => ids.has(id));
    return [...ids]
      .map((id) => ({ id, references: references.filter(({ target }) => target === id) }))
      .filter(({ id, references: own }) => (own.length > 0 || runtimeEdgesTo(inventory, id).length > 0) && !isGenerated(inventory, id));
  }),
);

export interface ObjectChanges {
  /** Takes in the steps that have begun since the last call. */
  readonly follow: (steps: readonly TimelineStep[]) => void;
  /** Undefined if no step has deleted it, or a later step has created it again. If that is unknown, both are simulated. */
  readonly deletionOf: (id: EntityId) => Cause | undefined;
  /** Whether a step so far has created an object that was missing from the start. If that is unknown, both are simulated. */
  readonly isCreated: (id: EntityId) => boolean;
  /** The last step so far that edits one of the objects by name, or else the last that applies unknown manifests. */
  readonly editOf: (ids: readonly EntityId[]) => { readonly step: string; readonly isNamed: boolean } | undefined;
  readonly hasDeletedClaims: () => boolean;
  /** Whether a step has deleted a Job or waited for its completion. */
  readonly isJobOver: (namespace: string, name: string) => boolean;
}

export function createObjectChanges(inventory: Inventory, choices: ScenarioChoices): ObjectChanges {
  /** `since` is the number of creating steps before the deletion. */
  const deletions = new Map<EntityId, { readonly cause: Cause; readonly since: number }>();
  const finished = new Set<EntityId>();
  const creations: { readonly step: ActionStep; readonly call?: Call }[] = [];
  const edits: { readonly step: string; readonly id: EntityId }[] = [];
  let hasDeletedClaims = false;
  let seen = 0;

  /** `likely` answers for steps whose content is unknown. */
  function isCreated(id: EntityId, since: number, likely: boolean): boolean {
    const answers = creations.slice(since).map(({ step, call }) => ({ step, answer: call ? answerOf(inventory)(call)(id) : 'maybe' }));
    if (answers.some(({ answer }) => answer === 'yes')) return true;
    const step = answers.findLast(({ answer }) => answer === 'maybe')?.step;
    if (!step) return false;
    const again = likely ? ' again' : '';
    const options = [
      { option: 'yes', clause: `the plan creates ${id}${again}` },
      { option: 'no', clause: `the plan does not create ${id}${again}` },
    ];
    if (!likely) options.reverse();
    const chosen = choices.fact({
      key: `creation of ${id}${again}`,
      options: options.map(({ option }) => option),
      what: `whether the plan creates ${id}${again}`,
      clauses: options.map(({ clause }) => clause),
      place: placeOf(step, 'action'),
    });
    return options[chosen]!.option === 'yes';
  }

  function apply({ step, from }: TimelineStep): void {
    if (step.action === 'apply') creations.push({ step });
    hasDeletedClaims ||= hasTag(step, 'deletes-volume-claims');
    for (const call of callsOf(step)) {
      if (mayCreate(call)) creations.push({ step, call });
      for (const id of call.objects || deletes(call) ? namedBy(inventory)(call) : []) {
        if (call.objects?.verb === 'edit') edits.push({ step: step.id, id });
        else finished.add(id);
        if (!deletes(call)) continue;
        const cause = {
          at: from,
          code: 'object-deleted' as const,
          event: `${step.id} deletes ${id}`,
          label: `deletes ${id}`,
          place: placeOf(step, 'command'),
        };
        deletions.set(id, { cause, since: creations.length });
      }
    }
  }

  return {
    follow(steps) {
      for (; seen < steps.length; seen++) apply(steps[seen]!);
    },
    deletionOf(id) {
      const deletion = deletions.get(id);
      return deletion && !isCreated(id, deletion.since, true) ? deletion.cause : undefined;
    },
    isCreated: (id) => isCreated(id, 0, false),
    editOf(ids) {
      const named = edits.findLast(({ id }) => ids.includes(id));
      if (named) return { step: named.step, isNamed: true };
      const applied = creations.findLast(({ call }) => !call || ids.some((id) => answerOf(inventory)(call)(id) !== 'no'));
      return applied && { step: applied.step.id, isNamed: false };
    },
    hasDeletedClaims: () => hasDeletedClaims,
    isJobOver: (namespace, name) => [`${namespace}/${name}`, `${namespace}/*`, '*/*'].some((path) => finished.has(`Job ${path}`)),
  };
}
