/** Reads a runbook for one cluster. Its steps go through the ordinary plan reader, and their places are mapped back to the runbook. */
import type { Call } from '../../model/effects.js';
import type { Finding } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import { type Place, tokens } from '../../model/place.js';
import type { Plan, Step } from '../../model/plan.js';
import { firstLine } from '../../source/lines.js';
import { showUnknown } from '../../source/shell.js';
import { parseCommand } from '../commands/parse.js';
import { offsets, syntaxFinding } from '../explain/problem.js';
import type { Parsed, Reading } from '../fragment.js';
import { readPlan } from '../plan/plan.js';
import { createContext, LIMITS, unlessRefused } from './context.js';
import { documentsOf, listField, withIds } from './documents.js';
import { leavesOf, onlyWaits } from './groups.js';
import { caveatsOf, withAllVariables } from './missing-variables.js';
import { planDocument, planName, type Runbook, runbookText } from './open.js';
import { type FileSpan, RunbookError, type RunbookProblem, type RunbookStep } from './runbook.js';
import { simplify } from './simplify.js';
import { problemFinding, unresolvedFindings } from './problems.js';
import { needsInventory } from './run-step.js';
import { memoize } from '../../model/memoize.js';

interface Pair {
  readonly plan: Plan;
  readonly inventory: Inventory;
}

/** The limit for a reading that only looks for more missing variables. */
const TRIAL_OPERATIONS = LIMITS.operations / 10;

const placeAt = ({ file, start, end }: FileSpan): Place => offsets(file, start, end);

/** The plan that stands for a runbook until its cluster is known. */
export const pendingPlan = ({ file, factsOnly }: Parsed): Reading => ({
  fragments: [],
  plans: factsOnly ? [] : [{ kind: 'ChangePlan', name: planName(file), at: { file, pointer: '/0' }, inventory: [], steps: [] }],
  problems: [],
  invalid: false,
});

function checkSize(file: string, text: string): void {
  if (text.length > LIMITS.characters)
    throw new RunbookError({ file, start: 0, end: 0 }, `a runbook file may have at most ${LIMITS.characters} characters`);
}

function checkDepth(steps: readonly RunbookStep[], depth = 0): void {
  for (const step of steps) {
    if (depth > LIMITS.groups) throw new RunbookError(step.at, `concurrent steps are nested more than ${LIMITS.groups} levels deep`);
    checkDepth(step.steps ?? [], depth + 1);
  }
}

/** A wait, or housekeeping such as `helm repo update`. */
function changesNothing(step: RunbookStep): boolean {
  const { action, command } = step.document;
  if (action !== 'run') return onlyWaits(step);
  const isHousekeeping = ({ effect, tags, description }: Call): boolean => effect.kind === 'inert' && !tags?.length && !description;
  return parseCommand(String(command)).calls.every(isHousekeeping);
}

function readSteps(
  { file, source: { text } }: Parsed,
  runbook: Runbook,
  inventory: Inventory,
): { steps: RunbookStep[]; problems: readonly RunbookProblem[] } {
  const { reader, files, included } = runbook;
  const read = (path: string): string | undefined => {
    const content = files.read(path);
    if (content === undefined) return undefined;
    if (!included.has(path)) included.set(path, runbookText({ file: path, text: content }, reader));
    checkSize(path, content);
    return content;
  };
  checkSize(file, text);
  const context = createContext({ ...runbook, inventory, files: { ...files, read } });
  const at = { file, ...firstLine(text) };
  try {
    const steps = simplify(reader.read({ file, text }, context));
    const leaves = leavesOf(steps);
    if (leaves.length > LIMITS.steps)
      throw new RunbookError(leaves[LIMITS.steps]!.at, `the runbook expands to more than ${LIMITS.steps} steps`);
    checkDepth(steps);
    if (leaves.every(changesNothing) && !context.problems.some(({ severity }) => severity === 'error'))
      context.report({
        at,
        severity: 'error',
        message: 'no step of this runbook changes this cluster',
        advice: 'check its arguments (for a playbook also -- --tags), its variables and the nodes that it selects',
      });
    const problems = withAllVariables(context.problems, { text, given: runbook.variables, inventory }, (variables) => {
      const trial = createContext({ ...runbook, inventory, variables }, TRIAL_OPERATIONS);
      const found = unlessRefused(() => reader.read({ file, text }, trial));
      return found && [...trial.problems, ...caveatsOf(found)];
    });
    return { steps: withIds(steps), problems };
  } catch (error) {
    throw error instanceof RangeError ? new RunbookError(at, 'the runbook is too large or too deeply nested') : error;
  }
}

const stepsByCluster = memoize((_: Parsed) => new WeakMap<Inventory, ReturnType<typeof readSteps>>());

/** Throws a RunbookError for invalid syntax and exceeded limits. */
export function runbookSteps(parsed: Parsed, runbook: Runbook, inventory: Inventory): ReturnType<typeof readSteps> {
  const known = stepsByCluster(parsed);
  if (!known.has(inventory)) known.set(inventory, readSteps(parsed, runbook, inventory));
  return known.get(inventory)!;
}

/** The step that a pointer into the generated document leads to. */
function stepAt(steps: readonly RunbookStep[], pointer: string): RunbookStep | undefined {
  const [, , , first, ...path] = tokens(pointer);
  let step = steps[Number(first)];
  while (step?.steps && path.shift() === listField(step.document) && path.length > 0) step = step.steps[Number(path.shift())];
  return step;
}

function relocate(step: Step, written: readonly RunbookStep[]): Step {
  const { at, fields = {} } = stepAt(written, step.at.pointer)!;
  const places = Object.entries(fields).flatMap(([field, span]) =>
    (field === 'gate' ? ['gate', 'gates'] : [field]).map(
      (name) => [name, { file: span.file, pointer: `${placeAt(span).pointer}/${field}` }] as const,
    ),
  );
  const relative = Object.entries(step.at.fields ?? {}).filter(([, place]) => typeof place === 'string');
  const origin = { ...placeAt(at), fields: Object.fromEntries([...relative, ...places]) };
  return step.kind === 'action'
    ? { ...step, at: origin }
    : { ...step, at: origin, steps: step.steps.map((inner) => relocate(inner, written)) };
}

function expand(parsed: Parsed, runbook: Runbook, inventory: Inventory): { plan?: Plan; findings: Finding[] } {
  try {
    const { steps, problems } = runbookSteps(parsed, runbook, inventory);
    const reading = readPlan('ChangePlan', planDocument(parsed.file, documentsOf(steps)), 0, parsed);
    const invalid = (steps.length === 0 ? [] : reading.problems).map((finding): Finding => {
      const [{ place, ...evidence }] = finding.evidence;
      const step = stepAt(steps, place.pointer);
      return { ...finding, evidence: [{ ...evidence, place: step ? placeAt(step.at) : place }] };
    });
    const [plan] = reading.plans;
    const about = { plan: planName(parsed.file), cluster: inventory.name };
    return {
      ...(plan && { plan: { ...plan, steps: plan.steps.map((step) => relocate(step, steps)) } }),
      findings: [...invalid, ...problems.map((one) => ({ ...problemFinding(one, placeAt(one.at)), ...about }))],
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
function completeNative({ plan, inventory }: Pair, parsed: Parsed): { plan?: Plan; findings: Finding[] } {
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

/** Fills in the steps that depend on the cluster. A pair whose runbook is invalid is left out. */
export function expandRunbooks(pairs: readonly Pair[], files: readonly Parsed[]): { pairs: Pair[]; findings: Finding[] } {
  const byFile = new Map(files.map((parsed) => [parsed.file, parsed]));
  const findings = new Map<string, Finding>();
  const expanded = pairs.flatMap((pair) => {
    const parsed = byFile.get(pair.plan.at.file);
    if (!parsed) return pair;
    const result = parsed.runbook ? expand(parsed, parsed.runbook, pair.inventory) : completeNative(pair, parsed);
    for (const finding of result.findings) findings.set(JSON.stringify(finding), finding);
    return result.plan ? { ...pair, plan: result.plan } : [];
  });
  return { pairs: expanded, findings: [...findings.values()] };
}
