/** Faults of the real controllers, of admission and of the aggregated API. */
import { rootCertificates } from 'node:tls';
import { conditionOf } from '../api.js';
import { METRICS_API, webhookOf } from '../cluster.js';
import { type Faults, hasEvent, isExpired, isShort, type Scene, victimOf } from './fault.js';

function paused(scene: Scene, program: string) {
  const victim = scene.dice.chance(0.5) ? victimOf(scene) : undefined;
  const pause = () => scene.lab.plane.signal(program, 'SIGSTOP');
  return {
    what: `${program} hangs (SIGSTOP)${victim ? `, and ${victim.need}` : ''}`,
    names: [program, ...(victim ? [victim.app] : [])],
    delayed: true,
    inject: () => (victim ? victim.after(pause) : pause()),
    shows: () => isExpired(scene, `kube-system/${program}`),
  };
}

/** The API server refuses the victim's new pod. */
function refused(scene: Scene, what: string, names: string[], breakIt: (app: string) => unknown) {
  const { app, need, after } = victimOf(scene);
  const failures = () => scene.lab.api.all('Event').filter(({ reason }) => reason === 'FailedCreate').length;
  let before = Infinity;
  return {
    what: `${what}, and ${need}`,
    names: [app, ...names],
    inject: () =>
      after(async () => {
        before = failures();
        await breakIt(app);
      }),
    shows: () => failures() > before && hasEvent(scene, app, 'FailedCreate') && isShort(scene, app),
  };
}

export const CONTROL_PLANE_FAULTS: Faults = {
  'scheduler-hangs': (scene) => paused(scene, 'kube-scheduler'),
  'controller-manager-hangs': (scene) => paused(scene, 'kube-controller-manager'),

  'webhook-fails'(scene) {
    const { state, port } = scene.servers;
    const otherCa = Buffer.from(rootCertificates[0]!).toString('base64');
    const [what, breakIt] = scene.dice.pick<[string, () => unknown]>([
      ['resets connections', () => (state.webhookResets = true)],
      ['denies every pod', () => (state.denial = 'the policy bundle could not be loaded')],
      [
        'has a stale CA bundle',
        () => scene.lab.api.patch('ValidatingWebhookConfiguration', 'pod-policy', { webhooks: [webhookOf(port, otherCa)] }),
      ],
    ]);
    return refused(scene, `the admission webhook ${what}`, ['pod-policy'], breakIt);
  },

  'quota-exhausted'(scene) {
    const hard = scene.dice.pick([{ pods: '5' }, { 'requests.cpu': '500m' }]);
    const lower = () => scene.lab.api.patch('ResourceQuota', 'shop/compute', { spec: { hard } });
    return refused(scene, `the quota of shop is lowered to ${JSON.stringify(hard)}`, ['compute'], lower);
  },

  'pods-forbidden'(scene) {
    const { api } = scene.lab;
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    const [what, names, breakIt] = scene.dice.pick<[string, string[], (app: string) => unknown]>([
      ['shop enforces the restricted Pod Security Standard', [], () => api.patch('Namespace', 'shop', { metadata: { labels } })],
      ['a ServiceAccount is deleted', [], (app) => api.remove('ServiceAccount', `shop/${app}`)],
      ['the PriorityClass is deleted', ['business'], () => api.remove('PriorityClass', 'business')],
    ]);
    return refused(scene, what, names, breakIt);
  },

  'metrics-fail'({ servers, lab: { api }, dice }) {
    const isDown = dice.chance(0.5);
    const condition = () =>
      isDown
        ? conditionOf(api.get('APIService', METRICS_API), 'Available')
        : conditionOf(api.get('HorizontalPodAutoscaler', 'shop/storefront'), 'ScalingActive');
    return {
      what: isDown
        ? 'the API server cannot reach the Ready metrics-server'
        : 'metrics-server cannot scrape the kubelets, and has no metrics',
      names: [METRICS_API, 'metrics-server', 'storefront'],
      target: 'metrics-server',
      async inject() {
        servers.state.metrics = isDown ? 'reset' : 'empty';
        // The availability controller checks every 30 seconds, which no flag scales, and whenever the object changes.
        await api.patch('APIService', METRICS_API, { metadata: { annotations: { 'example.com/checked': 'now' } } });
      },
      shows: () => condition()?.status === 'False',
    };
  },
};
