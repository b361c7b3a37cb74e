import { isControlPlane, type Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { workloadId } from '../../../kubernetes/dependencies/entity.js';
import { relation } from '../relation.js';

const CONTROL_PLANE_LABEL = /^node-role\.kubernetes\.io\/(?:control-?plane|master)$/;

const selectsControlPlane = ({ nodeSelector = {} }: Workload): boolean =>
  Object.keys(nodeSelector).some((label) => CONTROL_PLANE_LABEL.test(label));

const requiresControlPlane = ({ requiredLabels = [], nodeAffinity = [] }: Workload): boolean =>
  requiredLabels.some((label) => CONTROL_PLANE_LABEL.test(label)) ||
  (nodeAffinity.length > 0 &&
    nodeAffinity.every((term) => term.some(({ key, operator }) => CONTROL_PLANE_LABEL.test(key) && ['In', 'Exists'].includes(operator))));

export const manifestDns = relation({
  name: 'manifestDns',
  what: 'A workload that serves cluster DNS once the manifests are applied, or that they delete. Only diff and lint --gitops have rows.',
  example: 'manifestDns.replicas == 1 && !manifestDns.snapshot',
  fields: {
    workload: { type: 'string', what: 'such as Deployment kube-system/coredns' },
    first: { type: 'bool', what: 'whether it is the first row' },
    replicas: { type: 'int', what: '0 if it is deleted, and -1 if the number is not declared' },
    deleted: { type: 'bool', what: 'whether the change deletes it' },
    pinned: { type: 'bool', what: 'whether its selector or affinity requires a control-plane node' },
    others: { type: 'int', what: 'how many other DNS workloads remain' },
    served: { type: 'bool', what: 'whether any DNS workload has replicas' },
    snapshot: { type: 'bool', what: 'whether a snapshot lists the nodes' },
    workers: { type: 'bool', what: 'false if a snapshot lists only control-plane nodes' },
  },
  rows: () => [],
  declaredRows({ inventory: { nodes }, dnsWorkloads, deletedWorkloads }) {
    const remaining = dnsWorkloads.filter((workload) => !deletedWorkloads.includes(workload));
    return dnsWorkloads.map((workload, index) => ({
      values: {
        workload: workloadId({ kind: 'Deployment', ...workload }),
        first: index === 0,
        replicas: workload.replicas ?? -1,
        deleted: !remaining.includes(workload),
        pinned: selectsControlPlane(workload) || requiresControlPlane(workload),
        others: remaining.filter((other) => other !== workload).length,
        served: dnsWorkloads.some(({ replicas }) => replicas !== 0),
        snapshot: nodes.length > 0,
        workers: nodes.length === 0 || !nodes.every(isControlPlane),
      },
      place: placeOf(workload),
      places: {
        replicas: placeOf(workload, 'replicas'),
        pinned: placeOf(workload, selectsControlPlane(workload) ? 'nodeSelector' : 'nodeAffinity'),
      },
    }));
  },
});
