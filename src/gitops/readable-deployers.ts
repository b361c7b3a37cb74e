/** A list of Applications that no longer builds has stopped updating them. They still exist, and go on deploying their own paths. */
import { type DesiredObject, keyOf, kindOf } from '../input/read/desired-object.js';
import { isFluxSource } from './external-changes.js';
import { linksOf } from './references/links.js';
import { emptyRecords, type RenderContext } from './render/context.js';
import { unlessFailing } from './render/tools.js';
import { DEPLOYER_GROUP, deploysPaths } from './render/units.js';

/**
 * Renders a failed build again without its unreadable files. Returns its deployers and what those refer to, and records the files as used.
 * Its other objects are left out, because nothing applies their edits.
 */
export function readableDeployers(context: RenderContext, render: (context: RenderContext) => DesiredObject[]): DesiredObject[] {
  const again: RenderContext = {
    ...context,
    ...emptyRecords(),
    unapplied: [],
    omitsUnreadable: true,
    postpones: ({ texts }) => !texts.some((text) => DEPLOYER_GROUP.test(text)),
  };
  const objects = unlessFailing(() => render(again)) ?? [];
  const deployers = objects.filter(deploysPaths);
  if (deployers.length === 0) return [];
  for (const file of again.used) context.used.add(file);
  context.received.push(...again.received);
  const named = new Set(deployers.flatMap(linksOf).map(({ to }) => to));
  const isNeeded = (object: DesiredObject): boolean => named.has(keyOf(object)) || isFluxSource(object) || kindOf(object) === 'AppProject';
  return objects.filter((object) => deploysPaths(object) || isNeeded(object));
}
