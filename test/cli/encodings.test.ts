/** Each format in each encoding that the manual names. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createMultibyteEncoder } from '@exodus/bytes/multi-byte.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, INVENTORY, premortem } from './premortem.js';

const test = suite('encodings');

const WESTERN = 'geprüft von Jürgen';
const CHINESE = '这个步骤需要在维护窗口内执行，并且通知值班人员检查所有节点的状态';
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

const ENCODINGS = {
  'UTF-8 with a byte-order mark': [WESTERN, (text: string) => Buffer.from(`\uFEFF${text}`)],
  'UTF-16LE': [CHINESE, (text: string) => utf16(`\uFEFF${text}`)],
  'UTF-16BE': [WESTERN, (text: string) => utf16(`\uFEFF${text}`).swap16()],
  'UTF-16LE without a byte-order mark': [WESTERN, utf16],
  'Windows-1252': [WESTERN, (text: string) => Buffer.from(text, 'latin1')],
  GB18030: [CHINESE, createMultibyteEncoder('gb18030')],
} as const;

const PLAN = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: plan }
spec:
  steps:
    # REMARK
    - { action: reboot, role: control-plane, batch: 3 }
`;

const FORMATS = {
  'plan.sh': '#!/bin/bash\n# REMARK\nssh cp-1 sudo reboot &\nssh cp-2 sudo reboot\n',
  'play.yml': '- hosts: cp-1:cp-2\n  tasks:\n    - name: REMARK\n      reboot:\n',
  'plan.md': '# REMARK\n\n```sh\nssh cp-1 sudo reboot &\nssh cp-2 sudo reboot\n```\n',
  'plan.csv': 'Step,Command,Remark\n1,ssh cp-1 sudo reboot,REMARK\n2,ssh cp-2 sudo reboot,\n',
  'plan.yaml': PLAN,
};

/** The result of a command in a folder with the inventory and one file of these bytes, and the bytes of that file afterwards. */
function runOn(file: string, bytes: Uint8Array, ...args: string[]) {
  const { folder, remove } = folderWith({ 'inventory.yaml': INVENTORY });
  writeFileSync(join(folder, file), bytes);
  const result = premortem(args, { cwd: folder });
  const written = readFileSync(join(folder, file));
  remove();
  return { ...result, written };
}

for (const [file, template] of Object.entries(FORMATS))
  test(`${file} gives the same report in each encoding`, () => {
    const lint = (bytes: Uint8Array) => runOn(file, bytes, 'lint', file, 'inventory.yaml', '--no-mitigations', '-f', 'concise');
    const clean = new Map([WESTERN, CHINESE].map((remark) => [remark, lint(Buffer.from(template.replace('REMARK', remark)))]));
    for (const [name, [remark, encode]] of Object.entries(ENCODINGS)) {
      const { status, stdout } = lint(encode(template.replace('REMARK', remark)));
      assert.equal([status, stdout], [1, clean.get(remark).stdout], name);
    }
  });

test('a file that is written keeps its encoding', () => {
  const fix = (bytes: Uint8Array) => runOn('plan.yaml', bytes, 'fix', 'plan.yaml', 'inventory.yaml', '--write').written;
  const fixed = fix(Buffer.from(PLAN)).toString();
  assert.is.not(fixed, PLAN);
  for (const [name, [remark, encode]] of Object.entries(ENCODINGS))
    assert.ok(fix(encode(PLAN.replace('REMARK', remark))).equals(encode(fixed.replace('REMARK', remark))), name);
});

const DOUBTFUL = {
  'two letters that are also a Chinese character': [Buffer.from('Größe', 'latin1'), /may be Windows-1252 or GB18030/],
  'damaged UTF-8': [Buffer.from('重启节点').subarray(0, -1), /not UTF-8, and not recognized/],
} as const;

for (const [name, [remark, message]] of Object.entries(DOUBTFUL))
  test(`${name}: the message names the encoding and the line, in each format`, () => {
    for (const [file, template] of Object.entries(FORMATS)) {
      const [before, after] = template.split('REMARK');
      const bytes = Buffer.concat([Buffer.from(before), remark, Buffer.from(after)]);
      const { status, stdout } = runOn(file, bytes, 'lint', file, 'inventory.yaml', '-f', 'concise');
      assert.is(status, 2, file);
      assert.match(stdout, new RegExp(`${file}:${before.split('\n').length}:\\d+.*${message.source}.*save it as UTF-8`));
    }
  });

test('the pre-commit hook does not pass over a runbook whose encoding is in doubt', () => {
  const bytes = Buffer.from('# Größe\nkubectl drain worker-1\nssh worker-1 sudo reboot\n', 'latin1');
  assert.is(runOn('plan.sh', bytes, 'lint', '--only-runbooks', 'plan.sh').status, 2);
});

test.run();
