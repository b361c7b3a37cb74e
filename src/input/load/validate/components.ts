import type { Installation } from '../../../kubernetes/addons/addon.js';
import { balancersUsingService, isBalancer } from '../../../kubernetes/balancers/vendors.js';
import { hasTrait } from '../../../model/actions.js';
import { OCI_RUNTIMES, simulatedComponents, wholeClusterAliases } from '../../../kubernetes/platforms/components.js';
import { operatorsWithApiTables } from '../../../kubernetes/versions/removals.js';
import { versionTablesOf } from '../../../kubernetes/versions/tables.js';
import type { Finding } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { actionsOf, type ActionStep, type Plan } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { didYouMean } from '../../../source/nearest.js';
import { problem, unusedInput } from '../../read/explain/problem.js';
import { installationsOf } from '../../../kubernetes/addons/installations.js';

/**
 * Components whose stop is not simulated, but whose restart a rule checks (`kubelet/cpu-after-containerd`, `node/networkd-flushes-rules`,
 * `service/rules-flushed`, `dns/node-cache-restarted`, `network/proxied-connections-cut`).
 */
const CHECKED_ON_RESTART: readonly string[] = [
  'containerd',
  'systemd',
  'systemd-networkd',
  'firewalld',
  'iptables',
  'nftables',
  'ufw',
  'node-local-dns',
  'cilium',
];

/** Further components whose upgrade a rule checks (`upgrade/runtime-too-old`, `network/plugin-changed-with-stops`). */
const checkedOnUpgrade = lazy((): readonly string[] => [
  ...wholeClusterAliases(),
  'control-plane',
  'docker',
  'cni',
  'calico',
  'calico-node',
  'flannel',
  'antrea',
  'weave',
]);

/** Warns of restarted or upgraded components that are unknown or not in the inventory. They are simulated as if nothing stopped. */
export function componentProblems(plan: Plan, inventory: Inventory): Finding[] {
  const restarted = [...simulatedComponents(), ...CHECKED_ON_RESTART, ...inventory.clients.map(({ name }) => name)];
  return actionsOf(plan.steps).flatMap((step) => {
    const { id, action, component } = step;
    if (!hasTrait(action, 'restartsProcess') || component === undefined) return [];
    const isSimulated = ({ addon, simulatesUpgrade }: Installation) => simulatesUpgrade && addon.toLowerCase() === component;
    if (action === 'upgrade' && installationsOf(inventory).some(isSimulated)) return [];
    const known =
      action === 'restart'
        ? restarted
        : [...restarted, ...checkedOnUpgrade(), ...OCI_RUNTIMES, ...operatorsWithApiTables(versionTablesOf(inventory))];
    const why = known.includes(component) ? unmatchedBalancerReason(step, component, inventory) : 'which is not a known component';
    if (why === undefined) return [];
    const hint = known.includes(component) ? '' : didYouMean(component, known);
    const text = `${id} ${action}s ${component}, ${why}: it is simulated as if nothing stopped${hint}`;
    const message = identified(text, 'unknown-component', id, action, component, why, hint);
    const label = known.includes(component) ? 'not found in the inventory' : 'unknown component';
    return [
      unusedInput('input/plan', placeOf(step, 'component'), message, label, {
        doubt: {},
        remediation: 'correct the name, or describe the component in the inventory',
      }),
    ];
  });
}

/** Why the load balancer service that a step restarts matches no load balancer in the inventory. Undefined if one matches. */
function unmatchedBalancerReason({ nodes }: ActionStep, component: string, { loadBalancers }: Inventory): string | undefined {
  if (!isBalancer(component)) return undefined;
  const matching = balancersUsingService(component, loadBalancers);
  if (nodes === undefined) return matching.length > 0 ? undefined : 'and no balancer in front of the API has that vendor';
  const hosts = loadBalancers.flatMap((balancer) => balancer.hosts ?? []);
  if (nodes.names.length === 0 || nodes.names.some((name) => hosts.includes(name))) return undefined;
  return 'and no balancer lists that machine under hosts';
}
