/** Resolves a plan against its cluster: its commands, its edits of objects, and the steps that its platform adds. */
import type { Finding } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import type { ActionStep, Pair, Plan, Step } from '../../model/plan.js';
import type { Fragment, Parsed } from '../read/fragment.js';
import { resolveCommands } from '../runbooks/commands/resolve/resolve.js';
import type { OpenEditor } from '../runbooks/objects/request.js';
import { type PlanSource, withWorkContent } from '../runbooks/content/work-content.js';
import { withPolledPods } from '../runbooks/objects/gates.js';
import { withEditedObjects } from '../runbooks/objects/resolve.js';
import { withBatchSizes } from '../runbooks/plan/batch-sizes.js';
import { withReverts } from './plan/reverts.js';
import { otherClusterProblems } from './validate/other-clusters.js';
import { withExpandedPatterns } from '../runbooks/plan/patterns.js';
import { withAppliedObjects } from '../runbooks/commands/resolve/applied-objects.js';
import { withSetupToolUpgrades } from '../runbooks/commands/resolve/package-upgrades.js';
import { withReplacementDrains } from './plan/machines.js';
import { unrollNewNodeLoops } from './plan/new-nodes.js';
import { withPoolRollouts } from './plan/node-pools.js';
import { withJoiningServers } from './plan/servers.js';
import { withBootEffects } from '../runbooks/commands/resolve/toggles.js';
import { consistencyProblems } from './validate/consistency.js';
import { removedAgentProblems } from './validate/removed-agents.js';
import { neededFileProblems } from './validate/needed-files.js';
import { packageRepositoryProblems } from './validate/package-repositories.js';
import { packageVersionProblems } from './validate/package-versions.js';
import { registered } from '../../model/registry.js';

interface Surroundings {
  readonly files: readonly Parsed[];
  readonly upgradePlans: NonNullable<Fragment['upgradePlans']>;
  readonly today: string | undefined;
  readonly openEditor: OpenEditor | undefined;
}

export interface Resolved {
  readonly plan: Plan;
  /** With its node names, its batch sizes and the steps of its platform. */
  readonly expanded: Plan;
  /** The files and folders whose objects the plan creates or updates. */
  readonly applied: readonly string[];
  readonly findings: readonly Finding[];
}

export function resolvePlan({ plan: written, inventory }: Pair, source: PlanSource | undefined, surroundings: Surroundings): Resolved {
  const { files, upgradePlans, today, openEditor } = surroundings;
  const upgraded = registered('platformManifests').reduce((expanded, { expand }) => expand(expanded, inventory, upgradePlans), written);
  const polled = source?.parsed.runbook && !upgraded.isProse ? withPolledPods(upgraded) : upgraded;
  const edited = source && withEditedObjects({ plan: polled, inventory }, source, () => openEditor?.(inventory, files));
  const resolved = resolveCommands(withAppliedObjects(edited?.plan ?? upgraded, inventory, files), inventory);
  const plan = withReverts({ plan: source ? withBootEffects(resolved, source) : resolved, inventory }, files);
  const ofPlatforms = registered('platformManifests').flatMap(({ check }) => check(written, upgraded));
  const ofFiles = neededFileProblems({ plan, inventory }, source);
  const ofVersions = source ? packageVersionProblems({ plan, inventory }, source) : [];
  const ofPackages = [...ofVersions, ...packageRepositoryProblems({ plan, inventory }, source?.invocations ?? [])];
  const ofContexts = source?.parsed.runbook ? [] : otherClusterProblems(written, inventory);
  const ofAgents = removedAgentProblems({ plan, inventory });
  const problems = [...ofPlatforms, ...ofFiles, ...ofPackages, ...ofContexts, ...ofAgents, ...consistencyProblems(plan, inventory, today)];
  const findings = [...(edited?.findings ?? []), ...(source ? withWorkContent(problems, { plan, inventory }, source) : problems)];
  return { plan, expanded: expandPlan(plan, inventory), applied: edited?.applied ?? [], findings };
}

/** Whether a step is a `kubectl drain` command that may select several nodes. */
const isMultiNodeDrain = ({ action, at, nodes, batch, unwritten }: ActionStep): boolean =>
  action === 'drain' &&
  at.fields?.['action'] === 'command' &&
  unwritten !== true &&
  batch === undefined &&
  nodes !== undefined &&
  (nodes.names.length > 1 || nodes.labels !== undefined || nodes.role !== undefined);

/**
 * Expands `kubectl drain` of several nodes as kubectl runs it: it cordons all of them, then drains them one by one (kubernetes/kubectl
 * `pkg/cmd/drain/drain.go`, RunDrain).
 */
function withSequentialDrains(plan: Plan): Plan {
  const expand = (step: Step): Step[] => {
    if (step.kind !== 'action') return [{ ...step, steps: step.steps.flatMap(expand) }];
    if (!isMultiNodeDrain(step)) return [step];
    const { id, at, nodes } = step;
    return [
      {
        kind: 'action',
        id: `${id}/cordon`,
        at,
        action: 'cordon',
        ...(nodes && { nodes }),
        ...(step.onFailure && { onFailure: step.onFailure }),
        gates: [],
        unwritten: true,
      },
      { ...step, batch: 1 },
    ];
  };
  const steps = plan.steps.flatMap(expand);
  return steps.length === plan.steps.length && plan.steps.every(({ kind }) => kind === 'action') ? plan : { ...plan, steps };
}

/** The passes that resolve node names and batch sizes, and add the steps that the cluster's installer and provider perform. */
const PLAN_PASSES: readonly ((plan: Plan, inventory: Inventory) => Plan)[] = [
  withSequentialDrains,
  unrollNewNodeLoops,
  withExpandedPatterns,
  withJoiningServers,
  withSetupToolUpgrades,
  withBatchSizes,
  withPoolRollouts,
  withReplacementDrains,
];

/** Resolves a plan's node names and batch sizes, and adds the platform's implicit steps. Its commands must be resolved already. */
export const expandPlan = (plan: Plan, inventory: Inventory): Plan => PLAN_PASSES.reduce((current, pass) => pass(current, inventory), plan);
