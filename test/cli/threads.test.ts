/** Worker threads really simulate their runs, and the report is the same as with one thread. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { runWork } from '../../src/project/workers/run-work.js';
import { startThread } from '../../src/project/workers/start.js';
import { type WorkerResponse, openPool, type WorkerRequest } from '../../src/project/workers/pool.js';
import { simulatedSteps } from '../../src/model/plan.js';
import { simulationWork } from '../../src/advice/mitigations/simulate.js';
import { runToCompletion, type RunRequest, simulateRequest } from '../../src/engine/simulate/explore/work.js';
import { readPair } from '../properties/generate.js';

const test = suite('threads');

const chunk = fileURLToPath(new URL('../../dist/cli/simulation-worker.cjs', import.meta.url));
const masters = ['cp-1', 'cp-2', 'cp-3'];
const { inventory, plan } = readPair(
  {
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterInventory',
    metadata: { name: 'c' },
    spec: {
      kubernetesVersion: 'v1.18.6',
      nodes: [
        ...masters.map((name) => ({ name, roles: ['control-plane'], kubeletVersion: 'v1.18.6' })),
        { name: 'worker', count: 6, kubeletVersion: 'v1.18.6', kubeProxyVersion: 'v1.18.6' },
      ],
      etcd: { topology: 'stacked' },
      loadBalancers: [{ name: 'vip', vendor: 'f5-bigip', fronts: 'kube-apiserver', members: masters }],
    },
  },
  {
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ChangePlan',
    metadata: { name: 'p' },
    spec: {
      inventory: 'inventory.json',
      steps: [
        { parallel: [{ id: 'one', action: 'reboot', node: 'cp-1', mode: 'abrupt', duration: '3m' }], id: 'both' },
        { id: 'two', action: 'reboot', node: 'cp-2', mode: 'abrupt', duration: '3m', gate: ['node-ready'] },
      ],
    },
  },
);
const silent = { stage: () => undefined, end: () => undefined };

test('the report does not depend on which thread simulates the runs', async () => {
  const alone = runToCompletion(simulationWork(inventory, plan, { answers: true }));
  const shared = await runWork(simulationWork(inventory, plan, { answers: true }), silent, {
    chunk,
    extraThreads: () => 2,
    minRemaining: 0,
  });
  assert.equal(JSON.stringify(shared), JSON.stringify(alone));
  assert.ok(alone.scope.runs! > 2);
});

const jobs: RunRequest[] = [0, 1, 2, 3].map((number) => ({
  inventory,
  plan,
  scenario: { picks: new Map([[`x${number}`, 0]]), bias: 'likely' },
}));

test('a worker simulates the jobs that it receives', async () => {
  const thread = startThread(chunk, undefined);
  try {
    const answered = once(thread, 'message');
    for (const told of [
      { newInventory: inventory },
      { newPlan: plan },
      { ...jobs[1]!, number: 7, inventory: 0, plan: 0 },
    ] satisfies WorkerRequest[])
      thread.postMessage(told);
    const [{ number, run }] = (await answered) as [WorkerResponse];
    assert.is(number, 7);
    const mine = simulateRequest(jobs[1]!);
    assert.equal(run.intervals, mine.intervals);
    assert.equal(
      run.steps.map(({ step }) => simulatedSteps(plan)[step]),
      mine.steps.map(({ step }) => step),
    );
  } finally {
    await thread.terminate();
  }
});

/** Simulates the jobs on two threads. */
async function assertWorkersSimulateJobs(chunk: string): Promise<void> {
  const pool = openPool(chunk, 2)!;
  const progress: number[] = [];
  try {
    for (let batch = 0; batch < 2; batch++) {
      const runs = await pool.simulate(jobs, simulateRequest, (done) => progress.push(done));
      assert.equal(
        runs.map(({ scenario }) => [...scenario.picks.keys()]),
        [['x0'], ['x1'], ['x2'], ['x3']],
      );
      const mine = simulateRequest(jobs[0]!);
      for (const run of runs) {
        assert.equal(run.intervals, mine.intervals);
        assert.ok(run.steps.length > 0 && run.steps.every(({ step }, index) => step === mine.steps[index]!.step));
      }
    }
    assert.equal(progress, [1, 2, 3, 4, 1, 2, 3, 4]);
  } finally {
    await pool.close();
  }
}

test('workers return each run of the plan exactly once and in order', () => assertWorkersSimulateJobs(chunk));

test('a worker that answers late or never does not block the run', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-threads-'));
  try {
    for (const name of ['thread.cjs', 'simulation-worker.cjs'])
      writeFileSync(join(folder, name), "require('node:worker_threads').parentPort.on('message', () => {});\n");
    await assertWorkersSimulateJobs(join(folder, 'simulation-worker.cjs'));
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('without the worker bundle, everything is simulated on one thread', () => {
  assert.is(openPool('/nowhere/simulation-worker.cjs', 2), undefined);
  assert.is(openPool(chunk, 0), undefined);
});

test.run();
