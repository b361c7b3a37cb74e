/** Adds the kind, platform, add-on and balancer of docs/development/recipes.md to a copy of the sources, builds that, and runs its command line. */
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { openResident } from '../cli/resident.js';

const root = fileURLToPath(new URL('../..', import.meta.url));
const textOf = (file) => readFileSync(join(root, file), 'utf8');
const test = suite('the recipes for contributors');
let copy = '';

function write(file, text) {
  mkdirSync(dirname(join(copy, file)), { recursive: true });
  writeFileSync(join(copy, file), text);
}
const document = (kind, spec) => JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'small' }, spec });

const COMMAND = JSON.parse(textOf('package.json')).bin.premortem;
let resident;
const premortem = (...args) =>
  (resident ??= openResident(join(copy, COMMAND, '../cli/run.cjs')))({ args: [...args, 'inventory.yaml'], cwd: copy, env: {} }).stdout;

test.before(() => {
  // Below the project, so that the copy finds its packages.
  mkdirSync(join(root, '.tmp'), { recursive: true });
  copy = mkdtempSync(join(root, '.tmp/recipe-'));
  for (const name of ['src', 'rules', 'package.json', 'tsconfig.json']) cpSync(join(root, name), join(copy, name), { recursive: true });
  for (const [, file, code] of textOf('docs/development/recipes.md').matchAll(/^\/\/ (src\/\S+)\n([^]*?)^```/gm)) write(file, code);
  for (const [registry, list, name, module] of [
    ['input/read/kubectl/kinds.ts', 'const builtInKinds', 'CSI_DRIVERS', 'kubectl/csi-drivers'],
    ['plugins/registry/traits.ts', 'const platforms', 'acme', 'platforms/acme/platform'],
    ['plugins/registry/traits.ts', 'const addons', 'acmeDb', 'addons/acmedb/acmedb'],
    ['plugins/registry/traits.ts', 'const balancers', 'acmeLb', 'balancers/acme-lb/vendor'],
  ]) {
    const listed = readFileSync(join(copy, 'src', registry), 'utf8').replace(new RegExp(String.raw`${list}.*? \[`), `$&${name},`);
    write(`src/${registry}`, `import { ${name} } from '../${module}.js';\n${listed}`);
  }
  write('src/input/read/schema/inventory.json', textOf('src/input/read/schema/inventory.json').replace('"azure-lb",', '$& "acme-lb",'));
  for (const tool of [['src/tooling/generate.ts'], ['src/tooling/build.ts', '--cli-only']])
    execFileSync(process.execPath, ['--import', 'tsx', ...tool], { cwd: copy });
  const nodes = [
    { name: 'cp', count: 3, roles: ['control-plane'] },
    { name: 'web', count: 4, labels: { 'acme.example/pool': 'web' } },
  ];
  const pods = [1, 2, 3].map((number) => ({ name: `orders-${number}`, node: `web-${number}` }));
  const workloads = [
    { kind: 'StatefulSet', name: 'orders', namespace: 'shop', replicas: 3, labels: { 'acme.example/database': 'orders' }, pods },
  ];
  const loadBalancers = [{ name: 'api', vendor: 'acme-lb', fronts: 'kube-apiserver', members: ['cp-1', 'cp-2', 'cp-3'] }];
  const spec = { kubernetesVersion: 'v1.33.1+acme1', etcd: { topology: 'stacked' }, nodes, workloads, loadBalancers };
  write('inventory.yaml', document('ClusterInventory', spec));
});
test.after(() => rmSync(copy, { recursive: true, force: true }));

test('on a new platform, a script stops the unit that the node runs, and etcd with it', () => {
  write('stop.sh', "#!/bin/sh\nfor n in cp-1 cp-2; do ssh $n 'systemctl stop acme-agent || systemctl stop acme-server'; done\n");
  const report = premortem('lint', 'stop.sh', '--verbose');
  assert.match(report, 'error[outage/api-unavailable]');
  assert.match(premortem('lint', 'stop.sh', '-f', 'json'), 'acme-server on cp-2 stops, which stops its etcd member');
  assert.not.match(premortem('import', 'stop.sh'), 'component: acme-agent');
});

test("a new platform's program upgrades a pool in the batches that the platform declares", () => {
  write('upgrade.sh', '#!/bin/sh\nacmectl status\nacmectl pool upgrade web --to v1.33.2+acme1\n');
  // Two batches, each with a drain, an upgrade and an uncordon.
  assert.match(premortem('lint', 'upgrade.sh'), '1 step (6 actions simulated)');
});

test("generated commands use a new platform's units", () => {
  write('plan.yaml', document('ChangePlan', { steps: [{ action: 'restart', component: 'kubelet', node: 'web-1' }] }));
  assert.match(premortem('fix', '--emit', 'shell', 'plan.yaml'), 'remote web-1 sudo systemctl restart acme-agent');
});

function lintOf(step) {
  write('plan.yaml', document('ChangePlan', { steps: [step] }));
  return premortem('lint', 'plan.yaml', '--verbose');
}

test('the add-on loses its quorum with two members, and not with one', () => {
  assert.match(lintOf({ action: 'reboot', nodes: ['web-1', 'web-2'], batch: 2 }), 'AcmeDB needs a majority of its members');
  assert.not.match(lintOf({ action: 'reboot', node: 'web-1' }), 'AcmeDB needs a majority');
});

test('the balancer marks a member down after its own number of health checks', () => {
  assert.match(lintOf({ action: 'reboot', node: 'cp-1' }), 'marked down after 21s to 28s (acme-lb)');
});

test('collect lists the kind and the resources of the add-on', () => {
  const answers = `case $1 in version) echo '{"serverVersion":{"gitVersion":"v1.34.0"}}' ;; *) echo '{"items":[]}' ;; esac`;
  write('bin/kubectl', `#!/bin/sh\necho "$*" >> calls\n${answers}\n`);
  chmodSync(join(copy, 'bin/kubectl'), 0o755);
  spawnSync(process.execPath, [COMMAND, 'collect'], { cwd: copy, env: { PATH: join(copy, 'bin') } });
  const calls = readFileSync(join(copy, 'calls'), 'utf8');
  assert.match(calls, 'csidrivers.storage.k8s.io');
  assert.match(calls, 'databases.acme.example');
});

test.run();
