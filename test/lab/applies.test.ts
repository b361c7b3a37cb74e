/** What a real API server refuses and rolls out, by who has written an object and by how it is applied. */
import { isDeepStrictEqual } from 'node:util';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterWith, deployment, EDITS, edited, FORMS, outcomeOf } from '../gitops/edits/applies.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { missing, startControlPlane } from './controllers/control-plane.js';

const test = suite('lab: applies');
const withControlPlane = requires(test, 'a control plane', missing() === undefined);

const HISTORIES = [
  ['apply -f -'],
  ['create -f -'],
  ['apply --server-side -f -'],
  ['apply --server-side --field-manager=pipeline -f -'],
  ['apply -f -', 'set env deployment/NAME LOG_LEVEL=warn'],
  ['apply -f -', 'rollout restart deployment/NAME'],
  ['apply --server-side -f -', 'set env deployment/NAME EXTRA=on'],
];
const VERBS = ['apply', 'apply --server-side', 'apply --server-side --force-conflicts', 'replace'];
const CASES = HISTORIES.flatMap((history) => VERBS.flatMap((verb) => Object.keys(EDITS).map((edit) => ({ history, verb, edit }))));

async function compare(cases: typeof CASES) {
  const plane = await startControlPlane({ controllers: false });
  const kubectl = (command: string, input?: object) => plane.kubectl(['-n', 'shop', ...command.split(' ')], JSON.stringify(input));
  const stored = async (name: string) =>
    JSON.parse((await plane.ask('GET', `/apis/apps/v1/namespaces/shop/deployments/${name}`, undefined, 'application/json')).text);
  const wrong: string[] = [];
  const totals = {};
  try {
    await kubectl('create namespace shop');
    for (const [index, { history, verb, edit }] of cases.entries()) {
      const name = `web-${index}`;
      for (const command of history) assert.is((await kubectl(command.replace('NAME', name), deployment(name))).status, 0);
      const live = await stored(name);
      const manifest = edited(edit, live);
      const { status, err } = await kubectl(`${verb} -f -`, manifest);
      const isRolledOut = !isDeepStrictEqual((await stored(name)).spec.template, live.spec.template);
      const real = status !== 0 ? 'refused' : isRolledOut ? 'outage' : 'passes';
      const [dump, ...snapshots] = FORMS.map((form) => outcomeOf(clusterWith(form, live), [`kubectl ${verb} -f a.json`], manifest));
      const row = `${real}: ${dump}, ${snapshots.join(', ')}`;
      totals[row] = (totals[row] ?? 0) + 1;
      if (dump !== real || (real !== 'passes' && snapshots.includes('passes')) || (real !== 'refused' && snapshots.includes('refused')))
        wrong.push(`${history.join(' + ')} | ${verb} | ${edit} | ${row} ${err.slice(0, 120)}`);
    }
  } finally {
    plane.stop();
  }
  // The real outcome, and those with the dump, the snapshot and an earlier snapshot.
  if (cases === CASES) console.log(totals);
  assert.is(wrong.join('\n'), '');
}

withControlPlane('in a sample, the dump predicts each answer, and no snapshot passes a refusal or an outage', () =>
  compare(CASES.filter((_, index) => index % 47 === 1)),
);
long(withControlPlane)('the same holds for all cases', () => compare(CASES));

test.run();
