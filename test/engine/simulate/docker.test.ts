import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Timeline } from '../../../src/model/timeline.js';
import type { ImpactKind } from '../../../src/model/impacts/kinds.js';
import { simulateSmall, web, WEB_SERVICE } from './small.js';

const test = suite('stopping Docker');

const spec = { etcd: { topology: 'stacked', rejoin: '0s' }, workloads: [web()], services: [WEB_SERVICE] };
const restart = (more: Record<string, unknown>) => [{ id: 'docker', action: 'restart', component: 'docker', duration: '30s', ...more }];
/** The user-visible impacts: target, from and to in seconds, certainty. */
const visibleImpacts = ({ impacts }: Timeline, kind: ImpactKind) =>
  impacts.flatMap((one) =>
    one.kind === kind && !one.covered ? [[one.target, one.from / 1000, one.to && one.to / 1000, one.certainty]] : [],
  );

test('stopping Docker stops its containers, unless live-restore is on', () => {
  const timeline = simulateSmall({ version: 'v1.22.4', spec, steps: restart({ role: 'worker' }) });
  // A pod takes 15 s to start.
  assert.equal(visibleImpacts(timeline, 'service-unreachable'), [
    ['whatever runs on workers', 0, 30, 'likely'],
    ['shop/web', 0, 45, 'likely'],
  ]);
  const [pivot] = timeline.pivots;
  assert.is(pivot?.fact, 'what happens to containers when Docker stops');
  assert.equal(
    pivot!.values.map(({ error }) => error),
    [true, false],
  );
  assert.equal(
    visibleImpacts(simulateSmall({ version: 'v1.22.4', spec, steps: restart({ node: 'worker-3' }) }), 'service-unreachable'),
    [],
  );
});

test('stopping Docker on the control plane stops kube-apiserver and etcd', () => {
  const of = (more: Record<string, unknown>) =>
    visibleImpacts(simulateSmall({ version: 'v1.22.4', spec, steps: restart(more) }), 'etcd-no-quorum');
  assert.equal(of({ role: 'control-plane' }), [[undefined, 0, 30, 'likely']]);
  assert.equal(of({ node: 'cp-1' }), []);
});

test('containers of another runtime are not affected', () => {
  const workers = [
    { name: 'worker', count: 4, containerRuntimeVersion: 'containerd://1.7.2' },
    { name: 'old', count: 4, containerRuntimeVersion: 'docker://20.10.7' },
  ];
  const on = (...nodes: string[]) =>
    visibleImpacts(
      simulateSmall({ workers, spec: { ...spec, workloads: [web({}, nodes)] }, steps: restart({ role: 'worker' }) }),
      'service-unreachable',
    );
  assert.equal(on('worker-1', 'worker-2'), []);
  assert.equal(on('old-1', 'old-2'), [['shop/web', 0, 45, 'likely']]);
});

test('containerd leaves containers running, except those of a Docker that is bound to it', () => {
  const of = (containerRuntimeVersion: string) =>
    visibleImpacts(
      simulateSmall({
        workers: [{ name: 'worker', count: 6, containerRuntimeVersion }],
        spec,
        steps: restart({ component: 'containerd', role: 'worker' }),
      }),
      'service-unreachable',
    ).map(([target]) => target);
  assert.equal(of('containerd://1.7.2'), []);
  assert.equal(of('docker://20.10.7'), []);
  assert.equal(of('docker://19.3.15'), ['whatever runs on workers', 'shop/web']);
});

test('a Docker restart without nodes applies to all nodes', () => {
  const everywhere = simulateSmall({ version: 'v1.22.4', spec, steps: restart({}) });
  assert.equal(visibleImpacts(everywhere, 'etcd-no-quorum'), [[undefined, 0, 30, 'likely']]);
  assert.is(visibleImpacts(everywhere, 'service-unreachable').length, 2);
});

test('Docker is down from systemctl stop until it is started, and an upgrade restarts it at the end', () => {
  const command = (verb: string) => ({
    id: verb,
    action: 'run',
    command: `sudo systemctl ${verb} docker`,
    role: 'worker',
    duration: '10s',
  });
  const stopped = simulateSmall({
    version: 'v1.22.4',
    spec,
    steps: [command('stop'), { action: 'wait', duration: '5m' }, command('start')],
  });
  assert.equal(
    visibleImpacts(stopped, 'service-unreachable').map(([target, from, to]) => [target, from, to]),
    [
      ['whatever runs on workers', 0, 320],
      ['shop/web', 0, 335],
    ],
  );
  const upgraded = simulateSmall({
    version: 'v1.22.4',
    spec,
    steps: restart({ action: 'upgrade', to: '20.10.24', role: 'worker', duration: '10m' }),
  });
  assert.equal(
    visibleImpacts(upgraded, 'service-unreachable').map(([, from]) => from),
    [600, 600],
  );
});

test('restarting Docker stops no pod on nodes with another runtime, which is stated as an assumption', () => {
  const nodes = [
    { name: 'cp-1', roles: ['control-plane'] },
    { name: 'worker', count: 3, containerRuntimeVersion: 'containerd://1.6.4' },
  ];
  const timeline = simulateSmall({ version: 'v1.22.4', spec: { ...spec, nodes }, steps: restart({ role: 'worker' }) });
  assert.equal(timeline.impacts, []);
  assert.match(JSON.stringify(timeline.assumptions), 'a container runtime other than Docker');
});

test.run();
