/** Version checks for bumps that are not simulated (https://kubernetes.io/releases/version-skew-policy/). */
import { platformNamed } from '../../kubernetes/platforms/detect.js';
import { rollbackCondition } from '../../kubernetes/platforms/rollbacks.js';
import { parseVersion, supportedKubeletSkew } from '../../kubernetes/versions.js';
import type { Evidence, Finding, Severity } from '../../model/finding.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../input/read/explain/problem.js';
import type { DeclaredSides } from './declared.js';
import { type Bump, coversControlPlane, isSameCluster, minorsBetween, productOf } from './find.js';
import { BUMP_LABEL } from './plan.js';

export const checkVersions = (bump: Bump, sides: DeclaredSides): Finding[] =>
  bump.scope === 'nodes' ? checkSkew(bump, sides) : [...checkDistance(bump, sides), ...checkLaggingNodes(bump, sides)];

/** A finding at the edited version. `affected` tells apart several findings of one rule and bump. */
export function bumpFinding(
  { place, subject, version, clusterName }: Bump,
  rule: string,
  message: string,
  severity: Severity,
  affected?: { readonly key: string; readonly evidence: Evidence },
): Finding {
  const identity = affected
    ? identified(message, 'bump-affects-object', subject, version, affected.key)
    : identified(message, 'version-bump', subject, version);
  return { ...problem(rule, place, identity, BUMP_LABEL, severity, affected ? [affected.evidence] : []), cluster: clusterName };
}

function checkDistance(bump: Bump, { base }: DeclaredSides): Finding[] {
  const { subject, previous, version, scope } = bump;
  const minors = minorsBetween(previous, version) ?? 0;
  const range = `from ${previous} to ${version}`;
  // If two tools declare the version of one cluster, one of them may only be catching up.
  const isAlreadyThere = ({ tool, cluster, version: other }: DeclaredSides['base'][number]): boolean =>
    tool !== bump.tool && (!cluster || !bump.cluster || cluster === bump.cluster) && other === version;
  const ahead = base.filter(coversControlPlane).find(isAlreadyThere);
  const unless = bump.isInferred
    ? 'the chart uses that value for something else'
    : ahead && `the cluster already runs the version in ${ahead.place.file}`;
  const doubt = unless ? `, unless ${unless}` : '';
  const severity = unless || scope === 'os' ? 'warning' : 'error';
  if (minors > 1 && !bump.chained) {
    const message = `${subject} upgrades ${productOf(bump)} by ${minors} minor versions at once, ${range}${doubt}`;
    return [bumpFinding(bump, 'manifest/skipped-minor', message, severity)];
  }
  const provider = platformNamed(bump.provider ?? '');
  if (minors === -1 && provider.rollbackDays !== undefined) {
    const message = `${subject} rolls the control plane back ${range}, which is accepted only if ${rollbackCondition(provider, version)}`;
    return [bumpFinding(bump, 'manifest/minor-downgrade', message, 'warning')];
  }
  if (minors < 0 && scope !== 'os')
    return [bumpFinding(bump, 'manifest/minor-downgrade', `${subject} downgrades the control plane ${range}${doubt}`, severity)];
  return [];
}

function checkLaggingNodes(bump: Bump, { head }: DeclaredSides): Finding[] {
  if (bump.scope !== 'control-plane') return [];
  return head.flatMap((pool) => {
    const behind = minorsBetween(pool.version, bump.version) ?? 0;
    const kubelet = parseVersion(pool.version);
    if (pool.scope !== 'nodes' || !isSameCluster(pool, bump) || !kubelet || behind <= supportedKubeletSkew(kubelet)) return [];
    const message = `${bump.subject} upgrades the control plane to ${bump.version}, but ${pool.subject} keeps nodes ${behind} minor versions behind, at ${pool.version}`;
    const evidence = { place: pool.place, label: 'not upgraded' };
    return [bumpFinding(bump, 'manifest/nodes-too-old', message, 'warning', { key: pool.subject, evidence })];
  });
}

function checkSkew(bump: Bump, { head }: DeclaredSides): Finding[] {
  const controlPlanes = head.filter((other) => coversControlPlane(other) && isSameCluster(other, bump));
  const [first] = controlPlanes;
  if (!first || !controlPlanes.every(({ version }) => (minorsBetween(version, bump.version) ?? 0) > 0)) return [];
  const message = `${bump.subject} upgrades nodes to ${bump.version}, but ${first.subject} keeps the control plane at ${first.version}`;
  return [bumpFinding(bump, 'manifest/nodes-newer', message, 'error')];
}
