/** The rows that say what a command does to a machine, and the programs that only work on files. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import '../../../../src/plugins/registry/all.js';
import { parseCommand } from '../../../../src/input/runbooks/commands/parse.js';
import { partsOfCommand } from '../../../../src/input/runbooks/paths/effects.js';
import { DRAIN, type Files, lint, loop, PAUSE, READY, UNCORDON, WORKERS } from '../../../advice/mistakes/cluster.js';
import { readSteps, run } from '../commands/helpers.js';
import { play, readPlaybook, timeline } from '../ansible/helpers.js';

const test = suite('commands for machines and for files');

const REDFISH = 'https://w-2-bmc/redfish/v1/Systems/1/Actions/ComputerSystem.Reset';

for (const [command, line] of [
  ['ilorest reboot --url https://w-2-ilo', 'reboot w-2'],
  ['ssh root@w-2-idrac racadm serveraction powerdown', 'shutdown w-2'],
  [`curl -sk -d '{"ResetType": "GracefulRestart"}' ${REDFISH}`, 'reboot w-2'],
  ['VBoxManage controlvm w-2 poweroff', 'shutdown w-2'],
  ['xe vm-reboot vm=w-2', 'reboot w-2'],
  ['openstack server delete w-1 w-2', 'remove w-1 w-2'],
  ['az vm redeploy -g prod -n w-2', 'reboot w-2'],
])
  test(`${command} is a step`, () => assert.equal(readSteps(run(command)), { lines: [line], findings: [] }));

for (const command of [
  'ilorest reboot --url 192.0.2.9',
  'ilorest reboot',
  'ilorest reboot --later --url w-2-ilo',
  'openstack server rebuild --image new w-2',
  'xe vm-reboot vm=w-2 --multiple',
  'xe vm-reboot vm=w-2 --help',
  'aws ec2 reboot-instances --instance-ids w-2 --dry-run --no-dry-run',
  'rpm-ostree upgrade --soft',
  'qm set 104 --onboot 1 --memory 512',
  'colmena apply --reboot --on @workers',
  `curl -d '{"ResetType": "Nmi"}' ${REDFISH}`,
  `curl -d '{"ResetType": "ForceOff"}' --connect-to ::other ${REDFISH}`,
])
  test(`${command} stays a doubt`, () => assert.is(readSteps(run(command)).findings.length > 0, true));

const effectsOnPaths = (command: string, mentioned?: string) =>
  partsOfCommand(command, { at: { file: 'p.sh', pointer: '' }, host: undefined, mentioned, canFail: false }).map(
    ({ effect, node }) => `${effect} ${node ?? ''}`,
  );

test('on all paths, a command reboots the node that it mentions', () => {
  assert.equal(effectsOnPaths('openstack server rebuild vm-w-2', 'w-2'), ['reboot w-2']);
  assert.equal(effectsOnPaths('virsh reboot --later w-2', 'w-2'), ['reboot w-2']);
  assert.equal(effectsOnPaths('racadm -r 192.0.2.9 serveraction powercycle'), ['unknown ']);
});

test('a switch of NixOS acts on its target host', () => {
  for (const command of ['nixos-rebuild switch --target-host root@w-2', 'colmena apply --on w-2', 'deploy .#w-2'])
    assert.equal(effectsOnPaths(command), ['change w-2'], command);
});

const rulesOf = (files: Files) =>
  lint(files, '--no-mitigations').findings.flatMap(({ rule, severity, doubt }) => (severity === 'info' && !doubt ? [] : rule));
const script = (...body: string[]): Files => ({ 'p.sh': loop(WORKERS, ...body) });

for (const work of [
  'racadm -r "$node-idrac" serveraction powercycle',
  'ssh "$node-idrac" racadm serveraction hardreset',
  './cycle "$node" # premortem: resets $node',
])
  test(`${work} needs a drain and a wait`, () => {
    assert.equal(rulesOf(script(DRAIN, work, PAUSE, READY, UNCORDON)), []);
    assert.ok(rulesOf(script(work, PAUSE, READY)).includes('plan/no-drain'));
    assert.ok(rulesOf(script(DRAIN, work, READY, UNCORDON)).includes('plan/wrong-wait'));
  });

test('a row of the configuration has the same words', () => {
  const rows = { 'premortem.yaml': JSON.stringify({ commands: [{ run: './cycle $node', does: 'resets $node' }] }) };
  assert.equal(rulesOf({ ...script(DRAIN, './cycle "$node"', PAUSE, READY, UNCORDON), ...rows }), []);
  assert.ok(rulesOf({ ...script('./cycle "$node"', PAUSE, READY), ...rows }).includes('plan/no-drain'));
});

test('these words are only for nodes', () => {
  for (const words of ['starts kubelet', 'deletes shop/web', 'reboots $node for 5m'])
    assert.ok(rulesOf(script(`./cycle "$node" # premortem: ${words}`)).includes('input/syntax'), words);
});

test('"stops" still describes the reboot of a management controller, but cannot hide one', () => {
  const around = (work: string) => rulesOf(script(DRAIN, work, PAUSE, READY, UNCORDON));
  assert.equal(around('ilorest reboot --url "$node-ilo" # premortem: stops $node for 8m'), []);
  assert.equal(around('ilorest reboot --url 192.0.2.9 # premortem: stops $node for 8m'), []);
  assert.ok(around('ilorest reboot --url 192.0.2.9 # premortem: changes nothing in the cluster').includes('input/plan'));
  assert.ok(around('ilorest reboot --url cp-1-ilo # premortem: stops $node for 8m').length > 0);
  assert.ok(around('ilorest reboot ForceOff --url "$node-ilo" # premortem: stops $node for 8m').length > 0);
});

for (const [task, steps] of [
  ['ipmi_power: { name: "{{ inventory_hostname }}-bmc", user: a, state: reset }', ['async reboot worker-1']],
  ['redfish_command: { baseuri: worker-2-idrac, category: Systems, command: PowerForceOff }', ['shutdown worker-2']],
  ['redfish_command: { baseuri: worker-2-idrac, category: Manager, command: PowerForceOff }', []],
  ['hpilo_boot: { host: worker-2-ilo, force: true }', ['async reboot worker-2']],
  ['ec2_instance: { instance_ids: [worker-2, worker-3], state: rebooted }', ['async reboot worker-2 worker-3']],
  ['ec2_instance: { instance_ids: [worker-2], state: running, instance_type: small }', []],
] as const)
  test(`${task} is ${steps.length > 0 ? 'a step' : 'a doubt'}`, () => {
    const read = readPlaybook(play('worker-1', `${task}, delegate_to: localhost`));
    assert.equal(timeline(read.steps), steps);
    assert.is(read.problems.length > 0, steps.length === 0);
  });

const looksDisruptive = (command: string) => parseCommand(command).calls.some((call) => call.looksDisruptive);

for (const command of [
  'gzip --rsyncable /srv/reboot-w-2',
  'zip -FS /srv/drain.zip w-2',
  'shred --random-source=/dev/urandom /srv/shutdown-w-2',
  'split --additional-suffix=.part /srv/restart-w-2',
  'unzip -qq -a upgrade-w-2.zip',
  'patch --merge /srv/reboot.sh w-2.diff',
  'cp --parents w-2/notes /srv/reboot',
  'ln -s /srv/reboot-w-2 /srv/latest',
  'tar czf /srv/w-2.tgz --exclude-caches reboot',
  'find /srv -name reboot-w-2 -delete',
  'sha224sum reboot-w-2',
])
  test(`${command} is no possible reboot`, () => {
    assert.not(looksDisruptive(command));
    assert.not.ok(effectsOnPaths(command, 'w-2').some((effect) => effect.startsWith('unknown')));
  });

for (const command of [
  'dd if=b of=/proc/sysrq-trigger',
  'cp b /proc/sysrq-trigger',
  'echo b | tee /proc/sysrq-trigger',
  'echo b > /proc/sysrq-trigger',
  'echo b > /etc/kubernetes/manifests/etcd.yaml',
  'mv --strip-trailing-slashes /etc/kubernetes/manifests/a.yaml /tmp',
  'split --filter=reboot a',
  'split --filt=reboot a',
])
  test(`${command} looks disruptive`, () => assert.ok(looksDisruptive(command)));

test('an option that runs a command leaves a possible reboot', () => {
  for (const command of ['tar xf a.tar --to-command=./job', 'zip -T -TT ./job a.zip a', 'split --filter=./job a'])
    assert.equal(effectsOnPaths(command, 'w-2'), ['unknown w-2'], command);
});

test.run();
