import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parseYaml } from '../../../src/source/yaml/parse.js';
import { filesBelow } from '../../../src/tooling/paths.js';
import { folderWith, premortem, root } from '../../cli/premortem.js';
import { cluster, table, upgrade } from './case.js';

const test = suite('versions/command-line');

function lint(files: Record<string, string>, ...args: string[]) {
  const { folder, remove } = folderWith(files);
  try {
    return premortem(['lint', ...args], { cwd: folder });
  } finally {
    remove();
  }
}

const MANAGED = { controlPlane: { managed: true }, requestedApis: ['example.com/v1/widgets'] };
const project = (name: string, to = 'v1.37.3', component = 'control-plane') => ({
  [`${name}/cluster.yaml`]: cluster('v1.36.3', MANAGED, name),
  [`${name}/plan.yaml`]: upgrade(to, component, name),
});
const TABLE = table('RemovedApis', { apis: [{ removedIn: '1.37', apiVersion: 'example.com/v1', resources: ['widgets'] }] });

/** The clusters for which the table's row is reported. */
function affected(files: Record<string, string>, ...args: string[]): string[] {
  const { stdout, status } = lint({ ...project('a'), ...project('b'), ...files }, ...args, '-f', 'json', '--only', 'upgrade/api-removed');
  assert.is.not(status, 2, stdout);
  const { findings } = JSON.parse(stdout) as { findings: { rule: string; cluster: string }[] };
  return findings.flatMap(({ rule, cluster: name }) => (rule === 'upgrade/api-removed' ? name : [])).sort();
}

test('a table applies to its own project, and to all if it is named or lies above them', () => {
  assert.equal(affected({}), []);
  assert.equal(affected({ 'a/own.yaml': TABLE }), ['a']);
  assert.equal(affected({ 'a/versions/own.yaml': TABLE }), ['a']);
  assert.equal(affected({ 'own.yaml': TABLE }), ['a', 'b']);
  assert.equal(affected({ 'a/own.yaml': TABLE }, 'b', 'a/own.yaml'), ['b']);
});

test('a table that a configuration lists applies to the files of that configuration', () => {
  const files = { 'own.yaml': TABLE, 'b/premortem.yaml': 'versions: ../own.yaml\n' };
  assert.equal(affected(files), ['b']);
  assert.equal(affected(files, 'b/plan.yaml'), ['b']);
  assert.equal(affected({ 'data/own.yaml': TABLE, 'premortem.yaml': 'versions: [data/*.yaml]\n' }, 'a'), ['a']);
});

test('two projects that share a cluster keep their own tables', () => {
  const plan = (name: string) => upgrade('v1.37.3', 'control-plane', name).replace('{"steps"', '{"inventory":"../a/cluster.yaml","steps"');
  const files = { ...project('a'), 'x/plan.yaml': plan('x'), 'x/own.yaml': TABLE, 'y/plan.yaml': plan('y') };
  const { findings } = JSON.parse(lint(files, 'x', 'y', '-f', 'json', '--only', 'upgrade/api-removed').stdout);
  assert.equal(
    findings.flatMap(({ rule, plan: name }) => (rule === 'upgrade/api-removed' ? name : [])),
    ['x'],
  );
});

test('a bad row, a misspelled kind and a missing table are errors at their line and column', () => {
  const bad = `${TABLE.slice(0, TABLE.indexOf('spec:'))}spec:\n  date: "2026-12-26"\n  sources: [a]\n  apis:\n    - { removedIn: soon, apiVersion: a/v1, resources: [as] }\n`;
  for (const [files, expected] of [
    [{ 'a/own.yaml': bad }, /a\/own\.yaml:8:20/],
    [{ 'own.yaml': bad, 'premortem.yaml': 'versions: own.yaml\n' }, /own\.yaml:8:20/],
    [{ 'a/own.yaml': TABLE.replace('RemovedApis', 'RemovedApi') }, /RemovedApis[^]*a\/own\.yaml:2:7/],
    [{ 'premortem.yaml': 'versions: none.yaml\n' }, /premortem\.yaml:1:11/],
    [{ 'premortem.yaml': 'versions: a/cluster.yaml\n' }, /holds no version table[^]*premortem\.yaml:1:11/],
  ] as const) {
    const { status, stdout, stderr } = lint({ ...project('a'), ...files }, 'a');
    assert.is(status, 2, stdout);
    assert.match(stdout + stderr, expected);
  }
});

/** Upgrades a component whose restart has no impact, on a cluster whose flags are unknown. */
const quiet = (to: string) => ({ ...project('a', to, 'kube-scheduler'), 'a/cluster.yaml': cluster('v1.36.3') });

const verdict = (files: Record<string, string>, today = '2026-12-26') =>
  lint(files, '--today', today, '--only', 'upgrade/flag-removed').stdout.replace(/\s+/g, ' ');

test('a target beyond the tables is never clean, and collecting is not advised', () => {
  const text = verdict(quiet('v1.99.0'));
  assert.match(text, /warning\[input\/version-data\]: Kubernetes v1\.99\.0 is newer than the version data/);
  assert.match(text, /INCOMPLETE: Kubernetes v1\.99\.0 is newer/);
  assert.not.match(text, /NO IMPACT PREDICTED|premortem collect/);
  assert.match(verdict(quiet('v1.37.3')), /premortem collect.*NO IMPACT PREDICTED/);
});

test("the user's releases extend the tables, and may say that they are incomplete", () => {
  const releases = (row: object) => ({
    ...quiet('v1.99.0'),
    'own.yaml': table('Releases', { program: 'kubernetes', releases: [{ minor: '1.99', patch: 0, patchReleased: '2026-12-26', ...row }] }),
  });
  assert.match(verdict(releases({})), /NO IMPACT PREDICTED/);
  assert.match(verdict(releases({ notesUpTo: 'rc.0' })), /only up to 1\.99\.0-rc\.0.*INCOMPLETE: the version data covers/);
});

test('data that is older than two release cycles is never clean for a plan that upgrades', () => {
  assert.match(verdict(quiet('v1.37.3'), '2099-01-01'), /more than two release cycles ago.*REVIEW FIRST: the version data is of/);
  assert.not.match(verdict({ ...project('a'), 'a/plan.yaml': upgrade('1.12.0', 'coredns') }, '2099-01-01'), /version data/i);
});

test('upgradable applies the tables of the configuration, and names what they lack', () => {
  const releases = [{ minor: '1.37', patch: 99, patchReleased: '2026-12-26', notesUpTo: 'rc.0' }];
  const { folder, remove } = folderWith({
    ...project('a'),
    'own.yaml': `${TABLE}---\n${table('Releases', { program: 'kubernetes', releases })}`,
    'premortem.yaml': 'versions: own.yaml\n',
  });
  const { stdout } = premortem(['upgradable', 'a/cluster.yaml'], { cwd: folder });
  remove();
  assert.match(stdout, /blocks[^]*example\.com\/v1\/widgets/);
  assert.match(stdout, /the changes after 1\.37\.0-rc\.0/);
});

test('the printed schema accepts every built-in table, and refuses one without a date', () => {
  const validate = new Ajv2020({ strict: false }).compile(JSON.parse(premortem(['schema', 'versions']).stdout));
  const documents = filesBelow(join(root, 'versions')).flatMap((file) => parseYaml(file, readFileSync(file, 'utf8')).documents);
  assert.ok(documents.length > 10);
  for (const document of documents) assert.ok(validate(document), JSON.stringify(validate.errors));
  assert.not.ok(validate(parseYaml('', TABLE.replace('"date":"2026-12-26",', '')).documents[0]));
});

test.run();
