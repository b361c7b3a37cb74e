/** Every form that `--emit` can print, on a real control plane. Two emulated hosts pose as its nodes. The tests run in order. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { locate } from '../kubernetes/procedure/stubs.js';
import { long, pairsOf, sampleOf } from '../long.js';
import { requires } from '../requires.js';
import { missing } from './controllers/control-plane.js';
import { hasSshd, resetRoot } from './scripts/sshd.js';
import { type LoopLab, NODES, startLoopLab } from './scripts/wave-loop.js';

const all = suite('lab: the forms of emitted scripts');
const test = requires(
  all,
  'a control plane, sshd and ansible-playbook',
  !missing() && hasSshd() && locate('ansible-playbook') !== undefined,
);

const SERVERS = NODES.slice(1);
const LANGUAGES = ['shell', 'ansible'];
let lab: LoopLab;

const hostFile = (name: string) => join(lab.hosts.folder, name);
const runAs = (language: string, text: string, ofScript: string[], ofPlaybook: string[]) =>
  language === 'shell' ? lab.bash(text, ofScript) : lab.play(text, ...ofPlaybook);
const planWith = (command: string) => `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - each: { nodes: [worker-1] }
      steps: [{ action: drain }, { action: run, command: ${JSON.stringify(command)}, gate: node-ready }, { action: uncordon }]
`;

async function printedBy(command: string, language: string) {
  const { stdout, output } = await lab.bash(`cd "$HOSTS/input" && premortem ${command} --fail-on never --emit ${language}`);
  assert.ok(stdout, `${command}: ${output}`);
  return stdout;
}

test('a dry run makes no write to the API and runs no work', async () => {
  lab = await startLoopLab();
  await lab.bash(`kubectl label node ${SERVERS.join(' ')} node-role.kubernetes.io/control-plane=; mkdir "$HOSTS/input"`);
  await lab.bash('premortem collect -o "$HOSTS/input/cluster.json"');
  // The lab has no pod of etcd to run etcdctl in.
  const kubectl = `#!/bin/sh\n[ "$3" != exec ] || exec echo "$*" >>"$HOSTS/etcd.log"\nexec ${locate('kubectl')} "$@"\n`;
  writeFileSync(hostFile('bin/kubectl'), kubectl, { mode: 0o755 });
  writeFileSync(hostFile('input/plan.yaml'), planWith('patch-host && reboot'));
  const writes = lab.writes();
  assert.ok(writes.length > 0);
  const commands = [
    `waves cluster.json --prepare --run 'kubectl label node "$NODE" a=b' --run 'patch-host && reboot' --run patch-host`,
    'waves cluster.json --to 1.35',
    'fix plan.yaml cluster.json',
    'waves cluster.json --to 1.35 --window 1m --part 1',
    'fix cluster.json --run "kubectl drain worker-1 --ignore-daemonsets" --run "ssh worker-1 sudo reboot"',
  ];
  for (const [command, language] of pairsOf(sampleOf(commands, 2), LANGUAGES.toReversed())) {
    const text = await printedBy(command, language);
    const args = command.startsWith('waves') ? ['--yes', '--dry-run'] : ['--dry-run'];
    const { status, output } = await runAs(language, text, args, ['--check', '-e', 'assume_yes=true']);
    assert.equal([status, lab.writes(), NODES.flatMap(lab.callsOn)], [0, writes, []], `${command}: ${output}`);
  }
});

long(test)('what fix prints refuses another cluster, an unknown argument, and a dry run that it does not have', async () => {
  const writes = lab.writes();
  for (const language of LANGUAGES) {
    const text = await printedBy('fix plan.yaml cluster.json', language);
    const { status, output } = await runAs(language, text.replace(/\w{8}(-\w{4}){3}-\w{12}/, 'other'), [], []);
    assert.equal([status === 0, output.includes('The current context is not the cluster')], [false, true], output);
    if (language === 'shell') assert.is((await lab.bash(text, ['--dryrun'])).status, 2);
  }
  writeFileSync(hostFile('input/own.sh'), '#!/bin/bash\n[ -e skip ] || kubectl cordon worker-1\n');
  const own = await lab.bash(await printedBy('fix own.sh cluster.json', 'shell'), ['--dry-run']);
  assert.equal([own.status, lab.writes()], [2, writes], own.output);
});

for (const language of LANGUAGES) {
  long(test)(`fix keeps the folder and the condition of a command in ${language}, whether or not it reboots`, async () => {
    writeFileSync(
      hostFile('input/plan.yaml'),
      planWith(`cd /usr && record "$PWD" bi? {a,b} && if [[ -e ${hostFile('needed')} ]]; then reboot; fi`),
    );
    const text = await printedBy('fix plan.yaml cluster.json', language);
    for (const reboots of [['reboot'], []]) {
      await lab.reset();
      if (reboots.length > 0) writeFileSync(hostFile('needed'), '');
      const { status, output } = await runAs(language, text, [], []);
      rmSync(hostFile('needed'), { force: true });
      const outcome = [status, lab.callsOn('worker-1'), lab.hosts.isDown('worker-1'), await lab.cordoned()];
      assert.equal(outcome, [0, ['record /usr bin a b', ...reboots], false, []], output);
    }
  });

  long(test)(`${language} keeps a node out of its load balancer until its work has succeeded`, async () => {
    await lab.reset();
    const own = ['leave', 'join'].flatMap((verb) => [
      `--${verb}-balancer`,
      `echo '${verb} {{ pool }}' \\\n  "$NODE" >>"$HOSTS/${language}.pool"`,
    ]);
    const text = await lab.emit(['worker-1', '--fail-on', 'never', ...own], language, ['--run', 'patch-host']);
    writeFileSync(hostFile('worker-1.fails'), '');
    await runAs(language, text, ['--yes'], ['-e', 'assume_yes=true']);
    rmSync(hostFile('worker-1.fails'));
    const { status, output } = await runAs(language, text, ['--yes'], ['-e', 'assume_yes=true']);
    const expected = ['leave', 'leave', 'join'].map((verb) => `${verb} {{ pool }} worker-1\n`).join('');
    assert.equal([status, readFileSync(hostFile(`${language}.pool`), 'utf8')], [0, expected], output);
  });

  long(test)(`${language} reboots no host that would not come back, unless the operator accepts that`, async () => {
    await lab.reset();
    const link = `${hostFile('worker-1.root')}/etc/systemd/system/multi-user.target.wants/kubelet.service`;
    const text = await lab.emit(['worker-1', '--fail-on', 'never'], language, ['--run', `rm -f ${link}`, '--reboot']);
    const stopped = await runAs(language, text, ['--yes'], ['-e', 'assume_yes=true']);
    assert.equal([stopped.status > 0, lab.hosts.reboots, await lab.cordoned()], [true, [], ['worker-1']], stopped.output);
    assert.match(stopped.output, 'sudo systemctl enable kubelet.service');
    const accept = ['--accept', '*kubelet.service*'];
    const options = `{"assume_yes": true, "next_options": "--accept '${accept[1]}'"}`;
    const accepted = await runAs(language, text, ['--yes', ...accept], ['-e', options]);
    assert.equal([accepted.status, lab.hosts.reboots], [0, ['worker-1']], accepted.output);

    await lab.reset();
    const dryRun = await runAs(language, text, ['--dry-run'], ['--check']);
    resetRoot(hostFile('worker-1'));
    assert.equal([dryRun.status > 0, /kubelet.service runs but is not enabled/.test(dryRun.output)], [true, true], dryRun.output);
  });

  long(test)(`an API server that ${language} has stopped is started again if the work fails, or does not reboot`, async () => {
    await lab.reset();
    const text = await printedBy(
      `waves worker-2 cluster.json --tolerate 2h --run 'patch-host && if [ -e /needed ]; then reboot; fi'`,
      language,
    );
    // Nothing in the lab needs the precaution, so it is added to the forecast of a run that ends before its first wave.
    await runAs(language, text, ['--yes', '--deadline=1m'], ['-e', 'assume_yes=true next_options=--deadline=1m']);
    await lab.bash(`sed -i 's/"precautionNames": \\[\\]/"precautionNames": ["stop-api-server"]/' .premortem-waves-*/*/forecast.json`);
    const calls = ['systemctl stop kubelet', 'pkill -x kube-apiserver', 'patch-host', 'systemctl start kubelet'];
    writeFileSync(hostFile('worker-2.fails'), '');
    const failed = await runAs(language, text, ['--yes'], ['-e', 'assume_yes=true']);
    assert.equal([failed.status === 0, lab.callsOn('worker-2')], [false, calls], failed.output);
    rmSync(hostFile('worker-2.fails'));
    const { status, output } = await runAs(language, text, ['--yes'], ['-e', 'assume_yes=true']);
    assert.equal([status, lab.callsOn('worker-2').slice(4, 8), await lab.cordoned()], [0, calls, []], output);
  });
}

long(test)('a manual upgrade waits for the operator on each node, and no backup has the name of another', async () => {
  const command = 'waves cluster.json --to 1.35 --window 1m --part 1';
  await lab.reset();
  const unattended = await lab.play(await printedBy(command, 'ansible'), '-e', 'assume_yes=true');
  assert.equal([unattended.status, /Upgrade control-plane to .* on worker-2/.test(unattended.output)], [2, true], unattended.output);
  const { status, output } = await lab.bash(await printedBy(command, 'shell'), ['--yes'], 'y\ny\n');
  assert.equal([status, output.match(/(?<=Confirmed: .* on )\S+/g)], [0, SERVERS], output);
  assert.is(new Set(readFileSync(hostFile('etcd.log'), 'utf8').match(/snapshot save \S+/g)).size, 2);
});

long(test)('kubeadm applies an upgrade on the first control-plane node, and follows on the other', async () => {
  await lab.reset();
  const patch = { status: { nodeInfo: { osImage: 'Ubuntu 24.04 LTS' } } };
  for (const name of NODES) await lab.plane.call('PATCH', `/api/v1/nodes/${name}/status`, patch, 'application/merge-patch+json');
  const { status, output } = await lab.bash(await printedBy('waves cluster.json --to 1.35.0 --control-plane only', 'shell'), ['--yes']);
  const upgrades = NODES.map((name) => lab.callsOn(name).filter((call) => call.startsWith('kubeadm')));
  assert.equal([status, upgrades], [0, [[], ['kubeadm upgrade apply -y v1.35.0'], ['kubeadm upgrade node']]], output);
});

all.after(() => lab?.stop());

all.run();
