/** What a step or a command does to a node, as parts of a procedure. All readers share this. */
import { distributionOn, isRuntime } from '../../../kubernetes/platforms/components.js';
import { milliseconds } from '../../../model/duration.js';
import { type Call, type EffectTag, isHarmlessCall, isReadOnlyCall } from '../../../model/effects.js';
import { isEarlyPoll } from '../../../model/gate-command.js';
import type { Place } from '../../../model/place.js';
import { powerChange } from '../../../model/power.js';
import {
  type CheckPart,
  type NodeEffect,
  type NodeRef,
  type Observation,
  onStatus,
  type Part,
  type StepPart,
} from '../../../model/procedure.js';
import type { GateDocument, StepDraft } from '../../../model/step-document.js';
import { lookUp } from '../../../model/values.js';
import { hasUnknown, showUnknown } from '../../../source/shell.js';
import { parseCommand } from '../commands/parse.js';
import { gatesOf, hasTarget, namedNodes } from '../groups.js';
import { leavesCordon } from './undo-words.js';

/** Where a step or a command stands. */
export interface Site {
  readonly at: Place;
  /** Undefined on the operator's machine. */
  readonly host: NodeRef | undefined;
  /** A node that the words of the command contain. */
  readonly mentioned?: NodeRef | undefined;
  readonly canFail: boolean;
}

/** An ssh destination and `node/NAME` stand for the node of that name. */
export const nodeRef = (expression: string): NodeRef => showUnknown(expression.replace(/^.*@|^nodes?\//, ''));

type Details = Pick<StepPart, 'isAwaited' | 'looksDisruptive' | 'leavesCordon' | 'alsoNeeds' | 'needsRestart' | 'flags'>;

const step = (effect: NodeEffect, node: NodeRef | undefined, { at, canFail }: Site, details: Details = {}): StepPart => ({
  kind: 'step',
  effect,
  node,
  at,
  canFail,
  ...details,
});

export const check = (observes: Observation, node: NodeRef | undefined, { at, canFail }: Site): CheckPart => ({
  kind: 'check',
  observes,
  node,
  at,
  canFail,
});

/** A command for several nodes ends at its first failure. */
export const untilFailure = ([first, ...rest]: readonly Part[], site: Site): Part[] =>
  first && rest.length > 0 && site.canFail ? [first, onStatus(untilFailure(rest, site), [])] : [first ?? [], rest].flat();

/** Undefined stands for a selector. Further unknown operands may be options. */
function refsOf(names: readonly string[]): (NodeRef | undefined)[] {
  const operands = names.filter((name, index) => !hasUnknown(name) || index === names.findIndex(hasUnknown));
  return operands.length === 0 || operands.includes('*') ? [undefined] : operands.map(nodeRef);
}

const targetsOf = (draft: StepDraft, site: Site): (NodeRef | undefined)[] => (hasTarget(draft) ? refsOf(namedNodes(draft)) : [site.host]);

const OBSERVATIONS: Readonly<Record<string, Observation>> = {
  'node-ready': 'ready',
  'node-rebooted': 'renewed',
  'node-not-ready': 'down',
  'host-down': 'down',
  'host-up': 'host',
};

/** `kubectl wait` for a value that only the new kubelet or kernel reports. */
const AWAITS_VERSION = /\bwait\b.*jsonpath=.*\.nodeInfo\.(?:kubelet|kernel)Version\W*=/;

export function observationOf(gate: GateDocument): Observation {
  if (typeof gate === 'string') return lookUp(OBSERVATIONS, gate) ?? 'unknown';
  if (isEarlyPoll(gate.command)) return 'nothing';
  return AWAITS_VERSION.test(gate.command) ? 'renewed' : 'unknown';
}

function restartOf({ component, operation, async }: StepDraft): [NodeEffect, Details] {
  const isOfNode = component === 'kubelet' || isRuntime(component) || distributionOn(component) !== undefined;
  if (operation === 'stop') return [isOfNode ? 'stop-service' : 'change', { alsoNeeds: 'put-back' }];
  if (!isOfNode) return ['change', { alsoNeeds: 'checked-before-next' }];
  if (operation === 'start') return ['start-service', {}];
  if (isRuntime(component)) return ['restart-runtime', {}];
  return component === 'kubelet' ? ['restart-kubelet', {}] : ['restart-service', async ? { isAwaited: false } : {}];
}

/** The effects of a step on each of its nodes. */
function effectsOf(draft: StepDraft): [NodeEffect, Details][] {
  // A platform drains and checks the nodes of its own rollout.
  if (draft.rollout) return [['unread', {}]];
  switch (draft.action) {
    case 'cordon':
    case 'uncordon':
    case 'shutdown':
      return [[draft.action, {}]];
    case 'drain':
      return [['drain', { flags: namedNodes(draft).filter(hasUnknown).length > 1 ? undefined : draft.flags }]];
    case 'reboot':
      return [['reboot', { isAwaited: draft.async === false }]];
    case 'start':
      return [['boot', {}]];
    case 'remove':
    case 'replace':
      return [['retire', { alsoNeeds: 'in-order' }]];
    case 'restart':
      return [restartOf(draft)];
    case 'upgrade': {
      const [effect] = restartOf(draft);
      const loading: [NodeEffect, Details] = [effect, { alsoNeeds: 'in-order' }];
      return effect === 'restart-kubelet' ? [['install-kubelet', {}], loading] : [loading];
    }
    case 'restore':
    case 'etcd-member':
      return [['change', { alsoNeeds: 'in-order' }]];
    case 'lb-member':
      return [['other', { alsoNeeds: 'put-back' }]];
    case 'evict':
    case 'delete':
    case 'taint':
    case 'surge':
    case 'disconnect':
      return [['unread', { leavesCordon: true }]];
    case undefined:
    case 'add':
    case 'apply':
    case 'backup':
    case 'configure':
    case 'defrag':
    case 'failover':
    case 'gate':
    case 'label':
    case 'lb-config':
    case 'lb-connections':
    case 'rollout':
    case 'run':
    case 'scale':
    case 'wait':
      break;
  }
  return [];
}

/** A comment or a plan has said what the command stops. */
function declaredParts(draft: StepDraft, site: Site): Part[] {
  const { nodes = [], components = [] } = draft.affects ?? {};
  const effect = components.length > 0 ? 'restart-service' : 'reboot';
  const stopped = components.length > 0 && nodes.length === 0 ? targetsOf(draft, site) : nodes.map(nodeRef);
  return stopped.map((node) => step(effect, node, site, { isAwaited: true }));
}

/** The parts of a step that is no group. Its gates follow its action. */
export function partsOfStep(draft: StepDraft, site: Site): Part[] {
  const { action, command, affects, duration } = draft;
  const targets = targetsOf(draft, site);
  if (action === 'wait') {
    const length = milliseconds(String(duration));
    return [{ kind: 'pause', seconds: length === undefined ? undefined : length / 1000, at: site.at }];
  }
  const checks = gatesOf(draft).flatMap((gate) => targets.map((node) => check(observationOf(gate), node, site)));
  if (action === 'run' && affects) return untilFailure([...declaredParts(draft, site), ...checks], site);
  if (action === 'run') return [...partsOfCommand(String(command), { ...site, host: targets[0] }), ...checks];
  const steps = targets.flatMap((node) => effectsOf(draft).map(([effect, details]) => step(effect, node, site, details)));
  return untilFailure([...steps, ...checks], site);
}

const installsKubelet = ({ effect, unknownVersion, installs }: Call): boolean =>
  (effect.kind === 'install-packages' && (effect.kubelet ?? unknownVersion) !== undefined) ||
  installs?.components.some(({ component }) => component === 'kubelet') === true;

/** Whether a package restarts the kubelet follows from the revision at the end of its version. */
function kubeletParts({ effect, startsKubelet, unknownVersion = '' }: Call, site: Site): Part[] {
  const hasRevision = (effect.kind === 'install-packages' && effect.kubelet !== undefined) || /-\d[\d.]*$/.test(unknownVersion);
  const install = step('install-kubelet', site.host, site, { alsoNeeds: 'in-order', needsRestart: hasRevision });
  return untilFailure(startsKubelet ? [install, step('restart-kubelet', site.host, site)] : [install], site);
}

const ORDERED: readonly EffectTag[] = ['renews-certificates', 'generates-credentials', 'replaces-ca', 'restarts-static-pods'];

/** A call whose effect no step describes. */
function otherParts(call: Call, text: string, site: Site): Part[] {
  const { footprint, description, looksDisruptive = false, risks = [], tags, memberChange, balancer } = call;
  const { host, mentioned } = site;
  if (balancer) return [step('other', undefined, site, { alsoNeeds: 'put-back' })];
  if (tags?.some((tag) => ORDERED.includes(tag)) || memberChange) return [step('change', host, site, { alsoNeeds: 'in-order' })];
  if (isHarmlessCall(call)) return [];
  const isUnknown = !description && !call.onlyFiles && (!footprint || footprint.isUnknown === true);
  if (isUnknown)
    return [step('unknown', mentioned ?? host, site, { looksDisruptive, leavesCordon: leavesCordon(text, host !== undefined) })];
  const isOnHost = risks.some(({ kind }) => kind !== 'remote');
  return isOnHost ? [step('change', host, site)] : [];
}

function partsOfCall(call: Call, text: string, outer: Site): Part[] {
  const { effect } = call;
  const site = call.host === undefined ? outer : { ...outer, host: nodeRef(call.host) };
  const { host, mentioned } = site;
  if (call.fails) return [];
  if (installsKubelet(call) && effect.kind !== 'install') return kubeletParts(call, site);
  switch (effect.kind) {
    case 'host-step':
      return partsOfStep(effect.document, site);
    case 'cluster-step':
      return partsOfStep(effect.document, { ...site, host: undefined });
    case 'power': {
      // A machine that is erased is expected to return under its name.
      const document = effect.erases ? powerChange('resets').document : effect.document;
      // An address or a numeric ID may belong to any node.
      const isUnnamed = mentioned === undefined && effect.machines.every((machine) => /^[\d.]+$/.test(machine));
      if (isUnnamed && document.action === 'reboot') return [step('unknown', undefined, site, { looksDisruptive: true })];
      return partsOfStep({ ...document, nodes: mentioned === undefined ? effect.machines : [mentioned] }, site);
    }
    case 'sleep':
      return partsOfStep({ action: 'wait', duration: effect.duration }, site);
    case 'workloads':
      if (effect.action === 'gate') return [check('unknown', undefined, site)];
      return effect.node === undefined ? [] : [step('unread', nodeRef(effect.node), site, { leavesCordon: true })];
    case 'delete-nodes':
      return refsOf(effect.nodes.names).map((node) => step('retire', node, site, { alsoNeeds: 'in-order' }));
    case 'reset-node':
    case 'uninstall-node':
      return [step('retire', host, site, { alsoNeeds: 'in-order' })];
    case 'kill-all':
      return [step('stop-service', host, site, { alsoNeeds: 'put-back' })];
    case 'installer-upgrade':
    case 'manifests':
      return [step('change', host, site, { alsoNeeds: 'in-order' })];
    case 'install':
      return [
        step(effect.starts ? 'restart-service' : 'install-release', host, site, { alsoNeeds: 'in-order', needsRestart: !effect.starts }),
      ];
    case 'node-api':
      if (effect.isCheck) return [check('unknown', undefined, site)];
      return effect.disruptions.length > 0 ? [step('unread', refsOf(effect.nodes)[0], site)] : [];
    case 'reboot-pools':
    case 'cluster-upgrade':
      return [step('unread', undefined, site)];
    case 'download-installer':
      return [];
    case 'delete':
    case 'inert':
    case 'install-packages':
    case 'log':
    case 'read-only':
    case 'stop-containers':
    case 'uninstall':
    case 'unknown':
      return isReadOnlyCall(call) && AWAITS_VERSION.test(text) ? [check('renewed', mentioned, site)] : otherParts(call, text, site);
  }
}

/** Empty for a command that does nothing to a node, and waits for nothing. */
export const partsOfCommand = (text: string, site: Site): Part[] =>
  parseCommand(text).calls.flatMap((call) => partsOfCall(call, text, site));
