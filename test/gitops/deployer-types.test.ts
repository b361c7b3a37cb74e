import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { application, fluxKustomization, prepared } from './prepared.js';
import { object } from './pull-request.js';

const test = suite('gitops: objects of Argo CD and Flux without their definitions');

const faults = (value) =>
  prepared({ 'apps/web/account.yaml': object('v1', 'Namespace', 'shop', {}) }, { 'clusters/prod/new.yaml': value })
    .fresh.filter((line) => /manifest\/(?:rejected|unknown-field)/.test(line))
    .join('\n');
const release = (spec, version = 'v2') =>
  object(`helm.toolkit.fluxcd.io/${version}`, 'HelmRelease', 'web', { chart: { spec: { chart: 'web' } }, ...spec });

test('a field of the wrong type is refused', () => {
  assert.match(faults(application({ path: 'apps/web', targetRevision: 1.2 })), /^error .*targetRevision must be a string.*quotes/);
  assert.match(faults(fluxKustomization('web', { postBuild: { substitute: { PORT: 80 } } })), /^error .*substitute.PORT/);
  assert.match(faults(release({ dependsOn: { name: 'db' } }, 'v2beta1')), /^error .*dependsOn/);
});

test('a newer field, a null, a variable and any chart values pass', () => {
  assert.is(faults(release({ addedLater: 1, install: null, suspend: '${PAUSED}', values: { a: [null, { b: 1 }] } })), '');
});

test.run();
