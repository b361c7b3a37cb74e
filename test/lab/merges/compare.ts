/** Deploys both sides of a pair to a control plane, and compares what happened to each object with the stated effect. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { mergeOf } from '../../../src/gitops/merge/merge.js';
import { locateSide } from '../../../src/project/changes/load-side.js';
import { prepareDiff } from '../../../src/project/gitops/gitops.js';
import { folderWith } from '../../cli/premortem.js';
import { texts } from '../../gitops/pull-request.js';
import { randomIntegers } from '../../property.js';
import { CLIENT_SETTINGS, type ControlPlane, startControlPlane } from '../controllers/control-plane.js';
import type { Dice, Manifest } from './objects.js';
import { pairOf, type Run } from './pairs.js';

const KINDS = {
  'api/v1': 'Service ConfigMap Secret PersistentVolumeClaim ServiceAccount',
  'apis/apps/v1': 'Deployment StatefulSet DaemonSet ReplicaSet ControllerRevision',
  'apis/batch/v1': 'CronJob',
  'apis/policy/v1': 'PodDisruptionBudget',
  'apis/networking.k8s.io/v1': 'NetworkPolicy',
  'apis/rbac.authorization.k8s.io/v1': 'RoleBinding',
};
/** What the tools and controllers keep for themselves. */
const BOOKKEEPING = /^(?:owner-|sh\.helm\.|kube-root-ca|default$)/;
const OWN_MARKS = /^(?:applyset\.|kubectl\.|deployment\.|deprecated\.)/;

export const startPlane = () => startControlPlane({ managerFlags: { 'kube-api-qps': '500', 'kube-api-burst': '500' } });

/** The objects of a namespace, once the controllers have seen the latest version of each workload. */
async function settled({ list }: ControlPlane, namespace: string): Promise<Manifest[]> {
  const read = async () => {
    const lists = Object.entries(KINDS).flatMap(([group, kinds]) =>
      kinds.split(' ').map(async (kind) => {
        const items = await list<Manifest>(`/${group}/namespaces/${namespace}/${kind.toLowerCase().replace(/y$/, 'ie')}s`);
        return items.map((item): Manifest => ({ ...item, kind }));
      }),
    );
    return (await Promise.all(lists)).flat();
  };
  const isPending = ({ kind, metadata, status }: Manifest) =>
    metadata.deletionTimestamp ||
    (/^(?:Deployment|StatefulSet|DaemonSet)$/.test(kind) && status.observedGeneration !== metadata.generation);
  for (let tries = 0; tries < 600; tries++) {
    // The lists are not read at one instant, so the revisions are read again.
    if (!(await read()).some(isPending)) return read();
    await pause(100);
  }
  throw new Error(`${namespace} does not settle`);
}

function content({ metadata, status: _, ...rest }: Manifest) {
  const marks = (field: string) => Object.entries(metadata[field] ?? {}).filter(([key]) => !OWN_MARKS.test(key));
  return [rest, marks('labels'), marks('annotations')];
}

/** A workload is restarted if its controller made a new revision of it. */
function observedActions(before: Manifest[], after: Manifest[]): Map<string, string> {
  const byName = (all: Manifest[]) =>
    new Map(
      all
        .filter(({ metadata }) => !metadata.ownerReferences && !BOOKKEEPING.test(metadata.name))
        .map((one) => [`${String(one.kind)} ${one.metadata.namespace}/${one.metadata.name}`, one]),
    );
  const revisions = (all: Manifest[], { metadata }: Manifest) =>
    all.filter((one) => one.metadata.ownerReferences?.[0].uid === metadata.uid).length;
  const actionOf = (old?: Manifest, now?: Manifest) => {
    if (!old || !now) return old ? 'delete' : 'create';
    if (old.metadata.uid !== now.metadata.uid) return 'replace';
    if (revisions(after, now) > revisions(before, old)) return 'restart';
    return isDeepStrictEqual(content(old), content(now)) ? 'none' : 'update';
  };
  const [old, now] = [byName(before), byName(after)];
  return new Map([...old.keys(), ...now.keys()].map((name) => [name, actionOf(old.get(name), now.get(name))]));
}

function statedActions(folder: string): Map<string, string> {
  const { clusters } = prepareDiff(locateSide(join(folder, 'base'), true), locateSide(join(folder, 'head'), true), {}).change;
  const effects = clusters.flatMap((cluster) => mergeOf(cluster).objects).filter(({ action }) => action !== 'skip');
  return new Map(effects.flatMap(({ action, object, cascades = [] }) => [object, ...cascades].map((name) => [name, action])));
}

function diceOf(seed: number): Dice {
  const below = randomIntegers(seed);
  return { below, pick: (items) => items[below(items.length)]! };
}

/** The action that was observed for each object, and the objects for which another was stated. */
export async function comparePair(plane: ControlPlane, seed: number) {
  const { layout, namespace, sides } = pairOf(seed, diceOf(seed));
  const { folder, remove } = folderWith({ ...texts(sides[0]!.files, 'base/'), ...texts(sides[1]!.files, 'head/') });
  const env = { PATH: process.env['PATH'], HOME: plane.folder, KUBECONFIG: plane.kubeconfig, KUBECTL_APPLYSET: 'true', ...CLIENT_SETTINGS };
  const deploy = async (side: number) => {
    const run: Run = (program, args, input) =>
      new Promise((resolve, reject) => {
        const cwd = join(folder, side === 0 ? 'base' : 'head');
        const child = execFile(program, args, { cwd, env }, (error, out) => (error ? reject(error) : resolve(out)));
        child.stdin!.on('error', () => undefined).end(input);
      });
    await sides[side]!.deploy(run);
    return settled(plane, namespace);
  };
  try {
    await plane.call('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
    const observed = observedActions(await deploy(0), await deploy(1));
    const stated = statedActions(folder);
    const differences = [...new Set([...observed.keys(), ...stated.keys()])].flatMap((name) => {
      const [real, said] = [observed.get(name) ?? 'none', stated.get(name) ?? 'none'];
      return real === said ? [] : [`seed ${seed} (${layout}): ${name}: stated ${said}, observed ${real}`];
    });
    return { observed: [...observed.values()], differences, files: sides.map(({ files }) => files) };
  } finally {
    remove();
  }
}
