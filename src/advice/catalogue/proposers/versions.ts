import type { Node } from '../../../model/inventory.js';
import { defectStatus } from '../../../kubernetes/versions.js';
import { FIXES } from '../../../kubernetes/versions/defects.js';
import { stepsCausingStaleWatches, type Proposer, type MitigationCandidate } from '../mitigation.js';

/**
 * The last patch of 1.20, the first minor in which all releases have the health check, with 1.20.7's newer Go (kubernetes#95981, #101192).
 */
const FIXED = 'v1.20.15';

/** kube-proxy and kubelet with the HTTP/2 health check. */
export const fixedVersions: Proposer = (situation) => {
  const { inventory, plan } = situation;
  if (stepsCausingStaleWatches(situation).length === 0) return [];
  const old = (version: string | undefined): boolean => defectStatus(FIXES.http2HealthCheck, version) === 'affected';
  const upgrade = (name: string, field: 'kubeProxyVersion' | 'kubeletVersion', isOld: (node: Node) => boolean): MitigationCandidate[] => {
    if (!inventory.nodes.some(isOld)) return [];
    const nodes = inventory.nodes.map((node) => (isOld(node) ? { ...node, [field]: FIXED } : node));
    const change = `first upgrade ${name} to ${FIXED} or later on all nodes`;
    const cost = 'a separate upgrade; the API server must be at least that version';
    return [{ change, kind: 'version', who: 'platform', inventory: { ...inventory, nodes }, plan, isSeparateChange: true, cost }];
  };
  return [
    ...upgrade('kube-proxy', 'kubeProxyVersion', (node) => node.kubeProxyMode !== 'none' && old(node.kubeProxyVersion)),
    ...upgrade('kubelet', 'kubeletVersion', (node) => old(node.kubeletVersion)),
  ];
};
