/** Inserting an unknown command, removing a wait or ignoring a failure never improves a verdict. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { drainCommand, json } from '../../engine/decision/cluster.js';
import { propertyTests } from '../../property.js';
import { dumpText, itemsOf } from './spellings.js';
import { choicesOf, randomCluster, SERVERS } from './world.js';

const test = suite('properties: a careless edit never improves a verdict');
const property = propertyTests(test);

/** The verdicts between the two ends all fail `review-first`, and pass by default. */
const RANKS = { 'no-impact-predicted': 0, 'review-first': 1, 'start-only-if': 1, incomplete: 1, 'do-not-start': 2 };
const UNKNOWN = 'ssh $n sudo /opt/tune';
const READY = 'kubectl wait --for=condition=Ready node/$n --timeout=20m';
const READYZ = 'until ssh $n curl -ksf https://127.0.0.1:6443/readyz; do sleep 5; done';
const REBOOT = ['ssh $n sudo reboot || true', 'until kubectl get node $n | grep -qw NotReady; do sleep 5; done', READY];
const ON_ANY_NODE = [REBOOT, [UNKNOWN, ...REBOOT], [UNKNOWN, 'ssh $n sudo systemctl restart kubelet', 'sleep 60', READY]];
const ON_SERVERS = [
  [...REBOOT, READYZ],
  ['ssh $n sudo pkill kube-apiserver', 'sleep 30', READYZ],
];
const WAIT = /^(?:until|sleep|kubectl wait)/;

function randomLoop({ below, pick, some }, { workers }) {
  const [hosts, jobs] = pick([
    [workers, ON_ANY_NODE],
    [SERVERS, [...ON_ANY_NODE, ...ON_SERVERS]],
  ]);
  const work = pick(jobs).filter((line) => !WAIT.test(line) || below(4) > 0);
  const lines = below(4) > 0 ? [`${drainCommand('$n')} --timeout=10m`, ...work, 'kubectl uncordon $n'] : work;
  return { nodes: some(hosts, 2 + below(2)), lines };
}

function replaceOne({ pick }, lines, pattern, replace) {
  const matches = [...lines.keys()].filter((index) => pattern.test(lines[index]));
  if (matches.length === 0) return undefined;
  const index = pick(matches);
  return lines.toSpliced(index, 1, ...replace(lines[index]));
}

const EDITS = {
  'an unknown command': ({ below }, lines) => lines.toSpliced(below(lines.length + 1), 0, 'ssh $n sudo /opt/other'),
  'a removed wait': (choices, lines) => replaceOne(choices, lines, WAIT, () => []),
  'an ignored failure': (choices, lines) => replaceOne(choices, lines, /^kubectl/, (line) => [`${line} || true`]),
};

const counts = { pairs: 0, worse: 0 };
test.after(() => {
  if (process.env.PREMORTEM_FRESH_RUN) console.log(counts);
});

for (const [title, edit] of Object.entries(EDITS))
  property(title, ({ forSeeds }) =>
    forSeeds({ seed: 9700, cases: 8, inCi: 2, minChecked: 5 }, (seed, checked) => {
      const choices = choicesOf(seed);
      const cluster = randomCluster(choices);
      const { nodes, lines } = randomLoop(choices, cluster);
      const edited = edit(choices, lines);
      if (!edited) return;
      const scripts = [lines, edited].map((body) => `set -e\nfor n in ${nodes.join(' ')}; do\n${body.join('\n')}\ndone\n`);
      const [before, after] = scripts.map(
        (text) => json({ 'dump.json': dumpText(itemsOf(cluster)), 'run.sh': text }, 'lint', '--no-mitigations', 'run.sh').verdict,
      );
      assert.ok(RANKS[after.code] >= RANKS[before.code], [...scripts, JSON.stringify([before, after])].join('\n'));
      counts.pairs++;
      counts.worse += Number(RANKS[after.code] > RANKS[before.code]);
      checked();
    }),
  );

test.run();
