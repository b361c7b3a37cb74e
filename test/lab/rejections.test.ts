/** The refusals that premortem predicts, as server-side dry runs against a real API server. Skipped where the programs are missing. */
import { setTimeout as pause } from 'node:timers/promises';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { manifest, UPDATES } from '../gitops/merge/updates.js';
import { PETS, VERDICTS } from '../gitops/validation/verdicts.js';
import { long } from '../long.js';
import { requires } from '../requires.js';
import { type ControlPlane, missing, startControlPlane } from './controllers/control-plane.js';
import { CONTEXT, MANIFESTS, mutatedCases } from './validation/cases.js';
import { compare, describeCase } from './validation/compare.js';
import { connect, SERVER_FLAGS } from './validation/server.js';
import { updateCases } from './validation/updates.js';

const test = suite('lab: rejections');
const reason = missing();

const withServer = requires(test, `a control plane (${reason})`, !reason);

let started: Promise<ControlPlane> | undefined;
const controlPlane = () => (started ??= startControlPlane({ controllers: false, serverFlags: SERVER_FLAGS }));
test.after(async () => (await started)?.stop());

withServer('the API server refuses exactly the updates that are predicted', async () => {
  const plane = await controlPlane();
  const apply = (url: string, value: object, query = '') =>
    plane.call('PATCH', `${url}?fieldManager=lab${query}`, value, 'application/apply-patch+yaml');
  const storageClass = manifest('StorageClass', 'fast');
  await apply(storageClass.url, storageClass.value);
  const wrong: string[] = [];
  for (const { title, url, old, now, isRefused } of UPDATES) {
    assert.is(await apply(url, old), 201, title);
    const status = { phase: 'Bound', capacity: old.spec?.resources?.requests };
    if (old.kind === 'PersistentVolumeClaim') await plane.call('PATCH', `${url}/status`, { status }, 'application/merge-patch+json');
    // The scope of a definition is fixed once it is established.
    if (old.kind === 'CustomResourceDefinition') while ((await plane.call('GET', '/apis/example.com/v1/pets')) !== 200) await pause(100);
    const answer = await apply(url, now, '&dryRun=All');
    if (answer !== (isRefused ? 422 : 200)) wrong.push(`${answer} ${title}`);
  }
  assert.equal(wrong, []);
});

withServer('diff reports what the API server refuses or warns about in mutated manifests, and no error in the others', async () => {
  const cases = await mutatedCases(await connect(await controlPlane(), CONTEXT), 1, 150);
  const { refused, warned, accepted, missed, falseErrors } = compare(cases);
  assert.ok(refused.length > 50 && accepted.length > 30);
  assert.equal(falseErrors.map(describeCase), []);
  assert.ok(missed.length <= 0.05 * (refused.length + warned.length), missed.map(describeCase).join('\n'));
});

long(withServer)('diff reports each refused update of a field of a PersistentVolume, and no error in the others', async () => {
  const volumes = MANIFESTS.filter(({ kind }) => kind === 'PersistentVolume');
  const { refused, accepted, missed, falseErrors } = compare(await updateCases(await connect(await controlPlane(), CONTEXT), volumes));
  assert.ok(refused.length > 20 && accepted.length > 20);
  assert.equal([...missed, ...falseErrors].map(describeCase), []);
});

long(withServer)('the API server gives the recorded verdicts', async () => {
  // The other tests define another kind of the same name.
  const plane = await startControlPlane({ controllers: false, serverFlags: SERVER_FLAGS });
  try {
    const apply = await connect(plane, [PETS]);
    const wrong: string[] = [];
    for (const { title, value, verdict } of VERDICTS) {
      const reply = await apply(value, { dryRun: true });
      if (reply.verdict !== verdict) wrong.push(`${reply.verdict} ${title}: ${reply.text}`);
    }
    assert.equal(wrong, []);
  } finally {
    plane.stop();
  }
});

test.run();
