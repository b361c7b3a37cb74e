/** What the platforms know about their install scripts and packages. */
import { PLATFORM_INSTALLER } from '../../registry/platforms/installer.js';
import { findResult } from '../../model/group-by.js';
import type { Reading } from './program.js';

export const INSTALLER_PATTERNS = PLATFORM_INSTALLER.flatMap(({ patterns }) => patterns ?? []);

export const installerScriptAt = (url: string): string | undefined => findResult(PLATFORM_INSTALLER, ({ scriptAt }) => scriptAt?.(url));

export const distributionDownload = (words: readonly string[]): Reading | undefined =>
  findResult(PLATFORM_INSTALLER, ({ readDownload }) => readDownload?.(words));

export const distributionPackage = (names: readonly string[]): Reading | undefined =>
  findResult(PLATFORM_INSTALLER, ({ readPackages }) => readPackages?.(names));
