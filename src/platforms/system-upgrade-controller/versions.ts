/** Plans of the system-upgrade-controller. Those for k3s and RKE2 are simulated like a step that applies them. */
import { factsOf } from '../../gitops/desired/apply.js';
import { isKind, nameOf } from '../../gitops/desired/object.js';
import { mergeValues } from '../../gitops/desired/values.js';
import { numberAt, recordAt, textAt, textsAt, valueAt } from '../../model/values.js';
import { imageOf } from '../../read/kubectl/image.js';
import type { Declaration, SourceDocument, VersionSource } from '../../gitops/versions/declaration.js';
import { hasNodeOfSelectedRole, mayTargetControlPlane, selectedNodes } from '../../gitops/versions/node-selector.js';
import { NO_NODES } from '../../gitops/versions/steps.js';
import { upgradeKubernetes, upgradeTalos } from '../talos/upgrades.js';

export const systemUpgrade: VersionSource = (document) => {
  if (!isKind(document, 'upgrade.cattle.io', 'Plan')) return [];
  const details = distributionPlan(document) ?? talosPlan(document);
  return details ? [{ tool: 'system-upgrade-controller', subject: `Plan ${nameOf(document)}`, startsWhenAdded: true, ...details }] : [];
};

type Details = Omit<Declaration, 'tool' | 'subject'>;

function distributionPlan({ value, file }: SourceDocument): Details | undefined {
  const plan = factsOf({ value, place: { file, pointer: '' }, inputs: [], owners: [] })[0]?.upgradePlans?.[0];
  if (!plan) return undefined;
  const isPinnedByImage = imageOf(textAt(value, 'spec.upgrade.image') ?? '').version !== undefined;
  const selector = recordAt(value, 'spec.nodeSelector');
  const versionField = isPinnedByImage ? 'spec.upgrade.image' : 'spec.version';
  const scope = plan.after === undefined && mayTargetControlPlane(selector) ? 'control-plane' : 'nodes';
  return {
    scope,
    field: plan.version === undefined ? 'spec.channel' : versionField,
    version: plan.version ?? textAt(value, 'spec.channel')?.split('/').at(-1),
    drainsWorkers: scope === 'nodes' && valueAt(value, 'spec.drain') !== undefined && valueAt(value, 'spec.drain.disableEviction') !== true,
    concurrent: plan.after === undefined,
    rollout: (version, { inventory }) =>
      hasNodeOfSelectedRole(inventory, selector) ? { manifest: mergeValues(value, { spec: { version } }) } : NO_NODES,
  };
}

function talosPlan({ value }: SourceDocument): Details | undefined {
  const image = imageOf(textAt(value, 'spec.upgrade.image') ?? '').name;
  const args = image === 'talosctl' ? textsAt(value, 'spec.upgrade.args') : [];
  if (args.includes('upgrade-k8s')) return { scope: 'cluster', field: 'spec.version', rollout: upgradeKubernetes };
  // tnu, the Talos node updater, only upgrades the operating system.
  if (!args.includes('upgrade') && image !== 'tnu') return undefined;
  return {
    scope: 'talos',
    field: 'spec.version',
    rollout: (_, { inventory }) =>
      upgradeTalos(selectedNodes(inventory, recordAt(value, 'spec.nodeSelector')), numberAt(value, 'spec.concurrency')),
  };
}
