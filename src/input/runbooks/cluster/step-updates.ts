/** Which facts of the inventory a step changes, apart from those that `NodeChange` follows exactly. */
import { type Call, isHarmlessCall } from '../../../model/effects.js';
import { findNode, type Inventory, workloadsReferredTo } from '../../../model/inventory.js';
import type { StepDraft } from '../../../model/step-document.js';
import { hasUnknown, simpleCommands } from '../../../source/shell.js';
import { parseArguments } from '../commands/flags.js';
import { parseCommand } from '../commands/parse.js';
import { declaredFlags } from '../commands/program.js';
import { traitsOf } from '../commands/programs.js';
import { KUBECTL_FLAGS } from '../commands/programs/kubectl/kubectl.js';
import { isWorkloadKind, objectsOf } from '../commands/programs/kubectl/objects.js';
import { referenceOf, selectWorkloads } from '../commands/resolve/workloads.js';
import { isNodePath } from '../footprints/node-paths.js';
import { namedNodes } from '../groups.js';
import { EVERY, type Fact, type Update } from './outdated.js';

const updates = (facts: readonly Fact[], subjects: readonly string[]): Update[] =>
  facts.flatMap((fact) => subjects.map((subject) => ({ fact, subject })));

/** What a manifest or a chart may change. */
const ANY_OBJECT = updates(['workloads', 'namespaces', 'replicas', 'pods'], [EVERY]);

/** A command that may add nodes, also if it is not simulated. */
export const ADDS_NODES = / (?:create[ -]nodegroup|nodepool add|node-pools create|update-nodegroup-config)\b/;

/** A workload that the inventory does not list under this name, such as the pods of `dns`, may be any. */
function workloadsBehind(references: readonly string[], inventory: Inventory): string[] {
  return references.flatMap((reference) => {
    const found = workloadsReferredTo(inventory, reference).map(referenceOf);
    return found.length > 0 ? found : EVERY;
  });
}

/** The number counts only for a workload that is certainly meant. */
function scaling(workloads: readonly string[], replicas: number | undefined, isCertain: boolean): Update[] {
  const isExact = isCertain && !workloads.includes(EVERY);
  return workloads.map((subject) => ({ fact: 'replicas', subject, replicas: isExact ? replicas : undefined }));
}

const NODE_FACTS: Readonly<Record<string, Fact>> = {
  label: 'labels',
  taint: 'taints',
  cordon: 'cordon',
  uncordon: 'cordon',
  drain: 'cordon',
};

/** A step of a platform on node pools. Only a new or a deleted pool changes the list of pools. */
function poolUpdates({ action, rollout, nodes }: StepDraft): Update[] {
  const labelled = typeof nodes === 'object' && 'labels' in nodes ? Object.values(nodes.labels) : [EVERY];
  const changesList = action === 'add' || (action === 'remove' && rollout?.size === undefined);
  return [...updates(['pool'], rollout?.pools ?? labelled), ...updates(changesList ? ['pods', 'pools'] : ['pods'], [EVERY])];
}

/** kubectl with a change of objects that is not simulated. */
function kubectlUpdates(words: readonly string[], inventory: Inventory): Update[] {
  const flags = `${declaredFlags(KUBECTL_FLAGS)} p|patch= type= l|selector= f|filename= replicas= *`;
  const { operands, value } = parseArguments(words, flags);
  const [verb = '', ...rest] = operands.slice(Number(operands[0] === 'adm'));
  const targets = rest.slice(Number(verb === 'set' || verb === 'rollout')).filter((word) => !/[=:]|-$/.test(word));
  const { kinds, named } = objectsOf(NODE_FACTS[verb] === 'cordon' ? ['node', ...targets] : targets);
  if (/^(?:exec|cp|annotate|debug)$/.test(verb)) return [];
  if (kinds.length === 0 || kinds.some((kind) => kind === 'all' || hasUnknown(kind))) return ANY_OBJECT;
  const isNamed = named.length > 0 && !named.some(({ name }) => hasUnknown(name));
  const names = isNamed ? named.map(({ name }) => name) : [EVERY];
  if (kinds.includes('Node')) return updates(verb in NODE_FACTS ? [NODE_FACTS[verb]!] : ['labels', 'taints', 'cordon'], names);
  if (kinds.includes('Namespace')) return verb === 'label' ? [] : ANY_OBJECT;
  // An autoscaler sets the replicas of its workload.
  if (kinds.some((kind) => /^(?:hpa|horizontalpodautoscaler)/i.test(kind))) return updates(['replicas'], [EVERY]);
  if (!kinds.some((kind) => kind === 'Pod' || isWorkloadKind(kind))) return [];
  if (verb === 'create' || verb === 'delete') return updates(['workloads', 'pods'], [EVERY]);
  const references = names.map((name) => [value('namespace') ?? [], name].flat().join('/'));
  const workloads = workloadsBehind(references, inventory);
  if (verb === 'label') return updates(['pod labels'], workloads);
  return updates(verb === 'set' || verb === 'rollout' ? ['pods'] : ['replicas', 'pods'], workloads);
}

/** Whether a call removes or turns off what a node has because of its role. */
function changesHost({ effect, toggles = [], setsAtBoot, footprint = {} }: Call): boolean {
  if (['reset-node', 'uninstall-node', 'kill-all', 'manifests'].includes(effect.kind)) return true;
  return toggles.some(({ kind }) => kind !== 'paused') || setsAtBoot !== undefined || (footprint.deletes ?? []).some(isNodePath);
}

function callUpdates(call: Call, command: string, inventory: Inventory): Update[] {
  const { effect, program, creates, edit } = call;
  if (isHarmlessCall(call)) return [];
  if (effect.kind === 'cluster-step') return updatesOf(effect.document, inventory, false);
  if (effect.kind === 'cluster-upgrade' && effect.by === 'provider') return updates(['pool', 'pods'], [EVERY]);
  if (effect.kind === 'delete-nodes') return effect.nodes.names.length > 0 ? [] : updates(['nodes'], [EVERY]);
  if (effect.kind === 'delete' && effect.namespaces.length === 0 && effect.workloads.length > 0)
    return updates(['existence'], workloadsBehind(effect.workloads, inventory));
  if (effect.kind === 'delete' || effect.kind === 'uninstall') return ANY_OBJECT;
  if (effect.kind === 'workloads') {
    const { references, caveats } = selectWorkloads(effect.query, inventory);
    const isCertain = caveats.every(({ severity }) => severity === 'info');
    const workloads = isCertain ? references : [EVERY];
    return effect.action === 'scale' ? scaling(workloads, effect.replicas, isCertain) : updates(['pods'], workloads);
  }
  if (ADDS_NODES.test(command)) return updates(['nodes', 'pools'], [EVERY]);
  if (!traitsOf(program).callsApi || edit || creates?.every(({ kind }) => !isWorkloadKind(kind))) return [];
  if (!traitsOf(program).isKubectl) return ANY_OBJECT;
  const words = simpleCommands(command).findLast((one) => one.words.some((word) => word.endsWith(program)))?.words ?? [];
  return kubectlUpdates(words.slice(words.findIndex((word) => word.endsWith(program)) + 1), inventory);
}

function commandUpdates(step: StepDraft, inventory: Inventory): Update[] {
  const command = String(step.command);
  const { calls } = parseCommand(command);
  const hosts = calls.some(changesHost) ? namedNodes(step) : [];
  return [...updates(['host'], hosts), ...calls.flatMap((call) => callUpdates(call, command, inventory))];
}

/** `isFollowed`: the step is in the plan as it is, so that its effect on the nodes that it names is a `NodeChange`. */
export function updatesOf(step: StepDraft, inventory: Inventory, isFollowed: boolean): Update[] {
  const { action = '', workload, replicas, pods, rollout } = step;
  const named = namedNodes(step);
  const hasKnownNodes = (named.length > 0 || Array.isArray(step.nodes)) && !named.some(hasUnknown);
  const nodes = hasKnownNodes ? named : [EVERY];
  if (rollout) return poolUpdates(step);
  if (action === 'run') return commandUpdates(step, inventory);
  if (action === 'add') return named.length > 0 && named.every((name) => findNode(inventory, name)) ? [] : updates(['nodes'], [EVERY]);
  if (action === 'apply') return ANY_OBJECT;
  if (action === 'delete' || action === 'evict') return updates(['pods'], workloadsBehind([pods ?? EVERY].flat(), inventory));
  if (action === 'rollout') return updates(['pods'], workloadsBehind([workload ?? EVERY], inventory));
  if (action === 'scale') {
    const workloads = workloadsBehind([workload ?? EVERY], inventory);
    return scaling(workloads, replicas, workloads.length === 1);
  }
  if (!(action in NODE_FACTS) || (isFollowed && action !== 'taint' && hasKnownNodes)) return [];
  const evicts = action === 'drain' || String(step.taint).includes('NoExecute');
  return [...updates([NODE_FACTS[action]!], nodes), ...updates(evicts ? ['pods'] : [], [EVERY])];
}
