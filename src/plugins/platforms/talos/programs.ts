/** siderolabs/talos `cmd/talosctl/cmd/talos`, 1.7 to 1.14. The resulting steps depend on the cluster: see `steps.ts`. */
import type { NodeApiCall } from '../../../model/effects.js';
import { parseArguments } from '../../../input/runbooks/commands/flags.js';
import { baseName } from '../../../source/paths.js';
import { hasUnknown, showUnknown, type SimpleCommand, simpleCommands, unknownValue } from '../../../source/shell.js';
import {
  aliases,
  clusterLogin,
  defineProgram,
  described,
  INERT,
  type Program,
  type ProgramGroup,
  programGroup,
  READ_ONLY,
  type Subcommand,
  tagged,
} from '../../../input/runbooks/commands/program.js';
import { machineTypeIn } from './machine-type.js';

/** As `steps.ts` simulates them. */
const DISRUPTIONS: Readonly<Record<string, NodeApiCall['disruptions']>> = {
  upgrade: ['upgrade', 'drain', 'reboot', 'restart'],
  'upgrade-k8s': ['upgrade', 'restart'],
  reboot: ['reboot', 'restart'],
  shutdown: ['drain', 'shutdown'],
};

/** A reset shuts the machine down, unless it has `--reboot` (siderolabs/talos `cmd/talosctl/cmd/talos/reset.go`). */
function disruptionsOf(verb: string, flags: NodeApiCall['flags']): NodeApiCall['disruptions'] {
  if (verb !== 'reset') return DISRUPTIONS[verb] ?? [];
  return flags['reboot'] === 'true' ? DISRUPTIONS['reboot']! : ['shutdown'];
}

/** A repeated flag adds to these lists (siderolabs/talos `cmd/talosctl/cmd/talos/reset.go`). */
const LIST_FLAGS: ReadonlySet<string> = new Set(['system-labels-to-wipe', 'endpoints']);

/** The default of `--wait-timeout` (`talosctl health --help`). */
const HEALTH_TIMEOUT = '20m';

const call = (verb: string, modelled = '', irrelevant = ''): Subcommand => ({
  modelled,
  irrelevant,
  read({ operands, given, all, value }) {
    const nodes = all('nodes')
      .flatMap((list) => list.split(','))
      .filter(Boolean);
    const flags = Object.fromEntries(given.map(([name]) => [name, LIST_FLAGS.has(name) ? all(name).join() : value(name)!]));
    return {
      effect: {
        kind: 'node-api',
        words: [verb, ...operands],
        nodes,
        flags,
        disruptions: disruptionsOf(verb, flags),
        isClusterWide: verb === 'upgrade-k8s' || verb === 'health',
        isCheck: verb === 'health',
        isPlainReboot: verb === 'reboot' && !('drain' in flags) && !('mode' in flags),
      },
      ...(verb === 'upgrade-k8s' && (value('to') === undefined || hasUnknown(value('to')!)) && { unknownVersion: value('to') ?? '' }),
      ...(verb === 'health' && { timeout: value('wait-timeout') ?? HEALTH_TIMEOUT }),
      tags: verb === 'reset' ? ['may-remove-etcd-member'] : [],
    };
  },
});

const service: Subcommand = { read: (args) => ((args.operands[1] ?? 'status') === 'status' ? READ_ONLY : call('service').read(args)) };
const resetSystem = call('reset', 'graceful reboot system-labels-to-wipe= wipe-mode=');
const reset: Subcommand = {
  ...resetSystem,
  read: (args) => (args.value('wipe-mode') === 'user-disks' ? described('wipes disks') : resetSystem.read(args)),
};
const removeMember: Subcommand = { read: () => tagged(described('removes an etcd member'), { 'may-remove-etcd-member': true }) };

/** In the default mode, older versions reboot if a changed field requires it, and the configuration is not known. */
const configure: Subcommand = {
  modelled: 'm|mode= i|insecure',
  irrelevant: 'f|file= p|config-patch|patch= patch-file= cert-fingerprint= namespace=',
  read(args) {
    const mode = args.value('mode') ?? 'auto';
    if (mode === 'staged') return INERT;
    // Only a machine in maintenance mode accepts `--insecure` (siderolabs/talos `cmd/talosctl/cmd/talos/apply-config.go`).
    if (args.has('insecure')) {
      const type = machineTypeIn(args.all('patch').at(-1) ?? '');
      const joins = type !== undefined && args.has('nodes') && (mode === 'auto' || mode === 'reboot');
      return joins
        ? call('join').read({ ...args, operands: [type] })
        : described('sets up a machine from a configuration that was not read', false);
    }
    if (mode === 'reboot')
      return { ...call('apply-config').read({ ...args, operands: [] }), unreadContent: 'the new machine configuration' };
    return described(`changes the machine configuration and may ${mode === 'auto' ? 'reboot the node' : 'restart services'}`, false);
  },
};

const talosctl: Program = defineProgram({
  modelled: 'n|nodes= wait debug dry-run h|help',
  irrelevant: 'e|endpoints= talosconfig= context= cluster= timeout= insecure progress= siderov1-keys-dir=',
  readOnly: `get, version, dmesg, logs, events, containers, processes, stats, memory, disks, mounts, time, read, list, ls, dashboard,
    etcd members, etcd status, etcd alarm list, image list, image ls, config info, config contexts, cgroups, netstat, usage, diskfree, df,
    inspect, validate, cluster show`,
  inert: 'config, gen, machineconfig, support, copy, cp, image pull, etcd alarm disarm, etcd forfeit-leadership',
  simulatesDespiteUnknownFlags: true,
  subcommands: {
    reboot: call('reboot', 'm|mode= drain drain-timeout='),
    upgrade: call('upgrade', 'drain drain-timeout= no-reboot f|force s|stage legacy m|reboot-mode|mode= i|image= p|preserve', 'namespace='),
    shutdown: call('shutdown', 'force'),
    reset,
    'upgrade-k8s': call(
      'upgrade-k8s',
      'to= upgrade-kubelet',
      `from= endpoint= pre-pull-images with-docs with-examples apiserver-image= controller-manager-image= scheduler-image= kubelet-image=
      proxy-image= manifests-no-prune manifests-inventory-policy= manifests-reconcile-timeout=`,
    ),
    health: call('health', '', 'wait-timeout= control-plane-nodes= worker-nodes= init-node= k8s-endpoint= server'),
    service,
    services: service,
    'etcd snapshot': {
      read: ({ operands }) => tagged({ effect: { kind: 'inert' }, footprint: { saves: operands } }, { 'backs-up-etcd': true }),
    },
    // `Merger.Merge` activates the new context.
    kubeconfig: {
      ignoresFlags: true,
      irrelevant: 'n|nodes= f|force m|merge force-context-name=',
      read: ({ operands }) => clusterLogin(operands[0]),
    },
    rollback: call('rollback'),
    ...aliases('apply-config, apply, patch, edit', configure),
    'etcd defrag': call('defrag'),
    'etcd leave': { read: (args) => tagged(call('leave').read(args), { 'may-remove-etcd-member': true }) },
    'etcd remove-member': removeMember,
  },
});

/** These print one command. The others print one for each node, in the order of a file that is not read. */
const FOR_CLUSTER = /^(?:upgrade-k8s|health|kubeconfig)$/;

/**
 * `talhelper gencommand` prints talosctl commands for a shell to run (budimanjojo/talhelper#211, #214).
 * The talosctl command that a call prints; undefined if it is another call, or may print several.
 */
function generatedCommand({ words: [program = '', ...args] }: SimpleCommand): SimpleCommand | undefined {
  if (baseName(program) !== 'talhelper') return undefined;
  const { operands, all, unknown, value } = parseArguments(args, 'n|node= extra-flags= c|config-file= o|out-dir= e|env-file=');
  const [subcommand, verb = '', ...others] = operands;
  const node = value('node');
  if (subcommand !== 'gencommand' || unknown.length + others.length > 0 || (node === undefined && !FOR_CLUSTER.test(verb)))
    return undefined;
  const [extra, ...more] = simpleCommands(`talosctl ${showUnknown(all('extra-flags').join(' '))}`);
  if (!extra || more.length > 0) return undefined;
  const image = verb === 'upgrade' ? ['--image', unknownValue('output')] : [];
  return {
    words: ['talosctl', verb, ...(node === undefined ? [] : ['--nodes', node]), ...image, ...extra.words.slice(1)],
    environment: {},
    writes: [],
  };
}

export const programs: readonly ProgramGroup[] = [
  {
    ...programGroup({ actsRemotely: true, namesNodes: true }, { talosctl }),
    // The Image Factory only returns the ID of the schematic that it is sent.
    queryUrls: ['https://factory.talos.dev/schematics'],
    generates: generatedCommand,
  },
];
