/** Faults of containers and workloads. */
import { idOf, isTrue } from '../api.js';
import { appOf, type Trouble } from '../pods.js';
import { release, runCronJob, scale } from '../workloads.js';
import { type Faults, hasEvent, isShort, NETWORKED_DAEMONS, recovered, type Scene, victimOf } from './fault.js';

/** Pods of these workloads, or all, have the trouble on the rebooted node. */
function afterReboot(scene: Scene, what: string, trouble: Trouble, reason: string, apps?: string[]) {
  const { host, pods, lab } = scene;
  const there = () => lab.api.all('Pod').filter((pod) => pod.spec.nodeName === host.name && (apps?.includes(appOf(pod)!) ?? true));
  return {
    what: `on ${host.name}, ${what}`,
    names: [host.name, ...(apps ?? [])],
    whileOff: true,
    inject: () => pods.troubles.push((pod) => pod.spec.nodeName === host.name && (apps?.includes(appOf(pod)!) ?? true) && trouble),
    shows: () => there().some((pod) => !isTrue(pod, 'Ready') && hasEvent(scene, pod.metadata.name, reason)),
  };
}

/** One running pod gets the trouble. */
function inOnePod(scene: Scene, apps: string[], what: string, trouble: Trouble, shows: (pod: string) => unknown) {
  const { pods, dice } = scene;
  const app = dice.pick(apps);
  let victim = '';
  return {
    what: `a pod of ${app} ${what}`,
    names: [app],
    async inject() {
      await recovered(scene, app);
      await scene.lab.until('a pod', () => pods.serving(app).some(({ spec }) => spec.nodeName!.startsWith('worker-')));
      victim = idOf(dice.pick(pods.serving(app).filter(({ spec }) => spec.nodeName!.startsWith('worker-'))));
      pods.troubles.push((pod) => idOf(pod) === victim && trouble);
    },
    shows: () => shows(victim),
  };
}

export const POD_FAULTS: Faults = {
  'sandbox-fails'(scene) {
    const message = scene.dice.pick([
      'failed to allocate for range 0: no IP addresses available in range set',
      'error getting ClusterInformation: Unauthorized',
    ]);
    const fault = afterReboot(scene, `no pod gets a network: ${message}`, { at: 'sandbox', message }, 'FailedCreatePodSandBox');
    return { ...fault, names: [scene.host.name, ...NETWORKED_DAEMONS] };
  },

  'registry-unreachable': (scene) =>
    afterReboot(
      scene,
      'the runtime has lost its registry settings',
      { at: 'pull', message: 'tls: failed to verify certificate: x509: certificate signed by unknown authority' },
      'Failed',
      [scene.dice.pick(NETWORKED_DAEMONS)],
    ),

  'runtime-fails'(scene) {
    const message = 'failed to create containerd container: failed to load the AppArmor profile: apparmor_parser not found';
    return afterReboot(scene, 'the runtime cannot create containers', { at: 'create', message }, 'Failed');
  },

  'daemon-crashes'(scene) {
    const app = scene.dice.pick(['kube-proxy', 'calico-node', 'csi-node', 'log-agent']);
    return afterReboot(scene, `${app} lacks a kernel module`, { at: 'run', seconds: 2, exitCode: 1, reason: 'Error' }, 'BackOff', [app]);
  },

  'restarts-but-ready'(scene) {
    const { dice, lab } = scene;
    const seconds = Math.round(dice.between(25, 40));
    const end = dice.pick([{ reason: 'OOMKilled' }, { reason: 'Error', liveness: 'HTTP probe failed with statuscode: 500' }]);
    const what = `is killed after ${seconds}s, again and again (${end.liveness ? 'liveness probe' : end.reason})`;
    const hasRestarted = (id: string) => /"exitCode":137/.test(JSON.stringify(lab.api.get('Pod', id)?.status ?? {}));
    return inOnePod(
      scene,
      ['checkout', 'catalog', 'ledger', 'log-agent', 'coredns'],
      what,
      { at: 'run', seconds, exitCode: 137, ...end },
      hasRestarted,
    );
  },

  'never-ready-again': (scene) =>
    inOnePod(
      scene,
      ['checkout', 'catalog', 'ledger', 'ingress-nginx', 'coredns'],
      'fails its readiness probe',
      { at: 'readiness', message: 'HTTP probe failed with statuscode: 503' },
      (id) => !isTrue(scene.lab.api.get('Pod', id), 'Ready'),
    ),

  'stuck-terminating'(scene) {
    const victim = victimOf(scene, ['ledger', 'log-agent', 'catalog'], ['eviction']);
    const message = 'failed to "KillPodSandbox": rpc error: code = DeadlineExceeded desc = context deadline exceeded';
    return {
      what: `a deleted pod of ${victim.app} cannot be stopped`,
      names: [victim.app],
      inject: () => victim.after(() => scene.pods.troubles.push((pod) => appOf(pod) === victim.app && { at: 'stop', message })),
      shows: () =>
        hasEvent(scene, victim.app, 'FailedKillPod') && scene.pods.of(victim.app).some(({ metadata }) => metadata.deletionTimestamp),
    };
  },

  'rollout-stuck'(scene) {
    const { dice, pods, lab, workloads } = scene;
    const app = dice.pick(['checkout', 'catalog', 'coredns', 'kube-proxy', 'ledger']);
    const [trouble, reason] = dice.pick<[Trouble, string]>([
      [{ at: 'pull', message: 'not found' }, 'Failed'],
      [{ at: 'run', seconds: 2, exitCode: 2, reason: 'Error' }, 'BackOff'],
    ]);
    return {
      what: `${app} is upgraded to an image that ${trouble.at === 'pull' ? 'does not exist' : 'crashes'}`,
      names: [app],
      async inject() {
        pods.troubles.push((pod) => pod.spec.containers[0]!.image.endsWith(`/${app}:1.999.0`) && trouble);
        await release(lab, workloads.get(app)!, 999);
      },
      shows: () => hasEvent(scene, app, reason) && isShort(scene, app),
    };
  },

  'configmap-deleted'(scene) {
    const { app, need, after } = victimOf(scene);
    return {
      what: `ConfigMap shop/${app}-config is deleted, and ${need}`,
      names: [app],
      inject: () => after(() => scene.lab.api.remove('ConfigMap', `shop/${app}-config`)),
      shows: () => hasEvent(scene, app, 'FailedMount') && isShort(scene, app),
    };
  },

  unschedulable(scene) {
    const { lab, dice, workloads, pods } = scene;
    const app = dice.pick(['checkout', 'catalog', 'mailer']);
    const nodeSelector = { 'example.com/pool': 'retired' };
    return {
      what: `${app} is moved to a node pool that does not exist`,
      names: [app],
      inject: () => lab.api.patch('Deployment', workloads.get(app)!.id, { spec: { template: { spec: { nodeSelector } } } }),
      shows: () => pods.of(app).some(({ status }) => status?.conditions?.some(({ reason }) => reason === 'Unschedulable')),
    };
  },

  'cronjob-fails': ({ lab, pods, anyHost }) => ({
    what: `every Job of CronJob batch/billing-export fails, the first on ${anyHost.name}`,
    names: ['billing-export'],
    target: anyHost.name,
    async inject() {
      pods.troubles.push((pod) => appOf(pod) === 'billing-export' && { at: 'run', seconds: 4, exitCode: 1, reason: 'Error' });
      await runCronJob(lab, 'batch/billing-export', 'next', { nodeSelector: { 'kubernetes.io/hostname': anyHost.name } });
    },
    shows: () => lab.api.all('Job').some((job) => job.metadata.name.startsWith('billing-export') && isTrue(job, 'Failed')),
  }),

  'left-scaled-to-zero'({ lab, dice, workloads, pods }) {
    const app = dice.pick(['coredns', 'checkout', 'ledger', 'db-operator']);
    return {
      what: `${app} was scaled to zero for the maintenance, and stays there`,
      names: [app, ...(app === 'coredns' ? ['kube-dns'] : [])],
      whileOff: true,
      inject: () => scale(lab, workloads.get(app)!, 0),
      shows: () => pods.of(app).length === 0,
    };
  },

  'workload-pruned'({ lab, dice, workloads, pods }) {
    const app = dice.pick(['kube-proxy', 'csi-node', 'coredns', 'storefront', 'checkout']);
    const { kind, id } = workloads.get(app)!;
    return {
      what: `${kind} ${id} is deleted, but not what depends on it`,
      names: [app, ...({ coredns: ['kube-dns'], storefront: ['website'], 'csi-node': ['disk.csi.example.com'] }[app] ?? [])],
      inject: () => lab.api.remove(kind, id),
      shows: () => pods.of(app).length === 0,
    };
  },
};
