/** Invariants of the simulation, checked on generated clusters and plans. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Impact, Timeline } from '../../src/model/timeline.js';
import { propertyTests } from '../property.js';
import {
  type Case,
  cases,
  SAMPLE,
  inventoryDocument,
  type Names,
  NAMES,
  impactsOf,
  likelyRun,
  planDocument,
  simulateCase,
  predicted,
  readPair,
} from './generate.js';

const test = suite('invariants of the simulation');
const property = propertyTests(test);

const lane = (impact: Impact): string => `${impact.kind} ${impact.target ?? ''} ${JSON.stringify(impact.class)}`;

property('timelines are well-formed: ordered times, consistent counts and shares, and causes before their effects', async ({ forAll }) => {
  await forAll(cases, { ...SAMPLE, minChecked: 22 }, (made, checked) => {
    const timeline = simulateCase(made);
    const total = made.masters + made.workers + made.dns.filter((host) => host < 0).length;
    assert.is(timeline.nodes, total);
    for (const step of timeline.steps) assert.ok(step.from <= step.to, `${step.id} ends before it begins`);
    for (const [index, step] of timeline.steps.entries()) {
      const before = timeline.steps[index - 1];
      if (before) assert.ok(step.from >= before.to, `${step.id} begins before ${before.id} has ended`);
    }
    assert.ok(timeline.duration.least <= timeline.duration.likely && timeline.duration.likely <= timeline.duration.most);
    const inLanes = timeline.lanes.reduce((sum, { nodes }) => sum + nodes, 0);
    assert.ok(Math.abs(inLanes - total) < 1e-6, `lanes hold ${inLanes} of ${total} nodes`);
    for (const impact of timeline.impacts) {
      const what = `${impact.kind} ${JSON.stringify(impact.class)}`;
      assert.ok(impact.from >= 0 && (impact.to === null || impact.to > impact.from), `${what}: ${impact.from} to ${impact.to}`);
      assert.ok(impact.fraction >= 0 && impact.fraction <= 1, `${what}: fraction ${impact.fraction}`);
      assert.ok(impact.nodes >= 0 && impact.nodes <= total + 1e-6, `${what}: ${impact.nodes} of ${total} nodes`);
      assert.ok(Math.abs(impact.share - impact.nodes / total) < 1e-9, `${what}: share ${impact.share}`);
      assert.ok(impact.worst.from <= impact.from || impact.worst.to === null || impact.worst.to >= impact.from, `${what}: worst elsewhere`);
      assert.ok(impact.worst.fraction >= impact.fraction - 1e-9, `${what}: worst is better`);
      assert.ok(impact.cause.length > 0, `${what}: no cause`);
      for (const cause of impact.cause) {
        assert.ok(cause.place.file === 'plan.json' || cause.place.file === 'inventory.json');
        assert.ok(impact.to === null || cause.at <= impact.to, `${what}: caused by something later`);
      }
    }
    for (const change of timeline.counterfactuals)
      for (const index of [...change.removes, ...change.shortens, ...change.leaves]) assert.ok(timeline.impacts[index] !== undefined);
    assert.not.match(JSON.stringify(timeline), /NaN|Infinity/);
    if (timeline.impacts.length > 0) checked();
  });
});

property('concurrent impacts of one kind never count more nodes than the cluster has', async ({ forAll }) => {
  await forAll(cases, { ...SAMPLE, minChecked: 20 }, (made, checked) => {
    const byLane = new Map<string, Impact[]>();
    // What is only possible may be of different runs.
    for (const impact of impactsOf(made))
      if (impact.certainty !== 'possible') byLane.set(lane(impact), [...(byLane.get(lane(impact)) ?? []), impact]);
    for (const [name, list] of byLane) {
      if (!/service-routing-stale|dns-resolution|etcd/.test(name)) continue;
      const total = made.masters + made.workers + made.dns.length;
      for (const a of list) {
        const together = list.filter((b) => b.from <= a.from && (b.to === null || b.to > a.from));
        const nodes = together.reduce((sum, b) => sum + b.nodes, 0);
        assert.ok(nodes <= total + 1e-6, `${name}: ${nodes} nodes at once`);
        checked();
      }
    }
  });
});

property('the same input gives the same bytes', async ({ forAll }) => {
  await forAll(cases, { ...SAMPLE, cases: 12, inCi: 3 }, (made, checked) => {
    assert.is(JSON.stringify(simulateCase(made)), JSON.stringify(simulateCase(made)));
    checked();
  });
});

/** The timeline with every generated name put back, and lists that have no order of their own sorted. */
function renamed(timeline: Timeline, from: Names, made: Case): string {
  let text = JSON.stringify(timeline);
  const pairs: [string, string][] = [
    ...Array.from({ length: made.masters }, (_, i): [string, string] => [from.master(i), NAMES.master(i)]),
    [from.worker, NAMES.worker],
    [from.balancer, NAMES.balancer],
    ...made.moves.map((_, i): [string, string] => [from.step(i), NAMES.step(i)]),
  ];
  for (const [own, standard] of pairs) text = text.replaceAll(own, standard);
  return text;
}

property('renaming inputs changes only the names in the result', async ({ forAll }) => {
  // The other names sort the other way round: nothing may hang on alphabetical order.
  const other: Names = {
    master: (i) => `m${'zyxwv'[i]}${'zyxwv'[i]}`,
    worker: 'Knoten',
    balancer: 'Verteiler',
    step: (i) => `schritt${'zyxwvu'[i]}`,
  };
  await forAll(cases, { ...SAMPLE, minChecked: 22 }, (made, checked) => {
    const back = JSON.parse(renamed(simulateCase(made, other, false), other, made)) as Timeline;
    const own = simulateCase(made, NAMES, false);
    const sorted = (timeline: Timeline) => [...timeline.impacts].map((impact) => JSON.stringify(impact)).sort();
    assert.equal(sorted(back), sorted(own));
    assert.equal(back.steps, own.steps);
    if (own.impacts.length > 0) checked();
  });
});

property('the result does not depend on node order, or on whether nodes are grouped', async ({ forAll }) => {
  await forAll(cases, { ...SAMPLE, cases: 30, inCi: 8, minChecked: 20 }, (made, checked) => {
    const plan = planDocument(made);
    const plain = inventoryDocument(made);
    const spec = plain.spec as { nodes: { name: string; count?: number }[] };
    const single = spec.nodes.flatMap(({ count, ...node }) =>
      count === undefined ? [node] : Array.from({ length: count }, (_, i) => ({ ...node, name: `${node.name}-${i + 1}` })),
    );
    const shuffled = { ...plain, spec: { ...spec, nodes: [...single].reverse() } };
    // The plan names the group: give it one of its nodes instead.
    const text = JSON.stringify(plan).replaceAll(`"node":"${NAMES.worker}"`, `"node":"${NAMES.worker}-1"`);
    const of = (inventory: unknown, document: unknown) => {
      const pair = readPair(inventory, document);
      return predicted(pair.inventory, pair.plan)
        .map(({ kind, class: by, nodes, from, to, fraction, pinned, certainty, worst }) =>
          JSON.stringify({
            kind,
            by,
            nodes: Math.round(nodes * 1e6),
            from,
            to,
            fraction,
            pinned,
            certainty,
            worst: { ...worst, when: undefined },
          }),
        )
        .sort();
    };
    const expected = of(plain, plan);
    assert.equal(of(shuffled, JSON.parse(text)), expected);
    if (expected.length > 0) checked();
  });
});

/**
 * Node-milliseconds of harm of the kinds that a kube-proxy's deafness makes, in the likely run; one without end outweighs all. One run of each is compared and not what is told of all: what is
 * only possible may be of different runs, which do not add up, and of which there are more where more timings matter.
 */
function staleNodeMilliseconds(made: Case): number {
  const end = 24 * 3_600_000;
  return likelyRun(made)
    .intervals.filter(({ kind, exposure }) => STALE.includes(kind) && !exposure)
    .reduce((sum, { nodes, from, to, fraction }) => sum + nodes * ((to ?? end) - from) * Math.max(fraction, 0.01), 0);
}

/** Cases in which every outage of a member exceeds its mark-down: there an improvement may never make anything longer. */
const slow = cases.filter(
  (made) =>
    made.masters > 1 &&
    made.moves.every((move) => move.do !== 'reboot' || Math.min(move.downtime, move.duration) > 3 * made.interval + 2 * made.interval + 20),
);

const STALE = ['service-routing-stale', 'dns-resolution'];
/** Which nodes are where shifts with every recovery: an improvement may cost single nodes some seconds elsewhere, never more. */
const NOISE = 1.001;

property('upgrading to a version with the bug fix never lengthens an outage', async ({ forAll }) => {
  await forAll(slow, { ...SAMPLE, minChecked: 18 }, (made, checked) => {
    const broken = staleNodeMilliseconds({ ...made, version: 'v1.18.6' });
    const fixed = staleNodeMilliseconds({ ...made, version: 'v1.27.3' });
    assert.ok(fixed <= broken * NOISE, `${fixed} after, ${broken} before`);
    if (broken > 0) checked();
  });
});

property('closing connections when a member is marked down never lengthens an outage', async ({ forAll }) => {
  await forAll(
    slow.filter(({ vendor }) => vendor !== 'ipvs'),
    { ...SAMPLE, minChecked: 18 },
    (made, checked) => {
      const kept = staleNodeMilliseconds({ ...made, closes: false });
      const ended = staleNodeMilliseconds({ ...made, closes: true });
      assert.ok(ended <= kept * NOISE, `${ended} with it, ${kept} without`);
      if (kept > 0) checked();
    },
  );
});

property('a faster health check never lengthens an outage if marking a member down closes its connections', async ({ forAll }) => {
  await forAll(
    slow.filter(({ vendor }) => vendor !== 'ipvs'),
    { ...SAMPLE, minChecked: 18 },
    (made, checked) => {
      const slower = staleNodeMilliseconds({ ...made, closes: true });
      const faster = staleNodeMilliseconds({ ...made, closes: true, interval: 1 });
      assert.ok(faster <= slower * NOISE, `${faster} with the faster one, ${slower} before`);
      if (slower > 0) checked();
    },
  );
});

property('a plan in which every stop is graceful leaves no stale watch', async ({ forAll }) => {
  await forAll(cases, { ...SAMPLE, minChecked: 20 }, (made, checked) => {
    const moves = made.moves.map((move) => (move.do === 'reboot' ? { ...move, graceful: true } : move));
    assert.equal(
      impactsOf({ ...made, moves }).filter(({ kind }) => kind === 'service-routing-stale'),
      [],
    );
    if (moves.some((move) => move.do === 'reboot')) checked();
  });
});

test.run();
