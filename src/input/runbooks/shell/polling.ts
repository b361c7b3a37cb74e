/**
 * Turns polling loops into gates. One iteration is tried on a healthy cluster, and again with each condition that it looks at failing.
 * The loop waits for a condition only if it goes on in every state in which that fails. So `grep Ready`, which also matches NotReady, is
 * no gate. Whether the old process still answers is left to the simulation.
 */
import { EARLY_POLLS, pollsApi } from '../../../model/gate-command.js';
import { showUnknown, unknownValue } from '../../../source/shell.js';
import type { Condition } from '../cluster/view.js';
import { hasTarget, leavesOf, namedNodes, onlyWaits } from '../groups.js';
import type { FileSpan, RunbookStep } from '../runbook.js';
import { leavesWithSuccess } from './explore.js';
import { isRiskyWork } from './footprints.js';
import { rebootJobGate } from './idioms.js';
import { type Failures, failing, furtherStates } from './poll-states.js';
import { awaitBatch } from './processes.js';
import { type Observation } from './observations.js';
import { fork, report, type State } from './state.js';
import { isDisruptive } from './steps.js';
import { setVariable } from './variables.js';
import { looksDisruptive } from '../commands/steps.js';
import type { GateName } from '../../../model/step-document.js';
import { UNREAD_WAIT } from '../comment-scope.js';

/** Runs one iteration, and says whether the loop ends; undefined if that is unknown. */
export type Iteration = (state: State, isRepeated?: boolean) => boolean | undefined;

export interface Poll {
  readonly steps: readonly RunbookStep[];
  /** The state after the iteration that ends the loop. */
  readonly final: State;
  /** The conditions under which it goes on. */
  readonly waitsWhile?: State['fails'];
}

/** In the order in which they come true after a reboot. */
export const CONDITIONS: readonly Condition[] = [
  'host-up',
  'lb-ready',
  'node-rebooted',
  'node-ready',
  'apiserver-ready',
  'etcd-healthy',
  'pods-ready',
];
const OPPOSITES = [
  ['host-up', 'host-down'],
  ['node-ready', 'node-not-ready'],
] as const;

interface Trial {
  readonly ends: boolean | undefined;
  /** It goes on in the simulated branch, and another branch may leave it. */
  readonly mayLeave: boolean;
  readonly final: State;
}

function trial(state: State, iterate: Iteration, fails: Failures): Trial {
  const final = fork(state, { fails, guesses: 0 });
  const ends = iterate(final);
  const mayLeave = ends === false && final.guesses > 0;
  return { ends: mayLeave ? undefined : ends, mayLeave, final };
}

/** The outcome in each state in which these conditions fail. In the first, nothing answers for them. */
function trialsOf(state: State, iterate: Iteration, fails: Failures): Trial[] {
  const first = trial(state, iterate, fails);
  return [first, ...furtherStates(state, fails, first.final.observations).map((further) => trial(state, iterate, further))];
}

/** The nodes or workloads whose failure alone has an effect, found by bisection. */
function decisive(nodes: readonly string[], hasEffect: (nodes: ReadonlySet<string>) => boolean): readonly string[] {
  if (!hasEffect(new Set(nodes))) return [];
  const half = nodes.length >> 1;
  const samples = [nodes[0]!, nodes[half]!, nodes.at(-1)!];
  if (half === 0 || (nodes.length > 16 && samples.every((node) => hasEffect(new Set([node]))))) return nodes;
  return [...decisive(nodes.slice(0, half), hasEffect), ...decisive(nodes.slice(half), hasEffect)];
}

/** The gate for the workloads that hold a loop even while one of their pods is ready. `holds` tries the loop with some failures. */
function podsGate(seen: readonly Observation[], holds: (fails: Failures) => boolean, at: FileSpan): RunbookStep[] {
  const listed = seen.filter(({ workload }) => workload !== undefined);
  const podsOf = new Map(
    [...Map.groupBy(listed, ({ workload }) => workload!)].map(([name, own]) => [name, [...new Set(own.map(({ pod }) => pod))]]),
  );
  const isSpared = ({ workload, pod }: Observation, index: number): boolean => {
    const pods = podsOf.get(workload!)!;
    return pods.length > 1 && pods.at(index) === pod;
  };
  // The loop may look only at the pod that is spared, so a second one is tried.
  const pods = decisive([...podsOf.keys()], (some) =>
    [0, -1].some((index) => holds((one) => some.has(one.workload!) && !isSpared(one, index))),
  );
  if (pods.length === 0) return [];
  const isClusterWide = listed.length < seen.length && pods.length === podsOf.size;
  return [{ at, document: { action: 'gate', gate: 'pods-ready', ...(!isClusterWide && { pods: [...pods], until: 'ready' }) } }];
}

const acts = (step: RunbookStep): boolean => !onlyWaits(step) && (step.document.action !== 'run' || isDisruptive(step));

/** A loop that remembers having seen its node go away, and ends when it is back. */
function downAndUp(state: State, iterate: Iteration, observations: readonly Observation[], at: FileSpan): Poll | undefined {
  for (const [condition, opposite] of OPPOSITES) {
    const nodes = [...new Set(observations.filter(failing(condition)).flatMap(({ node }) => node ?? []))];
    const down = nodes.length === 1 ? trial(state, iterate, failing(condition)) : undefined;
    if (down?.ends !== false || leavesOf(down.final.steps).some(acts)) continue;
    const again = (inner: State): boolean | undefined => iterate(inner, true);
    const up = trial(down.final, again, () => false);
    if (!up.ends || !leavesWithSuccess(up.final) || trial(down.final, again, failing(condition)).ends !== false) continue;
    const gates = [opposite, condition].map((gate): RunbookStep => ({ at, document: { action: 'gate', gate, nodes } }));
    return { steps: [...gates, ...up.final.steps], final: up.final, waitsWhile: () => false };
  }
  return undefined;
}

/** Undefined if the loop does more than wait, or looks at nothing. */
export function analyzePoll(
  state: State,
  iterate: Iteration,
  text: string,
  at: FileSpan,
  healthy: Omit<Trial, 'mayLeave'> = trial(state, iterate, () => false),
): Poll | undefined {
  const { observations, steps, problems, jobs } = healthy.final;
  if (jobs.length > state.jobs.length || problems.some(({ severity }) => severity === 'error')) return undefined;
  if (observations.some(failing('jobs'))) {
    if (!healthy.ends || jobs.length < state.jobs.length) awaitBatch(state);
    return undefined;
  }
  if (leavesOf(steps).some(acts) && !(healthy.ends && healthy.final.jump)) return undefined;

  const gateFor = (condition: Condition, gate: GateName, ends: boolean): RunbookStep[] => {
    // A loop that waits for nodes to go away may look at the second only when the first is gone.
    const looked = ends && observations.some(failing(condition)) ? trial(state, iterate, failing(condition)).final : healthy.final;
    const seen = looked.observations.filter(failing(condition));
    const holds = (fails: Failures): boolean => {
      const outcomes = ends ? [trial(state, iterate, fails)] : trialsOf(state, iterate, fails);
      return outcomes.every((outcome) => outcome.ends === ends && !leavesOf(outcome.final.steps).some(acts));
    };
    const hasEffect = (nodes?: ReadonlySet<string>): boolean => holds(failing(condition, nodes));
    if (seen.length === 0) return [];
    if (condition === 'pods-ready') return podsGate(seen, holds, at);
    if (seen[0]!.node === undefined) return hasEffect() ? [{ at, document: { action: 'gate', gate } }] : [];
    const all = [...new Set(seen.map(({ node }) => node!))];
    const isNeeded = (some: ReadonlySet<string>): boolean => !hasEffect(new Set(all.filter((node) => !some.has(node))));
    const nodes = ends ? (hasEffect() ? decisive(all, isNeeded) : []) : decisive(all, hasEffect);
    return nodes.length === 0 ? [] : [{ at, document: { action: 'gate', gate, nodes } }];
  };

  if (healthy.ends === false) {
    for (const [condition, opposite] of OPPOSITES) {
      const gates = gateFor(condition, opposite, true);
      if (gates.length > 0) return { steps: gates, final: trial(state, iterate, failing(condition)).final, waitsWhile: () => false };
    }
    return downAndUp(state, iterate, observations, at);
  }
  const gates = CONDITIONS.flatMap((condition) => gateFor(condition, condition, false));
  // What follows the successful check inside the loop, as in `if ready; then uncordon; break; fi`, happens once.
  const rest = healthy.final.jump ? steps : steps.filter(({ document }) => document.action !== 'wait');
  if (healthy.ends === undefined) {
    // What the loop waits for is assumed to happen.
    const success = fork(state, { fails: () => false, leavesLoop: true });
    const final = iterate(success) && leavesWithSuccess(success) ? success : healthy.final;
    if (final !== success) forgetOutcome(final, text);
    const onlyPrompts = steps.length + observations.length === 0 && /\bread\b/.test(text);
    const isNewGate = ({ at: { start }, document }: RunbookStep): boolean =>
      document.action === 'gate' && rest.every((step) => step.at.start !== start);
    const actions = final === success ? final.steps.filter((step) => onlyPrompts || leavesOf([step]).some(acts) || isNewGate(step)) : [];
    if (onlyPrompts) return { steps: actions, final };
    // Only the simulation knows whether an instance that has started is active or on standby.
    const remainder = gates.some(({ document }) => document.gate === 'lb-ready')
      ? []
      : [...rest.filter(onlyWaits), opaqueGate(state, text, at)];
    const work = rest.filter((step) => isRiskyWork(state, step) && !actions.some(({ at: { start } }) => start === step.at.start));
    return { steps: [...work, ...gates, ...remainder, ...actions], final, waitsWhile: lastConditionOf(gates, text) };
  }
  if (gates.length > 0) {
    const waitsWhile = stateThatCounts(state, iterate, lastConditionOf(gates, text)!, text);
    return { steps: [...gates, ...rest], final: healthy.final, waitsWhile };
  }
  const partial = partialWait(state, iterate, observations, text, at) ?? notReadyWait(observations, text, at);
  const work = rest.filter((step) => isRiskyWork(state, step));
  if (state.actions > 0 && pollsApi(text) && !text.includes('|'))
    return { steps: [...work, opaqueGate(state, text, at)], final: healthy.final, waitsWhile: failing('api') };
  return (
    partial && {
      steps: [partial, ...rest],
      final: healthy.final,
      ...(partial.document.gate === 'host-down' && { waitsWhile: () => false }),
    }
  );
}

/** The state in which a loop with these gates goes on for longest. Undefined if it waits for nothing that is simulated. */
function lastConditionOf(gates: readonly RunbookStep[], text: string): Failures | undefined {
  const last = gates.at(-1)?.document;
  if (!last) return pollsApi(text) ? failing('api') : undefined;
  return failing(last.gate as Condition, hasTarget(last) ? new Set(namedNodes(last)) : undefined);
}

const COUNTS = /\+\+|--\W|[+-]=|\(\([^)]*[+-]|\b(?:let|expr) /;

/** A loop may count only some kinds of failure towards its limit. It gives up first in the state in which it changes most variables. */
function stateThatCounts(state: State, iterate: Iteration, fails: Failures, text: string): Failures {
  if (!COUNTS.test(text)) return fails;
  const changesIn = ({ final }: Trial): number =>
    [...final.variables].filter(([name, value]) => state.variables.get(name) !== value).length;
  return trialsOf(state, iterate, fails).reduce((most, one) => (changesIn(one) > changesIn(most) ? one : most)).final.fails!;
}

/** Whether an observation concerns a server that the script has disrupted. */
const isOfDisruptedServer = ({ changes }: State, { condition, node = '' }: Observation): boolean =>
  condition === 'etcd-healthy' || (condition === 'apiserver-ready' && changes.get(node)?.upgrades !== undefined);

/** The gate for a loop that watches a node or a disrupted server, and that ends, or may end, before that is healthy. */
function partialWait(state: State, iterate: Iteration, seen: readonly Observation[], text: string, at: FileSpan): RunbookStep | undefined {
  for (const condition of ['apiserver-ready', 'etcd-healthy', 'node-rebooted', 'node-ready'] as const) {
    const own = seen.filter(failing(condition));
    if (own.length === 0) continue;
    const outcomes = trialsOf(state, iterate, failing(condition));
    const isWatched = outcomes.some(({ ends }) => ends === false) || own.some((one) => isOfDisruptedServer(state, one));
    if (!isWatched || outcomes.every(({ ends, mayLeave }) => ends === false || mayLeave)) continue;
    const early = outcomes.find(({ ends }) => ends);
    if (!early) return opaqueGate(state, text, at);
    const { observations, fails } = early.final;
    const lost = observations.find((one) => one.condition === 'host-up' && fails!(one))?.node;
    // A loop that goes on while a host shows its old boot ID lasts until that host is down.
    if (condition === 'node-rebooted' && lost !== undefined) return { at, document: { action: 'gate', gate: 'host-down', nodes: [lost] } };
    const getsAnswer = observations.some((one) => one.isOfAnswer && !fails!(one));
    const command = getsAnswer ? EARLY_POLLS.failing : EARLY_POLLS.silent;
    return { at, document: { action: 'gate', gate: { command }, continueAfter: '0s' } };
  }
  return undefined;
}

/** The gate for a loop that is meant to wait for Ready, as `grep Ready` is, and that no state of its nodes holds. */
function notReadyWait(seen: readonly Observation[], text: string, at: FileSpan): RunbookStep | undefined {
  const nodes = [...new Set(seen.filter(failing('node-ready')).flatMap(({ node }) => node ?? []))];
  if (nodes.length === 0 || !/\bReady\b/.test(text) || seen.some(failing('pods-ready'))) return undefined;
  return { at, document: { action: 'gate', gate: { command: EARLY_POLLS.notReady }, nodes, continueAfter: '0s' } };
}

/** After a wait that cannot be evaluated, the following lines must not conclude that it has given up. */
export function forgetOutcome(state: State, text: string): void {
  state.mayHaveReturned ||= state.caller !== undefined && /\breturn\b/.test(text);
  for (const [, name = ''] of text.matchAll(/(?:^|[\s;])(\w+)(?:\[[^\]\n]*\])?=/g))
    if (state.variables.has(name)) setVariable(state, name, unknownValue(name));
}

/** A gate whose condition the simulation cannot evaluate. */
export function opaqueGate(state: State, text: string, at: FileSpan): RunbookStep {
  const document = rebootJobGate(state, text);
  if (document) return { at, document };
  state.session.context.noteWork?.(UNREAD_WAIT);
  report(
    state,
    'info',
    pollsApi(text)
      ? 'this loop is simulated as waiting only until the API answers'
      : 'what this loop waits for cannot be evaluated: it is simulated as not waiting',
    'describe it in a premortem: comment with a gate or a wait',
    at,
  );
  const heading = showUnknown(text.trim().split('\n')[0]!).slice(0, 200);
  // The loop is known to disrupt nothing, whatever its variables are called.
  return {
    at,
    document: {
      action: 'gate',
      gate: { command: looksDisruptive(heading) || pollsApi(heading) !== pollsApi(text) ? 'polling loop' : heading },
    },
  };
}
