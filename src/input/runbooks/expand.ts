/** Reads a runbook for one cluster. */
import { asUnread, type Finding } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import { tokens, samePlace } from '../../model/place.js';
import { type Pair, type Plan, actionsOf } from '../../model/plan.js';
import type { RunbookReading } from '../../model/reading.js';
import { showUnknown } from '../../source/shell.js';
import { syntaxFinding } from '../read/explain/problem.js';
import type { Parsed, Reading } from '../read/fragment.js';
import { type PlanSource, withWorkContent } from './content/work-content.js';
import { readPlan } from './plan/plan.js';
import { runbookSteps } from './interpret.js';
import { commandsOnOtherHosts } from './new-hosts.js';
import { planName, type Runbook } from './open.js';
import { outlineOf } from './outline.js';
import { locatedFinding, placeAt, unresolvedFindings } from './problems.js';
import { unconfirmedFindings } from './readings/guesses.js';
import { recoveriesOf, type WrittenRecovery } from './recovery/plans.js';
import { planOfSteps } from './step-plan.js';
import { needsInventory } from './run-step.js';
import { RunbookError, type RunbookProblem, type Invocation } from './runbook.js';

interface Expanded {
  readonly plan?: Plan;
  readonly findings: readonly Finding[];
  readonly reading?: RunbookReading;
  readonly invocations?: readonly Invocation[];
  readonly otherInvocations?: readonly Invocation[];
  readonly recoveries?: readonly WrittenRecovery[];
}

/** The plan that stands for a runbook until its cluster is known. */
export const pendingPlan = ({ file, factsOnly }: Parsed): Reading => ({
  fragments: [],
  plans: factsOnly ? [] : [{ kind: 'ChangePlan', name: planName(file), at: { file, pointer: '/0' }, inventory: [], steps: [] }],
  problems: [],
  invalid: false,
});

/** Tasks that are no steps are judged as work that directly follows the drains of their nodes. */
function findingOf(problem: RunbookProblem, plan: Plan | undefined): Finding {
  const finding = locatedFinding(problem);
  if (!plan || !problem.drains?.length) return finding;
  const places = problem.drains.map(placeAt);
  const drains = actionsOf(plan.steps).filter(({ action, at }) => action === 'drain' && places.some((place) => samePlace(place, at)));
  return { ...finding, doubt: { ...finding.doubt, hostWork: drains.map(({ id }) => id) } };
}

function expand(parsed: Parsed, runbook: Runbook, inventory: Inventory): Expanded {
  try {
    const interpreted = runbookSteps(parsed, runbook, inventory);
    const { steps, problems, reading, invocations, otherInvocations, defaults, procedure } = interpreted;
    const { plan, findings: invalid } = planOfSteps(steps, parsed);
    const about = { plan: planName(parsed.file), cluster: inventory.name };
    const unconfirmed = unconfirmedFindings(reading.guesses, problems);
    const { isProse } = runbook.reader;
    const found = problems.map((one) => findingOf(one, plan));
    const otherHosts = commandsOnOtherHosts(invocations, inventory);
    const endsEarly = problems.some(({ endsRunbook }) => endsRunbook);
    const reported = [...(isProse ? found.map(asUnread) : found), ...unconfirmed];
    return {
      reading,
      invocations,
      otherInvocations,
      recoveries: recoveriesOf([...problems, ...interpreted.options], parsed, inventory),
      ...(plan && {
        plan: {
          ...plan,
          outline: outlineOf(plan, found, interpreted, isProse ? parsed.source : undefined),
          ...(procedure && { procedure }),
          ...(isProse && { isProse }),
          ...(endsEarly && { endsEarly }),
          ...(defaults.length > 0 && { defaults }),
          ...(otherHosts.length > 0 && { otherHosts }),
        },
      }),
      findings: [...invalid, ...reported.map((finding) => ({ ...finding, ...about }))],
    };
  } catch (error) {
    if (!(error instanceof RunbookError)) throw error;
    return { findings: [syntaxFinding(error.at.file, { message: showUnknown(error.message), span: error.at })] };
  }
}

function queriesCluster(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(value).some(([key, inner]) =>
    key === 'command' && typeof inner === 'string' ? needsInventory(inner) : queriesCluster(inner),
  );
}

/** A ChangePlan is read again for its cluster if one of its commands queries that. */
function completeNative({ plan, inventory }: Pair, parsed: Parsed): Expanded {
  const index = Number(tokens(plan.at.pointer)[0]);
  const document = parsed.documents[index];
  const reading = queriesCluster(document) ? readPlan(plan.kind, document, index, parsed, inventory) : undefined;
  const { steps } = reading?.plans[0] ?? plan;
  const reported = new Set(reading && readPlan(plan.kind, document, index, parsed).problems.map((finding) => JSON.stringify(finding)));
  const assumptions = reading?.problems.filter((finding) => !reported.has(JSON.stringify(finding))) ?? [];
  return {
    plan: steps === plan.steps ? plan : { ...plan, steps },
    findings: [...assumptions, ...unresolvedFindings(document, plan.at)].map((finding) => ({
      ...finding,
      plan: plan.name,
      cluster: inventory.name,
    })),
  };
}

type ExpandedPair = Pair & {
  readonly source?: PlanSource;
  readonly findings?: readonly Finding[];
  readonly recoveries?: readonly WrittenRecovery[];
};

/** Fills in the steps that depend on the cluster. A pair whose runbook is invalid is left out. */
export function expandRunbooks(
  pairs: readonly Pair[],
  files: readonly Parsed[],
): { pairs: ExpandedPair[]; findings: Finding[]; readings: RunbookReading[] } {
  const byFile = new Map(files.map((parsed) => [parsed.file, parsed]));
  const findings = new Map<string, Finding>();
  const readings: RunbookReading[] = [];
  const expanded = pairs.flatMap((pair): ExpandedPair | [] => {
    const parsed = byFile.get(pair.plan.at.file);
    if (!parsed) return pair;
    const result = parsed.runbook ? expand(parsed, parsed.runbook, pair.inventory) : completeNative(pair, parsed);
    const { plan = pair.plan, invocations = [], otherInvocations = [], recoveries = [] } = result;
    const source = { parsed, invocations, otherInvocations };
    const bound = parsed.runbook?.isTrial ? result.findings : withWorkContent(result.findings, { ...pair, plan }, source);
    // The content of a doubt may hold many files, so it is no part of the key.
    const own = bound.map((finding, index) => findings.getOrInsertComputed(JSON.stringify(result.findings[index]), () => finding));
    if (result.reading) readings.push(result.reading);
    return result.plan ? { ...pair, plan, source, recoveries, findings: own } : [];
  });
  return { pairs: expanded, findings: [...findings.values()], readings };
}
