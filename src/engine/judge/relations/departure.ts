import { hasTrait } from '../../../model/actions.js';
import { hasTag } from '../../../model/effects.js';
import { placeOf } from '../../../model/place.js';
import type { Action } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { serversOf } from '../facts/api-path.js';
import { relation, type Row, type World } from '../relation.js';
import { nodesOf } from '../facts/targets.js';

const fields = {
  step: { type: 'string', what: "the step's id" },
  action: { type: 'string', what: 'what it does', words: ['replace', 'remove'] },
  node: { type: 'string', what: 'name of the node' },
  abrupt: { type: 'bool', what: 'whether the plan says that the machine is destroyed without a shutdown' },
  memberRemoved: {
    type: 'bool',
    what: 'whether a step has removed its etcd member (for a removed node, also later), or a command may have',
  },
  left: {
    type: 'list<string>',
    what: 'nodes deleted so far, including this one, whose etcd members are not removed by any step or command',
  },
} as const;

export const departure = relation({
  name: 'departure',
  what: 'A control-plane node whose machine is permanently replaced or removed.',
  example: 'departure.action == "replace" && !departure.memberRemoved',
  fields,
  rows(world) {
    const left: string[] = [];
    return (world.whole ?? world).timeline.steps.flatMap((execution): Row<typeof fields>[] => {
      const { step, id } = execution;
      const action = actionOf(execution);
      if (!hasTrait(action, 'discardsHost')) return [];
      const names = serversOf(execution, world.inventory);
      const removed = names.map((name) => step.keepsEtcdMember || isRemoved(name, execution, world));
      left.push(...names.filter((name, index) => !removed[index] && !left.includes(name)));
      // Only the executions of this phase become rows, but earlier ones count towards `left`.
      if (!world.timeline.steps.some((own) => own.id === id)) return [];
      return names.map((node, index) => ({
        values: { step: id, action, node, abrupt: step.mode === 'abrupt', memberRemoved: removed[index]!, left: [...left] },
        place: placeOf(step, 'action'),
        places: { node: placeOf(step, 'nodes') },
        of: id,
        steps: [id],
      }));
    });
  },
});

/** A shutdown is a removal if a later step deletes the Node. */
const actionOf = ({ action, step }: TimelineStep): Action => (step.retires ? 'remove' : action);

/** A replacement cannot join while the old member is listed. Without a replacement, the member may also be removed later. */
function isRemoved(name: string, gone: TimelineStep, world: World): boolean {
  const { steps } = (world.whole ?? world).timeline;
  return steps.some((execution) => {
    const inTime = actionOf(gone) === 'remove' || execution.from <= gone.from;
    if (!inTime || execution === gone) return false;
    if (execution.action === 'run') return hasTag(execution.step, 'may-remove-etcd-member');
    return (
      execution.action === 'etcd-member' &&
      ['remove', 'replace'].includes(execution.step.operation ?? '') &&
      targetsMember(name, execution, world)
    );
  });
}

function targetsMember(name: string, execution: TimelineStep, { inventory }: World): boolean {
  const { member } = execution.step;
  if (member === undefined) return nodesOf(execution, inventory).includes(name);
  const known = inventory.etcd?.members?.find((one) => [one.name, one.address, one.node, one.host].includes(member));
  return (known?.node ?? known?.name ?? member) === name;
}
