/** The target versions of upgrade commands. */
import { hasUnknown } from '../../../source/shell.js';
import type { Reading } from './program.js';

/** The Kubernetes version at the start of a text. A placeholder for the patch, as in `1.33.x`, leaves the minor version. */
export function versionIn(text: string): string | undefined {
  const [, minor, patch = ''] = /^v?(\d+\.\d+)(?:(\.\d+)|\.[xX*]|\*|$)/.exec(text) ?? [];
  return minor === undefined ? undefined : `v${minor}${patch}`;
}

/** The first version of Kubernetes in a package name or a pattern. `x` is an unknown patch version. */
export function requestedVersion(text: string): string | undefined {
  const [, minor, patch = 'x'] = /\b1\\?\.(\d\d)(?:\\?\.(\d+))?/.exec(text) ?? [];
  return minor && `1.${minor}.${patch}`;
}

/** An upgrade to a version that is not known still restarts the same components. */
export function withoutUnknownVersion(reading: Reading): Reading {
  const { effect } = reading;
  if (effect.kind !== 'cluster-step') return reading;
  const { to, ...document } = effect.document;
  return typeof to === 'string' && hasUnknown(to) ? { ...reading, effect: { ...effect, document }, unknownVersion: to } : reading;
}
