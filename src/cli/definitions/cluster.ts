/** The commands that read or query a cluster. */
import type { Definition } from '../command.js';
import {
  cluster,
  color,
  config,
  encoding,
  failOn,
  format,
  help,
  inventory,
  noIgnores,
  only,
  output,
  quiet,
  run,
  seed,
  today,
  tolerate,
  scalable,
} from './options.js';

export const IMPACT: Definition = {
  name: 'impact',
  usage: 'impact OBJECT [PATH ...]',
  summary: 'print what relies on a node, zone, pool, workload, Service or address',
  details: `OBJECT is a node, zone/NAME, pool/NAME, an address, NAMESPACE/NAME, or KIND/NAMESPACE/NAME (svc/shop/db).
PATH describes the cluster (default: the configured inventory, or the working directory).

Exit status: 0 the tree was printed; 2 invalid input, or OBJECT is unknown or ambiguous.`,
  options: [
    { ...format, choices: ['pretty', 'json'] },
    output,
    config,
    encoding,
    { ...inventory, help: 'use this inventory or dump, like a PATH' },
    { name: 'verbose', help: 'print all evidence of each dependency' },
    color,
    quiet,
    help,
  ],
  takes: { least: 1, most: Number.POSITIVE_INFINITY, what: 'OBJECT' },
};

export const COLLECT: Definition = {
  name: 'collect',
  usage: 'collect',
  summary: 'write a snapshot of a cluster, using your kubectl',
  details: `Only reads. Keeps the fields that premortem uses and no credentials, so the snapshot can be committed.
What you are forbidden to read is recorded as unknown. After an error the previous snapshot is intact.`,
  options: [
    ...cluster,
    { name: 'secret-names', help: 'also list the names of Secrets, to detect references to missing ones' },
    { name: 'helm-releases', help: 'also read the Secrets of Helm releases, and keep only API versions, kinds and names' },
    { name: 'no-kubelets', help: 'skip the configuration of each kubelet (one request per node)' },
    { name: 'host-script', help: 'print a read-only POSIX script to run on nodes; its output is an input' },
    { ...output, help: 'write to FILE, or - for standard output (default: snapshot.json)' },
    config,
    quiet,
    help,
  ],
  takes: { least: 0, most: 0, what: '' },
};

export const GATE: Definition = {
  name: 'gate',
  usage: 'gate [NODE [PATH ...]]',
  summary: 'check that the live cluster has recovered and that the next node is safe',
  details: `Only reads, using your kubectl. Passes if the maintenance has made nothing worse than in --since,
and draining and rebooting NODE is safe. Without NODE, it is the check after the last node.
PATH holds load balancer files and inventories (default: as for lint --run).

  premortem collect -o before.json
  premortem gate "$node" --since before.json --wait 15m || exit
  premortem gate --watch --since before.json || cancel-the-rollout

Exit status: 0 continue; 1 not recovered, not safe, or the cluster could not be read;
2 invalid input or usage, an unknown NODE, or a --run that was not understood.`,
  options: [
    { name: 'since', value: 'FILE', help: 'the snapshot from before the maintenance' },
    { name: 'wait', value: 'DURATION', help: 'poll for up to this long (default: 0s); with --watch, how long a fault may last (15m)' },
    { name: 'settle', value: 'DURATION', help: 'how long health must hold (default with --since: 60s)' },
    { name: 'interval', value: 'DURATION', help: 'the pause between polls (default: 10s)' },
    { ...run, help: 'simulate this command instead of the drain and reboot; never executed' },
    { name: 'check', value: 'COMMAND', repeatable: true, help: 'run this shell command in every poll; it must exit with 0' },
    { name: 'alerts', value: 'URL', repeatable: true, help: 'block on new alerts of this Prometheus or Alertmanager' },
    { name: 'accept', value: 'PATTERN', repeatable: true, help: 'do not block on this object or message; * matches any text' },
    { name: 'strict', help: 'also block on listed faults, and on nodes that join or leave' },
    { name: 'watch', help: 'follow a rollout that a provider or operator runs, until all nodes are done' },
    { name: 'selector', short: 'l', value: 'SELECTOR', help: 'with --watch: the labels of the nodes in the rollout (default: all)' },
    { name: 'current', value: 'FILE', help: 'check this snapshot once instead of the live cluster' },
    ...cluster,
    { ...format, choices: ['pretty', 'json'], paired: true },
    { ...output, paired: true },
    { name: 'verbose', help: 'print every difference, and the report on the next step' },
    quiet,
    config,
    encoding,
    { ...inventory, help: 'use this load balancer file or inventory, like a PATH' },
    only,
    today,
    { ...failOn, choices: ['review-first', 'error', 'warning', 'info'], help: 'judge the next step by this threshold, as lint does' },
    tolerate,
    scalable,
    noIgnores,
    seed,
    color,
    help,
  ],
  usual: ['since', 'wait', 'check', 'alerts', 'accept', 'watch', 'context', 'verbose'],
  takes: { least: 0, most: Number.POSITIVE_INFINITY, what: 'NODE' },
};
