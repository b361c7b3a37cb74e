import { hasTrait } from '../../../model/actions.js';
import type { Inventory, Node } from '../../../model/inventory.js';
import { deletesOf, isReadOnly, declaresStop } from '../../../model/effects.js';
import { type ActionStep, actionsOf, type Plan } from '../../../model/plan.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { Assumption } from '../../../model/timeline.js';
import { oldestBySkew } from '../../../kubernetes/skew-policy.js';
import { dataDate, isBeyondTables, newestMinor, type Program } from '../../../kubernetes/versions/releases.js';
import { BUILT_IN_TABLES } from '../../../kubernetes/versions/tables.js';
import { oldestEquivalentKubelet } from '../connections/clients/kubelet.js';
import { healthCheckOf } from '../connections/clients/traits.js';
import { kubernetesVersionOf } from '../connections/clients/watcher.js';
import type { Population } from '../nodes/population.js';
import type { Exploration } from '../explore/explore.js';
import { isSimulatedGate } from '../../../kubernetes/addons/recovery.js';
import { describeOption } from '../engine/choices.js';

/** Versions newer than the built-in version tables are simulated as the newest known one. */
function beyondTables({ nodes, etcd }: Inventory): Assumption[] {
  const found: Assumption[] = [];
  const seen = new Set<string>();
  const check = (program: Program, name: string, version: string | undefined, place: () => Place) => {
    if (version === undefined || seen.has(`${name} ${version}`)) return;
    seen.add(`${name} ${version}`);
    if (!isBeyondTables(BUILT_IN_TABLES, program, version)) return;
    found.push({
      fact: `what ${name} ${version} does differently`,
      assumed: `nothing: it is simulated as ${newestMinor(BUILT_IN_TABLES, program)}`,
      why: `it is newer than the version data of ${dataDate(BUILT_IN_TABLES, program)}`,
      place: place(),
      explored: false,
    });
  };
  for (const node of nodes) {
    check('kubernetes', 'the kubelet', node.kubeletVersion, () => placeOf(node, 'kubeletVersion'));
    check('kubernetes', 'kube-proxy', node.kubeProxyVersion, () => placeOf(node, 'kubeProxyVersion'));
  }
  if (etcd) check('etcd', 'etcd', etcd.version, () => placeOf(etcd, 'version'));
  return found;
}

/** Unknown kubelet and kube-proxy versions are bounded by the version skew policy, if all allowed ones detect a dead connection. */
function bySkewPolicy(inventory: Inventory, plan: Plan): Assumption[] {
  const oldest = oldestBySkew(inventory);
  if (!oldest || !actionsOf(plan.steps).some((step) => hasTrait(step.action, 'stopsHost'))) return [];
  const without = (is: (node: Node) => boolean, holds: boolean) => (holds ? inventory.nodes.find(is) : undefined);
  const kubelet = without(({ kubeletVersion }) => kubeletVersion === undefined, oldestEquivalentKubelet(inventory) !== undefined);
  const kubeProxy = without(
    ({ kubeProxyMode, kubeProxyVersion }) => kubeProxyMode !== 'none' && kubeProxyVersion === undefined,
    healthCheckOf(undefined, undefined, oldest.onNodes).healthCheck !== undefined,
  );
  const node = kubelet ?? kubeProxy;
  if (!node) return [];
  return [
    {
      fact: kubelet && kubeProxy ? 'the versions of kubelet and kube-proxy' : kubelet ? "kubelet's version" : "kube-proxy's version",
      isNoun: true,
      assumed: `${oldest.onNodes} or newer, by the version skew policy`,
      why: oldest.because,
      place: placeOf(node),
      explored: false,
    },
  ];
}

/** The part of a command's effect that is simulated. */
const besides = (step: ActionStep): string =>
  deletesOf(step).affected ? ' besides deleting pods' : declaresStop(step) ? ' besides stopping the affected workloads' : '';

/** Everything that the simulation assumed or could not know. */
export function collectAssumptions(
  inventory: Inventory,
  plan: Plan,
  { workloads }: Population,
  { uncertainties, runs }: Exploration,
): Assumption[] {
  const facts = [...uncertainties.values()].flatMap((uncertainty): Assumption[] =>
    uncertainty.kind === 'fact'
      ? [
          {
            fact: uncertainty.what,
            isNoun: describeOption(uncertainty, uncertainty.likely) === undefined,
            assumed: uncertainty.options[uncertainty.likely]!,
            why: 'not specified; the other values were also simulated, within the stated scope',
            place: uncertainty.place,
            explored: true,
          },
        ]
      : [],
  );
  const opaque = actionsOf(plan.steps).flatMap((step): Assumption[] => {
    const isOpaque = step.action === 'run' && !isReadOnly(step);
    return isOpaque || step.gates.some((gate) => !isSimulatedGate(inventory, gate))
      ? [
          {
            fact: isOpaque ? `what ${step.command ?? step.id} does${besides(step)}` : `the result of the gate of ${step.id}`,
            isNoun: !isOpaque,
            assumed: isOpaque ? 'no simulated effect' : 'it passes immediately',
            why: 'the command is not simulated',
            place: placeOf(step, isOpaque ? 'command' : 'gate'),
            explored: false,
          },
        ]
      : [];
  });
  const withoutDuration = actionsOf(plan.steps).filter((step) => step.duration === undefined && !hasTrait(step.action, 'needsNoDuration'));
  const durations: Assumption[] =
    withoutDuration.length === 0
      ? []
      : [
          {
            fact: `how long ${withoutDuration.length === 1 ? withoutDuration[0]!.id : `${withoutDuration.length} steps`} take${withoutDuration.length === 1 ? 's' : ''}`,
            assumed: 'a wide default range for each action',
            why: 'no duration is specified',
            place: placeOf(withoutDuration[0]!),
            explored: true,
          },
        ];
  const missing: Assumption[] = [];
  const unlisted = workloads.find(({ dns, pods }) => dns && pods.every(({ node }) => node === undefined));
  if (!inventory.dns?.pods?.length)
    missing.push({
      fact: 'where the DNS pods run',
      assumed: unlisted ? `${unlisted.pods.length} pods, on any eligible nodes` : 'unknown, so DNS is not simulated',
      why: 'the input lists no DNS pods',
      place: { file: inventory.at.file, pointer: `${inventory.at.pointer}/spec/dns` },
      explored: false,
    });
  if (!inventory.etcd && !inventory.controlPlane?.managed && !uncertainties.has('where etcd runs'))
    missing.push({
      fact: 'where etcd runs',
      assumed: 'unknown, so quorum is checked only when a majority of three or more control-plane nodes is down at once',
      why: 'the input does not describe etcd',
      place: { file: inventory.at.file, pointer: `${inventory.at.pointer}/spec/etcd` },
      explored: false,
    });
  const unknownClients = inventory.clients.filter((client) => kubernetesVersionOf(client.clientGoVersion) === undefined);
  const names = unknownClients.slice(0, 3).map(({ name }) => name);
  if (unknownClients.length > 0 && actionsOf(plan.steps).some((step) => hasTrait(step.action, 'stopsHost')))
    missing.push({
      fact: `whether ${names.join(', ')}${unknownClients.length > 3 ? ` and ${unknownClients.length - 3} other API clients` : ''} detect${unknownClients.length === 1 ? 's' : ''} a dead connection`,
      assumed: 'not simulated',
      why: 'the client-go version is unknown',
      place: placeOf(unknownClients[0]!),
      explored: false,
    });
  missing.push(...bySkewPolicy(inventory, plan), ...beyondTables(inventory));
  const met = new Map(runs.flatMap((run) => run.assumed).map((assumption) => [assumption.fact, assumption]));
  return [...facts, ...opaque, ...durations, ...missing, ...met.values()];
}
