/** Two spellings of one input give the same decision, or the poorer one has a doubt that names what it lacks. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { json } from '../../engine/decision/cluster.js';
import { propertyTests } from '../../property.js';
import {
  actionsOf,
  addressOf,
  balancerText,
  commandsOf,
  dumpDocuments,
  dumpText,
  haproxyText,
  inventoryOf,
  inventoryText,
  itemsOf,
  planText,
  scriptText,
} from './spellings.js';
import { choicesOf, randomCluster, randomRounds, SERVERS } from './world.js';

const test = suite('properties: spelling never matters');
const property = propertyTests(test);

const counts = { pairs: 0, equal: 0, clean: 0 };
test.after(() => {
  if (process.env.PREMORTEM_FRESH_RUN) console.log(counts);
});

function lint(files, ...args) {
  const { status, verdict, timelines, findings } = json(files, 'lint', ...args);
  assert.is(timelines.length, 1, JSON.stringify(findings.map(({ message }) => message)));
  const { result, harms } = timelines[0].decision;
  const doubts = harms.filter((harm) => harm.result === 'unknown').map(({ message }) => message);
  const conditions = findings.flatMap((finding) => finding.conditions ?? []);
  return { conditions, decision: { status, verdict: verdict.code, result }, doubts, reasons: verdict.reasons };
}

const withPlan = (rounds, files) => lint({ ...files, 'plan.yaml': planText(actionsOf(rounds)) });
const written = (cluster, options) => ({ 'cluster.yaml': inventoryText(inventoryOf(cluster, options)) });
const dumped = (cluster) => ({ 'dump.json': dumpText(itemsOf(cluster)), 'balancer.yaml': balancerText(cluster) });
const configured = (cluster, members) => ({
  'dump.json': dumpText(itemsOf(cluster)),
  'haproxy.cfg': haproxyText('api', 6443, members, cluster.closesSessions ? 'on-marked-down shutdown-sessions' : ''),
});

function inFolders(cluster, rounds) {
  const items = itemsOf(cluster);
  const files = {
    'change/plan.yaml': planText(actionsOf(rounds)),
    'nodes/nodes.json': dumpText(items.filter(({ kind }) => kind === 'Node')),
    'apps/rest.json': dumpText(items.filter(({ kind }) => kind !== 'Node')),
    'network/balancer.yaml': balancerText(cluster),
  };
  return lint(files, 'change/plan.yaml', 'nodes', 'apps', 'network');
}

/** Each returns the richer result, the other one, and what a doubt of the other one must name. */
const PAIRS = {
  'single nodes or groups': (cluster, rounds) => [withPlan(rounds, written(cluster)), withPlan(rounds, written(cluster, { groups: true }))],
  'members by name or by address': (cluster, rounds) => [
    withPlan(rounds, written(cluster)),
    withPlan(rounds, written(cluster, { byAddress: true })),
  ],
  'servers of HAProxy by name or by address': (cluster, rounds) => [
    withPlan(rounds, configured(cluster, SERVERS)),
    withPlan(rounds, configured(cluster, SERVERS.map(addressOf))),
  ],
  'members by address, with groups that have none': (cluster, rounds) => [
    withPlan(rounds, written(cluster)),
    withPlan(rounds, written(cluster, { groups: true, byAddress: true })),
    /load balancer.*member/,
  ],
  'a dump or an inventory': (cluster, rounds) => [
    withPlan(rounds, dumped(cluster)),
    withPlan(rounds, written(cluster, { withTaints: true })),
  ],
  'a dump, or an inventory without taints and tolerations': (cluster, rounds) => [
    withPlan(rounds, dumped(cluster)),
    withPlan(rounds, written(cluster)),
    // Only the dump says that the DNS pods stay off the control plane.
    /the replacement of coredns-\d+ does not run on master|do not tolerate the taint/,
  ],
  'one file or several folders': (cluster, rounds) => [
    lint({ 'all.yaml': [...dumpDocuments(itemsOf(cluster)), balancerText(cluster), planText(actionsOf(rounds))].join('\n---\n') }),
    inFolders(cluster, rounds),
  ],
  'actions or a script': (cluster, rounds) => [
    withPlan(rounds, dumped(cluster)),
    lint({ ...dumped(cluster), 'run.sh': scriptText(commandsOf(rounds)) }, 'run.sh'),
  ],
  'actions or --run': (cluster, rounds) => [
    withPlan(rounds, dumped(cluster)),
    lint(dumped(cluster), ...commandsOf(rounds).flatMap((command) => ['--run', command])),
    // Separate commands do not say whether the operator waits between them.
    /the plan waits for a host after a reboot/,
  ],
};

for (const [title, spell] of Object.entries(PAIRS))
  property(title, ({ forSeeds }) =>
    forSeeds({ seed: 8100, cases: 5, inCi: 1 }, (seed, checked) => {
      const choices = choicesOf(seed);
      const cluster = randomCluster(choices);
      const rounds = randomRounds(choices, cluster);
      const [rich, poor, lacks] = spell(cluster, rounds);
      const context = JSON.stringify({ cluster, rounds, rich, poor });
      assert.equal(rich.doubts, [], context);
      if (![...poor.doubts, ...poor.conditions].some((message) => lacks?.test(message)))
        assert.equal(poor.decision, rich.decision, context);
      counts.pairs++;
      counts.equal += Number(JSON.stringify(poor.decision) === JSON.stringify(rich.decision));
      counts.clean += Number(rich.decision.verdict === 'no-impact-predicted');
      checked();
    }),
  );

test.run();
