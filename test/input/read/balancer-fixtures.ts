import { check } from '../../../src/check.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';

export type Files = Record<string, string | object>;

export const document = (kind: string, spec: object) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'test' }, spec });

export const inventory = (more: object = {}) =>
  document('ClusterInventory', {
    kubernetesVersion: 'v1.33.4',
    etcd: { topology: 'stacked' },
    nodes: [1, 2, 3].map((n) => ({
      name: `cp-${n}`,
      roles: ['control-plane'],
      internalIP: `192.0.2.${n}`,
      kubeletVersion: 'v1.33.4',
      kubeProxyVersion: 'v1.33.4',
    })),
    ...more,
  });

export const declared = (fields: object) => ({
  'inventory.json': inventory({ loadBalancers: [{ name: 'api', fronts: 'kube-apiserver', members: ['cp-1', 'cp-2', 'cp-3'], ...fields }] }),
});

export const haproxy = (server = '', line = '') => ({
  'haproxy.cfg': `defaults\n mode tcp\n timeout connect 1s\n timeout server 1h\n option redispatch\nlisten api\n bind :6443\n${[1, 2, 3].map((n) => ` server cp-${n} 192.0.2.${n}:6443 check on-marked-down shutdown-sessions ${server}\n`).join('')} ${line}\n`,
});

export const parse = (files: Files) =>
  Object.entries({ 'inventory.json': inventory(), ...files }).map(([file, content]) =>
    parseInput({ file, text: typeof content === 'string' ? content : JSON.stringify(content) }),
  );

/** Reads the files beside a cluster of three control-plane nodes. */
export function load(files: Files) {
  const { inventories, findings } = read(parse(files));
  return {
    findings,
    inventory: inventories[0]!,
    api: inventories[0]!.loadBalancers.find(({ fronts }) => fronts === 'kube-apiserver'),
    warned: findings.filter(({ severity }) => severity !== 'info').map(({ message }) => message.split(' on API load balancer')[0]),
  };
}

/** The longest API outage that the steps cause, in seconds. */
export function outage(files: Files, steps: object[]): number {
  const { report } = check(parse({ ...files, 'plan.json': document('ChangePlan', { steps }) }), [], { changes: false });
  const impacts = report.timelines[0]!.impacts.filter(({ kind }) => kind === 'api-unavailable');
  return Math.max(0, ...impacts.map(({ worst }) => ((worst.to ?? Infinity) - worst.from) / 1000));
}
