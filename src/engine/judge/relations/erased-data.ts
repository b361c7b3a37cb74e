import { fromAddons } from '../../../kubernetes/addons/installations.js';
import { type HostDirectory, volumeDirectories } from '../../../kubernetes/host-directories.js';
import { placeOf } from '../../../model/place.js';
import { coversName } from '../facts/targets.js';
import { relation } from '../relation.js';

/** Talos mounts other disks below /var/mnt by convention. */
const isEphemeral = ({ path }: HostDirectory): boolean => !/^\/var\/mnt(?:\/|$)/.test(path);

export const erasedData = relation({
  name: 'erasedData',
  what: 'Data on the EPHEMERAL partition of a Talos node, at the first step that wipes it.',
  example: 'erasedData.everyCopy',
  fields: {
    step: { type: 'string', what: "the step's id" },
    name: { type: 'string', what: 'whose data it is' },
    path: { type: 'string', what: 'its directory on the node' },
    everyCopy: { type: 'bool', what: 'whether the plan wipes every node that holds it' },
  },
  rows(world) {
    const { inventory, timeline } = world.whole ?? world;
    const wipes = timeline.steps
      .filter(({ step }) => step.wipesEphemeral)
      .map((execution) => ({ execution, covers: coversName(execution, inventory) }));
    if (wipes.length === 0) return [];
    const directories = [...volumeDirectories(inventory), ...fromAddons(({ hostDirectories }) => hostDirectories?.(inventory))];
    const isWiped = (directory: HostDirectory): boolean => isEphemeral(directory) && wipes.some(({ covers }) => covers(directory.node));
    const kept = new Set(directories.filter((directory) => !isWiped(directory)).map(({ owner }) => owner));
    const seen = new Set<string>();
    return wipes.flatMap(({ execution, covers }) =>
      directories.flatMap((directory) => {
        const { owner, node, path, place } = directory;
        if (seen.has(owner) || !isEphemeral(directory) || !covers(node)) return [];
        seen.add(owner);
        if (!world.timeline.steps.includes(execution)) return [];
        const values = { step: execution.id, name: owner, path, everyCopy: !kept.has(owner) };
        return { values, place: placeOf(execution.step, 'action'), places: { path: place }, of: owner, steps: [execution.id] };
      }),
    );
  },
});
