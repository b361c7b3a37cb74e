/** Turns the requests and endpoint events of a round into figures. Times are in seconds since the round's first command. */
import type { EndpointEvent, Records, Request } from './records.js';

/**
 * A pod without a preStop hook can exit before kube-proxy has removed its endpoint. kube-proxy writes its rules at most once a second,
 * and the writing takes a moment. The kubelet can also learn of the deletion shortly before the lab's watch does.
 */
const RACE_MS = { before: 300, after: 1500 };

export interface Figures {
  readonly total: number;
  readonly failed: number;
  /** The failures that the race does not explain. */
  readonly lost: number;
  readonly firstFailure: number | null;
  readonly lastFailure: number | null;
  /** The longest time from a failed request until the same client's next success. */
  readonly gap: number;
  /** Whether a client was still failing when the traffic ended. */
  readonly stillFailing: boolean;
}

export interface Measurement extends Figures {
  /** Failures before the first command, which the figures leave out. Any such failure shows a fault of the lab. */
  readonly failedBefore: number;
  readonly clients: Readonly<Record<string, Figures>>;
}

const seconds = (ms: number) => Math.round(ms / 100) / 10;

/** The moments at which an endpoint became terminating, or vanished without that state. */
function withdrawals(events: readonly EndpointEvent[]): number[] {
  const liveIn = ({ endpoints }: EndpointEvent) => endpoints.filter(({ terminating }) => !terminating).map(({ uid }) => uid);
  return events
    .filter((event, index) => index > 0 && liveIn(events[index - 1]).some((uid) => !liveIn(event).includes(uid)))
    .map(({ at }) => at);
}

/** A success counts when its answer arrives, because a retransmitted SYN can rescue a request that was sent during the gap. */
function gapOf(requests: readonly Request[]) {
  const moments = requests.map(({ at, ms, ok }) => ({ ok, at: ok ? at + ms : at })).sort((a, b) => a.at - b.at);
  let longest = 0;
  let failingSince: number | undefined;
  for (const { at, ok } of moments) {
    longest = Math.max(longest, at - (failingSince ?? at));
    failingSince = ok ? undefined : (failingSince ?? at);
  }
  return { gap: seconds(longest), stillFailing: failingSince !== undefined };
}

export function measure({ round, requests, events }: Records, workload: string): Measurement {
  const exitsAtOnce = !round.withPreStop.includes(workload) && round.workloads.find(({ name }) => name === workload)?.stopSeconds === 0;
  const races = exitsAtOnce ? withdrawals(events.filter((event) => event.workload === workload)) : [];
  const isInRace = ({ at }: Request) => races.some((moment) => at >= moment - RACE_MS.before && at <= moment + RACE_MS.after);
  const countsOf = (rows: readonly Request[]) => {
    const failures = rows.filter(({ ok }) => !ok);
    return {
      total: rows.length,
      failed: failures.length,
      lost: failures.filter((row) => !isInRace(row)).length,
      firstFailure: failures.length > 0 ? seconds(failures[0].at) : null,
      lastFailure: failures.length > 0 ? seconds(failures.at(-1)!.at) : null,
    };
  };
  const all = requests.filter((row) => row.workload === workload);
  const counted = all.filter(({ at }) => at >= 0);
  const clients: Record<string, Figures> = {};
  for (const name of new Set(counted.map(({ client }) => client))) {
    const own = counted.filter(({ client }) => client === name);
    clients[name] = { ...countsOf(own), ...gapOf(own) };
  }
  return {
    ...countsOf(counted),
    gap: Math.max(0, ...Object.values(clients).map(({ gap }) => gap)),
    stillFailing: Object.values(clients).some(({ stillFailing }) => stillFailing),
    failedBefore: all.filter(({ at, ok }) => at < 0 && !ok).length,
    clients,
  };
}
