import { stringOf } from '../../../model/values.js';
import type { Platform, PoolTraits } from '../../../kubernetes/platforms/platform.js';
import { GAP, option } from '../../../source/secrets/programs.js';
import { EKSCTL_CONFIG, eksctlOptions } from './configuration.js';
import { SETTINGS } from './settings.js';

/** https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html and delete-managed-node-group.html */
export const NODE_GROUPS = {
  title: 'EKS',
  poolLabel: 'eks.amazonaws.com/nodegroup',
  poolLabelAlias: 'alpha.eksctl.io/nodegroup-name',
  surgeIsSeparate: true,
  cordonsFirst: true,
  replacesTerminatedMachines: true,
  settings: SETTINGS,
  maxBatch: 100,
  batchArguments: (batch, surges) => `--update-config maxUnavailable=${batch},updateStrategy=${surges ? 'DEFAULT' : 'MINIMAL'}`,
  update: { maxSurge: '100%', maxUnavailable: 1, drainTimeout: '15m', onDrainTimeout: 'fail', soak: '60s' },
  deletion: { drainTimeout: '5m', onDrainTimeout: 'continue' },
  // update-managed-node-group.html: a change of the scaling configuration does not respect budgets.
  scaleDown: { respectBudgets: false },
  configured: eksctlOptions,
} as const satisfies PoolTraits;

/** These labels are seen on the add-ons of EKS. Only the VPC CNI is not named after its workload. */
const findAddon: Platform['findAddon'] = (labels, name) => {
  const [component, manager] = ['eks.amazonaws.com/component', 'app.kubernetes.io/managed-by'];
  if (labels[component]) return { name: name === 'aws-node' ? 'vpc-cni' : name, label: component, inferred: true };
  if (labels[manager] === 'EKS') return { name: stringOf(labels['app.kubernetes.io/name']) || name, label: manager, inferred: true };
  return undefined;
};

export const eks: Platform = {
  name: 'eks',
  title: 'EKS',
  credentialPrefix: option(String.raw`ssm${GAP}put-parameter(?=(?:\\\n|[^\n]){0,800}?SecureString)`, '-value'),
  isManaged: true,
  // https://docs.aws.amazon.com/eks/latest/userguide/rollback-cluster.html
  rollbackDays: 7,
  signs: { version: '-eks-', labels: [NODE_GROUPS.poolLabel, 'eks.amazonaws.com/compute-type'] },
  pools: {
    eks: NODE_GROUPS,
    // eksctl-io/eksctl `pkg/ctl/delete/nodegroup.go`, and DefaultWaitTimeout. EKS carries out its upgrades.
    eksctl: { ...NODE_GROUPS, deletion: { maxUnavailable: 1, drainTimeout: '25m', onDrainTimeout: 'fail' } },
  },
  configurationKinds: [EKSCTL_CONFIG],
  findAddon,
  labelDomains: ['eksctl.io'],
  hasVersionedImages: true,
  // https://docs.aws.amazon.com/eks/latest/userguide/update-cluster.html
  upgradesKubeProxy: () => false,
  clusterCommand: /aws .*\beks |eksctl /,
  poolUpgradeCommand: /update-nodegroup-version|eksctl upgrade nodegroup/,
  rolloutCommand: /update-nodegroup-version|eksctl .{0,100}upgrade/,
};
