/** Changes by tenants that fail, which the gate should list and pass, and two coincidences. */
import { isTrue } from '../api.js';
import { appOf } from '../pods.js';
import { createWorkload, isRolledOut, jobSpec, release, runCronJob, scale, type Workload } from '../workloads.js';
import { type Fault, hasEvent, type Scene } from './fault.js';

const CRASH = { at: 'run', seconds: 2, exitCode: 1, reason: 'Error' } as const;
const pinned = ({ anyHost }: Scene) => ({ nodeSelector: { 'kubernetes.io/hostname': anyHost.name } });
const tenantOf = (scene: Scene, app: string): Workload => ({
  kind: 'Deployment',
  id: `tenant/${app}`,
  spec: { replicas: 2 },
  pod: pinned(scene),
  service: {},
});

function pinnedJob(scene: Scene, app: string) {
  const { template } = jobSpec(app, 60);
  return { backoffLimit: 0, template: { ...template, spec: { ...template.spec, ...pinned(scene) } } };
}

/** Creates what the tenants run before the maintenance, on `anyHost`. */
export async function createTenants(scene: Scene) {
  const { lab } = scene;
  await lab.api.create('Namespace', 'tenant');
  await lab.until('the namespace', () => lab.api.get('ServiceAccount', 'tenant/default'));
  await createWorkload(lab, tenantOf(scene, 'wiki'));
  await lab.api.create('CronJob', 'tenant/digest', { spec: { schedule: '0 0 29 2 *', jobTemplate: { spec: pinnedJob(scene, 'digest') } } });
  await lab.until('the tenant', () => isRolledOut(lab.api.get('Deployment', 'tenant/wiki')));
}

function crashing(scene: Scene, app: string, what: string, start: () => unknown, shows: () => unknown): Fault {
  const inject = () => (scene.pods.troubles.push((pod) => appOf(pod) === app && CRASH), start());
  return { what, names: [app], inject, shows };
}
const hasFailed = (scene: Scene, job: string) => () => isTrue(scene.lab.api.get('Job', `tenant/${job}`), 'Failed');

export const TENANT_FAULTS: Record<string, (scene: Scene) => Fault> = {
  'ci-run-fails': (scene) =>
    crashing(
      scene,
      'build',
      'a Job of a tenant fails',
      () => scene.lab.api.create('Job', 'tenant/build', { spec: pinnedJob(scene, 'build') }),
      hasFailed(scene, 'build'),
    ),

  'scheduled-run-fails': (scene) =>
    crashing(
      scene,
      'digest',
      'a run of a CronJob fails',
      () => runCronJob(scene.lab, 'tenant/digest', 'next'),
      hasFailed(scene, 'digest-next'),
    ),

  'new-app-crashes': (scene) =>
    crashing(
      scene,
      'scratch',
      'a new Deployment crashes',
      () => createWorkload(scene.lab, tenantOf(scene, 'scratch')),
      () => hasEvent(scene, 'scratch', 'BackOff'),
    ),

  'app-crashes': (scene) =>
    crashing(
      scene,
      'wiki',
      'an unchanged Deployment begins to crash',
      () => {},
      () => hasEvent(scene, 'wiki', 'BackOff'),
    ),

  'image-missing': (scene) => ({
    what: 'a tenant rolls out a tag that does not exist',
    names: ['wiki'],
    async inject() {
      scene.pods.troubles.push((pod) => pod.spec.containers[0]!.image.endsWith('/wiki:1.999.0') && { at: 'pull', message: 'not found' });
      await release(scene.lab, tenantOf(scene, 'wiki'), 999);
    },
    shows: () => hasEvent(scene, 'wiki', 'Failed'),
  }),

  'bad-variable': (scene) => ({
    what: 'a tenant sets a variable that crashes its application',
    names: ['wiki'],
    async inject() {
      const { api } = scene.lab;
      const [container] = api.get('Deployment', 'tenant/wiki')!.spec.template!.spec.containers;
      const containers = [{ ...container, env: [{ name: 'THEME', value: 'missing' }] }];
      scene.pods.troubles.push((pod) => appOf(pod) === 'wiki' && 'env' in pod.spec.containers[0]! && CRASH);
      await api.patch('Deployment', 'tenant/wiki', {
        spec: { template: { spec: { containers } } },
      });
    },
    shows: () => hasEvent(scene, 'wiki', 'BackOff'),
  }),

  'scaled-to-zero': (scene) => ({
    what: 'a tenant scales its Deployment to zero',
    names: ['wiki'],
    inject: () => scale(scene.lab, tenantOf(scene, 'wiki'), 0),
    shows: () => scene.pods.of('wiki').length === 0,
  }),

  'app-deleted': (scene) => ({
    what: 'a tenant deletes its Deployment, and leaves the Service',
    names: ['wiki'],
    inject: () => scene.lab.api.remove('Deployment', 'tenant/wiki'),
    shows: () => scene.pods.of('wiki').length === 0,
  }),
};
