/** Stands in for `uvu` in test files. It only records suites, so that the worker can select tests by group before uvu runs them. */
import type { Callback } from 'uvu';
import type { Group } from './groups.js';

interface Needs {
  /** `node` if left out. The group of a whole file takes precedence. */
  readonly groups?: readonly Group[];
  /** What the test needs and this machine lacks. The test is then counted as skipped. */
  readonly missing?: string | undefined;
  /** Only `--long` runs it. */
  readonly isLong?: boolean;
}

export interface DeclaredTest extends Needs {
  readonly title: string;
  readonly body: Callback;
}

export interface DeclaredSuite {
  readonly name: string;
  readonly context: Record<string, unknown>;
  readonly tests: DeclaredTest[];
  readonly hooks: Record<'before' | 'beforeEach' | 'after' | 'afterEach', Callback[]>;
}

/** The suites on which `run()` has been called. The worker takes them out. */
export const declared: DeclaredSuite[] = [];

/** Like uvu's `suite`, without `only`, which would drop the other tests silently. */
export function suite(name = '', context = {}) {
  const empty = (): DeclaredSuite => ({ name, context, tests: [], hooks: { before: [], beforeEach: [], after: [], afterEach: [] } });
  let current = empty();
  const test = (title: string, body: Callback, needs: Needs = {}) => void current.tests.push({ title, body, ...needs });
  const hook = (kind: keyof DeclaredSuite['hooks']) => (body: Callback) => void current.hooks[kind].push(body);
  return Object.assign(test, {
    before: Object.assign(hook('before'), { each: hook('beforeEach') }),
    after: Object.assign(hook('after'), { each: hook('afterEach') }),
    skip: (title: string, body: Callback) => test(title, body, { missing: 'something that this machine lacks' }),
    run() {
      declared.push(current);
      current = empty();
    },
  });
}

export const test = suite();

type Declare<T> = (title: string, body: Callback<T>, needs?: Needs) => void;

/** A function that registers tests with these needs in a suite, or through another such function. */
export function declaring<T>(declare: Declare<T>, needs: Needs): Declare<T> {
  return (title, body, more) => declare(title, body, { ...needs, ...more });
}
