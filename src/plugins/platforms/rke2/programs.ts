import { type ProgramGroup, programGroup } from '../../../input/runbooks/commands/program.js';
import { distribution, killAll, uninstall } from '../k3s/programs.js';

export const programs: readonly ProgramGroup[] = [
  programGroup({}, { rke2: distribution, 'rke2-killall.sh': killAll('rke2'), 'rke2-uninstall.sh': uninstall }),
];
