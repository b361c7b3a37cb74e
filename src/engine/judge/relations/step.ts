import { certainProblems, judgeCorefile } from '../../../kubernetes/corefile/edit.js';
import { workloadRank } from '../../../kubernetes/dependencies/audience.js';
import { distributionOn } from '../../../kubernetes/platforms/components.js';
import { actionsWith, hasTrait, modeOf } from '../../../model/actions.js';
import { applySet } from '../../../model/configure.js';
import { findNode, isControlPlane, type Inventory } from '../../../model/inventory.js';
import { memoizePerKey } from '../../../model/memoize.js';
import { NodeSet } from '../../../model/node-set.js';
import { placeOf } from '../../../model/place.js';
import { type Action, type ActionStep, actionsOf, isExcerpt } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { hasTag, tagsOf, declaresStop } from '../../../model/effects.js';
import { commandsOf, effectsOf } from '../facts/commands.js';
import { emptiesNodes } from '../facts/empties-nodes.js';
import { networkPluginOf } from '../facts/network-plugin.js';
import { laterRestarts } from '../facts/reach.js';
import { placesOf, relation } from '../relation.js';
import { takenInBatches } from '../facts/batches.js';
import { nodesOf, partsOf, stepsOnSameNodes } from '../facts/targets.js';
import { qualifiedName } from '../../../model/resource.js';
import { STEP_FIELDS } from '../facts/step-fields.js';
import { type SingleNodeWorkload, singleNodeWorkloads } from '../facts/single-node-workloads.js';

const UNDOES = new Set<Action>([...actionsWith('clearsCordon'), 'shutdown']);

const STARTS = actionsWith('bootsHost', 'discardsHost');

const REBOOTS = actionsWith('hostReturns');

/** Whether later steps apply one of the `undoes` actions to every node of an execution. */
function isUndone(steps: readonly TimelineStep[], execution: TimelineStep, inventory: Inventory, undoes: ReadonlySet<Action>): boolean {
  const undoing = stepsOnSameNodes(steps, execution, inventory).filter((later) => later.from >= execution.from && undoes.has(later.action));
  // Fast path: usually a step of the same `each` undoes it for the same batch.
  if (undoing.some(({ parts }) => parts.length > 0 && parts === execution.parts)) return true;
  const left = new NodeSet(partsOf(execution, inventory));
  for (const later of undoing) left.remove(partsOf(later, inventory));
  return left.isEmpty();
}

/** The nodes that are fully drained at a given time and not uncordoned since. */
function drainedAt(steps: readonly TimelineStep[], inventory: Inventory): (at: number) => NodeSet {
  const changes = steps
    .flatMap((execution) => {
      const drained = emptiesNodes(execution.step);
      return drained === undefined ? [] : [{ at: drained ? execution.to : execution.from, drained, parts: partsOf(execution, inventory) }];
    })
    .sort((a, b) => a.at - b.at);
  const drained = new NodeSet();
  let next = 0;
  // Callers must pass times in ascending order.
  return (at) => {
    for (; next < changes.length && changes[next]!.at <= at; next++) {
      if (changes[next]!.drained) drained.add(changes[next]!.parts);
      else drained.remove(changes[next]!.parts);
    }
    return drained;
  };
}

const nameOf = ({ workload }: SingleNodeWorkload): string => qualifiedName(workload);

const hasReplicas = ({ workload, pods }: SingleNodeWorkload): boolean => pods > 1 && workload.kind !== 'Job';

const mostFeltFirst = (workloads: readonly SingleNodeWorkload[], inventory: Inventory): string[] =>
  workloads
    .map(({ workload }) => ({ name: qualifiedName(workload), rank: workloadRank(inventory, workload) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ name }) => name);

function startsServer({ action, component }: ActionStep, names: readonly string[], inventory: Inventory): boolean {
  const isService = hasTrait(action, 'restartsProcess') && (distributionOn(component) ?? 'agents') !== 'agents';
  return (isService || hasTrait(action, 'bootsHost')) && names.flatMap((name) => findNode(inventory, name) ?? []).some(isControlPlane);
}

export const step = relation({
  name: 'step',
  momentary: true,
  what: 'A simulated step, or one batch of a step.',
  example: 'step.action == "drain" && step.atOnce > 10',
  fields: STEP_FIELDS,
  rows(world) {
    const { timeline, whole, plan, inventory } = world;
    const commands = commandsOf(world);
    const effects = effectsOf(world);
    const restarted = laterRestarts(world);
    const all = (whole ?? { timeline }).timeline;
    const empty = drainedAt(all.steps, inventory);
    const hasSeveralNodes = inventory.nodes.length > 1 || (inventory.nodes[0]?.count ?? 1) > 1;
    const counts = new Map<string, number>();
    const goneNodes = [
      ...new Set(all.steps.flatMap((execution) => (hasTrait(execution.action, 'discardsHost') ? nodesOf(execution, inventory) : []))),
    ];
    for (const { step: one, nodeCount } of all.steps) counts.set(one.id, (counts.get(one.id) ?? 0) + nodeCount);
    // Steps behind a stuck gate are not simulated, so fall back to the plan as written.
    const later = all.stuck === undefined ? [] : actionsOf((whole ?? { plan }).plan.steps).map(({ action }) => action);
    const leaves = (execution: TimelineStep, undoes: ReadonlySet<Action>) =>
      !isExcerpt(plan) &&
      !plan.endsEarly &&
      !later.some((action) => undoes.has(action)) &&
      !isUndone(all.steps, execution, inventory, undoes);
    const leavesCordoned = (execution: TimelineStep) => hasTrait(execution.action, 'cordons') && leaves(execution, UNDOES);
    /** A cordon followed by a drain of the same nodes is reported only at the drain. */
    const isCordonedAgain = (execution: TimelineStep) => {
      const left = new NodeSet(partsOf(execution, inventory));
      for (const later of stepsOnSameNodes(all.steps, execution, inventory))
        if (later.from > execution.from && leavesCordoned(later)) left.remove(partsOf(later, inventory));
      return left.isEmpty();
    };
    const singleNodeWorkloadsOnce = memoizePerKey((execution: TimelineStep, strands: boolean) =>
      singleNodeWorkloads(world, execution, strands),
    );
    return timeline.steps.map((execution) => {
      const { id, from, to, nodeCount, rounds = 1, step: given } = execution;
      const atOnce = execution.turn ?? Math.ceil(nodeCount / rounds);
      const parts = partsOf(execution, inventory);
      const names = nodesOf(execution, inventory);
      const drained = empty(from);
      const together = rounds > 1 ? names.slice(0, atOnce) : names;
      const isDrained = parts.length > 0 && drained.hasAll(parts);
      const strands = hasTrait(given.action, 'stopsHost') && !isDrained;
      // Following the pods is costly, and rules ask about them for few steps.
      const onOneNode = () => singleNodeWorkloadsOnce(execution, strands);
      const alone = (isGuess: boolean) => onOneNode()?.filter((one) => one.isGuess === isGuess);
      const stranded = (all: SingleNodeWorkload[] | undefined) => all && mostFeltFirst(strands ? all : [], inventory);
      return {
        values: {
          id,
          planStep: given.id,
          action: given.action,
          at: from / 1000,
          duration: (to - from) / 1000,
          nodes: together,
          full: drained.isEmpty() ? together : together.filter((name) => !drained.hasName(inventory, name)),
          takes: rounds > 1 ? takenInBatches(execution, inventory) : [],
          allNodes: names,
          nodeCount,
          planNodes: counts.get(given.id)!,
          goneNodes,
          atOnce,
          mode: modeOf(given) ?? (hasTrait(given.action, 'stopsHost') || declaresStop(given) ? undefined : ''),
          component: given.component ?? (given.action === 'restart' ? undefined : ''),
          startsServer: startsServer(given, names, inventory),
          workload: given.workload ?? (hasTrait(given.action, 'targetsWorkload') ? undefined : ''),
          networkPlugin: networkPluginOf(given, inventory.networking?.cni),
          replicas: given.replicas,
          operation: given.operation ?? '',
          command: given.command ?? '',
          effects: tagsOf(given),
          effectsBefore: effects.before(from),
          effectsAfter: effects.after(to),
          ranBefore: commands.before(from),
          ranAfter: commands.after(to),
          thenRestarted: restarted(from),
          thenRebooted: parts.length > 0 ? isUndone(all.steps, execution, inventory, REBOOTS) : restarted(from).includes('host'),
          upgradesPackages: hasTag(given, 'upgrades-packages'),
          leavesCordoned: leavesCordoned(execution) && !isCordonedAgain(execution),
          leavesOffline: isExcerpt(plan) || plan.endsEarly ? [] : (execution.leavesOffline ?? []),
          corefileProblems: corefileProblemsOf(given, inventory),
          leavesDown: given.action === 'shutdown' && !given.retires && leaves(execution, STARTS),
          get alone() {
            return alone(false)?.map(nameOf);
          },
          get stranded() {
            return stranded(alone(false));
          },
          get maybeStranded() {
            return stranded(alone(true));
          },
          get together() {
            return onOneNode()
              ?.filter((one) => hasSeveralNodes && hasReplicas(one))
              .map(nameOf);
          },
          respectsBudgets: given.action === 'drain' && given.flags?.disableEviction !== true,
          drained: isDrained,
          gates: given.gates.map((gate) => (typeof gate === 'string' ? gate : gate.command)),
          wait: (given.wait?.likely ?? 0) / 1000,
          rollback: given.rollback !== undefined,
          version: given.to ?? (given.action === 'upgrade' ? undefined : ''),
        },
        place: placeOf(given, 'action'),
        places: {
          ...placesOf(given, ['id', 'nodes', 'mode', 'component', 'workload', 'replicas', 'operation', 'wait', 'command']),
          version: placeOf(given, 'to'),
          effects: placeOf(given, 'command'),
        },
        of: id,
        steps: [id],
      };
    });
  },
});

function corefileProblemsOf({ set, at }: ActionStep, inventory: Inventory): string[] {
  const before = inventory.dns?.corefile;
  if (!set || before === undefined) return [];
  const after = applySet(inventory, set, at).inventory.dns?.corefile ?? before;
  return after === before ? [] : certainProblems(judgeCorefile(before, after));
}
