import { refersToWorkload } from '../../model/workload-ref.js';
import { hasTrait } from '../../model/actions.js';
import type { Finding } from '../../model/finding.js';
import type { Inventory, Pod } from '../../model/inventory.js';
import { list } from '../../model/list.js';
import { placeOf } from '../../model/place.js';
import { actionsOf, type Plan } from '../../model/plan.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../read/explain/problem.js';

/** Warns of an eviction from nodes that run none of the named pods. The pods stay where they are, and a later step may stop them. */
export function emptyEvictionProblems(plan: Plan, inventory: Inventory): Finding[] {
  const steps = actionsOf(plan.steps);
  const firstMoveIndex = steps.findIndex(({ action }) => !hasTrait(action, 'keepsPods'));
  const step = steps[firstMoveIndex];
  if (!step || !hasTrait(step.action, 'targetsPods') || !step.pods?.length || !step.nodes?.names.length) return [];
  const from = step.nodes.names;
  const selected = step.pods.map((name) => podsOf(name, inventory));
  const hosts = selected.flatMap((pods) => pods?.map(({ node }) => node) ?? [undefined]);
  if (hosts.length === 0 || hosts.some((host) => host === undefined || from.includes(host))) return [];
  const [pods, named, actual] = [step.pods, from, [...new Set(hosts as string[])]].map((names) => list(names));
  const text = `${step.id} evicts ${pods} from ${named}, where none of them runs: they are on ${actual}`;
  const message = identified(text, 'empty-eviction', step.id, pods, named, actual);
  return [problem('input/contradiction', placeOf(step, 'nodes'), message, 'none of them here', 'warning')];
}

/** The pods of cluster DNS or of the named workload. Undefined if they are not listed. */
function podsOf(name: string, { dns, workloads }: Inventory): readonly Pod[] | undefined {
  const word = name.toLowerCase().split('/').pop()!;
  if (['dns', 'coredns', 'kube-dns', dns?.provider?.toLowerCase()].includes(word)) return dns?.pods;
  const named = workloads.filter((one) => refersToWorkload(name, one));
  return named.length === 1 ? named[0]!.pods : undefined;
}
