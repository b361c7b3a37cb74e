/** The snapshot and the data directory of a restore of etcd are followed through the commands before it. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { cluster, runbook } from './helpers.js';
import { fence } from './tickets/helpers.js';

const DATA = '/var/lib/etcd';
const WIPE = `rm -rf ${DATA}`;
const restore = (file: string, folder = DATA) => `etcdutl snapshot restore ${file} --data-dir ${folder}`;
const INSIDE = restore(`${DATA}/a.db`);
const OUTSIDE = restore('/root/a.db');

const script = (...lines: string[]) => ['plan.sh', ['set -e', 'ssh cp-1 sudo systemctl stop etcd', ...lines].join('\n')];
const onServer = (...lines: string[]) => script(...lines.map((line) => `ssh cp-1 'sudo ${line}'`));
const session = (...lines: string[]) => script("ssh cp-1 sudo bash -s <<'END'", ...lines, 'END');
const play = (...tasks: string[]) => ['plan.yml', `- hosts: cp-1\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`];
const absent = (path: string) => `file: { path: ${path}, state: absent }`;
const document = (...blocks: string[]) => ['plan.md', `# Restore\n\nOn cp-1:${blocks.join('\n')}`];

function mistakesIn([file, text]: string[]): string[] {
  const { findings } = read([runbook(file, text), cluster]);
  return findings.flatMap(({ message, mistake, severity }) => (mistake && /restores etcd/.test(message) ? `${severity}: ${message}` : []));
}

const MISTAKES = {
  'has deleted': {
    'its folder': onServer(WIPE, INSIDE),
    'a pattern': onServer(`rm -rf ${DATA}/*`, INSIDE),
    'a cleanup': onServer('rm -f /root/*.db', WIPE, OUTSIDE),
    find: onServer(`find ${DATA} -mindepth 1 -delete`, INSIDE),
    shred: onServer('shred -u /root/a.db', WIPE, OUTSIDE),
    'a reset': onServer('kubeadm reset -f', INSIDE),
    'a new, empty folder': onServer(WIPE, `mkdir -p ${DATA}`, `chown etcd ${DATA}`, INSIDE),
    'a relative path': session(`cd ${DATA}`, 'rm -rf ./*', restore('a.db', '/var/lib/etcd-new')),
    'a function': script(
      'on() { ssh root@192.0.2.11 "$@"; }',
      `dir=${DATA}`,
      'on rm -rf "$dir/"',
      'echo gone; sleep 5; cd /; set -u; [ -n "$dir" ]; date >> run.log',
      `on ${restore('"$dir/$NAME.db"')}`,
    ),
    'an unknown name': script('ssh cp-1 rm -f "/root/$NAME"', `ssh cp-1 ${WIPE}`, `ssh cp-1 ${restore('"/root/$NAME"')}`),
    'a copy to another host': script(`ssh cp-1 ${WIPE}`, `scp a.db cp-2:${DATA}/a.db`, `ssh cp-1 ${INSIDE}`),
    k3s: onServer(
      'rm -rf /var/lib/rancher/k3s/server/db',
      'k3s server --cluster-reset --cluster-reset-restore-path=/var/lib/rancher/k3s/server/db/snapshots/a',
    ),
    'a task': play(absent(DATA), `command: ${INSIDE}`),
    'a minor task': play(absent('/root/a.db'), absent(DATA), `command: ${OUTSIDE}`),
    'a document': document(fence(WIPE), 'Restore the snapshot:', fence(INSIDE)),
  },
  'has moved away': {
    'its folder': onServer(`mv ${DATA} ${DATA}.old`, INSIDE),
    'a name with a date': session(`mv ${DATA} ${DATA}-$(date +%F)`, INSIDE),
  },
  'must be empty': {
    'a renamed member': onServer(`mv ${DATA}/member ${DATA}/member.old`, OUTSIDE),
    'a member with a date': session(`mv ${DATA}/member ${DATA}/member-$(date +%F)`, OUTSIDE),
    'the snapshot': onServer(`rm -rf ${DATA}/member`, INSIDE),
    'the original of the snapshot': onServer(`cp ${DATA}/a.db /root/`, `rm -rf ${DATA}/member`, OUTSIDE),
    'an emptied member': onServer(`rm -rf ${DATA}/member/*`, OUTSIDE),
    'a new member': onServer(WIPE, `mkdir -p ${DATA}/member`, OUTSIDE),
    'another directory': script('scp a.db cp-1:/srv/new/', `ssh cp-1 ${restore('/srv/new/a.db', '/srv/new/')}`),
    'a task': play(absent(DATA), `copy: { src: a.db, dest: ${DATA}/ }`, `command: ${INSIDE}`),
  },
};

for (const [words, cases] of Object.entries(MISTAKES))
  for (const [name, plan] of Object.entries(cases))
    test(`${words}: ${name}`, () => assert.match(mistakesIn(plan).join(), new RegExp(`^error: .*${words}`)));

const SOUND = {
  'a snapshot elsewhere': onServer(WIPE, OUTSIDE, 'rm /root/a.db'),
  'an empty directory': onServer(WIPE, `mkdir -p ${DATA}`, `chown -R etcd ${DATA}`, OUTSIDE),
  'a snapshot that is saved first': onServer(`cp ${DATA}/a.db /root/`, WIPE, OUTSIDE),
  'a snapshot at its new path': onServer(`mv ${DATA} ${DATA}.old`, restore(`${DATA}.old/a.db`)),
  'a member that is moved out': onServer(`mv ${DATA}/member /root/member.old`, OUTSIDE),
  'a renamed member that is moved out': onServer(`mv ${DATA}/member ${DATA}/old`, `mv ${DATA}/* /root/held/`, OUTSIDE),
  'a directory beside the snapshot': onServer(restore(`${DATA}/a.db`, `${DATA}/new`)),
  'a new copy': script('ssh cp-1 rm -f /root/a.db', 'scp a.db root@192.0.2.11:/root/', `ssh cp-1 ${WIPE}`, `ssh cp-1 ${OUTSIDE}`),
  'a copy into the home folder': script('ssh root@cp-1 rm -f /root/a.db', 'scp a.db root@cp-1:', `ssh root@cp-1 ${OUTSIDE}`),
  'a copy through ssh': script('ssh cp-1 rm -f /root/a.db', "ssh cp-1 'cat > /root/a.db' < a.db", `ssh cp-1 ${OUTSIDE}`),
  'a new snapshot': onServer('rm -f /root/*.db', 'etcdctl snapshot save /root/a.db', WIPE, OUTSIDE),
  'a download': onServer('rm -f /root/a.db', 'aws s3 cp s3://backups/a.db /root/a.db', WIPE, OUTSIDE),
  'a download under its own name': session('rm -f /root/a.db', 'cd /root', 'curl -fO https://example.com/a.db', OUTSIDE),
  'an unpacked snapshot': onServer('rm -f /root/a.db', 'gunzip /root/a.db.gz', WIPE, OUTSIDE),
  'an archive': onServer('rm -f /root/a.db', 'tar -xf /srv/a.tar -C /root', WIPE, OUTSIDE),
  'an unknown command': onServer('rm -f /root/a.db', '/opt/fetch', WIPE, OUTSIDE),
  'a deletion of old files': onServer('find /root -name "*.db" -mtime +7 -delete', WIPE, OUTSIDE),
  'a deletion on another host': script('ssh cp-2 rm /root/a.db', 'rm -f /root/a.db', `ssh cp-1 ${OUTSIDE}`),
  'a deletion after a failure': script(
    'ssh cp-1 etcdutl snapshot status /root/a.db || { ssh cp-1 rm /root/a.db; exit 1; }',
    `ssh cp-1 ${OUTSIDE}`,
  ),
  'a deletion in a branch that exits': script('if [ -f /run/cancel ]; then ssh cp-1 rm /root/a.db; exit 0; fi', `ssh cp-1 ${OUTSIDE}`),
  'a deletion in a trap': script("trap 'ssh cp-1 rm /root/a.db' EXIT", `ssh cp-1 ${WIPE}`, `ssh cp-1 ${OUTSIDE}`),
  'a cleanup on each host': script(`for h in cp-1 cp-2 cp-3; do ssh $h ${WIPE}; ssh $h ${OUTSIDE}; ssh $h rm /root/a.db; done`),
  'a task that copies again': play(absent('/root/a.db'), 'copy: { src: a.db, dest: /root/a.db }', absent(DATA), `command: ${OUTSIDE}`),
  'a task that downloads': play(
    absent('/root/a.db'),
    'amazon.aws.s3_object: { bucket: b, object: a, mode: get, dest: /root/a.db }',
    `command: ${OUTSIDE}`,
  ),
  'a module that is not read': play(absent('/root/a.db'), 'azure_rm_storageblob: { blob: a, dest: /root/a.db }', `command: ${OUTSIDE}`),
  'a copy in words': document(fence('rm -f /root/a.db'), 'Copy the latest snapshot to the node.', fence(OUTSIDE)),
};

for (const [name, plan] of Object.entries(SOUND)) test(`${name} is no mistake`, () => assert.equal(mistakesIn(plan), []));

test.run();
