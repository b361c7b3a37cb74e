import type { Finding } from '../../../model/finding.js';
import { describeDuration, milliseconds } from '../../../model/duration.js';
import { type Origin, type Place, placeOf } from '../../../model/place.js';
import { actionsOf, everyStep, type Plan, type Step } from '../../../model/plan.js';
import { timeAmbiguity, localTime } from '../../../model/time-zone.js';
import { identified } from '../../../model/wording.js';
import { readDocument } from '../../read/native/normalize.js';
import { duplicateProblem, problem, unusedInput } from '../../read/explain/problem.js';
import type { Adapter, Parsed, Reading } from '../../read/fragment.js';
import { isNative } from '../../read/native/kind.js';
import { withIdsFromNames } from './named-steps.js';
import { stepsOf } from './steps.js';
import type { Inventory } from '../../../model/inventory.js';
import type { StepDocument } from '../../../model/step-document.js';
import { withDeclaredFields } from '../directive.js';
import type { StepFields } from '../../../model/step-document.js';

export const changePlan: Adapter = {
  accepts: (document) => isNative(document, 'ChangePlan'),
  read: (document, index, parsed) => readPlan('ChangePlan', document, index, parsed),
};

export const drill: Adapter = {
  accepts: (document) => isNative(document, 'Drill'),
  read: (document, index, parsed) => readPlan('Drill', document, index, parsed),
};

interface Window {
  readonly start?: string;
  readonly duration?: string;
  readonly zone?: string;
}

interface PlanDocument {
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly inventory?: string | readonly string[];
    readonly window?: string | Window;
    readonly defaults?: StepFields;
    readonly steps: readonly StepDocument[];
  };
}

/** Reads a ChangePlan or Drill. If `cluster` is given, commands that query the cluster are evaluated. */
export function readPlan(kind: Plan['kind'], written: unknown, index: number, parsed: Parsed, cluster?: Inventory): Reading {
  const declared = parsed.source.text.includes('premortem:') ? withDeclaredFields(written) : written;
  const { document, findings } = readDocument(`${kind}Document`, declared, index, parsed);
  if (findings.length > 0) return { fragments: [], plans: [], problems: findings, invalid: true };
  const { metadata, spec } = document as PlanDocument;
  const origin = (pointer: string): Origin => ({ file: parsed.file, pointer: `/${index}${pointer}` });
  const { inventory } = spec;
  const window = typeof spec.window === 'string' ? { duration: spec.window } : spec.window;
  const { steps, problems, commands, typed } = stepsOf(
    withIdsFromNames(spec.steps),
    spec.defaults ?? {},
    origin('/spec/steps'),
    origin('/spec/defaults'),
    {
      inventory: cluster,
      file: parsed.file,
      files: parsed.repository,
    },
  );
  const timeProblems = startTimeProblems(window, origin('/spec/window'));
  const plan: Plan = {
    kind,
    name: metadata.name,
    at: origin(''),
    inventory: inventory === undefined ? [] : typeof inventory === 'string' ? [inventory] : inventory,
    ...(window && {
      window: {
        at: origin('/spec/window'),
        ...(window.start !== undefined && { start: window.start }),
        ...(window.duration !== undefined && { duration: milliseconds(window.duration)! }),
        ...(window.zone !== undefined && { zone: window.zone }),
      },
    }),
    steps,
    ...(commands.size > 0 && { commands }),
    ...(typed.size > 0 && !parsed.runbook && { typed }),
  };
  // An imported runbook without steps needs no warning: `unresolved` lists the reasons.
  const emptyGroups =
    steps.length === 0 && !('unresolved' in spec)
      ? [noStepsWarning(plan.name, { file: parsed.file, pointer: `/${index}/spec/steps` })]
      : everyStep(steps)
          .filter((step) => step.kind !== 'action' && step.steps.length === 0)
          .map((step) => noStepsWarning(step.id, placeOf(step, step.kind === 'each' ? 'steps' : step.kind)));
  // A plan with an invalid value is not simulated, since dropping that value would change what the plan does.
  const errors = [...problems, ...timeProblems].filter(({ severity }) => severity === 'error');
  if (errors.length > 0) return { fragments: [], plans: [], problems: errors, invalid: true };
  return {
    fragments: [],
    plans: [plan],
    problems: [...problems, ...duplicateIds(plan.steps), ...excessDowntime(plan.steps), ...emptyGroups, ...timeProblems],
    invalid: false,
  };
}

/** Reports a start time that a daylight saving change skips or repeats. */
function startTimeProblems({ start, zone }: Window = {}, at: Origin): Finding[] {
  const local = start === undefined ? undefined : localTime(start);
  if (!local?.dated || local.offset !== undefined || zone === undefined) return [];
  const ambiguity = timeAmbiguity(local, zone);
  if (!ambiguity) return [];
  const place = { file: at.file, pointer: `${at.pointer}/start` };
  if (ambiguity.kind === 'gap') {
    const message = identified(
      `${ambiguity.said}; the next one is ${ambiguity.instead[0]}`,
      'skipped-time',
      ambiguity.said,
      ambiguity.instead[0],
    );
    return [problem('input/schema', place, message, 'no such time')];
  }
  const choices = ambiguity.instead.join(' or ');
  const message = identified(`${ambiguity.said}; specify which one: ${choices}`, 'repeated-time', ambiguity.said, choices);
  return [unusedInput('input/window', place, message, 'comes twice', { irrelevant: 'the simulation counts from the start of the plan' })];
}

/** Reports a downtime that exceeds its step's duration. It would be cut short, and hide an overlap with the next reboot. */
function excessDowntime(steps: readonly Step[]): Finding[] {
  return actionsOf(steps).flatMap((step) => {
    const { action, duration, downtime } = step;
    if ((action !== 'reboot' && action !== 'replace') || !duration || !downtime || downtime.likely <= duration.most) return [];
    const message = identified(
      `${step.id} has a downtime of ${describeDuration(downtime.likely)}, longer than its duration of ${describeDuration(duration.most)}`,
      'downtime-exceeds-duration',
      step.id,
      describeDuration(downtime.likely),
      describeDuration(duration.most),
    );
    const label = 'duration lasts until the node is Ready: raise it, or use batch or parallel if nodes go down together';
    return problem('input/contradiction', placeOf(step, 'downtime'), message, 'longer than the step', 'error', [
      { place: placeOf(step, 'duration'), label },
    ]);
  });
}

function duplicateIds(steps: readonly Step[]): Finding[] {
  const first = new Map<string, Step>();
  return actionsOf(steps).flatMap((step) => {
    const other = first.get(step.id);
    if (!other) {
      first.set(step.id, step);
      return [];
    }
    const message = identified(`duplicate step id ${step.id}`, 'duplicate-step', step.id);
    return [duplicateProblem(placeOf(step, 'id'), placeOf(other, 'id'), message)];
  });
}

const noStepsWarning = (name: string, place: Place): Finding =>
  unusedInput('input/plan', place, identified(`${name} has no steps`, 'empty-plan', name), 'nothing to do', {
    irrelevant: 'there is no step to simulate',
  });
