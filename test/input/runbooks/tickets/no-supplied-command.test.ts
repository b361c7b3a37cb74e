import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { put } from '../../../cli/git.js';
import { folderWith, premortem } from '../../../cli/premortem.js';
import { CLUSTER, stepsOf } from '../helpers.js';
import { en } from '../../../../src/input/runbooks/markdown/words/en.js';
import { zh } from '../../../../src/input/runbooks/markdown/words/zh.js';
import { fence, inventoryOf, poolsOf } from './helpers.js';
import { long, longExcept } from '../../../long.js';

const manifest = (group, kind, spec) => fence(`apiVersion: ${group}\nkind: ${kind}\nmetadata: { name: main }\nspec: ${spec}`, 'yaml');
const TUPPR = manifest('tuppr.home-operations.com/v1alpha1', 'TalosUpgrade', '{ talos: { version: v1.12.1 } }');
const upgradePlan = (upgrade) =>
  manifest('upgrade.cattle.io/v1', 'Plan', `{ version: v1.35.1, nodeSelector: { matchLabels: { pool: a } }, upgrade: ${upgrade} }`);
const PATCH = '1. Drain worker-1.\n2. Patch worker-1.\n3. Run `apt-get update` on worker-1.\n4. Reboot it.\n5. Uncordon it.\n';

/** With two control-plane nodes fewer, an upgrade of all nodes has far fewer scenarios. */
const SMALL = CLUSTER.replace(/.*name: (?:cp-[23]|worker-4).*\n/g, '');

const commandsIn = (value) =>
  Object.entries(value).flatMap(([key, inner]) =>
    key === 'command' ? inner : inner && typeof inner === 'object' ? commandsIn(inner) : [],
  );

/** Returns the number of steps. */
function checkCommands(file, text, inventory = null) {
  const { steps } = stepsOf(file, text, { inventory });
  for (const command of commandsIn(steps)) assert.ok(text.includes(command) || command.startsWith('# no command: '), `${text}: ${command}`);
  return steps.length;
}

long(test)('no word of the vocabulary gives a command', () => {
  const listed = 'uncordon cordon drain evict reboot restart shutdown start stop upgrade backup wait check other'
    .split(' ')
    .flatMap((action) => [en[action], zh[action]].flatMap((entry) => (typeof entry === 'string' ? entry.split(/,\s+/) : [])));
  const others = ['patch', 'apply OS updates on', 'update the kernel on', '打补丁', '升级内核', 'back up etcd on', 'power on', 'wait for'];
  const sentences = [...listed, ...others, 'upgrade kubelet to v1.35.0 on', 'restart etcd on'].map((verb) => `${verb} cp-1`);
  const read = sentences.filter((sentence) => checkCommands('a.md', sentence) + checkCommands('a.csv', `Action\n${sentence}`) > 0);
  assert.ok(read.length > 40, String(read.length));
});

for (const [text, inventory] of [
  [TUPPR],
  [TUPPR, inventoryOf('v1.34.2', 'name: only, roles: [control-plane]')],
  [upgradePlan('{ image: talosctl, args: [upgrade] }')],
  [upgradePlan('{ image: rancher/k3s-upgrade }')],
  ['Upgrade the node groups.', poolsOf('eks.amazonaws.com/nodegroup')],
  [fence('cluster_version = "1.34"', 'hcl'), poolsOf('pool')],
  [`On cp-1:${fence('kubeadm upgrade apply v1.35.0')}Repeat for the other masters.`],
  [`${fence('ssh cp-1 poweroff')}Restore power.`],
])
  test(`the steps have only the commands of ${JSON.stringify(text)}`, () => assert.ok(checkCommands('a.md', text, inventory) > 0));

function outputsOf(text, use) {
  const { folder, remove } = folderWith({ 'cluster.yaml': CLUSTER, 'a.md': text });
  try {
    use((command, ...args) => premortem([command, 'a.md', 'cluster.yaml', ...args], { cwd: folder }).stdout, folder);
  } finally {
    remove();
  }
}

for (const [text, supplied, prompt] of [
  [PATCH.replace(/3\..*\n/, ''), /apt-get/, /upgrade packages/],
  [TUPPR, /talosctl upgrade/, /upgrade Talos/],
])
  longExcept(test, ['/apt-get/'])(`no output has ${supplied}, and a script leaves the work to the operator`, () =>
    outputsOf(text, (run, folder) => {
      put(folder, { 'cluster.yaml': SMALL });
      for (const args of [['import'], ['lint', '--verbose'], ['lint', '-f', 'json'], ['lint', '-f', 'html'], ['simulate'], ['fix']]) {
        const output = run(...args);
        assert.ok(output, args.join(' '));
        assert.not.match(output, supplied, args.join(' '));
      }
      put(folder, { 'plan.yaml': run('import').replace(/ {2}unresolved:[^]*/, '') });
      for (const language of ['shell', 'ansible']) {
        const { stdout } = premortem(['fix', 'plan.yaml', 'cluster.yaml', '--emit', language, '--fail-on', 'never'], { cwd: folder });
        assert.not.match(stdout, supplied);
        assert.match(stdout, new RegExp(`On .*, ${prompt.source}`));
      }
    }),
  );

test('no script does the work of a controller', () =>
  outputsOf(upgradePlan('{ image: rancher/k3s-upgrade }'), (_, folder) => {
    const { stdout, stderr } = premortem(['fix', 'a.md', 'cluster.yaml', '--emit', 'shell', '--fail-on', 'never'], { cwd: folder });
    assert.is(stdout, '');
    assert.match(stderr, /a\.md:3: an upgrade that a controller performs/);
  }));

// The values are those of b3d025f5.
test('patching keeps its released fingerprints and the key of its answer', () =>
  outputsOf(PATCH, (run, folder) => {
    const fingerprints = () => JSON.parse(run('lint', '-f', 'json')).findings.map(({ fingerprint }) => fingerprint);
    const [guess, note] = ['cda8d3c904d67fe0', '2163e4c7900e25fb'];
    assert.equal(
      fingerprints().filter((one) => one === guess || one === note),
      [guess, note],
    );
    assert.match(run('import'), 'id: run-apt-get-worker-1.2');
    put(folder, { 'a.md.answers.yaml': 'g1377e258409: confirm\n' });
    assert.not.ok(fingerprints().includes(guess));
  }));

test.run();
