/** The risks of single footprints, with their kinds and threats. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import '../../../../src/plugins/registry/all.js';
import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { judgeFootprint } from '../../../../src/input/runbooks/footprints/judge.js';
import { dataDirectories } from '../../../../src/input/runbooks/footprints/needs.js';
import { isSqlQuery } from '../../../../src/input/runbooks/footprints/sql.js';
import { describeRisks } from '../../../../src/model/footprint.js';
import { withUnknowns } from './examples.js';
import { CLUSTER_FILES } from './plans.js';

const test = suite('the risks of a footprint');

const volumes = [
  ...['/var/log', '/tmp/models'].map((path, index) => ({ name: `v${index}`, hostPath: { path } })),
  { name: 'settings', configMap: { name: 'agent' } },
];
const containers = [{ name: 'main', image: 'example.org/agent:1', resources: { requests: { 'hugepages-2Mi': '2Mi' } } }];
const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'agent', namespace: 'shop' },
  spec: { nodeName: 'worker-1', volumes, containers },
};
const files = Object.entries({ ...CLUSTER_FILES, 'pod.json': JSON.stringify(pod) });
const [inventory] = read(files.map(([file, text]) => parseInput({ file, text }))).inventories;

const ON_NODE = { inventory, hosts: ['worker-1'] };
const ON_WORKSTATION = { inventory, hosts: undefined };
const IN_POD = { isInContainer: true };

function summaryOf(footprint, surroundings = ON_NODE) {
  const risks = judgeFootprint(footprint, surroundings);
  const kinds = risks.flatMap(({ kind, threat, harm }) => [kind, threat, harm && 'harm']).filter(Boolean);
  return [kinds.join(' '), describeRisks(risks)].filter(Boolean).join(': ');
}

const LEDGER = '/mnt/disks/ledger (data of PersistentVolume ledger)';
const MODE = { keepsContent: true };
const GRANT = { keepsContent: true, keepsAccess: true };

for (const [footprint, expected, surroundings] of [
  [{ reads: ['/etc/hosts'], calls: ['query', 'login', 'notice', 'backup'] }, ''],
  [{ calls: ['lock'] }, 'remote: locks the tables of a database'],
  [{ isUnknown: true }, 'unknown'],
  [{ uploads: ['s3://backups/a', 's3://state/**'] }, 'remote: may overwrite objects below s3://state'],
  [{ writes: ['/usr/bin/kubelet'] }, 'routine node: writes /usr/bin/kubelet'],
  [{ deletes: ['/usr/bin/kubelet'] }, 'hidden node: deletes /usr/bin/kubelet'],
  [{ deletes: ['/**'] }, 'hidden node: deletes files below /'],
  [{ deletes: ['/opt/a/**'] }, 'unlisted: deletes files below /opt/a'],
  [{ deletes: ['/mnt/disks/ledger'] }, `hidden: deletes ${LEDGER}`],
  [{ deletes: ['/mnt/disks/ledger'] }, `hidden: deletes ${LEDGER}`, ON_WORKSTATION],
  [{ deletes: ['/mnt/disks/ledger'] }, 'unlisted: deletes /mnt/disks/ledger', { hosts: [] }],
  [{ deletes: ['/home/app/uploads/a'] }, '', ON_WORKSTATION],
  [{ deletes: ['~/uploads'] }, 'hidden: deletes ~/uploads (data of PersistentVolume uploads)'],
  [{ deletes: ['uploads'] }, 'hidden: deletes uploads (data of PersistentVolume uploads)'],
  [{ deletes: ['uploads'] }, '', ON_WORKSTATION],
  [{ deletes: ['.'] }, '', ON_WORKSTATION],
  [{ deletes: ['cp-1:'] }, 'unlisted: deletes .', { hosts: undefined }],
  [{ writes: ['/opt/a'] }, '', ON_WORKSTATION],
  [{ writes: ['cp-1:/opt/a'] }, 'unlisted: writes /opt/a', ON_WORKSTATION],
  [{ writes: [withUnknowns('$DIR/config')] }, 'unlisted: writes ${DIR}/config', ON_WORKSTATION],
  [{ writes: [withUnknowns('$DIR/config')], ...MODE }, '', ON_WORKSTATION],
  [{ writes: ['/tmp/a', '/tmp/b'] }, 'needed-later: writes /tmp/a', { ...ON_NODE, neededLater: ['/tmp/a'] }],
  [{ writes: ['/tmp/a'], ...IN_POD }, ''],
  [{ writes: ['/usr/bin/kubelet'], ...IN_POD }, 'remote: writes /usr/bin/kubelet in a pod'],
  [{ writes: ['/data'], ...MODE, ...IN_POD }, 'remote: changes the attributes of /data in a pod'],
  [{ writes: ['/etc/hosts'], ...MODE }, 'unlisted: changes the attributes of /etc/hosts'],
  [{ writes: ['/etc/hosts', '/mnt/disks'], ...GRANT }, ''],
  [{ writes: ['/mnt/disks/ledger'], ...GRANT }, `unlisted: changes the attributes of ${LEDGER}`],
  [{ writes: ['/mnt/disks/ledger'], ...GRANT, ...IN_POD }, ''],
  [{ writes: ['/opt/a/**'], ...GRANT }, 'unlisted: changes the attributes of files below /opt/a'],
  [{ writes: ['/var/log'], ...GRANT }, 'unlisted: changes the attributes of /var/log'],
  [{ changes: [{ part: 'caches' }], ...IN_POD }, ''],
  [{ changes: [{ part: 'firmware' }], ...IN_POD }, 'remote: upgrades firmware in a pod'],
  [{ changes: [{ part: 'firmware' }] }, 'routine: upgrades firmware'],
  [{ changes: [{ part: 'modules', name: 'overlay' }] }, 'hidden at-once: unloads kernel modules (overlay)', { hosts: ['worker-1'] }],
  [{ changes: [{ part: 'modules', name: 'overlay' }] }, 'hidden at-once: unloads kernel modules (overlay)', { inventory, hosts: ['db'] }],
] as const)
  test(`${JSON.stringify(footprint)}: ${expected || 'nothing'}`, () => assert.is(summaryOf(footprint, surroundings), expected));

for (const [part, name, value, expected] of [
  ['sysctl', 'net.ipv4.ip_forward', '1', ''],
  ['sysctl', 'net.ipv4.ip_forward', '0', 'hidden at-once harm'],
  ['sysctl', 'net.ipv4.ip_forward', '', 'hidden at-once'],
  ['sysctl', 'net.bridge.bridge-nf-call-iptables', '0', 'hidden at-once harm'],
  ['sysctl', 'net.ipv4.conf.all.rp_filter', '0', 'hidden'],
  ['sysctl', 'vm.nr_hugepages', '0', 'hidden harm'],
  ['sysctl', 'vm.swappiness', '0', 'hidden'],
  ['sysctl', 'vm.swappiness', '999999', 'hidden'],
  ['sysctl', 'vm.max_map_count', '262144', ''],
  ['sysctl', 'vm.max_map_count', '262143', 'hidden'],
  ['sysctl', 'net.ipv4.conf.all.forwarding', '0', 'hidden at-once harm'],
  ['package versions', undefined, undefined, 'routine'],
  ['stopped services', 'firewalld', undefined, 'hidden node'],
  ['package versions', 'firewalld', undefined, 'unlisted'],
  ['new modules', 'br-netfilter', undefined, ''],
  ['new modules', 'dccp', undefined, 'unlisted'],
  ['modules', 'br_netfilter', undefined, 'hidden at-once harm'],
  ['modules', 'nouveau', undefined, 'hidden'],
  ['modules', 'dccp', undefined, ''],
  ['blocked modules', 'dccp', undefined, ''],
  ['blocked modules', 'overlay', undefined, 'hidden'],
  ['removed packages', 'kubelet', undefined, 'hidden at-once'],
  ['removed packages', 'firewalld', undefined, 'hidden'],
  ['services', 'kubelet', undefined, 'unlisted'],
  ['services', 'firewalld', undefined, 'hidden node'],
  ['stopped services', 'kubelet', undefined, 'hidden node harm'],
  ['stopped services', 'acme', undefined, 'unlisted'],
  ['new packages', 'net.ipv4.ip_forward', '0', 'unlisted'],
] as const)
  test(`${part}, ${name} ${value ?? ''}: ${expected || 'nothing'}`, () =>
    assert.is(summaryOf({ changes: [{ part, name, value }] }).split(':')[0], expected));

test('the loss of a disk is one of data', () => {
  const risks = judgeFootprint({ writes: ['/dev/sda', '/etc/hosts'] }, ON_NODE);
  assert.equal(
    risks.map(({ damage }) => damage),
    ['lost data', 'a failure of what uses these files'],
  );
});

test('the data of a cluster is in its volumes and in the folder of etcd', () => {
  const ofPods = ['/home/app/uploads', '/mnt/disks/ledger', '/tmp/models'];
  assert.equal([...dataDirectories(inventory).keys()].sort(), ofPods);
  const moved = { ...inventory, etcd: { ...inventory.etcd, flags: { 'data-dir': '/data/etcd' } } };
  assert.is(dataDirectories(moved).get('/data/etcd/member'), 'etcd');
});

test('a workload keeps no data in the folders of the system or of the node', () => {
  const mounts = [{}, ...['/var/log', '/opt/cni', '/srv/agent'].map((hostPath) => ({ hostPath }))];
  const workloads = [{ ...inventory.workloads[0], mounts, pods: [] }];
  const added = [...dataDirectories({ ...inventory, workloads }).keys()].filter((path) => !dataDirectories(inventory).has(path));
  assert.equal(added, ['/srv/agent']);
});

test('SQL may change data if it has an unknown part, or calls any other function', () => {
  const others = [withUnknowns('select $COLUMN'), 'select now(), pg_promote()', 'select 1 into copy', 'select 1; drop table t'];
  assert.equal([...others, 'select NOW(); '].filter(isSqlQuery), ['select NOW(); ']);
});

test.run();
