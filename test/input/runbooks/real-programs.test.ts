/** Steps whose real program behaves otherwise than its nearest command. `test/lab/programs/` compares them with those programs. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterWith, deployment, type Files, lint, run } from '../../advice/mistakes/cluster.js';
import { long } from '../../long.js';

const test = suite('steps as the real programs run them');

const script = (...lines: string[]): Files => ({ 'plan.sh': `set -e\n${lines.join('\n')}\n` });
/** The findings that are no notes, one on each line. */
const findingsOf = (files: Files, ...args: string[]): string =>
  lint(files, '--no-mitigations', ...args)
    .findings.filter(({ severity }) => severity !== 'info')
    .map(({ rule, location, message }) => `${rule}:${location?.line} ${message}`)
    .join('\n');

function withSpec(change: (spec) => object, base = clusterWith()): Files {
  const cluster = JSON.parse(base);
  return { 'cluster.json': JSON.stringify({ ...cluster, spec: { ...cluster.spec, ...change(cluster.spec) } }) };
}

test('a call that kubectl or kubeadm refuses is a mistake at its line', () => {
  for (const [line, reason] of [
    ['kubectl wait --for=condition=Ready node/w-1 --timeout=1200', '"1200" is not valid for --timeout'],
    ['kubectl -n shop rollout status deployment/web --timeout 20min', '"20min" is not valid for --timeout'],
    ['kubectl drain w-1 --ignore-daemonsets --timeout=600', '"600" is not valid for --timeout'],
    ['kubectl drain w-1 --ignore-daemonset', 'has no option --ignore-daemonset '],
    ['kubectl drain w-1 --force=yes', '"yes" is not valid for --force'],
    ['kubectl drain w-1 --ignore-daemonsets true', '"true" is taken for a name'],
    ['kubectl cordon w-1 --dry-run none', '"none" is taken for a name'],
    ['kubectl cordon w-1 --log-flush-frequency=0s', '"0s" is not valid'],
    ['kubectl --force drain w-1', '--force comes before its subcommand'],
    ['kubectl drain --ignore-daemonsets', 'has no name to act on'],
    ['kubectl wait --for=Ready node/w-1', '"Ready" is not valid for --for'],
    ['kubectl wait node/w-1', 'needs --for'],
    ['kubectl taint node w-1 a=b:Never', 'is not a valid taint'],
    ['kubectl label node w-1 "a=b c"', 'is not a valid label'],
    ['kubectl cordon w-1 -l pool=a', 'a name or --selector'],
    ['kubectl get nodes -o table', '"table" is not valid for --output'],
    ['until kubectl wait --for=condition=Ready node/w-1 --timeout=10; do sleep 5; done', '"10" is not valid'],
    ['ssh cp-1 sudo kubeadm upgrade node --yes', 'has no option --yes'],
  ])
    assert.match(findingsOf(script('kubectl cordon w-4', line)), new RegExp(`plan/invalid-command:3 .*${reason}`), line);
});

test('every spelling that kubectl accepts is read, and none is a schema error', () => {
  for (const options of [
    '--timeout=+.5h',
    '--timeout 9000h --force=0',
    '--delete_emptydir_data=T',
    '--grace-period=0x40',
    '--chunk-size=-1',
  ])
    assert.is(findingsOf(script(`kubectl drain w-3 --ignore-daemonsets ${options}`, 'kubectl uncordon w-3')), '', options);
  assert.is(findingsOf(script('kubectl drain w-1 --ignore-daemonsets --disable-eviction=False', 'kubectl uncordon w-1')), '');
});

test('a dry run with a stray word behind --dry-run does not pass', () => {
  const passes = (line: string) =>
    lint({ ...script(line), 'cluster.json': clusterWith() }).findings.every(({ severity }) => severity === 'info');
  for (const line of ['kubectl cordon w-1 --dry-run 30', 'kubectl -n shop set image deploy/web web=x:2 --dry-run 30'])
    assert.not.ok(passes(line), line);
  for (const line of ['kubectl cordon --dry-run w-1', 'kubectl delete pod --dry-run web-1', 'kubectl label node w-1 --dry-run a=b'])
    assert.ok(passes(line), line);
});

test('a wait with a limit of zero checks once', () => {
  const wait = 'kubectl -n shop wait --for=condition=Ready pod -l app=web --timeout=0';
  assert.match(findingsOf(script('kubectl -n shop delete pod web-1', wait)), /deadline-too-short:3 this check is made once/);
});

test('rollout status ends at the progress deadline, unless each pod starts within it', () => {
  const rollout = (minStartSeconds: number, option: string) =>
    findingsOf({
      ...script('kubectl -n shop rollout restart deployment/slow', `kubectl -n shop rollout status deployment/slow ${option}`),
      'cluster.json': clusterWith([deployment('slow', [1, 2, 3], { minStartSeconds })]),
    });
  assert.match(rollout(720, '--timeout=60m'), /deadline-too-short:3 this step gives up after 10m/);
  assert.is(rollout(400, ''), '');
});

const play = (...tasks: string[]): Files => ({
  'plan.yml': ['- hosts: w-1', '  tasks:', ...tasks.map((task) => `    - { ${task} }`), ''].join('\n'),
  'hosts.ini': '[workers]\nw-[1:4]\n',
});
const drainTask = (seconds: number): string =>
  `k8s_drain: { name: w-1, delete_options: { ignore_daemonsets: true, wait_timeout: ${seconds} } }, delegate_to: localhost`;
const UNCORDON = 'k8s_drain: { name: w-1, state: uncordon }, delegate_to: localhost';

long(test)('a wait without retries left lets the play go on if failed_when says so', () => {
  const waiting = (more: string) => ({
    'plan.yml': `- hosts: workers
  serial: 1
  tasks:
    - { command: 'kubectl drain {{ inventory_hostname }} --ignore-daemonsets', delegate_to: localhost }
    - reboot:
    - { command: 'kubectl wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=60s', delegate_to: localhost, register: r, until: r.rc == 0, retries: 20${more} }
    - { command: 'kubectl uncordon {{ inventory_hostname }}', delegate_to: localhost }
`,
    'hosts.ini': '[workers]\nw-[1:4]\n',
  });
  assert.match(findingsOf(waiting(', failed_when: false')), /plan\/wrong-wait:6 .*the plan goes on/);
  assert.not.match(findingsOf(waiting('')), 'plan/wrong-wait');
});

long(test)('failed_when is judged on the last attempt of a wait, whose command may have succeeded', () => {
  const GET = 'kubectl get node {{ inventory_hostname }} --no-headers';
  const goesOn = (shell: string, until: string, failed_when: string | false, check = 'false') =>
    findingsOf({
      'plan.yml': `- hosts: workers
  serial: 1
  tasks:
    - { command: 'kubectl drain {{ inventory_hostname }} --ignore-daemonsets', delegate_to: localhost }
    - reboot:
    - ${JSON.stringify({ shell, delegate_to: 'localhost', register: 'r', until, retries: 200, failed_when })}
    - ${JSON.stringify({ fail: { msg: 'down' }, when: check })}
    - { command: 'kubectl uncordon {{ inventory_hostname }}', delegate_to: localhost }
`,
      'hosts.ini': '[workers]\nw-[1:4]\n',
    }).includes('and the plan goes on');
  assert.ok(goesOn(GET, "' Ready' in r.stdout", 'r.rc != 0'));
  assert.ok(goesOn(GET, "' Ready' in r.stdout", false, 'r.rc != 0'));
  assert.not.ok(goesOn(GET, "' Ready' in r.stdout", "' Ready' not in r.stdout"));
  assert.not.ok(goesOn(GET, "' Ready' in r.stdout", false, "' Ready' not in r.stdout"));
  assert.not.ok(goesOn(`${GET} | grep -w Ready`, "r.stdout != ''", 'r.rc != 0'));
});

test('k8s_drain fails at a refused eviction, unless its task is retried', () => {
  const pods = ['a', 'b'].map((name) => ({ name, node: 'w-1' }));
  const cluster = { 'cluster.json': clusterWith([deployment('api', [1, 2], { pods })]) };
  assert.match(findingsOf({ ...play(drainTask(600), UNCORDON), ...cluster }), /drain\/refused:3 k8s_drain does not retry .* shop\/api/);
  const retried = `${drainTask(600)}, register: drained, until: drained is succeeded, retries: 60, delay: 10`;
  assert.not.match(findingsOf({ ...play(retried, UNCORDON), ...cluster }), /drain\/refused|drain-failed/);
});

test('k8s_drain goes on at its wait_timeout', () => {
  const cluster = { 'cluster.json': clusterWith([deployment('api', [1, 2], { terminationGracePeriodSeconds: 300 })]) };
  assert.match(findingsOf({ ...play(drainTask(30), 'reboot: {}', UNCORDON), ...cluster }), /grace-cut-short:3 .*shop\/api/);
  assert.not.match(findingsOf({ ...play(drainTask(600), 'reboot: {}', UNCORDON), ...cluster }), /grace-cut-short/);
});

test('the delay of the reboot module counts towards its timeout', () => {
  const reboot = (timeout: number) =>
    findingsOf(play(drainTask(600), `reboot: { reboot_timeout: ${timeout}, pre_reboot_delay: 300 }`, UNCORDON));
  assert.match(reboot(330), /deadline-too-short:4/);
  assert.not.match(reboot(1500), /deadline-too-short/);
});

long(test)('any_errors_fatal ends the play after always, as in ansible-core 2.20', () => {
  const kubectl = (args: string) => `{ command: "kubectl ${args}", delegate_to: localhost }`;
  const wait = (state: string, limit: string) =>
    kubectl(`wait --for=condition=Ready=${state} node/{{ inventory_hostname }} --timeout=${limit}`);
  const block = (limit: string) => [
    kubectl('drain {{ inventory_hostname }} --ignore-daemonsets'),
    '{ shell: reboot, async: 1, poll: 0 }',
    wait('Unknown', '10m'),
    wait('True', limit),
    kubectl('uncordon {{ inventory_hostname }}'),
    kubectl('-n shop rollout status deployment/web --timeout=10m'),
  ];
  const findings = (limit: string) =>
    findingsOf({
      ...play(),
      'plan.yml': `- hosts: workers\n  serial: 2\n  any_errors_fatal: true\n  tasks:\n    - block: [${block(limit).join(', ')}]\n      always: [debug: {}]\n`,
    });
  assert.match(findings('30s'), /deadline-too-short/);
  assert.not.match(findings('10m'), /deadline-too-short/);
});

test('a called task ends at its first failure, even if its caller ignores that', () => {
  const work = (more: string) => `[{ cmd: kubectl drain w-1 --ignore-daemonsets${more} }, ssh w-1 sudo reboot]`;
  const taskfile = `version: '3'\ntasks:\n  tolerant: { cmds: [{ task: node, ignore_error: true }] }\n  node: { cmds: ${work('')} }\n  careless: { cmds: ${work(', ignore_error: true')} }\n`;
  assert.not.match(findingsOf({ ...script('task tolerant'), 'Taskfile.yml': taskfile }), /drain\/failure-ignored/);
  assert.match(findingsOf({ ...script('task careless'), 'Taskfile.yml': taskfile }), /drain\/failure-ignored/);
});

test('a template whose tags can join two lines must be rendered first', () => {
  const output = (text: string) => run({ 'plan.sh.j2': `${text}\nkubectl uncordon w-1\n` }, 'lint', '--var', 'drain=true').stdout;
  for (const text of [
    '# first\n{%- if drain %}\nkubectl cordon w-1\n{% endif %}',
    'kubectl cordon w-1 {# first #}',
    'kubectl cordon {{- node }}',
  ])
    assert.match(output(text), /trimming of white space/, text);
  assert.not.match(output('# first\n{% if drain -%}\nkubectl cordon w-1\n{% endif %}'), /trimming of white space/);
});

test('a copy among the static Pod manifests is a mistake, unless it is hidden or removed at once', () => {
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
  const onServer = (...lines: string[]) => findingsOf(script(...lines.map((line) => `ssh cp-1 "sudo ${line}"`)));
  const edit = `sed -i.bak s/--v=1/--v=2/ ${manifest}`;
  for (const line of [edit, `cp ${manifest} ${manifest}.bak`, `mv ${manifest} ${manifest}.off`, `cp -b /root/new.yaml ${manifest}`])
    assert.match(onServer(line), /invalid-command:2 the kubelet also reads/, line);
  assert.not.match(onServer(edit, `rm ${manifest}.bak`), /also reads/);
  assert.not.match(onServer(`cp ${manifest} /etc/kubernetes/manifests/.scheduler.bak`), /also reads/);
  assert.match(findingsOf(play(`replace: { path: ${manifest}, regexp: a, replace: b, backup: true }`)), /also reads the backup/);
});

test('quoted text does not pass a variable to a remote shell', () => {
  const remote = (delimiter: string) => findingsOf(script('node=w-3', `ssh cp-1 bash <<${delimiter}`, 'kubectl uncordon $node', 'END'));
  assert.match(remote("'END'"), /invalid-command:\d \$node is empty on the remote host/);
  assert.not.match(remote('END'), /invalid-command/);
});

test('nothing marks a node NotReady while the only API server is down', () => {
  const single = withSpec(({ nodes }) => ({
    nodes: nodes.slice(0, 1),
    workloads: [],
    services: [],
    controlPlane: { installer: 'kubeadm' },
  }));
  const edit = 'ssh cp-1 sudo sed -i s/v1.34.3/v1.34.4/ /etc/kubernetes/manifests/kube-apiserver.yaml';
  const findings = findingsOf({ ...script(edit, 'sleep 30', 'until kubectl get --raw /readyz; do sleep 2; done'), ...single });
  assert.match(findings, /api-unavailable/);
  assert.not.match(findings, /node-not-ready/);
});

long(test)('a call needs the API server that the script has just signalled', () => {
  const call = (server: string) =>
    findingsOf(
      script('kubectl cordon cp-1', 'ssh cp-1 sudo pkill kube-apiserver', `kubectl --server https://${server}:6443 uncordon cp-1`),
    );
  assert.match(call('cp-1'), /plan\/call-fails:4/);
  assert.not.match(call('cp-2'), /plan\/call-fails/);
});

test('an upgrade to another version renews the certificates of the components on its node', () => {
  const warns = (args: string, name = 'scheduler.conf', node = 'cp-1') =>
    findingsOf({
      ...script(`ssh cp-1 sudo kubeadm upgrade apply -y ${args}`),
      ...withSpec(() => ({ certificates: [{ name, node, notAfter: '2026-11-28' }] })),
    }).includes('certificate/ends-with-the-change');
  assert.not.ok(warns('v1.34.4'));
  const kept = [
    warns('v1.34.3'),
    warns('v1.34.4 --certificate-renewal=0'),
    warns('v1.34.4', 'etcd-peer'),
    warns('v1.34.4', 'admin.conf', 'cp-2'),
  ];
  assert.equal(kept, [true, true, true, true]);
});

long(test)('talosctl must not upgrade through the endpoint of the cluster', () => {
  const talos = withSpec(() => ({ controlPlane: { installer: 'talos', endpoint: '192.0.2.100:6443' } }));
  const upgrade = (address: string) => findingsOf({ ...script(`talosctl -n cp-1 -e ${address} upgrade-k8s --to 1.34.4`), ...talos });
  assert.match(upgrade('192.0.2.100'), /uses 192.0.2.100, the endpoint/);
  assert.not.match(upgrade('cp-1'), /the endpoint/);
});

test('a node takes only one NodeMaintenance, which cannot change its node', () => {
  const apply = (name: string, node: string) =>
    `kubectl apply -f - <<END\napiVersion: nodemaintenance.medik8s.io/v1beta1\nkind: NodeMaintenance\nmetadata: { name: ${name} }\nspec: { nodeName: ${node} }\nEND`;
  assert.match(findingsOf(script(apply('a', 'w-3'), apply('b', 'w-3'))), /refuses this NodeMaintenance: w-3 already has a/);
  assert.match(findingsOf(script(apply('a', 'w-3'), apply('a', 'w-4'))), /cannot change its node/);
  assert.not.match(findingsOf(script(apply('a', 'w-3'), apply('b', 'w-4'))), /refuses/);
});

const K3S = withSpec(({ nodes }) => ({ nodes: nodes.filter(({ name }) => name !== 'cp-3') }), clusterWith([], 'v1.34.2+k3s1'));

long(test)('a deleted machine keeps its vote, unless k3s has removed its member with its Node', () => {
  assert.match(findingsOf({ ...script('hcloud server delete cp-2'), ...K3S }), /etcd-no-quorum/);
  assert.not.match(findingsOf({ ...script('kubectl delete node cp-2', 'hcloud server delete cp-2'), ...K3S }), /etcd-no-quorum|input\//);
  assert.match(findingsOf(script('kubectl delete node cp-2 cp-3', 'hcloud server delete cp-2 cp-3')), /etcd-no-quorum/);
});

test('a new k3s server with --cluster-init founds another cluster', () => {
  const install = (host: string, option: string) =>
    findingsOf({
      ...script(`ssh ${host} 'curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.34.2+k3s1 sh -s - server ${option}'`),
      ...K3S,
    });
  assert.match(install('cp-4', '--cluster-init'), /founds a new cluster/);
  assert.not.match(install('cp-4', '--server https://cp-1:6443') + install('cp-1', '--cluster-init'), /founds a new cluster/);
});

test('all members must restore the same snapshot, and none is advised to do so alone', () => {
  const members = [1, 2, 3].map((n) => ({ name: `etcd-${n}` }));
  const onEach = (command: string) => `for h in etcd-1 etcd-2 etcd-3; do ssh $h sudo ${command}; done`;
  const peers = members.map(({ name }) => `${name}=https://${name}:2380`).join();
  const restore = (...preparation: string[]) => ({
    ...script(
      ...preparation,
      onEach('systemctl stop etcd'),
      onEach('rm -rf /var/lib/etcd'),
      onEach(`etcdutl snapshot restore /root/a.db --data-dir /var/lib/etcd --name $h --initial-cluster ${peers}`),
      onEach('systemctl start --no-block etcd'),
    ),
    ...withSpec(() => ({ etcd: { topology: 'external', members } })),
  });
  const save = 'etcdctl snapshot save /root/a.db';
  assert.match(findingsOf(restore(onEach(save))), /restore different snapshots/);
  assert.match(findingsOf(restore()), /does not show that these files are equal/);
  const sound = restore(`ssh etcd-1 sudo ${save}`, 'for h in etcd-2 etcd-3; do scp -3 etcd-1:/root/a.db $h:/root/a.db; done');
  assert.not.match(findingsOf(sound), /snapshot|input\/|too-many|not-undone/);
  assert.not.match(run(sound, 'lint', '--verbose').stdout, /one (?:\w+ )*at a time|before the next/);
});

test.run();
