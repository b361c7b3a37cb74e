import type { Reading } from '../../../input/runbooks/commands/program.js';
import { versionIn } from '../../../input/runbooks/commands/versions.js';
import type { InstallerPart } from '../../../input/runbooks/subject-parts.js';

/** Installing the RPMs of RKE2 does not restart the service (rancher/rke2-docs `docs/upgrades/manual.md`). Undefined for other packages. */
function readPackages(names: readonly string[]): Reading | undefined {
  if (!names.some((name) => /^rke2-(?:server|agent)/.test(name)) || !names.every((name) => name.startsWith('rke2-'))) return undefined;
  const [version] = names.flatMap((name) => versionIn(name.replace(/^rke2-[a-z]+-/, '')) ?? []);
  const role = names.some((name) => name.startsWith('rke2-server')) ? 'control-plane' : 'worker';
  return { effect: { kind: 'install', version, starts: false, role }, ...(version === undefined && { unknownVersion: '' }) };
}

export const installer: InstallerPart = { readPackages };
