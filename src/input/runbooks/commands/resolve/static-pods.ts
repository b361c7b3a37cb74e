import { hasTrait } from '../../../../model/actions.js';
import { NO_TIME } from '../../../../model/duration.js';
import { type Call, callsOf, type CommandEffects } from '../../../../model/effects.js';
import type { Inventory } from '../../../../model/inventory.js';
import { type ActionStep, actionsOf, type Caveat, type Plan } from '../../../../model/plan.js';
import { omit } from '../../../../model/values.js';
import { CONTROLLERS, distributionOn } from '../../../../kubernetes/platforms/components.js';
import { platformOfService } from '../../../../kubernetes/platforms/detect.js';
import { afterCall, afterCreating, foldersCreatedBy, type ParkedManifest, parkedBy, returnedBy, STATIC_PODS } from '../parked-manifests.js';
import { soleEffect } from '../run-step.js';
import { hostsOf, inferredEffects, rewriteActions, simulatedAs, withCaveat } from './rewrite.js';

/** `stop` or `start` if a command moves all static Pod manifests away, or moves a pattern or a folder back. */
export function manifestsOperation({ calls, flow }: CommandEffects): string | undefined {
  const effect = soleEffect({ calls: calls.filter(({ program }) => program !== 'mkdir'), flow });
  return effect?.kind === 'manifests' && effect.component === undefined ? effect.operation : undefined;
}

const STOP_ORDER = ['kube-apiserver', ...CONTROLLERS, 'etcd'];

const UNKNOWN_MANIFEST: Caveat = {
  key: 'unknown manifest',
  severity: 'warning',
  message: 'the start is simulated, but this may not be the manifest that the plan has moved away, and its content is unknown',
  advice: 'move the same file back unchanged, or review the manifest and suppress this finding with a reason',
  incomplete: true,
};

/** One step for each component. The last stands for the command. */
function onStaticPods(step: ActionStep, operation: string, components: readonly string[]): ActionStep[] {
  const restart = simulatedAs(step, { action: 'restart', operation, component: components.at(-1)!, async: step.async ?? true });
  const { wait: _wait, caveats: _caveats, ...before } = restart;
  const implied = { ...before, gates: [], duration: NO_TIME, unwritten: true as const };
  return [...components.slice(0, -1).map((component) => ({ ...implied, id: `${step.id}/${component}`, component })), restart];
}

/**
 * Moving all manifests, as for an etcd restore or new certificates, stops the whole control plane of a host. A move in the other direction
 * starts the components whose manifests it matches. If it matches none, it is a doubt.
 */
export function withManifests(plan: Plan, inventory: Inventory): Plan {
  /** By host. */
  const parked = new Map<string, ParkedManifest[]>();
  const folders: string[] = [];

  /** The manifests that a call brings back to the host. */
  function follow(host: string, call: Call, created: readonly string[]): ParkedManifest[] {
    const before = (parked.get(host) ?? []).map((one) => afterCreating(one, created));
    const returned = returnedBy(call, before);
    const left = before.filter((one) => !returned.includes(one));
    parked.set(host, call.effect.kind === 'manifests' ? [...left, ...parkedBy(call, folders)] : left.map((one) => afterCall(one, call)));
    return returned;
  }

  return rewriteActions(plan, (step, batch) => {
    const calls = callsOf(step);
    const created = foldersCreatedBy(step.command ?? '');
    folders.push(...created);
    const move = calls.findLast(({ effect }) => effect.kind === 'manifests');
    if (!move && (parked.size === 0 || calls.length === 0)) return undefined;
    const returned = hostsOf(step.nodes ?? batch, inventory).map((host) => calls.flatMap((call) => follow(host, call, created)));
    const operation = step.action === 'restart' ? step.operation : manifestsOperation(inferredEffects(step));
    if (!move || operation === undefined) return undefined;
    // Without its command, the move of one manifest says nothing about the other static Pods.
    const own = step.action === 'restart' && !move.edit ? omit(step, ['command', 'effects']) : step;
    if (operation === 'stop') return step.action === 'run' ? onStaticPods(step, operation, STOP_ORDER) : [own];
    const components = STATIC_PODS.filter((name) => returned.flat().some(({ component }) => component === name));
    const isUnchanged = (own: readonly ParkedManifest[]): boolean => own.filter(({ isChanged }) => !isChanged).length === components.length;
    const isExact = components.length > 0 && returned.every(isUnchanged);
    // The edit of a manifest is judged by its content.
    const start = isExact || move.edit ? own : withCaveat(own, UNKNOWN_MANIFEST);
    if (step.action === 'restart') return [start];
    return onStaticPods(start, operation, components.length > 0 ? components : STATIC_PODS);
  });
}

/** Our own estimate for `systemctl stop kubelet`. The default duration is that of a whole restart, during which the node would go NotReady. */
const UNIT_STOP = { least: 1000, likely: 1000, most: 1000 };
const supervisesPods = (component: string | undefined): boolean =>
  component === 'kubelet' || (platformOfService(component)?.keepsStaticPods === true && distributionOn(component) !== 'agents');

const stopsOneContainer = (step: ActionStep): boolean =>
  step.action === 'run' && step.affects?.components?.length === 1 && callsOf(step).some(({ effect }) => effect.kind === 'stop-containers');

/** A static Pod whose container is stopped while the kubelet is down stays down, until the kubelet or the host starts again. */
export function withUnsupervisedPods(plan: Plan): Plan {
  /** By the target on which the kubelet is stopped: the components that were stopped since. */
  const unsupervised = new Map<string, string[]>();
  const actions = actionsOf(plan.steps);
  const beforeStops = new Set(actions.filter((_, index) => index + 1 < actions.length && stopsOneContainer(actions[index + 1]!)));
  return rewriteActions(plan, (step, batch) => {
    const isSupervisor = step.action === 'restart' && supervisesPods(step.component);
    if (!isSupervisor && unsupervised.size === 0) return undefined;
    const target = JSON.stringify(step.nodes ?? batch);
    const stopped = unsupervised.get(target);
    if (isSupervisor && step.operation === 'stop') unsupervised.set(target, stopped ?? []);
    else if (isSupervisor || hasTrait(step.action, 'stopsHost')) unsupervised.delete(target);
    if (isSupervisor && step.operation === 'stop' && beforeStops.has(step)) return [{ duration: UNIT_STOP, ...step }];
    if (stopped && stopsOneContainer(step)) {
      const { affects, ...rest } = step;
      stopped.push(affects!.components![0]!);
      return [simulatedAs(rest, { action: 'restart', operation: 'stop', component: stopped.at(-1)! })];
    }
    if (!isSupervisor || step.operation === 'stop' || !stopped?.length) return undefined;
    const {
      wait: _wait,
      caveats: _caveats,
      ...start
    } = { ...step, operation: 'start', gates: [], duration: NO_TIME, unwritten: true as const };
    return [...stopped.map((component) => ({ ...start, id: `${step.id}/${component}`, component })), step];
  });
}
