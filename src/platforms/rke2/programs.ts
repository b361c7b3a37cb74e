import { type ProgramGroup, programGroup, type Reading } from '../../runbooks/commands/program.js';
import { versionIn } from '../../runbooks/commands/versions.js';
import { distribution, killAll, uninstall } from '../k3s/programs.js';

export const programs: readonly ProgramGroup[] = [
  programGroup({}, { rke2: distribution, 'rke2-killall.sh': killAll('rke2'), 'rke2-uninstall.sh': uninstall }),
];

/** Installing its RPMs does not restart the service (rancher/rke2-docs `docs/upgrades/manual.md`). Undefined for other packages. */
export function distributionPackage(names: readonly string[]): Reading | undefined {
  if (!names.some((name) => /^rke2-(?:server|agent)/.test(name)) || !names.every((name) => name.startsWith('rke2-'))) return undefined;
  const [version] = names.flatMap((name) => versionIn(name.replace(/^rke2-[a-z]+-/, '')) ?? []);
  const role = names.some((name) => name.startsWith('rke2-server')) ? 'control-plane' : 'worker';
  return { effect: { kind: 'install', version, starts: false, role } };
}
