/**
 * The target groups of the AWS Load Balancer Controller, and of its copy in EKS Auto Mode. The controller deregisters a terminating pod
 * (kubernetes-sigs/aws-load-balancer-controller `pkg/backend/endpoint_resolver.go`). A new pod waits for its target only if it has a
 * readiness gate (`docs/deploy/pod_readiness_gate.md`).
 */
import type { Addon, MissingGate } from '../../../kubernetes/addons/addon.js';
import { workloadId } from '../../../kubernetes/dependencies/entity.js';
import { servicesById } from '../../../kubernetes/dependencies/objects.js';
import { backendsOf } from '../../../kubernetes/dependencies/selected-pods.js';
import { maySelectNamespace, selectsObject } from '../../../kubernetes/webhooks.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import { qualifiedName } from '../../../model/resource.js';
import { BINDINGS, GROUPS, podTargetsOf } from './pod-targets.js';
import { targetGroups } from './target-groups.js';

/** A new target of an NLB took about two minutes (awsdocs/elb-network-load-balancers-user-guide#11). AWS states no limit. */
const REGISTRATION_TIME = 120_000;

const injectionLabel = (group: string): string => `${group}/pod-readiness-gate-inject`;
const isTargetGate = (condition: string): boolean => condition.startsWith('target-health.');

/** Whether the next pod of a workload gets a gate. The gate of a running pod does not count if its namespace is no longer selected. */
function getsGate(inventory: Inventory, workload: Workload, group: string): boolean {
  const { namespace = 'default', labels = {} } = workload;
  const object = inventory.objects?.get(workloadId(workload));
  if (!object?.fromPod && object?.readinessGates?.some(isTargetGate)) return true;
  const namespaceLabels = inventory.objects?.get(`Namespace ${namespace}`)?.labels;
  const webhook = inventory.webhooks.find(({ name }) => name === `mpod.${group}`);
  if (webhook && !(maySelectNamespace(inventory, webhook, namespace) && selectsObject(webhook, labels))) return false;
  if (namespaceLabels?.[injectionLabel(group)] === 'enabled') return true;
  if (namespaceLabels && !webhook) return false;
  return (object?.admittedGates ?? object?.readinessGates ?? []).some(isTargetGate);
}

const missingGates = (inventory: Inventory): MissingGate[] =>
  [...podTargetsOf(inventory)].flatMap(([id, { group, place }]) => {
    const service = servicesById(inventory).get(id);
    if (!service) return [];
    const groups = group === undefined ? GROUPS : [group];
    const namespaceLabel = `${injectionLabel(groups[0]!)}=enabled`;
    return backendsOf(inventory, service)
      .filter(({ workload }) => !groups.some((one) => getsGate(inventory, workload, one)))
      .map(({ workload }) => ({ workload, service: qualifiedName(service), delay: REGISTRATION_TIME, namespaceLabel, place }));
  });

export const awsTargetGroups: Addon = {
  name: 'AWS Load Balancer Controller',
  requests: BINDINGS,
  routes: BINDINGS.map(({ group, kind, plural }) => ({ group, kind, plural, backends: ['spec.serviceRef'] })),
  missingGates,
  targetGroups,
  detect: () => [],
};
