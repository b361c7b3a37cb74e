import { asUnread, type Finding, type Severity, REQUIREMENT_REMOVED } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import { callsOf } from '../../../model/effects.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, everyStep, type Plan, type Step, REVIEW_AND_ACCEPT } from '../../../model/plan.js';
import { identified, identityText, type Wording } from '../../../model/wording.js';
import { problem, unusedInput } from '../../read/explain/problem.js';
import { resetsHost } from '../../runbooks/commands/resolve/host-cleanup.js';
import { isSimulatedUpgrade } from '../../runbooks/commands/resolve/package-upgrades.js';
import { type CommandNodeState, nodeStatesByCommand } from '../../runbooks/plan/command-places.js';
import { hasDisruptiveGate, type UnrecognizedStep, unknownGateCommands, unrecognizedSteps } from '../../runbooks/plan/unrecognized.js';
import { invalidCommand, accountOfProblem, asksOf } from '../../runbooks/problems.js';
import { declarationAdvice } from './declaration-advice.js';
import { destroysData, destroysNode, HOST_PARTS, isRoutine, leavesHost, threatensNode, type WorkRisk } from '../../../model/footprint.js';
import { removedNeed } from './removed-needs.js';

const MATCH_BALANCER =
  "Correct the command, or add the load balancer's configuration to the input. In an inventory, set its pool, its hosts, HAProxy's adminSocket, and the name or address of each member.";

/** Reports steps that cannot be simulated. A step that looks disruptive is an error, because the plan would otherwise pass unchecked. */
export function reportUnsimulatedSteps(plan: Plan, inventory: Inventory): Finding[] {
  const places = lazy(() => nodeStatesByCommand(plan, inventory));
  const unrecognized = new Map(unrecognizedSteps(plan.steps).map((entry) => [entry.step, entry]));
  const commands = actionsOf(plan.steps).flatMap((step): Kinded[] => {
    const upgrade = uncheckedUpgrade(step);
    const entry = unrecognized.get(step);
    if (upgrade) return [upgrade];
    const findings = entry ? findingsOf(entry, places().get(step), plan) : [];
    return findings.map((finding) => ({
      finding,
      kind: finding.doubt ? kindOfWork(entry!) : identityText(finding),
      losesData: destroysData(entry!.risks),
    }));
  });
  const steps = everyStep(plan.steps);
  const gates = steps.flatMap((step): Kinded[] => {
    if (hasDisruptiveGate(step)) return [{ finding: disruptiveGate(step), kind: 'disruptive gate' }];
    return unknownGateCommands(step, inventory).length > 0 ? [{ finding: unknownGate(step), kind: 'unknown gate' }] : [];
  });
  const found = oncePerLine([...commands, ...gates, ...steps.flatMap(caveatProblems)]);
  return plan.isProse ? found.map((finding) => (finding.rule === REQUIREMENT_REMOVED ? finding : asUnread(finding))) : found;
}

/** A known harm takes the place of the doubt, unless the command does more. */
function findingsOf(entry: UnrecognizedStep, where: CommandNodeState | undefined, plan: Plan): Finding[] {
  const harm = removedNeed(entry, where, plan);
  if (!harm) return [notSimulated(entry, where)];
  return entry.risks.length === 1 ? [harm] : [harm, notSimulated(entry, where)];
}

/** What a command does, without the names that may differ between the iterations of a loop. */
const kindOfWork = ({ step, isPartial, risks }: UnrecognizedStep): string =>
  step.unknownPart ?? [isPartial, ...new Set(risks.map(({ action }) => action))].join();

/** A finding, and what it says apart from its step. */
interface Kinded {
  readonly finding: Finding;
  readonly kind: string;
  readonly losesData?: boolean;
}

const urgencyOf = ({ finding, losesData }: Kinded): number => (losesData ? 2 : Number(finding.doubt?.isAlwaysAsked === true));

/** Drops repeated findings of a runbook line, which yields a step per loop iteration. The most destructive iteration is kept. */
function oncePerLine(all: readonly Kinded[]): Finding[] {
  const keyOf = ({ finding, kind }: Kinded): string | Finding => {
    const { evidence, rule, severity } = finding;
    const { file, pointer } = evidence[0].place;
    return pointer.startsWith('/#') ? [file, pointer, rule, severity, kind].join() : finding;
  };
  const groups = [...Map.groupBy(all, keyOf).values()].map((same) =>
    same.toSorted((a, b) => urgencyOf(b) - urgencyOf(a)).map(({ finding }) => finding),
  );
  return groups.map(
    (same) =>
      same.find(({ doubt }) => !doubt?.hostWork) ?? {
        ...same[0]!,
        doubt: { ...same[0]!.doubt, hostWork: same.flatMap(({ doubt }) => doubt!.hostWork!) },
      },
  );
}

const caveatProblems = (step: Step): Kinded[] =>
  (step.caveats ?? []).map((caveat) => {
    const { key, severity, message, advice, incomplete } = caveat;
    const wording = identified(`${step.id}: ${message}`, 'step-caveat', step.id, key);
    const place = placeOf(step, 'command');
    if (caveat.isMistake) return { finding: invalidCommand(message, advice, place, severity), kind: key };
    const finding =
      severity === 'error' && !incomplete
        ? { ...problem('input/plan', place, wording, advice), ...asksOf(caveat) }
        : unusedInput('input/plan', place, wording, advice, accountOfProblem({ severity, advice, isDoubt: incomplete }));
    return { finding: caveat.isDestructive ? { ...finding, doubt: { ...finding.doubt, isAlwaysAsked: true } } : finding, kind: key };
  });

function disruptiveGate(step: Step): Finding {
  const message = identified(
    `the gate of ${step.id} runs a command that looks disruptive and is not simulated`,
    'disruptive-gate',
    step.id,
  );
  const remediation = 'move the command to a run step';
  return unusedInput('input/plan', placeOf(step, 'gate'), message, `a gate only checks: ${remediation}`, {
    severity: 'error',
    doubt: {},
    remediation,
  });
}

function unknownGate(step: Step): Finding {
  const message = identified(
    `the gate of ${step.id} runs an unrecognized command, which may do more than check`,
    'gate/unknown-command',
    step.id,
  );
  return unusedInput('input/plan', placeOf(step, 'gate'), message, 'not simulated', {
    severity: 'warning',
    doubt: {},
    remediation: REVIEW_AND_ACCEPT,
  });
}

const adviseSplittingCommand = (step: ActionStep): string =>
  callsOf(step).filter(({ effect }) => effect.kind !== 'log').length > 1 ? 'split it into separate steps, or ' : '';

/** The severity of a command that is not simulated, with the reason if the role or state of its nodes decides the severity. */
function severityOf(
  { step, hasNodes, isPartial, isDisruptive, risks }: UnrecognizedStep,
  place: CommandNodeState | undefined,
): [Severity, reason?: string] {
  if (destroysData(risks)) return ['error', ', and it destroys the data of etcd'];
  // A reboot does not undo a change to something that the node depends on.
  if (threatensNode(risks) && place?.onControlPlane) return ['error', ', and it runs on the control plane'];
  if (isDisruptive && risks.length > 0 && !leavesHost(risks) && place?.precedesReboot)
    return ['warning', ', but its node is drained and then rebooted'];
  if (isDisruptive) return ['error'];
  if (step.unknownPart !== undefined) return ['warning'];
  if (threatensNode(risks)) return [place?.isDrained ? 'info' : 'warning'];
  return [hasNodes || isPartial ? 'info' : 'warning'];
}

function notSimulated(unrecognized: UnrecognizedStep, where: CommandNodeState | undefined): Finding {
  const { step, place, isPartial, isDisruptive, description, risks } = unrecognized;
  if (step.action === 'apply') {
    const message = identified(
      `${step.id} ${step.unknownPart ?? 'applies a manifest but does not specify the affected workloads: it is not simulated'}`,
      'opaque-manifest',
      step.id,
    );
    const label = 'list them under workload or affects, or write affects: {} for none';
    return unusedInput('input/plan', place, message, label, { doubt: {}, remediation: declarationAdvice(step) });
  }
  const label = `${adviseSplittingCommand(step)}list its nodes, components or workloads under affects`;
  const outcome = isPartial ? 'is only partly simulated' : 'is not simulated';
  const subject = isDisruptive ? 'a command that looks disruptive and' : 'an unrecognized command that';
  const wholeKey = isDisruptive ? 'disruptive-command' : 'unrecognized-command';
  const partialKey = isDisruptive ? 'partial-disruptive-command' : 'partial-unrecognized-command';
  const general = description
    ? `${step.id} ${description}, which ${isDisruptive ? 'looks disruptive and ' : ''}is not simulated`
    : `${step.id} runs ${subject} ${outcome}`;
  const text = step.unknownPart === undefined ? general : `${step.id} ${step.unknownPart}`;
  const [severity, reason = ''] = severityOf(unrecognized, where);
  const wording = (ending: string): Wording => identified(text + ending, isPartial ? partialKey : wholeKey, step.id);
  if (step.unknownPart !== undefined && callsOf(step).some(({ balancer }) => balancer))
    return unusedInput('input/plan', place, wording(''), 'not simulated', { severity, doubt: {}, remediation: MATCH_BALANCER });
  // Such work may stop nothing and still do harm, so a declaration of what it stops would only hide the question.
  const isSilentHarm = risks.some(({ kind, threat }) => kind === 'hidden' && threat !== 'at-once');
  const remediation = step.unknownPart !== undefined || isSilentHarm ? REVIEW_AND_ACCEPT : declarationAdvice(step);
  const isAsked = destroysNode(risks) || (isDisruptive && removesSomething(unrecognized)) || mayRestartNodes(unrecognized, where);
  const doubt = isAsked ? { isAlwaysAsked: true as const } : {};
  if (where && isContainable(risks, where))
    return unusedInput('input/plan', place, wording(reason), label, { severity, doubt: { ...doubt, hostWork: [step.id] }, remediation });
  const missed = where && !leavesHost(risks) ? blindSpotOf(risks, where) : '';
  return unusedInput('input/plan', place, wording(reason + missed), label, { severity, doubt, remediation });
}

const REMOVAL = /(?<![\w./-])(?:del|delete|destroy|killall|p?kill|remove|rmp?|uninstall)(?![\w.-])|:NoExecute(?!-)|--replicas[= ]0\b/;

/** Whether a disruptive command takes objects, processes or data away. The deletion of a controller without its pods does not. */
function removesSomething({ step, risks }: UnrecognizedStep): boolean {
  const { command = '' } = step;
  const stopsNetwork = ({ action, name = '' }: WorkRisk): boolean => action === HOST_PARTS['stopped services'] && /network/i.test(name);
  if (resetsHost(step) || risks.some((risk) => risk.action === HOST_PARTS.storage || stopsNetwork(risk))) return true;
  return REMOVAL.test(command) && !/--cascade[= ](?:orphan|false)/.test(command);
}

/** An upgrade of all packages restarts the container runtime, so it matters if several nodes with pods get it together. */
function mayRestartNodes({ step, risks }: UnrecognizedStep, where: CommandNodeState | undefined): boolean {
  if (callsOf(step).some(({ effect }) => effect.kind === 'power')) return true;
  const isOnSeveral = Math.min(step.nodes?.names.length ?? 0, Number(step.batch ?? Number.POSITIVE_INFINITY)) > 1;
  return isOnSeveral && where?.isDrained === false && risks.some(({ action }) => action === HOST_PARTS['package versions']);
}

/** Only routine work is judged by the loss of its host. No wait for a host notices a broken static Pod or a misconfigured proxy. */
const isContainable = (risks: readonly WorkRisk[], { namesOtherHost, onControlPlane, onBalancer }: CommandNodeState): boolean =>
  isRoutine(risks) && !namesOtherHost && !(threatensNode(risks) && (onControlPlane || onBalancer));

/** A sentence that says why no check of the host contains the work. */
function blindSpotOf(risks: readonly WorkRisk[], { onBalancer }: CommandNodeState): string {
  const check = onBalancer ? 'A check that the host is up' : 'A wait for Ready';
  const damage = risks.find((risk) => risk.damage)?.damage;
  if (damage !== undefined) return `. ${check} would not notice ${damage}`;
  return risks.some(({ kind }) => kind === 'unknown') ? `. ${check} would not notice damage that leaves the host running` : '';
}

/** Reports a `kubeadm upgrade apply` command that is not simulated as an upgrade, since no rule then checks the new version. */
function uncheckedUpgrade(step: ActionStep): Kinded | undefined {
  const [version] = callsOf(step).flatMap(({ effect }) => (effect.kind === 'installer-upgrade' ? (effect.version ?? []) : []));
  if (version === undefined || isSimulatedUpgrade(step, false)) return undefined;
  const message = identified(
    `${step.id} upgrades Kubernetes to ${version} with a command: the changes in that version are not checked`,
    'upgrade-by-command',
    step.id,
    version,
  );
  const label = `write { action: upgrade, component: cluster, to: ${version} }`;
  const severity = step.affects === undefined ? 'error' : 'warning';
  const finding = unusedInput('input/plan', placeOf(step, 'command'), message, label, { severity, doubt: {}, remediation: label });
  return { finding, kind: `upgrade to ${version}` };
}
