import type { Range } from '../../../model/duration.js';
import { memoize } from '../../../model/memoize.js';
import type { Place } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { Host } from './population.js';
import { OPTION_PLACEHOLDER } from '../engine/questions.js';

/** How a host went down. */
export interface HostStop {
  /** Nothing stops: a load balancer only discards connections. */
  readonly isDeletion?: true;
  readonly at: number;
  readonly abrupt: boolean;
  readonly step: string;
  readonly place: Place;
  /** The address is released too, so open connections to it never get a reply. */
  readonly gone: boolean;
  /** The step takes the node out of the load balancers of its cloud before anything stops. */
  readonly isDeregistered?: true;
  /** The process that stops, if the host stays up. */
  readonly process?: string;
  /** Set if nothing stops: this load balancer host has returned and takes its address back from the standby. */
  readonly returns?: string;
  /** Set if the host keeps running without a network: when its link is up again. */
  readonly cutUntil?: number;
  /** Of such a cut: the node was drained before. */
  readonly wasDrained?: boolean;
}

/** The state of one host. After a stop, its kernel responds before its node is Ready. The exact time is only chosen if it matters. */
export interface Machine {
  readonly host: Host;
  readonly up: boolean;
  /** Whether its kube-apiserver serves: the host is up and the process is running. */
  readonly serving: boolean;
  readonly stop: HostStop | undefined;
  /** Why kube-apiserver does not serve although the host is up. */
  readonly halted: Cause | undefined;
  /** kube-apiserver hangs. Its port still accepts connections, so load balancers do not retry on another member. */
  readonly hangs: boolean;
  /** Whether the kernel responds at that time. The answer is fixed for the rest of the run. */
  readonly answersAt: (time: number) => boolean;
  /** Whether the kernel responds at that time in every scenario. Makes no choice. */
  readonly certainlyAnswersAt: (time: number) => boolean;
  /** Chooses the time at which the kernel responds again. Undefined if no step starts the host. */
  readonly answersFrom: () => number | undefined;
  /** Runs an action once, when the host is Ready again. */
  readonly whenBack: (action: () => void) => void;
}

export interface Machines {
  /** Increases with every change of any host. */
  readonly version: number;
  readonly get: (name: string) => Machine | undefined;
  readonly all: readonly Machine[];
  /** The machines that are not up, in the order of `all`. */
  readonly down: () => readonly Machine[];
  /** The machines whose last stop removed or replaced them. */
  readonly removed: () => readonly Machine[];
  /** Those of the hosts whose API server does not serve, in the given order. The cost depends on their number, not on that of `hosts`. */
  readonly idleOf: (hosts: readonly string[]) => readonly Machine[];
  readonly stop: (name: string, stop: HostStop, kernel: Range | undefined) => void;
  readonly ready: (name: string) => void;
  /** Takes a host's kube-apiserver out of service for a cause. `undefined` puts it back. */
  readonly serve: (name: string, halted: Cause | undefined, how?: Halt) => void;
}

export interface Halt {
  readonly hangs?: boolean;
}

/**
 * All hosts start up, except those that the plan adds, which are down and have no `stop`. In `stop()`, `kernel` is the time from the stop
 * until the kernel responds, or undefined if the step leaves the host down.
 */
export function createMachines(hosts: ReadonlyMap<string, Host>, choices: ScenarioChoices): Machines {
  const machines = new Map<string, ReturnType<typeof startMachine>>();
  for (const host of hosts.values()) machines.set(host.name, startMachine(host, choices));
  const idle = new Set<Machine>([...machines.values()].filter(({ serving }) => !serving));
  const names = namesOf(hosts);
  const machinesOf = memoize((some: readonly string[]) => some.flatMap((host) => machines.get(host) ?? []));
  const removed = new Set<Machine>();
  let down: readonly Machine[] | undefined;
  const change = (name: string, action: (machine: ReturnType<typeof startMachine>) => void) => {
    const machine = machines.get(name);
    if (!machine) return;
    action(machine);
    if (machine.serving) idle.delete(machine);
    else idle.add(machine);
    if (machine.stop?.gone) removed.add(machine);
    else removed.delete(machine);
    down = undefined;
    all.version++;
  };
  const all: { version: number } & Omit<Machines, 'version'> = {
    version: 0,
    get: (name) => machines.get(name),
    all: [...machines.values()],
    down: () => (down ??= all.idleOf(names).filter(({ up }) => !up)),
    removed: () => [...removed],
    idleOf(hosts) {
      if (idle.size === 0) return NO_MACHINES;
      const ranks = ranksOf(hosts);
      // A host that is listed twice counts twice.
      if (ranks.size < hosts.length || hosts.length < idle.size) return machinesOf(hosts).filter(({ serving }) => !serving);
      const found = [...idle].filter(({ serving, host: { name } }) => !serving && ranks.has(name));
      return found.length < 2 ? found : found.sort((a, b) => ranks.get(a.host.name)! - ranks.get(b.host.name)!);
    },
    stop: (name, stop, kernel) => change(name, (machine) => machine.goDown(stop, kernel)),
    ready: (name) => change(name, (machine) => machine.comeUp()),
    serve: (name, halted, how = {}) => change(name, (machine) => machine.serve(halted, how)),
  };
  return all;
}

const NO_MACHINES: readonly Machine[] = [];
const namesOf = memoize((hosts: ReadonlyMap<string, Host>): readonly string[] => [...hosts.keys()]);
const ranksOf = memoize((hosts: readonly string[]): ReadonlyMap<string, number> => new Map(hosts.map((host, rank) => [host, rank])));

/** Why a host's API server is or was down: what stopped the process, else the host's last stop. Empty if it never stopped. */
export function stopCause(machines: Machines, host: string): readonly Cause[] {
  const machine = machines.get(host);
  if (machine?.up && machine.halted) return [machine.halted];
  const stop = machine?.stop;
  if (!stop) return NO_CAUSES;
  let known = stopCauses.get(machine);
  if (known?.stop !== stop)
    stopCauses.set(
      machine,
      (known = {
        stop,
        causes: [
          {
            at: stop.at,
            event: describeStop(host, stop),
            nodes: [host],
            label: stop.cutUntil === undefined ? `${describeStopped(host, stop)} goes down` : `${host} is cut off`,
            place: stop.place,
          },
        ],
      }),
    );
  return known.causes;
}

/** Names what stops: the host, or `docker on worker-1`. */
export const describeStopped = (host: string, { process }: HostStop): string => (process === undefined ? host : `${process} on ${host}`);

/** The stop as a clause. */
export const describeStop = (host: string, stop: HostStop): string =>
  `${describeStopped(host, stop)} ${stop.cutUntil === undefined ? 'stops' : 'is cut off the network'}`;

/** Caches the cause of each host's last stop, which observers ask for after every step of the clock. */
const stopCauses = new WeakMap<Machine, { readonly stop: HostStop; readonly causes: readonly Cause[] }>();
const NO_CAUSES: readonly Cause[] = [];

function startMachine(host: Host, choices: ScenarioChoices) {
  /** The remaining range for the time at which the kernel responds again. */
  let kernel: { least: number; likely: number; most: number } | undefined;
  let waiting: (() => void)[] = [];

  /** Decides whether the kernel responds by `time`, and narrows the range accordingly. */
  function respondsBy(time: number): boolean {
    if (!kernel) return false;
    if (kernel.most <= time) return true;
    if (kernel.least > time) return false;
    const answer = choices.pick({
      key: `kernel ${host.name} ${machine.stop!.step} by ${time - machine.stop!.at}`,
      kind: 'timing',
      options: ['yes', 'no'],
      likely: kernel.likely <= time ? 0 : 1,
      what: `${host.name}'s kernel responds again in time`,
      clauses: [`${host.name}'s kernel responds again in time`, `${host.name}'s kernel does not respond again in time`],
      place: machine.stop!.place,
    });
    kernel =
      answer === 0
        ? { ...kernel, most: time, likely: Math.min(kernel.likely, time) }
        : { ...kernel, least: time + 1, likely: Math.max(kernel.likely, time + 1) };
    return answer === 0;
  }

  const machine = {
    host,
    up: host.joins !== true,
    serving: host.joins !== true,
    stop: undefined as HostStop | undefined,
    halted: undefined as Cause | undefined,
    hangs: false,
    answersAt: (time: number) => machine.stop?.gone !== true && (machine.up || respondsBy(time)),
    certainlyAnswersAt: (time: number) => machine.stop?.gone !== true && (machine.up || (kernel !== undefined && kernel.most <= time)),
    answersFrom() {
      const { up, stop } = machine;
      if (stop?.gone) return undefined;
      if (up || !kernel) return up ? 0 : undefined;
      const what = `${host.name}'s kernel responds again`;
      const from = choices.range(
        `kernel ${host.name} ${stop!.step}`,
        kernel,
        { what, clause: `${what} after ${OPTION_PLACEHOLDER}` },
        stop!.place,
      );
      kernel = { least: from, likely: from, most: from };
      return from;
    },
    goDown(next: HostStop, range: Range | undefined) {
      machine.up = machine.serving = false;
      machine.stop = next;
      kernel = range && { least: next.at + range.least, likely: next.at + range.likely, most: next.at + range.most };
    },
    comeUp() {
      // The end of a network cut starts no process.
      if (machine.up || machine.stop?.cutUntil === undefined) machine.halted = undefined;
      machine.up = true;
      machine.serving = machine.halted === undefined;
      kernel = undefined;
      const due = waiting;
      waiting = [];
      for (const action of due) action();
    },
    whenBack(action: () => void) {
      if (!machine.stop?.gone) waiting.push(action);
    },
    serve(cause: Cause | undefined, { hangs = false }: Halt) {
      machine.halted = cause;
      machine.hangs = hangs;
      machine.serving = machine.up && cause === undefined;
    },
  };
  return machine;
}
