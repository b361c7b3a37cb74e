import { type ProgramGroup, programGroup } from '../../runbooks/commands/program.js';
import { aws } from './aws.js';
import { eksctl } from './eksctl.js';

export const programs: readonly ProgramGroup[] = [programGroup({ actsRemotely: true, managesCloud: true }, { aws, eksctl })];
