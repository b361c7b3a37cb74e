/** The target versions of upgrade commands. */
import { compareMinors, parseVersion } from '../../../kubernetes/versions.js';
import { matchesGlob } from '../../../source/glob.js';
import { hasUnknown } from '../../../source/shell.js';
import { parseArguments } from './flags.js';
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

/** False unless both versions are known. */
export function differsInMinor(first: string, second: string | undefined): boolean {
  const one = parseVersion(first);
  const other = parseVersion(second ?? '');
  return one !== undefined && other !== undefined && compareMinors(one, other) !== 0;
}

/** The components whose upgrade changes the version of the API servers. */
const CLUSTER_COMPONENTS: readonly unknown[] = ['control-plane', 'cluster'];

/**
 * An upgrade to a version that is not known still restarts the same components. So does one to an alias such as `latest`, and one of the
 * control plane that leaves the version to its provider.
 */
export function withoutUnknownVersion(reading: Reading): Reading {
  const { effect } = reading;
  if (effect.kind !== 'cluster-step') return reading;
  const { to, ...document } = effect.document;
  const withoutVersion = { ...reading, effect: { ...effect, document } };
  if (typeof to === 'string' && hasUnknown(to)) return { ...withoutVersion, unknownVersion: to };
  if (document.action !== 'upgrade' || reading.unknownVersion !== undefined) return reading;
  const isOpen = typeof to === 'string' ? versionIn(to) === undefined : CLUSTER_COMPONENTS.includes(document.component);
  return isOpen ? { ...withoutVersion, unknownVersion: '' } : reading;
}

/** A package manager that is told to install or upgrade the kubelet, but not to which version, takes the latest of its repositories. */
export function withUnpinnedKubelet(reading: Reading, args: readonly string[]): Reading {
  const { effect, tags = [] } = reading;
  const isPinned = effect.kind === 'install-packages' && effect.kubelet !== undefined;
  const installs = effect.kind === 'install-packages' || tags.includes('upgrades-packages');
  if (isPinned || !installs) return reading;
  const { operands } = parseArguments(args, 'x|exclude= *');
  const kubelet = operands.find((name) => matchesGlob('kubelet', name) || /^kubelet[=-]/.test(name));
  // A full upgrade may be written as `upgrade '*'`.
  if (kubelet === undefined || kubelet === '*' || hasUnknown(kubelet.slice(0, 1))) return reading;
  return { ...reading, unknownVersion: hasUnknown(kubelet) ? kubelet : '' };
}
