import { type ProgramGroup, programGroup } from '../../../input/runbooks/commands/program.js';
import { aws } from './aws.js';
import { configuredPools, NO_CONFIGURATION } from './configured-groups.js';
import { eksctl } from './eksctl.js';

export const programs: readonly ProgramGroup[] = [
  {
    ...programGroup({ actsRemotely: true, managesCloud: true }, { aws, eksctl }),
    // aws/aws-cli `awscli/customizations/eks/update_kubeconfig.py`
    accountVariables: /^AWS_(?:DEFAULT_)?(?:PROFILE|REGION)$/,
    configuredPools: { find: configuredPools, caveat: NO_CONFIGURATION },
  },
];
