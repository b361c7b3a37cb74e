/** What a script can see of its cluster: the inventory, and the changes that its own steps have made. */
import type { Inventory } from '../../../model/inventory.js';
import { unknownValue } from '../../../source/shell.js';
import { parseCommand } from '../commands/parse.js';
import { namedNodes } from '../groups.js';
import { resolveHost } from '../hosts.js';
import type { StepDocument } from '../../../model/step-document.js';
import type { Output, Spend } from '../text/evaluation.js';
import { type Updates, withUpdates } from './outdated.js';
import { updatesOf } from './step-updates.js';

/** When a script starts. Any fixed time will do: scripts use `date +%s` to measure how long they have waited. */
export const EPOCH = 2_000_000_000;

export interface NodeChange {
  readonly cordoned?: boolean;
  readonly drained?: boolean;
  readonly reboots?: number;
  /** How many steps may have changed the versions that it reports. Each reboot is one. */
  readonly upgrades?: number;
  /** What its kubelet and its kernel have reported before those steps, if the inventory does not say. */
  readonly oldVersion?: string;
  /** Its Node object has been deleted, and may have been registered again. */
  readonly wasDeleted?: boolean;
  /** `premortem waves --next` has named the node. */
  readonly wasInWave?: boolean;
  /** A component has been stopped. */
  readonly hasStopped?: boolean;
  /** The components that have been stopped and not started again. */
  readonly stoppedUnits?: readonly unknown[];
  /** Its host has been shut down, and may have been started again. */
  readonly wasShutDown?: boolean;
  /** A reboot has started, and nothing has waited for the API to show it. */
  readonly isStale?: boolean;
  /** Its API server has been stopped or restarted, and has not answered the script since. */
  readonly mayRefuse?: boolean;
  /** As given to `kubectl label`, in order. */
  readonly labels?: readonly string[];
  /** Its host has been shut down, and not started again. */
  readonly isOff?: boolean;
  /** Only in the entry that `withUpdates` keeps. */
  readonly updates?: Updates;
}

/** A condition that a command has looked at, named after the gate that waits for it. */
export type Condition = 'node-rebooted' | 'host-up' | 'lb-ready' | 'node-ready' | 'apiserver-ready' | 'etcd-healthy' | 'pods-ready';

/** The workload whose readiness a command has looked at, and the pod if it lists pods. */
export interface ObservedPods {
  readonly workload: string;
  readonly pod?: string;
}

export interface ClusterView {
  readonly inventory: Inventory | undefined;
  readonly changes: ReadonlyMap<string, NodeChange>;
  /** Whether a condition holds. It always does, except while a polling loop is analyzed. `objects` stands for any query. */
  readonly observe: (condition: Condition | 'objects', node?: string, pods?: ObservedPods) => boolean;
  /** Whether the server or kubelet behind a condition answers at all. If it does while the condition fails, it reports that failure. */
  readonly answers: (condition: Condition, node?: string) => boolean;
  /** Whether a request reaches some API server. It fails only while the limit of a loop on the API is measured. */
  readonly reachesApi: () => boolean;
  /** A polling loop is analyzed. It waits for the objects that have taken the place of those in the inventory, so these stand for them. */
  readonly isPolled: boolean;
  readonly spend: Spend;
  /** Whether the script contains a text. That shows what its author's cluster has, where the inventory is silent. */
  readonly mentions?: (text: string) => boolean;
  /** Called with the key of a node selector that no node has. */
  readonly missLabel?: (key: string) => void;
  /** The command that asks. Its selector shows which common labels the nodes have, where the inventory is silent. */
  readonly query?: string;
}

function changeOf({ action, label, gate, async, operation, component }: StepDocument, before: NodeChange = {}): NodeChange | undefined {
  const { stoppedUnits = [] } = before;
  if (action === 'restart' && operation === 'stop') return { ...before, hasStopped: true, stoppedUnits: [...stoppedUnits, component] };
  if (action === 'restart') return { ...before, stoppedUnits: stoppedUnits.filter((unit) => unit !== component) };
  if (gate === 'node-not-ready' || gate === 'node-rebooted') return { ...before, isStale: false };
  if (action === 'shutdown') return { ...before, wasShutDown: true, isOff: true };
  if (action === 'start') return { ...before, isOff: false };
  if (action === 'drain') return { ...before, cordoned: true, drained: true };
  if (action === 'cordon' || action === 'uncordon') return { ...before, cordoned: action === 'cordon' };
  if (action === 'reboot') return { ...before, reboots: (before.reboots ?? 0) + 1, isStale: async === true, stoppedUnits: [] };
  return action === 'label' ? { ...before, labels: [...(before.labels ?? []), ...[label].flat().map(String)] } : undefined;
}

/** Whether the plan goes on while the API server on the step's nodes may be down. A restart that blocks ends when its service runs. */
function interruptsServer({ action, async, operation, command }: StepDocument): boolean {
  if (action === 'run') return parseCommand(String(command)).calls.some(({ effect }) => effect.kind === 'stop-containers');
  if (action === 'restart') return async === true || operation === 'stop';
  return action === 'reboot' || action === 'shutdown' || action === 'start';
}

export function withInterruptedServers(changes: ClusterView['changes'], nodes: readonly string[]): ClusterView['changes'] {
  if (nodes.length === 0) return changes;
  return new Map([...changes, ...nodes.map((node) => [node, { ...changes.get(node), mayRefuse: true }] as const)]);
}

export const withAnswerFrom = (changes: ClusterView['changes'], node: string): ClusterView['changes'] =>
  new Map(changes).set(node, { ...changes.get(node), mayRefuse: false });

/** Stands for all nodes in the changes. */
const ALL_NODES = '*';

/** The nodes whose software a step may replace, and whether it reboots them. */
function replacedBy(step: StepDocument, inventory: Inventory | undefined): { nodes: readonly string[]; reboots: boolean } | undefined {
  const { action, command } = step;
  const named = namedNodes(step);
  if (action === 'restart' || action === 'reboot' || action === 'upgrade') return { nodes: named, reboots: false };
  if (action !== 'run' || typeof command !== 'string') return undefined;
  const { calls } = parseCommand(command);
  const effect = calls.at(-1)?.effect;
  if (effect?.kind === 'node-api' && effect.disruptions.includes('reboot'))
    return { nodes: effect.nodes.flatMap((node) => resolveHost(inventory, node) ?? []), reboots: true };
  if (effect?.kind !== 'install' && !calls.some(({ looksDisruptive }) => looksDisruptive)) return undefined;
  return { nodes: named.length > 0 ? named : /\b(?:drain|delete|scale|rollout)\b/.test(command) ? [] : [ALL_NODES], reboots: false };
}

function deletedBy(step: StepDocument): readonly string[] {
  const { action, command } = step;
  if (action === 'remove' || action === 'replace') return namedNodes(step);
  const effect = typeof command === 'string' ? parseCommand(command).calls[0]?.effect : undefined;
  return effect?.kind === 'delete-nodes' ? effect.nodes.names : [];
}

type Store = Pick<ClusterView, 'changes' | 'inventory'>;

function withNodeChanges({ changes, inventory }: Store, step: StepDocument): ClusterView['changes'] {
  const replaced = replacedBy(step, inventory);
  const isChange = changeOf(step) !== undefined;
  const deleted = deletedBy(step);
  if (!isChange && !replaced && deleted.length === 0) return changes;
  const result = new Map(changes);
  for (const name of deleted) result.set(name, { ...changes.get(name), wasDeleted: true });
  if (isChange) for (const name of namedNodes(step)) result.set(name, changeOf(step, changes.get(name))!);
  for (const name of replaced?.nodes ?? []) {
    const before = result.get(name);
    result.set(name, {
      ...before,
      upgrades: (before?.upgrades ?? 0) + 1,
      ...(replaced!.reboots && { reboots: (before?.reboots ?? 0) + 1 }),
    });
  }
  return result;
}

/** What a query sees after a step that is no group. */
export function afterStep(store: Store, step: StepDocument): ClusterView['changes'] {
  const changes = withInterruptedServers(withNodeChanges(store, step), interruptsServer(step) ? namedNodes(step) : []);
  return store.inventory ? withUpdates(changes, updatesOf(step, store.inventory, true)) : changes;
}

/** The states of a server whose old process is gone. A `silent` one refuses the connection. */
export type Health = 'silent' | 'failing' | 'healthy';

export function healthOf(view: ClusterView, condition: Condition, node?: string): Health {
  if (view.observe(condition, node)) return 'healthy';
  return view.answers(condition, node) ? 'failing' : 'silent';
}

/** How many of its reboots a node has completed. */
export function bootsOf({ changes, observe }: ClusterView, node: string): number {
  const reboots = changes.get(node)?.reboots ?? 0;
  return reboots > 0 && !observe('node-rebooted', node) ? reboots - 1 : reboots;
}

export const bootIdOf = (view: ClusterView, node: string): string =>
  `b0071d00-0000-4000-8000-${String(bootsOf(view, node)).padStart(12, '0')}`;

/** Whether a node still reports the versions that are in the inventory. */
export function hasInitialVersions(view: ClusterView, node: string): boolean {
  const { upgrades = 0, reboots = 0 } = view.changes.get(node) ?? {};
  return upgrades === reboots - bootsOf(view, node) && !view.changes.has(ALL_NODES);
}

/** Whether the API may still show a node and its pods as they were before a reboot. */
export const hasStaleStatus = (changes: ClusterView['changes'], node: string): boolean => changes.get(node)?.isStale === true;

/** The output of a command that looks at the cluster, with the part of its standard error that is the same in all releases. */
export interface ProbeOutput extends Output {
  readonly error?: string;
}

/** What a platform's `queries.ts` exports: the output of a call, by program. Undefined if it cannot be computed. */
export type Queries = Readonly<Record<string, (args: readonly string[], view: ClusterView, host?: string) => Output | undefined>>;

/** The result of a check. By default, what it prints on success is unknown. */
export const outcome = (holds: boolean, text = unknownValue('output'), otherwise = ''): Output => ({
  text: holds ? text : otherwise,
  status: Number(!holds),
});
