/** The changes that may keep one workload available during a drain, the smallest first. */
import { installationsByWorkload } from '../../../kubernetes/addons/installations.js';
import { dnsLabel, dnsSubdomain, labelValue, qualifiedName } from '../../../kubernetes/formats.js';
import { deployersAmong, reconciles } from '../../../kubernetes/reconcilers.js';
import { rolloutPace } from '../../../kubernetes/rolling-update.js';
import { matchesRequirement, requirementsOf } from '../../../kubernetes/selector.js';
import { servingOf } from '../../../kubernetes/serving.js';
import { uniqueBy } from '../../../model/collections.js';
import { type Inventory, type Workload, workloadPath } from '../../../model/inventory.js';
import type { WorkloadChange } from '../../../model/patches.js';
import { textAt, valuesAt } from '../../../model/values.js';
import { addBudget, relaxBudget, selectorOfObject } from './budgets.js';
import type { InputObject, Objects } from './objects.js';
import { child, quietCursor } from '../../../model/cursor.js';
import { ownerReferences } from '../../../input/read/kubectl/references/owners.js';
import { workloadsIn } from '../../../kubernetes/dependencies/selected-pods.js';
import {
  isTooStrict,
  newBudget,
  type Redundancy,
  relaxedBudget,
  replicaAboveBudget,
  type Replicated,
  secondReplica,
} from '../redundancy.js';
import { addReplicas } from './replicas.js';
import { isRefusal, type Refusal, type Step, type Target } from './step.js';
import { changeTemplate } from './template.js';

/** A change that is yet to be verified. */
export interface Option {
  readonly workload: Workload;
  readonly change: WorkloadChange;
  /** Their number afterwards. */
  readonly replicas: number;
  /** `anywhere`: a rollout replaces the pods. `spread`: with a constraint that keeps them apart. */
  readonly moves: 'nowhere' | 'anywhere' | 'spread';
  readonly omissions: readonly string[];
}

export interface Options {
  readonly options: readonly (Option | Refusal)[];
  /** False if the input lacks the workload's object, or an add-on's model knows the workload better. */
  readonly isExamined: boolean;
}

/** The numbers of the nodes that a workload's constraints allow, and of those that can take one more of its pods now. */
export type Room = (workload: Workload) => { readonly eligible: number; readonly fitting: number };

interface Surroundings {
  readonly inventory: Inventory;
  readonly objects: Objects;
  readonly room: Room;
}

/** What the workload suffers from. Without a harm, only its notes are removed. */
export interface Need {
  readonly isHarmed: boolean;
  /** A drain that harms the workload evicts several of its pods. */
  readonly isCrowded: boolean;
  /** The owner is taken to allow several pods. Such options only show whether to ask. */
  readonly assumesYes?: boolean;
}

interface Variant extends Redundancy {
  readonly spread?: true;
  readonly sleep: boolean;
}

const KINDS: ReadonlySet<string | undefined> = new Set(['Deployment', 'StatefulSet', 'ReplicaSet']);

/** Only such names and labels reach a command. An object of a real cluster has no others. */
function hasValidNames(object: InputObject): boolean {
  const requirements = requirementsOf(selectorOfObject(object) ?? {});
  return (
    dnsLabel.test(object.namespace) &&
    dnsSubdomain.test(object.name) &&
    valuesAt(object.value, 'spec.template.spec.containers').every((container) => dnsLabel.test(textAt(container, 'name') ?? '')) &&
    requirements.every(
      (one) => qualifiedName.test(one.key) && (one.values ?? []).every(labelValue.test) && matchesRequirement('', one) !== undefined,
    )
  );
}

const INVALID: Refusal = { reason: 'it has a name or a selector that the API server would reject' };

function targetOf({ inventory, objects, room }: Surroundings, workload: Workload, object: InputObject): Target | Refusal {
  const { replicas, pods = [], budget } = workload;
  const selector = selectorOfObject(object);
  if (replicas === undefined || !selector || requirementsOf(selector).length === 0)
    return { reason: 'its object lacks replicas or a selector' };
  if (!hasValidNames(object)) return INVALID;
  const ready = pods.filter((pod) => pod.ready !== false && pod.node !== undefined).length;
  if (ready < replicas)
    return { reason: `only ${ready} of its ${replicas} replicas ${ready === 1 ? 'is' : 'are'} Ready: repair that first` };
  if (pods.length > replicas) return { reason: 'it has more pods than replicas: ask again when its rollout has ended' };
  if (budget?.others) return { reason: 'several PodDisruptionBudgets select its pods: keep only one' };
  const { eligible, fitting } = room(workload);
  if (eligible < 2) return { reason: 'no other node may run its pods' };
  const noRoom = fitting > 0 ? undefined : 'no node can take a further pod';
  return { inventory, objects, workload, object, selector, replicas, noRoom };
}

function replicatedOf({ inventory, workload, replicas }: Target): Replicated {
  const { kind, budget } = workload;
  const others = budget ? workloadsIn(inventory, workload.namespace).filter((one) => one !== workload && one.budget === budget) : [];
  return { kind, replicas, budget, others: others.map((one) => ({ kind: one.kind, replicas: one.replicas ?? one.pods?.length })) };
}

/** The scheduler may put any two pods on one node, unless a hard constraint prevents that. So replicas alone are not enough. */
function variantsOf(target: Target, { isHarmed }: Need): Variant[] {
  const { spreading, hostPorts } = target.workload;
  const current = replicatedOf(target);
  const scaled = { ...current, ...(isHarmed && secondReplica(current)) };
  const { replicas } = scaled;
  const mayShareNode = replicas > 1 && spreading !== 'required' && !hostPorts?.length;
  const apart: Omit<Variant, 'sleep'>[] = mayShareNode ? [newBudget(scaled) ?? { replicas }, { replicas, spread: true }] : [{ replicas }];
  const shapes: typeof apart =
    isHarmed && isTooStrict(scaled) ? [relaxedBudget, replicaAboveBudget].flatMap((entry) => entry(scaled) ?? []) : apart;
  return [true, false].flatMap((sleep) => shapes.flatMap((shape) => (sleep || !shape.spread ? { ...shape, sleep } : [])));
}

const deployersOf = ({ kind, namespace, name, value }: InputObject): string[] =>
  deployersAmong(ownerReferences(child(quietCursor(value), 'metadata')!, kind, namespace, name));

function optionOf(
  target: Target,
  { replicas, limit, spread, sleep }: Variant,
  { isHarmed, isCrowded, assumesYes }: Need,
): Option | Refusal | undefined {
  const { inventory, workload, object, objects } = target;
  const lacksProbe = servingOf(inventory, workload)?.lacksProbe === true;
  const addsRedundancy =
    replicas > target.replicas || (limit && workload.budget) !== undefined || ((limit ?? spread) !== undefined && isCrowded);
  // The harm then has its cause elsewhere, such as in a dependency.
  if (isHarmed && !addsRedundancy && !lacksProbe) return undefined;
  const scale = replicas > target.replicas ? addReplicas(target, replicas, assumesYes) : undefined;
  if (scale && isRefusal(scale)) return scale;
  const budget = limit && (workload.budget ? relaxBudget : addBudget)(target, limit);
  if (budget && isRefusal(budget)) return budget;
  const template = changeTemplate(target, replicas, { spread: spread === true, sleep });
  if (isRefusal(template)) return template;
  const { step: rollout, addsProbe, addsSleep, omissions } = template;
  if (!addsProbe && !(isHarmed ? addsRedundancy : addsSleep)) return omissions[0] === undefined ? undefined : { reason: omissions[0] };
  // A rollout that surges goes first, so that no further pod starts without the probe or stops without the sleep.
  const surges = rolloutPace(workload, target.replicas).unavailable === 0;
  const steps = [...(surges ? [rollout, scale] : [scale, rollout]), budget].filter((step): step is Step => step !== undefined);
  const touched = [object, ...steps.flatMap(({ patch }) => objects.copiesOf(patch))];
  if (!touched.every(({ name }) => dnsSubdomain.test(name))) return INVALID;
  const change = {
    target: { kind: object.kind, namespace: object.namespace, name: object.name },
    summary: steps.flatMap(({ summary }) => summary),
    patches: steps.map(({ patch }) => patch),
    commands: steps.flatMap(({ commands }) => commands),
    caveats: [...steps.flatMap(({ caveats }) => caveats), ...omissions.map((text) => `Note that ${text}.`)],
    isReverted: touched.slice(1).flatMap(deployersOf).some(reconciles),
    owners: [...new Set(touched.flatMap(deployersOf))],
  };
  return { workload, change, replicas, moves: spread ? 'spread' : rollout ? 'anywhere' : 'nowhere', omissions };
}

export function optionsFor(surroundings: Surroundings, workload: Workload, need: Need): Options {
  const { kind = '', namespace = 'default', name } = workload;
  const unexamined = (reason: string): Options => ({ options: [{ reason }], isExamined: false });
  if (installationsByWorkload(surroundings.inventory).has(workloadPath(workload)))
    return unexamined('it is part of an add-on, which has its own rules for replicas and budgets');
  const [object] = surroundings.objects.copiesOf({ kind, namespace, name });
  if (kind !== '' && !KINDS.has(kind)) return unexamined(`it is a ${kind}, and only Deployments, StatefulSets and ReplicaSets are patched`);
  if (!object)
    return unexamined(`the input lacks its object with the selector${surroundings.inventory.isCollected ? '' : ': run premortem collect'}`);
  const target = targetOf(surroundings, workload, object);
  const all = isRefusal(target) ? [target] : variantsOf(target, need).flatMap((variant) => optionOf(target, variant, need) ?? []);
  return { options: uniqueBy(all, (one) => (isRefusal(one) ? one.reason : one.change.commands.join('\n'))), isExamined: true };
}
