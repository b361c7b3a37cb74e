import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parseAllowance, parseTolerateOption } from '../../../src/model/toleration.js';
import { app, DATA, drainable, filesOf, gateDrain, json, lintDrain, namespace, run } from './cluster.js';
import { long } from '../../long.js';

const test = suite('decision: tolerations');

const WEB = app('shop/web', [1], { labels: { tier: 'front' } });
const CACHE = app('dev-1/cache', [2], { spec: DATA });
const resultUnder = (config: object, ...args: string[]) => drainable(filesOf([WEB], config), 'worker-1', ...args).result;
const tolerating = (entry: object) => ({ tolerate: [{ ...entry, reason: 'agreed' }] });

test('an allowance is a duration, any, data-loss or a list of these', () => {
  assert.equal(['30s', 'any', 'data-loss', '5m, data-loss', '', '30', 'yes', '30s,'].map(parseAllowance), [
    { downtime: 30_000 },
    { downtime: 'any' },
    { dataLoss: true },
    { downtime: 300_000, dataLoss: true },
    ...Array(4).fill(undefined),
  ]);
  assert.equal(
    ['dev-*,qa=any', 'shop/web=1s', '=any', 'shop,shop/web=any', 'a/b/c=any'].map((text) => {
      const toleration = parseTolerateOption(text);
      return toleration && [toleration.namespaces, toleration.workloads];
    }),
    [[['dev-*', 'qa'], undefined], [undefined, ['shop/web']], undefined, undefined, undefined],
  );
});

long(test)('a toleration applies only where all of its scopes match, and only up to its duration', () => {
  const entries = {
    safe: [
      { downtime: '14s' },
      { namespaces: ['sh*'], downtime: '1m' },
      { selector: 'tier=front', downtime: 'any' },
      { workloads: ['shop/web'], namespaces: ['shop'], downtime: '1m' },
    ],
    downtime: [
      { downtime: '13s' },
      { dataLoss: true },
      { namespaces: ['dev-*'], downtime: 'any' },
      { selector: 'tier!=front', downtime: 'any' },
      { workloads: ['shop/web'], selector: 'tier=batch', downtime: 'any' },
      { downtime: 'any', until: '2026-11-23' },
    ],
  };
  for (const [result, own] of Object.entries(entries))
    for (const entry of own) assert.is(resultUnder(tolerating(entry)), result, JSON.stringify(entry));
});

test('downtime and data loss are tolerated separately, and a tolerated harm remains a note with its reason', () => {
  const files = filesOf([CACHE], tolerating({ namespaces: ['dev-*'], dataLoss: true }));
  const { result, harms, tolerate } = drainable(files, 'worker-2');
  assert.equal([result, tolerate], ['downtime', ['dev-1/cache=14s']]);
  assert.equal(harms[1].accepted, { by: 'toleration', reason: 'agreed', result: 'data loss' });
  const { status, stdout } = run(files, 'drainable', 'worker-2', 'cluster.json', '--tolerate', '30s');
  assert.is(status, 0);
  assert.match(
    stdout.replace(/\s+/g, ' '),
    /safe .*may lose the data in emptyDir data \(tolerated: agreed\).*\(tolerated: --tolerate 30s; 30s covers the likely scenario/,
  );
});

long(test)('a toleration that covers only the likely scenario says so, and gives the worst one', () => {
  const output = (downtime: string, ...args: string[]) =>
    run(filesOf([WEB], tolerating({ downtime })), ...args, 'cluster.json').stdout.replace(/\s+/g, ' ');
  for (const args of [
    ['drainable', 'worker-1'],
    ['lint', '--run', 'kubectl drain worker-1 --ignore-daemonsets'],
  ]) {
    assert.match(output('14s', ...args), /agreed; 14s covers the likely scenario, but the worst takes \d+\w/);
    assert.not.match(output('1h', ...args), 'likely scenario,');
  }
  const { likelyOnly } = drainable(filesOf([WEB], tolerating({ downtime: '14s' })), 'worker-1').harms[0].accepted;
  assert.is(likelyOnly.tolerated, '14s');
  assert.not.match(output(likelyOnly.worst, 'drainable', 'worker-1'), 'likely scenario,');
});

test('the configuration that a named node prints makes the node safe', () => {
  const files = filesOf([CACHE]);
  const [config] = /^tolerate:\n(?: {2}- .*\n)+/m.exec(run(files, 'drainable', 'worker-2', 'cluster.json').stdout)!;
  assert.equal([drainable(files, 'worker-2').status, drainable({ ...files, 'premortem.yaml': config }, 'worker-2').status], [1, 0]);
});

test('each row that fails says how to tolerate it, in text and in Markdown', () => {
  const files = filesOf([WEB, CACHE, app('shop/lone', [3], { kind: 'Pod', service: false })]);
  const text = run(files, 'drainable', 'cluster.json').stdout;
  assert.match(
    text,
    /worker-2 [^]*? --tolerate dev-1\/cache=14s,data-loss\nworker-3 [^]*? cannot be tolerated\nworker-1 .*\n +--tolerate shop\/web=14s\n/,
  );
  assert.match(run(files, 'drainable', 'cluster.json', '-f', 'markdown').stdout, /\| worker-1 \|.*--tolerate shop\/web=14s.* \|\n/);
});

long(test)('the annotation of a workload replaces that of its namespace', () => {
  const tolerate = (value: string) => ({ 'premortem.dev/tolerate': value });
  const resultOf = (ofNamespace?: string, options = {}, ...args: string[]) =>
    drainable(filesOf([app('shop/web', [1], options), ofNamespace ? namespace('shop', tolerate(ofNamespace)) : []]), 'worker-1', ...args)
      .result;
  assert.equal(
    [
      resultOf('1m'),
      resultOf(undefined, { annotations: tolerate('1m') }),
      resultOf(undefined, { podAnnotations: tolerate('any') }),
      resultOf('any', { annotations: tolerate('5s') }),
      resultOf('any', { annotations: tolerate('soon') }),
      resultOf('1m', {}, '--no-ignores'),
    ],
    ['safe', 'safe', 'safe', 'downtime', 'downtime', 'downtime'],
  );
  const { stderr } = run(filesOf([app('shop/web', [1], { annotations: tolerate('soon') })]), 'drainable', 'cluster.json');
  assert.match(stderr, /cluster\.json:\d+:\d+: warning: premortem\.dev\/tolerate of Deployment shop\/web tolerates nothing/);
});

test('safe-to-evict accepts the loss of the volumes that it covers, and no downtime', () => {
  const twoVolumes = {
    volumes: [...DATA.volumes, { name: 'wal', emptyDir: {} }],
    containers: [{ ...DATA.containers[0], volumeMounts: [...DATA.containers[0].volumeMounts, { name: 'wal', mountPath: '/wal' }] }],
  };
  const resultOf = (key: string, value: string) => {
    const podAnnotations = { [`cluster-autoscaler.kubernetes.io/${key}`]: value };
    return drainable(filesOf([app('shop/db', [1], { spec: twoVolumes, podAnnotations })]), 'worker-1').result;
  };
  assert.equal(
    [
      resultOf('safe-to-evict', 'true'),
      resultOf('safe-to-evict-local-volumes', 'data, wal'),
      resultOf('safe-to-evict-local-volumes', 'data'),
    ],
    ['downtime', 'downtime', 'data loss'],
  );
});

test('a pod that asks not to be disrupted makes its node unsafe, and a short toleration does not override its owner', () => {
  const files = filesOf([
    app('ops/backup', [1], { kind: 'Job', podAnnotations: { 'karpenter.sh/do-not-disrupt': 'true' } }),
    app('shop/web', [2, 3], { podAnnotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' } }),
  ]);
  const [job, web] = ['worker-1', 'worker-2'].map((name) => drainable(files, name, '--tolerate', '1h'));
  assert.equal([job.result, web.result, web.tolerate], ['data loss', 'downtime', []]);
  assert.is(drainable(files, 'worker-2', '--tolerate', 'shop/web=any').result, 'safe');
  assert.match(job.harms[0].message, 'ops/backup asks not to be disrupted (karpenter.sh/do-not-disrupt=true)');
  assert.match(web.harms[0].message, 'safe-to-evict=false');
  const leftOut = (...args: string[]) => json(files, 'waves', 'cluster.json', ...args).leftOut.map(({ node }) => node);
  assert.equal([leftOut(), leftOut('--tolerate', 'ops/backup=data-loss')], [['worker-1'], []]);
});

long(test)('ignores and disable accept a harm, and locked overrides them and every toleration', () => {
  const rule = 'outage/service-unreachable';
  const ignores = [{ rule, reason: 'known' }];
  assert.equal(
    [{ ignores }, { disable: [rule] }, { severity: { [rule]: 'info' } }, { ignores, locked: [rule] }].map((config) =>
      resultUnder({ ...config, failOn: 'error' }),
    ),
    ['safe', 'safe', 'safe', 'downtime'],
  );
  assert.equal([resultUnder({ ignores }, '--no-ignores'), resultUnder({ locked: [rule] }, '--tolerate', 'any')], ['downtime', 'downtime']);
  assert.match(run(filesOf([WEB], { locked: [rule] }), 'drainable', 'cluster.json').stdout, `cannot be tolerated: ${rule} is locked`);
});

long(test)('in lint, a tolerated finding is a note with the same fingerprint, and one that is tolerated in part keeps its severity', () => {
  const files = filesOf([WEB, app('dev-1/preview', [1])]);
  const outageOf = (...args: string[]) => lintDrain(files, 'worker-1', ...args).findings.find(({ rule }) => rule.startsWith('outage/'));
  const [plain, partly, wholly] = [outageOf(), outageOf('--tolerate', 'dev-*=any'), outageOf('--tolerate', '1m')];
  assert.equal([plain.severity, partly.severity, wholly.severity], ['warning', 'warning', 'info']);
  assert.equal([partly.fingerprint, wholly.fingerprint], [plain.fingerprint, plain.fingerprint]);
  assert.match(partly.message, /; tolerated only for dev-1\/preview$/);
  assert.equal(
    [[], ['--tolerate', '1m']].map((args) => lintDrain(files, 'worker-1', '--fail-on', 'warning', ...args).status),
    [1, 0],
  );
});

test('the gate stops at a harm that is not tolerated, and --fail-on judges by severity instead', () => {
  const files = filesOf([WEB]);
  assert.equal(
    [[], ['--tolerate', 'shop/web=14s'], ['--fail-on', 'error']].map((args) => gateDrain(files, 'worker-1', ...args).status),
    [1, 0, 0],
  );
  assert.match(run(files, 'gate', 'worker-1', '--current', 'cluster.json').stdout, 'To go on anyway:\n  --tolerate shop/web=14s\n');
});

long(test)('a workload whose downtime is tolerated does not limit the waves', () => {
  const files = filesOf([
    app('dev-1/a', [1, 2]),
    app('dev-1/b', [1, 3]),
    app('dev-1/c', [2, 3]),
    app('dev-1/d', [1, 4]),
    app('dev-1/e', [2, 4]),
  ]);
  const largest = (...args: string[]) =>
    Math.max(...json(files, 'waves', 'cluster.json', '--max-wave', '4', ...args).waves.map(({ nodes }) => nodes.length));
  assert.equal([largest(), largest('--tolerate', 'dev-1=any') > 1], [1, true]);
});

test('an invalid toleration is an error at its line, and an expired one is reported', () => {
  const outcomeOf = (entry: string) =>
    run({ ...filesOf([WEB]), 'premortem.yaml': `tolerate:\n  - { ${entry} }\n` }, 'drainable', 'worker-1', 'cluster.json');
  for (const entry of [
    'downtime: 5m',
    'downtime: soon, reason: x',
    'namespaces: [shop], reason: x',
    'selector: "a b", downtime: any, reason: x',
    'workloads: [web], downtime: any, reason: x',
  ]) {
    const { status, stderr } = outcomeOf(entry);
    assert.equal([status, /premortem\.yaml:2:\d+: /.test(stderr)], [2, true], `${entry}: ${stderr}`);
  }
  assert.match(outcomeOf('downtime: any, until: 2026-01-31, reason: migration').stderr, 'any was tolerated until 2026-01-31: migration');
  assert.is(run(filesOf([WEB]), 'drainable', 'cluster.json', '--tolerate', '30').status, 2);
});

test.run();
