import { type Inventory, type Node, type Pod, findNode, type LoadBalancer } from '../../../model/inventory.js';
import { namesOfPart } from '../../../model/node-set.js';
import { type Located, placeOf } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import { evidence, type Remarks } from '../../../model/remarks.js';

/**
 * Resolves references to a whole node group (`count`). A pod or etcd member is on an unknown node of the group, which is reported.
 */
export function resolveGroupReferences(inventory: Inventory, remarks: Remarks): Inventory {
  const groups = new Map(inventory.nodes.flatMap((node) => ((node.count ?? 1) > 1 ? [[node.name, node] as const] : [])));
  if (groups.size === 0) return inventory;
  const { dns, etcd } = inventory;
  const report = (what: string, { name, count }: Node, object: Located, severity: 'error' | 'warning', instead: string): void => {
    const group = `on ${name}, which is ${count} nodes (${name}-1 to ${name}-${count}): ${instead}`;
    remarks.add({
      rule: 'input/reference',
      severity,
      key: `${severity} on group ${name}`,
      doubt: { nodes: [name], through: 'disruption' },
      remediation: `name one node, as in node: ${name}-1`,
      message: identified(`${what} is ${group}`, 'group-as-node', what, group),
      subject: what,
      many: (_, subjects) => identified(`${subjects} are ${group}`, 'groups-as-nodes', subjects, group),
      evidence: [evidence(placeOf(object, 'node'), 'names a group')],
    });
  };
  const placed = (what: string, pods: Pod[] | undefined): Pod[] | undefined =>
    pods?.map((pod) => {
      const group = groups.get(pod.node ?? '');
      if (!group) return pod;
      report(`${what} ${pod.name}`, group, pod, 'warning', 'specify the node; otherwise it is unknown when the pod is evicted');
      const { node: _, ...rest } = pod;
      return rest;
    });
  const members = etcd?.members?.map((member) => {
    const group = groups.get(member.node ?? '');
    if (!group) return member;
    report(`etcd member ${member.name}`, group, member, 'error', 'list each node that runs a member');
    const { node: _, ...rest } = member;
    return rest;
  });
  return {
    ...inventory,
    ...(etcd && members && { etcd: { ...etcd, members } }),

    ...(dns && { dns: { ...dns, ...(dns.pods && { pods: placed('DNS pod', dns.pods)! }) } }),
    services: inventory.services.map((service) =>
      service.endpoints ? { ...service, endpoints: placed('pod', service.endpoints)! } : service,
    ),
    workloads: inventory.workloads.map((workload) => (workload.pods ? { ...workload, pods: placed('pod', workload.pods)! } : workload)),
  };
}

/** A member that names a group becomes one member for each node, up to a limit. */
export function withGroupMembers(balancer: LoadBalancer, nodes: readonly Node[]): LoadBalancer {
  const members = balancer.members?.flatMap((member) => {
    const group = findNode({ nodes }, member.node ?? '');
    if (group?.count === undefined || group.name !== member.node) return member;
    return namesOfPart({ entry: group.name, first: 1, last: group.count }).map((node) => ({ ...member, node }));
  });
  return members ? { ...balancer, members } : balancer;
}
