/** Whether a wait would notice that a host has broken. */
import { clusterGateSettleTime } from '../../../../kubernetes/addons/recovery.js';
import { hasTrait } from '../../../../model/actions.js';
import { type Inventory, findNode, isControlPlane, isEtcdMachine } from '../../../../model/inventory.js';
import { isBalancerMachine } from '../../../../model/machines.js';
import { NodeSet, type NodePart } from '../../../../model/node-set.js';
import type { ActionStep, Gate } from '../../../../model/plan.js';
import { REBOOT_NOTICE_TIME } from '../../engine/timing.js';
import { notReadyDelay } from '../../nodes/eviction-policy.js';
import type { Batch } from '../../plan/batches.js';
import type { StepExecution } from '../../plan/executions.js';

/** The hosts of one step, from the moment at which they may have broken. */
export class Suspect {
  readonly execution: StepExecution;
  readonly #inventory: Inventory;
  readonly #unchecked: NodeSet;
  /** The nodes whose Ready condition cannot date from before the step. */
  readonly #fresh = new NodeSet();
  readonly #seenDown = new NodeSet();
  readonly #rebooted = new NodeSet();
  /** Only the waits of the plan count, and not the estimated durations of its commands. */
  #waited = 0;

  constructor(execution: StepExecution, inventory: Inventory) {
    this.execution = execution;
    this.#inventory = inventory;
    this.#unchecked = new NodeSet(execution.batch.parts);
  }

  get isNoticed(): boolean {
    return this.#unchecked.isEmpty();
  }

  pause(milliseconds: number): void {
    this.#waited += milliseconds;
  }

  act({ action, async, unawaited }: ActionStep, parts: readonly NodePart[]): void {
    if (hasTrait(action, 'discardsHost')) this.#unchecked.remove(parts);
    if (hasTrait(action, 'bootsHost')) this.#rebooted.add(parts);
    if (hasTrait(action, 'bootsHost') && !async && !unawaited) this.#fresh.add(parts);
  }

  /** The gate asks the host itself, so only a host that has yet to go down for a reboot gives a stale answer. */
  #checkInstances(parts: readonly NodePart[], delay: number): void {
    const { step } = this.execution;
    const mayBeStale = step.kind === 'action' && (step.async || step.unawaited) && this.#waited < delay && !this.#seenDown.hasAll(parts);
    if (!mayBeStale) this.#unchecked.remove(parts);
  }

  /** A static Pod that answers after a reboot shows that the kubelet and its runtime work. */
  #checkStaticPods(parts: readonly NodePart[]): void {
    const isServer = ({ entry }: NodePart): boolean => {
      const node = findNode(this.#inventory, entry);
      return node !== undefined && isControlPlane(node);
    };
    const hasGoneDown = (part: NodePart): boolean =>
      this.#fresh.has(part) || this.#seenDown.has(part) || this.#waited >= REBOOT_NOTICE_TIME.most;
    this.#unchecked.remove(parts.filter((part) => isServer(part) && this.#rebooted.has(part) && hasGoneDown(part)));
  }

  /** A gate without nodes checks all. With `continueAfter`, it does not stop the plan. */
  check(gate: Gate, batch: Batch, continueAfter = Infinity): void {
    const delay = notReadyDelay(this.#inventory);
    const own = this.execution.batch.parts;
    const parts = batch.count === 0 ? own : batch.parts;
    if (gate === 'host-down') this.#seenDown.add(parts);
    const seesStop = gate === 'node-not-ready' || gate === 'node-rebooted' || (gate === 'host-up' && this.#seenDown.hasAll(parts));
    if (seesStop && this.#waited + continueAfter >= delay) this.#fresh.add(parts);
    if (continueAfter < Infinity) return;
    if (gate === 'etcd-healthy') this.#unchecked.remove(own.filter((part) => isEtcdMachine(this.#inventory, part.entry)));
    if (gate === 'etcd-healthy' && this.#inventory.etcd?.topology === 'stacked') this.#checkStaticPods(own);
    if (gate === 'apiserver-ready') this.#checkStaticPods(parts);
    if (gate === 'lb-ready')
      this.#checkInstances(
        parts.filter(({ entry }) => isBalancerMachine(this.#inventory, entry)),
        delay,
      );
    const settleTime = typeof gate === 'object' ? clusterGateSettleTime(gate.command) : undefined;
    if (gate !== 'node-ready' && settleTime === undefined) return;
    this.pause(settleTime ?? 0);
    const nodes = (settleTime === undefined ? parts : own).filter(({ entry }) => findNode(this.#inventory, entry));
    this.#unchecked.remove(this.#waited >= delay ? nodes : nodes.flatMap((part) => this.#fresh.partsIn(part)));
  }
}
