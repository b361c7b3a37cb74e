/** https://learn.microsoft.com/cli/azure/aks/nodepool */
import { parseList, parseTaints } from '../../../input/read/pools/label-fields.js';
import type { Arguments } from '../../../input/runbooks/commands/flags.js';
import {
  aliases,
  clusterStep,
  defineProgram,
  type Program,
  type ProgramGroup,
  programGroup,
  READ_ONLY,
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
  rolloutOf,
  upgrade,
  upgradePool,
  withParsedFlags,
  withSettings,
  withWaitGates,
} from '../../../input/runbooks/commands/programs/node-pools.js';
import { onMachines } from '../../../input/runbooks/commands/programs/power.js';
import { MODE_LABEL, SPOT_TAINT } from './settings.js';
import type { PowerVerb } from '../../../model/power.js';

const DEFAULT_POOL_SIZE = 3;
const UPGRADE_FLAGS = 'max-surge= max-unavailable= drain-timeout= node-soak-duration=';
/** With any undrainable node behavior a blocked drain is reported, so the nodes after it are not simulated. */
const UNDRAINABLE_FLAGS = 'undrainable-node-behavior= max-blocked-nodes=';
/** The pool, or in some subcommands the cluster. */
const NAME = 'n|nodepool-name|name=';
/** The zone label of nodes that are in no availability zone is a fault domain, such as 0. */
export const NO_ZONES = ['0'];
const COMMON_FLAGS = 'g|resource-group= subscription= y|yes o|output= query= debug verbose only-show-errors';
const FORCE_FLAGS = 'enable-force-upgrade disable-force-upgrade';
const WAIT_FLAGS = 'created updated deleted exists custom= interval= timeout=';

function addPool(args: Arguments, parsed: FlagParser): Reading {
  const { has, value } = args;
  const { labels, hasOtherLabels } = labelsOf(args, parsed, 'labels');
  const pool = {
    size: parsed('node-count', parseCount) ?? DEFAULT_POOL_SIZE,
    maxSize: parsed('max-count', parseCount),
    labels: {
      'kubernetes.io/os': value('os-type')?.toLowerCase() ?? 'linux',
      [MODE_LABEL]: value('mode')?.toLowerCase() ?? 'user',
      ...labels,
    },
    hasOtherLabels,
    taints: [...(parsed('node-taints', parseTaints) ?? []), ...(value('priority')?.toLowerCase() === 'spot' ? [SPOT_TAINT] : [])],
    zones: has('zones') ? parsed('zones', parseList) : NO_ZONES,
    maxPods: parsed('max-pods', parseCount),
    instanceType: soleItem(args, 'node-vm-size'),
  };
  return createPool('aks', value('name'), pool, has('no-wait'));
}

const read = defineProgram({
  modelled: `${NAME} no-wait h|help`,
  irrelevant: `${COMMON_FLAGS} cluster-name= upgrade-override-until=`,
  simulatesDespiteUnknownFlags: true,
  subcommands: {
    'aks upgrade': {
      modelled: `k|kubernetes-version= control-plane-only node-image-only ${FORCE_FLAGS}`,
      // An upgrade of the control plane alone drains nothing.
      irrelevant: `${NAME} ${FORCE_FLAGS}`,
      read: withSettings('aks', ({ has, value }, options) => {
        const version = value('kubernetes-version');
        if (has('control-plane-only')) return { ...upgrade('control-plane', version), unknownFlags: has('no-wait') ? ['--no-wait'] : [] };
        const rollout = rolloutOf('aks', { ...options, returnsImmediately: has('no-wait') });
        return upgrade(has('node-image-only') ? 'kubelet' : 'cluster', version, { nodes: ['*'], rollout });
      }),
    },
    'aks update': {
      modelled: FORCE_FLAGS,
      irrelevant: `${NAME} no-wait`,
      read: withSettings('aks', (_, options) => configurePool('aks', '*', options)),
    },
    'aks nodepool upgrade': {
      modelled: `k|kubernetes-version= ${UPGRADE_FLAGS}`,
      unsimulated: 'snapshot-id=',
      irrelevant: `node-image-only ${UNDRAINABLE_FLAGS}`,
      read: withSettings('aks', ({ has, value }, options) =>
        upgradePool('aks', value('name'), value('kubernetes-version'), { ...options, returnsImmediately: has('no-wait') }),
      ),
    },
    'aks nodepool update': {
      modelled: UPGRADE_FLAGS,
      irrelevant: `no-wait ${UNDRAINABLE_FLAGS}`,
      read: withSettings('aks', ({ value }, options) => configurePool('aks', value('name'), options)),
    },
    'aks nodepool add': {
      modelled: 'c|node-count= max-count= s|node-vm-size= z|zones= labels= node-taints= os-type= priority= mode= m|max-pods=',
      irrelevant: `${UPGRADE_FLAGS} ${UNDRAINABLE_FLAGS} e|enable-cluster-autoscaler
          min-count= k|kubernetes-version= os-sku= node-osdisk-size= node-osdisk-type= vnet-subnet-id= pod-subnet-id=
          tags= eviction-policy= spot-max-price= enable-encryption-at-host enable-fips-image enable-node-public-ip scale-down-mode=`,
      read: withParsedFlags(addPool),
    },
    'aks nodepool scale': {
      modelled: 'c|node-count=',
      read: ({ has, value }) => resizePool('aks', value('name'), parseCount(value('node-count') ?? ''), has('no-wait')),
    },
    // https://learn.microsoft.com/azure/aks/delete-node-pool: the machines are not drained.
    'aks nodepool delete-machines': {
      modelled: 'machine-names=',
      irrelevant: NAME,
      read({ has, value }) {
        const nodes = parseList(value('machine-names') ?? '');
        const rollout = rolloutOf('aks', { drain: false, returnsImmediately: has('no-wait') });
        return nodes?.length ? clusterStep({ action: 'remove', mode: 'graceful', nodes, rollout }) : UNKNOWN;
      },
    },
    'aks nodepool delete': {
      modelled: 'ignore-pod-disruption-budget|ignore-pdb',
      // The value of the flag is optional, so it is parsed as an operand.
      read: ({ has, value, operands }) =>
        deletePool('aks', value('name'), {
          respectBudgets: !has('ignore-pdb') || operands[0]?.toLowerCase() === 'false',
          returnsImmediately: has('no-wait'),
        }),
    },
    'aks nodepool wait': { modelled: WAIT_FLAGS, read: ({ has, value }) => (has('exists') ? READ_ONLY : awaitPool(value('name'))) },
    'aks wait': { modelled: WAIT_FLAGS, read: ({ has }) => (has('exists') ? READ_ONLY : awaitPool()) },
  },
});

/** `az aks scale` names the cluster with --name, so its pool flag must not be an alias of that. */
const scaleCluster = defineProgram({
  modelled: 'nodepool-name= c|node-count= no-wait',
  irrelevant: `n|name= ${COMMON_FLAGS}`,
  simulatesDespiteUnknownFlags: true,
  subcommands: {
    'aks scale': {
      read: ({ has, value }) => resizePool('aks', value('nodepool-name'), parseCount(value('node-count') ?? ''), has('no-wait')),
    },
  },
});

/**
 * The host name ends in the ID, in six digits of base 36
 * (learn.microsoft.com/azure/virtual-machine-scale-sets/virtual-machine-scale-sets-instance-ids).
 */
const instanceName = (scaleSet: string, id: string): string =>
  /^\d+$/.test(id) ? scaleSet + Number(id).toString(36).padStart(6, '0') : id;

/**
 * Without instance IDs, these commands act on the whole scale set
 * (learn.microsoft.com/rest/api/compute/virtual-machine-scale-sets/restart).
 */
const onScaleSet = (verb: PowerVerb): Subcommand => ({
  modelled: 'instance-id|instance-ids=',
  ...(verb !== 'deletes' && { irrelevant: 'no-wait' }),
  read: ({ value }) =>
    onMachines(
      (value('instance-ids')?.split(' ') ?? []).map((id) => instanceName(value('name') ?? '', id)),
      verb,
    ),
});

/** Azure/azure-cli, the help of the `vm` command module */
const scaleSets = defineProgram({
  modelled: 'n|name= no-wait',
  irrelevant: 'g|resource-group= subscription= o|output= only-show-errors',
  subcommands: {
    // az waits for the operation, but the operating system is not known to be up by then.
    'vmss restart': onScaleSet('reboots'),
    ...aliases('vmss stop, vmss deallocate', onScaleSet('shuts down')),
    'vmss start': onScaleSet('starts'),
    'vmss reimage': onScaleSet('reimages'),
    'vmss delete-instances': onScaleSet('deletes'),
  },
});

const az: Program = withWaitGates(
  withListFlags(/^(?:-z|--(?:zones|labels|tags|machine-names|instance-ids))$/, (args, command) =>
    (args[0] === 'vmss' ? scaleSets : args[1] === 'scale' ? scaleCluster : read)(args, command),
  ),
);

export const programs: readonly ProgramGroup[] = [
  {
    ...programGroup({ actsRemotely: true, managesCloud: true }, { az }),
    // `get_config_dir` of Azure CLI
    accountVariables: /^AZURE_CONFIG_DIR$/,
    runsInCluster: 'aks command invoke',
  },
];
