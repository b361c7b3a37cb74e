/** kubernetes/kops `cmd/kops/rolling-update_cluster.go` and `docs/operations/rolling-update.md` */
import type { PartialOptions } from '../../../input/read/pools/configuration.js';
import type { Arguments } from '../../../input/runbooks/commands/flags.js';
import {
  clusterStep,
  defineProgram,
  type Program,
  type ProgramGroup,
  programGroup,
  READ_ONLY,
  type Reading,
  SLOW_INERT,
  UNKNOWN,
} from '../../../input/runbooks/commands/program.js';
import { configurePool, type FlagParser, rolloutOf, withParsedFlags } from '../../../input/runbooks/commands/programs/node-pools.js';
import { parseDuration } from '../../../input/read/pools/configuration.js';
import { INSTANCE_GROUPS } from './platform.js';

const listOf = ({ all }: Arguments, flag: string): string[] => all(flag).flatMap((list) => list.split(','));

function nodeRole(role: string): string | undefined {
  if (/^(?:master|control-?plane)$/i.test(role)) return 'control-plane';
  return /^node$/i.test(role) ? 'worker' : undefined;
}

const settingsOf = (args: Arguments, parsed: FlagParser): PartialOptions => ({
  drainTimeout: parsed('drain-timeout', parseDuration),
  onDrainTimeout: args.value('fail-on-drain-error') === 'false' ? 'continue' : undefined,
  soak: parsed('post-drain-delay', parseDuration),
  workerInterval: parsed('node-interval', parseDuration),
  controlPlaneInterval: parsed('control-plane-interval', parseDuration),
  ...(args.has('cloudonly') && { drain: false, waitForNodes: false }),
});

function deleteInstance(args: Arguments, parsed: FlagParser): Reading {
  if (!args.has('yes')) return READ_ONLY;
  const rollout = rolloutOf('kops', { ...settingsOf(args, parsed), maxSurge: args.value('surge') === 'false' ? 0 : undefined });
  return args.operands.length === 1 ? clusterStep({ action: 'replace', nodes: args.operands, rollout }) : UNKNOWN;
}

function rollingUpdate(args: Arguments, parsed: FlagParser): Reading {
  if (!args.has('yes')) return READ_ONLY;
  const groups = listOf(args, 'instance-group');
  const roles = [...new Set(listOf(args, 'instance-group-roles').map(nodeRole))];
  if (roles.includes(undefined)) return UNKNOWN;
  const selector = {
    ...(roles.length === 1 && { role: roles[0]! }),
    ...(groups.length === 1 && { labels: { [INSTANCE_GROUPS.poolLabel]: groups[0]! } }),
  };
  const rollout = rolloutOf('kops', { pools: groups.length > 1 ? groups : undefined, ...settingsOf(args, parsed) });
  return clusterStep({ action: 'replace', nodes: Object.keys(selector).length > 0 ? selector : ['*'], rollout });
}

/** Instances keep their specification until a rolling update replaces them (`docs/cli/kops_update_cluster.md`). */
const UPDATES_CLOUD: Reading = {
  ...SLOW_INERT,
  caveat: {
    key: 'kops update cluster',
    severity: 'info',
    message:
      'kops update cluster replaces no node; its changes to cloud resources, such as the sizes of instance groups, are not simulated',
    advice: 'review the changes by running the command without --yes',
  },
};

const kops: Program = defineProgram({
  modelled: 'h|help',
  irrelevant: 'name= state= config= v=',
  readOnly: 'get, validate, version',
  simulatesDespiteUnknownFlags: true,
  subcommands: {
    'rolling-update cluster': {
      modelled: `y|yes instance-group= instance-group-roles= cloudonly drain-timeout= fail-on-drain-error post-drain-delay=
        node-interval= master-interval|control-plane-interval=`,
      irrelevant: 'force bastion-interval= validate-count= validation-timeout= fail-on-validate-error i|interactive',
      read: withParsedFlags(rollingUpdate),
    },
    // It only changes the specification. The next rolling update brings the version to the nodes.
    'upgrade cluster': {
      modelled: 'y|yes kubernetes-version=',
      read: ({ has, value }) => (has('yes') ? configurePool('kops', '*', { version: value('kubernetes-version') ?? '' }) : READ_ONLY),
    },
    'update cluster': {
      modelled: 'y|yes',
      irrelevant: 'admin create-kube-config internal user= out= target= instance-group= instance-group-roles= allow-kops-downgrade',
      read: ({ has }) => (has('yes') ? UPDATES_CLOUD : READ_ONLY),
    },
    'delete instance': {
      modelled: 'y|yes cloudonly surge fail-on-drain-error post-drain-delay=',
      irrelevant: 'validate-count= validation-timeout= fail-on-validate-error',
      read: withParsedFlags(deleteInstance),
    },
    'reconcile cluster': { modelled: 'y|yes', read: withParsedFlags(rollingUpdate) },
  },
});

export const programs: readonly ProgramGroup[] = [
  // `kops --help`
  { ...programGroup({ actsRemotely: true }, { kops }), accountVariables: /^KOPS_(?:CLUSTER_NAME|STATE_STORE)$/ },
];
