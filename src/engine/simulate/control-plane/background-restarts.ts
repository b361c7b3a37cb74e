/** What a health check sees of a static Pod whose restart the plan has only triggered. */
import type { ActionStep } from '../../../model/plan.js';
import type { World } from '../engine/world.js';

export interface BackgroundRestart {
  readonly step: ActionStep;
  readonly hosts: readonly string[];
}

const componentsOf = ({ action, component, affects }: ActionStep): readonly string[] =>
  action === 'restart' && component !== undefined ? [component] : (affects?.components ?? []);

export const affectsStaticPod = (step: ActionStep): boolean =>
  componentsOf(step).some((component) => component === 'kube-apiserver' || component === 'etcd');

export const restartsStaticPod = (step: ActionStep): boolean => step.operation !== 'stop' && affectsStaticPod(step);

/** An API server fails its readiness check during its shutdown delay, although it still serves. */
export const isApiserverRestarting = ({ restarts }: World, host: string): boolean =>
  [...restarts].some(({ step, hosts }) => hosts.includes(host) && componentsOf(step).includes('kube-apiserver'));
