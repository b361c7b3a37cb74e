import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { changedFields } from '../../src/gitops/desired/changed-fields.js';
import { DELETABLE, FIELDS, patternOf, WHOLE } from '../../src/gitops/desired/judged-fields.js';
import { linkedKinds } from '../../src/kubernetes/linked-kinds.js';
import { AGENT, exempting, GUARDED, type Harm, OF_FIELDS, OF_KINDS, webhook } from './harmful-edits.js';
import { CONTAINER, edited, NAMESPACE, repository, web } from './merge/repository.js';
import { CONTROL_PLANE, diffOf, IDLE_DRILL, snapshot } from './pull-request.js';
import { long } from '../long.js';

const test = suite('gitops: a field is judged only if some value of it fails');

/** The findings of an edit under review-first. Empty if it passes. */
function failureOf({ old, now, beside = [], observed, files }: Omit<Harm, 'fails'>) {
  const cluster = observed && { ...IDLE_DRILL, 'clusters/prod/cluster.json': snapshot(...observed) };
  const base = { ...repository({ subject: old, beside: beside.length > 0 ? beside : undefined }), ...cluster, ...files };
  const { status, findings } = diffOf(base, { 'apps/subject.yaml': now }, ['--fail-on', 'review-first']);
  return status === 0 ? '' : findings.map(({ rule, message }) => `${rule}: ${message}`).join('\n');
}

const ENTRIES = FIELDS.flatMap(([kinds, verdict, paths]) =>
  paths.split(/\s+/).map((path) => ({ name: `${kinds.split(' ')[0]} ${path}`, kinds: kinds.split(' '), verdict, path })),
);

test('each entry has a harmful edit, and only a harmless one has a reason instead', () => {
  assert.equal(Object.keys(OF_FIELDS).sort(), ENTRIES.map(({ name }) => name).sort());
  for (const { name, verdict } of ENTRIES) assert.is(typeof OF_FIELDS[name], verdict === 'harmless' ? 'string' : 'object', name);
  const generators = [...linkedKinds()].flatMap(([kind, { secrets }]) => (secrets ? kind : []));
  assert.equal(Object.keys(OF_KINDS).sort(), [...WHOLE, ...DELETABLE, ...generators].sort());
});

for (const { name, path } of ENTRIES) {
  const harm = OF_FIELDS[name];
  if (typeof harm !== 'object') continue;
  test(`an edit of ${name} can fail`, () => {
    const changed = changedFields(harm.twin ?? harm.old, harm.now).map((keys) => keys.join('.').replace(/\.\[[^\]]*\]/g, '[]'));
    assert.ok(
      changed.some((field) => patternOf(path).test(field)),
      `the edit changes ${changed.join()}`,
    );
    const failure = failureOf(harm);
    assert.match(failure, harm.fails, failure || 'it passes');
    if (harm.twin) assert.is(failureOf({ ...harm, now: harm.twin }), '');
  });
}

for (const [kind, harm] of Object.entries(OF_KINDS))
  test(`the creation or deletion of a ${kind} can fail`, () => {
    const failure = failureOf(harm);
    assert.match(failure, harm.fails, failure || 'it passes');
  });

const POD = 'spec.template.spec';
const ofAgent = (fields: object, old: object = AGENT) => failureOf({ old, now: edited(old, fields), observed: [] });
const onNodes = (operator: string, ...values: string[]) => ({
  [`${POD}.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms`]: [
    { matchExpressions: [{ key: 'kubernetes.io/hostname', operator, values }] },
  ],
});

long(test)('an agent of the cluster must keep its nodes, and that of an application need not', () => {
  assert.match(ofAgent(onNodes('NotIn', 'w-2')), 'DaemonSet: it leaves w-2');
  assert.is(ofAgent(onNodes('In', 'cp-1', 'w-1', 'w-2')), '');
  assert.is(ofAgent(onNodes('NotIn', 'w-2'), { ...web({ 'spec.replicas': undefined, 'metadata.name': 'logs' }), kind: 'DaemonSet' }), '');
});

test('a network agent must start on a node that is not Ready', () => {
  assert.match(ofAgent({ [`${POD}.tolerations`]: [{ key: CONTROL_PLANE, operator: 'Exists' }] }), 'a node that is not Ready');
  assert.is(ofAgent({ [`${POD}.tolerations`]: [{ operator: 'Exists', effect: 'NoSchedule' }] }), '');
});

test('an ingress controller must keep its host ports, and the nodes that have them', () => {
  const old = web({ [`${CONTAINER}.image`]: 'traefik:v3.1.0', [`${CONTAINER}.ports[0].hostPort`]: 80 }, 1);
  assert.match(ofAgent({ [`${CONTAINER}.ports[0].hostPort`]: 8080 }, old), 'its former host port 80/TCP');
  assert.match(ofAgent(onNodes('In', 'w-2'), old), 'Deployment: it leaves w-1');
  assert.is(ofAgent(onNodes('In', 'w-1', 'w-2'), old), '');
});

const ofWebhook = (before: object, after: object) => failureOf({ old: webhook(before), now: webhook(after), ...GUARDED });

long(test)('a webhook may exempt more, but must not begin to admit what its backend needs', () => {
  const updating = (group: string, resource: string) => ({
    namespaceSelector: exempting('shop'),
    rules: [{ apiGroups: [group], apiVersions: ['v1'], operations: ['UPDATE'], resources: [resource] }],
  });
  assert.is(ofWebhook({}, { namespaceSelector: exempting('kube-system', 'shop', 'books') }), '');
  assert.is(ofWebhook({ namespaceSelector: exempting('kube-system', 'shop', 'books') }, {}), '');
  assert.is(ofWebhook({ failurePolicy: 'Ignore' }, { failurePolicy: 'Ignore', namespaceSelector: {} }), '');
  assert.match(ofWebhook({}, { namespaceSelector: exempting('shop') }), 'the pods of kube-system');
  assert.match(ofWebhook({}, updating('', 'nodes')), 'refuse Nodes');
  assert.match(ofWebhook({}, updating('coordination.k8s.io', 'leases')), 'the Leases of nodes');
});

test('an exemption by a label ends with its selector or with the label', () => {
  const namespaceSelector = {
    matchExpressions: [...exempting('kube-system').matchExpressions, { key: 'exempt', operator: 'DoesNotExist' }],
  };
  assert.match(ofWebhook({ namespaceSelector }, { namespaceSelector: exempting('kube-system') }), 'its own pods');
  const old = edited(NAMESPACE, { 'metadata.labels': { exempt: 'true', team: 'a' } });
  const beside = [...GUARDED.beside, webhook({ namespaceSelector })];
  const withLabels = (labels: object) => failureOf({ old, now: edited(NAMESPACE, { 'metadata.labels': labels }), beside, observed: [] });
  assert.match(withLabels({ team: 'a' }), 'input/unjudged');
  assert.is(withLabels({ exempt: 'true', team: 'b' }), '');
});

test.run();
