/** One random edit of a workload or a budget of a random cluster, as a manifest and as a patch. */
import { type GeneratedCase, randomOf } from '../differential/generate.js';

const LIMITS = [{ maxUnavailable: 0 }, { maxUnavailable: 1 }, { maxUnavailable: '50%' }, { minAvailable: 1 }, { minAvailable: '100%' }];
const STRATEGIES = [{ type: 'Recreate' }, { type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }];

const inPod = (spec) => ({ spec: { template: { spec } } });

/** Each function changes a manifest, and returns the strategic merge patch that does the same. */
function workloadEdits({ spec }, other, { pick }) {
  const pod = spec.template.spec;
  const ofContainer = (fields) => {
    Object.assign(pod.containers[0], fields);
    return inPod({ containers: [{ name: 'main', ...fields }] });
  };
  return {
    replicas() {
      spec.replicas = pick([1, 2, 3, 5].filter((count) => count !== spec.replicas));
      return { spec: { replicas: spec.replicas } };
    },
    image: () => ofContainer({ image: 'app:2' }),
    requests: () => ofContainer({ resources: { requests: { cpu: pick(['50m', '750m', '1800m', '3']), memory: '512Mi' } } }),
    selector() {
      pod.nodeSelector.disk = pick(['ssd', 'hdd']);
      return inPod({ nodeSelector: { disk: pod.nodeSelector.disk } });
    },
    constraints() {
      const { affinity, tolerations } = other;
      Object.assign(pod, { affinity, tolerations });
      return inPod({ affinity: { nodeAffinity: null, podAffinity: null, podAntiAffinity: null, ...affinity }, tolerations });
    },
    strategy() {
      spec.strategy = pick(STRATEGIES);
      return { spec: { ...ofContainer({ image: 'app:2' }).spec, strategy: { rollingUpdate: null, ...spec.strategy } } };
    },
  };
}

/** `manifests` are those of the running cluster. Undefined if it has nothing to edit. */
export function generateEdit(seed: number, { anotherPodSpec }: GeneratedCase, manifests) {
  const random = randomOf(-seed);
  const running = manifests.filter(({ spec }) => spec.replicas > 0);
  const budgets = manifests.filter(
    ({ kind, metadata }) => kind === 'PodDisruptionBudget' && running.some((one) => one.metadata.name === metadata.name),
  );
  const before = random.pick(budgets.length > 0 && random.chance(0.25) ? budgets : running);
  if (!before) return undefined;
  const after = structuredClone(before);
  if (before.kind === 'PodDisruptionBudget') {
    const limit = random.pick(LIMITS);
    after.spec = { selector: before.spec.selector, ...limit };
    return { what: 'budget', before, after, patch: { spec: { minAvailable: null, maxUnavailable: null, ...limit } } };
  }
  const edits = workloadEdits(after, anotherPodSpec(before.metadata.name), random);
  // The lab provisions no volume for a further pod of a StatefulSet.
  const what = random.pick(Object.keys(edits).filter((name) => before.kind === 'Deployment' || !/replicas|strategy/.test(name)));
  return { what, before, after, patch: edits[what]() };
}
