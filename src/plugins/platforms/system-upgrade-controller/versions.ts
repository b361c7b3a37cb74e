/** Plans of the system-upgrade-controller. Those for k3s and RKE2 are simulated like a step that applies them. */
import { factsOf } from '../../../gitops/desired/apply.js';
import { isKind, nameOf } from '../../../input/read/desired-object.js';
import { mergeValues } from '../../../gitops/desired/values.js';
import { numberAt, recordAt, textAt, valueAt } from '../../../model/values.js';
import { imageOf } from '../../../input/read/kubectl/image.js';
import type { VersionDeclaration, SourceDocument, VersionSource, VersionSources } from '../../../input/runbooks/version-declaration.js';
import { hasNodeOfSelectedRole, mayTargetControlPlane, restartOfNodes } from '../../../gitops/versions/node-selector.js';
import { NO_NODES } from '../../../gitops/versions/steps.js';
import { PLAN_GROUP } from './platform.js';

const isUpgradePlan = (document: Pick<SourceDocument, 'value'>): boolean => isKind(document, PLAN_GROUP, 'Plan');

/** The source for the Plans whose job `detailsOf` understands. */
export const planSource =
  (detailsOf: (plan: SourceDocument) => Omit<VersionDeclaration, 'tool' | 'subject'> | undefined): VersionSource =>
  (document) => {
    const details = isUpgradePlan(document) && detailsOf(document);
    return details ? [{ tool: 'system-upgrade-controller', subject: `Plan ${nameOf(document)}`, startsWhenAdded: true, ...details }] : [];
  };

function distributionPlan({ value, file }: SourceDocument): Omit<VersionDeclaration, 'tool' | 'subject'> | undefined {
  const plan = factsOf({ value, place: { file, pointer: '' }, inputs: [], owners: [] })[0]?.upgradePlans?.[0];
  if (!plan) return undefined;
  const image = imageOf(textAt(value, 'spec.upgrade.image') ?? '');
  const isPinnedByImage = image.version !== undefined;
  const selector = recordAt(value, 'spec.nodeSelector');
  const versionField = isPinnedByImage ? 'spec.upgrade.image' : 'spec.version';
  const scope = plan.after === undefined && mayTargetControlPlane(selector) ? 'control-plane' : 'nodes';
  const predicate =
    valueAt(value, 'spec.drain') === undefined ? 'restarts Kubernetes without a drain' : 'is drained and restarts Kubernetes';
  return {
    scope,
    distribution: image.name.replace(/-upgrade$/, ''),
    onNodes: restartOfNodes(selector, predicate, numberAt(value, 'spec.concurrency')),
    field: plan.version === undefined ? 'spec.channel' : versionField,
    version: plan.version ?? textAt(value, 'spec.channel')?.split('/').at(-1),
    drainsWorkers: scope === 'nodes' && valueAt(value, 'spec.drain') !== undefined && valueAt(value, 'spec.drain.disableEviction') !== true,
    concurrent: plan.after === undefined,
    rollout: (version, { inventory }) =>
      hasNodeOfSelectedRole(inventory, selector) ? { manifest: mergeValues(value, { spec: { version } }) } : NO_NODES,
  };
}

export const versions: VersionSources = { objects: [planSource(distributionPlan)] };
