import { hasTrait } from '../../../model/actions.js';
import { placeOf } from '../../../model/place.js';
import { placesOf, relation } from '../relation.js';
import { groupOfDns } from '../facts/pod-groups.js';
import { targetOf, worstCasePods } from '../facts/pods.js';

const fields = {
  step: { type: 'string', what: 'id of the first such step' },
  replicas: { type: 'double', what: 'how many DNS pods there are', fact: 'dns/pods' },
  left: { type: 'double', what: 'how many remain during that step', fact: 'dns/pods' },
  peakQueriesPerSecond: {
    type: 'double',
    what: 'total queries per second at peak',
    fact: 'dns/peakQueriesPerSecond',
  },
  queriesPerSecondPerReplica: {
    type: 'double',
    what: 'the capacity of one replica, in queries per second',
    fact: 'dns/queriesPerSecondPerReplica',
  },
} as const;

export const dnsLoss = relation({
  name: 'dnsLoss',
  what: 'The batch that leaves the fewest DNS pods by stopping their hosts. If pod locations are unknown, any node may run one.',
  example: 'dnsLoss.step == step.id',
  fields,
  rows(world) {
    const { inventory } = world;
    const { timeline } = world.whole ?? world;
    const { dns } = inventory;
    if (!dns) return [];
    const losses = timeline.steps
      .filter(({ action }) => hasTrait(action, 'stopsHost'))
      .flatMap((execution) => {
        const pods = worstCasePods(world, [groupOfDns(inventory)], execution) ?? dns.pods;
        const left = pods?.filter(({ node }) => !targetOf(execution, inventory).has(node)).length;
        return pods && left === pods.length ? [] : { execution, replicas: pods?.length ?? dns.replicas, left };
      });
    const [most] = losses.sort((a, b) => (a.left ?? 0) - (b.left ?? 0));
    if (!most) return [];
    return [
      {
        values: {
          step: most.execution.step.id,
          replicas: most.replicas,
          left: most.left,
          peakQueriesPerSecond: dns.peakQueriesPerSecond,
          queriesPerSecondPerReplica: dns.queriesPerSecondPerReplica,
        },
        place: placeOf(most.execution.step, 'action'),
        places: {
          replicas: placeOf(dns, 'pods'),
          left: placeOf(dns, 'pods'),
          ...placesOf(dns, ['peakQueriesPerSecond', 'queriesPerSecondPerReplica']),
        },
        steps: [most.execution.id],
      },
    ];
  },
});
