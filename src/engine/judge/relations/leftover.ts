import { placeOf } from '../../../model/place.js';
import type { Timeline } from '../../../model/timeline.js';
import { leftoversOf } from '../facts/end-state/compare.js';
import { effectOf, groupsOf, type Leftover, LEFTOVER_KINDS, stateOf } from '../facts/end-state/leftover.js';
import { relation } from '../relation.js';

/** Whether the step of a leftover causes an outage that is certain and never ends. */
function causesEndlessOutage({ impacts }: Timeline, { execution: { step } }: Leftover): boolean {
  const causes = impacts.flatMap(({ to, certainty, covered, cause }) => (to === null && certainty === 'certain' && !covered ? cause : []));
  return causes.some(({ place }) => place.file === step.at.file && `${place.pointer}/`.startsWith(`${step.at.pointer}/`));
}

export const leftover = relation({
  name: 'leftover',
  what: 'Something that is in service when the plan starts, and is not when it ends.',
  example: 'leftover.kind == "stopped" && leftover.loss != ""',
  fields: {
    kind: { type: 'string', what: 'its state; offline and deleted are those of a member of a load balancer', words: LEFTOVER_KINDS },
    subject: { type: 'string', what: 'the component, workload, load balancer or automation; `nodes` for nodes' },
    hosts: { type: 'list<string>', what: 'the hosts on which it is out of service' },
    state: { type: 'string', what: 'the subject, its state and its hosts, as a phrase' },
    step: { type: 'string', what: 'id of the last step that took it out of service' },
    loss: { type: 'string', what: 'what the cluster lacks; empty if it lacks nothing', words: ['function', 'redundancy', 'capacity', ''] },
    effect: { type: 'string', what: 'that loss as a clause; empty if there is none' },
    causesOutage: { type: 'bool', what: 'whether that step causes an outage that is certain and never ends' },
  },
  rows(world) {
    const { timeline } = world.whole ?? world;
    return groupsOf(leftoversOf(world)).flatMap((group) => {
      const { last, hosts } = group;
      const { kind, subject, execution, loss = '' } = last;
      if (!world.timeline.steps.some(({ id }) => id === execution.id)) return [];
      return {
        values: {
          kind,
          subject,
          hosts,
          state: stateOf(group),
          step: execution.id,
          loss,
          effect: loss && effectOf(last),
          causesOutage: causesEndlessOutage(timeline, last),
        },
        place: placeOf(execution.step, 'action'),
        of: subject,
        ...(last.targets && { targets: last.targets }),
        steps: [execution.id],
      };
    });
  },
});
