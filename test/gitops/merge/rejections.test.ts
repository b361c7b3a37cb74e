import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { changedImmutableField, IMMUTABLE_FIELDS } from '../../../src/gitops/desired/immutable-fields.js';
import { faultsOf } from '../validation/faults.js';
import { manifest, UPDATES } from './updates.js';

const test = suite('merge: what the API server refuses');
const desired = (value: Record<string, unknown>) => ({ value, place: { file: 'a.yaml', pointer: '/0' }, inputs: [], owners: [] });

test("predicts which of the lab's sample updates the API server refuses, and the samples cover every immutable field", () => {
  const fields = UPDATES.map(({ old, now }) => changedImmutableField(desired(old), desired(now)));
  const wrong = UPDATES.filter(({ now, isRefused }, index) => Boolean(fields[index] ?? faultsOf(now)[0]) !== isRefused);
  assert.equal([wrong.map(({ title }) => title), IMMUTABLE_FIELDS.filter((field) => !fields.includes(field))], [[], []]);
});

test('a snapshot with part of a volume source shows a revert', () => {
  const volume = (volumeHandle, fsType) => desired(manifest('PersistentVolume', 'web', { 'spec.csi': { volumeHandle, fsType } }).value);
  assert.not(changedImmutableField(volume('b', 'xfs'), volume('a', 'xfs'), volume('a', undefined)));
  assert.ok(changedImmutableField(volume('b', 'ext4'), volume('a', 'xfs'), volume('a', undefined)));
});

test('an unresolved variable hides only the change of its own field', () => {
  const job = (fields) => desired(manifest('Job', 'web', fields).value);
  const image = { 'spec.template.spec.containers[0].image': 'example.com/web:2' };
  for (const path of ['nodeSelector.pool', 'containers[0].workingDir']) {
    const variable = { [`spec.template.spec.${path}`]: `$\{VALUE}` };
    assert.not(changedImmutableField(job({}), job(variable)), path);
    assert.ok(changedImmutableField(job({}), job({ ...variable, ...image })), path);
  }
});

test('removing a misspelt field does not change the template of a Job', () => {
  const job = (fields) => desired(manifest('Job', 'web', fields).value);
  assert.not(changedImmutableField(job({ 'spec.template.spec.securityContext.runAsUsr': 1 }), job({})));
  assert.ok(changedImmutableField(job({ 'spec.template.spec.securityContext.runAsUser': 1 }), job({})));
});

test('a change of an immutable field is not reported if the cluster has the new value, or if it is an unresolved variable', () => {
  const binding = (role: string) => desired(manifest('RoleBinding', 'web', { 'roleRef.name': role }).value);
  assert.ok(changedImmutableField(binding('edit'), binding('view'), binding('edit')));
  assert.not(changedImmutableField(binding('edit'), binding('view'), binding('view')));
  assert.not(changedImmutableField(binding('edit'), binding(`$\{ROLE}`)));
});

test.run();
