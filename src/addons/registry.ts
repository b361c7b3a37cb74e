import { type Inventory, workloadPath } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import type { Addon, Installation } from './addon.js';
import { argoCd } from './argo-cd/argo-cd.js';
import { cloudNativePg } from './cloudnative-pg/cloudnative-pg.js';
import { elasticsearch } from './elasticsearch/elasticsearch.js';
import { karpenter } from './karpenter/karpenter.js';
import { longhorn } from './longhorn/longhorn.js';
import { metalLb } from './metallb/metallb.js';
import { rookCeph } from './rook/rook-ceph.js';
import { strimzi } from './strimzi/strimzi.js';
import { vault } from './vault/vault.js';

export const ADDONS: readonly Addon[] = [argoCd, cloudNativePg, elasticsearch, karpenter, longhorn, metalLb, rookCeph, strimzi, vault];

/** The values of a trait on all add-ons. */
export const fromAddons = <T>(trait: (addon: Addon) => T | readonly T[] | undefined): T[] => ADDONS.flatMap((addon) => trait(addon) ?? []);

export const PROVISIONERS = fromAddons(({ provisioner }) => provisioner);
export const SEALS = fromAddons(({ seal }) => seal);
export const TOOLBOXES = fromAddons(({ toolbox }) => toolbox);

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

/** The inventory with what add-ons know about their workloads. */
export function withAddonFacts(inventory: Inventory): Inventory {
  const workloads = inventory.workloads.map((workload) =>
    ADDONS.reduce((known, { refine }) => {
      const facts = refine?.(known, inventory);
      return facts ? { ...known, ...facts } : known;
    }, workload),
  );
  return workloads.every((workload, index) => workload === inventory.workloads[index]) ? inventory : { ...inventory, workloads };
}
