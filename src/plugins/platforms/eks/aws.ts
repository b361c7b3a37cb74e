/** https://docs.aws.amazon.com/cli/latest/reference/eks. Every change returns while it is still in progress. */
import type { NewPool, RolloutOptions } from '../../../model/rollout.js';
import { allDefined, taintOf } from '../../../input/read/pools/label-fields.js';
import { fieldOf } from '../../../input/read/pools/settings.js';
import type { Arguments } from '../../../input/runbooks/commands/flags.js';
import {
  clusterStep,
  defineProgram,
  described,
  type Program,
  type Reading,
  type Subcommand,
  UNKNOWN,
} from '../../../input/runbooks/commands/program.js';
import {
  createPool,
  labelsOf,
  parseCount,
  resizePool,
  soleItem,
  withListFlags,
} from '../../../input/runbooks/commands/programs/new-pools.js';
import {
  awaitPool,
  configurePool,
  deletePool,
  type FlagParser,
  upgrade,
  upgradePool,
  withParsedFlags,
  withSettings,
  withWaitGates,
} from '../../../input/runbooks/commands/programs/node-pools.js';
import { NODE_GROUPS } from './platform.js';

export const DEFAULT_NODE_GROUP_SIZE = 2;

/** The operating system of an AMI type, or of an AMI family of eksctl. */
export function osImageOf(ami = ''): string | undefined {
  const version = /^(?:AL|AmazonLinux)(\d+)/i.exec(ami)?.[1];
  return version ? `Amazon Linux ${version}` : ami || undefined;
}

/** The architecture label of the nodes of an AMI type, if that names one. */
export const architectureOf = (ami = ''): Record<string, string> =>
  /_(?:ARM|x86)_64/.test(ami) ? { 'kubernetes.io/arch': ami.includes('_ARM_') ? 'arm64' : 'amd64' } : {};

const sizeIn = (scaling: string | undefined, field: string): number | undefined => parseCount(fieldOf(scaling ?? '', field) ?? '');

/** `key=K,value=V,effect=E` for each taint, or a JSON list. */
const parseTaints = (text: string): NewPool['taints'] =>
  allDefined(
    (text.match(text.includes('{') ? /\{[^{}]*\}/g : /\S+/g) ?? []).map((taint) =>
      taintOf(fieldOf(taint, 'key'), fieldOf(taint, 'value'), fieldOf(taint, 'effect')),
    ),
  );

function createGroup(args: Arguments, parsed: FlagParser): Reading {
  const { value, has } = args;
  const { labels, hasOtherLabels } = labelsOf(args, parsed, 'labels');
  const ami = value('ami-type') ?? '';
  const subnets = value('subnets') ?? '';
  const pool = {
    size:
      parsed('scaling-config', (text) => sizeIn(text, text.includes('desiredSize') ? 'desiredSize' : 'minSize')) ?? DEFAULT_NODE_GROUP_SIZE,
    maxSize: sizeIn(value('scaling-config'), 'maxSize'),
    labels: {
      ...architectureOf(ami),
      ...(/^(?:SPOT|ON_DEMAND)$/.test(value('capacity-type') ?? 'ON_DEMAND') && {
        'eks.amazonaws.com/capacityType': value('capacity-type') ?? 'ON_DEMAND',
      }),
      ...labels,
    },
    // The user data of a launch template can set labels.
    hasOtherLabels: hasOtherLabels || has('launch-template'),
    taints: parsed('taints', parseTaints),
    subnets: /^[\w\s,"[\]-]+$/.test(subnets) ? subnets.match(/subnet-/g)?.length : undefined,
    instanceType: soleItem(args, 'instance-types'),
    osImage: osImageOf(ami),
  };
  return createPool('eks', value('nodegroup-name'), pool, true);
}

function addTaint(group: string | undefined, text: string): Reading {
  const [taint, ...others] = parseTaints(text) ?? [];
  if (group === undefined || !taint || others.length > 0 || text.includes('removeTaints')) return UNKNOWN;
  const nodes = { labels: { [NODE_GROUPS.poolLabel]: group } };
  return clusterStep({ action: 'taint', nodes, taint: `${taint.key}${taint.value ? `=${taint.value}` : ''}:${taint.effect}` });
}

function updateGroup({ value, has }: Arguments, options: RolloutOptions): Reading {
  if (has('taints')) return has('scaling-config', 'update-config') ? UNKNOWN : addTaint(value('nodegroup-name'), value('taints')!);
  if (!has('scaling-config')) return configurePool('eks', value('nodegroup-name'), options);
  const resizing = resizePool('eks', value('nodegroup-name'), sizeIn(value('scaling-config'), 'desiredSize'), true);
  return has('update-config') && resizing.effect.kind !== 'unknown' ? { ...resizing, unknownFlags: ['--update-config'] } : resizing;
}

const waitForGroup: Subcommand = { read: ({ value }) => awaitPool(value('nodegroup-name')) };

export const updateAddon = (name: string | undefined, version: string | undefined, waits: boolean): Reading => ({
  ...described('updates a managed add-on'),
  immediate: !waits,
  ...(name !== undefined && { rolls: { kind: 'Addon', name, version, newImages: version !== undefined } }),
});

export const aws: Program = withWaitGates(
  withListFlags(
    /^--(?:subnets|instance-ids|instance-types|taints)$/,
    defineProgram({
      modelled: 'nodegroup-name=',
      irrelevant:
        'cluster-name= name= region= profile= output= query= debug no-cli-pager no-paginate color= cli-read-timeout= cli-connect-timeout= client-request-token=',
      simulatesDespiteUnknownFlags: true,
      subcommands: {
        'eks update-cluster-version': {
          modelled: 'kubernetes-version=',
          irrelevant: 'rollback-config=',
          read: ({ value }) => upgrade('control-plane', value('kubernetes-version')),
        },
        'eks update-nodegroup-version': {
          modelled: 'kubernetes-version= force launch-template=',
          irrelevant: 'no-force release-version=',
          read: withSettings('eks', ({ has, value }, options) => ({
            ...(has('launch-template') && { unreadContent: 'the new launch template' }),
            ...upgradePool('eks', value('nodegroup-name'), value('kubernetes-version'), { ...options, returnsImmediately: true }),
          })),
        },
        'eks update-nodegroup-config': {
          modelled: 'update-config= scaling-config= taints=',
          irrelevant: 'node-repair-config=',
          read: withSettings('eks', updateGroup),
        },
        'eks create-nodegroup': {
          modelled: 'scaling-config= ami-type= subnets= instance-types= labels= taints= launch-template= capacity-type=',
          irrelevant: 'node-role= tags= disk-size= remote-access= update-config= node-repair-config= kubernetes-version= release-version=',
          read: withParsedFlags(createGroup),
        },
        'eks update-addon': {
          modelled: 'addon-name= addon-version=',
          read: ({ value }) => updateAddon(value('addon-name'), value('addon-version'), false),
        },
        'eks delete-nodegroup': { read: ({ value }) => deletePool('eks', value('nodegroup-name'), { returnsImmediately: true }) },
        'eks wait nodegroup-active': waitForGroup,
        'eks wait nodegroup-deleted': waitForGroup,
        // This waits neither for a rollout nor for a replacement (aws/aws-cli `awscli/examples/ec2/wait/instance-terminated.rst`).
        'ec2 wait instance-terminated': { irrelevant: 'instance-ids=', read: () => awaitPool('') },
        'eks wait addon-active': {
          modelled: 'addon-name=',
          read: ({ value }) => ({ ...awaitPool(''), awaitedAddon: value('addon-name') ?? '' }),
        },
        'eks wait cluster-active': { read: () => awaitPool('') },
      },
    }),
  ),
);
