/**
 * Compares predictions about drains, budgets, evictions and Services with a real control plane: etcd, kube-apiserver,
 * kube-controller-manager, kube-scheduler and kubectl of one release, and fake kubelets. Each plan runs on its own small cluster, and is
 * predicted from a dump taken beforehand. Skipped, with the reason, if the programs are missing.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { isLongRun } from '../long.js';
import { carryOut } from './controllers/carry-out.js';
import { type Case, CASES as ALL_CASES, OWN } from './controllers/cases.js';
import { contradictions, type CaseResult } from './controllers/compare.js';
import { type ControlPlane, missing, startControlPlane } from './controllers/control-plane.js';
import { type Kubelets, startFakeKubelets } from './controllers/kubelets.js';
import { type Dumped, isReady, type Pod } from './controllers/objects.js';
import { startWatcher, type Watcher } from './controllers/observe.js';

const test = suite('lab: prediction and real controllers');

/** Short cases with a different kind of harm each. All cases run at once, so more of them also make the machine late. */
const IN_CI = new Set(['budget-blocks', 'long-stop', 'apart', 'only-copy', 'data', 'tainted', 'recreated', 'dead']);
const CASES = ALL_CASES.filter(({ id }) => isLongRun || IN_CI.has(id));

/** kubectl's own list of what a user would dump. */
const KINDS = 'nodes,pods,deployments,statefulsets,daemonsets,poddisruptionbudgets,services,endpointslices';
/** The lifecycle controller taints one node of a zone every ten seconds (`--node-eviction-rate`): what it did while the cluster began is over then. */
const SETTLE_MS = 11_000;

/** How long after the plan's last step what is still wrong may come right, milliseconds. */
const RECOVERY_TIMEOUT_MS = 20_000;
/** How long controllers may take to begin with what the last step asks of them, milliseconds. */
const REACTION_MS = 3000;

/** The most attempts at one case. */
const MAX_ATTEMPTS = 3;

/** A running case, with its own namespace and nodes. */
interface RunningCase {
  readonly given: Case;
  readonly id: string;
  readonly nameOf: (node: number) => string;
}

/** Makes the clusters of some cases, and waits until they are at rest; what kubectl says of all of them. */
async function makeAll(cases: readonly RunningCase[], plane: ControlPlane, kubelets: Kubelets): Promise<readonly Dumped[]> {
  for (const { id, given, nameOf } of cases) {
    const labels = { lab: id, 'topology.kubernetes.io/zone': id };
    await kubelets.add(Array.from({ length: given.nodes }, (_, index) => ({ name: nameOf(index + 1), labels })));
    await plane.call('POST', '/api/v1/namespaces', { metadata: { name: id } });
  }
  const items = cases.flatMap(({ id, given: { objects } }) =>
    (JSON.parse(JSON.stringify(objects).replaceAll(OWN, id)) as Dumped[]).map((object) => ({
      ...object,
      metadata: { ...object.metadata, namespace: id },
    })),
  );
  const made = await plane.kubectl(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  if (made.status !== 0) throw new Error(made.err);
  for (const began = Date.now(); ;) {
    await pause(1000);
    // Objects from an earlier attempt must not affect this one.
    const pods = (await plane.list<Pod>('/api/v1/pods')).filter(({ metadata }) => cases.some(({ id }) => id === metadata.namespace));
    if (pods.length > 0 && pods.every(isReady) && Date.now() - began > SETTLE_MS) break;
    if (Date.now() - began > 90_000) throw new Error('the pods of the cases do not come up');
  }
  const { out } = await plane.kubectl(['get', KINDS, '--all-namespaces', '-o', 'json']);
  return (JSON.parse(out) as { readonly items: readonly Dumped[] }).items;
}

/** Runs the plan of a case, and observes until the cluster has recovered or the time is up. */
async function runCase(
  { given, id, nameOf }: RunningCase,
  all: readonly Dumped[],
  plane: ControlPlane,
  kubelets: Kubelets,
  watcher: Watcher,
): Promise<CaseResult> {
  const items = all.filter(({ metadata }) => metadata.namespace === id || metadata.labels?.['lab'] === id);
  const watch = watcher.watch(id);
  await watch.begun;
  const drained = await carryOut(given.plan, plane, kubelets, id, nameOf);
  for (let waited = 0; waited < REACTION_MS || (waited < RECOVERY_TIMEOUT_MS && !watch.calm()); waited += 500) await pause(500);
  return { dump: { apiVersion: 'v1', kind: 'List', items }, drained, sights: watch.end(), nameOf, lag: plane.lag() };
}

const reason = missing();
if (reason !== undefined) {
  console.log(`lab: controllers skipped, ${reason}`);
  for (const { id, description } of CASES) test.skip(`${id}: ${description}`, () => undefined);
} else {
  const wrong = new Map<Case, readonly string[]>();
  let stop: () => void = () => undefined;

  test.before(async () => {
    const plane = await startControlPlane();
    const kubelets = startFakeKubelets(plane);
    const watcher = startWatcher(plane, kubelets);
    stop = () => {
      watcher.stop();
      kubelets.stop();
      plane.stop();
    };
    // A machine that was busy with other things gets more chances; a model that is wrong fails every time.
    let doubtful = CASES;
    for (let chance = 0; chance < MAX_ATTEMPTS && doubtful.length > 0; chance++) {
      const cases = doubtful.map((given): RunningCase => {
        const id = chance === 0 ? given.id : `${given.id}-again-${chance}`;
        return { given, id, nameOf: (node) => `${id}-${node}` };
      });
      const all = await makeAll(cases, plane, kubelets).catch(String);
      if (typeof all === 'string') {
        for (const given of doubtful) wrong.set(given, [...(wrong.get(given) ?? []), all]);
        continue;
      }
      const results = await Promise.all(cases.map((one) => runCase(one, all, plane, kubelets, watcher).catch(String)));
      // Not earlier: the prediction keeps this process busy, and its emulated kubelets would miss heartbeats.
      for (const [index, found] of results.entries()) {
        const given = doubtful[index]!;
        wrong.set(given, typeof found === 'string' ? [found] : contradictions(given, found));
      }
      doubtful = CASES.filter((given) => wrong.get(given)!.length > 0);
      for (const given of doubtful) console.log(`${given.id}: ${wrong.get(given)!.join('; ')}`);
    }
  });
  test.after(() => stop());
  for (const given of CASES) test(`${given.id}: ${given.description}`, () => assert.equal(wrong.get(given), []));
}

test.run();
