/** The rollouts with which tools and controllers upgrade Talos and its Kubernetes. */
import { selectedNodes } from '../../gitops/versions/node-selector.js';
import type { Node } from '../../model/inventory.js';
import { type Json, numberAt, recordAt, textAt, textsAt } from '../../model/values.js';
import { imageOf } from '../../read/kubectl/image.js';
import type { Declaration, Rollout, SourceDocument } from '../../runbooks/version-declaration.js';
import { namesOf, NO_NODES } from '../../gitops/versions/steps.js';
import { talos } from './platform.js';

/** What `talosctl upgrade-k8s` does. */
export const upgradeKubernetes = (to: string): Rollout => ({ steps: [{ id: 'upgrade-k8s', action: 'upgrade', component: 'cluster', to }] });

/** `talosctl upgrade` for each batch, after any steps of the controller that calls it. */
export function upgradeTalos(nodes: readonly Node[], batch = 1, preparation: readonly Json[] = [], command = 'talosctl upgrade'): Rollout {
  if (nodes.length === 0) return NO_NODES;
  const steps = [...preparation, { id: 'upgrade-talos', action: 'run', command, gate: 'node-ready' }];
  return { steps: [{ id: 'talos', each: { nodes: namesOf(nodes), batch: Math.max(1, Math.floor(batch)) }, steps }] };
}

export const OS_VERSION = { scope: 'os', product: talos.title } as const;

/** A Plan of the system-upgrade-controller that runs talosctl or tnu. */
export function talosPlan({ value }: SourceDocument): Omit<Declaration, 'tool' | 'subject'> | undefined {
  const image = imageOf(textAt(value, 'spec.upgrade.image') ?? '').name;
  const args = image === 'talosctl' ? textsAt(value, 'spec.upgrade.args') : [];
  if (args.includes('upgrade-k8s')) return { scope: 'cluster', field: 'spec.version', rollout: upgradeKubernetes };
  // tnu, the Talos node updater, only upgrades the operating system.
  if (!args.includes('upgrade') && image !== 'tnu') return undefined;
  return {
    ...OS_VERSION,
    field: 'spec.version',
    rollout: (_, { inventory }) =>
      upgradeTalos(selectedNodes(inventory, recordAt(value, 'spec.nodeSelector')), numberAt(value, 'spec.concurrency')),
  };
}
