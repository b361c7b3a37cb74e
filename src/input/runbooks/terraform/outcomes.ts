/** What each resource of a Terraform plan does to one cluster, and in which order. */
import { registered } from '../../../model/registry.js';
import type { Inventory } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { lazy } from '../../../model/memoize.js';
import { textAt } from '../../../model/values.js';
import { resolveInstance } from '../hosts.js';
import type { RunbookProblem, RunbookStep } from '../runbook.js';
import type { StepDocument } from '../../../model/step-document.js';
import { OTHER_MACHINES } from './machines.js';
import { passive, type ResourceChange } from './plan.js';
import { forcedReplacement, has, type Outcome, type ResourceModel, SUPPRESS, type Surroundings } from './resource.js';
import { isAmong } from './values.js';

/** Services whose instances, servers and clusters are never nodes, in words that are joined with underscores. */
const OTHER_SERVICES =
  /(?:^|_)(?:db|rds|docdb|neptune|redshift\w*|\w*sql|mariadb|database|redis|elasticache|memorydb|memcache|mongodb\w*|kafka|msk|emr|ecs|dax|dms|spanner|bigtable|alloydb|filestore|dataproc|sagemaker|transfer|kusto|iam|argocd)_/;

export type ResourceOutcome = Outcome & { readonly change: ResourceChange };

const modelsByType = lazy(
  (): ReadonlyMap<string, ResourceModel> =>
    new Map(
      [...registered('platformTerraform'), OTHER_MACHINES].flatMap((model) =>
        model.types.split(/\s+/).map((type) => [type, model] as const),
      ),
    ),
);

/** The types of other pools, machines and clusters, and of the resources that wrap any of them. */
const MAY_HOLD_NODES =
  /(?:node|worker|agent|machine|instance)_?(?:pool|group|deployment)(?:_manager)?(?:_v\d)?$|scal(?:ing|e)_?(?:group|set)$|_(?:instance|server|vm|virtual_machine|machine|node|host|fleet|fleet_request|instance_request|machine_configuration_apply|fargate_profile|cluster|ocean\w*|elastigroup\w*|stack|template_deployment|kubernetes|k8s\w*)(?:_v\d|_from_template)?$/;
const WRAPPED_NODES = /\/(?:managedClusters|virtualMachine)|Node(?:Pool|Class)\b|\bMachine(?:Deployment|Pool|Set)\b/;
/** Creating one of these changes the cluster, or runs commands. */
const ACTS_WHEN_CREATED =
  /^action\.|^(?:helm|kubernetes|kubectl)_|^(?:null_resource|terraform_data)$|_(?:addon|action|command|invocation|apply|power\w*|instance_state|autoscaling_schedule|ssm_association|extension)$/;

export const clusterOf = ({ type, before, after }: ResourceChange): string | undefined =>
  modelsByType()
    .get(type)
    ?.clusterOf?.(before ?? after);

const refersToNode = (value: unknown, inventory: Inventory): boolean =>
  typeof value === 'string'
    ? resolveInstance(inventory, value) !== undefined
    : Object.values(value ?? {}).some((item) => refersToNode(item, inventory));

function readOther(change: ResourceChange, inventory: Inventory): Outcome {
  const { type, before, changed } = change;
  if (change.actions.join() === 'create')
    return ACTS_WHEN_CREATED.test(type) || refersToNode(change.after, inventory) ? { unread: [] } : {};
  const isNode = resolveInstance(inventory, textAt(before, 'id') ?? '') !== undefined;
  // A generic resource names what it stands for in an attribute.
  const wrapsNodes = WRAPPED_NODES.test(`${textAt(before, 'type')} ${textAt(before, 'kind')} ${textAt(before, 'manifest.kind')}`);
  if (!isNode && !wrapsNodes && (!MAY_HOLD_NODES.test(type) || OTHER_SERVICES.test(type)))
    return has(change, 'update') && changed.every((path) => isAmong(path, 'tags tags_all')) ? {} : { unread: [] };
  return {
    problems: [{ severity: 'error', message: `${passive(change)} and may hold nodes, but ${type} is not simulated`, advice: SUPPRESS }],
  };
}

export function outcomeOf(change: ResourceChange, surroundings: Surroundings): ResourceOutcome {
  const { actions, type, forcedBy } = change;
  if (actions.length === 0) return { change };
  const outcome = modelsByType().get(type)?.read(change, surroundings) ?? readOther(change, surroundings.inventory);
  const { steps = [], problems = [] } = outcome;
  if (forcedBy === undefined || steps.length + problems.length === 0) return { ...outcome, change };
  const order = actions[0] === 'delete' ? 'deleted before its replacement is created' : 'deleted after its replacement is created';
  return { ...outcome, change, problems: [...problems, forcedReplacement(order, forcedBy)] };
}

export const problemsOf = ({ change, problems = [] }: ResourceOutcome): RunbookProblem[] =>
  problems.map((problem) => ({ ...problem, at: change.at, message: `${change.address} ${problem.message}` }));

/** The changes that concern no node and are not simulated, as a noun phrase. Undefined if there are none. */
export function describeUnread(
  outcomes: readonly ResourceOutcome[],
): { readonly text: string; readonly first: ResourceChange } | undefined {
  const others = outcomes.filter(({ change, unread }) => unread && (unread.length > 0 || !modelsByType().has(change.type)));
  const names = others.map(({ change, unread = [] }) => (unread.length > 0 ? `${change.type} (${firstOf(unread, 3)})` : change.type));
  return others[0] && { text: `the changes to ${firstOf([...new Set(names)], 5)}`, first: others[0].change };
}

const grouped = (kind: 'parallel' | 'sequence', steps: readonly RunbookStep[]): RunbookStep[] =>
  steps.length < 2 ? [...steps] : [{ document: kind === 'parallel' ? { parallel: [] } : { sequence: [] }, at: steps[0]!.at, steps }];

const located = ({ change: { at } }: ResourceOutcome, documents: readonly StepDocument[]): RunbookStep[] =>
  documents.map((document) => ({ document, at }));

/**
 * One step for each set of resources that depend on each other. Terraform works on these sets concurrently, and updates a resource after
 * those that it depends on (hashicorp/terraform `website/docs/internals/graph.mdx`). A dependency does not keep replacements apart: all
 * their deletions can come before the first creation.
 */
export function branchesOf(outcomes: readonly ResourceOutcome[]): RunbookStep[] {
  const acting = outcomes.filter(({ steps }) => steps?.length);
  const updates = acting.filter(({ change }) => has(change, 'update'));
  const keyOf = (address: string): string => address.replaceAll(/\[(?:"(?:[^"\\]|\\.)*"|\d+)\]/g, '');
  const needs = (one: ResourceOutcome): ResourceOutcome[] =>
    has(one.change, 'update')
      ? updates.filter(({ change }) => one.change.dependsOn.some((other) => keyOf(other) === keyOf(change.address)))
      : [];
  const prerequisites = new Map(acting.map((one) => [one, needs(one)]));
  let sets: ResourceOutcome[][] = acting.map((one) => [one]);
  for (const [one, others] of prerequisites) {
    const linked = sets.filter((set) => others.length > 0 && set.some((member) => member === one || others.includes(member)));
    if (linked.length > 1) sets = [...sets.filter((set) => !linked.includes(set)), linked.flat()];
  }
  return sets.flatMap((set) => {
    const stages: RunbookStep[] = [];
    for (let left = set; left.length > 0;) {
      const waiting = left;
      const ready = waiting.filter((one) => !prerequisites.get(one)!.some((other) => waiting.includes(other)));
      const stage = ready.length > 0 ? ready : waiting;
      stages.push(
        ...grouped(
          'parallel',
          stage.flatMap((one) => grouped('sequence', located(one, one.steps!))),
        ),
      );
      left = waiting.filter((one) => !stage.includes(one));
    }
    return grouped('sequence', stages);
  });
}

/** The upgrade of the control plane, and then the changes of nodes. `inSequence`: as with `-parallelism=1`. */
export function stepsOf(outcomes: readonly ResourceOutcome[], inSequence: boolean): RunbookStep[] {
  const upgrades = outcomes.flatMap((one) =>
    located(one, [...(one.upgradesLast ? one.steps! : []), ...(one.controlPlane ? [one.controlPlane] : [])]),
  );
  const branches = branchesOf(outcomes.filter(({ upgradesLast }) => !upgradesLast));
  return [...upgrades, ...(inSequence ? branches : grouped('parallel', branches))];
}
