/** Checks a bump that is not simulated against the cluster's manifests. */
import type { Rule } from '../../engine/judge/rule/rule.js';
import { removedApis } from '../../kubernetes/versions/removals.js';
import { BUILT_IN_TABLES } from '../../kubernetes/versions/tables.js';
import type { Finding } from '../../model/finding.js';
import { placeOf } from '../../model/place.js';
import { applyManifests, factsOf } from '../desired/apply.js';
import type { ClusterChange } from '../clusters.js';
import { manifestHazards } from '../merge/hazards.js';
import { manifestsOf } from '../merge/sides.js';
import { bumpFinding } from './checks.js';
import type { DeclaredSides } from './declared.js';
import { type Bump, coversControlPlane, isSameCluster, minorsBetween } from './find.js';

/** Manifests whose API version is served before the bump and not after it. */
export function apisRemovedByBump(bump: Bump, cluster: ClusterChange): Finding[] {
  if (!coversControlPlane(bump)) return [];
  const uses = [...cluster.head.values()].flatMap(factsOf).flatMap(({ apiUses = [] }) => apiUses);
  return uses.flatMap((use) => {
    const removal = use.how === 'manifest' && removedApis(BUILT_IN_TABLES).find(({ name }) => name === use.api);
    if (!removal || (minorsBetween(bump.previous, removal.in) ?? 0) <= 0 || (minorsBetween(removal.in, bump.version) ?? -1) < 0) return [];
    const message = `Kubernetes ${bump.version} no longer serves ${use.api.slice(0, use.api.lastIndexOf('/'))}, which ${use.object} uses`;
    const subject = { key: use.object, evidence: { place: placeOf(use), label: `removed in ${removal.in}` } };
    return [{ ...bumpFinding(bump, 'manifest/api-removed', message, 'error', subject), references: [removal.source] }];
  });
}

/** Budgets that allow no eviction, if the rollout drains workers. */
export function budgetsBlockingBump(bump: Bump, cluster: ClusterChange, { head }: DeclaredSides, rules: readonly Rule[]): Finding[] {
  if (!bump.drainsWorkers) return [];
  const pools = head.filter((other) => other.scope === 'nodes' && isSameCluster(other, bump));
  const drainsAll = bump.scope === 'cluster' || pools.every(({ version }) => version === bump.version);
  const budgets = manifestHazards(applyManifests([], manifestsOf(cluster, 'head', undefined)), undefined, rules).filter(
    ({ rule, severity }) => rule === 'manifest/budget-blocks-eviction' && severity === 'error',
  );
  return budgets.map(({ message, evidence: [evidence] }) =>
    bumpFinding(bump, 'manifest/upgrade-blocked', `${bump.subject} drains nodes, but ${message}`, drainsAll ? 'error' : 'warning', {
      key: message,
      evidence,
    }),
  );
}
