import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { RESULTS } from '../../../src/model/decision.js';
import { folderWith, premortem } from '../../cli/premortem.js';
import { randomOf } from '../../lab/differential/generate.js';
import { propertyTests } from '../../property.js';
import { app, DATA, drainable, drainCommand, type Files, filesOf, gateDrain, json, lintDrain, namespace, run } from './cluster.js';

const test = suite('decision: all commands agree');
const property = propertyTests(test);

const RULES = ['outage/service-unreachable', 'outage/irreversible-loss', 'outage/*', 'input/ignored', 'drain/protected-pod', 'workload/*'];
const ALLOWANCES = [{ downtime: '5s' }, { downtime: '1m' }, { downtime: 'any' }, { dataLoss: true }, { downtime: 'any', dataLoss: true }];

function randomCase(seed: number) {
  const { pick, chance } = randomOf(seed);
  const some = <T>(probability: number, make: () => T) => (chance(probability) ? [make()] : []);
  const tolerate = () => ({ 'premortem.dev/tolerate': pick(['5s', '1m', 'any', 'data-loss', 'any,data-loss']) });
  const apps = Array.from({ length: pick([2, 3, 4]) }, (_, index) => {
    const kind = pick(['Deployment', 'Deployment', 'Deployment', 'StatefulSet', 'StatefulSet', 'Job', chance(0.5) ? 'Pod' : 'Deployment']);
    const workers = kind === 'Job' || kind === 'Pod' ? [pick([1, 2])] : pick([[1], [1], [2], [1, 1], [1, 2], [1, 2, 3]]);
    return app(`${pick(['shop', 'dev'])}/app-${index}`, workers, {
      kind,
      labels: { tier: pick(['batch', 'web']) },
      ...(chance(0.3) && { service: false }),
      ...(kind !== 'Job' && chance(0.2) && { budget: pick([{ maxUnavailable: 1 }, { minAvailable: 1 }]) }),
      ...(chance(0.15) && { annotations: tolerate() }),
      ...(chance(0.15) && { podAnnotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': pick(['true', 'false']) } }),
      spec: {
        ...(chance(0.25) && DATA),
        ...(chance(0.12) && { resourceClaims: [{ name: 'gpu' }] }),
        ...(chance(0.15) && workers.length === 1 && { nodeSelector: { 'kubernetes.io/hostname': `worker-${workers[0]}` } }),
      },
    });
  });
  const scope = () => pick([{}, { namespaces: ['d*'] }, { selector: 'tier=batch' }, { workloads: ['*/app-0'] }]);
  const disable = some(0.1, () => pick(RULES));
  const config = {
    tolerate: some(0.5, () => ({ ...scope(), ...pick(ALLOWANCES), reason: 'agreed' })),
    ignores: some(0.2, () => ({ rule: pick(RULES), reason: 'known' })),
    disable,
    // A configuration that disables a locked rule is invalid.
    locked: disable.length > 0 ? [] : some(0.2, () => pick(RULES)),
  };
  return {
    files: filesOf([...apps, ...some(0.2, () => namespace('dev', tolerate()))], config),
    options: some(0.25, () => ['--tolerate', pick(['30s', 'data-loss', 'shop=any'])]).flat(),
    node: pick(['worker-1', 'worker-1', 'worker-2']),
    hasBaseline: chance(0.15),
  };
}

function withBaseline(files: Files, node: string): Files {
  const plan = {
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ChangePlan',
    metadata: { name: 'command-line' },
    spec: { steps: [{ action: 'run', command: drainCommand(node) }] },
  };
  const { folder, remove } = folderWith({ ...files, 'plan.json': JSON.stringify(plan) });
  try {
    premortem(['baseline', 'write', '--today', '2026-11-24'], { cwd: folder });
    return { ...files, 'premortem-baseline.json': readFileSync(join(folder, 'premortem-baseline.json'), 'utf8') };
  } finally {
    remove();
  }
}

/** What the line-based review opens with. */
function reviewed(files: Files, options: readonly string[]): string {
  const { folder, remove } = folderWith(files);
  try {
    return `\n${premortem(['review', '--plain', 'cluster.json', '--today', '2026-11-24', ...options], { cwd: folder, input: 'quit\n' }).stdout}`;
  } finally {
    remove();
  }
}

const counted = (harms) => harms.filter(({ result }) => result !== 'safe');
const summaryOf = ({ result, harms }) => [result, counted(harms).map((harm) => `${harm.result} ${harm.target} ${harm.seconds}`)];

property('lint, drainable, the gate, review and waves reach the same decision about the same drain', ({ forSeeds }) =>
  forSeeds({ seed: 1, cases: 12, inCi: 2 }, (seed, checked) => {
    const { node, options, hasBaseline, ...generated } = randomCase(seed);
    const files = hasBaseline ? withBaseline(generated.files, node) : generated.files;
    const named = drainable(files, node, ...options);
    const table = json(files, 'drainable', 'cluster.json', ...options).nodes;
    const gate = gateDrain(files, node, ...options);
    const expected = summaryOf(named);
    assert.equal(summaryOf(table.find(({ name }) => name === node)), expected, 'the table');
    assert.equal(summaryOf(lintDrain(files, node, ...options).timelines[0].decision), expected, 'lint');
    assert.equal(summaryOf(gate.gate.decision), expected, 'the gate');
    assert.equal([named.status, gate.status], Array(2).fill(named.result === 'safe' ? 0 : 1), 'the exit statuses');

    assert.match(reviewed(files, options), `\n${node}: ${named.result}, `, 'review');

    const tolerated = drainable(files, node, ...options, ...named.tolerate.flatMap((value) => ['--tolerate', value]));
    assert.equal(
      counted(tolerated.harms).filter((harm) => harm.tolerate),
      [],
      'the printed tolerations accept what they are printed for',
    );

    const waves = json(files, 'waves', 'cluster.json', ...options);
    const ofDrains = table.flatMap(({ harms }) => counted(harms));
    for (const harm of counted(waves.unavoidable)) {
      const isAsBad = (other) =>
        other.target === harm.target &&
        RESULTS.indexOf(other.result) <= RESULTS.indexOf(harm.result) &&
        (other.seconds ?? Infinity) >= (harm.seconds ?? Infinity);
      assert.ok(ofDrains.some(isAsBad), `no order avoids: ${harm.message}`);
    }

    const alone = json(files, 'waves', node, 'cluster.json', ...options);
    const isBlocked = named.harms.some((harm) => (harm.accepted ?? harm).result === 'blocked');
    if (isBlocked) assert.is(alone.leftOut.length, 1, 'waves leaves a blocked node out');
    // An outage that lasts as long as the drain ends with the uncordon of these plans, and may then be short enough.
    const endsWithUncordon = (harm) => harm.result === 'downtime' && harm.seconds === null && harm.kind !== 'protected-pod';
    if (counted(named.harms).some((harm) => !endsWithUncordon(harm))) {
      assert.ok(alone.leftOut.length > 0 || alone.result !== 'safe', 'waves does not call the node safe');
      // The gate's own drain has --force, so the loss of a pod without a controller is a harm that policy can accept.
      if (!named.harms.some(({ kind }) => kind === 'drain-failed'))
        assert.is(run(files, 'gate', node, '--current', 'cluster.json', ...options).status, 1, 'the gate, with its reboot');
    }
    if (named.result === 'unknown') assert.is(alone.status, 1, 'waves fails for an unknown node');
    checked();
  }),
);

test.run();
