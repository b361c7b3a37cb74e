import { type Inventory, isControlPlane } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { relation, type World } from '../relation.js';
import { nodesOf } from '../facts/targets.js';
import { hostNamesOf } from '../facts/control-plane.js';

export const restore = relation({
  name: 'restore',
  what: 'A step that restores a snapshot of etcd, and which members of the cluster the plan restores.',
  example: 'size(restore.others) > 0',
  fields: {
    step: { type: 'string', what: "the step's id" },
    members: { type: 'list<string>', what: 'the members restored by any step', fact: 'etcd/members' },
    others: {
      type: 'list<string>',
      what: 'the members that are not restored, removed earlier or added again later',
      fact: 'etcd/members',
    },
  },
  rows(world) {
    const { timeline } = world.whole ?? world;
    const executions = timeline.steps.filter(({ action }) => action === 'restore');
    const all = membersOf(world.inventory);
    const targets = executions.map((execution) => targetedMembers(execution, world, all));
    const restored = targets.some((names) => names === undefined) ? undefined : [...new Set(targets.flatMap((names) => names!))];
    return world.timeline.steps
      .filter(({ action }) => action === 'restore')
      .map((execution) => ({
        values: {
          step: execution.id,
          members: restored,
          others: restored && all?.filter((name) => !restored.includes(name) && !leaves(name, execution, world, all)),
        },
        place: placeOf(execution.step, 'action'),
        places: { members: placeOf(execution.step, execution.step.member === undefined ? 'nodes' : 'member') },
        of: execution.id,
        steps: [execution.id],
      }));
  },
});

/** Whether a member is removed before the restore, or joins the new cluster after it. */
const leaves = (name: string, restored: TimelineStep, world: World, all: readonly string[]): boolean =>
  (world.whole ?? world).timeline.steps.some((execution) => {
    const { operation } = execution.step;
    if (execution.action !== 'etcd-member' || !targetedMembers(execution, world, all)?.includes(name)) return false;
    return operation === 'remove'
      ? execution.to <= restored.from
      : execution.from >= restored.to && (operation === 'add' || operation === 'replace');
  });

/** The members that an execution targets, by node name where known. All members if it names none. */
function targetedMembers(execution: TimelineStep, { inventory }: World, all: readonly string[] | undefined): readonly string[] | undefined {
  const { member } = execution.step;
  if (member === undefined) return execution.nodeCount === 0 ? all : nodesOf(execution, inventory);
  const known = inventory.etcd?.members?.find((one) => [one.name, one.address, one.node, one.host].includes(member));
  return [known ? nameOf(known) : member];
}

const nameOf = ({ node, host, name }: { readonly node?: string; readonly host?: string; readonly name: string }): string =>
  node ?? host ?? name;

/** All members, by node name where known. For stacked etcd, the control-plane nodes. Undefined if unknown. */
function membersOf({ etcd, nodes }: Inventory): readonly string[] | undefined {
  if (etcd?.members) return etcd.members.map(nameOf);
  if (etcd?.topology !== 'stacked') return undefined;
  return nodes.filter(isControlPlane).flatMap(hostNamesOf);
}
