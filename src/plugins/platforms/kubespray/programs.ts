import { type ProgramGroup, programGroup } from '../../../input/runbooks/commands/program.js';
import { etcdctl } from '../../../input/runbooks/commands/programs/etcdctl.js';
import { ETCDCTL_WRAPPER } from './platform.js';

export const programs: readonly ProgramGroup[] = [programGroup({}, { [ETCDCTL_WRAPPER]: etcdctl })];
