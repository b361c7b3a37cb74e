import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { hostOf, pressed, screen, stateOf } from './open.js';

const test = suite('the timeline of a review at 80x24');

/** The rows of the chart, cut at the column where the axis begins, and the legend below them. */
function chartOf(text: string) {
  const [, , axis, ruler, , ...rest] = text.split('\n');
  const gutter = ruler.search(/[|W]/);
  const body = rest.slice(
    0,
    rest.findIndex((line) => line.startsWith('──')),
  );
  const first = body.findIndex((line) => /^ {2}\S \S/.test(line));
  const rows = body.slice(0, first).map((line) => ({ label: line.slice(0, gutter), bar: line.slice(gutter) }));
  return { axis, ruler, rows, legend: body.slice(first).flatMap((line) => line.trim().split(/ {3}/)) };
}

const LABELS = {
  'examples/master-reboot': ['DNS: ~21 nodes via master-1', 'routing: ~21 nodes via master-2', 'evict coredns on master-2'],
  'examples/shop': ['drains: shop/search', 'drain worker-5'],
};

for (const [path, expected] of Object.entries(LABELS))
  test(`${path}: every label is whole, and the legend explains every mark, wherever the chart is scrolled to`, async () => {
    const host = hostOf(path);
    let state = await pressed(await stateOf(host), '2', host);
    const labels = new Set<string>();
    for (let row = 0; row < 15; row++) {
      const { axis, ruler, rows, legend } = chartOf(screen(state));
      for (const text of [axis, ...rows.map(({ label }) => label), ...legend]) assert.not.match(text, /…|\.\.\./);
      for (const { label, bar } of rows) {
        assert.match(label, /^[> ] \S.* $/);
        assert.match(bar, /[^ │]/, `${label} has no bar`);
        labels.add(label.slice(2).trim());
      }
      const marks = new Set([...rows.map(({ bar }) => bar.replace('│', '')), ruler.replaceAll(/[|.:]/g, '')].join('').match(/\S/g));
      assert.equal(legend.flatMap((entry) => /^(\S) \w/.exec(entry)?.[1] ?? []).toSorted(), [...marks].toSorted());
      assert.match(screen(state), /^AT T\+.*\n {2}broken /m);
      state = await pressed(state, 'j', host);
    }
    for (const label of expected) assert.ok(labels.has(label), label);
  });

test.run();
