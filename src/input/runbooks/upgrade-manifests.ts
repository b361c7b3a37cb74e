import { registered } from '../../model/registry.js';
import type { Inventory } from '../../model/inventory.js';
import type { ManifestSteps } from './subject-parts.js';

/** What applying a manifest makes the controllers of the platforms do to the nodes. */
export function upgradePlanSteps(text: string, inventory: Inventory): ManifestSteps {
  const all = registered('platformManifests').map(({ readText }) => readText(text, inventory));
  return { steps: all.flatMap(({ steps }) => steps), caveats: all.flatMap(({ caveats }) => caveats) };
}
