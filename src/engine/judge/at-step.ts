/** Lets a rule that binds a step read the nodes of pods as they are when that step begins. */
import { memoize } from '../../model/memoize.js';
import type { TimelineStep } from '../../model/timeline.js';
import type { Conjunct } from './cel/condition.js';
import type { Budget } from './cel/evaluate.js';
import type { PodGroup } from './facts/pod-groups.js';
import { ANOTHER_NODE, changedPods, likelyPods, type LocatedPod, targetOf, worstCasePods } from './facts/pods.js';
import { identityTemplate } from './identity.js';
import type { Match } from './join.js';
import type { Bound, Row, World } from './relation.js';
import type { Rule } from './rule/rule.js';

type Rows = Match['rows'];

export interface RuleAtStep {
  /** The rule's condition, to be joined over the rows of the input. */
  readonly when: readonly Conjunct[];
  /** Gives the matches of that join the rows of their steps. */
  readonly resolve: (matches: readonly Match[]) => readonly Match[];
}

const executionsById = memoize(({ steps }: World['timeline']) => new Map(steps.map((execution) => [execution.id, execution])));

/** A row that stands for several batches sees the pods that each batch finds on its nodes, and those that none finds. */
function podsDuring(world: World, groups: readonly PodGroup[], executions: readonly TimelineStep[]): readonly LocatedPod[] | undefined {
  const last = executions.at(-1);
  if (executions.length <= 1) return last && worstCasePods(world, groups, last);
  if (!changedPods(world, groups, last!)) return undefined;
  const podsAt = (execution: TimelineStep): readonly LocatedPod[] =>
    worstCasePods(world, groups, execution) ?? groups.flatMap((group) => likelyPods(world, group, execution));
  const isOn = (execution: TimelineStep, { node }: LocatedPod): boolean => targetOf(execution, world.inventory).has(node);
  const found = executions.flatMap((execution) => podsAt(execution).filter((pod) => isOn(execution, pod)));
  const others = podsAt(last!).filter((pod) => !executions.some((execution) => isOn(execution, pod)));
  return [...found, ...others];
}

const withoutGuess = (pod: LocatedPod): LocatedPod => (pod.isGuess ? { ...pod, node: ANOTHER_NODE } : pod);

/** Spreading the row would look up all of its places. */
function withValues({ relation, row }: Bound, values: Row['values']): Bound {
  const copy: Row = Object.create(row, { values: { value: { ...row.values, ...values }, enumerable: true } });
  return { relation, row: copy };
}

/** The step is that of the rule's first momentary relation. A rule without one reads the pods of the input. */
export function ruleAtStep(rule: Rule, world: World, budget: Budget): RuleAtStep {
  const step = rule.for.find(({ relation }) => relation.momentary)?.name;
  const located = rule.for.filter(({ relation }) => relation.podFields);
  if (step === undefined || located.length === 0) return { when: rule.when, resolve: (matches) => matches };
  const paths = new Set(located.flatMap(({ name, relation }) => relation.podFields!.map((field) => `${name}.${field}`)));
  const onPods = rule.when.filter(({ names }) => names.some((name) => paths.has(name)));
  const executionsOf = memoize((row: Row) => row.steps?.flatMap((id) => executionsById(world.timeline).get(id) ?? []) ?? []);

  function relocate(rows: Rows, guesses: 'count' | 'ignore'): Rows {
    let result = rows;
    for (const { name } of located) {
      const own = rows[name]?.row.pods;
      const pods = own && podsDuring(world, own.groups(), executionsOf(rows[step!]!.row));
      if (!pods) continue;
      const values = own.valuesOf(guesses === 'count' ? pods : pods.map(withoutGuess));
      result = { ...result, [name]: withValues(rows[name]!, values) };
    }
    return result;
  }

  const atStep = ({ names, evaluate }: Conjunct): Conjunct => ({
    names: [...names, step],
    evaluate: (rows, left) => evaluate(relocate(rows, 'count'), left),
  });
  const holdsFor = (rows: Rows): boolean => onPods.every(({ evaluate }) => evaluate(rows, { ...budget }) === true);

  function resolveOne({ rows }: Match): Match {
    const certain = relocate(rows, 'ignore');
    if (certain === rows || holdsFor(certain)) return { rows: certain };
    return { rows: relocate(rows, 'count'), isGuess: true };
  }

  /** Matches with the same topic say the same about the same objects, at different steps. */
  function topicOf({ rows }: Match): string {
    const places = rule.for.flatMap(({ name }) => (name === step ? [] : rows[name]!.row.place));
    const severity = typeof rule.severity === 'string' ? rule.severity : rule.severity(rows, { ...budget });
    return JSON.stringify([executionsOf(rows[step!]!.row)[0]?.action, String(severity), places]);
  }

  /** In a rolling plan, a pod that has moved may meet every later step. Such a match is kept only if no other has its topic. */
  function resolve(matches: readonly Match[]): readonly Match[] {
    const resolved = matches.map(resolveOne);
    const onlyAfterMove = resolved.filter(({ rows }, index) => rows !== matches[index]!.rows && !holdsFor(matches[index]!.rows));
    if (onlyAfterMove.length === 0) return resolved;
    const repeated = new Set(onlyAfterMove);
    const topics = new Set(resolved.filter((match) => !repeated.has(match)).map(topicOf));
    for (const match of onlyAfterMove.toSorted((a, b) => Number(a.isGuess ?? false) - Number(b.isGuess ?? false))) {
      const topic = topicOf(match);
      if (!topics.has(topic)) repeated.delete(match);
      topics.add(topic);
    }
    return resolved.filter((match) => !repeated.has(match));
  }

  return { when: [...rule.when.filter((one) => !onPods.includes(one)), ...onPods.map(atStep)], resolve };
}

/** The rule for a match that rests on the scheduler's choice. Its message states that condition, and it is at most a warning. */
export const asConditional = memoize((rule: Rule): Rule => {
  const { id, severityText, confidence, when, blame, why, fix, fixItems, sources, defects, reads } = rule;
  return {
    ...{ id, severityText, confidence, for: rule.for, when, blame, why, fix, fixItems, sources, defects, reads },
    identity: identityTemplate(rule),
    say: (rows, budget) => `depending on where pods are rescheduled, ${rule.say(rows, budget)}`,
    severity(rows, budget) {
      const severity = typeof rule.severity === 'string' ? rule.severity : rule.severity(rows, budget);
      return severity === 'error' ? 'warning' : severity;
    },
  };
});
