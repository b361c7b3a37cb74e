/** What the platforms know about their install scripts and packages. */
import { registered } from '../../../model/registry.js';
import { findResult } from '../../../model/collections.js';
import { lazy } from '../../../model/memoize.js';
import type { Reading } from './program.js';

export const installerPatterns = lazy(() => registered('platformInstaller').flatMap(({ patterns }) => patterns ?? []));

export const installerScriptAt = (url: string): string | undefined =>
  findResult(registered('platformInstaller'), ({ scriptAt }) => scriptAt?.(url));

export const distributionDownload = (words: readonly string[]): Reading | undefined =>
  findResult(registered('platformInstaller'), ({ readDownload }) => readDownload?.(words));

export const distributionPackage = (names: readonly string[]): Reading | undefined =>
  findResult(registered('platformInstaller'), ({ readPackages }) => readPackages?.(names));
