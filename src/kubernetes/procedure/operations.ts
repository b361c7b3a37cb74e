/** What an operator does for a plan. The reader expands a command or a provider's rollout into its effects, and this folds them back. */
import { hasTrait } from '../../model/actions.js';
import { type Action, type ActionStep, actionsOf, type Plan, type Step, type WrittenCommand } from '../../model/plan.js';

export type Operation =
  | { readonly step: ActionStep; readonly written?: WrittenCommand; readonly isOnlyGates?: true; readonly actions?: readonly Action[] }
  | { readonly step: Exclude<Step, ActionStep>; readonly operations: readonly Operation[] };

/** A command of a runbook that is read as nothing but these is rendered from its steps, which a fix may have changed. */
const EXACT: ReadonlySet<Action> = new Set(['drain', 'cordon', 'uncordon', 'label', 'taint', 'scale', 'delete', 'wait', 'gate']);

/** The id of the command that a step is derived from. */
function ownerOf(id: string, commands: ReadonlyMap<string, WrittenCommand>): string | undefined {
  if (commands.has(id)) return id;
  return id.includes('/') ? ownerOf(id.slice(0, id.lastIndexOf('/')), commands) : undefined;
}

/** One step for a whole group, with the group's nodes. */
function folded(group: Exclude<Step, ActionStep>): ActionStep {
  const actions = actionsOf([group]);
  const main =
    actions.find(({ action }) => action === 'upgrade') ?? actions.find(({ action }) => hasTrait(action, 'stopsHost')) ?? actions[0]!;
  const { wait: _wait, async: _async, ...rest } = main;
  const own = { id: group.id, gates: group.gates, ...(group.wait && { wait: group.wait }) };
  return { ...rest, ...own, ...(group.kind === 'each' && { nodes: group.nodes }) };
}

/** A compound command as one step. A script waits for the node that it reboots: that of the step, or else the only one that it names. */
function asWhole(whole: ActionStep, written: WrittenCommand, parts: readonly ActionStep[]): Operation {
  const stops = parts.filter(({ action }) => action === 'reboot' || action === 'shutdown');
  const [last] = stops.slice(-1);
  const named = new Set(stops.flatMap(({ nodes }) => nodes?.names ?? []));
  const isOwn = JSON.stringify(last?.nodes) === JSON.stringify(whole.nodes);
  const stop = last &&
    (isOwn || (written.isLocal && !whole.nodes && named.size === 1)) && { action: last.action, ...(last.nodes && { nodes: last.nodes }) };
  return { step: { ...whole, ...stop }, written, actions: parts.map(({ action }) => action) };
}

export function operationsOf({ steps, commands = new Map<string, WrittenCommand>() }: Plan): Operation[] {
  const actions = actionsOf(steps);
  const ids = new Set(actions.map(({ id }) => id));
  const verbatim = new Set(actions.flatMap(({ id, action, pool }) => (EXACT.has(action) && !pool ? [] : (ownerOf(id, commands) ?? []))));
  const done = new Set<string>();

  function operationOf(step: Step): Operation[] {
    const owner = ownerOf(step.id, commands);
    const own = commands.get(owner ?? '');
    const written = own?.reboot !== undefined || verbatim.has(owner ?? '') ? own : undefined;
    if (written?.whole) {
      if (done.has(owner!)) return [];
      done.add(owner!);
      return [
        asWhole(
          written.whole,
          written,
          actions.filter(({ id }) => ownerOf(id, commands) === owner),
        ),
      ];
    }
    if (!written) {
      if (step.kind === 'action') return [{ step }];
      const isRollout = step.unwritten && step.steps.some((inner) => inner.kind === 'action' && inner.pool);
      return [isRollout ? { step: folded(step) } : { step, operations: step.steps.flatMap(operationOf) }];
    }
    const isMain = !done.has(owner!) && (step.kind !== 'action' || step.id === owner || !ids.has(owner!));
    if (isMain) done.add(owner!);
    if (step.kind === 'action') return isMain ? [{ step, written }] : done.has(owner!) && !step.pool ? [{ step, isOnlyGates: true }] : [];
    if (isMain && !written.isLocal && step.kind === 'each') return [{ step: { ...folded(step), batch: step.batch }, written }];
    // The command runs once and paces itself.
    const { id, at, gates, wait } = step;
    return isMain
      ? [{ step: { kind: 'action', action: 'run', id, at, gates, ...(wait && { wait }) }, written: { ...written, isLocal: true } }]
      : [];
  }
  return steps.flatMap(operationOf);
}
