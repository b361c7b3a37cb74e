/** What relied on a replaced flag, or on the registry that a rollout stops. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { impactsOf, lint, script } from './helpers.js';

const test = suite('consequences of edits and rollouts');

const sed = (expression: string) => `ssh "$node" "sed -i '${expression}' /etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 60`;
const findingsOf = (...expressions: string[]) =>
  lint(script(`for node in cp-1 cp-2 cp-3; do\n${expressions.map(sed).join('\n')}\ndone`), /flag-replaced/).map(
    ({ severity, message }) => `${severity}: ${message}`,
  );
const ADD_ISSUER = '/--service-account-issuer/i\\    - --service-account-issuer=new';

test('replacing a kube-apiserver flag value that is in use is reported once', () => {
  for (const [expression, expected] of [
    ['s/service-account-issuer=api/service-account-issuer=new/', /^error: --service-account-issuer .* tokens/],
    ['/- kube-apiserver/a\\    - --api-audiences=other', /^error: --api-audiences/],
    ['s#10.96.0.0/16#10.32.0.0/16#', /^error: --service-cluster-ip-range/],
    ['s/secure-port=6443/secure-port=443/', /^error: --secure-port/],
    ['/client-ca-file/d', /^error: --client-ca-file of kube-apiserver is removed/],
    ['s/sa.pub/new.pub/', /^warning: --service-account-key-file .* unless the new file/],
    ['/encryption-provider-config/d', /^warning: .*cannot read the Secrets/],
  ] as const) {
    const findings = findingsOf(expression);
    assert.is(findings.length, 1, `${expression}: ${findings.join()}`);
    assert.match(findings[0], expected, findings[0]);
  }
});

test('adding a value to a kube-apiserver flag is safe, and removing the old one in the same plan is a warning', () => {
  for (const expression of [ADD_ISSUER, 's#10.96.0.0/16#10.96.0.0/12#', 's#10.96.0.0/16#&,fd00::/112#', 's/Node,RBAC/&,Webhook/'])
    assert.equal(findingsOf(expression), [], expression);
  assert.match(findingsOf(ADD_ISSUER, '/service-account-issuer=api/d').join('\n'), /^warning: .* unless everything has moved[^\n]*$/);
});

test('a registry certainly cannot pull a new image from itself, while an old one may be cached', () => {
  const certaintyOf = (command: string) => impactsOf(script(command)).find(({ kind }) => kind === 'dependency-unavailable')?.certainty;
  assert.is(certaintyOf('helm upgrade store charts/registry -n images --version 3.0.0'), 'certain');
  assert.is.not(certaintyOf('helm rollback store -n images'), 'certain');
});

test.run();
