/** An unknown command that is given a node may reboot it. That guess can raise a question, and never protects. */
import { runsUnknownProgram } from '../../model/effects.js';
import { findNode } from '../../model/inventory.js';
import type { Consequence } from '../../model/mistake.js';
import { placeKey, placeOf, samePlace } from '../../model/place.js';
import type { ActionStep, Gate } from '../../model/plan.js';
import type { Diagnosed } from './diagnosed.js';
import { mentionedNode } from './unrolled/effects.js';
import { onlyWaits, type UnrolledPlan, sharesNode, stretchFrom, type Turn, waitsIn } from './unrolled/turns.js';
import { keyOf, type StepEdit, type Suspect, withRepairs } from './suspect.js';
import { suspectsInText } from './suspects.js';

const SEES_RETURN: readonly unknown[] = ['host-up', 'host-down', 'node-rebooted', 'node-not-ready'] satisfies Gate[];

interface Candidate {
  readonly step: ActionStep;
  readonly nodes: readonly string[];
  /** A wait for the return of its node follows it. */
  readonly isAwaited: boolean;
}

/** The nodes on which a command runs, or else the one that it names. */
function nodesOf(plan: UnrolledPlan, work: Turn): readonly string[] {
  if (work.nodes.length > 0) return work.nodes.filter((node) => findNode(plan.inventory, node));
  return [mentionedNode({ ...plan, work }) ?? []].flat();
}

function candidatesOf(procedure: UnrolledPlan): Candidate[] {
  const unknown = procedure.turns.filter(({ step }) => runsUnknownProgram(step));
  return [...Map.groupBy(unknown, ({ step }) => step).values()].flatMap(([turn]): Candidate[] => {
    const nodes = nodesOf(procedure, turn!);
    const { stretch } = stretchFrom(procedure, turn!, (later) => !onlyWaits(later) && placeKey(later.step.at) !== placeKey(turn!.step.at));
    const isAwaited = waitsIn(stretch).some((wait) => SEES_RETURN.includes(wait.gate) && sharesNode(wait, { nodes }));
    // With a cluster, the command is a question in any case.
    return nodes.length > 0 && (isAwaited || procedure.inventory.assumed) ? [{ step: turn!.step, nodes, isAwaited }] : [];
  });
}

const asReboot = ({ step: { id, kind, at, gates, nodes: own, batch }, nodes }: Candidate, isInLoop: boolean): ActionStep => ({
  id,
  kind,
  at,
  gates,
  action: 'reboot',
  ...(!isInLoop && { nodes: own ?? { names: nodes } }),
  ...(batch !== undefined && { batch }),
});

function questionAbout({ plan }: UnrolledPlan, { step, isAwaited }: Candidate, following: readonly Suspect[]): Diagnosed {
  const place = placeOf(step, 'command');
  const consequences = following.map(
    ({ step: own, fault, consequence }): Consequence => ({
      text: `${own.id === step.id ? 'it' : 'another step'} ${fault}`,
      severity: isAwaited ? consequence!.severity : 'warning',
    }),
  );
  const words = { fault: 'may reboot its node', repair: 'reboot its node' };
  return {
    rule: 'input/plan',
    message: 'this command may reboot its node',
    step: step.id,
    findings: [],
    unread: place,
    mistake: { key: `${placeKey(place)}!`, rank: 0, place, ...words, caveats: [], isVerified: false, isAboutReboot: true, consequences },
    needsConsent: false,
    repaired: plan,
    repairedEverywhere: undefined,
    option: undefined,
  };
}

/** A question for each command that would be part of a mistake if it rebooted its node. `known` are the suspects of the plan as it is read. */
export function rebootQuestions(procedure: UnrolledPlan, known: readonly Suspect[], ofPaths: readonly Suspect[]): Diagnosed[] {
  const isNamedAsWork = ({ step }: Candidate): boolean => ofPaths.some(({ work }) => samePlace(work!.at, step.at));
  const candidates = candidatesOf(procedure).filter((one) => !isNamedAsWork(one));
  if (candidates.length === 0) return [];
  const inherits = ({ step }: Candidate): boolean =>
    !step.nodes && procedure.turns.some((turn) => turn.step === step && turn.nodes.length > 0);
  const edits = candidates.map((one): StepEdit => [one.step.id, () => [asReboot(one, inherits(one))]]);
  const keys = new Set(known.map(keyOf));
  const following = suspectsInText({ ...procedure, plan: withRepairs(procedure.plan, [{ edits }]) }).filter((one) => !keys.has(keyOf(one)));
  return [...Map.groupBy(candidates, ({ step }) => placeKey(step.at)).values()].flatMap((same) => {
    const own = following.filter(({ work }) => same.some(({ step }) => step.id === work!.id));
    return own.length > 0 ? questionAbout(procedure, same[0]!, own) : [];
  });
}
