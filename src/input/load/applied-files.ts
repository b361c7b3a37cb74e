/** A manifest that a plan applies is a later state of the cluster, even if it lies among the dumps. */
import type { Inventory } from '../../model/inventory.js';
import { valueAt } from '../../model/values.js';
import { kindOf, objectsIn } from '../read/desired-object.js';
import type { Parsed } from '../read/fragment.js';
import { resolve } from '../../source/paths.js';
import { claimsToBeNative, readFile } from './documents.js';

/** A plan may also restore objects from a dump. */
export function appliedManifests(files: readonly Parsed[], applied: readonly string[], inventory: Inventory): Parsed[] {
  if (applied.length === 0) return [];
  const isApplied = ({ file }: Parsed): boolean => applied.some((path) => path === '' || `${resolve('', file)}/`.startsWith(`${path}/`));
  const isManifest = (parsed: Parsed): boolean => {
    const objects = objectsIn(parsed);
    const isState = objects.some(({ value }) => valueAt(value, 'metadata.uid') ?? kindOf({ value }) === 'Node');
    return objects.length > 0 && !isState && !parsed.documents.some(claimsToBeNative);
  };
  const isUsedByPlatform = (parsed: Parsed): boolean => readFile(parsed).fragments.some(({ upgradePlans }) => upgradePlans);
  return files.filter(
    (parsed) => inventory.files.includes(parsed.file) && isApplied(parsed) && isManifest(parsed) && !isUsedByPlatform(parsed),
  );
}
