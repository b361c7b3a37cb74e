/** Prints the figures of both oracles, each with its denominator. */
import type { StoreResults } from './store-round.js';
import type { SurgeResults } from './surge-round.js';

const share = <T>(rows: readonly T[], test: (row: T) => boolean) => `${rows.filter(test).length} of ${rows.length}`;

/** Returns the reasons for which the run fails. A false alarm is only counted. */
export function reportStores({ stores, advised, stateless, drained, leaked, problems }: StoreResults): string[] {
  const rows = stores.map((store) => ({ ...store, steps: advised.filter(({ name }) => name === store.name) }));
  const describe = ({ isLost, isSplit }: (typeof advised)[number]) =>
    [isLost && 'lost', isSplit && 'split'].filter(Boolean).join(' and ') || 'kept';
  for (const { name, software, volume, signs, steps } of rows) {
    const drains = drained.filter((one) => one.name === name);
    const outcomes = [
      ...steps.map((step) => `after ${step.source} ${describe(step)}`),
      ...drains.map(({ isLost, isNamed }) => `after the drain ${isLost ? 'lost' : 'kept'}, ${isNamed ? 'named' : 'not named'}`),
    ];
    console.log(`${name} (${software}, ${volume}; shows ${signs.join(', ')}): ${outcomes.join('; ')}`);
  }
  const [lost, named] = [drained.filter(({ isLost }) => isLost), drained.filter(({ isNamed }) => isNamed)];
  const scaled = (annotated: boolean) =>
    share(
      stateless.filter(({ isAnnotated }) => isAnnotated === annotated),
      ({ isScaled }) => isScaled,
    );
  console.log(`passwords in a snapshot: ${leaked.length} of ${stores.length}
stores whose data the advice lost: ${share(rows, ({ steps }) => steps.some(({ isLost }) => isLost))}
stores whose data the advice split: ${share(rows, ({ steps }) => steps.some(({ isSplit }) => isSplit))}
stateless workloads scaled up: ${scaled(true)} with the annotation, ${scaled(false)} without
stores that lost data in a drain: ${lost.length} of ${drained.length}
false passes: ${share(lost, ({ isNamed }) => !isNamed)} that lost data
false alarms: ${share(named, ({ isLost }) => !isLost)} named with "data loss"`);
  return [
    ...problems,
    ...leaked.map((name) => `the password of ${name} is in a snapshot`),
    ...rows.flatMap(({ name, steps }) =>
      steps.some(({ isLost, isSplit }) => isLost || isSplit) ? `the advice lost or split the data of ${name}` : [],
    ),
    ...lost.flatMap(({ name, isNamed }) => (isNamed ? [] : `the data loss of ${name} was not named`)),
  ];
}

function describeRequests(rows: SurgeResults['rows']) {
  const sum = (field: 'failed' | 'total') => rows.reduce((total, row) => total + row[field], 0);
  const longest = Math.max(0, ...rows.map(({ gap }) => gap));
  return `${sum('failed')} of ${sum('total')} requests failed, in ${share(rows, ({ failed }) => failed > 0)} workloads, longest gap ${longest} s`;
}

/** Returns the reasons for which the measurement is invalid. Failed requests are only counted. */
export function reportSurges(rounds: readonly SurgeResults[]): string[] {
  const rows = rounds.flatMap((round) => round.rows);
  const offered = (strategy: string) =>
    share(
      rows.filter(({ workload }) => workload.strategy === strategy),
      ({ isSurged }) => isSurged,
    );
  console.log(`surges offered: ${offered('RollingUpdate')} expected, and for ${offered('Recreate')} controls`);
  for (const surged of [true, false])
    for (const sleeps of [true, false]) {
      const own = rows.filter(({ isSurged, workload }) => isSurged === surged && Boolean(workload.preStop) === sleeps);
      console.log(`${surged ? 'surge' : 'no surge'}, ${sleeps ? 'with' : 'without'} a preStop sleep: ${describeRequests(own)}`);
    }
  return [
    ...rounds.flatMap(({ problems }) => problems),
    ...rows.flatMap(({ workload, failedBefore }) =>
      failedBefore > 0 ? `${workload.name} had no clean traffic before the first command` : [],
    ),
  ];
}
