/** Scheduling on nodes that do not exist yet. What their template does not say is assumed to suit a pod. */
import type { Workload } from '../model/inventory.js';
import { lazyRegex } from '../model/regex.js';
import type { NodeTemplate } from '../model/rollout.js';
import { fromPlatforms } from './platforms/names.js';
import { untoleratedTaint } from './scheduler/filters/taint-toleration.js';
import { HOSTNAME } from './scheduler/topology.js';
import { labelValue, matchesExtendedRequirement } from './selector.js';
import { type Requirement } from '../model/cluster-object.js';

type Constraints = { readonly [Key in 'nodeSelector' | 'nodeAffinity' | 'tolerations']: Workload[Key] };

/** Labels that the kubelet, a cloud provider or a node agent sets. */
export const managedLabelPattern = lazyRegex`(?:^|\.)(?:kubernetes\.io|k8s\.io|${() => fromPlatforms(({ labelDomains }) => labelDomains)}|k8s\.aws|(?:amazonaws|aws|google|azure|nvidia)\.com)/`;
const ZONE_LABEL = /[./]zone$/;

function satisfies({ labels, hasOtherLabels, zones }: NodeTemplate, requirement: Requirement): boolean {
  const { key } = requirement;
  if (key === HOSTNAME || key === 'metadata.name') return requirement.operator !== 'In';
  if (zones && ZONE_LABEL.test(key)) return zones.some((zone) => matchesExtendedRequirement(zone, requirement));
  const value = labelValue(labels, key);
  if (value === undefined && (hasOtherLabels || managedLabelPattern().test(key))) return true;
  return matchesExtendedRequirement(value, requirement);
}

/** Whether a pod's node selector, required node affinity and tolerations allow it on such a node. */
export function fitsTemplate(template: NodeTemplate, { nodeSelector = {}, nodeAffinity, tolerations }: Constraints): boolean {
  const node = { name: '', at: { file: '', pointer: '' }, taints: [...template.taints] };
  return (
    Object.entries(nodeSelector).every(([key, value]) => satisfies(template, { key, operator: 'In', values: [value] })) &&
    (nodeAffinity?.some((term) => term.every((requirement) => satisfies(template, requirement))) ?? true) &&
    !untoleratedTaint(node, { ...(tolerations && { tolerations }) }, false)
  );
}
