import { milliseconds } from '../../../model/duration.js';
import { placeOf } from '../../../model/place.js';
import { relation } from '../relation.js';

export const healthCheck = relation({
  name: 'healthCheck',
  what: 'A MachineHealthCheck in the inventory. No rows if none are listed.',
  example: 'host.outage > healthCheck.timeout',
  fields: {
    name: { type: 'string', what: 'its name' },
    timeout: { type: 'double', what: 'how long a node may be NotReady before its machine is replaced, in seconds', fact: 'healthChecks' },
    startupTimeout: {
      type: 'double',
      what: 'seconds allowed for a new node to join; the Cluster API default is 10 minutes',
    },
  },
  rows: ({ inventory }) =>
    (inventory.healthChecks ?? []).map((one) => ({
      values: {
        name: one.name,
        timeout: one.timeout === undefined ? undefined : milliseconds(one.timeout)! / 1000,
        startupTimeout: (milliseconds(one.startupTimeout ?? '10m') ?? 0) / 1000,
      },
      place: placeOf(one, 'name'),
      places: { timeout: placeOf(one, 'timeout'), startupTimeout: placeOf(one, 'startupTimeout') },
      of: one.name,
    })),
});
