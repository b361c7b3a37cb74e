/** Turns edits of configuration into `configure` steps, which stand where the component loads the change. */
import { hasTrait } from '../../../model/actions.js';
import { distributionOn } from '../../../kubernetes/platforms/components.js';
import { applySet } from '../../../model/configure.js';
import { NO_TIME } from '../../../model/duration.js';
import { findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, type NodeTarget, type Plan } from '../../../model/plan.js';
import { targetMatchesNode } from '../../../model/targets.js';
import { isNodeVariable } from '../commands/parse.js';
import { inferredEffects, rewriteActions } from '../commands/resolve/rewrite.js';
import { applyEdit } from './apply.js';
import { editingCall } from './commands.js';
import { type ConfigurationFile, configurationFile, isReadFrom, sectionOf } from './files.js';
import type { Settings } from './formats.js';
import type { Change, Values } from './settings.js';
import { type Remainder, remainderOf, withCaveat, withRemainder } from './unknown-part.js';

/** Changes that their component has not loaded yet. */
interface Pending {
  readonly step: ActionStep;
  readonly file: ConfigurationFile;
  /** `*` for all. */
  readonly nodes: readonly string[];
  readonly changes: readonly Change[];
  /** Of a staged manifest, which is reported when it is moved back. */
  readonly remainder?: Remainder | undefined;
}

/** Each node takes a pass over the inventory, so an edit of more nodes, but not of all, is not applied. */
const MAX_NODES = 100;

function namesOf(target: NodeTarget | undefined, { nodes }: Inventory): string[] {
  if (!target) return [];
  const names = [...target.names, ...nodes.filter((node) => targetMatchesNode(target, node)).map(({ name }) => name)];
  return names.includes('*') || (names.length >= nodes.length && nodes.every(({ name }) => names.includes(name))) ? ['*'] : names;
}

function loads({ action, component, operation }: ActionStep, { file }: Pending): boolean {
  if (file.manifest === 'staged') return action === 'restart' && component === file.component && operation !== 'stop';
  if (hasTrait(action, 'bootsHost')) return true;
  if (!hasTrait(action, 'restartsProcess') || operation === 'stop') return false;
  return component === file.component || (distributionOn(component) !== undefined && component!.startsWith(file.component!));
}

export function withEdits(plan: Plan, initial: Inventory): Plan {
  if (!actionsOf(plan.steps).some(({ effects }) => effects && editingCall(effects))) return plan;
  let inventory = initial;
  let pending: Pending[] = [];
  /** By file and node, as earlier edits have left it. */
  const files = new Map<string, Settings>();
  /** By change of a setting that all nodes share: the first node on which it was made. */
  const firstNodes = new Map<string, string>();

  function valuesOf({ file, nodes }: Pick<Pending, 'file' | 'nodes'>, change: Change, at: ActionStep['at']): Values | undefined {
    const section = sectionOf(file, change.name);
    if (!section.isShared && nodes.length > MAX_NODES) return undefined;
    // Other values may be credentials.
    const values = isReadFrom(file, change.name) || change.to === undefined ? section.set(change, inventory, nodes) : undefined;
    return values && applySet(inventory, values, at).problems.length === 0 ? values : undefined;
  }

  function configure(entry: Pending, id: string): ActionStep[] {
    const { step, file, nodes, changes } = entry;
    const set = new Map<string, unknown>();
    for (const change of changes) {
      const key = JSON.stringify([file.name, change]);
      if (sectionOf(file, change.name).isShared && (firstNodes.get(key) ?? nodes[0]) !== nodes[0]) continue;
      firstNodes.set(key, nodes[0]!);
      const values = valuesOf(entry, change, step.at) ?? {};
      inventory = applySet(inventory, values, step.at).inventory;
      for (const [path, value] of Object.entries(values)) {
        // Entries are applied in order.
        set.delete(path);
        set.set(path, value);
      }
    }
    const at = { ...step.at, fields: { action: 'command', set: placeOf(step, 'command') } };
    return set.size === 0
      ? []
      : [{ kind: 'action', action: 'configure', id, at, gates: [], duration: NO_TIME, unwritten: true, set: Object.fromEntries(set) }];
  }

  /** The steps that stand for one with an edit. */
  function edit(step: ActionStep, batch: NodeTarget | undefined): ActionStep[] | undefined {
    const call = editingCall(inferredEffects(step));
    if (!call) return undefined;
    const file = configurationFile(call.edit.target)!;
    const host = call.targetHost ?? call.host;
    const target = host === undefined || isNodeVariable(host) ? step.nodes : { names: [host] };
    const nodes = file.name.startsWith('ConfigMap ') ? ['*'] : namesOf(target ?? batch, initial);
    const node: Node | undefined = nodes[0] === '*' ? initial.nodes[0] : findNode(initial, nodes[0] ?? '');
    if (!node && step.action === 'run') return undefined;
    const keys = nodes.map((name) => `${file.name} ${name}`);
    const before = files.get(keys[0]!) ?? Object.assign({}, ...file.sections.map(({ current }) => current(initial, node)));
    const outcome = applyEdit(file, before, call.edit);
    for (const key of keys) files.set(key, outcome?.settings ?? before);
    const changes = outcome?.changes ?? [];
    const isCovered = (change: Change): boolean =>
      sectionOf(file, change.name).covers(change, initial) &&
      (!isReadFrom(file, change.name) || valuesOf({ file, nodes }, change, step.at) !== undefined);
    const isValid = (change: Change): boolean => sectionOf(file, change.name).set(change, initial, nodes) !== undefined;
    const remainder = remainderOf(file, call.edit, outcome, isCovered, isValid);
    const entry = { step, file, nodes, changes };
    if (file.component !== undefined && file.manifest !== 'live') pending.push({ ...entry, ...(file.manifest && { remainder }) });
    if (file.manifest === 'staged') return undefined;
    const applied = file.component === undefined || file.manifest ? configure(entry, `${step.id}/configure`) : [];
    if (step.action !== 'run') return [...applied, remainder ? withCaveat(step, remainder) : step];
    const own: ActionStep = remainder ? withRemainder(step, remainder) : { ...step, affects: {} };
    if (!file.manifest) return [...applied, { duration: NO_TIME, ...own }];
    const { command: _command, effects: _effects, caveats: _caveats, nodes: _nodes, ...shared } = step;
    const { wait: _wait, batch: _batch, maxUnavailable: _limit, ...command } = own;
    const at = {
      ...step.at,
      fields: { ...step.at.fields, action: 'command', component: 'command', ...(target !== step.nodes && { nodes: 'command' }) },
    };
    const restart: ActionStep = {
      async: true,
      ...shared,
      id: `${step.id}/restart`,
      at,
      unwritten: true,
      action: 'restart',
      component: file.component!,
    };
    return [...applied, { ...command, gates: [], duration: NO_TIME }, { ...restart, ...(target && { nodes: target }) }];
  }

  /** The changes that a step loads. They apply to all nodes of the edit when the first one loads them. */
  function take(step: ActionStep, batch: NodeTarget | undefined): Pending[] {
    const candidates = pending.filter((entry) => loads(step, entry));
    const names = candidates.length > 0 ? namesOf(step.nodes ?? batch ?? { names: ['*'] }, initial) : [];
    const taken = candidates.filter(({ nodes }) => [...names, ...nodes].includes('*') || nodes.some((name) => names.includes(name)));
    pending = pending.filter((entry) => !taken.includes(entry));
    return taken;
  }

  const resolved = rewriteActions(plan, (step, batch) => {
    if (step.set) inventory = applySet(inventory, step.set, step.at).inventory;
    const taken = take(step, batch);
    const loaded = taken.flatMap((entry, index) => configure(entry, `${step.id}/load-${index + 1}`));
    const remainder = taken.find((entry) => entry.remainder)?.remainder;
    const steps = edit(step, batch) ?? (taken.length > 0 ? [remainder ? withCaveat(step, remainder) : step] : undefined);
    // A host shuts down with its old configuration.
    return steps && (hasTrait(step.action, 'bootsHost') ? [...steps, ...loaded] : [...loaded, ...steps]);
  });
  // What is never loaded takes effect at a later restart, and is judged at the end of the plan.
  const late = pending.filter(({ file }) => !file.manifest).flatMap((entry) => configure(entry, `${entry.step.id}/later`));
  return late.length === 0 ? resolved : { ...resolved, steps: [...resolved.steps, ...late] };
}
