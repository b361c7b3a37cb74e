import { type Inventory, workloadPath } from '../../model/inventory.js';
import { lazy, memoize } from '../../model/memoize.js';
import { registered } from '../../model/registry.js';
import type { Addon, Installation } from './addon.js';

/** Collects one property from the definitions of all add-ons into a flat list. */
export const fromAddons = <T>(trait: (addon: Addon) => T | readonly T[] | undefined): T[] =>
  registered('addons').flatMap((addon) => trait(addon) ?? []);

export const provisioners = lazy(() => fromAddons(({ provisioner }) => provisioner));
export const unsealMethods = lazy(() => fromAddons(({ seal }) => seal));
export const addonAdminTools = lazy(() => fromAddons(({ toolbox }) => toolbox));

export const installationsOf = memoize((inventory: Inventory): readonly Installation[] =>
  registered('addons').flatMap(({ detect }) => detect(inventory)),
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
    registered('addons').reduce((known, { refine }) => {
      const facts = refine?.(known, inventory);
      return facts ? { ...known, ...facts } : known;
    }, workload),
  );
  return workloads.every((workload, index) => workload === inventory.workloads[index]) ? inventory : { ...inventory, workloads };
}
