/** Rewrites a `run` step as the step that its command is equivalent to, as far as that is possible without the inventory. */
import { type Call, type CommandEffects, type Effect, isReadOnlyCall } from '../../../model/effects.js';
import type { Gate } from '../../../model/plan.js';
import { definedFields, omit } from '../../../model/values.js';
import { hasUnknown } from '../../../source/shell.js';
import type { StepDraft } from '../../../model/step-document.js';
import { gatesOf, hasTarget } from '../groups.js';
import { preparedStep, stoppedContainers, temporaryStop } from './idioms.js';
import { isNodeVariable, parseCommand, significantCalls } from './parse.js';

/** Effects on a host that `resolve/` turns into steps. */
const NEEDS_HOST: ReadonlySet<Effect['kind']> = new Set([
  'installer-upgrade',
  'reset-node',
  'uninstall-node',
  'kill-all',
  'install',
  'manifests',
]);

const withoutTarget = ({ node: _node, nodes: _nodes, role: _role, ...rest }: StepDraft): StepDraft => rest;
const withoutCommand = ({ command: _command, ...rest }: StepDraft): StepDraft => rest;

/** The effect of a command that consists of one unconditional call. */
export function soleEffect({ calls, flow }: CommandEffects): Effect | undefined {
  const significant = significantCalls(calls);
  return flow === 'sequential' && significant.length === 1 ? significant[0]!.effect : undefined;
}

/** A gate command that checks the health of every etcd member is `etcd-healthy`. */
export function plainGate(gate: Gate): Gate {
  const effect = typeof gate === 'object' ? soleEffect(parseCommand(gate.command)) : undefined;
  return effect?.kind === 'cluster-step' && effect.document.gate === 'etcd-healthy' ? 'etcd-healthy' : gate;
}

/** Returns the same object if there is nothing to rewrite. `hasNodes`: the step or an enclosing `each` says where it runs. */
export function plainCommand(document: StepDraft, hasNodes: boolean): StepDraft {
  const { action, command, affects, duration } = document;
  if (action !== 'run' || typeof command !== 'string') return document;
  if (affects !== undefined) return onAffectedNodes(document) ?? document;
  const effects = parseCommand(command);
  const effect = soleEffect(effects);
  if (effect?.kind === 'cluster-step') {
    const step = onCluster(document, effect.document, hasNodes);
    return step && effects.calls.some(({ images, subcommand }) => images ?? subcommand === 'rollout undo')
      ? { ...step, command }
      : (step ?? document);
  }
  if (effect?.kind === 'sleep' && duration === undefined) return { ...withoutCommand(document), action: 'wait', duration: effect.duration };
  const calls = significantCalls(effects.calls);
  const located = locate(document, calls, hasNodes);
  return (located && onHost(located, calls, effects.flow)) ?? document;
}

/** Nodes alone under `affects` say where a command runs. Any other `affects` overrides what the command says. */
function onAffectedNodes({ affects, ...document }: StepDraft): StepDraft | undefined {
  const { nodes, ...others } = affects ?? {};
  if (!nodes?.length || Object.keys(others).length > 0) return undefined;
  const plain = plainCommand(hasTarget(document) ? document : { ...document, nodes }, true);
  return plain.action === 'run' ? undefined : plain;
}

function onCluster(document: StepDraft, read: StepDraft, hasNodes: boolean): StepDraft | undefined {
  // A duration or `async` in the plan says how long its author waits for the command.
  const step: StepDraft = (document.duration ?? document.async) === undefined ? read : omit(read, ['async']);
  const { nodes, ...untargeted } = step;
  const isCurrentNode = hasNodes && Array.isArray(nodes) && nodes.length === 1 && isNodeVariable(nodes[0]);
  if (hasUnknown(JSON.stringify(isCurrentNode ? untargeted : step))) return undefined;
  const keepsTarget = isCurrentNode || step.gate === 'etcd-healthy';
  const merged = keepsTarget ? { ...document, ...untargeted } : { ...withoutTarget(document), ...step };
  const { gate } = document;
  return withoutCommand(
    gate === undefined ? merged : { ...merged, gate: step.action === 'gate' ? [...gatesOf(step), ...gatesOf(document)] : gate },
  );
}

/** The step with the nodes on which all its calls run; undefined if those are unknown. */
function locate(document: StepDraft, calls: readonly Call[], hasNodes: boolean): StepDraft | undefined {
  const host = calls[0]?.host;
  if (calls.some((call) => call.host !== host)) return undefined;
  // The name of the node may be followed by a domain.
  if (host === undefined || isNodeVariable(host.replace(/(?:\.[a-z][\w-]*)+$/i, ''))) return hasNodes ? document : undefined;
  return hasUnknown(host) ? undefined : { ...withoutTarget(document), node: host };
}

function onHost(document: StepDraft, calls: readonly Call[], flow: CommandEffects['flow']): StepDraft | undefined {
  // Remote calls are split into one step each.
  const stopped = (flow === 'sequential' && calls[0]?.host === undefined ? temporaryStop(calls) : undefined) ?? stoppedContainers(calls);
  if (stopped) return { mode: 'graceful', ...stopped, ...document };
  const step = preparedStep(calls);
  // A host that goes down drops the connection, so scripts ignore the result.
  const stopsHost = step?.action === 'reboot' || step?.action === 'shutdown';
  if (flow === 'complex' || (flow === 'unchecked' && !stopsHost)) return undefined;
  // An edit is applied once the inventory is known, and a manifest is followed from one move to the next.
  const last = calls.at(-1);
  const isFollowed = last?.effect.kind === 'manifests' && step?.operation !== undefined;
  const own = last?.edit || isFollowed || calls.some(({ strayManifests }) => strayManifests) ? document : withoutCommand(document);
  if (step) return { ...own, ...step, ...definedFields({ mode: document.mode, async: document.async }) };
  const needsHost = ({ effect, installs }: Call): boolean =>
    installs !== undefined || NEEDS_HOST.has(effect.kind) || (effect.kind === 'install-packages' && effect.kubelet !== undefined);
  return calls.some(needsHost) || calls.every(isReadOnlyCall) ? document : undefined;
}
