import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parseInput } from '../../../src/input/read/parse.js';
import { readVersionTables } from '../../../src/input/read/version-tables.js';
import { folderWith, root } from '../../cli/premortem.js';

const test = suite('versions/derive');

/** One API version of a checkout. Each kind has the minor of its removal, or 0. */
function api(folder: string, group: string, kinds: Record<string, number>) {
  const removed = ([kind, minor]: [string, number]) =>
    `func (in *${kind}) APILifecycleRemoved() (major, minor int) {\n\treturn 1, ${minor}\n}\n`;
  const type = (kind: string) => `${kind.endsWith('List') ? '' : '// +genclient\n\n'}// ${kind} is a type.\ntype ${kind} struct {\n}\n`;
  const lifecycles = Object.entries(kinds).filter(([, minor]) => minor > 0);
  return {
    [`${folder}/register.go`]: `const GroupName = "${group}"\n`,
    [`${folder}/types.go`]: Object.keys(kinds).map(type).join('\n'),
    [`${folder}/zz_generated.prerelease-lifecycle.go`]: lifecycles.map(removed).join('\n'),
  };
}

const gate = (name: string, ...specs: [string, boolean, boolean][]) => ({
  name,
  versionedSpecs: specs.map(([version, value, lockToDefault]) => ({ version, default: value, lockToDefault })),
});
const GATES = 'test/compatibility_lifecycle/reference/versioned_feature_list.yaml';
const API = 'staging/src/k8s.io/api';

const derive = (...args: string[]) =>
  spawnSync(process.execPath, ['--import', 'tsx', 'src/tooling/derive-versions.ts', ...args], { cwd: root, encoding: 'utf8' });

test('prints valid tables of the rows that two checkouts have and the built-in tables lack', () => {
  const { folder, remove } = folderWith({
    ...api(`old/${API}/toys/v1alpha1`, 'toys.k8s.io', { Kite: 99, Ball: 0 }),
    ...api(`new/${API}/toys/v1alpha1`, 'toys.k8s.io', { Ball: 0 }),
    ...api(`new/${API}/toys/v1beta1`, 'toys.k8s.io', { ToyPolicy: 90, ToyPolicyList: 90, Later: 91 }),
    ...api(`new/${API}/batch/v1beta1`, 'batch', { CronJob: 26 }),
    [`old/${GATES}`]: JSON.stringify([gate('Gone', ['1.80', true, true]), gate('Free', ['1.80', true, false])]),
    [`new/${GATES}`]: JSON.stringify([gate('Free', ['1.80', true, false]), gate('Off', ['1.80', true, false], ['1.90', false, true])]),
  });
  const { stdout, stderr, status } = derive('1.90', join(folder, 'new'), join(folder, 'old'));
  remove();
  assert.is(status, 0, stderr);
  assert.is(stderr, 'batch/v1beta1/cronjobs: 1.25 in versions/, 1.26 upstream\n');
  const { tables, problems } = readVersionTables(parseInput({ file: 'derived.yaml', text: stdout }));
  assert.equal(problems, []);
  assert.equal(JSON.parse(JSON.stringify(tables.map(({ spec: { date: _, sources: __, ...rows } }) => rows))), [
    {
      apis: [
        { removedIn: '1.90', apiVersion: 'toys.k8s.io/v1beta1', resources: ['toypolicies'] },
        { removedIn: '1.90', apiVersion: 'toys.k8s.io/v1alpha1', resources: ['kites'] },
      ],
    },
    { removed: [{ removedIn: '1.90', names: ['Gone'] }], locked: [{ lockedIn: '1.90', value: false, names: ['Off'] }] },
  ]);
});

test('refuses a folder that is no checkout', () => {
  const { status, stderr } = derive('1.90', 'docs');
  assert.is(status, 2);
  assert.match(stderr, /docs is no checkout/);
});

test.run();
