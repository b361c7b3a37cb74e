/** A wrapper means the same in a script and in a `run` step. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { wrappers } from '../../../../src/input/runbooks/commands/programs/wrappers.js';
import { outline } from '../shell-outline.js';
import { readSteps, run } from './helpers.js';

const test = suite('wrappers');

/** What follows the name of each wrapper; `%` stands for the command. */
const CALLS = {
  'nohup builtin busybox doas setsid exec command unbuffer chronic caffeinate proxychains proxychains4': ['%'],
  sudo: ['%', '-E -u root %', '-i %', 'A=1 %'],
  su: ['- root -c "%"'],
  runuser: ['-u ops -- %', '-l ops -c "%"'],
  script: ['-qc "%" /dev/null'],
  env: ['-C /tmp A=1 %'],
  time: ['-p %'],
  nice: ['-n 5 %', '-10 %'],
  ionice: ['-c3 %'],
  stdbuf: ['-oL %'],
  sshpass: ['-e %'],
  'timeout gtimeout': ['-k 5 60 %'],
  flock: ['/tmp/l %', '-n /tmp/l -c "%"'],
  chroot: ['/host %'],
  nsenter: ['-t 1 -m -u -i -n -p -- %'],
  watch: ['-n 5 %', '"%"'],
  setpriv: ['--reuid 0 %'],
  'uv poetry pipenv devbox pixi': ['run %', 'run -- %'],
  direnv: ['exec . %'],
  mise: ['x node@22 -- %'],
  'op doppler infisical': ['run --env-file x -- %'],
  'aws-vault': ['exec prod -- %'],
  gum: ['spin --title Draining -- %'],
  nix: ['develop .#ops -c %'],
  sops: ['exec-env secrets.yaml "%"'],
  'kubecolor microk8s.kubectl': ['drain NODE'],
};
const GNU = 'gdate gsed ggrep gsort ghead gtail gxargs greadlink';

const commandsOf = (names, calls, node) =>
  names.split(' ').flatMap((name) => calls.map((call) => `${name} ${call.replace('%', 'kubectl drain NODE').replace('NODE', node)}`));

test('every wrapper is followed in plans and in scripts', () => {
  assert.equal([...Object.keys(CALLS), GNU].join(' ').split(' ').sort(), Object.keys(wrappers()).join(' ').split(' ').sort());
  for (const [names, calls] of Object.entries(CALLS)) {
    for (const command of commandsOf(names, calls, 'worker-1')) assert.is(outline(command), 'drain worker-1', command);
    for (const command of commandsOf(names, calls, 'w-1')) assert.equal(readSteps(run(command)).lines, ['drain w-1'], command);
  }
  for (const name of GNU.split(' ').filter((one) => one !== 'gxargs')) {
    assert.is(outline(`${name} x`), outline(`${name.slice(1)} x`), name);
    assert.equal(readSteps(run(`${name} x`)), readSteps(run(`${name.slice(1)} x`)), name);
  }
});

test('every remote execution tool is followed in plans and in scripts', () => {
  for (const command of [
    'ssh NODE reboot',
    'autossh -M 0 NODE reboot',
    'pdsh -w NODE reboot',
    'parallel-ssh -H NODE reboot',
    'vagrant ssh NODE -c reboot',
    'tsh ssh NODE reboot',
    'salt NODE system.reboot',
    'gcloud compute ssh NODE --command reboot',
    'kubectl node-shell NODE -- reboot',
    'kubectl debug node/NODE -- chroot /host reboot',
    'ssh NODE systemd-run reboot',
    'echo NODE | gxargs -I% ssh % reboot',
  ]) {
    assert.match(outline(command.replace('NODE', 'worker-1')), /^reboot&? worker-1$/, command);
    assert.equal(readSteps(run(command.replace('NODE', 'w-1'))).lines, ['reboot w-1'], command);
  }
});

test('a wrapper with an unknown flag is an error in plans and in scripts if its command looks disruptive', () => {
  assert.is(outline('flock --frob /tmp/l kubectl drain worker-1'), 'run');
  assert.match(readSteps(run('flock --frob /tmp/l kubectl drain w-1')).findings.join(), /^error/);
});

test.run();
