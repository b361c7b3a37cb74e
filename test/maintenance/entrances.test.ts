/** Requests from outside: through a load balancer to a node, or to the host port of a DaemonSet. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, drainable, filesOf, json, run } from '../engine/decision/cluster.js';
import { served } from '../engine/decision/serving.js';
import { node } from './gate/cluster.js';
import { propertyTests, randomIntegers } from '../property.js';
import { long } from '../long.js';

const test = suite('requests from outside');
const property = propertyTests(test);

const document = (kind, name, spec) => JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name }, spec });
const listening = (image, hostPort) => ({
  containers: [{ name: 'main', image, readinessProbe: { exec: {} }, ports: [{ containerPort: 8000, hostPort }] }],
});
const daemonSet = (workers, image = 'traefik:v3', hostPort = 8080, more = {}) =>
  app('ingress/edge', workers, { kind: 'DaemonSet', service: false, spec: { ...listening(image, hostPort), ...more } });

function behindNodePort(workers, externalTrafficPolicy = 'Cluster') {
  const items = app('ingress/router', workers, { budget: { maxUnavailable: 1 } });
  const { spec } = items.find(({ kind }) => kind === 'Service');
  Object.assign(spec, { type: 'NodePort', externalTrafficPolicy, ports: [{ port: 80, nodePort: 30_080 }] });
  return items;
}

const haproxy = (workers, port, options = '') => `global
  stats socket /run/haproxy.sock mode 600 level admin
defaults
  mode tcp
  timeout connect 5s
  ${options}
listen web
  bind 192.0.2.1:80
${workers.map((number) => `  server worker-${number} worker-${number}:${port} check`).join('\n')}
`;
const withHaproxy = (apps, ...config) => ({ ...filesOf(apps), 'haproxy.cfg': haproxy(...config) });
const withInventory = (files, balancer) => ({
  ...files,
  'lb.json': document('ClusterInventory', 'lab', { loadBalancers: [{ name: 'web', ...balancer }] }),
});
const NODE_PORT = withHaproxy([behindNodePort([3, 4])], [1, 2], 30_080);
const members = (more = {}) => [1, 2].map((number) => ({ node: `worker-${number}`, name: `i-0${number}`, port: 30_080, ...more }));

const reboot = (...workers) => ({
  action: 'reboot',
  nodes: workers.map((number) => `worker-${number}`),
  batch: workers.length,
  duration: '3m',
});
const member = (operation, number) => ({ action: 'lb-member', loadBalancer: 'web', member: `worker-${number}`, operation, duration: '1s' });
const withPlan = (files, steps) => ({ ...files, 'plan.json': document('ChangePlan', 'plan', { steps }) });

/** Each outage as its target, failing share, seconds and certainty. */
function outages(files, ...steps) {
  const all = withPlan(files, steps);
  const { impacts } = json(all, 'lint', ...Object.keys(all)).timelines[0];
  return impacts
    .filter(({ target, covered }) => target?.endsWith(' from outside') && !covered)
    .map(({ target, fraction, from, to, certainty }) => `${target.replace(' from outside', '')} ${fraction} ${to - from} ${certainty}`);
}

test('a member that stops in rotation fails its share until the health check notices', () => {
  assert.equal(outages(NODE_PORT, reboot(1)), ['ingress/router 0.5 12 certain']);
  const retrying = withHaproxy([behindNodePort([3, 4])], [1, 2], 30_080, 'option redispatch');
  assert.equal(outages(retrying, reboot(1)), ['ingress/router 0.5 12 possible']);
  assert.equal(outages(withHaproxy([], [1, 2], 5000), reboot(1)), ['load balancer web 0.5 12 certain']);
  assert.equal(outages(withHaproxy([daemonSet([1, 2])], [1, 2], 8080), reboot(1)), ['ingress/edge 0.5 12 certain']);
});

long(test)('each vendor takes its own time, and a balancer without a check never notices', () => {
  const of = (balancer) => outages(withInventory(filesOf([behindNodePort([3, 4])]), { ...balancer, members: members() }), reboot(1))[0];
  assert.is(of({ vendor: 'f5-bigip' }), 'ingress/router 0.5 16 certain');
  assert.is(of({ vendor: 'nginx' }), 'ingress/router 0.5 60 possible');
  assert.is(of({ vendor: 'aws-nlb' }), 'ingress/router 0.5 70 certain');
  assert.is(of({ vendor: 'f5-bigip', monitor: 'none' }), 'ingress/router 0.5 180 certain');
});

test('a node that is no member, or has left, fails nothing', () => {
  assert.equal(outages(withHaproxy([], [1, 3], 5000), reboot(2)), []);
  assert.equal(outages(NODE_PORT, member('disable', 1), reboot(1), member('enable', 1)), []);
  assert.equal(outages(NODE_PORT, { ...member('disable', 1), loadBalancer: undefined }, reboot(1)), []);
});

test('all requests fail while the members are stopped or disabled, and until one is marked up', () => {
  assert.equal(outages(NODE_PORT, reboot(1, 2)), ['ingress/router 1 184 certain']);
  assert.equal(outages(NODE_PORT, member('disable', 2), reboot(1)), ['ingress/router 1 184 certain']);
});

test('a member that matches no node makes a full outage possible, and does not rule it out', () => {
  const files = withHaproxy([], [1], 5000);
  assert.equal(outages(files, reboot(1)), ['load balancer web 1 184 certain']);
  files['haproxy.cfg'] += '  server other 198.51.100.7:5000 check\n';
  assert.equal(outages(files, reboot(1)).sort(), ['load balancer web 0.5 12 certain', 'load balancer web 1 184 possible']);
});

test('with a local policy, a member without a pod is no alternative', () => {
  const files = withHaproxy([behindNodePort([1, 3], 'Local')], [1, 2], 30_080);
  assert.match(outages(files, reboot(1))[0], /^ingress\/router 1 /);
  assert.equal(outages(files, reboot(2)), []);
});

test('a DaemonSet that takes requests is a service without a balancer too, and a node agent is none', () => {
  const of = (...how) => outages(filesOf([daemonSet([1, 2], ...how)]), reboot(1, 2)).join();
  assert.match(of('traefik:v3', 8080), /^ingress\/edge 1 1\d\d certain$/);
  assert.match(of('mirror/proxy:1', 443), /^ingress\/edge 1 /);
  assert.is(of('exporter:1', 9100), '');
  assert.is(of('agent:1', 80, { hostNetwork: true }), '');
  assert.equal(outages(filesOf([daemonSet([1, 2])]), reboot(1)), []);
});

test('a balancer whose members are pods does not fall back on a terminating pod', () => {
  const items = served([1], { sleep: 15 });
  const resultWith = (address) =>
    drainable(withInventory(filesOf([items]), { vendor: 'f5-bigip', members: [{ address, port: 80 }] }), 'worker-1', 'lb.json').result;
  assert.equal(['192.0.2.9', items[1].status.podIP].map(resultWith), ['safe', 'downtime']);
});

test('fix takes a node out of its balancer, and puts it back only after the reboot', () => {
  const { stdout } = run(NODE_PORT, 'fix', ...Object.keys(NODE_PORT), '--run', 'ssh worker-1 sudo reboot');
  assert.match(stdout, /web\/worker-1 state drain.*sleep 30.*sudo reboot.*has rebooted.*web\/worker-1 state ready.*FIXED/s);
});

const waves = (files, ...args) => json(files, 'waves', ...Object.keys(files), '--max-wave', '3', ...args);

property('no wave holds all members of a balancer, or all nodes of a DaemonSet', ({ forSeeds }) => {
  forSeeds({ seed: 1, cases: 8, inCi: 2, minChecked: 8 }, (seed, checked) => {
    const below = randomIntegers(seed);
    const first = below(4);
    const pair = [first, (first + 1 + below(3)) % 4].map((index) => index + 1);
    const web = app('shop/web', [1, 2, 3, 4], { budget: { maxUnavailable: 3 } });
    const files = seed % 2 ? withHaproxy([web], pair, 5000) : filesOf([web, daemonSet(pair, 'agent:1', 9100)]);
    const layout = waves(files, '--tolerate', 'any', '--fail-on', 'never').waves.map(({ nodes }) => nodes);
    assert.is(layout.flat().length, 4);
    assert.not.ok(
      layout.some((nodes) => pair.every((number) => nodes.includes(`worker-${number}`))),
      JSON.stringify(layout),
    );
    if (layout.length < 4) checked();
  });
});

test('waves names the failures and --prepare removes them, but for one note', () => {
  const summary = (...args) => {
    const { result, notes } = waves(...args);
    return [result, ...notes.flatMap(({ kind }) => (kind.startsWith('no-') ? [] : kind))].join();
  };
  assert.is(summary(NODE_PORT), 'downtime,stays-in-balancer');
  assert.is(summary(NODE_PORT, '--prepare'), 'safe,open-connections');
  assert.is(summary(filesOf([daemonSet([1, 2])]), '--prepare'), 'safe,unseen-balancer');
});

const stepsOf = (...args) => stepsFor('worker-1', ...args);

function stepsFor(name, files, ...options) {
  const request = [
    'waves',
    name,
    ...Object.keys(files)
      .slice(1)
      .flatMap((file) => ['--inventory', file]),
    '--current',
    'cluster.json',
    ...options,
  ];
  const all = { ...files, 'forecast.txt': run(files, ...request, '-f', 'json').stdout };
  const { stdout, stderr } = run(
    all,
    ...request,
    '--next',
    '--since',
    'cluster.json',
    '--forecast',
    'forecast.txt',
    '--steps-version=4',
    '--maintenance',
    'one',
  );
  assert.ok(stdout, stderr);
  return stdout;
}

test('the script runs a command only if the input has all that it needs, and otherwise asks', () => {
  assert.match(
    stepsOf(NODE_PORT, '--prepare'),
    /^ask worker-1 - Disable worker-1 on web, on each host.*state drain.*\nrun - - sleep 30\nask worker-1 .*state maint.*\ndrain /m,
  );
  const onHosts = stepsOf(withInventory(NODE_PORT, { hosts: ['lb-1', 'lb-2'] }), '--prepare');
  assert.match(onHosts, /^run worker-1 lb-1 .*state drain.*\nrun worker-1 lb-2 .*state drain/m);
  assert.match(
    onHosts,
    /wait pods -l k8s-app=kube-proxy.*\n.*lb-1 .*state ready.*\n.*lb-2 .*state ready.*\n(retry worker-1 lb-\d .*show stat.*\n){2}uncordon /,
  );
  const of = (balancer) => stepsOf(withInventory(filesOf([behindNodePort([3, 4])]), { ...balancer, members: members() }), '--prepare');
  assert.match(of({ vendor: 'f5-bigip', pool: 'web' }), /^ask worker-1 - Disable worker-1 on web: tmsh modify ltm pool web /m);
  const pool = 'arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/web/0a1b';
  assert.match(
    of({ vendor: 'aws-nlb', pool }),
    `run worker-1 - aws elbv2 deregister-targets --region eu-west-1 --target-group-arn ${pool} --targets Id=i-01,Port=30080\nrun - - sleep 210\n`,
  );
});

const AT_HOST_PORT = app('ingress/edge', [1, 2], { service: false, budget: { maxUnavailable: 1 }, spec: listening('traefik:v3', 8080) });

long(test)('a node joins only after the new pod at its host port is Ready, and a check without a path is noted', () => {
  const files = withInventory(withHaproxy([AT_HOST_PORT], [1, 2, 3, 4], 8080), { hosts: ['lb-1'] });
  assert.match(stepsOf(files, '--prepare'), /\nuncordon .*\nrun .* rollout status deployment\/edge .*\n.*wait pods.*\n.*state ready/);
  const isNoted = (own) => waves(own).notes.some(({ kind }) => kind === 'unchecked-host-port');
  const others = [withHaproxy([AT_HOST_PORT], [1, 2], 8080, 'option httpchk GET /ping'), withHaproxy([daemonSet([1, 2])], [1, 2], 8080)];
  assert.equal([files, ...others].map(isNoted), [true, false, false]);
  assertPassesLint(files, '--prepare');
});

function assertPassesLint(files, ...options) {
  const script = run(files, 'waves', ...Object.keys(files), ...options, '--emit', 'shell').stdout;
  const { status, stdout } = run({ ...files, 'patch.sh': script }, 'lint', 'patch.sh', ...Object.keys(files));
  assert.is(status, 0, stdout);
}

long(test)("a control-plane node leaves the API's load balancer if the script needs no operator for that", () => {
  const servers = [1, 2, 3].map((number) => `master-${number}`);
  const files = {
    ...filesOf([servers.map((name) => node(name))]),
    'haproxy.cfg': haproxy([1, 2, 3], 6443).replaceAll('worker-', 'master-').replace(':80', ':6443'),
  };
  const onHost = withInventory(files, { hosts: ['lb-1'] });
  assert.match(
    stepsFor('master-1', onHost, '--prepare'),
    /web\/master-1 state drain.*\ndrain .*readyz.*web\/master-1 state ready.*\nuncordon /s,
  );
  for (const steps of [stepsFor('master-1', files, '--prepare'), stepsFor('master-1', onHost), stepsOf(onHost, '--prepare')])
    assert.not.match(steps, 'set server');
  assertPassesLint(onHost, ...servers, '--prepare');
});

long(test)('a member that was disabled before, or is the only one, is left alone', () => {
  const disabled = withHaproxy([], [1, 2, 3], 5000);
  disabled['haproxy.cfg'] = disabled['haproxy.cfg'].replace('check', 'check disabled');
  for (const files of [disabled, withHaproxy([], [1], 5000)]) assert.not.match(stepsOf(files, '--prepare'), 'set server');
  const planned = withPlan(disabled, [{ ...reboot(1, 2), batch: 1 }]);
  assert.not.match(run(planned, 'fix', ...Object.keys(planned)).stdout, 'lb-member');
});

test('a node with an enabled and a disabled member stays in that pool, and its failures are named', () => {
  const files = { ...NODE_PORT, 'haproxy.cfg': `${NODE_PORT['haproxy.cfg']}  server spare worker-1:30081 check disabled\n` };
  assert.equal(outages(files, reboot(1)), ['ingress/router 0.5 12 certain']);
  assert.not.match(stepsOf(files, '--prepare', '--tolerate', '1m'), 'set server');
});

test("the user's commands replace those steps, reach the script as typed, and need each other", () => {
  const own = ['--leave-balancer', 'lb out "$NODE"\necho done', '--join-balancer', 'lb in "$NODE"'];
  assert.match(
    stepsOf(NODE_PORT, ...own),
    /cordon worker-1 - -\nleave worker-1 - -\nrun - - sleep 30\ndrain .*\njoin worker-1 - -\nrun - - sleep 4\nuncordon/s,
  );
  const script = run(NODE_PORT, 'waves', ...Object.keys(NODE_PORT), ...own, '--emit', 'shell').stdout;
  assert.match(script, `leave_balancer='${own[1]}' join_balancer='${own[3]}'`);
  const linted = json({ ...NODE_PORT, 'patch.sh': script }, 'lint', 'patch.sh', ...Object.keys(NODE_PORT));
  assert.equal([linted.status, linted.timelines[0].impacts.filter(({ covered }) => !covered)], [0, []]);
  assert.is(run(NODE_PORT, 'waves', 'cluster.json', ...own.slice(0, 2)).status, 2);
});

test.run();
