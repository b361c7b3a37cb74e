/** Follows a plan in order, to find the work after which a node is rebooted and then seen to be Ready. */
import type { Gate, ActionStep, Step } from '../../../model/plan.js';
import { clusterGateSettleTime } from '../../../kubernetes/addons/recovery.js';
import { hasTrait } from '../../../model/actions.js';

/** `stopping`: the reboot has begun, but the API may still report the node as Ready. `stopped`: a Ready node has booted again. */
type Phase = 'worked' | 'stopping' | 'stopped' | 'ready' | 'unchecked';

/** The gates that pass only after a node has gone down. */
const SEES_REBOOT: readonly Gate[] = ['node-not-ready', 'node-rebooted', 'host-down'];
/** The longer default of --node-monitor-grace-period (kubernetes#126287), in milliseconds. */
const GRACE_PERIOD = 50_000;

interface RebootGates {
  readonly worked: (step: ActionStep, nodes: readonly string[]) => void;
  /** Records an action with its gates and its wait. */
  readonly acted: (step: ActionStep, nodes: readonly string[]) => void;
  /** Records the gates and the wait of a step. Without nodes, the gates check every node. */
  readonly waited: (step: Step, nodes: readonly string[]) => void;
  /** The plan continues with other nodes, so a later gate on these nodes comes too late. */
  readonly movedOn: (nodes: readonly string[]) => void;
  readonly isGated: (work: ActionStep) => boolean;
}

export function trackRebootGates(): RebootGates {
  /** For each step of work, the phase of the nodes that are not yet Ready. */
  const open = new Map<ActionStep, Map<string, Phase>>();
  const gated = new Set<ActionStep>();

  /** An empty list of nodes means every node. */
  function advance(nodes: readonly string[], from: readonly Phase[], to: Phase): void {
    for (const [work, phases] of open) {
      const candidates = nodes.length > 0 ? nodes : [...phases.keys()];
      const reached = candidates.filter((node) => from.some((phase) => phases.get(node) === phase));
      for (const node of reached)
        if (to === 'ready') phases.delete(node);
        else phases.set(node, to);
      if (phases.size === 0) gated.add(work);
      if (phases.size === 0 || (to === 'unchecked' && reached.length > 0)) open.delete(work);
    }
  }

  const movedOn = (nodes: readonly string[]): void => advance(nodes, ['stopping', 'stopped'], 'unchecked');

  function paused(milliseconds: number | undefined): void {
    if (milliseconds !== undefined && milliseconds >= GRACE_PERIOD) advance([], ['stopping'], 'stopped');
  }

  function waited(step: Step, nodes: readonly string[]): void {
    for (const gate of step.gates) {
      const settleTime = typeof gate === 'object' ? clusterGateSettleTime(gate.command) : undefined;
      paused(settleTime);
      if (SEES_REBOOT.includes(gate)) advance(nodes, ['stopping'], 'stopped');
      if (gate === 'node-ready') advance(nodes, ['stopped'], 'ready');
      if (settleTime !== undefined) advance([], ['stopped'], 'ready');
    }
    paused(step.wait?.least);
  }

  function acted(step: ActionStep, nodes: readonly string[]): void {
    if (step.action === 'drain') movedOn([]);
    if (step.action === 'wait') paused(step.duration?.least);
    if (hasTrait(step.action, 'stopsHost')) advance(nodes, ['worked', 'stopped'], step.async ? 'stopping' : 'stopped');
    waited(step, nodes);
  }

  return {
    worked: (step, nodes) => void open.set(step, new Map(nodes.map((node) => [node, 'worked']))),
    acted,
    waited,
    movedOn,
    isGated: (work) => gated.has(work),
  };
}
