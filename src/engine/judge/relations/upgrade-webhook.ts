import { canStopEvictions, failsClosed, seesEvictionsOf, startupObjectsSeenBy } from '../../../kubernetes/maintenance-webhooks.js';
import { isSince } from '../../../kubernetes/versions.js';
import { placeOf } from '../../../model/place.js';
import { versionHistory } from '../facts/version-history.js';
import { relation, type Row, unknownRow } from '../relation.js';

const fields = {
  name: { type: 'string', what: "the webhook's name" },
  failsClosed: { type: 'bool', what: 'whether a failed call refuses the request' },
  conditional: { type: 'bool', what: 'whether the webhook has matchConditions, which are not evaluated' },
  stopsEvictions: {
    type: 'bool',
    what: 'whether the webhook sees evictions, and fails closed or asks for them by name',
    fact: 'webhooks/rules',
  },
  startupKinds: {
    type: 'list<string>',
    what: 'the kinds that the webhook sees and the API server of a new minor writes at its start',
    fact: 'webhooks/rules',
  },
  newKinds: { type: 'list<string>', what: 'those of startupKinds that the current API servers do not serve' },
} as const;

export const upgradeWebhook = relation({
  name: 'upgradeWebhook',
  what: 'An admission webhook, in a plan that changes the version of the API server. One row of unknowns if webhooks are missing.',
  example: 'upgradeWebhook.failsClosed && size(upgradeWebhook.newKinds) > 0',
  fields,
  rows(world) {
    const { inventory } = world;
    const { webhooks, workloads, unsaid } = inventory;
    const changes = versionHistory(world).filter(({ before, after }) => before !== after);
    const execution = changes[0]?.execution;
    if (!execution || !world.timeline.steps.includes(execution)) return [];
    if (webhooks.length === 0 && unsaid?.has('webhooks')) return [unknownRow(fields, placeOf(inventory, 'webhooks'), 'webhooks')];
    const reaches = (minor: string | undefined): boolean =>
      changes.some(({ before, after, changesMinor }) => changesMinor && (!minor || (!isSince(before, minor) && isSince(after, minor))));
    return webhooks.map((webhook): Row<typeof fields> => {
      const objects = startupObjectsSeenBy(inventory, webhook).filter(({ createdIn }) => reaches(createdIn));
      const stopsEvictions =
        canStopEvictions(webhook) &&
        (workloads.length === 0 || workloads.some((workload) => seesEvictionsOf(inventory, webhook, workload)));
      return {
        values: {
          name: webhook.name,
          failsClosed: failsClosed(webhook),
          conditional: (webhook.matchConditions ?? []).length > 0,
          stopsEvictions: webhook.rules && stopsEvictions,
          startupKinds: webhook.rules && objects.map(({ kind }) => kind),
          newKinds: objects.flatMap(({ kind, createdIn }) => (createdIn ? kind : [])),
        },
        place: placeOf(execution.step, 'to'),
        places: { name: placeOf(webhook, 'name') },
        isUndecided: true,
        of: webhook.name,
        steps: [execution.id],
      };
    });
  },
});
