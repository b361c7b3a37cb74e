/** The add-ons that no support range covers: retired ones, and controllers without a table. */
import { versionsOf } from '../../kubernetes/installed-addons.js';
import { apiGroupsWithoutTable, controllersWithoutTable } from '../../kubernetes/unlisted-controllers.js';
import { addonsIn } from '../../kubernetes/versions/addons.js';
import { versionTablesOf } from '../../kubernetes/versions/tables.js';
import { placeOf } from '../../model/place.js';
import { qualifiedName } from '../../model/resource.js';
import { firstMinorUpgrade } from '../facts/version-history.js';
import { relation } from '../relation.js';

export const retiredAddon = relation({
  name: 'retiredAddon',
  what: 'An installed add-on whose project has ended, in a plan that changes the minor version of Kubernetes.',
  example: 'retiredAddon.successor != ""',
  fields: {
    name: { type: 'string', what: 'the add-on' },
    successor: { type: 'string', what: 'what the project recommends instead; empty if nothing' },
    source: { type: 'string', what: 'where the end is announced' },
  },
  rows(world) {
    const execution = firstMinorUpgrade(world);
    if (!execution) return [];
    return addonsIn(versionTablesOf(world.inventory)).flatMap((addon) => {
      const { name, retired } = addon;
      const [running] = retired ? versionsOf(world.inventory, addon) : [];
      if (!retired || !running) return [];
      const values = { name, successor: retired.successor ?? '', source: retired.source };
      return { values, place: placeOf(execution.step, 'to'), places: { name: placeOf(running.object) }, of: name, steps: [execution.id] };
    });
  },
});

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
