/** The images of the control plane, DNS, the ingress and the applications. The large programs are mounted, so that the layer stays small. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, realpathSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { AddImages } from '../image.js';
import { pathOf } from '../programs.js';
import type { Shape } from './shape.js';

export const APPLICATION_IMAGE = 'lab.invalid/application:1';
const VERSIONED = ['etcd', 'coredns', 'traefik', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'];

const programOf = ({ oldKubeProxy }: Shape, name: string) => realpathSync((name === 'kube-proxy' && oldKubeProxy) || pathOf(name)!);

/** The tag has the program's real version, which premortem reads. */
export function tagOf(shape: Shape, name: string) {
  const printed = execFileSync(programOf(shape, name), [name === 'traefik' ? 'version' : '--version'], { encoding: 'utf8' });
  return `${name === 'etcd' ? '' : 'v'}${/\d+\.\d+\.\d+/.exec(printed)![0]}`;
}

export const imageOf = (shape: Shape, name: string) => `lab.invalid/${name}:${tagOf(shape, name)}`;

/** Go programs use less CPU time with one thread and fewer garbage collections. */
export const GO_SETTINGS = { GOGC: '400', GOMAXPROCS: '1' };
const Env = ['PATH=/bin:/programs', ...Object.entries(GO_SETTINGS).map((pair) => pair.join('='))];

export const imagesOf =
  (shape: Shape): AddImages =>
  (root) => {
    mkdirSync(join(root, 'tmp'), { mode: 0o1777 });
    copyFileSync(new URL('server.mjs', import.meta.url), join(root, 'server.mjs'));
    for (const family of ['iptables', 'ip6tables'])
      for (const suffix of ['', '-save', '-restore']) symlinkSync('/programs/xtables-nft-multi', join(root, 'bin', family + suffix));
    return {
      ...Object.fromEntries(VERSIONED.map((name) => [imageOf(shape, name), { Env, Entrypoint: [name] }])),
      [APPLICATION_IMAGE]: { Entrypoint: ['/node/bin/node', '/server.mjs'] },
    };
  };

/** The base of every container's OCI specification, with read-only mounts of the programs and of the libraries that they load. */
export function containerSpecOf(shape: Shape): string {
  const spec = JSON.parse(execFileSync('ctr', ['oci', 'spec'], { encoding: 'utf8' }));
  const programs = [...VERSIONED, 'etcdctl', 'xtables-nft-multi', 'conntrack'].filter(pathOf);
  const mounted = [
    ...programs.map((name) => [programOf(shape, name), `/programs/${name}`]),
    ...['/lib', '/lib64', '/usr/lib'].filter((path) => existsSync(path)).map((path) => [realpathSync(path), path]),
    [dirname(dirname(process.execPath)), '/node'],
  ];
  const mounts = mounted.map(([source, destination]) => ({ source, destination, type: 'bind', options: ['bind', 'ro'] }));
  return JSON.stringify({ ...spec, process: { ...spec.process, rlimits: undefined }, mounts: [...spec.mounts, ...mounts] });
}
