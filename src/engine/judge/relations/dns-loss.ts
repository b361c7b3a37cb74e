import { actionsWith, hasTrait } from '../../../model/actions.js';
import { placeOf } from '../../../model/place.js';
import { placesOf, relation } from '../relation.js';
import { nodeSetOf } from '../facts/targets.js';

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

const MOVES_PODS = actionsWith('evictsPods', 'targetsWorkload');

export const dnsLoss = relation({
  name: 'dnsLoss',
  what: 'The batch that stops the most DNS pods, if none was moved first. If pod locations are unknown, any node may run one.',
  example: 'dnsLoss.step == step.id',
  fields,
  rows({ inventory, whole, ...own }) {
    const { timeline } = whole ?? own;
    const { dns } = inventory;
    if (!dns) return [];
    const first = timeline.steps.find(({ action }) => MOVES_PODS.has(action));
    const executions = timeline.steps
      .filter((execution) => hasTrait(execution.action, 'stopsHost') && (first === undefined || execution.from < first.from))
      .map((execution) => {
        const nodes = dns.pods === undefined ? undefined : nodeSetOf(execution, inventory);
        return { execution, taken: nodes && dns.pods!.filter(({ node }) => node !== undefined && nodes.hasName(inventory, node)).length };
      })
      .filter(({ taken }) => taken !== 0)
      .sort((a, b) => (b.taken ?? 0) - (a.taken ?? 0));
    const [most] = executions;
    if (!most) return [];
    const replicas = dns.pods?.length ?? dns.replicas;
    return [
      {
        values: {
          step: most.execution.step.id,
          replicas,
          left: most.taken === undefined || replicas === undefined ? undefined : replicas - most.taken,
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
