/** https://docs.aws.amazon.com/eks/latest/eksctl/cluster-upgrade.html; eksctl-io/eksctl `pkg/ctl/{upgrade,delete,drain}/nodegroup.go` */
import type { PartialOptions } from '../../../input/read/pools/configuration.js';
import { parseList } from '../../../input/read/pools/label-fields.js';
import type { Arguments } from '../../../input/runbooks/commands/flags.js';
import {
  clusterStep,
  defineProgram,
  INERT,
  type Program,
  READ_ONLY,
  type Reading,
  type Subcommand,
  UNKNOWN,
} from '../../../input/runbooks/commands/program.js';
import { DEFAULT_NODE_GROUP_SIZE, osImageOf, updateAddon } from './aws.js';
import { createPool, labelsOf, parseCount, resizePool, soleItem } from '../../../input/runbooks/commands/programs/new-pools.js';
import {
  deletePool,
  type FlagParser,
  onPool,
  rolloutOf,
  upgrade,
  upgradePool,
  withParsedFlags,
  withSettings,
} from '../../../input/runbooks/commands/programs/node-pools.js';
import { parseDuration } from '../../../input/read/pools/configuration.js';
import { NODE_GROUPS } from './platform.js';

const groupOf = ({ value, operands, unknown }: Arguments): string | undefined =>
  value('name') ?? (unknown.length > 0 ? undefined : operands[0]);
const parseBatch = (text: string): number | undefined => parseCount(text) || undefined;

const drainSettings = ({ has }: Arguments, parsed: FlagParser): PartialOptions => ({
  respectBudgets: !has('disable-eviction'),
  drainTimeout: parsed('timeout', parseDuration),
  soak: parsed('node-drain-wait-period', parseDuration),
});

const createGroup: Subcommand = {
  modelled: `f|config-file= include= N|nodes= m|nodes-min= M|nodes-max= node-ami-family= node-labels= node-zones= subnet-ids=
    t|node-type|instance-types= max-pods-per-node=`,
  irrelevant: `m|nodes-min= managed spot version= node-volume-size= node-volume-type= P|node-private-networking node-security-groups= ssh-access
    ssh-public-key= enable-ssm asg-access external-dns-access full-ecr-access alb-ingress-access tags= update-auth-configmap
    skip-outdated-addons-check`,
  read: withParsedFlags((args, parsed) => {
    if (args.has('config-file')) {
      const rollout = rolloutOf('eksctl', { configuredGroups: parsed('include', parseList) ?? ['*'] });
      return clusterStep({ action: 'add', role: 'worker', nodes: ['new-node-1', 'new-node-2'], rollout });
    }
    const pool = {
      size: parsed('nodes', parseCount) ?? parsed('nodes-min', parseCount) ?? DEFAULT_NODE_GROUP_SIZE,
      maxSize: parsed('nodes-max', parseCount),
      ...labelsOf(args, parsed, 'node-labels'),
      zones: parsed('node-zones', parseList),
      subnets: parseList(args.value('subnet-ids') ?? '')?.length || undefined,
      maxPods: parsed('max-pods-per-node', parseCount),
      instanceType: soleItem(args, 'instance-types'),
      osImage: osImageOf(args.value('node-ami-family')),
    };
    return createPool('eksctl', groupOf(args), pool, false);
  }),
};

const scaleGroup: Subcommand = {
  modelled: 'N|nodes= w|wait',
  irrelevant: 'm|nodes-min= M|nodes-max=',
  read: (args) => resizePool('eks', groupOf(args), parseCount(args.value('nodes') ?? ''), !args.has('wait')),
};

/** eksctl-io/eksctl `pkg/ctl/cmdutils/configfile.go`. `--config-file` is among the unknown flags. */
function refuseApproval({ has, unknown }: Arguments): Reading | undefined {
  if (!has('approve') || unknown.length > 0) return undefined;
  const message = 'this command fails and has no effect: eksctl refuses --approve without --config-file';
  return { ...INERT, fails: true, caveat: { key: 'eksctl --approve', severity: 'error', message, advice: 'remove --approve' } };
}

const deleteGroup: Subcommand = {
  modelled: 'approve drain disable-eviction parallel= w|wait',
  irrelevant: 'w|wait update-auth-configmap pod-eviction-wait-period=',
  read: withParsedFlags(
    (args, parsed) =>
      refuseApproval(args) ??
      (args.value('drain') === 'false'
        ? deletePool('eks', groupOf(args), { returnsImmediately: !args.has('wait') })
        : deletePool('eksctl', groupOf(args), { ...drainSettings(args, parsed), maxUnavailable: parsed('parallel', parseBatch) })),
  ),
};

const drainGroup: Subcommand = {
  modelled: 'approve undo disable-eviction parallel= node-drain-wait-period=',
  irrelevant: 'pod-eviction-wait-period=',
  read: withParsedFlags((args, parsed) => {
    const group = groupOf(args);
    const refusal = refuseApproval(args);
    if (refusal || group === undefined) return refusal ?? UNKNOWN;
    if (args.has('undo')) return clusterStep({ action: 'uncordon', nodes: { labels: { [NODE_GROUPS.poolLabel]: group } } });
    return onPool('eksctl', group, drainSettings(args, parsed), { action: 'drain', batch: parsed('parallel', parseBatch) ?? 1 });
  }),
};

export const eksctl: Program = defineProgram({
  modelled: 'n|name= timeout= dry-run h|help',
  // Except in a drain, the timeout only limits how long eksctl waits.
  irrelevant: 'timeout= c|cluster= r|region= p|profile= v|verbose= C|color=',
  readOnly: 'get, version, info',
  simulatesDespiteUnknownFlags: true,
  subcommands: {
    'upgrade cluster': {
      modelled: 'version= approve',
      irrelevant: 'n|name=',
      read: ({ has, value }) => (has('approve') ? upgrade('control-plane', value('version')) : READ_ONLY),
    },
    'upgrade nodegroup': {
      modelled: 'kubernetes-version= force-upgrade wait launch-template-version=',
      irrelevant: 'release-version=',
      read: withSettings('eksctl', (args, options) => ({
        ...(args.has('launch-template-version') && { unreadContent: 'the new launch template' }),
        ...upgradePool('eksctl', groupOf(args), args.value('kubernetes-version'), {
          ...options,
          returnsImmediately: args.value('wait') === 'false',
        }),
      })),
    },
    // eksctl-io/eksctl `pkg/ctl/update/addon.go`
    'update addon': {
      modelled: 'version= wait',
      read: ({ has, value }) => updateAddon(value('name'), value('version'), has('wait') && value('wait') !== 'false'),
    },
    'create nodegroup': createGroup,
    'create ng': createGroup,
    'scale nodegroup': scaleGroup,
    'scale ng': scaleGroup,
    'delete nodegroup': deleteGroup,
    'delete ng': deleteGroup,
    'drain nodegroup': drainGroup,
    'drain ng': drainGroup,
  },
});
