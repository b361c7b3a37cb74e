import { type ProgramGroup, programGroup } from '../../../input/runbooks/commands/program.js';
import { aws } from './aws.js';
import { configuredPools, NO_CONFIGURATION } from './configured-groups.js';
import { eksctl } from './eksctl.js';

export const programs: readonly ProgramGroup[] = [
  {
    ...programGroup({ actsRemotely: true, managesCloud: true }, { aws, eksctl }),
    configuredPools: { find: configuredPools, caveat: NO_CONFIGURATION },
    queries: {
      aws: /^(?:--(?:profile|region|output)[= ]\S+ |--no-cli-pager )*(?:[a-z][\w-]* (?:describe|list|get)-[a-z-]+|configure (?:list|get)|s3 ls)(?: |$)/,
    },
    housekeeping: {
      aws: /^(?:eks update-kubeconfig|sso login|configure|ec2 create-(?:snapshot|tags))(?: |$)/,
      eksctl: /^utils write-kubeconfig(?: |$)/,
    },
  },
];
