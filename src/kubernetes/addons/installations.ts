import { type Inventory, workloadPath } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { REGISTERED_ADDONS } from '../../registry/addons.js';
import type { Addon, Installation } from './addon.js';

export const ADDONS: readonly Addon[] = REGISTERED_ADDONS;

/** Collects one property from the definitions of all add-ons into a flat list. */
export const fromAddons = <T>(trait: (addon: Addon) => T | readonly T[] | undefined): T[] => ADDONS.flatMap((addon) => trait(addon) ?? []);

export const PROVISIONERS = fromAddons(({ provisioner }) => provisioner);
export const UNSEAL_METHODS = fromAddons(({ seal }) => seal);
export const ADDON_ADMIN_TOOLS = fromAddons(({ toolbox }) => toolbox);

export const installationsOf = memoize((inventory: Inventory): readonly Installation[] =>
  ADDONS.flatMap(({ detect }) => detect(inventory)),
);

/** The installation that each workload belongs to, by namespace/Kind/name. */
export const installationsByWorkload = memoize(
  (inventory: Inventory): ReadonlyMap<string, Installation> =>
    new Map(
      installationsOf(inventory).flatMap((installation) =>
        installation.members.map(({ workload }) => [workloadPath(workload), installation]),
      ),
    ),
);

export function withAddonFacts(inventory: Inventory): Inventory {
  const workloads = inventory.workloads.map((workload) =>
    ADDONS.reduce((known, { refine }) => {
      const facts = refine?.(known, inventory);
      return facts ? { ...known, ...facts } : known;
    }, workload),
  );
  return workloads.every((workload, index) => workload === inventory.workloads[index]) ? inventory : { ...inventory, workloads };
}
