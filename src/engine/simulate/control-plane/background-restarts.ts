/** What a health check sees of a static Pod whose restart the plan has only triggered. */
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { MANIFEST_NOTICE_TIME } from '../engine/timing.js';
import type { World } from '../engine/world.js';

export interface BackgroundRestart {
  readonly step: ActionStep;
  readonly hosts: readonly string[];
  readonly from: number;
}

const componentsOf = ({ action, component, affects }: ActionStep): readonly string[] =>
  action === 'restart' && component !== undefined ? [component] : (affects?.components ?? []);

export const restartsStaticPod = (step: ActionStep): boolean =>
  step.operation !== 'stop' && componentsOf(step).some((component) => component === 'kube-apiserver' || component === 'etcd');

/** The kubelet first has to read a changed manifest. A step that states its downtime, as a stop of the container does, begins at once. */
function isUnnoticed({ clock, choices }: World, { step, from }: BackgroundRestart): boolean {
  if (step.action !== 'restart' || step.operation !== undefined || step.duration !== undefined) return false;
  const elapsed = clock.now - from;
  if (elapsed >= MANIFEST_NOTICE_TIME.most) return false;
  const question = { what: `how long the old ${step.component} passes health checks after ${step.id}` };
  return elapsed < choices.range(`notice ${step.id}`, MANIFEST_NOTICE_TIME, question, placeOf(step, 'action'));
}

/** The hosts on which a health check still reaches the old process, and so passes although the restart is yet to come. */
export const hostsWithOldProcess = (world: World): string[] =>
  [...world.restarts].flatMap((restart) => (isUnnoticed(world, restart) ? restart.hosts : []));

/** An API server fails its readiness check during its shutdown delay, although it still serves. */
export const isApiserverRestarting = ({ restarts }: World, host: string): boolean =>
  [...restarts].some(({ step, hosts }) => hosts.includes(host) && componentsOf(step).includes('kube-apiserver'));
