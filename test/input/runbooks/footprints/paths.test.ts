/** The lists of paths, and how paths are compared. `$NAME` stands for an unknown value. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import '../../../../src/plugins/registry/all.js';
import { accessOfWriting, isFreePath, isStoredCopy, mayBeConfiguration } from '../../../../src/input/runbooks/footprints/free-paths.js';
import { isNodePath, isStartupFile, isSystemPath } from '../../../../src/input/runbooks/footprints/node-paths.js';
import {
  absolutePath,
  asPattern,
  inDirectory,
  mayLieIn,
  mayOverlap,
  withHomeFolders,
} from '../../../../src/input/runbooks/footprints/paths.js';
import { withUnknowns } from './examples.js';

const test = suite('the paths of footprints');

const wordsOf = (text: string) => text.trim().split(/\s+/).map(withUnknowns);

function holdsOnlyFor(predicate, accepted: string, refused: string) {
  assert.equal(
    [...wordsOf(accepted), ...wordsOf(refused)].filter((word) => predicate(word)),
    wordsOf(accepted),
  );
}

for (const [machine, access, free, others] of [
  [
    'node',
    'write',
    `/tmp /tmp/a /dev/shm/a /opt/a.conf.bak /etc/a.d/a.bak /srv/backup/a /etc/kubernetes/tmp/a /opt/a.tgz /opt/a.sql /opt/a.sql.gpg /etc/a.tgz
    /root ~/a ~/** ~/.ssh/config /etc/apt/sources.list /etc/motd /usr/bin/kubectl`,
    `/opt/a /opt/a.log /opt/a.gpg /opt/**/a.tgz /opt/a.d/a.tgz /opt/manifests/a.tgz /opt/manifests/a.bak /etc/cron.d/backup /etc/a.sql
    /usr/a.tgz ~/.ssh ~/.ssh/authorized_keys ~/.ssh/authorized_keys2 ~/.ssh/auth* /etc/apt/apt.conf ?*/a a`,
  ],
  ['node', 'create', '/opt/a.log /root ~/**', '/opt/a.conf /usr/a.log'],
  ['node', 'attributes', '/tmp/a /opt/a.tgz ~/a ~/**/*.sh ~/.ssh/config', '/tmp /root ~/** /opt/a.log'],
  [
    'node',
    'delete',
    '/tmp/a ~/a ~/* ~/.cache ~/**/*.tgz ~/.ssh/known_hosts2 /etc/apt/keyrings/a /usr/bin/kubectl',
    '/tmp /root ~/** ~/**/* ~/.* ~/.ssh ~/.ssh/config /opt/a.tgz /etc/a.tgz',
  ],
  ['workstation', 'write', 'a /opt/a ?*/a ?*/**/a.tgz ?*/**/a.log ~/.ssh', '/etc/a /opt/** ?*/**'],
  ['workstation', 'delete', 'a ?*/a.tgz ?*/a.log ~/a', '/opt/a ?*/a ~ ~/.ssh'],
  ['container', 'write', '/tmp/a /data/a.sql /backup/a', '/dev/shm/a /root/a /etc/motd /data/a a'],
] as const)
  test(`the free paths of a ${machine}, for ${access}`, () => holdsOnlyFor((path) => isFreePath(path, access, machine), free, others));

test('a pattern matches files that exist, and a dated name is new', () => {
  const paths = wordsOf('/a/*.log /a/?.log /a/** /a/$NAME.log /a/$output.log /a/2027-01-04.log /2027-01-04/a.log');
  assert.equal(paths.map(accessOfWriting), wordsOf('delete delete write write create create write'));
});

test('a file in an unknown folder may be a configuration', () =>
  holdsOnlyFor(mayBeConfiguration, '?*/a ?*/config.yaml', '/opt/config ?*/a* ?*/a.bak ?*/a.tgz ?*/a.log ?*/nodes.yaml'));

test('an object is a copy by its own name or that of its folders', () =>
  holdsOnlyFor(
    isStoredCopy,
    's3://backups/a store:backups/a s3://a/logs/b s3://a/20270104/b s3://a/$output s3://a/b.tgz s3://a/b.sql.age s3://a/b.log s3://a/b.old',
    's3://a/b s3://a-20270104/b s3://a/logs-prod/b s3://a/b.enc s3://a/b.tgz/** s3://a/$NAME',
  ));

test('the files of a node', () => {
  holdsOnlyFor(
    isNodePath,
    '/ /etc /etc/ /etc/cni/a /etc/c* /etc/kubernetes/manifests/a.bak /dev/sda /usr/bin/kubelet /tmp/../etc/hosts',
    'etc/cni /etc/c /etc/cnix /opt/a* /etc/cni/a.bak /etc/kubernetes/admin.conf',
  );
  holdsOnlyFor(isSystemPath, '/etc/a /var/lib/etcd', '/opt/a /dev/null');
  holdsOnlyFor((path) => isStartupFile(path, 'write'), '/usr/bin/kubelet', '/var/lib/kubelet/cpu_manager_state');
  holdsOnlyFor((path) => isStartupFile(path, 'delete'), '/var/lib/kubelet/cpu_manager_state', '/usr/bin/kubelet');
});

test('a relative path lies in the working directory, unless it is that of another host or of a pod', () => {
  assert.equal(
    wordsOf('a ./a /a ~/a').map((path) => absolutePath(path, '/srv/')),
    wordsOf('/srv/a /srv/a /a ~/a'),
  );
  assert.is(absolutePath('a', undefined), 'a');
  assert.equal(inDirectory({ deletes: ['a', 'cp-1:a'] }, '/srv'), { reads: [], writes: [], deletes: ['/srv/a', 'cp-1:a'] });
  assert.equal(inDirectory({ deletes: ['a'] }, undefined), { deletes: ['a'] });
  assert.equal(inDirectory({ deletes: ['a'], isInContainer: true }, '/srv').deletes, ['a']);
});

test('a pattern has a wildcard for what is unknown', () => {
  const paths = wordsOf('$HOME/a /a/$NAME $NAME/a $NAME* */a a/../b /a/../b a');
  assert.equal(paths.map(asPattern), wordsOf('~/a /a/* ?*/a ?** */a * /b a'));
});

test('a pattern overlaps a folder above or below it', () => {
  holdsOnlyFor((pattern) => mayOverlap(pattern, '/a/b'), '/ /a /a/b /a/b/c /*/b /a/**/x', 'a/b /a/c /c/b');
  holdsOnlyFor((pattern) => mayLieIn(pattern, '/a/b/'), '/a/b /a/b/c /**', '/a /a/c');
});

test('a home directory is that of root or of a user', () => {
  const expected = [['/root/a', '/home/*/a'], ['/root', '/home/*'], ['/home/app/a'], ['/a']];
  assert.equal(wordsOf('~/a ~root ~app/a /a').map(withHomeFolders), expected);
});

test.run();
