/** Makes each edit with the real kubectl, by `apply` for even seeds and by `patch` for odd ones, and then drains a node. */
import type { ControlPlane } from '../controllers/control-plane.js';
import { create, isRunning, listAll, patch, settle, urlOf } from '../differential/cluster.js';
import { generateCase } from '../differential/generate.js';
import { createCases, deleteCase, drainOf, removePendingPods } from '../differential/observe.js';
import { generateEdit } from './generate.js';

const KINDS = ['Deployment', 'StatefulSet', 'PodDisruptionBudget'];

export const isSame = (a, b) => a.kind === b.kind && a.metadata.name === b.metadata.name && a.metadata.namespace === b.metadata.namespace;

export const patchArguments = ({ after: { kind, metadata }, patch: body }) => [
  '-n',
  metadata.namespace,
  'patch',
  kind,
  metadata.name,
  '-p',
  JSON.stringify(body),
];

/** The generated objects with the replicas that fit. */
const manifestsOf = ({ id, objects }, stored) =>
  objects
    .filter(({ kind }) => KINDS.includes(kind))
    .map((object) => {
      const named = { ...object, metadata: { ...object.metadata, namespace: id } };
      const { apiVersion, spec } = stored.find((one) => isSame(one, named));
      return JSON.parse(JSON.stringify({ apiVersion, ...named, spec: { ...object.spec, replicas: spec.replicas } }));
    });

export async function observeEdits(plane: ControlPlane, seeds: readonly number[]) {
  const clusters = seeds.map(generateCase);
  const ids = clusters.map(({ id }) => id);
  await createCases(plane, clusters, ids);
  await removePendingPods(plane, ids);
  const stored = await listAll(plane, ids, ...KINDS);
  const cases = clusters.flatMap((cluster, index) => {
    const seed = seeds[index];
    const edit = generateEdit(seed, cluster, manifestsOf(cluster, stored));
    return edit ? { ...cluster, seed, edit } : [];
  });
  for (const { edit } of cases) {
    const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(edit.before) };
    await patch(plane, urlOf(edit.before), { metadata: { annotations } });
  }
  await settle(plane, ids, 2);
  const dump = await listAll(plane, ids, 'Node', 'Pod', 'PersistentVolume', ...KINDS);
  for (const { seed, edit } of cases) {
    const { status, err } = await plane.kubectl(seed % 2 === 0 ? ['apply', '-f', '-'] : patchArguments(edit), JSON.stringify(edit.after));
    if (status !== 0) throw new Error(`seed ${seed}: ${err}`);
  }

  /** A new node, which no pod selects, makes the scheduler retry. */
  async function settleFully(name, act?) {
    await settle(plane, ids, 2, act);
    await create(plane, { kind: 'Node', metadata: { name: `${ids[0]}-${name}` } });
    const pods = await settle(plane, ids, 6, act);
    return new Set(pods.flatMap((pod) => (isRunning(pod) ? [] : pod.metadata.namespace)));
  }
  const stalled = await settleFully('edited');
  const edited = await listAll(plane, ids, ...KINDS);
  const drains = cases.map((one) => drainOf(plane, { ...one, drains: stalled.has(one.id) ? [] : one.drains.slice(0, 1) }));
  const pending = await settleFully('drained', async (pods) =>
    (await Promise.all(drains.map(({ advance }) => advance(pods)))).includes(true),
  );
  await Promise.all(ids.map((id) => deleteCase(plane, id)));
  return cases.map(({ id, seed, edit, drains: [node] }, index) => {
    const failures = { stalls: stalled.has(id), blocks: drains[index].remaining.length > 0, pending: pending.has(id) };
    return {
      seed,
      edit,
      node,
      items: dump.filter(({ metadata }) => metadata.labels.lab === id),
      stored: edited.find((one) => isSame(one, edit.after)),
      outcome: Object.keys(failures).find((name) => failures[name]) ?? 'finishes',
    };
  });
}
