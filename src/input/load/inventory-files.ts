/** Which files describe the cluster of a plan: those that it names, or else those in its folder. */
import type { Plan } from '../../model/plan.js';
import { valueAt } from '../../model/values.js';
import { matchesPath, resolve, folderOf } from '../../source/paths.js';
import { claimsToBeNative, isPlan } from './documents.js';
import type { Given, Parsed } from '../read/fragment.js';

/** Whether a plan in a file names no inventory, and so uses the files beside it. */
export const usesSiblingFiles = (parsed: Parsed): boolean =>
  parsed.documents.some((document) => isPlan(document) && valueAt(document, 'spec.inventory') === undefined);

/** The inventories that the plans of a file name, as written. */
export function inventoryReferences({ file, documents }: Parsed): Given<string>[] {
  return documents.flatMap((document, index) => {
    const named = claimsToBeNative(document) ? valueAt(document, 'spec.inventory') : undefined;
    const pointerTo = (position: number): string => `/${index}/spec/inventory${Array.isArray(named) ? `/${position}` : ''}`;
    return [named]
      .flat()
      .flatMap((value, position) => (typeof value === 'string' ? { value, place: { file, pointer: pointerTo(position) } } : []));
  });
}

/** Whether a path or glob matches a file or a folder above it. */
const matchesReference = (file: string, reference: string): boolean =>
  matchesPath(file, reference) || (file.includes('/') && matchesReference(folderOf(file), reference));

/** Whether the plans of a file use another file as inventory, or would if it existed. */
export function mayUseAsInventory(parsed: Parsed, file: string): boolean {
  if (parsed.factsOnly || !parsed.documents.some(isPlan)) return false;
  if (parsed.commandLine?.files.includes(file)) return true;
  if (parsed.commandLine?.replaces) return false;
  const folder = folderOf(parsed.file);
  const implied = usesSiblingFiles(parsed) ? (parsed.inventory ?? [folder]) : [];
  const named = inventoryReferences(parsed).map(({ value }) => resolve(folder, value));
  return [...implied, ...named].some((reference) => matchesReference(file, reference) || reference.startsWith(`${file}/`));
}

/** Whether a file is an inventory of a plan. `override` replaces the files that the plan names. */
export function isInventoryOf(file: string, plan: Plan, override?: readonly string[]): boolean {
  if (override !== undefined) return override.some((reference) => matchesReference(file, reference));
  if (file === plan.at.file) return true;
  const folder = folderOf(plan.at.file);
  if (plan.inventory.length === 0) return matchesPath(file, folder);
  return plan.inventory.some((reference) => matchesReference(file, resolve(folder, reference)));
}
