import { apiGroupsWithoutTable, controllersWithoutTable } from '../../../kubernetes/unlisted-controllers.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import { firstMinorUpgrade } from '../facts/version-history.js';
import { relation } from '../relation.js';

const NAMED_IN_SUMMARY = 10;

export const unlistedControllers = relation({
  name: 'unlistedControllers',
  what: 'The controllers without a support table, as one row, in a plan that changes the minor version of Kubernetes.',
  example: 'unlistedControllers.count > 3',
  fields: {
    count: { type: 'int', what: 'how many there are' },
    names: { type: 'list<string>', what: 'their workloads, as namespace/name' },
    summary: { type: 'string', what: `the first ${NAMED_IN_SUMMARY} names, for a message` },
    apiGroups: { type: 'list<string>', what: 'the API groups of the CRDs that belong to no add-on with a table' },
  },
  rows(world) {
    const execution = firstMinorUpgrade(world);
    if (!execution) return [];
    const [names, apiGroups] = [controllersWithoutTable(world.inventory).map(qualifiedName), apiGroupsWithoutTable(world.inventory)];
    if (names.length + apiGroups.length === 0) return [];
    const more = names.length > NAMED_IN_SUMMARY ? ` and ${names.length - NAMED_IN_SUMMARY} more` : '';
    const values = { count: names.length, names, apiGroups, summary: names.slice(0, NAMED_IN_SUMMARY).join(', ') + more };
    return [{ values, place: placeOf(execution.step, 'to'), steps: [execution.id] }];
  },
});
