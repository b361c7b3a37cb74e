/** Cilium in place of kube-proxy and of a load balancer. */
import type { AddressLease } from '../model/cluster-object.js';
import type { Inventory, Workload } from '../model/inventory.js';
import { type ResourceRequest, resourcesOf } from '../model/resource.js';
import { scalarAt } from '../model/values.js';
import { imageTag, versionOfTag } from './image-tags.js';
import { isSince, parseVersion, reachesVersion } from './versions.js';

const AGENT_IMAGE = /(?:^|[/-])cilium$/;

/** The keys of its ConfigMap that are read here (cilium `pkg/option/config.go`). */
export const CILIUM_KEYS = { terminating: 'enable-k8s-terminating-endpoint', announces: 'enable-l2-announcements' } as const;

export const CILIUM_CONFIG: ResourceRequest = {
  group: '',
  kind: 'ConfigMap',
  paths: [],
  when: (content) => scalarAt(content, 'metadata.name') === 'cilium-config',
};

const settingOf = (inventory: Inventory, key: string): string | undefined =>
  scalarAt(resourcesOf(inventory, CILIUM_CONFIG).find(({ content }) => CILIUM_CONFIG.when!(content))?.content, `data[${key}]`);

const agentsOf = ({ workloads }: Inventory): Workload[] =>
  workloads.filter((workload) => workload.kind === 'DaemonSet' && imageTag(workload, AGENT_IMAGE) !== undefined);

/** The first minor version after cilium/cilium#24174. Its backports are not relied on. */
const FALLS_BACK_SINCE = parseVersion('1.14')!;

/**
 * Whether Cilium sends requests to terminating pods if a Service has no others (`segregateBackends` in cilium `pkg/service/service.go`, and
 * cilium/cilium#39743 for 1.18). It needs the conditions of EndpointSlices that are stable from Kubernetes 1.26.
 */
export function ciliumFallsBack(inventory: Inventory): boolean {
  const versions = agentsOf(inventory).map((agent) => versionOfTag(imageTag(agent, AGENT_IMAGE)));
  return (
    versions.length > 0 &&
    versions.every((version) => version && reachesVersion(version, FALLS_BACK_SINCE)) &&
    (settingOf(inventory, CILIUM_KEYS.terminating) ?? 'true') === 'true' &&
    (isSince(inventory.kubernetesVersion, '1.26') || inventory.nodes.some(({ kubeletVersion }) => isSince(kubeletVersion, '1.26')))
  );
}

/** Traffic stopped one to ten minutes after the API did (cilium/cilium#40735). The policies that select the Services are not read. */
export const L2_LEASE: AddressLease = {
  program: 'Cilium',
  renewDeadline: 60_000,
  classes: ['', 'io.cilium/l2-announcer'],
  isUncertain: true,
  pointer: '',
};

/** The agents that announce addresses with ARP. */
export const l2AnnouncersOf = (inventory: Inventory): Workload[] =>
  settingOf(inventory, CILIUM_KEYS.announces) === 'true' ? agentsOf(inventory) : [];
