/** Asks `drainable` about each node of generated clusters, and then drains it on a real control plane. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { outcomeOfDrain } from '../../../src/maintenance/drains.js';
import type { Decision, Harm } from '../../../src/model/decision.js';
import { inventoryOf, withoutPolicy } from '../../maintenance/clusters.js';
import type { ControlPlane } from '../controllers/control-plane.js';
import { type ApiObject, create, isRunning, listAll, patch, podsOf, settle } from '../differential/cluster.js';
import type { GeneratedCase } from '../differential/generate.js';
import { createCases, deleteCase, drainOf, removePendingPods } from '../differential/observe.js';
import { ask, caseWithServices, dumpCases } from './cases.js';

interface Seen {
  readonly isBlocked: boolean;
  /** The workloads that had no Ready pod at some time, and those with a Pending pod at the end. */
  readonly down: readonly string[];
  readonly pending: readonly string[];
}

function verdictOf({ result, harms }: Decision, { isBlocked, down, pending }: Seen) {
  const names = (workload: string) => harms.some(({ target }: Harm) => target === workload);
  if (result === 'safe')
    return isBlocked || down.length > 0 ? 'FALSELY SAFE' : pending.every(names) ? 'right' : 'safe, Pending pods not named';
  if (!isBlocked && down.length === 0) return harms[0].isPossible ? 'possible harm did not occur' : 'false alarm';
  return isBlocked === (result === 'blocked') && (isBlocked || down.every(names)) ? 'right' : 'unsafe in another way';
}

/** What the table of a large cluster would say. */
const quickResult = (file: string, node: string) =>
  outcomeOfDrain(withoutPolicy(inventoryOf(readFileSync(file, 'utf8'))), [node], false).decide();

async function drainOnce(plane: ControlPlane, cases: readonly GeneratedCase[], ids: readonly string[]): Promise<Seen[]> {
  const workloads = (await listAll(plane, ids, 'Deployment', 'StatefulSet')).filter(({ spec }) => spec.replicas! > 0);
  const down = new Set<ApiObject>();
  const running = cases.map((one) => drainOf(plane, one));
  // A pod becomes Ready only after the poll that first sees it, so no gap falls between two polls.
  async function advance(pods: ApiObject[]) {
    for (const workload of workloads) if (!podsOf(workload, pods).some(isRunning)) down.add(workload);
    return (await Promise.all(running.map((drain) => drain.advance(pods)))).includes(true);
  }
  await settle(plane, ids, 1, advance);
  // A new node, which no pod selects, makes the scheduler retry now.
  await create(plane, { kind: 'Node', metadata: { name: 'unused' } });
  const pods = await settle(plane, ids, 5, advance);
  await plane.call('DELETE', '/api/v1/nodes/unused');
  return cases.map(({ id }, index) => {
    const named = (test: (workload: ApiObject) => boolean) =>
      workloads.filter((one) => one.metadata.namespace === id && test(one)).map(({ metadata }) => `${id}/${metadata.name}`);
    return {
      isBlocked: running[index].remaining.length > 0,
      down: named((one) => down.has(one)),
      pending: named((one) => !podsOf(one, pods).every(isRunning)),
    };
  });
}

/** The nodes of a cluster take turns. Each is uncordoned afterwards, and the next question is asked of the new state. */
export async function compareDrains(plane: ControlPlane, seeds: readonly number[], folder: string) {
  const all = seeds.map(caseWithServices);
  await createCases(
    plane,
    all,
    all.map(({ id }) => id),
  );
  const results = [];
  for (let turn = 0; all.some(({ nodes }) => turn < nodes.length); turn++) {
    const cases = all.filter(({ nodes }) => turn < nodes.length).map((one) => ({ ...one, drains: [one.nodes[turn].metadata.name] }));
    const ids = cases.map(({ id }) => id);
    await removePendingPods(plane, ids);
    await dumpCases(plane, ids, folder);
    const seen = await drainOnce(plane, cases, ids);
    for (const [
      index,
      {
        id,
        drains: [node],
      },
    ] of cases.entries()) {
      await patch(plane, `/api/v1/nodes/${node}`, { spec: { unschedulable: false } });
      const json = ask(folder, 'drainable', `${id}.json`, '-l', `kubernetes.io/hostname=${node}`, '-f', 'json');
      const [answer] = JSON.parse(json.replaceAll('"possible"', '"isPossible"')).nodes;
      const quick = verdictOf(quickResult(join(folder, `${id}.json`), node), seen[index]);
      results.push({
        node,
        answer,
        seen: seen[index],
        verdict: verdictOf(answer, seen[index]),
        quick,
        dump: readFileSync(join(folder, `${id}.json`), 'utf8'),
      });
    }
    await settle(plane, ids, 4);
  }
  await Promise.all(all.map(({ id }) => deleteCase(plane, id)));
  return results;
}
