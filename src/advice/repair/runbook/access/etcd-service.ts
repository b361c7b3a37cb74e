/** Without a cluster, etcd is checked through the API server beside it. This finds the lines at which that would not work. */
import { type ActionStep, actionsOf, type Plan } from '../../../../model/plan.js';
import type { Site } from '../../../../model/site.js';
import type { InsertionPlace } from '../insertions.js';
import type { Unclear } from './calls.js';

/** The kubelet acts on the manifest of a static Pod later, so such a step is asynchronous. */
const controlsService = ({ action, component, async }: ActionStep): boolean => action === 'restart' && component === 'etcd' && !async;

const addedGates = ({ needs }: InsertionPlace): unknown[] =>
  needs.flatMap((need) => (need.kind === 'gates' ? need.gates : 'inserted' in need ? need.inserted.gates : []));

function isApiServerStopped(actions: readonly ActionStep[], { step, nodes }: InsertionPlace): boolean {
  const isOnNodes = (own: ActionStep): boolean => own.nodes?.names.some((name) => nodes.includes(name)) ?? true;
  const before = actions.slice(0, actions.findIndex(({ id }) => id === step.id) + 1);
  return before.findLast((own) => own.component === 'kube-apiserver' && isOnNodes(own))?.operation === 'stop';
}

/** Where etcd is a system service, an API server may use any member, so only etcdctl shows that one has returned. */
export function unclearEtcdCheck(place: InsertionPlace, plan: Plan, site: Site): Unclear | undefined {
  if (!site.isEtcdAssumed || !addedGates(place).includes('etcd-healthy')) return undefined;
  const actions = actionsOf(plan.steps);
  const needsEtcdctl = site.etcd === 'external' || actions.some(controlsService) || isApiServerStopped(actions, place);
  return needsEtcdctl ? { unclear: 'the certificates that `etcdctl endpoint health --cluster` needs are unknown' } : undefined;
}
