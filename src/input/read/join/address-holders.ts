/** Doubts about which host answers at an address. */
import { apiBalancer, type Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { evidence, type Remarks } from '../../../model/remarks.js';
import { identified } from '../../../model/wording.js';
import { exposuresOf, isBalancerAddress } from '../../../kubernetes/exposed-addresses.js';
import { nodeAt, splitEndpoint } from '../../../kubernetes/dependencies/address-index.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';

/** Reports each external IP whose holder is unknown. Kubernetes does not move such an address, so it may be bound to any one node. */
export function reportUnheldAddresses(inventory: Inventory, remarks: Remarks): void {
  const nodes = inventory.nodes.map(({ name }) => name);
  if (nodes.length === 0) return;
  for (const { target, addresses } of exposuresOf(inventory))
    for (const { label, holders, place } of addresses) {
      if (holders.length > 0 || isBalancerAddress(inventory, label)) continue;
      const text = `no known host holds ${label}, an external IP of ${target}: the plan's effect on requests from outside is unknown`;
      const message = identified(text, 'addresses/unknown-holder', label);
      const address = JSON.stringify(label);
      remarks.add({
        rule: 'input/reference',
        severity: 'warning',
        key: `holder of ${label}`,
        doubt: { nodes, through: 'stop' },
        message,
        many: () => message,
        evidence: [evidence(place, 'not the address of a node')],
        remediation: `name its hosts in a ClusterInventory: loadBalancers: [{ name: ${address}, address: ${address}, fronts: ${JSON.stringify(target)}, hosts: [HOST] }]`,
      });
    }
}

/** Reports an API endpoint that is the own address of a node, although the nodes are simulated as clients of a load balancer. */
export function reportBypassedBalancer(inventory: Inventory, remarks: Remarks): void {
  const { controlPlane, apiClients = [] } = inventory;
  const balancer = apiBalancer(inventory);
  if (!balancer || controlPlane?.endpoint === undefined || platformOf(inventory)?.balancesOnEachNode) return;
  // The endpoints of these clients are simulated.
  if (apiClients.some(({ name }) => name === 'kubelet' || name === 'kube-proxy' || name === 'kubectl')) return;
  const { host } = splitEndpoint(controlPlane.endpoint);
  const node = nodeAt(inventory, host);
  if (node === undefined || host === balancer.address || balancer.hosts?.includes(node)) return;
  const text = `the API endpoint ${host} leads to the node ${node}, but the nodes are simulated as clients of load balancer ${balancer.name}`;
  remarks.add({
    rule: 'input/contradiction',
    severity: 'warning',
    key: 'bypassed balancer',
    doubt: { nodes: [node], through: 'stop' },
    message: identified(text, 'addresses/bypassed-balancer', host),
    evidence: [evidence(placeOf(controlPlane, 'endpoint'), `the address of ${node}`)],
    remediation: "state the server of the kubelets' kubeconfig in a ClusterInventory: apiClients: [{ name: kubelet, endpoint: SERVER }]",
  });
}
