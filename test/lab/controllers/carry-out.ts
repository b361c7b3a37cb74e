import { setTimeout as pause } from 'node:timers/promises';
import type { ControlPlane } from './control-plane.js';
import type { Kubelets } from './kubelets.js';

/** The fields of a plan step that the lab executes. */
export interface Step {
  readonly action: 'drain' | 'cordon' | 'uncordon' | 'reboot' | 'shutdown' | 'start' | 'wait' | 'scale' | 'delete' | 'taint' | 'rollout';
  readonly nodes?: readonly number[];
  /** Seconds, as `20s`. */
  readonly duration?: string;
  readonly flags?: {
    readonly force?: boolean;
    readonly ignoreDaemonsets?: boolean;
    readonly deleteEmptydirData?: boolean;
    readonly timeout?: string;
    readonly podSelector?: string;
  };
  readonly workload?: string;
  readonly replicas?: number;
  /** Of `delete`: whose pods. */
  readonly pods?: string;
  readonly taint?: string;
}

/** What kubectl said of a drain. */
export interface DrainResult {
  readonly node: string;
  /** Milliseconds from the plan's start. */
  readonly from: number;
  readonly to: number;
  readonly failed: boolean;
  /** Whether the eviction API refused because of a budget. */
  readonly refused: boolean;
}

const seconds = (text = '0s') => Number.parseFloat(text) * 1000;

/** Does to a real control plane what a plan says, one step after the other, as an operator would. */
export async function carryOut(
  steps: readonly Step[],
  plane: ControlPlane,
  kubelets: Kubelets,
  namespace: string,
  nameOf: (node: number) => string,
): Promise<readonly DrainResult[]> {
  const began = Date.now();
  const now = () => Date.now() - began;
  const drained: DrainResult[] = [];
  const kubectl = async (...args: string[]) => {
    const result = await plane.kubectl(args);
    if (result.status !== 0) throw new Error(`kubectl ${args.join(' ')}: ${result.err}`);
  };
  for (const step of steps) {
    const nodes = (step.nodes ?? []).map(nameOf);
    if (step.action === 'drain') {
      const { force, ignoreDaemonsets, deleteEmptydirData, timeout, podSelector } = step.flags ?? {};
      const drain = async (node: string) => {
        const from = now();
        const { status, err } = await plane.kubectl([
          'drain',
          node,
          ...(force === true ? ['--force'] : []),
          ...(ignoreDaemonsets === true ? ['--ignore-daemonsets'] : []),
          ...(deleteEmptydirData === true ? ['--delete-emptydir-data'] : []),
          ...(podSelector === undefined ? [] : [`--pod-selector=${podSelector}`]),
          `--timeout=${timeout ?? '0s'}`,
        ]);
        drained.push({ node, from, to: now(), failed: status !== 0, refused: err.includes('disruption budget') });
      };
      await Promise.all(nodes.map(drain));
    } else if (step.action === 'reboot') {
      for (const node of nodes) kubelets.down(node);
      await pause(seconds(step.duration));
      for (const node of nodes) kubelets.up(node);
    } else if (step.action === 'shutdown') nodes.forEach(kubelets.down);
    else if (step.action === 'start') nodes.forEach(kubelets.up);
    else if (step.action === 'wait') await pause(seconds(step.duration));
    else if (step.action === 'scale') {
      await kubectl('-n', namespace, 'scale', step.workload!.toLowerCase(), `--replicas=${step.replicas}`);
    } else if (step.action === 'rollout') {
      for (const args of [['restart'], ['status', '--timeout=90s']])
        await kubectl('-n', namespace, 'rollout', ...args, step.workload!.toLowerCase());
    } else if (step.action === 'delete')
      await kubectl('-n', namespace, 'delete', 'pods', '-l', `app=${step.pods!.split('/')[1]}`, '--wait=false');
    else if (step.action === 'taint') await kubectl('taint', 'node', ...nodes, step.taint!);
    else for (const node of nodes) await kubectl(step.action, node);
  }
  return drained;
}
