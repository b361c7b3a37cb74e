import { versionsOf } from '../../../kubernetes/installed-addons.js';
import { addonsIn } from '../../../kubernetes/versions/addons.js';
import { versionTablesOf } from '../../../kubernetes/versions/tables.js';
import { placeOf } from '../../../model/place.js';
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
