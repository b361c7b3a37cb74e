import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { application, prepared } from '../prepared.js';
import { object } from '../pull-request.js';
import { CONTAINER, configMap, edited, mergeManifests, web } from '../merge/repository.js';
import { definition, pet } from './pets.js';
import { faultsOf } from './faults.js';
import { PETS, VERDICTS } from './verdicts.js';

const test = suite('validation: schemas');
const FIRST = 'spec.template.spec.containers.0';
const inFolder = (before: object | undefined, after: object) =>
  prepared({ 'a.yaml': before, 'b.yaml': configMap('b') }, { 'a.yaml': after }).fresh;
const grades = (findings: string[]) => findings.map((finding) => finding.split(' ', 2).join(' '));

test('finds wrong types, missing fields and what the API server checks beyond its schemas', () => {
  assert.equal(faultsOf(web()), []);
  for (const [fields, fault] of [
    [{ 'spec.replicas': '3' }, 'invalid spec.replicas'],
    [{ [`${CONTAINER}.env`]: [{ name: 'A', value: 1 }] }, `invalid ${FIRST}.env.0.value`],
    [{ [`${CONTAINER}.image`]: '' }, `missing ${FIRST}.image`],
    [{ [`${CONTAINER}.imagePullPolicy`]: 'always' }, `invalid ${FIRST}.imagePullPolicy`],
    [{ [`${CONTAINER}.resources.limits.memory`]: '1GB' }, `invalid ${FIRST}.resources.limits.memory`],
    [{ [`${CONTAINER}.resources.limits.memory`]: '768m' }, `warning ${FIRST}.resources.limits.memory`],
    [{ 'spec.replica': 1 }, 'unknown spec.replica'],
    [{ 'spec.futureField': 1 }, 'newer spec.futureField'],
    [{ [`${CONTAINER}.restartPolicy`]: 'Always' }, `conditional ${FIRST}.restartPolicy`],
    [{ kind: 'Deploymen' }, 'invalid kind'],
  ] as const)
    assert.equal(faultsOf(web(fields)), [fault]);
});

test('gives the verdict of the API server', () => {
  const verdictOf = (value) => {
    const faults = faultsOf(value, value.kind === 'Pet' ? { definition: PETS } : {});
    return faults.length === 0 ? 'accepted' : faults.every((fault) => fault.startsWith('warning')) ? 'warned' : 'refused';
  };
  assert.equal(
    VERDICTS.map(({ title, value }) => `${verdictOf(value)} ${title}`),
    VERDICTS.map(({ title, verdict }) => `${verdict} ${title}`),
  );
});

test('a node port outside the default range needs another configuration of the API server', () => {
  const service = object('v1', 'Service', 'a', { type: 'NodePort', ports: [{ port: 80, nodePort: 80 }] });
  assert.equal(faultsOf(service), ['conditional spec.ports.0.nodePort']);
});

test('a kind or a group that nearly matches a definition may be misspelled', () => {
  const defined = [{ group: 'example.com', kind: 'Kennel' }];
  const faults = (apiVersion: string, kind: string) => faultsOf(object(apiVersion, kind, 'a', {}), { defined });
  assert.equal(faults('example.com/v1', 'Kenel'), ['conditional kind']);
  assert.equal(faults('exampel.com/v1', 'Kennel'), ['conditional apiVersion']);
  assert.equal(faults('acme.org/v1', 'Kenel'), []);
});

test('a value that something replaces before the API server sees it is no fault', () => {
  for (const value of [`$\{REPLICAS}`, '{{ .replicas }}', '<path:secret/web#replicas>'])
    assert.equal(faultsOf(web({ 'spec.replicas': value })), []);
});

test('a field that may be newer than the schemas is a warning, and unknown in a cluster that they cover', () => {
  assert.equal(grades(inFolder(web(), web({ 'spec.futureField': 1 }))), ['warning manifest/rejected']);
  assert.equal(faultsOf(web({ 'spec.futureField': 1 }), { minor: 30 }), ['unknown spec.futureField']);
});

test('an unknown field is refused or dropped, by the tool that applies it', () => {
  const typo = web({ 'spec.replica': 1 });
  const synced = (syncOptions: string[]) =>
    prepared({ 'app.yaml': application({ path: 'web' }, { syncPolicy: { syncOptions } }), 'web/web.yaml': web() }, { 'web/web.yaml': typo })
      .fresh;
  assert.match(inFolder(web(), typo).join(), /^error manifest\/rejected .*did you mean replicas\?/);
  assert.equal(grades(synced(['ServerSideApply=true'])), ['error manifest/rejected']);
  assert.equal(grades(synced([])), ['warning manifest/api-warning']);
  assert.equal(grades(mergeManifests({ web: web() }, { web: typo }).fresh), ['warning manifest/api-warning']);
});

test('a fault that the base had too is not new', () => {
  const faulty = { [`${CONTAINER}.imagePullPolicy`]: 'always' };
  assert.equal(inFolder(web(faulty), web(faulty, 4)), []);
  assert.equal(grades(inFolder(undefined, web(faulty))), ['error manifest/rejected']);
});

test('what depends on a feature gate is a warning, unless the base uses it already', () => {
  const autoscaler = (name: string) => {
    const spec = { minReplicas: 0, maxReplicas: 1, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } };
    return object('autoscaling/v2', 'HorizontalPodAutoscaler', name, spec);
  };
  assert.equal(grades(inFolder(web(), [web(), autoscaler('a')])), ['warning manifest/rejected']);
  assert.equal(inFolder([web(), autoscaler('a')], [web(), autoscaler('a'), autoscaler('b')]), []);
});

const FIELDS = {
  name: { type: 'string', pattern: '^(a+)+$' },
  legs: { type: 'integer', maximum: 4 },
  toys: { type: 'array', items: { type: 'string' } },
};

test('a custom resource is validated against its definition, in linear time', () => {
  const faults = (spec: object) => faultsOf(pet(spec), { definition: definition({ required: ['name'], properties: FIELDS }) });
  assert.equal(faults({ name: 'aa', legs: 4 }), []);
  assert.equal(faults({ legs: 5, tail: true }), ['unknown spec.tail', 'missing spec.name', 'invalid spec.legs']);
  assert.equal(faults({ name: `${'a'.repeat(200)}b` }), ['invalid spec.name']);
  assert.equal(faultsOf(pet({ legs: 5 })), []);
});

test('a CEL rule refuses a resource only if it is known to be false', () => {
  const refuses = (rule: string, previous?: object) => {
    const surroundings = { definition: definition({ properties: FIELDS, 'x-kubernetes-validations': [{ rule }] }), previous };
    return faultsOf(pet({ legs: 3, toys: ['ball'] }), surroundings).length > 0;
  };
  for (const rule of [
    'self.legs > 3',
    'has(self.name)',
    'self.toys.all(toy, toy.startsWith("r"))',
    'self.legs in [2, 4] || size(self.toys) == 0',
  ])
    assert.equal([refuses(rule), refuses(`!(${rule})`)], [true, false], rule);
  for (const rule of ['self.name == "a"', 'isURL(self.toys[0])', 'self.legs == oldSelf.legs', 'self.legs >'])
    assert.not(refuses(rule), rule);
  assert.ok(refuses('self.legs == oldSelf.legs', pet({ legs: 4 })));
});

test('a stricter definition is checked against the resources that do not change', () => {
  const defining = (maximum: number) => ({ 'crd.yaml': definition({ properties: { legs: { type: 'integer', maximum } } }) });
  assert.match(
    prepared({ ...defining(4), 'pet.yaml': pet({ legs: 3 }) }, defining(2)).fresh.join(),
    /^warning manifest\/rejected .*spec.legs/,
  );
});

test('a document without a name cannot be applied', () => {
  assert.match(inFolder(web(), edited(web(), { 'metadata.name': undefined })).join(), 'metadata.name is missing');
});

test('the format cidr needs an address and a prefix length that fits it', () => {
  const isValid = (range: string) =>
    faultsOf(pet({ range }), { definition: definition({ properties: { range: { type: 'string', format: 'cidr' } } }) }).length === 0;
  assert.equal(['192.0.2.0/24', '0.0.0.0/0', '2001:db8::/64'].map(isValid), [true, true, true]);
  assert.equal(['192.0.2.0', '192.0.2.0/33', '2001:db8::/129', 'net/8'].filter(isValid), []);
});

test.run();
