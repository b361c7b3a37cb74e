import type { Callback, Test } from 'uvu';
import type { Needs } from './runner/declare.js';

/**
 * Registers tests that need more than Node, git and POSIX tools, such as another program or root. `npm run test:programs` runs them,
 * and counts them as skipped where it is not available.
 */
export function requires<T>(test: Test<T>, what: string, available: boolean): (title: string, body: Callback<T>) => void {
  const declare: (title: string, body: Callback<T>, needs: Needs) => void = test;
  return (title, body) => declare(title, body, { group: 'programs', missing: available ? undefined : what });
}
