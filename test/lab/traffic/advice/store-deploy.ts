/** Creates the stores beside the stateless workloads, and awaits their rollouts. */
import { chmodSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Cluster } from '../cluster.js';
import { createWorkloads, isReady, listPods, pathOf, podsOf, scheduleOn } from '../deploy.js';
import { NODES } from '../network.js';
import type { Setting } from '../recording.js';
import { untilNone } from '../until.js';
import { NAMESPACE } from '../workloads.js';
import { storeManifestsOf } from './store-manifests.js';
import type { Store } from './workloads.js';

interface Deployment {
  readonly metadata: { name: string; generation: number };
  readonly spec: { replicas: number };
  readonly status: { observedGeneration?: number; updatedReplicas?: number };
}

/** Waits until each Deployment has exactly its desired pods, and each pod is up to date and Ready. */
export const untilRolledOut = (cluster: Cluster) =>
  untilNone('not rolled out', 120, async () => {
    const deployments = await cluster.list<Deployment>(pathOf('apps/v1', 'Deployment'));
    const pods = await listPods(cluster);
    return deployments.flatMap(({ metadata: { name, generation }, spec: { replicas }, status }) => {
      const own = podsOf(pods, name);
      const isCurrent = status.observedGeneration === generation && status.updatedReplicas === replicas;
      return isCurrent && own.length === replicas && own.every(isReady) ? [] : name;
    });
  });

function newDisk() {
  const path = mkdtempSync(join(tmpdir(), 'disk-'));
  chmodSync(path, 0o777);
  return path;
}

/** All pods start on `node`. `scalable` names the Deployments whose owner allows several replicas. */
export async function deployStores({ cluster, workloads }: Setting, stores: readonly Store[], scalable: readonly string[], node: string) {
  async function kubectl(args: readonly string[], input?: string) {
    const { status, err } = await cluster.kubectl(['-n', NAMESPACE, ...args], input);
    if (status !== 0) throw new Error(err);
  }
  await scheduleOn(cluster, [node]);
  await createWorkloads(cluster, workloads);
  await kubectl(['annotate', 'deployment', ...scalable, 'premortem.dev/scalable=true']);
  // `apply` also copies each password into an annotation, as on a real cluster.
  const items = stores.flatMap((store) => storeManifestsOf(store, node, newDisk()));
  await kubectl(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  await untilRolledOut(cluster);
  await scheduleOn(cluster, NODES);
}
