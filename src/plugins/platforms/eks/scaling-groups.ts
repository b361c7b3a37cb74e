/**
 * Auto Scaling groups in Terraform (hashicorp/terraform-provider-aws `website/docs/r/autoscaling_group.html.markdown`). They terminate
 * instances without draining their nodes, and count an instance as healthy before its node is Ready.
 */
import { type Inventory, isControlPlane, namesOfNode, type Node } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { hasContent, listAt, numericAt, recordOf, scalarAt, textAt, valuesAt } from '../../../model/values.js';
import type { StepDocument } from '../../../model/step-document.js';
import { withoutDrain } from '../../../input/runbooks/terraform/machines.js';
import type { ResourceChange } from '../../../input/runbooks/terraform/plan.js';
import {
  changesAny,
  has,
  matchesNoNode,
  type Outcome,
  type Problem,
  type ResourceModel,
  type Surroundings,
  unknownChanges,
  unsimulatedSettings,
} from '../../../input/runbooks/terraform/resource.js';
import { NODE_GROUPS } from './platform.js';

const TYPE = 'aws_autoscaling_group';
const LAUNCH = 'launch_configuration launch_template mixed_instances_policy';
const SIZES = 'desired_capacity max_size';
/**
 * These apply to later launches, or to no instance. The rest of a mixed instances policy does not: new purchasing options replace instances
 * (aws/aws-sdk-go-v2 `service/autoscaling/api_op_UpdateAutoScalingGroup.go`).
 */
const HARMLESS = `launch_configuration launch_template mixed_instances_policy.launch_template.launch_template_specification
  tag tags timeouts min_size instance_refresh instance_maintenance_policy default_cooldown default_instance_warmup
  health_check_grace_period enabled_metrics metrics_granularity termination_policies protect_from_scale_in force_delete force_delete_warm_pool
  wait_for_capacity_timeout ignore_failed_scaling_activities`;
const DEFAULT_MIN_HEALTHY_PERCENTAGE = 90;
/** Beyond this, more names for new nodes change no result. */
const MAX_NEW_NODES = 50;
/** The tags through which the cluster autoscaler learns the labels of a group's nodes (kubernetes/autoscaler, `cluster-autoscaler/cloudprovider/aws/README.md`). */
const LABEL_TAG = /^k8s\.io\/cluster-autoscaler\/node-template\/label\/(.+)|^(alpha\.eksctl\.io\/nodegroup-name)$/;

const tagsOf = (values: unknown): [string, string][] =>
  ['tag', 'tags'].flatMap((field) => listAt(values, field)).map((tag) => [textAt(tag, 'key') ?? '', textAt(tag, 'value') ?? '']);

const isSelfManaged = ({ providerID = 'aws:', labels = {} }: Node): boolean =>
  providerID.startsWith('aws:') &&
  !Object.keys(labels).some((key) => key === NODE_GROUPS.poolLabel || /\/(?:nodepool|provisioner-name|compute-type)$/.test(key));

/** A plan does not list the instances of a group. Labels tell them, or else the absence of any other group does. */
function membersOf({ before }: ResourceChange, { inventory, resources }: Surroundings): { nodes: Node[]; isGuess: boolean } {
  const candidates = inventory.nodes.filter(isSelfManaged);
  const [name, tags] = [textAt(before, 'name'), tagsOf(before)];
  const labels = tags.flatMap(
    ([tag, value]) =>
      LABEL_TAG.exec(tag)
        ?.slice(1)
        .flatMap((key) => (key ? [[key, value] as const] : [])) ?? [],
  );
  const zones = valuesAt(before, 'availability_zones');
  const inZones = candidates.filter(({ zone }) => zones.length === 0 || zone === undefined || zones.includes(zone));
  const named = inZones.filter((node) => name !== undefined && Object.values(node.labels ?? {}).includes(name));
  if (named.length > 0) return { nodes: named, isGuess: false };
  const isOnly = resources.filter(({ type, before: other }) => type === TYPE && other).length === 1;
  const nodes = inZones.filter((node) =>
    labels.length > 0 ? labels.every(([key, value]) => node.labels?.[key] === value) : isOnly && !isControlPlane(node),
  );
  const count = nodes.flatMap(namesOfNode).length;
  const hasSize = count === numericAt(before, 'desired_capacity');
  const isOfCluster = labels.length > 0 || tags.some(([tag]) => tag.startsWith('kubernetes.io/cluster/'));
  const fits = hasSize || (isOfCluster && !(count > numericAt(before, 'max_size')!));
  return { nodes: fits ? nodes : [], isGuess: labels.length === 0 || !hasSize };
}

const newNames = ({ address }: ResourceChange, size: number): string[] =>
  Array.from(
    { length: Math.min(size, MAX_NEW_NODES) },
    (_, index) => `${address.replaceAll(/[^\w-]+/g, '-').replace(/-$/, '')}-${index + 1}`,
  );

/** A change of the launch settings, or of an attribute under `triggers`, starts an instance refresh if the group has that block. */
const startsRefresh = (change: ResourceChange): boolean =>
  listAt(change.after, 'instance_refresh').length > 0 &&
  changesAny(change, [LAUNCH, ...valuesAt(change.after, 'instance_refresh.triggers')].join(' '));

/**
 * Without preferences, the group's maintenance policy applies
 * (https://docs.aws.amazon.com/autoscaling/ec2/userguide/instance-maintenance-policy-overview-and-considerations.html). The range between
 * the percentages decides how many instances are replaced at once (RefreshPreferences in boto/botocore `botocore/data/autoscaling`).
 * Rounding down is an assumption.
 */
function refresh({ after }: ResourceChange, nodes: readonly string[]): StepDocument {
  const percentage = (field: string): number | undefined =>
    ['instance_refresh.preferences', 'instance_maintenance_policy']
      .map((block) => numericAt(after, `${block}.${field}_healthy_percentage`))
      .find((value) => value !== undefined && value >= 0);
  const range = (percentage('max') || 100) - (percentage('min') ?? DEFAULT_MIN_HEALTHY_PERCENTAGE);
  return { id: 'instance-refresh', action: 'replace', mode: 'abrupt', nodes, batch: Math.max(1, Math.floor((nodes.length * range) / 100)) };
}

/** The preferences that pause a refresh, roll it back or spare instances, and those that the plan does not show. */
function unsimulatedPreferences({ after, isUnknown }: ResourceChange): string[] {
  const block = 'instance_refresh.preferences';
  const set = Object.entries(recordOf(valuesAt(after, block)[0])).filter(
    ([name, value]) => !name.endsWith('_healthy_percentage') && hasContent(value) && value !== 'Ignore',
  );
  return [...set.map(([name]) => `${block}.${name}`), ...[block, 'instance_maintenance_policy'].filter(isUnknown)];
}

function update(change: ResourceChange, nodes: readonly string[], inventory: Inventory): Outcome {
  const sizeAt = (field: string): number | undefined => (changesAny(change, field) ? numericAt(change.after, field) : undefined);
  const size = Math.min(sizeAt('desired_capacity') ?? nodes.length, sizeAt('max_size') ?? Infinity);
  const [kept, removed] = [nodes.slice(Math.max(0, nodes.length - size)), nodes.slice(0, Math.max(0, nodes.length - size))];
  const message = `terminates ${removed.length} of its ${nodes.length} instances, and only the loss of ${firstOf(removed, 3)} is simulated`;
  const choice: Problem = { severity: 'warning', message, advice: 'drain the nodes that should go, and terminate them by ID' };
  return {
    steps: [
      ...(removed.length > 0 ? withoutDrain({ ...change, actions: ['delete'] }, removed, [], inventory) : []),
      ...withoutDrain({ ...change, actions: ['create'] }, nodes, newNames(change, Math.max(0, size - nodes.length)), inventory),
      ...(startsRefresh(change) && kept.length > 0 ? [refresh(change, kept)] : []),
    ],
    problems: [
      ...(removed.length > 0 && kept.length > 0 ? [choice] : []),
      ...unsimulatedSettings(startsRefresh(change) ? unsimulatedPreferences(change) : []),
    ],
  };
}

function read(change: ResourceChange, surroundings: Surroundings): Outcome {
  const { inventory, resources } = surroundings;
  const { before, after } = change;
  const size = numericAt(after, 'desired_capacity') ?? numericAt(after, 'min_size') ?? 0;
  if (change.actions.join() === 'create') {
    const joins = tagsOf(after).some(([tag]) => tag.startsWith('kubernetes.io/cluster/'));
    return { steps: joins ? withoutDrain(change, [], newNames(change, size), inventory) : [] };
  }
  const unknown = unknownChanges(
    change,
    `${HARMLESS} ${startsRefresh(change) ? LAUNCH : ''} ${SIZES.split(' ')
      .filter((field) => !change.isUnknown(field))
      .join(' ')}`,
  );
  const shrinks = changesAny(change, 'max_size') && numericAt(after, 'max_size')! < numericAt(before, 'max_size')!;
  if (!has(change, 'delete') && !startsRefresh(change) && !shrinks && !changesAny(change, 'desired_capacity')) return { problems: unknown };
  const members = membersOf(change, surroundings);
  const nodes = members.nodes.flatMap(namesOfNode);
  if (nodes.length === 0) return { problems: [matchesNoNode(change, 'neither its name nor its tags identify any node')] };
  const { steps = [], problems = [] } = has(change, 'delete')
    ? { steps: withoutDrain(change, nodes, newNames(change, size), inventory) }
    : update(change, nodes, inventory);
  const hooks = [
    ...listAt(before, 'initial_lifecycle_hook'),
    ...resources.flatMap((other) => (textAt(other.before, 'autoscaling_group_name') === textAt(before, 'name') ? [other.before] : [])),
  ];
  const notes: (Problem | false)[] = [
    members.isGuess && {
      severity: 'warning',
      message: `is assumed to have the nodes ${firstOf(nodes, 3)}`,
      advice: 'label its nodes, and add the label to the node-template tags of the group',
    },
    hooks.some((hook) => scalarAt(hook, 'lifecycle_transition')?.endsWith('TERMINATING')) && {
      severity: 'warning',
      message: 'has a lifecycle hook, and is simulated as if that did not drain its nodes',
      advice: 'if it does, write drain and replace steps',
    },
  ];
  const outlastsApply = !has(change, 'delete') && startsRefresh(change) ? 'an instance refresh' : undefined;
  return { steps, outlastsApply, problems: [...unknown, ...problems, ...notes.filter((note) => note !== false)] };
}

export const scalingGroup: ResourceModel = { types: TYPE, read };
