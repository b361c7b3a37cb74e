/** The commands that answer from a snapshot alone. */
import { FORMATS, PAGE_FORMATS } from '../../report/reporters.js';
import type { Definition, Option } from '../command.js';
import { GATE } from './cluster.js';
import {
  color,
  config,
  encoding,
  failOn,
  failOnUnknown,
  format,
  help,
  inventory,
  live,
  noIgnores,
  output,
  quiet,
  seed,
  selector,
  today,
  tolerate,
  scalable,
} from './options.js';

const from: Option = { name: 'from', value: 'VERSION', help: 'the current version of the API server, if the input lacks it' };

const general: readonly Option[] = [
  { name: 'verbose', help: 'print every row and every detail' },
  quiet,
  config,
  encoding,
  { ...inventory, help: 'use this inventory or dump, like a PATH' },
  today,
  noIgnores,
  color,
  help,
];

const common: readonly Option[] = [
  ...live,
  { ...format, choices: ['pretty', 'json', 'markdown'] },
  output,
  tolerate,
  scalable,
  seed,
  ...general,
];

const ARGUMENTS = { least: 0, most: Number.POSITIVE_INFINITY, what: 'NODE' };
const PATH = 'PATH describes the cluster (default: the configured inventory, or the working directory).';

const withNext = (options: readonly Option[]): Option[] => options.map((one) => ({ ...one, help: `with --next: ${one.help}` }));

export const DRAINABLE: Definition = {
  name: 'drainable',
  usage: 'drainable [NODE ...] [PATH ...]',
  summary: 'print which nodes can be drained now, and what stops the others',
  details: `Simulates kubectl drain --ignore-daemonsets --delete-emptydir-data for each node on its own.
For a NODE, it also prints what becomes of each pod, and the fix.
${PATH}

Exit status: 0 every node in the table is safe; 1 a node is not safe, or that is unknown;
2 invalid input or usage.`,
  options: [selector, { name: 'together', help: 'judge the nodes as one wave, drained at once' }, ...common],
  usual: ['selector', 'together', 'live', 'context', 'format', 'verbose'],
  takes: ARGUMENTS,
};

const ofWork = { value: 'CMD', repeatable: true, ordered: true } as const;

export const WAVES: Definition = {
  name: 'waves',
  usage: 'waves [NODE ...] [PATH ...]',
  summary: 'print a safe order for maintaining nodes, and how long it takes',
  details: `Each node is drained, given the work, and uncordoned. Without --run or --to, the work is a reboot.
For a managed pool, it prints the largest safe surge and unavailability instead.
${PATH}

  premortem waves --run 'apt-get -y --with-new-pkgs upgrade' --reboot --emit shell -o patch.sh
  premortem waves --next --since before.json --wait 15m

Exit status: 0 every node has an order without an open harm; 1 a node is left out, the order has
such a harm, or something is unknown; 2 invalid input or usage.
With --next: 0 a wave is printed, or nothing if all is done; 1 no remaining node may go;
3 not yet, because the cluster has not recovered.`,
  options: [
    selector,
    { ...ofWork, name: 'run-on-node', help: 'the work: a command that runs as root on each node' },
    { ...ofWork, name: 'run-locally', help: 'a command that runs on your machine for each $NODE' },
    { ...ofWork, name: 'run', help: 'a command whose text shows where it runs' },
    { ...ofWork, name: 'reboots', value: 'WHEN', choices: ['always', 'maybe', 'never'], help: 'whether the command before it reboots' },
    { ...ofWork, name: 'reboot-with', help: 'a command on your machine that reboots $NODE' },
    { name: 'local-jobs', value: 'N', help: 'the most commands at once on your machine (default: 1)' },
    { name: 'reboot', help: 'reboot each node after the commands' },
    { name: 'to', value: 'VERSION', help: 'the work: upgrade Kubernetes to this version, the control plane first' },
    from,
    { name: 'control-plane', value: 'WHEN', choices: ['first', 'only'], help: 'with --to: upgrade it whichever nodes are selected' },
    { name: 'window', value: 'DURATION', help: 'split the waves into maintenance windows of this length' },
    { name: 'max-wave', value: 'N', help: 'the most nodes of a wave (default: a third of the workers)' },
    { name: 'emit', value: 'WHAT', choices: ['plan', 'shell', 'ansible'], help: 'print the order as a plan, script or playbook' },
    { name: 'part', value: 'N', help: 'with --window and --emit: the window to print' },
    { name: 'print-script', help: 'print the script without settings, which the playbook loads' },
    { name: 'prepare', help: 'before a drain: surge, move primaries, wait for Jobs, leave balancers' },
    { name: 'prepare-only', value: 'NS/NAME', repeatable: true, help: 'surge, switch over or wait for only this workload' },
    { name: 'leave-balancer', value: 'CMD', help: 'your command that takes $NODE out of its load balancers' },
    { name: 'join-balancer', value: 'CMD', help: 'your command that puts $NODE back once it serves' },
    { name: 'in-place', help: 'find an order for the nodes of managed pools too' },
    { name: 'check-hosts', value: 'FILE', help: 'only judge the next boot in this output of the host script' },
    { name: 'save-warnings', value: 'FILE', help: 'with --check-hosts: write the warnings here, and fail only on errors' },
    { name: 'known-warnings', value: 'FILE', help: 'with --check-hosts: accept the warnings of --save-warnings' },
    { name: 'next', help: 'wait like the gate, and print the nodes of the live cluster that may go now' },
    ...withNext([
      { name: 'since', value: 'FILE', help: 'the snapshot from before the maintenance' },
      { name: 'forecast', value: 'FILE', help: 'accept the harms that this output of waves -f json names' },
      { name: 'marked', help: 'only the annotation premortem.dev/maintenance shows what is done' },
      { name: 'maintenance', value: 'ID', help: 'count only the marks of this maintenance, and print all steps' },
      { name: 'steps-version', value: 'N', help: 'with --maintenance: the version of the steps that the script knows' },
      { name: 'skip', value: 'NODE', repeatable: true, help: 'go on without this node, and accept its faults' },
      { name: 'pace', value: 'PERCENT', help: 'how long waves take, relative to their estimates' },
      { name: 'record', value: 'FILE', help: 'append the verdict of the gate and the checks to this file' },
      { name: 'continue', help: 'take a new cordon for your own, or go on after two idle days' },
      { name: 'wait', value: 'DURATION', help: 'poll for up to this long (default: 0s)' },
      ...GATE.options.filter(({ name }) => ['settle', 'interval', 'check', 'alerts', 'accept', 'strict'].includes(name)),
    ]),
    { name: 'current', value: 'FILE', help: 'use this snapshot in place of the live cluster' },
    failOn,
    ...common.map((option): Option => {
      if (option.name === 'format') return { ...format, choices: ['pretty', 'json', ...PAGE_FORMATS], paired: true };
      return option === output ? { ...option, paired: true } : option;
    }),
  ],
  usual: ['selector', 'run-on-node', 'run-locally', 'run', 'reboot', 'to', 'window', 'max-wave', 'emit', 'prepare', 'live', 'output'],
  takes: ARGUMENTS,
};

export const UPGRADABLE: Definition = {
  name: 'upgradable',
  usage: 'upgradable [VERSION] [PATH ...]',
  summary: 'print what stops an upgrade to the next minor version, or to VERSION',
  details: `Checks versions, APIs, flags, feature gates and add-ons for each minor version on the way.
premortem waves --to VERSION then gives the order of the nodes.
${PATH}

Exit status: 0 no known blocker or harm; 1 there is one, or the input or the version data
cannot tell; 2 invalid input or usage.`,
  options: [
    { name: 'to', value: 'VERSION', help: 'the target version, which may also be the first argument' },
    from,
    ...live,
    { name: 'helm-releases', help: 'with --live: also read the API versions in Helm releases, from their Secrets' },
    { ...format, choices: FORMATS.filter((name) => name !== 'ticket'), paired: true },
    { ...output, paired: true },
    failOn,
    failOnUnknown,
    ...general,
  ],
  usual: ['live', 'context', 'helm-releases', 'format', 'output', 'verbose'],
  takes: { ...ARGUMENTS, what: 'PATH' },
};
