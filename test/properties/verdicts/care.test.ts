/** A backup, a query or a notice anywhere in a passing plan keeps it passing. The same program fails if it is aimed at what the cluster needs. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../cli/premortem.js';
import {
  checkedTasks,
  CLUSTER_FILES,
  DRAIN,
  HOSTS,
  loop,
  onNode,
  playbook,
  READY,
  UNCORDON,
} from '../../input/runbooks/footprints/plans.js';
import { propertyTests } from '../../property.js';
import { choicesOf } from './world.js';

const test = suite('properties: care costs nothing');
const property = propertyTests(test);

const REBOOT = ['ssh "$node" sudo systemctl reboot || true', 'until kubectl get node "$node" | grep -qw NotReady; do sleep 5; done'];
const UPGRADE = 'ssh "$node" sudo apt-get -y upgrade';
const LOOPS = [
  [DRAIN, ...REBOOT, READY, UNCORDON],
  [DRAIN, UPGRADE, 'sleep 60', READY, UNCORDON],
  [DRAIN, UPGRADE, ...REBOOT, READY, UNCORDON],
  [DRAIN, 'ssh "$node" sudo systemctl restart kubelet', 'sleep 60', READY, UNCORDON],
];

/** Each writes or deletes in a folder. */
const PROGRAMS = [
  (folder) => `tar -czf ${folder}/etc-$(date +%F).tgz /etc/hosts`,
  (folder) => `tar -xzf /tmp/before.tgz -C ${folder}`,
  (folder) => `cp -a /etc/containerd/. ${folder}/`,
  (folder) => `rsync -a --delete /etc/containerd/ ${folder}/`,
  (folder) => `gpg --batch --symmetric --passphrase-file /root/key -o ${folder}/state /tmp/state`,
  (folder) => `age -r age1example -o ${folder}/state /tmp/state`,
  (folder) => `openssl enc -aes-256-cbc -pass file:/root/key -in /tmp/state -out ${folder}/state`,
  (folder) => `pg_dump -h db -f ${folder}/shop shop`,
  (folder) => `mysqldump -h db --single-transaction shop > ${folder}/shop`,
  (folder) => `journalctl -u kubelet --no-pager | tee ${folder}/journal`,
  (folder) => `curl -fsS -o ${folder}/metrics http://localhost:9100/metrics`,
  (folder) => `aws s3 cp s3://archive/state ${folder}/state`,
  (folder) => `restic -r s3:archive restore latest --target ${folder}`,
  (folder) => `gzip -kf ${folder}/state`,
  (folder) => `find ${folder} -mtime +30 -delete`,
  (folder) => `rm -rf ${folder}/*`,
];
const FREE_FOLDERS = ['/var/backups/nodes', '/tmp/maintenance', '/root/before', '/srv/backup'];
const NEEDED_FOLDERS = [
  ['worker-1', '/var/lib/kubelet'],
  ['worker-2', '/var/lib/kubelet/pki'],
  ['cp-1', '/var/lib/etcd/member'],
  ['worker-3', '/mnt/disks/ledger'],
  ['worker-4', '/home/app/uploads'],
];
const QUERIES_AND_NOTICES = [
  'pg_isready -h db',
  "psql -h db -Atc 'select pg_is_in_recovery()'",
  'smartctl -H /dev/sda',
  'vault kv get secret/chat',
  'kubectl exec -n shop deploy/web -- nginx -t',
  'kubectl get pods -A -o yaml > /tmp/pods.yaml',
  'aws s3 cp /tmp/before.tgz s3://archive/',
  'amtool silence add job=node -d 1h -c patching',
  `curl -fsS -d '{"text":"patching"}' https://chat.example.com/hooks/platform`,
  'logger -t maintenance patching',
];

const asTask = (command, host) => `{ shell: ${JSON.stringify(command)}, delegate_to: ${host ?? 'localhost'} }`;
const asLine = (command, host) => (host ? onNode(command, host) : command);

/** Returns the files of a passing plan with further commands, each given with its host. */
function randomPlan({ below, pick }) {
  const isScript = below(3) > 0;
  const base = isScript ? pick(LOOPS) : checkedTasks(pick(['apt: { upgrade: dist }', 'reboot: {}']));
  const positions = Array.from({ length: 4 }, () => below(1000));
  return (commands) => {
    const spell = isScript ? asLine : asTask;
    const insert = (lines, [command, host], index) => lines.toSpliced(positions[index] % (lines.length + 1), 0, spell(command, host));
    const lines = commands.reduce(insert, base);
    return isScript ? { 'plan.sh': loop(lines) } : { 'plan.yml': playbook(lines) };
  };
}

function assertStatus(plan, expected) {
  const files = { ...plan, ...CLUSTER_FILES };
  const { folder, remove } = folderWith({ ...files, ...HOSTS });
  const { status, stdout } = premortem(['lint', '--no-mitigations', '--fail-on', 'review-first', ...Object.keys(files)], { cwd: folder });
  remove();
  assert.is(status, expected, `${Object.values(plan).join()}\n${stdout}`);
}

property('only the aim of a program decides', ({ forSeeds }) =>
  forSeeds({ seed: 11_000, cases: 12, inCi: 3 }, (seed, checked) => {
    const choices = choicesOf(seed);
    const { pick, some } = choices;
    const planWith = randomPlan(choices);
    const program = pick(PROGRAMS);
    const [host, needed] = pick(NEEDED_FOLDERS);
    const care = some(QUERIES_AND_NOTICES, 3).map((command) => [command, undefined]);
    assertStatus(planWith([...care, [program(pick(FREE_FOLDERS)), host]]), 0);
    assertStatus(planWith([...care, [program(needed), host]]), 1);
    checked();
  }),
);

test.run();
