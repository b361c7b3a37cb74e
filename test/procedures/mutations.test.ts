/** Lints every STRIDE-th twin. `npm run oracle:twins` lints all, and prints the figures. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesOf, lint, scriptNamed } from './judge.js';
import { FALSE_ALARMS, HARMLESS, MUTATIONS } from './mutations.js';
import { PROCEDURES } from './table.js';

const STRIDE = Number(process.env.STRIDE ?? 11);

const twins = PROCEDURES.flatMap((procedure) =>
  Object.entries(MUTATIONS)
    .map(([mutation, mutate]) => ({ ...procedure, mutation, text: mutate(scriptNamed(procedure.script)) }))
    .filter(({ script, text }) => text !== scriptNamed(script)),
);
const isHarmless = ({ script, mutation }: (typeof twins)[number]) => HARMLESS[script]?.[mutation] !== undefined;
const titleOf = ({ script, cluster, mutation }: (typeof twins)[number]) => `${script} on ${cluster}: ${mutation}`;

function judge(twin: (typeof twins)[number]) {
  const { status, harms, doubts } = lint({ 'plan.sh': twin.text, ...filesOf(twin.cluster) }, ['--fail-on', 'review-first']);
  const ofProcedure = { ...twin.harms, ...twin.falseAlarms, ...twin.doubts };
  return { status, further: [...harms, ...doubts].filter((rule) => !(rule in ofProcedure)) };
}

const harmful = twins.filter((twin) => !isHarmless(twin));

for (const twin of harmful.filter((_, index) => index % STRIDE === 0))
  test(`${titleOf(twin)} fails, for a reason that the procedure lacks`, () => {
    const { status, further } = judge(twin);
    assert.is(status, 1);
    assert.not.equal(further, []);
  });

if (STRIDE === 1)
  test('only the known harmless twins get a further concern', () => {
    const harmless = twins.filter(isHarmless);
    const alarms = harmless.map((twin) => ({ twin, ...judge(twin) })).filter(({ further }) => further.length > 0);
    console.log(`\n${harmful.length} harmful twins; ${alarms.length} of ${harmless.length} harmless twins get a further concern`);
    for (const { twin, further } of alarms) console.log(`${titleOf(twin)}: ${further.join(', ')}`);
    assert.equal(
      alarms.map(({ twin }) => `${twin.script}: ${twin.mutation}`),
      Object.keys(FALSE_ALARMS),
    );
  });

test.run();
