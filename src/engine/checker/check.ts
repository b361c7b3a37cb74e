/** Checks the five properties of a procedure on all its paths. See docs/development/checker.md. */
import { uniqueBy } from '../../model/collections.js';
import { type Place, placeKey } from '../../model/place.js';
import { cordons, type NodeRef, type Procedure, type StepPart, stepsIn } from '../../model/procedure.js';
import { unlessThrows } from '../../model/values.js';
import { afterCheck, afterOtherCheck, afterPause, afterStep, type NodeState, stopsPods, withoutOpenCheck } from './lifecycle.js';
import { finishedIn, keyOfNodes, keysOfNodes, type Nodes, numberOf, targetsIn, traitsOfNodes, withNode } from './nodes.js';
import type { Observer, PropertyCheck, Visit } from './observer.js';
import type { Outcome } from './outcomes.js';
import { type Event, followPaths, TooManyPaths } from './paths.js';
import { checkedBeforeNext } from './properties/checked-before-next.js';
import { drainedFirst } from './properties/drained-first.js';
import { brokenDependencies } from './properties/dependencies.js';
import { unreleasedHolds } from './properties/holds.js';
import { inOrder } from './properties/in-order.js';
import { uncheckedMembers } from './properties/members.js';
import { oneAtATime } from './properties/one-at-a-time.js';
import { putBack } from './properties/put-back.js';
import type { Values } from './values.js';
import { isKnownWork, workIn } from './work.js';

const CHECKS: readonly PropertyCheck[] = [drainedFirst, oneAtATime, checkedBeforeNext, putBack, inOrder];

/** Each follows a state of its own, which is not that of a node. */
const FURTHER_CHECKS: readonly ((procedure: Procedure) => readonly Outcome[])[] = [uncheckedMembers, unreleasedHolds, brokenDependencies];

export interface Proof {
  /** A property without an outcome holds, unless the procedure has an unread part. */
  readonly outcomes: readonly Outcome[];
  /** The unknown steps that run while no node is drained, and that nothing shows to be the work. Each may stop a node. */
  readonly unexplained: readonly StepPart[];
  /** The line from which on no path was followed. */
  readonly unread: Place | undefined;
}

type State = Nodes<NodeState>;
type Sampling = typeof keysOfNodes | undefined;
type StepEvent = Extract<Event, { kind: 'step' }>;
type CheckEvent = Extract<Event, { kind: 'check' }>;

const changing = (nodes: State, names: Iterable<NodeRef>, change: (node: NodeState, name: NodeRef) => NodeState): State =>
  [...names].reduce((all, name) => withNode(all, name, change(nodes.get(name) ?? {}, name)), nodes);

/** Whether the procedure turns to a node that was serving. A drain does not stop the control plane of its node. */
function takesNode(step: StepPart, node: NodeState, isWork: boolean): boolean {
  if (node.drain !== undefined) return step.disrupts === true && step.member !== undefined;
  return step.disrupts === true || step.effect === 'drain' || (isWork && !node.work && stopsPods(step, node));
}

/** What still matters of a node once the procedure has turned to another. */
const leftBehind = (node: NodeState): NodeState =>
  node.cordon || node.drain || node.isOff
    ? withoutOpenCheck(node)
    : { job: node.job, installed: node.installed, isRetired: node.isRetired };

/** The nodes that are out of service, or else one that has been uncordoned before any work. Work on an unknown host is meant for them. */
function heldIn(nodes: State): NodeRef[] {
  const namesOf = (isHeld: (node: NodeState) => unknown): NodeRef[] => [...nodes].flatMap(([name, node]) => (isHeld(node) ? name : []));
  const cordoned = namesOf(({ cordon }) => cordon);
  return cordoned.length > 0 ? cordoned : namesOf(({ wasIdle }) => wasIdle);
}

/** Returns the steps that are `unexplained`. */
function follow(procedure: Procedure, observers: readonly Observer[], sampledBy: Sampling): StepPart[] {
  const { parts } = procedure;
  const work = workIn(parts, sampledBy);
  const targetsOf = targetsIn(parts);
  const isFinished = finishedIn(parts);
  const unexplained = new Set<StepPart>();

  function after(nodes: State, event: Event, values: Values): State {
    const all = [...nodes.keys()];
    const cordoned = heldIn(nodes);
    const visit = (name: NodeRef): Visit => ({ name, node: nodes.get(name) ?? {}, nodes, values });
    function notify(names: readonly NodeRef[], tell: (observer: Observer, visit: Visit) => void): void {
      for (const name of names) for (const observer of observers) tell(observer, visit(name));
    }

    function afterStepEvent({ part, hasFailed, scope }: StepEvent): State {
      const isWork = work.has(part) || isKnownWork(part);
      const targets = targetsOf(part, scope, cordoned, all);
      if (part.effect === 'unknown' && !isWork && !targets.some((name) => nodes.get(name)?.drain)) unexplained.add(part);
      const takes = targets.some((name) => takesNode(part, nodes.get(name) ?? {}, isWork));
      const runsBeside = (name: NodeRef): boolean =>
        part.nodes !== undefined && scope.job !== undefined && nodes.get(name)!.job === scope.job;
      const others = takes ? all.filter((name) => !targets.includes(name) && !runsBeside(name)) : [];
      if (!hasFailed) {
        notify(others, (observer, one) => observer.next?.(one, part));
        notify(targets, (observer, one) => observer.step?.(one, part, isWork, scope));
      }
      const jobOf = (node: NodeState): NodeState['job'] => {
        if (!scope.job) return part.effect === 'uncordon' ? undefined : node.job;
        return isWork || part.disrupts || part.effect === 'drain' ? scope.job : node.job;
      };
      const takesServing = targets.every((name) => !nodes.get(name)?.drain);
      const isOver = (node: NodeState, name: NodeRef): boolean =>
        takesServing && !node.job && node.work !== undefined && isFinished(name, part);
      const left = changing(nodes, others, (node, name) => (isOver(node, name) ? {} : leftBehind(node)));
      return changing(left, targets, (node) => ({ ...afterStep(node, part, hasFailed, isWork), job: jobOf(node) }));
    }

    function afterCheckEvent({ part, hasFailed, scope }: CheckEvent): State {
      const targets = targetsOf(part, scope, cordoned, all);
      const unwatched = part.nodes ? all.filter((name) => !targets.includes(name)) : [];
      const others = changing(nodes, unwatched, (node) => afterOtherCheck(node, part));
      return changing(others, targets, (node, name) => {
        const checked = afterCheck(node, part, hasFailed);
        notify([name], (observer, one) => observer.check?.(one, part, checked));
        // A command that only returns at once is no job, if the procedure then waits for its node.
        return scope.job || part.node === undefined ? checked : { ...checked, job: undefined };
      });
    }

    switch (event.kind) {
      case 'step':
        return afterStepEvent(event);
      case 'check':
        return afterCheckEvent(event);
      case 'pause':
        return changing(nodes, all, (node) => afterPause(node, event.seconds, procedure.staleSeconds));
      case 'join':
        if (event.throttle) notify(all, (observer, one) => observer.throttle?.(one, event.throttle!));
        return changing(nodes, all, (node) => ({ ...node, job: undefined }));
      case 'end':
        notify(all, (observer, one) => observer.end?.(one));
        return nodes;
    }
  }

  followPaths<State>(parts, { initial: new Map(), keyOf: keyOfNodes, after, sampledBy });
  return [...unexplained];
}

const keyOf = ({ fault, place, step, attempt, node, undecidedAt }: Outcome): string =>
  [fault, placeKey(place), numberOf(step), attempt && numberOf(attempt), node, undecidedAt && placeKey(undecidedAt)].join();

const mayTakeNode = (step: StepPart): boolean =>
  step.nodes !== undefined || cordons(step) || isKnownWork(step) || (step.effect === 'unknown' && step.node !== undefined);

/** Undefined if there are too many paths. */
function proofOf(procedure: Procedure, sampledBy?: Sampling): Proof | undefined {
  const observers = CHECKS.map((check) => check(procedure));
  const unexplained = unlessThrows(() => follow(procedure, observers, sampledBy), TooManyPaths);
  if (!unexplained) return undefined;
  const outcomes = observers.flatMap((observer) => observer.outcomes());
  return { outcomes: uniqueBy(outcomes, keyOf), unexplained, unread: procedure.unread };
}

function proofOfNodes(procedure: Procedure): Proof {
  const steps = stepsIn(procedure.parts);
  if (!steps.some(mayTakeNode))
    return { outcomes: [], unexplained: steps.filter(({ effect }) => effect === 'unknown'), unread: procedure.unread };
  const proof = proofOf(procedure);
  if (proof) return proof;
  // A sample of the paths shows mistakes, and proves nothing.
  const sample = proofOf(procedure, keysOfNodes) ?? proofOf(procedure, traitsOfNodes);
  const outcomes = sample?.outcomes.filter(({ undecidedAt, step }) => !undecidedAt || step.nodes) ?? [];
  return { outcomes, unexplained: [], unread: steps.find(mayTakeNode)!.at };
}

export function checkProcedure(procedure: Procedure): Proof {
  const proof = proofOfNodes(procedure);
  const further = unlessThrows(() => FURTHER_CHECKS.flatMap((check) => check(procedure)), TooManyPaths);
  if (!further) return { ...proof, unread: proof.unread ?? stepsIn(procedure.parts)[0]!.at };
  return { ...proof, outcomes: [...proof.outcomes, ...uniqueBy(further, keyOf)] };
}
