/** For one drain, every command surges, scales and asks about the same workloads: those for which the generator knows it to be right. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { DATA, drainable, drainCommand, filesOf, json, lintDrain, run } from '../engine/decision/cluster.js';
import { autoscaler, fix, PROBE, SLEEP, server } from '../advice/patches/cluster.js';
import { propertyTests, randomIntegers } from '../property.js';

const test = suite('the same advice');
const property = propertyTests(test);

const NAMES = ['shop/alpha', 'shop/beta', 'shop/gamma'];
const declared = (value) => ({ annotations: { 'premortem.dev/scalable': value } });

/** What a workload is, and the advice that this allows. */
const PROGRAMS = [
  [{}, 'surge question'],
  [{}, 'surge question'],
  [declared('true'), 'surge replica'],
  [{ container: { args: ['--leader-elect'] } }, 'surge replica'],
  [{ isAutoscaled: true }, 'surge replica'],
  [declared('false'), ''],
  [{ container: { image: 'external-dns:v1' } }, ''],
  [{ container: { image: 'mysql:8' } }, ''],
  [{ container: { args: ['redis-server'] }, isAutoscaled: true }, ''],
  [{ spec: DATA }, ''],
];
/** How a workload is deployed, and the advice that this rules out. */
const SETTINGS = [
  [{}, ''],
  [{}, ''],
  [{ workload: { minReadySeconds: 5 } }, ''],
  [{ budget: { maxUnavailable: 1 } }, ''],
  [{ workload: { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } } }, 'surge'],
  [{ workload: { paused: true } }, 'surge'],
];

const namedIn = (texts, pattern) => NAMES.filter((name) => texts.some((text) => pattern.test(text) && text.includes(name.slice(4))));

property('drainable, waves, lint and both forms of fix advise alike', ({ forSeeds }) => {
  forSeeds({ seed: 1, cases: 10, inCi: 2, minChecked: 7 }, (seed, checked) => {
    const below = randomIntegers(seed);
    const drawn = NAMES.map((name) => {
      const [[program, allowed], [setting, excluded]] = [PROGRAMS[below(PROGRAMS.length)], SETTINGS[below(SETTINGS.length)]];
      const items = server(name, [1], {
        isUndeclared: true,
        ...program,
        ...setting,
        container: { ...PROBE, ...SLEEP, ...program.container },
      });
      return {
        name,
        advice: allowed.replace(excluded, ''),
        items: [...items, ...(program.isAutoscaled ? autoscaler(name, { maxReplicas: 3 }) : [])],
      };
    });
    const files = filesOf(drawn.map(({ items }) => items));
    const { preparation, forGood } = drainable(files, 'worker-1');
    const cluster = fix(files, 'worker-1');
    const linted = lintDrain(files, 'worker-1');
    const helpful = linted.timelines[0].counterfactuals.flatMap(({ helps, change }) => (helps ? change : []));
    const sentences = linted.findings.flatMap(({ remediation = '' }) => remediation.split(/(?<=[.?]) /));
    const script = run(
      files,
      'fix',
      'cluster.json',
      '--run',
      drainCommand('worker-1'),
      '--emit',
      'shell',
      '--fail-on',
      'never',
    ).stdout.split('\n');
    const scaled = ({ changes }) =>
      namedIn(
        changes.flatMap(({ commands }) => commands),
        /replicas/i,
      );
    const asked = ({ remaining }) =>
      namedIn(
        remaining.flatMap(({ question }) => question ?? []),
        /^May/,
      );
    const answers = {
      surge: {
        drainable: namedIn(preparation.commands, /rollout restart/),
        waves: namedIn(json(files, 'waves', 'worker-1', 'cluster.json', '--prepare').preparation.avoids, /./),
        lint: namedIn(helpful, /rolling restart/),
        'fix --run': namedIn(script, /rollout restart/),
      },
      replica: {
        drainable: scaled(forGood),
        fix: scaled(cluster),
        lint: namedIn(helpful, /^scale|replica/),
        'lint in words': namedIn(sentences, /may get a second/),
      },
      question: { drainable: asked(forGood), fix: asked(cluster), lint: namedIn(sentences, /^May/) },
    };
    for (const [kind, byCommand] of Object.entries(answers))
      for (const [command, names] of Object.entries(byCommand))
        assert.equal(
          names,
          drawn.flatMap(({ name, advice }) => (advice.includes(kind) ? name : [])),
          `${kind} in ${command}`,
        );
    if (drawn.some(({ advice }) => advice !== '')) checked();
  });
});

test.run();
