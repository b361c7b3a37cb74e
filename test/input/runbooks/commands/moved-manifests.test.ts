import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { on, resolved } from './exact-readings.js';
import { readSteps, run } from './helpers.js';

const LIVE = '/etc/kubernetes/manifests';
const PARK = `mv ${LIVE}/* /root/parked/`;
const ALL = 'etcd kube-controller-manager kube-scheduler kube-apiserver';

const startedBy = ({ steps }) => steps.flatMap(({ operation, component }) => (operation === 'start' ? component : [])).join(' ');

for (const [started, ...commands] of [
  [ALL, PARK, `mv /root/parked/* ${LIVE}/`],
  [ALL, `mv ${LIVE}/*.yaml /root/parked`, `mv /root/parked/*.yaml ${LIVE}`],
  [ALL, `mv ${LIVE} /root/off`, `mv /root/off ${LIVE}`],
  [ALL, `mv ${LIVE} /tmp/`, `mv /tmp/manifests ${LIVE}`],
  [ALL, PARK, 'cp /etc/hosts /root/hosts', `mv /root/parked/* ${LIVE}/`],
  ['kube-apiserver', PARK, `mv /root/parked/*server* ${LIVE}/`],
  ['kube-controller-manager kube-scheduler kube-apiserver', PARK, `mv /root/parked/kube-*.yaml ${LIVE}/`],
  ['kube-apiserver', `mv ${LIVE}/etcd.yaml /root/`, `mv ${LIVE}/kube-apiserver.yaml /root/parked/`, `mv /root/parked/* ${LIVE}/`],
  ['etcd', `mv ${LIVE}/etcd.yaml /root/etcd.off`, `mv /root/etcd.off ${LIVE}/etcd.yaml`],
])
  test(`${commands.join('; ')} starts exactly ${started}`, () => {
    const result = resolved(on('cp-1', ...commands));
    assert.equal([startedBy(result), result.doubts], [started, '']);
  });

for (const commands of [
  [PARK, `mv /root/other/* ${LIVE}/`],
  [PARK, `mv /root/parked ${LIVE}/`],
  [PARK, `mv /root/parked/*.yml ${LIVE}/`],
  [PARK, 'rm /root/parked/etcd.yaml', `mv /root/parked/* ${LIVE}/`],
  [`mv ${LIVE} /root/off`, `mv /root/off/* ${LIVE}/`],
  [`mv ${LIVE} /root/off`, `mkdir ${LIVE}`, `mv /root/off ${LIVE}`],
  ['mkdir /root/off', `mv ${LIVE} /root/off`, `mv /root/off ${LIVE}`],
  [`mv ${LIVE}/etcd.yaml /root/`, `mv /tmp/etcd.yaml ${LIVE}/`],
  [`mv /root/new/kube-apiserver.yaml ${LIVE}/`],
])
  test(`${commands.join('; ')} is a doubt`, () => assert.match(resolved(on('cp-1', ...commands)).doubts, 'may not be the manifest'));

test('manifests come back only on the host from which they were moved', () =>
  assert.match(resolved([...on('cp-1', PARK), ...on('cp-2', `mv /root/parked/* ${LIVE}/`)]).doubts, 'may not be the manifest'));

test('one command of a ChangePlan that brings back only some manifests starts only their components', () => {
  const { lines } = readSteps(run(`${PARK} && sleep 20 && mv /root/parked/*server* ${LIVE}/`, { node: 'cp-1' }));
  assert.equal(
    lines.filter((line) => line.includes(' start ')),
    ['restart kube-apiserver start cp-1'],
  );
});

test.run();
