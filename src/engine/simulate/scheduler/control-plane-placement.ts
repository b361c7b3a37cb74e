import { toleratesControlPlane } from '../../../kubernetes/scheduler/filters/taint-toleration.js';
import { memoize } from '../../../model/memoize.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import type { ScenarioChoices, Uncertainty } from '../engine/choices.js';
import type { Population } from '../nodes/population.js';
import type { WorkloadFacts } from '../workload/facts.js';
import { eligibleGroupNodes } from './group-nodes.js';
import { disruptedControlPlane } from './host-order.js';
import { staticFilter } from './static-filters.js';

/**
 * One control-plane host for each unlisted pod that runs there in this scenario. It is only explored if the plan disrupts such a host,
 * and workers could run the pods too.
 */
export function assumedControlPlaneHosts(population: Population, choices: ScenarioChoices, facts: WorkloadFacts): readonly string[] {
  const scenario = scenarios(population)(facts);
  return scenario && choices.pick(scenario.uncertainty) === 1 ? scenario.hosts : [];
}

const scenarios = memoize((population: Population) => memoize((facts: WorkloadFacts) => scenarioOf(population, facts)));

/**
 * DNS pods start while the first control-plane host is the only node, and can all stay there (kubernetes/kubeadm#1931). Other pods only
 * run on an untainted control plane, and are spread over all nodes.
 */
function scenarioOf(population: Population, facts: WorkloadFacts): { uncertainty: Uncertainty; hosts: readonly string[] } | undefined {
  const { dns, pods, place, spreading } = facts;
  const defaults = platformOf(population.inventory)?.dns;
  // CoreDNS usually tolerates the taint (kubernetes `cmd/kubeadm/app/phases/addons/dns/manifests.go`, k3s `manifests/coredns.yaml`).
  const passes = staticFilter(facts, dns && (facts.tolerations?.some(toleratesControlPlane) ?? !defaults?.avoidsControlPlane));
  const servers = disruptedControlPlane(population).filter((host) => passes(population.hosts.get(host)!.node));
  const [first] = servers;
  if (first === undefined) return undefined;
  const hosts = [...population.hosts.values()].filter(({ appliance, node }) => !appliance && staticFilter(facts, dns)(node));
  const groupNodes = [...eligibleGroupNodes(population, facts).values()].reduce((sum, count) => sum + count, 0);
  if (groupNodes === 0 && hosts.every(({ controlPlane }) => controlPlane)) return undefined;
  const nodes = hosts.length + groupNodes;
  const perNode = Math.ceil(pods.length / nodes);
  const colocated = dns && spreading !== 'required' && !(spreading === undefined && defaults?.requiresAntiAffinity);
  const subject = dns ? 'DNS pods' : 'pods';
  const likely = !dns && pods.length * servers.length * 2 >= nodes ? 1 : 0;
  return {
    uncertainty: {
      // Workloads with the same likely option share an uncertainty.
      key: `${subject} on the control plane, ${likely}`,
      kind: 'fact',
      options: ['on other nodes', colocated ? `on ${first}` : 'some on the control plane'],
      likely,
      what: `whether unlisted ${subject} run on the control plane`,
      clauses: [
        `no unlisted ${subject} run on the control plane`,
        colocated ? `the unlisted ${subject} run on ${first}` : `some unlisted ${subject} run on the control plane`,
      ],
      place,
      collect: dns ? 'kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide' : 'kubectl get pods -A -o wide',
    },
    hosts: colocated ? pods.map(() => first) : servers.flatMap((host) => Array<string>(perNode).fill(host)).slice(0, pods.length),
  };
}
