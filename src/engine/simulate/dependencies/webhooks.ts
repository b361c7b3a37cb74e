import { webhookBackends } from '../../../kubernetes/dependencies/extractors/api-extensions.js';
import { workloadKey } from '../../../kubernetes/dependencies/start-dependency.js';
import { interceptsPodCreation } from '../../../kubernetes/webhooks.js';
import type { Inventory, Webhook } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { ServiceFacts } from '../service/service-facts.js';
import type { DisruptionReason, PodSet, Workloads } from '../workload/pod-set.js';
import { type Dependency, hasReadyPod } from './dependency.js';

/** Finds the simulated pods without which a webhook rejects requests. */
export function webhookPods(
  inventory: Inventory,
  workloads: Workloads,
  services: readonly ServiceFacts[],
): (webhook: Webhook) => readonly PodSet[] {
  /** A simulated Service may have endpoints that belong to no known workload, so it goes first. */
  function findBackends(service: string): readonly PodSet[] {
    const keys =
      services.find(({ service: own }) => nameOf(own) === service)?.behind ??
      webhookBackends(inventory, service).workloads.map((workload) => workloadKey(inventory, workload));
    return workloads.sets.filter(({ facts }) => keys.includes(facts.key));
  }

  const backends = new Map<string, readonly PodSet[]>();
  return ({ failurePolicy, service }) =>
    failurePolicy === 'Ignore' || service === undefined ? [] : backends.getOrInsertComputed(service, () => findBackends(service));
}

/**
 * A webhook with failurePolicy Fail, the default, rejects matching pods while it has no backend
 * (https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/).
 * Webhooks whose pods are unknown, or unaffected by the plan, are assumed to respond.
 */
export function webhookDependencies(
  inventory: Inventory,
  workloads: Workloads,
  services: readonly ServiceFacts[],
  choices: ScenarioChoices,
): (webhooks: readonly Webhook[]) => readonly Dependency[] {
  const podsOf = webhookPods(inventory, workloads, services);

  function isAsked(webhook: Webhook, set: PodSet): boolean {
    const namespace = set.facts.namespace ?? (set.facts.dns ? 'kube-system' : 'default');
    const { known, likely } = interceptsPodCreation(inventory, webhook, namespace, set.facts.labels);
    const asked =
      known ??
      choices.pick({
        key: `webhook ${webhook.name} guards ${namespace}${webhook.objectSelector ? ` ${set.facts.key}` : ''}`,
        kind: 'fact',
        options: ['it is', 'it is not'],
        likely: likely ? 0 : 1,
        what: `whether ${webhook.name} is called for new pods in ${namespace}`,
        clauses: [`${webhook.name} is called for new pods in ${namespace}`, `${webhook.name} is not called for new pods in ${namespace}`],
        place: placeOf(webhook, 'name'),
        collect: COLLECT,
      }) === 0;
    if (!asked || webhook.failurePolicy === 'Fail') return asked;
    return (
      choices.fact({
        key: `failurePolicy ${webhook.name}`,
        options: ['Fail', 'Ignore'],
        what: `failurePolicy of ${webhook.name}`,
        place: placeOf(webhook, 'failurePolicy'),
        collect: COLLECT,
      }) === 0
    );
  }

  /** A controller creates the new pod while the old one is terminating, in no guaranteed order. */
  const stillAnswers = (webhook: Webhook, reason: DisruptionReason): boolean =>
    choices.fact({
      key: `last answer of ${webhook.name} ${reason.id}`,
      options: ['it has not', 'it has'],
      what: `whether the last pod of ${webhook.name} has terminated when its replacement is created at ${reason.id}`,
      clauses: [
        `the last pod of ${webhook.name} has not terminated when its replacement is created at ${reason.id}`,
        `the last pod of ${webhook.name} has terminated when its replacement is created at ${reason.id}`,
      ],
      place: reason.place,
    }) === 0;

  function dependencyOn(webhook: Webhook): Dependency[] {
    const providers = podsOf(webhook);
    if (providers.length === 0) return [];
    const isTerminating = (): boolean => providers.some((set) => set.living() > 0);
    return [
      {
        name: `webhook ${webhook.name}`,
        place: placeOf(webhook, 'name'),
        webhook,
        providers,
        isAvailable: () => hasReadyPod(providers),
        blocks: ({ set, creation }) =>
          creation !== undefined && isAsked(webhook, set) && !(isTerminating() && stillAnswers(webhook, creation)),
      },
    ];
  }

  return memoize((webhooks: readonly Webhook[]) => webhooks.flatMap(dependencyOn));
}

const nameOf = ({ namespace, name }: { readonly namespace?: string | undefined; readonly name: string }): string =>
  `${namespace ?? 'default'}/${name}`;

const COLLECT = 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o json';
