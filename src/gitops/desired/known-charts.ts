import { type Json, numberAt, omit, pick, recordAt, textAt, valueAt } from '../../model/values.js';

/** One workload of a chart. Its values hold `nodeSelector`, `affinity`, `tolerations` and `topologySpreadConstraints`. */
export interface ChartComponent {
  /** The key of its values, and the suffix of its name. Empty for the chart's main workload. */
  readonly key: string;
  /** The value with the replica count, which defaults to 1 in all of these charts. */
  readonly replicas: string;
  /** Values with `enabled`, `minReplicas` and `maxReplicas` that hand the count to an autoscaler. */
  readonly autoscalers?: readonly string[];
  /** Pod labels besides the chart's name and the release. */
  readonly labels?: (values: Json) => Json;
  /** The spec of its PodDisruptionBudget, if the chart creates one. */
  readonly budget: (values: Json) => Json | undefined;
}

const LIMITS = ['minAvailable', 'maxUnavailable'];
const COMPONENT = 'app.kubernetes.io/component';

/** A template's `if` skips the number 0. */
const withoutZeros = (budget: Json): Json => Object.fromEntries(Object.entries(budget).filter(([, value]) => value !== 0));
const unlessEmpty = (budget: Json): Json | undefined => (Object.keys(budget).length > 0 ? budget : undefined);

function certManagerComponent(key: string): ChartComponent {
  return {
    key,
    replicas: 'replicaCount',
    labels: () => (key === '' ? { [COMPONENT]: 'controller' } : { [COMPONENT]: key, 'app.kubernetes.io/name': key }),
    budget(values) {
      const budget = recordAt(values, 'podDisruptionBudget');
      return budget.enabled === true ? (unlessEmpty(pick(budget, LIMITS)) ?? { minAvailable: 1 }) : undefined;
    },
  };
}

/** Charts whose values are understood without their templates, by chart name. */
export const KNOWN_CHARTS: ReadonlyMap<string, readonly ChartComponent[]> = new Map(
  Object.entries<readonly ChartComponent[]>({
    // https://github.com/coredns/helm/tree/master/charts/coredns
    coredns: [
      {
        key: '',
        replicas: 'replicaCount',
        autoscalers: ['hpa', 'autoscaler'],
        labels: (values) => (values.isClusterService === false ? {} : { 'k8s-app': textAt(values, 'k8sAppLabelOverride') ?? 'coredns' }),
        budget: (values) => unlessEmpty(recordAt(values, 'podDisruptionBudget')),
      },
    ],
    // https://github.com/kubernetes/ingress-nginx/tree/main/charts/ingress-nginx
    'ingress-nginx': [
      {
        key: 'controller',
        replicas: 'replicaCount',
        autoscalers: ['autoscaling', 'keda'],
        labels: () => ({ [COMPONENT]: 'controller' }),
        budget(values) {
          const autoscaler = ['autoscaling', 'keda'].find((name) => valueAt(values, `${name}.enabled`) === true);
          const replicas = numberAt(values, autoscaler ? `${autoscaler}.minReplicas` : 'replicaCount') ?? 1;
          if (values.kind === 'DaemonSet' || replicas <= 1) return undefined;
          return withoutZeros(unlessEmpty(pick(values, ['maxUnavailable'])) ?? { minAvailable: values.minAvailable ?? 1 });
        },
      },
    ],
    // https://github.com/cert-manager/cert-manager/tree/master/deploy/charts/cert-manager
    'cert-manager': ['', 'webhook', 'cainjector'].map(certManagerComponent),
    // https://github.com/kubernetes-sigs/metrics-server/tree/master/charts/metrics-server
    'metrics-server': [
      {
        key: '',
        replicas: 'replicas',
        budget(values) {
          const budget = recordAt(values, 'podDisruptionBudget');
          return budget.enabled === true ? withoutZeros(omit(budget, ['enabled'])) : undefined;
        },
      },
    ],
  }),
);
