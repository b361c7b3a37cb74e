/** Results must not depend on field order, comments, names, node grouping or syntax, and the work not on the number of nodes. */
import { load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Report } from '../../../src/model/report.js';
import { explore } from '../../../src/engine/simulate/explore/explore.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { INVENTORY, lint, PLAN, readTexts, swap } from './story.js';
import { long } from '../../long.js';

const test = suite('incident: equivalent inputs give the same result');

/** The findings and impacts of a report, without source positions. */
function summarizeReport(report: Report): string[] {
  const [timeline] = report.timelines;
  const round = (value: number) => Math.round(value * 1e6);
  return [
    ...report.findings.map(({ rule, severity, message }) => `${severity} ${rule}: ${message}`),
    ...timeline!.impacts.map((impact) => {
      const { kind, from, to, fraction, pinned, certainty, nodes, worst, endedBy } = impact;
      return JSON.stringify([
        kind,
        impact.class,
        from,
        to,
        round(fraction),
        pinned,
        certainty,
        round(nodes),
        { ...worst, fraction: round(worst.fraction) },
        endedBy,
      ]);
    }),
    ...timeline!.counterfactuals.map(({ change, helps }) => `${helps} ${change}`),
    JSON.stringify([timeline!.duration, timeline!.scope]),
  ].sort();
}

const plain = summarizeReport(lint());
type Bag = Record<string, unknown>;

/** Reverses the field order of every object. */
function reversed(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(reversed);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .reverse()
      .map(([key, inner]) => [key, reversed(inner)]),
  );
}
const json = (text: string, change: (document: Bag) => unknown = (document) => document) =>
  JSON.stringify(change(load(text) as Bag), null, 2);

long(test)('the summary that these tests compare changes when a relevant setting changes', () => {
  assert.ok(plain.length > 25);
  assert.not.equal(summarizeReport(lint(swap(INVENTORY, ['1800s', '1700s']))), plain);
});

long(test)('the result is the same for JSON and YAML', () => {
  assert.equal(summarizeReport(lint(json(INVENTORY), json(PLAN))), plain);
});

long(test)('the result is the same with reversed field order', () => {
  assert.equal(
    summarizeReport(lint(json(INVENTORY, reversed as (document: Bag) => unknown), json(PLAN, reversed as (document: Bag) => unknown))),
    plain,
  );
});

long(test)('the result is the same without comments, with other comments, and with CRLF', () => {
  const bare = (text: string) => text.replace(/ *#.*$/gm, '');
  const noisy = (text: string) => text.replace(/^(?=\s*- )/gm, '# another remark\n').replaceAll('\n', '\r\n');
  assert.equal(summarizeReport(lint(bare(INVENTORY), bare(PLAN))), plain);
  assert.equal(summarizeReport(lint(noisy(INVENTORY), noisy(PLAN))), plain);
});

long(test)('the result is the same for sixty single nodes and a group of sixty', () => {
  const single = json(INVENTORY, (document) => {
    const spec = document['spec'] as { nodes: { name: string; count?: number }[] };
    const nodes = spec.nodes.flatMap(({ count, ...node }) =>
      count === undefined ? [node] : Array.from({ length: count }, (_, i) => ({ ...node, name: `${node.name}-${i + 1}` })),
    );
    return { ...document, spec: { ...spec, nodes } };
  });
  assert.equal(summarizeReport(lint(single)), plain);
});

long(test)('the result is the same with names that sort in reverse', () => {
  const names: readonly (readonly [string, string])[] = [
    ['master-1', 'zebra'],
    ['master-2', 'yak'],
    ['master-3', 'aardvark'],
    ['worker', 'blade'],
    ['apiserver-vip', 'front-door'],
  ];
  const renamed = (text: string) => names.reduce((result, [from, to]) => result.replaceAll(from, to), text);
  const back = (line: string) => names.reduce((result, [from, to]) => result.replaceAll(to, from), line);
  assert.equal(
    summarizeReport(lint(renamed(INVENTORY), renamed(PLAN)))
      .map(back)
      .sort(),
    plain,
  );
});

long(test)('two runs give the same bytes', () => {
  assert.is(JSON.stringify(lint()), JSON.stringify(lint()));
});

/** The work of an exploration, counted in runs, unknowns and intervals instead of time. */
function work(count: number): unknown {
  const { pairs } = readTexts(swap(INVENTORY, ['count: 60', `count: ${count}`]), PLAN);
  const { runs } = runToCompletion(explore(pairs[0]!.inventory, pairs[0]!.plan, 100_000));
  // Reconnect storms are only reported for large clusters.
  const isCompared = (key: string) => !key.startsWith('reconnects ');
  return runs.map(({ events, asked, intervals }) => [events, asked.length, intervals.filter(({ key }) => isCompared(key)).length]);
}

test('the work is the same for 60 and 100,000 equivalent nodes', () => {
  assert.equal(work(100_000), work(60));
});

test.run();
