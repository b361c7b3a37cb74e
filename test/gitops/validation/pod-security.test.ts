import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { object } from '../pull-request.js';
import { CONTAINER, mergeManifests, NAMESPACE, web } from '../merge/repository.js';
import { faultsOf } from './faults.js';

const test = suite('validation: Pod Security');
const HOST_NETWORK = { 'spec.template.spec.hostNetwork': true };
const RESTRICTED = {
  'spec.template.spec.securityContext': { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
  [`${CONTAINER}.securityContext`]: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
};
const namespace = (mode: string, level: string) => ({
  ...NAMESPACE,
  metadata: { name: 'shop', labels: { [`pod-security.kubernetes.io/${mode}`]: level } },
});

test('each level, in its version, names the fields that violate it', () => {
  const violations = (fields: object, level: 'baseline' | 'restricted', minor = Infinity) =>
    faultsOf(web(fields), { policies: [{ level, minor, isEnforced: true }] }).map((fault) => fault.split('.').at(-1));
  assert.equal([violations({}, 'baseline'), violations(RESTRICTED, 'restricted')], [[], []]);
  assert.equal(violations(HOST_NETWORK, 'baseline'), ['hostNetwork']);
  assert.equal(violations({}, 'restricted'), ['allowPrivilegeEscalation', 'runAsNonRoot', 'type', 'drop']);
  assert.equal(violations({}, 'restricted', 18), ['allowPrivilegeEscalation', 'runAsNonRoot']);
  const annotated = { 'spec.template.metadata.annotations': { 'seccomp.security.alpha.kubernetes.io/pod': 'unconfined' } };
  const isViolated = (minor) =>
    faultsOf(web(annotated), { policies: [{ level: 'baseline', minor, isEnforced: true }] }).some((fault) =>
      fault.startsWith('pod-security'),
    );
  assert.equal([18, 19].map(isViolated), [true, false]);
});

test('the labels of the namespace decide whether pods are refused or warned about', () => {
  const findings = (mode: string) =>
    mergeManifests({ shop: namespace(mode, 'baseline'), web: web() }, { web: web(HOST_NETWORK) }).fresh.join();
  assert.match(findings('enforce'), /^warning manifest\/pod-security .*the pods of Deployment shop\/web cannot be created/);
  assert.match(findings('warn'), 'the API server warns about Deployment shop/web');
  assert.is(findings('audit'), '');
});

test('a further violation is reported apart from those that the base had', () => {
  const base = { shop: namespace('enforce', 'baseline'), web: web(HOST_NETWORK) };
  const findings = mergeManifests(base, { web: web({ ...HOST_NETWORK, 'spec.template.spec.hostPID': true }) }).fresh.join();
  assert.match(findings, 'hostPID');
  assert.not.match(findings, 'hostNetwork');
});

test('a stricter namespace is checked against the workloads that do not change', () => {
  const { fresh } = mergeManifests({ shop: namespace('enforce', 'baseline'), web: web() }, { shop: namespace('enforce', 'restricted') });
  assert.match(fresh.join(), 'under the Pod Security level restricted');
});

test('a bare Pod that violates the enforced level is rejected', () => {
  const pod = object('v1', 'Pod', 'debug', { hostPID: true, containers: [{ name: 'shell', image: 'example.com/shell:1' }] });
  const { fresh, actions } = mergeManifests({ shop: namespace('enforce', 'baseline') }, { pod });
  assert.match(fresh.join(), /^error manifest\/pod-security/);
  assert.equal(actions, ['reject Pod shop/debug']);
});

test.run();
