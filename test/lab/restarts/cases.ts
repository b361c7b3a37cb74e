/** The cluster of the lab for restarts, and the commands that run on it. */
import { NODES, SERVERS } from '../traffic/network.js';
import { type Shape, shapeOf } from '../traffic/patch/shape.js';

/** The worker's kubelet and add-ons hold watches, which affect how long an API server takes to exit. */
export const SHAPE: Shape = { ...shapeOf(4), workers: NODES.slice(0, 1), workloads: [] };

const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const PARKED = '/etc/kubernetes/kube-apiserver.yaml';
const MOVE_AWAY = `sudo mv ${MANIFEST} ${PARKED}`;
const MOVE_BACK = `sudo mv ${PARKED} ${MANIFEST}`;

/** The commands for one host, by name. The pause is the kubelet's default `fileCheckFrequency`. */
export const WAYS = {
  sed: `sudo sed -i "/- kube-apiserver/a\\    - --profiling=false" ${MANIFEST}`,
  pkill: 'sudo pkill kube-apiserver',
  'crictl-stop': 'sudo crictl stop $(sudo crictl ps --name kube-apiserver -q)',
  'crictl-xargs': 'sudo crictl ps --name kube-apiserver -q | xargs sudo crictl stop',
  kubelet: 'sudo systemctl restart kubelet',
  'move-pause': `${MOVE_AWAY} && sleep 20 && ${MOVE_BACK}`,
  move: `${MOVE_AWAY} && ${MOVE_BACK}`,
  touch: `sudo touch ${MANIFEST}`,
  killall: 'sudo killall kube-apiserver',
  'crictl-stopp': 'sudo crictl stopp $(sudo crictl pods --name kube-apiserver -q)',
  'crictl-rmp': 'sudo crictl rmp -f $(sudo crictl pods --name kube-apiserver -q)',
};

const pollOf = (url: string) => `until ssh $n curl -ksf ${url}; do sleep 1; done`;

/** For each process, a line that waits until it is ready on the host `$n`. */
export const POLLS = {
  'kube-apiserver': pollOf('https://127.0.0.1:6443/readyz'),
  kubelet: pollOf('http://127.0.0.1:10248/healthz'),
};

/** The line that runs a way on the host `$n`. */
export const lineOf = (way: string) => `ssh $n '${WAYS[way]}'`;

const WAITS = { none: [], poll: [POLLS['kube-apiserver']], 'sleep-poll': ['sleep 30', POLLS['kube-apiserver']] };

const loopOf = (lines: readonly string[]) => `#!/usr/bin/env bash
set -euo pipefail
for n in ${SERVERS.join(' ')}; do
  ${lines.join('\n  ')}
done
`;

/** The scripts for all three hosts, with names such as `sed/poll`. */
export const LOOPS: Record<string, string> = Object.fromEntries(
  Object.entries(WAITS).flatMap(([wait, lines]) =>
    ['sed', 'pkill', 'crictl-stop', 'crictl-xargs'].map((way) => [`${way}/${wait}`, loopOf([lineOf(way), ...lines])]),
  ),
);
