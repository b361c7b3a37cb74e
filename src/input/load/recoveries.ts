/** Prepares the recoveries of a runbook for their simulation, and reports what is not understood in them. */
import { identityText } from '../../model/wording.js';
import { type Call, callsOf, isHarmlessCall, risksOf } from '../../model/effects.js';
import { type Finding, isMoreSevere, REQUIREMENT_REMOVED } from '../../model/finding.js';
import type { WorkRisk } from '../../model/footprint.js';
import { samePlace } from '../../model/place.js';
import { type ActionStep, actionsOf, type Pair, type Plan } from '../../model/plan.js';
import { isContainedByDrain, isStepOf, type Recovery, withCondition } from '../../model/recovery.js';
import { omit } from '../../model/values.js';
import { overlaps } from '../read/explain/problem.js';
import { stepContent, stepUses, usesAt } from '../runbooks/content/step-uses.js';
import { type PlanSource, withWorkContent } from '../runbooks/content/work-content.js';
import type { WrittenRecovery } from '../runbooks/recovery/plans.js';
import type { Resolved } from './resolve-plan.js';

/** Each takes a simulation of its own. The project's own limit. */
const MAX_SIMULATED = 20;

const subjectOfRisk = ({ action, path, name }: WorkRisk): string => [path === undefined ? action : 'file', path, name].join();

/** What a call changes: the objects that it edits, or else the files and parts of its host. Undefined if it may change more. */
function subjectsOfCall(call: Call): string[] | undefined {
  const { objects, rolls } = call;
  if (objects?.verb === 'edit')
    return objects.named.map(({ kind, name }) => `${kind.slice(0, 3).toLowerCase()} ${objects.namespace}/${name}`);
  if (rolls) return [JSON.stringify(omit(rolls, ['newImages']))];
  const risks = risksOf([call]);
  return risks.some(({ kind }) => kind === 'unknown' || kind === 'remote') ? undefined : risks.map(subjectOfRisk);
}

/** The same for a step. */
function subjectsOf(step: ActionStep): (string | undefined)[] {
  if (step.workload !== undefined) return [`${step.action} ${step.workload}`];
  const calls = callsOf(step).filter((call) => !isHarmlessCall(call) || call.objects?.verb === 'edit');
  return calls.length === 0 ? [undefined] : calls.flatMap((call) => subjectsOfCall(call) ?? [undefined]);
}

/**
 * The steps that need not be understood: they change only what the plan has changed, or they run on drained nodes and the runbook then stops.
 */
function containedSteps(variant: Pair, plan: Plan, continues: boolean): string[] {
  const subjects = new Set(actionsOf(plan.steps).flatMap(subjectsOf));
  subjects.delete(undefined);
  const contained = stepUses(variant.plan, variant.inventory).filter(([step, { atOnce, drain, onControlPlane }]) => {
    const isDrained = atOnce > 0 && drain === 'drained';
    const isContained = isDrained && isContainedByDrain(risksOf(callsOf(step)), { onControlPlane, continues });
    return isContained || subjectsOf(step).every((subject) => subjects.has(subject));
  });
  return contained.map(([{ id }]) => id);
}

/** The doubt that stands if the recovery does harm. An acceptance of it is bound to all steps of the recovery. */
function harmDoubt({ doubt, stepIds }: WrittenRecovery, variant: Pair, source: PlanSource): Finding {
  const bound = withWorkContent([doubt], variant, source)[0]!;
  if (!bound.doubt?.content) return bound;
  const { inWords: _inWords, texts, ...content } = bound.doubt.content;
  const steps = actionsOf(variant.plan.steps).filter(({ id }) => isStepOf(id, stepIds));
  return { ...bound, doubt: { ...bound.doubt, content: { ...content, texts: [...texts, ...steps.flatMap(stepContent)] } } };
}

/** The steps of a recovery have no names in a report, and the place of the finding shows which one is meant. */
function withoutStepId(finding: Finding, stepIds: readonly string[]): Finding {
  const { message } = finding;
  const label = stepIds.map((one) => `${one}: `).find((one) => message.startsWith(one));
  if (label !== undefined) return { ...finding, identity: identityText(finding), message: message.slice(label.length) };
  const id = stepIds.find((one) => message.startsWith(`${one} `));
  return id === undefined ? finding : { ...finding, message: `this step${message.slice(id.length)}` };
}

/** Routine work is settled by the plan's own simulation, so it stands only for routine work in another branch. */
function isNewInBranch(finding: Finding, known: readonly Finding[]): boolean {
  const { rule, severity, doubt, evidence } = finding;
  const covers = (other: Finding): boolean =>
    other.rule === rule &&
    samePlace(other.evidence[0].place, evidence[0].place) &&
    !isMoreSevere(severity, other.severity) &&
    (!doubt || (other.doubt !== undefined && (!other.doubt.hostWork || doubt.hostWork !== undefined)));
  return (severity !== 'info' || doubt !== undefined) && !known.some(covers);
}

/** The timeline does not have the steps of another branch. */
function asOfBranch(finding: Finding, stepIds: readonly string[], { name }: Plan): Finding {
  const { doubt } = finding;
  return { ...omit(withoutStepId(finding, stepIds), ['steps']), plan: name, ...(doubt && { doubt: omit(doubt, ['hostWork']) }) };
}

/** The report of an assumed cluster asks about a missing target if its step is disruptive, and the timeline lacks these steps. */
function withCauses(finding: Finding, variant: Pair): Finding {
  if (!variant.inventory.assumed || finding.rule !== 'input/reference') return finding;
  return { ...finding, causes: actionsOf(variant.plan.steps).filter(({ at }) => overlaps(at, finding.evidence[0].place)) };
}

/** `planned` are the findings of the plan itself, which a recovery does not repeat. */
export function prepareRecoveries(
  { plan, inventory }: Pair,
  planned: readonly Finding[],
  written: readonly WrittenRecovery[],
  resolve: (variant: Plan, source: PlanSource) => Resolved,
): { recoveries: Recovery[]; findings: Finding[] } {
  const recoveries: Recovery[] = [];
  const findings: Finding[] = [];
  const isReported = ({ rule, evidence }: Finding): boolean =>
    [...planned, ...findings].some((other) => other.rule === rule && other.doubt && samePlace(other.evidence[0].place, evidence[0].place));
  for (const one of written) {
    const { condition, stepIds, source } = one;
    const resolved = resolve({ ...one.plan, name: plan.name }, source);
    const variant = { plan: resolved.plan, inventory };
    const ofSteps = resolved.findings.map((finding) => withCauses(finding, variant));
    if (condition.isBranch) {
      const { steps, endsEarly = false, outline } = resolved.expanded;
      recoveries.push({ condition, steps, stepIds, contained: [], doubt: one.doubt, endsEarly, outline });
      for (const finding of condition.isOptional ? [] : [...one.findings, ...ofSteps])
        if (isNewInBranch(finding, [...planned, ...findings])) findings.push(withCondition(asOfBranch(finding, stepIds, plan), condition));
      continue;
    }
    const contained = one.isRepetition ? stepIds : containedSteps(variant, plan, one.continues);
    const counts = ({ rule, doubt, severity, evidence }: Finding): boolean => {
      const steps = usesAt(evidence[0].place, variant).filter(([{ id }]) => isStepOf(id, stepIds));
      const isUncontained = steps.some(([{ id }]) => !contained.includes(id));
      if (doubt) return isUncontained;
      return (steps.length > 0 && severity === 'error') || (isUncontained && rule === REQUIREMENT_REMOVED);
    };
    const doubt = harmDoubt(one, variant, source);
    const isSimulated = recoveries.filter((other) => !other.condition.isBranch).length < MAX_SIMULATED;
    const own = one.isRepetition ? [] : [...withWorkContent(one.findings, variant, source), ...ofSteps.filter(counts)];
    const found = [...own, ...(isSimulated ? [] : [doubt])];
    for (const finding of found)
      if (!isReported(finding)) findings.push(withCondition({ ...withoutStepId(finding, stepIds), plan: plan.name }, condition));
    const { steps, outline } = resolved.expanded;
    if (isSimulated && stepIds.length > 0) recoveries.push({ condition, steps, stepIds, contained, doubt, outline });
  }
  return { recoveries, findings };
}
