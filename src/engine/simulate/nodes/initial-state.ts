import { type Inventory, MOST_POD_HOSTS } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { Population } from './population.js';
import { etcdMembers } from '../control-plane/etcd-members.js';
import type { RunAssumptions } from '../engine/run-assumptions.js';
import { OPTION_PLACEHOLDER } from '../engine/questions.js';

/**
 * The control-plane and etcd hosts that do not serve when the plan begins. The API server and etcd member of a NotReady node may still
 * work: unless their pods are known to be Ready, both cases are explored, with "down" as the likely one.
 */
export function initiallyDownHosts(
  population: Population,
  members: readonly string[],
  choices: ScenarioChoices,
): ReadonlyMap<string, Cause> {
  const down = new Map<string, Cause>();
  for (const { name, node, controlPlane } of population.hosts.values()) {
    if (node.ready !== false || node.controlPlaneReady || !(controlPlane || members.includes(name))) continue;
    const place = placeOf(node, 'ready');
    const works = choices.fact({
      key: `ready ${name}`,
      options: ['out', 'still serving'],
      what: `what runs on ${name} (not Ready)`,
      clause: `what runs on ${name} (not Ready) is ${OPTION_PLACEHOLDER}`,
      place,
      collect: 'etcdctl endpoint health --cluster',
    });
    if (works === 0)
      down.set(name, {
        at: 0,
        event: `${name} is not Ready before the plan begins`,
        label: 'not Ready at the start: assumed to be down',
        place,
      });
  }
  return down;
}

/** Reports what is assumed about etcd members of unknown location, whose hosts the plan may affect unnoticed. */
export function assumeEtcdPlacement(inventory: Inventory, population: Population, assume: RunAssumptions['assume']): void {
  const { etcd } = inventory;
  if (!etcd) return;
  const members = etcdMembers(inventory, population);
  const place = placeOf(etcd, etcd.members === undefined ? 'topology' : 'members');
  if (members.length === 0)
    return assume({
      fact: `where ${etcd.topology === 'external' ? 'the external ' : ''}etcd runs`,
      assumed: 'unknown, so quorum is not simulated',
      why: etcd.members === undefined ? 'its members are not specified' : 'no member specifies its node',
      place,
    });
  const declaredHosts = new Set(etcd.members?.flatMap(({ host }) => host ?? []));
  const unplaced = members.filter((name) => !population.hosts.has(name));
  const standalone = members.filter((name) => !declaredHosts.has(name) && population.hosts.get(name)?.appliance);
  const where = (names: readonly string[], assumed: string, why: string) =>
    assume({
      fact: `where etcd's ${names.slice(0, 3).join(', ')}${names.length > 3 ? ` and ${names.length - 3} more` : ''} run${names.length === 1 ? 's' : ''}`,
      assumed,
      why,
      place,
    });
  if (unplaced.length > 0) where(unplaced, 'on hosts that the plan does not affect', 'no known node is named');
  if (standalone.length > 0)
    where(standalone, `on ${standalone.length === 1 ? 'a machine' : 'machines'} of that name`, 'neither node nor host is specified');
}

/** Reports that pods on nodes beyond `MOST_POD_HOSTS` are not simulated. */
export function assumeUntrackedPods({ at }: Inventory, { overflowHosts }: Population, assume: RunAssumptions['assume']): void {
  if (overflowHosts === 0) return;
  assume({
    fact: `what happens to the pods on ${overflowHosts} more nodes that the plan affects`,
    assumed: `nothing: only ${MOST_POD_HOSTS} nodes with pods are simulated individually, starting with those that run small workloads`,
    why: 'this limit keeps the simulation fast on large clusters',
    place: { file: at.file, pointer: `${at.pointer}/spec/workloads` },
  });
}
