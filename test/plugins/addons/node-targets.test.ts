import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deployment, drainOf, lintFile, lintScript, runOn, service, workers } from './cli-lint.js';
import { type Json, object } from './helpers.js';
import { long } from '../../long.js';

const test = suite('nodes as targets of a cloud load balancer');

const LABEL = 'node.kubernetes.io/exclude-from-external-load-balancers';
const cluster = (more: readonly Json[], scheme = 'aws', labels: Json = {}): Json[] => [
  ...workers((name) => ({ spec: { providerID: `${scheme}:///eu-west-1a/i-${name}` }, labels: name === 'n3' ? labels : { edge: 'true' } })),
  ...deployment('web', ['n1', 'n2']),
  ...more,
];
const LOAD_BALANCER = service('web', { type: 'LoadBalancer' });
const bound = (spec: Json, type = 'NodePort'): Json[] => [
  service('web', { type }),
  object('elbv2.k8s.aws/v1beta1', 'TargetGroupBinding', 'web', { spec: { serviceRef: { name: 'web' }, ...spec } }),
];
const INSTANCES = { targetType: 'instance' };
const STOP = `${drainOf('n3')}\naws ec2 stop-instances --instance-ids i-n3`;
const isHarmed = (items: readonly Json[], script = STOP): boolean => /db\/web from outside may fail/.test(lintScript(items, script).lines);

test('a drained node without a pod of the Service is still a target', () => {
  assert.match(lintScript(cluster([LOAD_BALANCER]), STOP).lines, /warning outage\/service-unreachable 1 of 3 connections .* for 40s/);
  assert.ok(isHarmed(cluster(bound(INSTANCES))));
});

long(test)('the label protects only once the load balancer has had time to follow', () => {
  const after = (...lines: string[]): boolean =>
    isHarmed(cluster([LOAD_BALANCER]), [`kubectl label node n3 ${LABEL}=true`, ...lines, STOP].join('\n'));
  assert.equal([after('sleep 10'), after('sleep 180'), after('sleep 180', `kubectl label node n3 ${LABEL}-`)], [true, false, true]);
  assert.not(isHarmed(cluster([LOAD_BALANCER], 'aws', { [LABEL]: 'true' })));
});

test('the value false does not exclude a node', () => {
  assert.ok(isHarmed(cluster([LOAD_BALANCER], 'aws', { [LABEL]: 'false' })));
  assert.ok(isHarmed(cluster([LOAD_BALANCER]), `kubectl label node n3 ${LABEL}=false\nsleep 180\n${STOP}`));
});

test('a node that gets no requests may stop', () => {
  assert.not(isHarmed(cluster(bound({ targetType: 'ip' }, 'LoadBalancer'))));
  assert.not(isHarmed(cluster(bound({ ...INSTANCES, nodeSelector: { matchLabels: { edge: 'true' } } }))));
  assert.not(isHarmed(cluster([service('web', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' })])));
  assert.not(isHarmed(cluster([service('web', { type: 'NodePort' })])));
  assert.not(isHarmed(cluster([LOAD_BALANCER], 'k3s')));
});

test('a node keeps forwarding while its kubelet restarts, or when only its Node is deleted', () => {
  for (const command of ['ssh n3 sudo systemctl restart kubelet', 'kubectl delete node n3'])
    assert.not(isHarmed(cluster([LOAD_BALANCER]), `${drainOf('n3')}\n${command}`));
});

long(test)('waves reports the same harm, and --prepare removes it', () => {
  for (const items of [cluster([LOAD_BALANCER]), cluster(bound(INSTANCES))]) {
    const output = (...options: string[]): string => runOn(items, ['waves', '--in-place', ...options]).stdout.replaceAll(/\s+/g, ' ');
    assert.match(output(), 'db/web from outside may fail');
    assert.match(output('--prepare'), `give each node the label ${LABEL}`);
    assert.not.match(output('--prepare'), 'from outside may fail');
    assert.not.match(output('--prepare', '--leave-balancer', './leave', '--join-balancer', './join'), 'from outside may fail');
  }
});

long(test)('lint agrees with waves on the script that it prints', () => {
  // With the pods of only one namespace, the input is incomplete and waves prints no script.
  const others = deployment('other', ['n1', 'n2']).map((one) => JSON.parse(JSON.stringify(one).replace('"db"', '"kube-system"')) as Json);
  const items = cluster([...bound(INSTANCES), ...others]);
  const isScriptHarmed = (...options: string[]): boolean => {
    const script = runOn(items, ['waves', '--in-place', '--emit', 'shell', ...options]).stdout;
    assert.match(script, 'waves --next');
    return /from outside may fail/.test(lintFile(items, 'maintain.sh', script).lines);
  };
  const ownCommands = ['--leave-balancer', './leave', '--join-balancer', './join'];
  assert.equal([isScriptHarmed(), isScriptHarmed('--prepare'), isScriptHarmed(...ownCommands)], [true, false, false]);
});

test.run();
