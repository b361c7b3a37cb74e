/**
 * A webhook that fails closed must not admit what its own backend needs, or the backend cannot return once it is down
 * (https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/).
 */
import { workloadId } from '../../kubernetes/dependencies/entity.js';
import { type EntityId } from '../../model/edge.js';
import { webhookBackends, webhookId } from '../../kubernetes/dependencies/extractors/api-extensions.js';
import { failsClosed, LEADER_LEASE, seesObject, type StartupObject } from '../../kubernetes/maintenance-webhooks.js';
import { requirementsOf } from '../../kubernetes/selector.js';
import { matchesRules, maySelectNamespace, namespaceOf, POD_CREATION, selectsObject } from '../../kubernetes/webhooks.js';
import { memoize } from '../../model/memoize.js';
import type { Inventory, Webhook, Workload } from '../../model/inventory.js';
import type { ClusterChange } from '../clusters.js';
import { factsOf } from '../desired/apply.js';
import { sidesOf, storedChanges } from './sides.js';

interface Cycle {
  readonly webhook: Webhook;
  /** What the webhook refuses while its backend is down. */
  readonly refused: string;
  /** The objects whose labels its selectors match. */
  readonly selected: readonly EntityId[];
  /** The requirements of its selectors on labels that the input does not show. Each may exempt the objects. */
  readonly unless: readonly string[];
}

const SYSTEM = 'kube-system';
const NODE: StartupObject = { kind: 'Node', group: '', resource: 'nodes' };
const NODE_LEASE: StartupObject = { ...LEADER_LEASE, namespace: 'kube-node-lease' };

const requirementsIn = (selector: Webhook['objectSelector']): string[] =>
  requirementsOf(selector ?? {}).flatMap((one) => (one.key === 'kubernetes.io/metadata.name' ? [] : JSON.stringify(one)));

function cyclesOf(inventory: Inventory, webhook: Webhook): Cycle[] {
  const own = namespaceOf(webhook);
  if (!failsClosed(webhook) || own === undefined) return [];
  const ofNamespace = (name: string | undefined): string[] =>
    name === undefined || inventory.objects?.get(`Namespace ${name}`)?.labels ? [] : requirementsIn(webhook.namespaceSelector);
  const ofPods = (refused: string, namespace: string, workloads: readonly Workload[]): Cycle[] => {
    if (!matchesRules(webhook, POD_CREATION) || !maySelectNamespace(inventory, webhook, namespace)) return [];
    const matched = workloads.filter(({ labels }) => selectsObject(webhook, labels ?? {}));
    const isMatched = workloads.length > 0 ? matched.length > 0 : selectsObject(webhook, {});
    const unless = [...ofNamespace(namespace), ...(workloads.length > 0 ? [] : requirementsIn(webhook.objectSelector))];
    return isMatched ? [{ webhook, refused, selected: [`Namespace ${namespace}`, ...matched.map(workloadId)], unless }] : [];
  };
  const ofObjects = (refused: string, object: StartupObject): Cycle[] =>
    seesObject(inventory, webhook, object)
      ? [{ webhook, refused, selected: [`Namespace ${object.namespace}`], unless: ofNamespace(object.namespace) }]
      : [];
  const ofSystem = inventory.workloads.filter(({ namespace }) => namespace === SYSTEM);
  return [
    ...ofPods('its own pods', own, webhookBackends(inventory, webhook.service!).workloads),
    ...ofPods(`the pods of ${SYSTEM}`, SYSTEM, ofSystem),
    ...ofObjects('Nodes', NODE),
    ...ofObjects('the Leases of nodes', NODE_LEASE),
    ...ofObjects('the Leases of the control plane', LEADER_LEASE),
  ];
}

const newCycles = memoize((cluster: ClusterChange): Cycle[] => {
  const { before, after } = sidesOf(cluster);
  const cyclesIn = (inventory: Inventory | undefined): Cycle[] => inventory?.webhooks.flatMap((one) => cyclesOf(inventory, one)) ?? [];
  const idOf = ({ webhook, refused }: Cycle): string => `${webhookId(webhook)} ${refused}`;
  const known = new Map(cyclesIn(before.inventory).map((cycle) => [idOf(cycle), cycle.unless]));
  return cyclesIn(after.inventory).filter((cycle) => !known.get(idOf(cycle))?.every((one) => cycle.unless.includes(one)));
});

/** What a webhook begins to refuse because of the edit of its configuration, or of the labels that it selects. */
export function newWebhookCycle(cluster: ClusterChange, key: string): string | undefined {
  const object = cluster.head.get(key);
  if (!object) return undefined;
  const declared = new Set(factsOf(object).flatMap(({ webhooks = [] }) => webhooks.map(webhookId)));
  const editsLabels = (): boolean => cluster.base.has(key) && storedChanges(cluster, key).some((path) => path.includes('labels'));
  const cycle = newCycles(cluster).find(
    ({ webhook, selected }) => declared.has(webhookId(webhook)) || (selected.includes(key) && editsLabels()),
  );
  return cycle && `webhook ${cycle.webhook.name} may now refuse ${cycle.refused} while it is down`;
}
