/** What the name of an Ansible group says about the roles of its hosts. The vocabulary is our own. */
import { lazy } from '../../../model/memoize.js';
import { lazyRegex } from '../../../model/regex.js';
import { distributionNames, fromPlatforms, nodePrograms, osNames, setupTools } from '../../../kubernetes/platforms/names.js';
import { wordSet } from './jinja/values.js';

/** `nodes` are the workers in some projects, and all nodes in others. */
export type Members = 'all' | 'nodes' | 'workers' | 'etcd' | 'control-plane' | 'first-control-plane' | 'other-control-plane';

export const platformWords = lazy(() => [...nodePrograms(), ...osNames(), ...fromPlatforms(({ groupWords }) => groupWords)]);
const clusterWords = lazy(() => wordSet(`cluster kubernetes k8s k8 kube ${platformWords().join(' ')}`));
const CONTROL_PLANE = wordSet('master server control controller controlplane ctlplane ctrl cp manager');
const WORKERS = wordSet('worker agent minion slave compute dataplane');
const FIRST = wordSet('first primary init initial bootstrap leader main');
const OTHERS = wordSet('additional other secondary secondaries join joining extra follower rest');
const NEUTRAL = wordSet('node host plane all group vm machine tag role');

/** Kubespray's optional groups, which are empty in most clusters. */
export const OPTIONAL_GROUPS = wordSet('bastion calico_rr calico-rr');

const vocabulary = lazy(() => [clusterWords(), CONTROL_PLANE, WORKERS, FIRST, OTHERS, NEUTRAL]);

const boundaryPattern = lazyRegex`[-_]|(?<=[a-z])(?=[A-Z]|nodes?$)|(?<=^(?!kubernetes|${setupTools})(?:k8s|kube|${distributionNames}))`;
const wordsOf = (name: string): string[] => name.split(boundaryPattern()).map((word) => word.toLowerCase());
const isIn = (set: ReadonlySet<string>, word: string): boolean => set.has(word) || set.has(word.replace(/s$/, ''));
const isKnown = (word: string): boolean => word === 'etcd' || vocabulary().some((set) => isIn(set, word));

/** The words of a name that say nothing about roles, such as `prod` in `k8s_prod_workers`. */
export const qualifierOf = (name: string): string =>
  wordsOf(name)
    .filter((word) => !isKnown(word))
    .join('_');

/** Undefined if the name has a qualifier other than that of the cluster, as `db_servers` and `gpu_workers` do. */
export function membersByName(name: string, ofCluster = ''): Members | undefined {
  const qualifier = qualifierOf(name);
  if (qualifier !== '' && qualifier !== ofCluster) return undefined;
  const words = wordsOf(name).filter(isKnown);
  const has = (set: ReadonlySet<string>): boolean => words.some((word) => isIn(set, word));
  if (words.length === 0 && qualifier !== '') return 'all';
  if (has(WORKERS)) return has(FIRST) || has(OTHERS) || words.some((word) => /^(?:master|control)/.test(word)) ? undefined : 'workers';
  if (has(FIRST) || has(OTHERS)) return has(CONTROL_PLANE) ? (has(FIRST) ? 'first-control-plane' : 'other-control-plane') : undefined;
  if (words.includes('etcd')) return 'etcd';
  if (has(CONTROL_PLANE)) return 'control-plane';
  if (words.some((word) => /^nodes?$/.test(word)) && !words.includes('all') && !words.includes('cluster')) return 'nodes';
  return has(clusterWords()) || words.includes('nodes') ? 'all' : undefined;
}
