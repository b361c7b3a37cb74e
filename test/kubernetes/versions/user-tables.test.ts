import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { judgePair, readInputs } from '../../../src/check.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { catalogueRules as rules } from '../../engine/judge/rules.js';
import { cluster, findings, parsed, reportOf, table, upgrade } from './case.js';

const test = suite('versions/user-tables');
const removals = (...names: string[]) => [{ removedIn: '1.37', names }];
const defect = { id: 'own', in: ['kube-apiserver'], what: 'it hangs', fixed: { '1.37': 3 }, from: '1.38', sources: ['ticket 7'] };

const apiserver = { flags: { 'old-flag': '1', 'enable-admission-plugins': 'OldPlugin', 'feature-gates': 'OldGate=true,Fixed=false' } };
const CLUSTER = cluster('v1.36.3', {
  controlPlane: { apiserver },
  requestedApis: ['example.com/v1/widgets'],
  workloads: [{ name: 'web', replicas: 1, volumes: [{ type: 'oldDisk' }], pods: [{ name: 'web-1', node: 'cp-1' }] }],
});

for (const [rule, kind, spec, expected] of [
  ['upgrade/flag-removed', 'RemovedFlags', { component: 'kube-apiserver', removals: removals('old-*') }, /old-flag/],
  ['upgrade/feature-gate-removed', 'FeatureGates', { removed: removals('OldGate') }, /OldGate/],
  ['upgrade/feature-gate-locked', 'FeatureGates', { locked: [{ lockedIn: '1.37', names: ['Fixed'], value: true }] }, /Fixed/],
  ['upgrade/admission-plugin-gone', 'RemovedAdmissionPlugins', { removals: removals('OldPlugin') }, /OldPlugin/],
  ['upgrade/volume-type-gone', 'RemovedVolumeTypes', { removals: removals('oldDisk') }, /oldDisk/],
  [
    'upgrade/api-removed',
    'RemovedApis',
    { apis: [{ removedIn: '1.37', apiVersion: 'example.com/v1', resources: ['widgets'] }] },
    /widgets/,
  ],
  ['upgrade/regression', 'Defects', { program: 'kubernetes', defects: [{ ...defect, since: '1.37.0' }] }, /it hangs/],
] as const)
  test(`a ${kind} table adds rows for ${rule}`, () => {
    const texts = [CLUSTER, upgrade('v1.37.2', 'cluster')];
    assert.match(findings(rule, ...texts, table(kind, spec)), expected);
    assert.not.match(findings(rule, ...texts), expected);
  });

const WIDGETS = table('RemovedApis', {
  component: 'gateway-operator',
  apis: [{ removedIn: '1.5', apiVersion: 'example.com/v1alpha1', resources: ['gateways'] }],
});
const MANIFEST = 'apiVersion: example.com/v1alpha1\nkind: Gateway\nmetadata: { name: edge }\n';

test("an operator's APIs are removed by its own versions, not by those of Kubernetes", () => {
  const of = (rule: string, plan: string) => findings(rule, cluster('v1.36.3', { requestedApis: [] }), MANIFEST, WIDGETS, plan);
  assert.match(
    of('upgrade/operator-api-removed', upgrade('1.5.0', 'gateway-operator')),
    /^error: .*v1alpha1\/gateways, which manifests use/,
  );
  assert.is(of('upgrade/operator-api-removed', upgrade('1.4.9', 'gateway-operator')), '');
  assert.is(of('upgrade/operator-api-removed', upgrade('1.5.0', 'other')), '');
  assert.is(of('upgrade/api-removed', upgrade('v1.37.2')), '');
});

test("an AddonSupport table covers the user's own operator", () => {
  const releases = [{ from: '1.0', minKubernetes: '1.28', maxKubernetes: '1.36' }];
  const workloads = [{ name: 'acme', replicas: 1, images: ['example.com/acme/operator:1.0.2'] }];
  const texts = [cluster('v1.36.3', { workloads }), upgrade('v1.37.2')];
  const own = table('AddonSupport', { name: 'Acme', images: ['acme/operator'], components: ['acme'], releases });
  assert.match(findings('upgrade/addon-unsupported', ...texts, own), /^warning: .*Acme/m);
  assert.not.match(findings('upgrade/addon-unsupported', ...texts), /Acme/);
});

test('the tables reach a worker thread with the cluster', () => {
  const { pairs } = readInputs(parsed(cluster('v1.36.3'), MANIFEST, WIDGETS, upgrade('1.5.0', 'gateway-operator')));
  const { judged } = runToCompletion(judgePair(structuredClone(pairs[0]!), rules, { changes: false }));
  assert.ok(judged.findings.some(({ rule }) => rule === 'upgrade/operator-api-removed'));
});

test('a row that the schema cannot refuse is refused at its field', () => {
  const errors = (kind: string, spec: object) => {
    const report = reportOf('', [table(kind, spec)]);
    assert.ok(report.invalid);
    return report.findings.map(({ evidence }) => evidence[0].place.pointer);
  };
  const row = { minor: '1.39', patch: 0, patchReleased: '2027-04-01' };
  assert.equal(errors('Releases', { program: 'kubernetes', releases: [row, row] }), ['/0/spec/releases/1/minor']);
  const defects = (fixed: object) => ({ program: 'kubernetes', defects: [{ ...defect, since: '1.30.0', fixed }] });
  assert.equal(errors('Defects', defects({ '1.3': 2 })), ['/0/spec/defects/0/fixed/1.3']);
  assert.equal(errors('Defects', defects({ latest: 2 })), ['/0/spec/defects/0/fixed/latest']);
  const dependencies = [{ name: 'A', stages: { '1.35': 'beta' }, needs: ['B'] }];
  assert.equal(errors('FeatureGates', { dependencies }), ['/0/spec/dependencies/0/needs/0']);
  const apis = [{ removedIn: '1.5', apiVersion: 'a/v1', resources: ['as'], withoutSuccessor: ['bs'] }];
  assert.equal(errors('RemovedApis', { apis }), ['/0/spec/apis/0/withoutSuccessor/0']);
});

test.run();
