import { documentPath } from '../../../model/configure.js';
import type { Finding } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { type Place, token } from '../../../model/place.js';
import { actionsOf, type Plan } from '../../../model/plan.js';
import { identityText } from '../../../model/wording.js';
import type { Source } from '../../../source/source.js';
import { describeSchemaErrors } from '../../read/explain/mismatch.js';
import { problem } from '../../read/explain/problem.js';
import { validate } from '../../read/schema/validate.js';

/**
 * Validates the values of `configure` steps against the inventory schema. An unknown field or value would have no effect and make the plan
 * look safe. `applySet` reports paths that do not exist.
 */
export function settingProblems(plan: Plan, inventory: Inventory, sources: ReadonlyMap<string, Source>): Finding[] {
  return actionsOf(plan.steps).flatMap(({ at, set }) =>
    Object.entries(set ?? {}).flatMap(([path, value]): Finding[] => {
      const parts = documentPath(inventory, path);
      if (parts === undefined || value === null || value === undefined) return [];
      const entry: Place = { file: at.file, pointer: `${at.pointer}/set/${token(path)}` };
      const pointer = `/spec/${parts.map(token).join('/')}`;
      const { errors } = validate('ClusterInventoryDocument', inventoryWith(parts, value));
      // The synthetic document contains only this value, so errors outside it are ignored.
      const raw = (inner: string) => sources.get(at.file)?.raw(entry.pointer + inner.slice(pointer.length));
      return describeSchemaErrors(errors, '', raw).flatMap((one): Finding[] => {
        const inside = one.pointer === pointer || one.pointer.startsWith(`${pointer}/`);
        const above = one.key === true && pointer.startsWith(`${one.pointer}/`);
        if (!inside && !above) return [];
        if (one.missing === true && one.pointer === pointer) return [];
        const place = {
          file: at.file,
          pointer: above ? entry.pointer : entry.pointer + one.pointer.slice(pointer.length),
          ...(one.key && { key: true as const }),
        };
        return [problem('input/schema', place, { message: one.message, identity: identityText(one) }, 'cannot be set')];
      });
    }),
  );
}

/** A minimal ClusterInventory document with `value` at the field path `parts` below `spec`. */
export const inventoryWith = (parts: readonly string[], value: unknown): unknown => ({
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ClusterInventory',
  metadata: { name: 'x' },
  spec: nestAtPath(parts, value),
});

function nestAtPath(parts: readonly string[], value: unknown): unknown {
  return parts.reduceRight<unknown>((inner, part) => (part === '0' ? [inner] : { [part]: inner }), value);
}
