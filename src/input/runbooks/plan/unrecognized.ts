import { installationsCheckedBy } from '../../../kubernetes/addons/recovery.js';
import type { Inventory } from '../../../model/inventory.js';
import { type Call, callsOf, isOpaque, isReadOnly, isReadOnlyCall, risksOf } from '../../../model/effects.js';
import { list } from '../../../model/list.js';
import { type Place, placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, everyStep, type Plan, type Step } from '../../../model/plan.js';
import type { Coverage, TimelineStep } from '../../../model/timeline.js';
import { hasDisruptiveName } from '../commands/disruptive.js';
import { hostStepOf } from '../commands/idioms.js';
import { isSimulatedUpgrade } from '../commands/resolve/package-upgrades.js';
import { looksDisruptive, risksOfCommand } from '../commands/steps.js';
import { writtenStepKey, gapsByWrittenStep } from './gaps.js';
import { type WorkRisk, describeRisks } from '../../../model/footprint.js';

/** A step whose effect is neither known nor declared under `affects`. */
export interface UnrecognizedStep {
  readonly step: ActionStep;
  readonly place: Place;
  readonly hasNodes: boolean;
  /** A part of the command is simulated. */
  readonly isPartial: boolean;
  readonly isDisruptive: boolean;
  /** Of the calls that are not simulated. */
  readonly risks: readonly WorkRisk[];
  /** A description of the parts of the shell command that are not simulated. Undefined unless every such part has one. */
  readonly description?: string | undefined;
}

const STATIC_PODS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'];

/** The steps that cannot be simulated in full, in the order of the plan. */
export function unrecognizedSteps(steps: readonly Step[], inEach = false): UnrecognizedStep[] {
  return steps.flatMap((step): UnrecognizedStep[] => {
    if (step.kind !== 'action') return unrecognizedSteps(step.steps, inEach || step.kind === 'each');
    if (step.affects !== undefined && step.at.fields?.affects !== 'command') return [];
    const hasNodes = inEach || step.nodes !== undefined;
    if (step.action === 'apply' && isOpaque(step))
      return [{ step, place: placeOf(step, 'manifest'), hasNodes, isPartial: false, isDisruptive: false, risks: [] }];
    if (step.action !== 'run' || isReadOnly(step) || isSimulatedUpgrade(step, hasNodes)) return [];
    const isPartial = step.affects !== undefined || !isOpaque(step);
    const unknown = callsOf(step).filter((call) => !isHarmlessOrSimulated(call, step, hasNodes));
    if (unknown.length === 0 && callsOf(step).length > 0) return [];
    const isDisruptive = unknown.some((call) => call.looksDisruptive) || (!isPartial && hasDisruptiveName(step.id));
    const descriptions = unknown.flatMap((call) => call.description ?? describeRisks(risksOf([call])) ?? []);
    const description = descriptions.length === unknown.length ? list([...new Set(descriptions)]) : undefined;
    const place = placeOf(step, step.command === undefined ? 'action' : 'command');
    return [{ step, place, hasNodes, isPartial, isDisruptive, risks: risksOf(unknown), description }];
  });
}

const isIncomplete = ({ caveats = [] }: Step): boolean => caveats.some(({ incomplete }) => incomplete);

const doesMoreThanCheck = (command: string): boolean =>
  looksDisruptive(command) || describeRisks(risksOfCommand(command, { hosts: undefined, inventory: undefined })) !== undefined;

export const hasDisruptiveGate = ({ gates }: Step): boolean =>
  gates.some((gate) => typeof gate === 'object' && doesMoreThanCheck(gate.command));

/** The readers of runbooks judge the commands of a wait themselves, and only describe the wait in its gate, as `import` then does. */
const DESCRIBED_WAIT = /^(?:polling loop(?: that ends [a-z ]+)?$|wait_for |(?:until|while|for) (?![^]*\bdone\b))/;

/** The commands that a ChangePlan declares as gates of a step, and whose footprint is unknown. */
export function unknownGateCommands(step: Step, inventory: Inventory): string[] {
  if (step.at.pointer.startsWith('/#') || hasDisruptiveGate(step)) return [];
  return step.gates.flatMap((gate) => {
    if (typeof gate !== 'object' || DESCRIBED_WAIT.test(gate.command) || installationsCheckedBy(inventory, gate).length > 0) return [];
    return risksOfCommand(gate.command, { hosts: undefined, inventory }).length > 0 ? gate.command : [];
  });
}

/** Whether one program call in a step's command is either harmless to running services or has its effect simulated. */
function isHarmlessOrSimulated(call: Call, { affects }: ActionStep, hasNodes: boolean): boolean {
  const { effect } = call;
  const components = affects?.components ?? [];
  if (effect.kind === 'log' || isReadOnlyCall(call)) return true;
  // Rules need the nodes to check that renewed certificates are loaded afterwards.
  if (effect.kind === 'inert') return hasNodes || !call.tags?.includes('renews-certificates');
  if (effect.kind === 'delete') return effect.namespaces.length + effect.workloads.length > 0;
  if (effect.kind === 'uninstall') return affects?.workloads !== undefined;
  if (effect.kind === 'stop-containers') return components.some((component) => STATIC_PODS.includes(component));
  if (effect.kind === 'manifests') return components.includes(effect.component ?? 'kube-apiserver');
  return components.includes(String(hostStepOf(call).component));
}

/** Which of a plan's steps a simulation covered. Steps that were expanded from the same written step count as one. */
export function coverageOf(plan: Plan, started: readonly TimelineStep[]): Coverage {
  const written = new Set(actionsOf(plan.steps).map(writtenStepKey));
  const unrecognized = new Map(unrecognizedSteps(plan.steps).map(({ step, place }) => [writtenStepKey(step), place]));
  for (const step of actionsOf(plan.steps).filter(hasDisruptiveGate))
    if (!unrecognized.has(writtenStepKey(step))) unrecognized.set(writtenStepKey(step), placeOf(step, 'gate'));
  for (const step of everyStep(plan.steps).filter(isIncomplete))
    if (written.has(writtenStepKey(step)) && !unrecognized.has(writtenStepKey(step)))
      unrecognized.set(writtenStepKey(step), placeOf(step, 'command'));
  for (const [key, [gap]] of gapsByWrittenStep(started))
    if (gap && written.has(key) && !unrecognized.has(key)) unrecognized.set(key, gap.place);
  const simulated = new Set(started.map(({ step }) => writtenStepKey(step)).filter((key) => written.has(key) && !unrecognized.has(key)));
  const counts = { total: written.size, simulated: simulated.size };
  const ids = new Map(
    everyStep(unrecognized.size > 0 ? plan.steps : [])
      .toReversed()
      .map((step) => [writtenStepKey(step), step.id]),
  );
  return {
    ...counts,
    unrecognized: [...unrecognized.values()],
    ...(ids.size > 0 && { unrecognizedIds: [...unrecognized.keys()].map((key) => ids.get(key)!) }),
    ...(plan.isProse && { isProse: true }),
  };
}
