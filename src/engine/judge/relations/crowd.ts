import { placeOf } from '../../../model/place.js';
import { membersOf, apiPath, serversOf } from '../facts/api-path.js';
import { relation } from '../relation.js';
import { controlPlaneSize } from '../facts/control-plane.js';

const fields = {
  server: { type: 'string', what: 'the API server with the most clients' },
  nodes: { type: 'double', what: 'the expected number of kubelets connected to it' },
  total: { type: 'int', what: 'how many nodes there are' },
  servers: { type: 'int', what: 'how many API servers there are' },
  at: { type: 'double', what: 'the start time, in seconds since the plan started' },
  spread: {
    type: 'bool',
    what: 'whether --goaway-chance or leastconn rebalances clients; defaults to false',
  },
} as const;

export const crowd = relation({
  name: 'crowd',
  what: 'The busiest API server while the plan stops others. One row, for clusters with at least 1,000 nodes.',
  example: 'crowd.nodes * 2.0 > double(crowd.total)',
  fields,
  rows({ inventory, timeline }) {
    const { fullest, steps, nodes } = timeline;
    if (!fullest) return [];
    // The last stop of another API server, which moved its clients here.
    const stop = steps.findLast(
      (execution) => execution.from <= fullest.at && serversOf(execution, inventory).some((name) => name !== fullest.server),
    );
    if (!stop) return [];
    const { balancers } = apiPath(inventory);
    const flags = inventory.controlPlane?.apiserver?.flags;
    return [
      {
        values: {
          server: fullest.server,
          nodes: fullest.nodes,
          total: nodes,
          servers: membersOf(inventory, balancers).size || controlPlaneSize(inventory),
          at: fullest.at / 1000,
          spread:
            Number(flags?.['goaway-chance'] ?? 0) > 0 ||
            (balancers.length > 0 && balancers.every(({ balance }) => balance === 'leastconn')),
        },
        place: placeOf(stop.step, 'action'),
        ...(flags && { places: { spread: placeOf(inventory, 'spec/controlPlane/apiserver/flags') } }),
        steps: [stop.id],
      },
    ];
  },
});
