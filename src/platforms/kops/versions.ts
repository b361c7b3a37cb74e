/**
 * One instance group at a time, starting with the control plane, which cannot surge (kubernetes/kops `docs/operations/rolling-update.md`).
 */
import { groupBy } from '../../model/group-by.js';
import { isControlPlane, labelOf, type Node } from '../../model/inventory.js';
import { isKind, nameOf } from '../../gitops/desired/object.js';
import type { Declaration, SourceDocument, VersionSource, VersionSources } from '../../gitops/versions/declaration.js';
import { amountAt, controlPlaneOf, rolloutOf, upgradePool, workersOf } from '../../gitops/versions/steps.js';
import { type Json, recordAt } from '../../model/values.js';

const GROUP = 'kops.k8s.io';

const kops: VersionSource = (document) => {
  if (!isKind(document, GROUP, 'Cluster')) return [];
  const rollout: Declaration['rollout'] = (to, { inventory }) => {
    const groups = groupBy([...controlPlaneOf(inventory), ...workersOf(inventory)], instanceGroupOf);
    return rolloutOf([...groups].flatMap(([name, nodes]) => upgradeGroup(document, name, nodes, to)));
  };
  const cluster = nameOf(document);
  const fits: Declaration['fits'] = ({ inventory }) => inventory.controlPlane?.managed !== true;
  return [
    {
      tool: 'kops',
      subject: `Cluster ${cluster}`,
      scope: 'cluster',
      field: 'spec.kubernetesVersion',
      cluster,
      drainsWorkers: true,
      fits,
      rollout,
    },
  ];
};

const instanceGroupOf = (node: Node): string =>
  labelOf(node, `${GROUP}/instancegroup`) ?? (isControlPlane(node) ? 'control-plane' : 'nodes');

function upgradeGroup(cluster: SourceDocument, name: string, nodes: readonly Node[], to: string): Json[] {
  const isOfCluster = ({ value }: SourceDocument): boolean => recordAt(value, 'metadata.labels')[`${GROUP}/cluster`] === nameOf(cluster);
  const group = cluster.others().find((other) => isKind(other, GROUP, 'InstanceGroup') && nameOf(other) === name && isOfCluster(other));
  const strategy = { ...recordAt(cluster.value, 'spec.rollingUpdate'), ...recordAt(group?.value, 'spec.rollingUpdate') };
  if (strategy.drainAndTerminate === false) return [];
  const maxSurge = nodes.some(isControlPlane) ? 0 : amountAt(strategy, 'maxSurge');
  return upgradePool(name, nodes, to, { platform: 'kops', maxSurge, maxUnavailable: amountAt(strategy, 'maxUnavailable') });
}

export const versions: VersionSources = { files: [kops], fileGroup: GROUP };
