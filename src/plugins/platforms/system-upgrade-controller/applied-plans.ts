import { type Call, callsOf, type CommandEffects, isReadOnlyCall } from '../../../model/effects.js';
import { matchesRequirement, requirementsOf } from '../../../kubernetes/selector.js';
import type { Finding } from '../../../model/finding.js';
import { type Inventory, isControlPlane, labelOf, type Node } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, type Plan, type Step } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { matchesPath, resolve, folderOf } from '../../../source/paths.js';
import { unusedInput } from '../../../input/read/explain/problem.js';
import type { UpgradePlan } from '../../../input/read/fragment.js';
import { range } from '../../../model/duration.js';
import type { UpgradeJobs } from './job-settings.js';
import { derivedStep } from '../../../input/runbooks/plan/pool-steps.js';
import { blockingTaint, jobCaveats } from './jobs.js';
import { CONTROLLER } from './platform.js';
import { rewriteActions } from '../../../input/runbooks/commands/resolve/rewrite.js';

const ROLE = /^node-role\.kubernetes\.io\/(?:control-plane|controlplane|master)$/;

/** The file or folder that a command applies, if it does nothing else. */
const appliedFile = (effects: CommandEffects | undefined): string | undefined =>
  effects?.flow === 'sequential' && effects.calls.length === 1 ? effects.calls[0]!.manifest : undefined;

/**
 * Expands the step that applies or patches a system-upgrade-controller Plan into its upgrades: in batches of its concurrency, with a cordon or drain
 * before and an uncordon after (rancher/system-upgrade-controller `pkg/upgrade/job/job.go`, `handle_core.go`). Plans run concurrently,
 * unless `prepare` makes one wait for another (k3s-io/k3s-upgrade `scripts/upgrade.sh`). Later steps are simulated after the upgrades: see
 * `unawaited`.
 */
export function withUpgradePlans(plan: Plan, inventory: Inventory, known: readonly UpgradePlan[]): Plan {
  if (known.length === 0) return plan;
  const folder = folderOf(plan.at.file);
  const appliedBy = ({ action, manifest, effects, affects, workload }: ActionStep): readonly UpgradePlan[] => {
    const named = action === 'apply' ? manifest : appliedFile(effects);
    if (named === undefined || affects !== undefined || workload !== undefined) return [];
    // A script often builds the path from its own location, which makes it relative to the working directory.
    const found = [folder, ''].map((base) => known.filter(({ at }) => matchesPath(at.file, resolve(base, named))));
    return found.find((plans) => plans.length > 0) ?? [];
  };
  const patched = patchedTogether(plan, inventory, known);
  return rewriteActions(plan, (step) => {
    const applied = patched.get(step) ?? appliedBy(step);
    const caveats = patched.has(step) ? (step.caveats ?? []) : [];
    const begun = (later: boolean) =>
      together(
        step,
        later ? 'later' : 'first',
        applied.filter(({ after }) => (after !== undefined) === later).flatMap((one) => upgradeBy(one, step, inventory)),
      );
    const upgrades = [...begun(false), ...begun(true)];
    if (upgrades.length === 0 && patched.get(step)?.length !== 0) return undefined;
    const { id, at, gates, wait } = step;
    const holds = gates.length + caveats.length > 0 || wait !== undefined || upgrades.length === 0;
    const gate: ActionStep = {
      kind: 'action',
      action: 'gate',
      id: `${id}/gate`,
      at,
      gates,
      ...(wait && { wait }),
      ...(caveats.length > 0 && { caveats }),
      unwritten: true,
    };
    return [...upgrades, ...(holds ? [gate] : [])];
  });
}

const patchOf = (step: Step | undefined): Call['patchedPlan'] =>
  step?.kind === 'action' && step.affects === undefined && step.effects?.flow === 'sequential' && step.effects.calls.length === 1
    ? step.effects.calls[0]!.patchedPlan
    : undefined;

/**
 * The Plans that patches start, with their new versions. Patches that follow each other without a wait start together, so the last of them
 * has all their Plans and the others have none.
 */
function patchedTogether(plan: Plan, { files }: Inventory, known: readonly UpgradePlan[]): ReadonlyMap<ActionStep, readonly UpgradePlan[]> {
  const started = new Map<ActionStep, readonly UpgradePlan[]>();
  const steps = actionsOf(plan.steps);
  for (const [index, step] of steps.entries()) {
    const patch = patchOf(step);
    const found = patch && known.findLast(({ name, at }) => name === patch.name && files.includes(at.file));
    if (!found) continue;
    const { version: _version, ...rest } = found;
    const at = { ...found.at, fields: { version: placeOf(step, 'command') } };
    const previous = steps[index - 1];
    const earlier = previous && !holds(previous) ? (started.get(previous) ?? []) : [];
    if (earlier.length > 0) started.set(previous!, []);
    started.set(step, [
      ...earlier.filter(({ name }) => name !== found.name),
      { ...rest, at, ...(patch.version && { version: patch.version }) },
    ]);
  }
  return started;
}

const together = ({ id, at }: ActionStep, when: string, steps: readonly Step[]): readonly Step[] =>
  steps.length < 2 ? steps : [{ kind: 'parallel', id: `${id}/${when}`, at, gates: [], steps, unwritten: true }];

/** The steps that a Plan performs on the nodes that it selects. */
export function upgradeBy(
  one: UpgradePlan & UpgradeJobs,
  { id: step, at: origin, manifest }: Pick<ActionStep, 'id' | 'at' | 'manifest'>,
  inventory: Inventory,
): Step[] {
  const selected = inventory.nodes.filter((node) => isSelected(one, node, inventory));
  if (selected.length === 0) return [];
  const nodes = selected.filter((node) => blockingTaint(one, node) === undefined);
  const caveats = jobCaveats(one.name, one, selected);
  const { distribution, version, drain, cordon } = one;
  const id = `${step}/${one.name}`;
  const servers = nodes.filter(isControlPlane).length;
  const component = servers === 0 ? `${distribution}-agent` : servers === nodes.length ? `${distribution}-server` : distribution;
  const own = manifest === undefined ? 'command' : (origin.fields?.['manifest'] ?? 'manifest');
  const at = {
    ...origin,
    fields: { ...origin.fields, command: own, action: own, component: own, nodes: own, flags: own, to: placeOf(one, 'version') },
  };
  const part = (action: ActionStep['action'], more?: Partial<ActionStep>): ActionStep =>
    derivedStep({ id, at }, action, { controller: CONTROLLER, ...more });
  if (nodes.length === 0) return [part('gate', { id, caveats })];
  const wait = range(one.postCompleteDelay);
  const closes = drain ? [part('drain', { flags: drain, onFailure: 'stop' })] : cordon ? [part('cordon')] : [];
  const upgrade = part('upgrade', { component, ...(version !== undefined && { to: version }), ...(wait && { wait }) });
  return [
    {
      kind: 'each',
      id,
      at,
      gates: [],
      nodes: { names: nodes.map(({ name }) => name) },
      batch: one.concurrency,
      caveats,
      unwritten: true,
      steps: [...closes, upgrade, ...(closes.length > 0 ? [part('uncordon')] : [])],
    },
  ];
}

/**
 * Whether a Plan selects a node. A requirement on a label that no node has counts as met, because users add such a label to start the
 * upgrade (`k3s-upgrade: "true"` in the samples).
 */
function isSelected({ selector }: UpgradePlan, node: Node, { nodes }: Inventory): boolean {
  return requirementsOf(selector).every((requirement) => {
    const { key } = requirement;
    const serves = ROLE.test(key) && isControlPlane(node);
    const value = ROLE.test(key) ? (serves ? 'true' : undefined) : labelOf(node, key);
    if (!ROLE.test(key) && !nodes.some((other) => labelOf(other, key) !== undefined)) return true;
    return matchesRequirement(value, requirement);
  });
}

/** Warns of steps that follow the start of upgrades without waiting. They are simulated afterwards, but may really overlap. */
export function unawaited(written: Plan, applied: Plan): Finding[] {
  const kept = new Set(applied.steps);
  return written.steps.flatMap((step, index): Finding[] => {
    const next = written.steps[index + 1];
    if (kept.has(step) || step.kind !== 'action' || next === undefined || holds(step) || waits(next) || (patchOf(step) && patchOf(next)))
      return [];
    const place = placeOf(step, step.manifest === undefined ? 'command' : 'manifest');
    const message = identified(
      `${step.id} only starts the upgrades: ${next.id} may run while nodes are upgrading, but is simulated after they finish`,
      'asynchronous-upgrade',
      step.id,
      next.id,
    );
    const label = 'wait for them first: kubectl -n system-upgrade wait plans --all --for=condition=Complete --timeout=2h';
    return [{ ...unusedInput('input/plan', place, message, label, { doubt: {} }), plan: written.name }];
  });
}

/** Whether a step has a wait or a command gate. Built-in gates pass at once, because nodes are still healthy before their upgrade. */
const holds = ({ gates, wait }: Step): boolean => wait !== undefined || gates.some((gate) => typeof gate === 'object');

const waits = (step: Step): boolean => holds(step) || (step.kind === 'action' && (step.action === 'wait' || callsOf(step).some(blocks)));

/** A check that does not return at once, or a script that is named for waiting. */
const blocks = (call: Call): boolean => (isReadOnlyCall(call) ? !call.immediate : /\bwait\b/.test(call.program));
