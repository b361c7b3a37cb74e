import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { CLUSTER } from '../input/runbooks/helpers.js';
import { folderWith, premortem, root } from './premortem.js';
import { long, longExcept } from '../long.js';

const UNSUPPORTED = {
  'change.docx': ['PK\x03\x04\0secret', 'Word'],
  'change.pdf': ['%PDF-1.7 secret', 'PDF'],
  'change.xls': ['\0secret', '.xlsx or CSV'],
  'roll.ps1': ['Restart-Computer secret', 'PowerShell'],
  'roll.py': ['def main():\n  secret: 1', 'Python'],
  roll: ['#!/usr/bin/env python3\nsecret()', 'Python'],
  'renamed.csv': ['PK\x03\x04\0secret', 'name it .xlsx'],
};
let scratch;
const lint = (...args) => premortem(['lint', ...args], { cwd: scratch.folder });

test.before(() => {
  const files = Object.fromEntries(Object.entries(UNSUPPORTED).map(([name, [text]]) => [name, text]));
  scratch = folderWith({ ...files, 'cluster.yaml': CLUSTER, 'notes.text': 'Reboot them all', 'premortem.yaml': 'plans: [change.xlsx]' });
  copyFileSync(join(root, 'test/input/runbooks/tables/openpyxl.xlsx'), join(scratch.folder, 'change.xlsx'));
});
test.after(() => scratch.remove());

long(test)('the ticket of the incident predicts its DNS outage', () => {
  const args = ['lint', 'ticket.md', 'nodes.txt', 'pods.txt', 'f5.txt', '--format', 'json'];
  const { status, stdout } = premortem(args, { cwd: join(root, 'examples/master-reboot-ticket') });
  const { findings, summary } = JSON.parse(stdout);
  const errors = findings.filter(({ severity }) => severity === 'error').map(({ rule }) => rule);
  assert.equal([status, summary.steps.simulated], [1, 5]);
  assert.ok(errors.includes('outage/dns-resolution'), errors.join());
  assert.ok(findings.some(({ rule, severity }) => rule === 'balancer/keeps-dead-connections' && severity !== 'info'));
  assert.not.ok(errors.some((rule) => rule.startsWith('input/')));
});

test('findings in a workbook name the sheet and the row', () => {
  lint(...['concise', 'github', 'gitlab', 'sarif'].flatMap((format) => ['-f', format, '-o', `out.${format}`]));
  const printed = (format) => readFileSync(join(scratch.folder, `out.${format}`), 'utf8');
  assert.match(printed('concise'), 'change.xlsx#变更 步骤:9:1: error');
  assert.match(printed('github'), /file=change\.xlsx,line=9,.*change\.xlsx#变更 步骤:9/);
  const entry = JSON.parse(printed('gitlab')).find(({ description }) => description.includes('(sheet 变更 步骤, row 9)'));
  assert.is(entry.location.path, 'change.xlsx');
  const locations = JSON.parse(printed('sarif')).runs[0].results.map((result) => result.locations[0]);
  const { physicalLocation, logicalLocations } = locations.find(
    (one) => one.physicalLocation.region.startLine === 9 && one.logicalLocations,
  );
  assert.equal([physicalLocation.artifactLocation.uri, logicalLocations[0].name], ['change.xlsx', '变更 步骤']);
});

for (const [name, [, expected]] of Object.entries(UNSUPPORTED))
  longExcept(test, ['roll.py'])(`${name} is refused with the formats that work, and without its content`, () => {
    const { status, stdout } = lint(name, 'cluster.yaml', '-f', 'concise');
    assert.is(status, 2);
    assert.match(stdout, expected);
    assert.match(stdout, 'Markdown, CSV');
    assert.not.match(lint(name, 'cluster.yaml').stdout, 'secret');
  });

test('an unsupported text file is refused with a list of supported formats', () =>
  assert.match(lint('notes.text', 'cluster.yaml').stdout, 'Markdown, CSV'));

test.run();
