/** What the doubt about a single task says that it does. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import '../../../../src/plugins/registry/all.js';
import { footprintOfModule, stopsNothing } from '../../../../src/input/runbooks/ansible/modules/footprints.js';
import { stepsOf } from '../helpers.js';

const test = suite('the footprints of modules');

function workOf(task: string, hosts: string): string {
  const { problems } = stepsOf('plan.yml', `- hosts: ${hosts}\n  tasks:\n    - ${task}\n`);
  const doubt = problems.find(({ members }) => members);
  return doubt ? (/The work (.*?)(?:\. A wait|$)/.exec(doubt.message)?.[1] ?? 'unknown') : 'nothing';
}

const ON_NODE = `
  archive: { path: /opt/a } -> nothing
  archive: { path: /usr/a } -> writes /usr/a.gz
  archive: { path: /opt/a, dest: /usr/b, remove: true } -> deletes /opt/a and writes /usr/b
  git: { repo: a, dest: /opt/a } -> writes files below /opt/a
  ini_file: { dest: /opt/a } -> writes /opt/a
  acl: { name: /opt/a } -> changes the attributes of /opt/a
  synchronize: { src: /opt/a/, dest: /opt/b/ } -> writes files below /opt/b
  synchronize: { src: /opt/a/, dest: "db:/opt/b/", delete: true } -> deletes files below /opt/b and writes files below /opt/b
  synchronize: { src: /opt/a, dest: /opt/b } -> writes /opt/b
  synchronize: { src: /opt/a, dest: /opt/b, mode: pull } -> nothing
  synchronize: { src: out/, dest: /tmp/a/, rsync_opts: [--remove-source-files] } -> nothing
  synchronize: { src: /opt/a/, dest: /tmp/a/, mode: pull, rsync_opts: [--remove-source-files] } -> deletes /opt/a/
  synchronize: { src: /opt/a, dest: /tmp/b, rsync_path: /opt/wrapper } -> unknown
  synchronize: { src: /opt/a, dest: /tmp/b, rsync_path: sudo rsync } -> nothing
  { synchronize: { src: /opt/a, dest: /opt/b, mode: pull }, delegate_to: worker-2 } -> writes /opt/b
  { synchronize: { src: /opt/a, dest: /opt/b }, delegate_to: localhost } -> writes /opt/b
  fetch: { src: /opt/a, dest: /opt/b } -> nothing
  sysctl: { key: net.ipv4.ip_forward, val: true } -> nothing
  sysctl: { name: vm.max_map_count, value: 262144, sysctl_file: /etc/sysctl.d/a.conf } -> nothing
  sysctl: { name: vm.max_map_count, value: 262144, sysctl_file: /opt/a } -> writes /opt/a
  sysctl: { name: vm.max_map_count, value: many } -> changes kernel parameters (vm.max_map_count)
  sysctl: { name: vm.max_map_count, value: 262144, state: absent } -> changes kernel parameters (vm.max_map_count)
  sysctl: { name: vm.max_map_count, value: 262144, state: "{{ wanted }}" } -> changes kernel parameters (vm.max_map_count)
  modprobe: { name: overlay, persistent: present } -> nothing
  modprobe: { name: overlay, persistent: absent } -> writes /etc/modules-load.d
  modprobe: { name: overlay, persistent: "{{ wanted }}" } -> writes /etc/modules-load.d
  modprobe: { name: overlay, params: a=1 } -> loads kernel modules (a=1)
  modprobe: { name: nouveau, state: absent } -> unloads kernel modules (nouveau)
  postgresql_db: { name: shop, state: dump, target: /opt/a } -> writes /opt/a
  postgresql_db: { name: shop, state: restore, target: /tmp/a } -> changes data in a service
  postgresql_ping: { db: shop } -> nothing
  mysql_db: { name: shop, state: import, target: /tmp/a, single_transaction: true } -> changes data in a service
  mysql_db: { name: shop, state: dump, target: /tmp/a } -> locks the tables of a database
  mysql_db: { name: shop, state: dump, target: /tmp/a, skip_lock_tables: true } -> nothing
  mysql_db: { name: shop, state: dump, target: /opt/a, single_transaction: true } -> writes /opt/a
  s3_object: { bucket: state, object: a, mode: get, dest: /opt/a } -> writes /opt/a
  s3_object: { bucket: state, mode: list } -> nothing
  s3_object: { bucket: state, object: a, mode: getstr } -> nothing
  s3_object: { bucket: state, object: a, mode: geturl } -> nothing
  s3_object: { bucket: backups, object: a, mode: delobj } -> changes data in a service
  s3_object: { bucket: state, object: /a, mode: put } -> may overwrite s3://state/a
  s3_object: { bucket: state, object: a, mode: put, force: false } -> nothing
  s3_object: { bucket: state, object: a, mode: put, overwrite: never } -> nothing
  s3_object: { bucket: state, mode: copy, overwrite: never } -> may overwrite objects below s3://state
  pip: { name: a } -> nothing
  pip: { name: a, state: absent } -> unknown
  pip: { name: a, state: "{{ wanted }}" } -> unknown
  pip: { name: a, virtualenv: /opt/a } -> writes files below /opt/a
  known_hosts: { name: db } -> nothing
  yum_repository: { name: a } -> nothing
  apt_key: { id: a, keyring: /opt/a } -> writes /opt/a
  yum_repository: { name: a, reposdir: /opt/a } -> writes files below /opt/a
  timezone: { name: UTC } -> writes /etc/localtime
  debconf: { name: a } -> unknown
  telegram: { msg: done } -> nothing`;

const ON_WORKSTATION = `
  synchronize: { src: /opt/a, dest: /opt/b } -> nothing
  synchronize: { src: /opt/a, dest: "db:/opt/b" } -> writes /opt/b`;

for (const [hosts, table] of Object.entries({ 'worker-1': ON_NODE, localhost: ON_WORKSTATION }))
  for (const [task, expected] of table
    .trim()
    .split(/\n */)
    .map((line) => line.split(' -> ')))
    test(`${hosts}: ${task}: ${expected}`, () => assert.is(workOf(task, hosts), expected));

test('a module whose arguments are not read has the footprint of its kind', () => {
  const expected = [{ calls: ['query'] }, { changes: [{ part: 'storage' }] }, { isUnknown: true }];
  assert.equal(['vault_read', 'lvol', 'acme'].map(footprintOfModule), expected);
});

test('only a module that works on files or calls a service stops nothing', () =>
  assert.equal(['archive', 'sysctl', 'modprobe', 'acme'].filter(stopsNothing), ['archive']));

test.run();
