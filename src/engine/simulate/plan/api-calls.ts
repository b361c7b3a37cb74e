/** Whether the API accepts the request of a step now. */
import { type AdmissionRequest, POD_CREATION, maySelectNamespace, matchesRules, selectsObject } from '../../../kubernetes/webhooks.js';
import { hasTrait } from '../../../model/actions.js';
import type { Awaited } from '../../../model/deadline.js';
import type { Webhook } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, OWN_API_SERVER } from '../../../model/plan.js';
import { identified, type Worded } from '../../../model/wording.js';
import { isApiserverRestarting } from '../control-plane/background-restarts.js';
import { ALL_SERVERS, mayBeReconnecting } from '../control-plane/etcd-return.js';
import { hasReadyPod } from '../dependencies/dependency.js';
import { webhookPods } from '../dependencies/webhooks.js';
import { APISERVER_START_TIME } from '../engine/timing.js';
import type { World } from '../engine/world.js';
import type { PodSet } from '../workload/pod-set.js';
import { awaitedReconnection, awaitedServerStart } from './awaited.js';
import type { Batch } from './batches.js';

/** The `gate` of a plan that is stuck at a call of the API. */
export const API_CALL = 'api-call';

/** The codes of the reasons for which the one API server that a step addresses refuses it. */
export const SERVER_DOWN = 'step/addressed-server-down';
export const SERVER_STARTING = 'step/addressed-server-starting';

interface Request extends AdmissionRequest {
  readonly namespace?: string;
}

const NODE_UPDATE: Request = { operations: ['UPDATE'], group: '', version: 'v1', resource: 'nodes', scope: 'Cluster' };
const EVICTION: Request = { ...POD_CREATION, subresource: 'eviction' };
const POD_DELETION: Request = { ...POD_CREATION, operations: ['DELETE'] };

/** A reader gives `onFailure` to the other commands that write to the API. */
export const callsApi = ({ action, onFailure, apiServer }: ActionStep): boolean =>
  hasTrait(action, 'callsApi') || apiServer !== undefined || (onFailure !== undefined && (action === 'run' || action === 'configure'));

const namespaceOf = ({ facts }: PodSet): string => facts.namespace ?? (facts.dns ? 'kube-system' : 'default');

/** kubectl does not update a Node that already is in the requested state. */
function nodeRequests({ nodeState }: World, { action }: ActionStep, { hosts, classes }: Batch): Request[] {
  if (!hasTrait(action, 'targetsNodeObject')) return [];
  const cordons = hasTrait(action, 'cordons');
  const isUnchanged = classes.size === 0 && hosts.every((host) => nodeState.isCordoned(host) === cordons);
  return (cordons || action === 'uncordon') && isUnchanged ? [] : [NODE_UPDATE];
}

function podRequests({ pods }: World, step: ActionStep, batch: Batch): Request[] {
  if (!hasTrait(step.action, 'evictsPods')) return [];
  const request = step.action === 'delete' || step.flags?.['disableEviction'] === true ? POD_DELETION : EVICTION;
  const selected = pods.select(step.pods, batch.count > 0 ? batch.hosts : undefined);
  return selected.map(({ set }) => ({ ...request, namespace: namespaceOf(set) }));
}

function workloadRequests({ pods }: World, { action, workload }: ActionStep): Request[] {
  const set = workload === undefined ? undefined : pods.findSet(workload);
  if (!set) return [];
  const resource = `${(set.kind ?? 'Deployment').toLowerCase()}s`;
  const subresource = action === 'scale' ? 'scale' : '';
  return [{ operations: ['UPDATE'], group: 'apps', resource, subresource, scope: 'Namespaced', namespace: namespaceOf(set) }];
}

function isCalled(world: World, webhook: Webhook, step: ActionStep, batch: Batch): boolean {
  const requests = [...nodeRequests(world, step, batch), ...podRequests(world, step, batch), ...workloadRequests(world, step)];
  const isSelected = ({ namespace }: Request): boolean =>
    namespace === undefined || maySelectNamespace(world.inventory(), webhook, namespace);
  if (!requests.some((request) => matchesRules(webhook, request) && isSelected(request))) return false;
  if (selectsObject(webhook, {}) && !webhook.matchConditions?.length) return true;
  const answer = world.choices.fact({
    key: `webhook ${webhook.name} checks ${step.id}`,
    options: ['it is not', 'it is'],
    what: `whether ${webhook.name} is called for ${step.id}`,
    clauses: [`${webhook.name} is not called for ${step.id}`, `${webhook.name} is called for ${step.id}`],
    place: placeOf(webhook, 'name'),
  });
  return answer === 1;
}

const backendsIn = memoize(({ before, workloads, population }: World) => webhookPods(before, workloads, population.services));

function rejectsRequests(world: World, webhook: Webhook): boolean {
  const backends = backendsIn(world)(webhook);
  return backends.length > 0 && !hasReadyPod(backends);
}

/** The nodes whose API servers a step addresses. Empty if any server may answer. */
function addressedServers({ apiServer }: ActionStep, { hosts }: Batch): readonly string[] {
  if (apiServer === undefined) return [];
  return apiServer === OWN_API_SERVER ? hosts : [apiServer];
}

/** Whether a node has returned so recently that its API server may not listen yet, and no gate has seen it ready. */
const mayBeStarting = ({ readySince, clock }: World, host: string): boolean =>
  clock.now < (readySince.get(host) ?? -Infinity) + APISERVER_START_TIME.most;

/** The server that may not answer yet a request to one of these hosts, or to any server if there are none. */
export function unconfirmedServer(world: World, hosts: readonly string[]): { server: string; awaited: Awaited } | undefined {
  const starting = hosts.find((host) => mayBeStarting(world, host));
  if (starting !== undefined) return { server: starting, awaited: awaitedServerStart(starting) };
  const server = [...hosts, ALL_SERVERS].find((one) => mayBeReconnecting(world, one));
  return server === undefined ? undefined : { server, awaited: awaitedReconnection };
}

/** Why a request that the simulated API accepts can be refused, as a clause. */
export function possibleRefusal(world: World, step: ActionStep, batch: Batch): Worded | undefined {
  const unconfirmed = unconfirmedServer(world, addressedServers(step, batch));
  return unconfirmed && identified(`it is made once, and ${unconfirmed.awaited.clause}`, SERVER_STARTING, unconfirmed.server);
}

/** Why the request fails, as a clause. Undefined if it succeeds. */
export function callFailure(world: World, step: ActionStep, batch: Batch): Worded | undefined {
  if (!world.apiAnswers()) return identified('the API is unavailable', 'api-unavailable');
  const down = addressedServers(step, batch).find(
    (host) => world.machines.get(host)?.serving === false || isApiserverRestarting(world, host),
  );
  if (down !== undefined) return identified(`it is sent to kube-apiserver on ${down}, which is not serving`, SERVER_DOWN, down);
  const webhook = world.inventory().webhooks.find((one) => rejectsRequests(world, one) && isCalled(world, one, step, batch));
  return (
    webhook && identified(`the webhook ${webhook.name} has no Ready pod, and rejects the request`, 'step/webhook-rejects', webhook.name)
  );
}
