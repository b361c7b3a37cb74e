import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { unknownRow, relation, type Row } from '../relation.js';

const fields = {
  api: { type: 'string', what: 'the API version, as group/version/resource', fact: 'requestedApis' },
  how: {
    type: 'string',
    what: 'evidence of use: requested (API server metrics), manifest, applied (last-applied manifest), written (managedFields), helm (the stored manifest of a release), or kept (an object whose kind has no other version)',
    words: ['requested', 'manifest', 'applied', 'written', 'kept', 'helm'],
  },
  object: { type: 'string', what: 'the object that uses it, as Kind namespace/name; empty for requests' },
  by: { type: 'string', what: 'the field manager that wrote the object, or the Helm release; empty for other evidence' },
} as const;

export const apiUse = relation({
  name: 'apiUse',
  what: 'A deprecated API version used by requests, manifests or objects. One row of unknowns if request data is missing.',
  example: 'size(removedApis("v1.25.0", [apiUse.api])) > 0',
  fields,
  rows: ({ inventory }) => [...requested(inventory), ...usedByObjects(inventory)],
});

function requested(inventory: Inventory): Row<typeof fields>[] {
  const place = placeOf(inventory, 'spec/requestedApis');
  if (!inventory.requestedApis) return [unknownRow(fields, place, 'requestedApis')];
  return inventory.requestedApis.map((api, index) => ({
    values: { api, how: 'requested', object: '', by: '' },
    place: placeOf(inventory, `spec/requestedApis/${index}`),
  }));
}

const usedByObjects = ({ apiUses }: Inventory): Row<typeof fields>[] =>
  (apiUses ?? []).map((use) => ({
    values: { api: use.api, how: use.how, object: use.object, by: use.by ?? '' },
    place: placeOf(use),
    of: use.object,
  }));
