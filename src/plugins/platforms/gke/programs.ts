/** https://cloud.google.com/sdk/gcloud/reference/container/clusters/upgrade and container/node-pools */
import type { RolloutOptions } from '../../../model/rollout.js';
import { parseList, parseTaints } from '../../../input/read/pools/label-fields.js';
import type { Arguments } from '../../../input/runbooks/commands/flags.js';
import { defineProgram, type Program, type ProgramGroup, programGroup, type Reading } from '../../../input/runbooks/commands/program.js';
import { createPool, labelsOf, parseCount, resizePool, soleItem } from '../../../input/runbooks/commands/programs/new-pools.js';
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
import { RESPECT_BUDGETS } from './settings.js';

/** In each zone. */
const DEFAULT_POOL_SIZE = 3;

function updatePool({ operands: [pool], has }: Arguments, options: RolloutOptions): Reading {
  if (!has('machine-type', 'disk-type', 'disk-size')) return configurePool('gke', pool, options);
  // The nodes are recreated, but their new size is unknown.
  const rollout = upgradePool('gke', pool, undefined, { ...options, returnsImmediately: has('async') });
  return { ...rollout, unknownFlags: has('machine-type') ? ['--machine-type'] : [] };
}

function upgradeCluster({ has, value }: Arguments): Reading {
  const version = value('cluster-version');
  if (has('master')) return { ...upgrade('control-plane', version), unknownFlags: has('async') ? ['--async'] : [] };
  const options = { returnsImmediately: has('async') };
  // A dump does not show which pool is the default, so all are upgraded.
  if (!has('node-pool')) return upgrade('kubelet', version, { nodes: ['*'], rollout: rolloutOf('gke', options) });
  return upgradePool('gke', value('node-pool'), version, options);
}

function addPool(args: Arguments, parsed: FlagParser): Reading {
  const pool = {
    size: parsed('num-nodes', parseCount) ?? DEFAULT_POOL_SIZE,
    maxSize: parsed('max-nodes', parseCount) ?? parsed('total-max-nodes', parseCount),
    ...labelsOf(args, parsed, 'node-labels'),
    taints: parsed('node-taints', parseTaints),
    zones: parsed('node-locations', parseList),
    maxPods: parsed('max-pods-per-node', parseCount),
    instanceType: soleItem(args, 'machine-type'),
  };
  return createPool('gke', args.operands[0], pool, args.has('async'));
}

const read = defineProgram({
  modelled: 'async',
  irrelevant: 'cluster= project= region= z|zone= location= q|quiet format= verbosity= account= configuration=',
  simulatesDespiteUnknownFlags: true,
  subcommands: {
    'container clusters upgrade': {
      modelled: 'master node-pool= cluster-version=',
      unsimulated: 'image-type=',
      read: upgradeCluster,
    },
    'container node-pools update': {
      modelled: `max-surge-upgrade= max-unavailable-upgrade= enable-surge-upgrade enable-blue-green-upgrade standard-rollout-policy=
        ${RESPECT_BUDGETS} no-${RESPECT_BUDGETS} machine-type= disk-type= disk-size= node-pool-soak-duration=`,
      irrelevant: 'async',
      read: withSettings('gke', updatePool),
    },
    'container node-pools create': {
      modelled: 'num-nodes= max-nodes= total-max-nodes= m|machine-type= node-locations= node-labels= node-taints= max-pods-per-node=',
      irrelevant: `enable-autoscaling min-nodes= total-min-nodes= location-policy= node-version= image-type= disk-size= disk-type= service-account= scopes= tags=
        labels= metadata= workload-metadata= spot preemptible enable-autorepair no-enable-autorepair enable-autoupgrade
        no-enable-autoupgrade shielded-secure-boot shielded-integrity-monitoring max-surge-upgrade= max-unavailable-upgrade=`,
      read: withParsedFlags(addPool),
    },
    'container clusters resize': {
      modelled: 'node-pool= size|num-nodes=',
      read: ({ has, value }) => resizePool('gke', value('node-pool'), parseCount(value('num-nodes') ?? ''), has('async')),
    },
    'container node-pools delete': { read: ({ operands, has }) => deletePool('gke', operands[0], { returnsImmediately: has('async') }) },
    'container operations wait': { read: () => awaitPool() },
  },
});

const gcloud: Program = withWaitGates((args, command) => read(args[0] === 'alpha' || args[0] === 'beta' ? args.slice(1) : args, command));

export const programs: readonly ProgramGroup[] = [
  {
    ...programGroup({ actsRemotely: true, managesCloud: true }, { gcloud }),
    // https://cloud.google.com/sdk/docs/properties
    accountVariables: /^CLOUDSDK_/,
  },
];
