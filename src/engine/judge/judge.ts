import type { Finding } from '../../model/finding.js';
import { memoize, memoizePerKey } from '../../model/memoize.js';
import { placeOf } from '../../model/place.js';
import { omit } from '../../model/values.js';
import { type Budget, MAX_STEPS } from './cel/evaluate.js';
import { mergeNodeCounts } from './findings/merge-counts.js';
import { identityTemplate } from './identity.js';
import { join, type Match } from './join.js';
import { phasesOf } from './phases.js';
import type { Bound, Relation, UnusableFact, World } from './relation.js';
import type { Rule } from './rule/rule.js';
import {
  unusableFactFindings,
  missingFactFindings,
  ruleErrorFindings,
  ruleWarningFindings,
  type RuleFailure,
  type MissingFact,
  type UnusableValue,
} from './findings/unknown.js';
import type { Unknown } from './cel/value.js';
import { collectInto, type Draft, finish, mergeBatches, planStepIdsOf } from './findings/drafts.js';
import { countWork } from '../../model/work-counters.js';
import { asConditional, ruleAtStep } from './at-step.js';

/** The findings for one plan and cluster, with the numbers of decided and undecided rules. */
export interface Judgement {
  readonly findings: Finding[];
  readonly decided: number;
  /** Rules that are at least partly undecided. */
  readonly unknown: number;
  /** What each rule cost, in the order of the rules. */
  readonly costs: readonly Cost[];
}

/** The data from which the findings of a judgement were worded. */
export interface Origins {
  /** The rows of each match of a finding. Findings about missing facts and faulty rules have none. */
  readonly matches: ReadonlyMap<Finding, readonly Match['rows'][]>;
  readonly unusable: readonly UnusableFact[];
}

/** The cost of a rule. Computing a relation is charged to the first rule that uses it. */
export interface Cost {
  readonly rule: string;
  /** Rows tried and operations evaluated. */
  readonly steps: number;
  /** Set if the caller provides a clock. */
  readonly ms?: number;
}

/**
 * Applies every rule, deterministically. Matches that differ only in location or batch form one finding. An undecided rule reports the
 * facts that it lacks. A rule that fails is reported at its own line, and the others still run.
 */
export const judge = (rules: readonly Rule[], world: World, clock?: () => number): Judgement =>
  omit(judgeWithOrigins(rules, world, clock), ['origins']);

/** Like `judge`, for a caller that compares the findings. */
export function judgeWithOrigins(rules: readonly Rule[], world: World, clock?: () => number): Judgement & { readonly origins: Origins } {
  const phases = phasesOf(world).map((phase) => ({ rowsOf: rowsOf(phase) }));
  /** A rule's first momentary relation ranges over the current phase. Further ones range over all phases. */
  const rowsInPhase =
    (own: (typeof phases)[number], bindings: Rule['for']) =>
    (relation: Relation, depth: number): readonly Bound[] =>
      relation.momentary && phases.length > 1 && bindings.slice(0, depth).some((before) => before.relation.momentary)
        ? phases.flatMap((phase) => phase.rowsOf(relation))
        : own.rowsOf(relation);
  const planStepIds = planStepIdsOf(world);
  const missing: MissingFact[] = [];
  const unusableValues: UnusableValue[] = [];
  const failures: RuleFailure[] = [];
  const matchesOf = new Map<Finding, Draft['matches']>();
  const costs: Cost[] = [];
  let unknown = 0;
  for (const rule of rules) {
    const startedAt = clock?.();
    const budget: Budget = { left: MAX_STEPS, inventory: world.inventory };
    const drafts = new Map<string, Draft>();
    let isUndecided = false;
    const fail = (text: string, pointer: string) => {
      isUndecided = true;
      failures.push({ rule: rule.id, text, place: { file: rule.source?.file ?? `rules/${rule.id}/rule.yaml`, pointer } });
    };
    const recordUnknown = ({ unknown: facts, unusable: values, errors: messages }: Unknown, pointer: string) => {
      isUndecided = true;
      const lists = facts.filter(({ list }) => list);
      for (const fact of lists.length > 0 ? lists : facts) missing.push({ rule: rule.id, fact });
      for (const value of values) unusableValues.push({ rule: rule.id, ...value });
      for (const text of messages) fail(text, pointer);
    };
    try {
      for (const phase of phases) {
        // Most rules have no rows to match, so their conditions are never parsed.
        if (phase.rowsOf(rule.for[0]!.relation).length === 0) continue;
        const { when, resolve } = ruleAtStep(rule, world, budget);
        const matches: Match[] = [];
        try {
          join(rule.for, when, rowsInPhase(phase, rule.for), budget, (match) => {
            if (match.unknown) recordUnknown(match.unknown, '/0/when');
            else matches.push(match);
          });
        } finally {
          // Keep the matches found before an error. Templates are parsed only if there is a match.
          if (matches.length > 0)
            for (const match of mergeNodeCounts(resolve(matches), identityTemplate(rule), budget))
              collectInto(drafts, match.isGuess ? asConditional(rule) : rule, match, budget, planStepIds, recordUnknown);
        }
      }
    } catch (error) {
      // A failing rule must not stop the others. Its earlier findings are kept, and the failure becomes a finding.
      const binding = error instanceof RowsFailed ? rule.for.find(({ relation }) => relation.name === error.relation) : undefined;
      fail(error instanceof Error ? error.message : String(error), binding ? `/0/for/${binding.name}` : '/0/when');
    }
    if (budget.left < 0) fail(`more than ${MAX_STEPS} steps`, '/0/when');
    if (isUndecided) unknown++;
    const steps = MAX_STEPS - budget.left;
    countWork('rule evaluations', steps);
    costs.push({ rule: rule.id, steps, ...(clock && { ms: clock() - startedAt! }) });
    for (const one of mergeBatches([...drafts.values()], planStepIds, world.timeline)) matchesOf.set(finish(rule, one, world), one.matches);
  }
  const { plan, cluster } = world.timeline;
  return {
    findings: [
      ...matchesOf.keys(),
      ...missingFactFindings(missing, world.inventory, plan, cluster),
      ...unusableFactFindings(unusableValues, placeOf(world.plan), plan, cluster),
      ...ruleErrorFindings(failures, plan, cluster),
      ...rules.flatMap((rule) => ruleWarningFindings(rule, plan, cluster)),
    ],
    decided: rules.length - unknown,
    unknown,
    costs,
    origins: { matches: matchesOf, unusable: unusableValues },
  };
}

/** An error thrown while computing a relation. */
class RowsFailed extends Error {
  readonly relation: string;
  constructor(relation: string, cause: unknown) {
    super(`the relation ${relation} failed: ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
    this.relation = relation;
  }
}

/** A relation that returns the same rows for two plans gets the same bound rows. */
const binderOf = memoizePerKey((_: World['inventory'], relation: Relation) =>
  memoize((rows: readonly Bound['row'][]): readonly Bound[] => rows.map((row) => ({ relation, row }))),
);

/** Computes each relation once for all rules. A failure is rethrown to every rule that uses the relation. */
function rowsOf(world: World): (relation: Relation) => readonly Bound[] {
  const made = new Map<Relation, readonly Bound[] | RowsFailed>();
  return (relation) => {
    let rows = made.get(relation);
    if (!rows) {
      try {
        rows = binderOf(world.inventory, relation)(relation.rows(world));
      } catch (error) {
        rows = new RowsFailed(relation.name, error);
      }
      made.set(relation, rows);
    }
    if (rows instanceof RowsFailed) throw rows;
    return rows;
  };
}
