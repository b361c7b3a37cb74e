import { list } from '../../../model/list.js';
import { refersToWorkload } from '../../../model/workload-ref.js';
import { podDoubts } from './pod-doubts.js';
import { hasTrait } from '../../../model/actions.js';
import { applySet } from '../../../model/configure.js';
import { asUnread, type Finding } from '../../../model/finding.js';
import { type Inventory, isControlPlane, type Pod } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { actionsOf, type Plan } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { didYouMean } from '../../../source/nearest.js';
import { problem, unusedInput } from '../../read/explain/problem.js';
import { withExpandedPatterns } from '../../runbooks/plan/patterns.js';
import { ambiguousReferences } from './ambiguous.js';
import { checkMemberReferences } from './members.js';
import { checkNodeReferences } from './nodes.js';
import { reportUnsimulatedSteps } from './opaque.js';
import { checkStepOrder } from './order.js';
import { rollbackConditions } from './rollbacks.js';
import { unmatchedWaits } from './unmatched-waits.js';
import { versionDataProblems } from './version-data.js';
import { pastWindow } from './window.js';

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
  return [
    unusedInput('input/contradiction', placeOf(step, 'nodes'), message, 'none of them here', {
      irrelevant: 'the step is simulated as written',
    }),
  ];
}

/** The pods of cluster DNS or of the named workload. Undefined if they are not listed. */
function podsOf(name: string, { dns, workloads }: Inventory): readonly Pod[] | undefined {
  const word = name.toLowerCase().split('/').pop()!;
  if (['dns', 'coredns', 'kube-dns', dns?.provider?.toLowerCase()].includes(word)) return dns?.pods;
  const named = workloads.filter((one) => refersToWorkload(name, one));
  return named.length === 1 ? named[0]!.pods : undefined;
}

/** Warns of stacked etcd without control-plane nodes, because steps on them would be treated as steps on workers. */
function stackedEtcdProblems({ etcd, nodes, loadBalancers }: Inventory): Finding[] {
  if (etcd?.topology !== 'stacked' || (etcd.members?.length ?? 0) > 0 || nodes.length === 0 || nodes.some(isControlPlane)) return [];
  if (loadBalancers.some(({ fronts, members }) => fronts === 'kube-apiserver' && (members?.length ?? 0) > 0)) return [];
  const message = identified(
    'etcd is stacked, but no node has the control-plane role, so all are treated as workers: set roles: [control-plane]',
    'no-control-plane-role',
  );
  return [
    unusedInput('input/contradiction', placeOf(etcd, 'topology'), message, 'no control-plane nodes', {
      doubt: { through: 'disruption' },
      remediation: 'add `roles: [control-plane]` to the nodes that run etcd',
    }),
  ];
}

/** Problems that the schema cannot detect, such as references to missing objects, or an uncordon without a cordon. */
export function consistencyProblems(plan: Plan, inventory: Inventory, today: string | undefined): Finding[] {
  const about = { plan: plan.name, cluster: inventory.name };
  const named = withExpandedPatterns(plan, inventory);
  const found = [
    ...checkMemberReferences(named, inventory),
    ...checkNodeReferences(plan, inventory).map((finding) =>
      plan.isProse && finding.rule === 'input/reference' ? asUnread(finding) : finding,
    ),
    ...stackedEtcdProblems(inventory),
    ...referenceProblems(plan, inventory),
    ...ambiguousReferences(plan, inventory),
    ...checkStepOrder(named, inventory),
    ...emptyEvictionProblems(named, inventory),
    ...unmatchedWaits(plan, inventory),
    ...reportUnsimulatedSteps(plan, inventory),
    ...podDoubts(plan, inventory),
    ...versionDataProblems(plan, inventory, today),
    ...rollbackConditions(plan, inventory),
    ...pastWindow(plan, today),
  ];
  return found.map((finding) => ({ ...finding, ...about }));
}

/** Reports load balancers and field paths that are not in the inventory. */
function referenceProblems(plan: Plan, inventory: Inventory): Finding[] {
  const balancers = inventory.loadBalancers.map(({ name }) => name);
  return actionsOf(plan.steps).flatMap((step): Finding[] => {
    const found: Finding[] = [];
    const { loadBalancer } = step;
    if (loadBalancer !== undefined && !balancers.includes(loadBalancer)) {
      const hint = didYouMean(loadBalancer, balancers);
      const message = identified(`there is no load balancer ${loadBalancer}${hint}`, 'unknown-balancer', loadBalancer, hint);
      found.push(problem('input/reference', placeOf(step, 'loadBalancer'), message, 'no such load balancer'));
    }
    if (step.set)
      for (const { message, place, given, known } of applySet(inventory, step.set, step.at).problems) {
        const hint = given === undefined ? '' : didYouMean(given, known ?? []);
        found.push(problem('input/reference', place, identified(`${message}${hint}`, 'unsettable-field', message, hint), 'cannot be set'));
      }
    return found;
  });
}
