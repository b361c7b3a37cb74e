/** New pods that Pod Security, a LimitRange or a ResourceQuota refuses, during one run. */
import { policiesIn } from '../../../kubernetes/admission/policies.js';
import { chargeOf, exceededEntry, roomIn } from '../../../kubernetes/admission/quotas.js';
import { describeRefusal, type NextPod, nextPodOf, policyId, type Refusal, refusalsOf } from '../../../kubernetes/admission/refusal.js';
import { isTight } from '../../../kubernetes/admission/start-check.js';
import { workloadId } from '../../../kubernetes/dependencies/entity.js';
import { type EntityId } from '../../../model/edge.js';
import type { Inventory, PodManifest, Workload } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { actionsOf, type Step } from '../../../model/plan.js';
import { type Place, placeOf } from '../../../model/place.js';
import { qualifiedName, type Resource } from '../../../model/resource.js';
import type { Assumption } from '../../../model/timeline.js';
import type { ScenarioChoices } from '../engine/choices.js';
import { inventoryPod } from '../workload/inventory-pod.js';
import { originalPodName } from '../workload/pod-names.js';
import type { PodSet, SelectedPod } from '../workload/pod-set.js';
import { simulatedWorkloads } from '../workload/serving.js';
import type { Dependency, PodRequest } from './dependency.js';
import type { ObjectChanges } from './object-changes.js';
import type { Amounts } from '../../../kubernetes/quantity.js';

export interface Admission {
  readonly dependencies: readonly Dependency[];
  readonly hasQuotas: boolean;
  /** Controllers race for the room in a quota. In the worst order, a workload without a Ready pod comes last. */
  readonly inWorstOrder: (requests: PodRequest[]) => PodRequest[];
  /** Charges an admitted pod to its quotas. */
  readonly charge: (request: PodRequest) => void;
  /** A pod has terminated, so its quotas no longer count it. */
  readonly release: (pod: SelectedPod) => void;
}

interface Context {
  readonly inventory: Inventory;
  readonly steps: readonly Step[];
  readonly objects: ObjectChanges;
  readonly choices: ScenarioChoices;
  readonly assume: (assumption: Omit<Assumption, 'explored'>) => void;
}

/** What a step does to a policy or a template is not read, so both results are simulated. An edit of the very object is likely a fix. */
function isLifted({ objects, choices }: Context, by: EntityId, workload: Workload, place: Place): boolean {
  if (objects.deletionOf(by)) return true;
  const edit = objects.editOf([by, workloadId(workload)]);
  if (!edit) return false;
  const clauses = ['admits', 'still refuses'].map((verb) => `${by} ${verb} new pods after step ${edit.step}`);
  const what = `whether ${clauses[0]}`;
  const likely = edit.isNamed ? 0 : 1;
  return choices.pick({ key: `admission by ${by}`, kind: 'fact', options: ['yes', 'no'], likely, what, clauses, place }) === 0;
}

function holds(context: Context, { code, by, place, unless }: Refusal, workload: Workload): boolean {
  if (isLifted(context, by, workload, place)) return false;
  if (unless !== undefined) {
    const clauses = [`${by} refuses new pods`, unless];
    return context.choices.fact({ key: `${by} unless ${unless}`, options: ['no', 'yes'], what: `whether ${unless}`, clauses, place }) === 0;
  }
  if (code === 'pod-security')
    context.assume({
      fact: `whether the pods of ${by} are exempt from Pod Security`,
      assumed: 'they are not',
      why: 'no API shows the admission configuration of the API server',
      place,
    });
  return true;
}

const NOT_INJECTED = 'no webhook injects the further containers of the running pods';

export function createAdmission(context: Context, sets: readonly PodSet[]): Admission {
  const { inventory } = context;
  const workloadOf = ({ facts }: PodSet): Workload | undefined => simulatedWorkloads(inventory).get(facts.key);
  const isScaled = actionsOf(context.steps).some(({ action }) => action === 'scale');
  const quotasOf = memoize((set: PodSet): readonly Resource[] => {
    const { quotas = [] } = policiesIn(inventory, workloadOf(set)?.namespace ?? 'default') ?? {};
    return isScaled ? quotas : quotas.filter((quota) => isTight(inventory, quota));
  });
  const governed = sets.flatMap((set) => {
    const workload = workloadOf(set);
    return workload && policiesIn(inventory, workload.namespace ?? 'default') ? { set, workload } : [];
  });
  const rooms = new Map(governed.flatMap(({ set }) => quotasOf(set)).map((quota) => [quota, { ...roomIn(quota) }]));
  const releases = new Map<Resource, number>();
  /** The pods that this run has created, and with null those that have terminated. */
  const charged = new Map<string, PodManifest | null>();
  const rolledOut = new Set<PodSet>();

  /** Undefined for a pod that only restarts on its node. */
  function nextPodFor({ set, creation, created, start }: PodRequest): NextPod | undefined {
    const workload = workloadOf(set);
    if (!workload || !(creation || start?.isRecreated)) return undefined;
    const replaced = creation?.isRollout || rolledOut.has(set) ? undefined : (created?.replaced ?? start?.pod);
    return nextPodOf(inventory, workload, replaced && inventoryPod(set.facts, originalPodName(replaced)));
  }

  function book(set: PodSet, pod: PodManifest, sign: 1 | -1): void {
    for (const quota of quotasOf(set)) {
      const room = rooms.get(quota)!;
      for (const [entry, amount] of Object.entries(chargeOf(quota)(pod))) room[entry]! -= sign * amount;
      if (sign < 0) releases.set(quota, (releases.get(quota) ?? 0) + 1);
    }
  }

  const refusing = governed.flatMap(({ set, workload }) =>
    refusalsOf(inventory, workload).map((refusal): Dependency => {
      const absence = describeRefusal(refusal);
      function blocks(request: PodRequest): boolean {
        const own = request.set === set ? nextPodFor(request)?.refusal : undefined;
        return own !== undefined && describeRefusal(own) === absence && holds(context, refusal, workload);
      }
      const { code, place } = refusal;
      const name = `${set.facts.key}: ${absence}`;
      return { name, workload: qualifiedName(workload), place, code, providers: [], absence, isAvailable: () => false, blocks };
    }),
  );

  /** With `unless`, the dependency holds back only the pods that would fit without their injected containers. */
  function roomInQuota(quota: Resource, room: Amounts, unless?: string): Dependency {
    const by = policyId(quota);
    const reason = `${by} has no room for another pod`;
    const refusal: Refusal = { code: 'resource-quota', by, place: placeOf(quota), reason, ...(unless && { unless }) };
    const exceeds = (pod: PodManifest): boolean => exceededEntry(room, chargeOf(quota)(pod)) !== undefined;
    let seenReleases = 0;
    return {
      name: `room in ${by}${unless ? ' for injected containers' : ''}`,
      place: refusal.place,
      code: refusal.code,
      providers: [],
      absence: describeRefusal(refusal),
      isAvailable: () => false,
      hasChanged() {
        const earlier = seenReleases;
        seenReleases = releases.get(quota) ?? 0;
        return seenReleases > earlier;
      },
      blocks(request) {
        const next = request.created && quotasOf(request.set).includes(quota) ? nextPodFor(request) : undefined;
        if (!next) return false;
        const isCertain = exceeds(next.uninjected ?? next.manifest);
        const isRefused = unless ? !isCertain && exceeds(next.manifest) : isCertain;
        return isRefused && holds(context, refusal, workloadOf(request.set)!);
      },
    };
  }
  const full = [...rooms].flatMap(([quota, room]) => [roomInQuota(quota, room), roomInQuota(quota, room, NOT_INJECTED)]);

  return {
    dependencies: [...refusing, ...full],
    hasQuotas: rooms.size > 0,
    inWorstOrder(requests) {
      const isLast = ({ set }: PodRequest): number => Number(quotasOf(set).length > 0 && set.healthy() === 0);
      return rooms.size === 0 ? requests : requests.sort((a, b) => isLast(a) - isLast(b));
    },
    charge(request) {
      const { set, created, creation } = request;
      const next = created && governed.length > 0 && nextPodFor(request);
      if (!next) return;
      if (creation?.isRollout) rolledOut.add(set);
      charged.set(`${set.facts.key} ${created.name}`, next.manifest);
      book(set, next.manifest, 1);
    },
    release({ set, pod }) {
      if (rooms.size === 0 || !workloadOf(set)) return;
      const key = `${set.facts.key} ${pod.name}`;
      const original = (): PodManifest | undefined =>
        inventoryPod(set.facts, pod.name)?.admission ?? nextPodOf(inventory, workloadOf(set)!)?.manifest;
      const manifest = charged.has(key) ? charged.get(key) : original();
      charged.set(key, null);
      if (manifest) book(set, manifest, -1);
    },
  };
}
