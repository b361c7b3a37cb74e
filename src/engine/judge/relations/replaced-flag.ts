import { listedValues, RELIED_ON_FLAGS, type ReliedOnFlag } from '../../../kubernetes/relied-on-flags.js';
import { applySet } from '../../../model/configure.js';
import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { relation, type Row } from '../relation.js';

const fields = {
  step: { type: 'string', what: "the step's id" },
  flag: { type: 'string', what: 'the flag, without its dashes' },
  before: { type: 'string', what: 'its old values, separated by commas' },
  after: { type: 'string', what: 'its new values; empty if it is removed' },
  consequence: { type: 'string', what: 'what breaks' },
  unless: { type: 'string', what: 'what would avoid that and is not known; empty if nothing does' },
  remedy: { type: 'string', what: 'how to make the change safely' },
  source: { type: 'string', what: 'where the flag is documented' },
} as const;

function valuesIn({ controlPlane }: Inventory, { flag, valuesOf }: ReliedOnFlag): readonly string[] {
  const flags = controlPlane?.apiserver?.flags ?? {};
  return valuesOf?.(flags) ?? listedValues(flags, flag);
}

function isLost(entry: ReliedOnFlag, before: readonly string[], after: readonly string[], inventory: Inventory): boolean {
  return before.length > 0 && !(entry.isKept?.(before, after, inventory) ?? after.includes(before[0]!));
}

export const replacedFlag = relation({
  name: 'replacedFlag',
  what: 'A flag of kube-apiserver that loses a value on which running things rely.',
  example: 'replacedFlag.unless == ""',
  fields,
  rows(world) {
    const initial = (world.whole ?? world).inventory;
    let { inventory } = world;
    return world.timeline.steps.flatMap(({ id, step }) => {
      if (!Object.keys(step.set ?? {}).some((path) => /^\/?controlPlane\b/.test(path))) return [];
      const [old, changed] = [inventory, applySet(inventory, step.set!, step.at).inventory];
      inventory = changed;
      const flagIn = ({ controlPlane }: Inventory, flag: string): string | undefined => controlPlane?.apiserver?.flags?.[flag];
      return RELIED_ON_FLAGS.filter(({ flag }) => flagIn(old, flag) !== flagIn(changed, flag)).flatMap((entry): Row<typeof fields>[] => {
        const [first, before, after] = [valuesIn(initial, entry), valuesIn(old, entry), valuesIn(changed, entry)];
        // An earlier step may have added the new value, but what ran at the start still relies on the first.
        const isDirect = first.join() === before.join();
        const wasKept = !isLost(entry, first, before, old);
        if (!wasKept || !isLost(entry, first, after, old)) return [];
        const { flag, consequence, remedy, source } = entry;
        const unless = entry.unless?.(after, old) ?? (isDirect ? '' : 'everything has moved to the new value since it was added');
        const values = { step: id, flag, before: before.join(), after: after.join(), consequence, unless, remedy, source };
        const places = { before: placeOf(initial.controlPlane ?? initial, 'apiserver/flags') };
        return [{ values, place: placeOf(step, 'set'), places, of: flag, steps: [id] }];
      });
    });
  },
});
