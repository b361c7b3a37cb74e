import { splitBefore } from '../../model/collections.js';
import { KINDS } from '../../model/impacts/kinds.js';
import { approximateDuration } from '../../model/duration.js';
import type { Answers, Break, Faults, Spare, StopAfter, Waits } from '../../model/answers.js';
import { hanging, titled } from '../text/frame.js';
import { type Line, line } from '../text/paint.js';
import { firstOf, list, plural } from '../../model/list.js';
import { amount, endOf, interval, describeOutageLength } from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';

const FAULTS = 5;

/** What was asked besides what will happen: services on their last copy, one host more lost, safe waits, and where to stop. */
export function answers(given: Answers | undefined, columns: number): Line[] {
  if (given === undefined) return [];
  return [...spares(given.spare, columns), ...faults(given.faults, columns), ...waits(given.waits, columns), ...stops(given, columns)];
}

const LAST: Readonly<Record<Spare['kind'], string>> = {
  etcd: 'losing one more member breaks quorum',
  api: 'one API server is left',
  balancer: 'API access depends on one remaining machine',
  dns: 'losing one more host breaks DNS',
  workload: 'losing one more host takes it down',
};

/** A balancer is a service of its own beside the API servers behind it. */
const called = ({ service, kind }: Spare): string => (kind === 'balancer' ? `${service} (its own machines)` : service);

/** How long each service has no redundancy. */
function spares(all: readonly Spare[], columns: number): Line[] {
  if (all.length === 0) return [];
  const never = counted(all.filter(({ spare }) => spare === 0)).map((one) =>
    typeof one === 'string' ? `${one} are never redundant either` : `${called(one)} is never redundant`,
  );
  const longest = all.filter(({ without }) => without.length > 0).sort((a, b) => alone(b) - alone(a));
  const bare = grouped(counted(longest), (one) => (typeof one === 'string' ? 'more' : one.kind)).map(([, own]) => {
    const clauses = own.map((one) =>
      typeof one === 'string' ? `${one} lack redundancy for a shorter time` : `${called(one)} ${times(one.without)}`,
    );
    const [first] = own;
    if (typeof first === 'string') return clauses.join('; ');
    return `${clauses.join(', ')}: ${own.length > 1 && first!.kind === 'workload' ? 'losing one more host takes one of them down' : LAST[first!.kind]}`;
  });
  const rest = all.filter(({ spare, without }) => spare > 0 && without.length === 0).map(called);
  const fine = rest.length > 0 ? [`${list(rest)} always ${rest.length === 1 ? 'has' : 'have'} a spare replica`] : [];
  return titled('NO REDUNDANCY', [...never, ...bare, ...fine].join('; '), columns);
}

const WORKLOADS = 4;

/** Workloads may be many: the first few, and how many more there are. */
function counted(all: readonly Spare[]): (Spare | string)[] {
  const workloads = all.filter(({ kind }) => kind === 'workload');
  const more = workloads.slice(WORKLOADS);
  if (more.length < 2) return [...all];
  return [...all.filter((one) => !more.includes(one)), `${more.length} more workloads`];
}

const alone = ({ without }: Spare): number =>
  without.reduce((sum, { from, to }) => (to === null ? Number.POSITIVE_INFINITY : sum + to - from), 0);

function times(without: Spare['without']): string {
  return several(without, (from, to) => (to === null ? `from ${formatOffset(from)} on` : `${formatOffset(from)} to ${formatOffset(to)}`));
}

/** Separate times, the first three in full, and how long they are together. */
function several(all: Spare['without'], words: (from: number, to: number | null) => string): string {
  const shown = all.slice(0, 3).map(({ from, to }) => words(from, to));
  const more = all.length > 3 ? `, and ${all.length - 3} more` : '';
  const ends = all.flatMap(({ from, to }) => (to === null ? [] : [to - from]));
  const sum =
    ends.length === all.length ? ` (${approximateDuration(ends.reduce((a, b) => a + b, 0))}${all.length > 1 ? ' in total' : ''})` : '';
  return `${shown.join(', ')}${more}${sum}`;
}

/** What one host more lost breaks. */
function faults({ faults: found, tried, of }: Faults, columns: number): Line[] {
  if (tried === 0) return [];
  const scope = tried === of ? `every host at every step, ${tried} tried` : `${tried} of ${of} hosts and steps tried`;
  if (found.length === 0) return titled('IF ANOTHER HOST FAILS', `no additional impact (${scope})`, columns);
  // Hosts whose loss comes to the same are named together.
  const alike = grouped(found, ({ step, breaks }) => `as ${step} begins: ${breaks.map(broken).join('; ')}`);
  const shown = alike.slice(0, FAULTS);
  const hostsOf = (own: typeof found) => own.map(({ host }) => host);
  const more = found.length - shown.reduce((sum, [, own]) => sum + own.length, 0);
  return [
    ...titled('IF ANOTHER HOST FAILS', `${found.length} of ${tried} failures cause additional impact (${scope}, likely timing)`, columns),
    ...shown.flatMap(([what, own]) => hanging('  ', `${firstOf(hostsOf(own), NAMED, 'or')} ${what}`, columns, 4)),
    ...(more > 0 ? [line(`  and ${more} more`)] : []),
  ];
}

function broken({ kind, fresh, nodes, times: all }: Break): string {
  const whom = nodes > 0 ? ` (${amount(nodes, false)} ${nodes < 1.5 ? 'node' : 'nodes'})` : '';
  const end = endOf({ kind, cause: [] });
  const when = all.length === 1 ? interval(all[0]!.from, all[0]!.to, end) : several(all, (from, to) => interval(from, to, end));
  return `${KINDS[kind].noun}${whom} ${when}${fresh ? '' : ', worse than without the failure'}`;
}

/** What waiting alone can do: what fits the window first, where not all of it does. */
function waits({ gaps, removes, leaves, shortens, possible, adds, fits, within, timings, bound }: Waits, columns: number): Line[] {
  if (bound !== undefined) return titled('SAFE WAITS', `not tried: ${bound}`, columns);
  const named = (kinds: typeof leaves) => list(kinds.map((kind) => `${KINDS[kind].noun}${possible.includes(kind) ? ' (possible)' : ''}`));
  const hopeless = leaves.filter((kind) => !shortens.some((one) => one.kind === kind));
  const left = hopeless.length === 0 ? '' : `${named(hopeless)}: no wait helps`;
  if (gaps.length === 0) return left === '' ? [] : titled('SAFE WAITS', left, columns);
  const ids = gaps.map(({ after }) => after);
  const does = (part: Pick<Waits, 'removes' | 'shortens' | 'adds'>, fitting: boolean | undefined) =>
    [
      ...(part.removes.length > 0 ? [`prevents: ${named(part.removes)}`] : []),
      ...part.shortens.map(
        ({ kind, was, is }) => `${named([kind])}: ${describeOutageLength(is)} at most, instead of ${describeOutageLength(was)}`,
      ),
      ...(part.removes.length + part.shortens.length === 0 ? ['shortens the impact'] : []),
      `${part.adds > 0 ? `+${approximateDuration(part.adds)}${part.adds === adds && within ? ' in total' : ''}` : 'adds no time'}${fitting === undefined ? '' : fitting ? ', fits the window' : ', does not fit the window'}`,
    ].join('; ');
  const how = `(minimum over ${plural(timings, 'scenario')})`;
  const last = left === '' ? [] : hanging('  ', left, columns, 4);
  const all = `${waited(gaps, ids)} ${how}; ${does({ removes, shortens, adds }, fits)}`;
  if (!within) return [...titled('SAFE WAITS', all, columns), ...last];
  const more = {
    removes: removes.filter((kind) => !within.removes.includes(kind)),
    shortens: shortens.filter(({ kind, is }) => !within.shortens.some((one) => one.kind === kind && one.is === is)),
    adds,
  };
  const longer = gaps.filter(({ least }, index) => least > within.gaps[index]!.least);
  const besides = `${waited(longer, ids)}; ${does(more, false)}`;
  return [
    ...titled('SAFE WAITS', `${waited(within.gaps, ids)} ${how}; ${does(within, true)}`, columns),
    ...hanging('  ', `additionally ${besides}`, columns, 4),
    ...last,
  ];
}

/** Waits that are longer than the plan's: `60 s after reboot-a`. */
function waited(gaps: Waits['gaps'], ids: readonly string[]): string {
  const longer = gaps.filter(({ now, least }) => least > now);
  const byTime = grouped(
    longer,
    ({ now, least }) => `${approximateDuration(least)}${now > 0 ? ` instead of ${approximateDuration(now)}` : ''}`,
  );
  const parts = byTime.map(([time, own]) => {
    const before = own.map(({ after }) => after);
    const steps = stepsOf(before, ids, 'each', 'and');
    return `${time}${own.length > 1 && !steps.startsWith('each ') ? ' each' : ''} after ${steps}`;
  });
  return list(parts);
}

/** The impact of stopping after each step. Steps with the same outcome share a line. */
function stops({ stops: all, stopsOf, noReturn }: Answers, columns: number): Line[] {
  if (all.length === 0) return [];
  const head = noReturn === undefined ? 'stopping is never worse than continuing' : `from ${noReturn} on stopping is worse than continuing`;
  const ids = all.map(({ step }) => step);
  const general = all.map((stop) => stop.general ?? stop.leaves);
  // What every stop from one on leaves behind is no news of any of them.
  const lasting = [...new Set(general.flat())].flatMap((text) => {
    const first = general.findIndex((texts) => texts.includes(text));
    return general.length - first > 1 && general.slice(first).every((texts) => texts.includes(text)) ? [{ text, from: ids[first]! }] : [];
  });
  const news = (texts: readonly string[]) => texts.filter((text) => !lasting.some((one) => one.text === text));
  const lines = grouped(all, (stop) => [outcomeOf(stop), ...news(stop.general ?? stop.leaves)].join('\n')).map(([, own]) => {
    const left = news(own.length === 1 ? own[0]!.leaves : (own[0]!.general ?? own[0]!.leaves));
    const steps = own.map(({ step }) => step);
    return `after ${stepsOf(steps, ids, 'any', 'or')}: ${[outcomeOf(own[0]!), ...(left.length === 0 ? [] : [firstOf(left, 4)])].join('; ')}`;
  });
  return [
    ...titled('IF YOU STOP', stopsOf === undefined ? head : `${head} (tried after ${all.length} of ${stopsOf} steps and batches)`, columns),
    ...[...lines.slice(0, 8), ...lasting.map(({ text, from }) => `from ${from} on: ${text}`)].flatMap((text) =>
      hanging('  ', text, columns, 4),
    ),
    ...(lines.length > 8 ? [line(`  and ${plural(lines.length - 8, 'case')} more`)] : []),
  ];
}

/** What a stop comes to, against going on. */
function outcomeOf({ worse, fails, byStopping, byGoingOn }: StopAfter): string {
  const nouns = (kinds: StopAfter['fails']) => list(kinds.map((kind) => KINDS[kind].noun));
  const fresh = byGoingOn.filter((kind) => !fails.includes(kind));
  if (worse) return `worse than continuing: ${nouns(byStopping.length > 0 ? byStopping : fails)}, for longer or on more nodes`;
  if (fails.length === 0) return `nothing fails afterwards${fresh.length === 0 ? '' : `; if you continue, ${nouns(fresh)}`}`;
  if (byGoingOn.length === 0) return `${nouns(fails)} afterwards either way`;
  if (byStopping.length > 0 && fresh.length === 0)
    return `${nouns(fails)} either way: on some nodes more if you stop, on others if you continue`;
  return `${nouns(fails)} afterwards; ${fresh.length === 0 ? 'continuing makes it worse' : `if you continue, also ${nouns(fresh)}`}`;
}

/** How many steps are named; the rest is counted. */
const NAMED = 4;

/** Steps by name, and batches of one at once: `each reboot`, `drain#1 to drain#3 and reboot-a`. */
function stepsOf(some: readonly string[], all: readonly string[], every: string, word: string): string {
  const base = (id: string) => id.replace(/(?:#\d+)+$/, '');
  const names = grouped(some, base).flatMap(([name, own]) => {
    const batches = all.filter((id) => base(id) === name);
    return own.length > 1 && own.length === batches.length ? [`${every} ${name}`] : runsOf(own, batches);
  });
  return list(names.length > NAMED + 1 ? [...names.slice(0, NAMED), `${names.length - NAMED} more`] : names, word);
}

/** Three and more batches in a row by the first and the last. */
function runsOf(some: readonly string[], all: readonly string[]): string[] {
  const runs = splitBefore(some, (id, previous) => all.indexOf(id) !== all.indexOf(previous) + 1);
  return runs.flatMap((run) => (run.length > 2 ? [`${run[0]} to ${run.at(-1)}`] : run));
}

const grouped = <T>(items: readonly T[], keyOf: (item: T) => string): [string, T[]][] => [...Map.groupBy(items, keyOf)];
