/** The commands to put around each line of a runbook. A line in a loop is one step for each iteration, and their commands are merged. */
import { hasTrait } from '../../../model/actions.js';
import { uniqueBy } from '../../../model/collections.js';
import type { Inventory } from '../../../model/inventory.js';
import type { ActionStep, Gate, Plan, Step } from '../../../model/plan.js';
import type { Site } from '../../../model/site.js';
import { type Command, isPerNode, withPreconditions } from '../../../kubernetes/platforms/command.js';
import { commandsOfGate } from '../../../kubernetes/procedure/gates.js';
import { aroundReboot, hasSsh } from '../../../kubernetes/procedure/hosts.js';
import { nodeReady, nodeReadyInOneCall } from '../../../kubernetes/procedure/node-commands.js';
import { platformCommands } from '../../../kubernetes/procedure/platform.js';
import { nodeNames } from '../../../kubernetes/procedure/site.js';
import { defaultNodes } from '../../../kubernetes/procedure/stages.js';
import { commandsOfAction, pause } from '../../../kubernetes/procedure/steps.js';
import { identityOf, tasksOf } from '../../../kubernetes/procedure/tasks.js';
import type { Span } from '../../../source/source.js';
import type { TaskAccess } from './access/playbook-access.js';
import type { Need } from './needs.js';

export interface InsertedCommand extends Command {
  /** The nodes that it applies to, if those are not the line's current node. */
  readonly over?: readonly string[];
  /** In a playbook, how the other tasks call its program. */
  readonly access?: TaskAccess & { readonly program: string };
}

export interface InsertedTask {
  readonly command: InsertedCommand;
  /** The iterations in which it runs. */
  readonly nodes: readonly string[];
}

/** An abort reverts only such a task. A node whose maintenance has failed stays cordoned and out of its load balancers. */
export const stopsService = ({ command }: InsertedTask): boolean => command.holds?.startsWith('stopped ') === true;

export interface Insertion {
  /** All nodes that pass the line. */
  readonly nodes: readonly string[];
  readonly before: readonly InsertedTask[];
  /** They go between the line and its own waits. */
  readonly pauses: readonly InsertedTask[];
  readonly after: readonly InsertedTask[];
}

/** The lines for each part of an insertion. */
export type InsertedLines = Readonly<Record<'before' | 'pauses' | 'after', readonly string[]>>;

type Adding = Extract<Need, { kind: 'gates' | 'wait' | 'pause' | 'before' | 'after' }>;
export const addsLines = (need: Need): need is Adding => need.kind === 'gates' || 'seconds' in need || 'inserted' in need;

export interface InsertionPlace {
  readonly step: ActionStep;
  /** The waits that the runbook has after the step. */
  readonly ownGates: readonly Gate[];
  readonly nodes: readonly string[];
  readonly needs: readonly Adding[];
  /** Whether a part of the line's file has a step that does more than wait. */
  readonly acts: (part: Span) => boolean;
  /** `usesSsh`: the line shows that its host accepts ssh. `isAwaited`: it returns when its host has rebooted. `isAlone`: no wait follows it under the same condition. */
  readonly insertion: (line: { usesSsh: boolean; isAwaited?: boolean; isAlone?: boolean }) => Insertion;
}

interface InsertionScope {
  readonly step: ActionStep;
  readonly nodes: readonly string[];
  readonly isInLoop: boolean;
}

function scopesOf(steps: readonly Step[], inventory: Inventory, site: Site, batch?: readonly string[]): InsertionScope[] {
  return steps.flatMap((step) =>
    step.kind === 'action'
      ? { step, nodes: defaultNodes(step, inventory, site, batch), isInLoop: batch !== undefined }
      : scopesOf(step.steps, inventory, site, step.kind === 'each' ? nodeNames(inventory, step.nodes) : batch),
  );
}

/** A worker needs no check of the control plane. Nor does its maintenance interrupt the API, so a wait for Ready needs no loop of its own. */
function checksOf(gates: readonly Gate[], step: ActionStep, site: Site, node: string): Command[] {
  const isServer = node === '' || site.servers.includes(node) || site.etcdHosts.includes(node);
  const isWorker = !isServer && !site.otherHosts.includes(node);
  if (isWorker && step.action === 'gate' && gates.length === 1 && gates[0] === 'node-ready') return [nodeReadyInOneCall(step)];
  const own = gates.filter((gate) => isServer || (gate !== 'etcd-healthy' && gate !== 'apiserver-ready'));
  return own.flatMap((gate) => commandsOfGate(gate, step, site, node));
}

/** `offsetOf` locates a step in its file. */
export function insertionPlaces(
  needs: readonly Need[],
  [original, fixed]: readonly [Plan, Plan],
  inventory: Inventory,
  site: Site,
  offsetOf: (step: Step) => number,
): InsertionPlace[] {
  const lineOf = (step: ActionStep): string => `${step.at.file} ${offsetOf(step)} ${step.action}`;
  const written = scopesOf(original.steps, inventory, site);
  const byLine = Map.groupBy(written, ({ step }) => lineOf(step));
  const scopes = new Map([...written, ...scopesOf(fixed.steps, inventory, site)].map((scope) => [scope.step.id, scope]));

  /** `node` is empty for a line without nodes. */
  function commandsOf(need: Adding, node: string): readonly InsertedCommand[] {
    const { step, nodes } = scopes.get(need.step.id)!;
    if (node !== '' && !nodes.includes(node)) return [];
    if ('seconds' in need) return pause(need.seconds * 1000);
    if (need.kind === 'gates') return checksOf(need.gates, step, site, node);
    const { inserted } = need;
    const scope = scopes.get(inserted.id)!;
    const render = (name: string): Command[] => [
      ...withPreconditions(commandsOfAction(inserted, site, name)),
      ...checksOf(inserted.gates, inserted, site, name),
      ...pause(inserted.wait?.likely),
    ];
    if (scope.nodes.length > 0 && scope.nodes.every((name) => nodes.includes(name))) return scope.nodes.includes(node) ? render(node) : [];
    if (!scope.isInLoop && node !== (nodes.at(need.kind === 'before' ? 0 : -1) ?? '')) return [];
    return tasksOf(scope.nodes, render).map(({ command, nodes: over }) => (isPerNode(command) ? { ...command, over } : command));
  }

  return [...Map.groupBy(needs.filter(addsLines), ({ step }) => lineOf(step))].map(([line, own]) => {
    const { step } = own[0]!;
    const nodes = [...new Set(byLine.get(line)!.flatMap((scope) => scope.nodes))];
    const side = (node: string, ...kinds: readonly Adding['kind'][]): Command[] =>
      own.filter(({ kind }) => kinds.includes(kind)).flatMap((need) => commandsOf(need, node));
    const insertion: InsertionPlace['insertion'] = ({
      usesSsh,
      isAlone,
      isAwaited = platformCommands(site).nodeApi !== undefined && !step.async,
    }) => {
      const awaits = step.action === 'reboot' && nodes.length > 0 && own.some(({ kind }) => kind === 'gates' || kind === 'after');
      const reboot = (node: string): Command[] => (awaits && !isAwaited ? aroundReboot(step, site, node, usesSsh && hasSsh(site)) : []);
      const hasOwnCheck = !isAlone && byLine.get(line)!.every((scope) => scope.step.gates.includes('node-ready'));
      // The line's own wait for Ready becomes right once the wait for the reboot precedes it.
      const keepsCheck = hasOwnCheck && !isAwaited && step.gates.length === 1;
      const isSeenReady = hasOwnCheck && (isAwaited || keepsCheck);
      const ready = (node: string): Command[] => (awaits && !isSeenReady && !site.otherHosts.includes(node) ? [nodeReady(step)] : []);
      const distinct = (commands: Command[]): Command[] => uniqueBy(commands, (one) => identityOf(one));
      const early = (node: string): Command[] => (keepsCheck ? reboot(node).slice(1) : []);
      const all = (node: string): Command[] =>
        distinct([...reboot(node).slice(1), ...ready(node), ...side(node, 'gates', 'wait', 'after')]);
      return {
        nodes,
        before: tasksOf(nodes, (node) => [...side(node, 'before'), ...reboot(node).slice(0, 1)]),
        pauses: tasksOf(nodes, (node) => [...side(node, 'pause'), ...early(node)]),
        after: tasksOf(nodes, (node) =>
          all(node).filter(
            (one) => ![...early(node), ...(keepsCheck ? [nodeReady(step)] : [])].map((own) => identityOf(own)).includes(identityOf(one)),
          ),
        ),
      };
    };
    const actions = [...byLine.values()]
      .map(([first]) => first!.step)
      .filter(({ at, action }) => at.file === step.at.file && !hasTrait(action, 'onlyWaits'));
    const acts = ({ start, end }: Span): boolean => actions.some((one) => offsetOf(one) >= start && offsetOf(one) < end);
    return { step, ownGates: byLine.get(line)!.flatMap((scope) => scope.step.gates), nodes, needs: own, acts, insertion };
  });
}
