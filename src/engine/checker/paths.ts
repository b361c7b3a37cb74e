/**
 * Follows a state along every path of a procedure. Paths with the same state and status are joined, and keep what both know about the
 * variables, so the cost grows with the text (Das, Lerner and Seigle: "ESP: path-sensitive program verification in polynomial time").
 */
import { append, sumOf } from '../../model/collections.js';
import { memoize } from '../../model/memoize.js';
import type { Place } from '../../model/place.js';
import {
  type Assignment,
  type Branch,
  type CheckPart,
  type Each,
  everyPart,
  FAILURE,
  type NodeRef,
  type Part,
  type PausePart,
  QUERY,
  STATUS,
  type StepPart,
  SUCCESS,
} from '../../model/procedure.js';
import { representatives } from './members.js';
import { allows, combinationsOf, coversValues, exactly, joinValues, type Values, valuesInArm, withValue } from './values.js';

/** Where a part runs. */
export interface Scope {
  /** The node for which each expression of the loops around it stands. */
  readonly items: ReadonlyMap<NodeRef, NodeRef>;
  /** The text that lets it run beside other nodes' work. */
  readonly job?: Place | undefined;
  /** The text that lets a number of nodes run at once. */
  readonly batch?: Place | undefined;
}

export type Event =
  | { readonly kind: 'step'; readonly part: StepPart; readonly hasFailed: boolean; readonly scope: Scope }
  | { readonly kind: 'check'; readonly part: CheckPart; readonly hasFailed: boolean; readonly scope: Scope }
  | PausePart
  /** `throttle` is a loop that waits for its jobs only in some iterations. */
  | { readonly kind: 'join'; readonly throttle?: Place }
  | { readonly kind: 'end' };

export interface Analysis<S> {
  readonly initial: S;
  /** Equal for states that are the same. */
  readonly keyOf: (state: S) => string;
  /** If it is given, only enough paths are followed to show each of these parts of a state, and not all their combinations. */
  readonly sampledBy?: ((state: S) => readonly string[]) | undefined;
  /** The state after an event. */
  readonly after: (state: S, event: Event, values: Values) => S;
  /** Whether the paths on which a step or a check fails are followed. By default, all are. */
  readonly followsFailure?: (part: StepPart | CheckPart) => boolean;
}

interface Path<S> {
  readonly state: S;
  readonly values: Values;
}

/** Bounds the time for a procedure whose nodes are in many states at once. The project's own limit. */
const MAX_PATHS = 256;

/** Bounds the time for a procedure with many variables: the values of all paths, summed over all parts. The project's own limit. */
const MAX_VALUES_VISITED = 2_000_000;

/** So few states are all followed. The project's own limit. */
const MIN_SAMPLE = 16;

export class TooManyPaths extends Error {}

const withoutAnswers = (values: Values): Values => new Map([...values].filter(([name]) => !name.startsWith(QUERY)));

/** The variables whose values matter later. The answer to a question that is asked once does not, unless the operator gives it. */
function rememberedIn(parts: readonly Part[]): ReadonlySet<string> {
  const all = everyPart(parts);
  const copied = all.flatMap((part) => (part.kind === 'assignment' ? (part.copies ?? []) : []));
  const branches = all.filter((part) => part.kind === 'branch');
  const matters = ([name, own]: [string, Branch[]]): boolean => !name.startsWith(QUERY) || own.length > 1 || own[0]!.isChoice === true;
  const tested = [...Map.groupBy(branches, ({ on = '' }) => on)].filter(matters).map(([name]) => name);
  return new Set([STATUS, ...copied, ...tested]);
}

const joinsJobs = memoize(({ body }: Each): boolean => everyPart(body).some(({ kind }) => kind === 'join'));

/** Throws `TooManyPaths`. */
export function followPaths<S>(
  parts: readonly Part[],
  { initial, keyOf, sampledBy, after, followsFailure = () => true }: Analysis<S>,
): void {
  type Paths = readonly Path<S>[];
  const membersOf = representatives(parts);
  const read = rememberedIn(parts);
  let visited = 0;
  const jumped = new Map<number, Path<S>[]>();

  const statusOf = ({ values }: Path<S>): string => `${values.get(STATUS)?.listed.toSorted().join()} `;
  const keyOfPath = (path: Path<S>): string => statusOf(path) + keyOf(path.state);

  /** The states with the most parts come first, because they show what nodes do to each other. */
  function sampleOf(alike: readonly Paths[]): readonly Paths[] {
    if (!sampledBy || alike.length <= MIN_SAMPLE) return alike;
    const shown = new Set<string>();
    const partsOf = ([path]: Paths): string[] => ['', ...sampledBy(path!.state)].map((part) => statusOf(path!) + part);
    function showsMore(same: Paths): boolean {
      const { size } = shown;
      for (const part of partsOf(same)) shown.add(part);
      return shown.size > size;
    }
    return alike.toSorted((a, b) => sampledBy(b[0]!.state).length - sampledBy(a[0]!.state).length).filter(showsMore);
  }

  function joined(paths: Paths): Paths {
    if (paths.length < 2) return paths;
    const alike = sampleOf([...Map.groupBy(paths, keyOfPath).values()]);
    if (alike.length > MAX_PATHS) throw new TooManyPaths();
    return alike.flatMap((same) => combinationsOf(same.map(({ values }) => values)).map((values) => ({ state: same[0]!.state, values })));
  }

  const afterEvent = (paths: Paths, event: Event): Paths =>
    paths.map(({ state, values }) => ({ state: after(state, event, values), values }));

  const withStatus = (paths: Paths, status: string): Paths =>
    paths.map(({ state, values }) => ({ state, values: withValue(values, STATUS, exactly(status)) }));

  const inNextIteration = (paths: Paths): Paths => paths.map(({ state, values }) => ({ state, values: withoutAnswers(values) }));

  function attempt(paths: Paths, part: StepPart | CheckPart, scope: Scope): Paths {
    const outcome = (hasFailed: boolean): Paths => afterEvent(paths, { kind: part.kind, part, hasFailed, scope } as Event);
    if (!part.canFail) return joined(outcome(false));
    const failed = followsFailure(part) ? outcome(true) : [];
    return joined([...withStatus(outcome(false), SUCCESS), ...withStatus(failed, FAILURE)]);
  }

  function assigned(paths: Paths, { name, value, copies }: Assignment): Paths {
    if (!read.has(name)) return paths;
    const change = ({ state, values }: Path<S>): Path<S> => {
      const possible = value === undefined ? values.get(copies ?? '') : exactly(value);
      return { state, values: withValue(values, name, possible) };
    };
    return name === STATUS ? joined(paths.map(change)) : paths.map(change);
  }

  /** A value that no arm expects takes them all. */
  function inArms({ state, values }: Path<S>, { on, arms }: Branch): Paths[] {
    const narrowed = arms.map((arm) => (on === undefined || !read.has(on) ? undefined : valuesInArm(values.get(on), arm, arms)));
    if (narrowed.every((possible) => !possible)) return arms.map(() => [{ state, values }]);
    return narrowed.map((possible) => (possible ? [{ state, values: withValue(values, on!, possible) }] : []));
  }

  function branch(paths: Paths, part: Branch, scope: Scope): Paths {
    const split = paths.map((path) => inArms(path, part));
    const entering = (index: number): Paths => split.flatMap((arms) => arms[index]!);
    return joined(part.arms.flatMap((arm, index) => follow(entering(index), arm.parts, scope)));
  }

  function each(entering: Paths, part: Each, outer: Scope): Paths {
    const job = part.atOnce === 'all' ? part.at : outer.job;
    const batch = part.atOnce === 'some' ? part.at : outer.batch;
    let paths = entering;
    for (const member of membersOf(part)) {
      const items = new Map([...outer.items, ...part.nodes.map((node) => [node, member] as const)]);
      paths = follow(inNextIteration(paths), part.body, { items, job, batch });
      if (joinsJobs(part) && part.atOnce !== 'all') paths = afterEvent(paths, { kind: 'join', throttle: part.at });
    }
    return part.atOnce === 'all' ? afterEvent(paths, { kind: 'join' }) : paths;
  }

  function repeat(entering: Paths, body: readonly Part[], scope: Scope): void {
    const seen = new Map<string, Path<S>>();
    /** Empty if an earlier iteration has covered the path. */
    function unseen(path: Path<S>): Paths {
      const earlier = seen.get(keyOfPath(path));
      if (earlier && coversValues(earlier.values, path.values)) return [];
      const widened = earlier ? { ...path, values: joinValues(earlier.values, path.values) } : path;
      seen.set(keyOfPath(path), widened);
      if (seen.size > MAX_PATHS) throw new TooManyPaths();
      return [widened];
    }
    for (let paths = entering; paths.length > 0;) paths = follow(inNextIteration(paths).flatMap(unseen), body, scope);
  }

  function followPart(paths: Paths, part: Part, scope: Scope): Paths {
    visited += sumOf(paths, ({ values }) => values.size);
    if (visited > MAX_VALUES_VISITED) throw new TooManyPaths();
    switch (part.kind) {
      case 'step':
      case 'check':
        return attempt(paths, part, scope);
      case 'pause':
      case 'join':
        return afterEvent(paths, part);
      case 'assignment':
        return assigned(paths, part);
      case 'branch':
        return branch(paths, part, scope);
      case 'each':
        return each(paths, part, scope);
      case 'job':
        return follow(paths, part.body, { ...scope, job: part.at });
      case 'repeat':
        repeat(paths, part.body, scope);
        return [];
      case 'jump':
        for (const path of paths) append(jumped, part.label, path);
        return [];
      case 'block': {
        const finished = follow(paths, part.body, scope);
        const arrived = jumped.get(part.label) ?? [];
        jumped.delete(part.label);
        return joined([...finished, ...arrived]);
      }
    }
  }

  function follow(entering: Paths, sequence: readonly Part[], scope: Scope): Paths {
    return sequence.reduce((paths, part) => (paths.length > 0 ? followPart(paths, part, scope) : paths), entering);
  }

  const start: Path<S> = { state: initial, values: new Map([[STATUS, exactly(SUCCESS)]]) };
  const ends = follow([start], parts, { items: new Map() });
  const normalEnds = ends.filter(({ values }) => allows(values.get(STATUS), SUCCESS));
  afterEvent(normalEnds, { kind: 'end' });
}
