import { spawnSync } from 'node:child_process';
import type { Test } from 'uvu';
import { declaring } from './runner/declare.js';

/**
 * Registers tests that need more than Node, git and the basic POSIX tools, such as another program or root.
 * `npm run test:programs` runs them, and counts them as skipped where it is not available.
 */
export const requires = <T>(test: Test<T>, what: string, available: boolean) =>
  declaring(test, { groups: ['programs'], missing: available ? undefined : what });

const isInstalled = (program: string) => spawnSync('sh', ['-c', 'command -v "$0"', program]).status === 0;

/** `requires` for programs that only have to be on the `PATH`. */
export const requiresPrograms = <T>(test: Test<T>, ...programs: string[]) =>
  requires(test, programs.join(' and '), programs.every(isInstalled));
