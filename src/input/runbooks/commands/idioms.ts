/** Sequences of calls on one host that are simulated as a single step. */
import { isDocker, isRuntime } from '../../../kubernetes/platforms/components.js';
import { type Call, risksOf } from '../../../model/effects.js';
import type { StepDraft } from '../../../model/step-document.js';
import { parkedBy, returnedBy } from './parked-manifests.js';
import { traitsOf } from './programs.js';

/** The downtime of a component that is started again right after it has stopped. */
const BRIEF_DOWNTIME = { least: '5s', likely: '15s', most: '30s' };
/** The same for a container that the kubelet has to replace. Measured with `npm run lab -- restarts`. */
export const CONTAINER_DOWNTIME = { least: '5s', likely: '15s', most: '40s' };
/** After SIGTERM, nothing kills an API server that waits for its watches to end. Measured with `npm run lab -- restarts`. */
export const SIGNAL_DOWNTIME = { least: '5s', likely: '80s', most: '100s' };
const BEFORE_REBOOT = /^(?:needs-restarting|sleep|sync|test|\[)$/;

/** The step that a call performs on its host; empty if there is none. */
export function hostStepOf(call: Call | undefined): StepDraft {
  if (call?.effect.kind === 'host-step') return call.effect.document;
  if (call?.effect.kind !== 'manifests' || call.effect.component === undefined) return {};
  const { component, operation } = call.effect;
  // The command only changes a file, and the kubelet acts on that later.
  return { action: 'restart', component, async: true, ...(operation !== 'restart' && { operation }) };
}

/** The step of the last call, if the calls before it only prepare it. */
export function preparedStep(calls: readonly Call[]): StepDraft | undefined {
  const step = hostStepOf(calls.at(-1));
  return 'action' in step && calls.slice(0, -1).every((call) => prepares(call, step)) ? step : undefined;
}

function prepares(call: Call, { action, component }: StepDraft): boolean {
  const { program, subcommand, effect } = call;
  const upgrades = traitsOf(program).managesPackages === true && risksOf([call]).every(({ kind }) => kind === 'routine');
  if (action === 'reboot') {
    const stopsUnit = program === 'systemctl' && subcommand === 'stop' && !call.unknownFlags;
    return stopsUnit || upgrades || BEFORE_REBOOT.test(program);
  }
  if (program === 'systemctl') return subcommand === 'daemon-reload';
  return (isRuntime(String(component)) || isDocker(String(component))) && upgrades && effect.kind !== 'unknown';
}

/** `affects` and `duration` of a command that stops components and has them started again. */
export const temporaryStop = (calls: readonly Call[]): StepDraft | undefined => movedManifests(calls) ?? stoppedUnit(calls);

/** https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#manual-certificate-renewal */
function movedManifests(calls: readonly Call[]): StepDraft | undefined {
  const [away, pause, back] = calls.map(({ effect }) => effect);
  if (calls.length !== 3 || away?.kind !== 'manifests' || pause?.kind !== 'sleep' || back?.kind !== 'manifests') return undefined;
  const parked = parkedBy(calls[0]!);
  if (parked.length === 0 || returnedBy(calls[2]!, parked).length < parked.length) return undefined;
  return {
    affects: { components: away.component === undefined ? ['etcd', 'kube-apiserver'] : [away.component] },
    duration: pause.duration,
  };
}

function stoppedUnit(calls: readonly Call[]): StepDraft | undefined {
  const [stop, start] = [hostStepOf(calls[0]), hostStepOf(calls.at(-1))];
  if (calls.length < 3 || calls[0]!.program !== 'systemctl') return undefined;
  if (stop.component === undefined || stop.operation !== 'stop' || start.operation !== 'start' || stop.component !== start.component)
    return undefined;
  return { affects: { components: [stop.component] }, ...(calls.every(({ immediate }) => immediate) && { duration: BRIEF_DOWNTIME }) };
}

/** Containers of static Pods that are stopped by name, which the kubelet restarts. */
export function stoppedContainers(calls: readonly Call[]): StepDraft | undefined {
  const kinds = calls.map(({ effect }) => effect.kind);
  if (!kinds.includes('stop-containers') || kinds.includes('host-step')) return undefined;
  const selecting = calls.filter(({ effect }) => effect.kind === 'read-only' || effect.kind === 'stop-containers');
  const components = [...new Set(selecting.flatMap(({ staticPods = [] }) => staticPods))];
  const isSignalled = components.includes('kube-apiserver') && !selecting.some(({ program }) => program === 'crictl');
  const duration = isSignalled ? SIGNAL_DOWNTIME : CONTAINER_DOWNTIME;
  return components.length === 0 ? undefined : { affects: { components }, duration, async: true };
}
