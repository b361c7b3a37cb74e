/** Decoding and encoding as units, and the setting through each interface. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createMultibyteEncoder } from '@exodus/bytes/multi-byte.js';
import { createSinglebyteEncoder } from '@exodus/bytes/single-byte.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { firstUndecodable } from '../../src/input/read/undecodable.js';
import { useEncodings } from '../../src/project/config/encodings.js';
import { encodeEdit } from '../../src/project/system/encoding/encode.js';
import { decodeText, encodingOf, isDecodable } from '../../src/project/system/encoding/text.js';
import '../../src/plugins/registry/traits.js';
import { startEditor } from './lsp/client.js';
import { folderWith, premortem } from './premortem.js';

const test = suite('encodings');

const gb18030 = createMultibyteEncoder('gb18030');
const shiftJis = createMultibyteEncoder('shift_jis');
const western = createSinglebyteEncoder('windows-1252');
const cyrillic = createSinglebyteEncoder('windows-1251');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

const INVENTORY = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: small }
spec:
  kubernetesVersion: v1.35.1
  nodes:
    - { name: cp-1, roles: [control-plane] }
    - { name: w-1 }
    - { name: w-2 }
`;
const ERROR = 'error this is not valid UTF-8: name the encoding of the file with --encoding';

const removals: (() => void)[] = [];
test.after.each(() => {
  for (const remove of removals.splice(0)) remove();
  useEncodings({});
});

function project(files: Readonly<Record<string, string | Uint8Array>>) {
  const { folder, remove } = folderWith({ 'inventory.yaml': INVENTORY });
  removals.push(remove);
  const write = (file: string, content: string | Uint8Array) => writeFileSync(join(folder, file), content);
  for (const [file, content] of Object.entries(files)) write(file, content);
  const run = (...args: string[]) => premortem(args, { cwd: folder });
  return { folder, write, run, concise: (...args: string[]) => run('lint', '--no-mitigations', '-f', 'concise', ...args) };
}

test('a byte-order mark decides, and otherwise the named encoding or UTF-8', () => {
  const cases = [
    [Buffer.from('é重'), undefined],
    [Buffer.from('\uFEFFé重'), 'windows-1252'],
    [utf16('\uFEFFé重'), undefined],
    [utf16('\uFEFFé重').swap16(), 'gb18030'],
    [utf16('é重'), 'utf-16le'],
    [Buffer.from(gb18030('é重')), 'GBK'],
  ] as const;
  for (const [bytes, encoding] of cases) {
    assert.equal([decodeText(bytes, encoding), isDecodable(bytes, encoding)], ['é重', true], encoding);
    assert.is(decodeText(encodeEdit(bytes, encoding, 'é重 a'), encoding), 'é重 a');
    assert.equal(encodeEdit(bytes, encoding, 'é重'), bytes);
  }
  assert.is(decodeText(Buffer.of(0xb3), 'windows-1250'), 'ł');
  assert.equal(
    [Buffer.of(0xb3), Buffer.from('\uFFFD')].map((bytes) => isDecodable(bytes)),
    [false, true],
  );
  assert.not.ok(isDecodable(Buffer.of(0x81), 'gb18030'));
});

test('undecodable bytes matter outside comments, and anywhere in prose', () => {
  const matter = (file: string, text: string) => firstUndecodable({ file, text: text.replaceAll('?', '\uFFFD') }) !== undefined;
  const ignored = [
    ['a.sh', '# ?\nreboot # ?\n'],
    ['a.sh', '# premortem-ignore: plan/not-undone -- ?\nreboot\n'],
    ['a.yml', '- shell: | # ?\n    # ?\n    reboot\n'],
    ['a.yml', '# ?\ra: 1 # ?\r'],
    ['hosts.ini', '; ?\n[all]\nw-1 # ?\n'],
  ];
  const reported = [
    ['a.sh', 'echo "a # ?"\n'],
    ['a.sh', '# ?\nssh ? reboot # ?\n'],
    ['a.sh', '# premortem: stops ?\nfwctl\n'],
    ['a.yml', 'name: "a # ?"\n'],
    ['a.yml', '# a\rname: ?\r'],
    ['a.md', '# ?\n'],
    ['a.csv', '#,?\n'],
  ];
  for (const [file, text] of ignored) assert.not.ok(matter(file, text), text);
  for (const [file, text] of reported) assert.ok(matter(file, text), text);
});

test('an edit keeps the bytes of other lines and of comments, or is refused', () => {
  const edited = (bytes: Uint8Array, edit: (text: string) => string, encoding?: string) =>
    encodeEdit(Buffer.from(bytes), encoding, edit(decodeText(Buffer.from(bytes), encoding)));
  // Both comments decode to the same text.
  const edit = (text: string) => text.replace('b #', 'x\nb || exit 1 #');
  const script = 'a # да\nb # но\nc\n';
  assert.equal(edited(cyrillic(script), edit), Buffer.from(cyrillic(edit(script))));
  const swap = (text: string) =>
    text
      .split(/(?<=\n)/)
      .toReversed()
      .join('');
  assert.equal(edited(cyrillic('a # да\nb # нет\n'), swap), Buffer.from(cyrillic('b # нет\na # да\n')));
  assert.is(
    edited(cyrillic('echo да\n'), (text) => `sudo ${text}`),
    undefined,
  );
  assert.is(
    edited(western('a\n'), () => '重\n', 'windows-1252'),
    undefined,
  );
  // Shift_JIS has two codes for this character, and its encoder writes the other one.
  assert.equal(
    edited(Buffer.of(0xed, 0x40, 10), (text) => `${text}a`, 'shift_jis'),
    Buffer.of(0xed, 0x40, 10, 97),
  );
});

test('the flag wins over the configuration, and neither applies to JSON or to a configuration', () => {
  const { folder } = project({
    'premortem.yaml': 'extends: base.yaml\noverrides: [{ paths: "*.csv", encoding: gb18030 }]\n',
    'base.yaml': 'encoding: windows-1252\n',
  });
  const files = ['a.sh', 'a.csv', 'a.json', 'premortem.yaml', 'base.yaml', 'a.md.answers.yaml'].map((file) => join(folder, file));
  const own = [undefined, undefined, undefined, undefined];
  useEncodings({});
  assert.equal(files.map(encodingOf), ['windows-1252', 'gb18030', ...own]);
  useEncodings({ encoding: 'koi8-r' });
  assert.equal(files.map(encodingOf), ['koi8-r', 'koi8-r', ...own]);
});

test('an unknown encoding is refused', () => {
  const { run, concise } = project({ 'premortem.yaml': 'encoding: ansi\n' });
  assert.match(run('lint', '--encoding', 'ansi').stderr, '--encoding takes an encoding such as');
  assert.match(concise().stdout, 'premortem.yaml:1:11: error "ansi" is not an encoding');
});

const RULE = 'plan/left-cordoned';
const CORDON = 'kubectl cordon w-1';
const FORMATS = {
  'a.sh': `#!/bin/bash\n# REMARK\n${CORDON} # REMARK\n`,
  'b.yml': `- hosts: localhost # REMARK\n  tasks:\n    - command: ${CORDON}\n`,
  'c.yaml': `apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan # REMARK\nmetadata: { name: c }\nspec:\n  steps: [{ action: cordon, node: w-1 }]\n`,
  'd.md': `# Cordon\n\n\`\`\`sh\n${CORDON}\n\`\`\`\n`,
  'e.csv': `Step,Command\n1,${CORDON}\n`,
};

test('comments in another encoding, and lines that end with CR, give the report of clean files', () => {
  const { write, concise } = project({});
  function reportWith(save: (text: string, file: string) => string | Uint8Array): string {
    for (const [file, text] of Object.entries(FORMATS)) write(file, save(text, file));
    return concise(...Object.keys(FORMATS), 'inventory.yaml', '--only', RULE).stdout;
  }
  const clean = reportWith((text) => text);
  assert.match(clean, /^e\.csv:2:.*left-cordoned/m);
  const withCr = (text: string, file: string) => (file === 'a.sh' ? text : text.replaceAll('\n', '\r'));
  // As UTF-8, these bytes contain a control character, and end with a backslash.
  assert.is(
    reportWith((text, file) => shiftJis(withCr(text, file).replaceAll('REMARK', 'いつも表'))),
    clean,
  );
});

test('undecodable text is an error at its place: in a step, a sourced file and UTF-16 without a mark', () => {
  const { concise } = project({
    'a.csv': gb18030('Step,Action\n1,重启 w-1\n'),
    'b.sh': '. ./lib.env\nkubectl cordon "$NODE"\n',
    'lib.env': western('# ä\nNODE=größe\n'),
    'c.sh': utf16(`${CORDON}\n`),
  });
  const { status, stdout } = concise('a.csv', 'b.sh', 'c.sh', 'inventory.yaml');
  assert.is(status, 2);
  for (const part of [`a.csv:2:3: ${ERROR}`, `lib.env:2:8: ${ERROR}`, 'c.sh:1:1: error this looks like UTF-16']) assert.match(stdout, part);
  for (const file of ['a.csv', 'lib.env', 'c.sh']) assert.is(concise('--only-runbooks', file).status, 2, `the hook, for ${file}`);
});

test('fix --write keeps undecodable comments, and line ends of CR', () => {
  const playbook = (options: string) =>
    cyrillic(
      `# узел\r- hosts: localhost\r  tasks:\r    - command: kubectl drain${options} w-1 # да\r    - command: kubectl uncordon w-1\r`,
    );
  const { folder, run } = project({ 'a.yml': playbook('') });
  run('fix', '--write', 'a.yml', 'inventory.yaml');
  assert.equal(readFileSync(join(folder, 'a.yml')), Buffer.from(playbook(' --ignore-daemonsets')));
});

test('diff refuses an undecodable manifest, and reads both revisions once the change adds the setting', () => {
  const manifest = (room: string) =>
    western(`apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a, namespace: x }\ndata: { room: ${room} }\n`);
  const { folder, write, run } = project({ 'room.yaml': manifest('café') });
  const git = (...args: string[]) => execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], { cwd: folder });
  git('init', '-q');
  git('add', '.');
  git('commit', '-qm', 'base');
  write('room.yaml', manifest('cafè'));
  const refused = run('diff', 'HEAD', '--only', RULE);
  assert.equal([refused.status, /room\.yaml:4:18.*--encoding/.test(refused.stdout)], [2, true], refused.stdout);
  write('premortem.yaml', 'encoding: windows-1252\n');
  assert.match(run('diff', 'HEAD', '--only', RULE).stdout, /update +ConfigMap x\/a: data\.room/);
});

test('standard input and the editor take the encoding', async () => {
  const script = western(`#!/bin/bash\necho größe\n${CORDON}\n`);
  const { folder } = project({ 'a.sh': script });
  const piped = premortem(['import', '-', '--encoding', 'windows-1252'], { cwd: folder, input: Buffer.from(script) });
  assert.match(piped.stdout, 'cordon');
  const editor = await startEditor(folder, { args: ['--encoding', 'windows-1252'] });
  try {
    await editor.type('b.sh', '#!/bin/bash\n. ./a.sh\nkubectl cordon w-2\n');
    assert.ok((await editor.settled('b.sh')).some(({ code }) => code === RULE));
  } finally {
    await editor.stop();
  }
});

/** As 0.11.0, which detected these encodings, printed and wrote them. */
const RELEASED_ENTRIES = `ignores:
  - { rule: input/plan, plan: table.csv, cluster: small, command: "ssh <node> fwctl load '防火墙规则'", doubt: '9c18c20ffc452b4903f1bacb5c360001', reason: 已审核 }
  - { rule: input/plan, plan: de-script.sh, cluster: small, command: "ssh <node> fwctl load --note 'geprüft von Jürgen, 5 €'", doubt: '98fc7d0ffc452b4903f1bacb5c360001', reason: geprüft }
`;
const RELEASED_BASELINE = [
  { fingerprint: 'ea205308868a8b70', rule: 'input/plan', plan: 'de', concerns: [{ doubt: 'e715c1375ad798360574bfb0cd000000' }] },
  { fingerprint: 'f8efca006c4e0ea9', rule: 'input/plan', plan: 'zh', concerns: [{ doubt: 'b2ab86375ad798360574bfb0cd000000' }] },
  { fingerprint: 'bad18bf0e9ae7b92', likeness: 'cd706f02a357f141', rule: 'plan/left-cordoned', plan: 'de' },
  { fingerprint: 'a00b4e399a988fec', likeness: '622576a74bb7ff8d', rule: 'plan/left-cordoned', plan: 'zh' },
].map((entry) => ({ ...entry, cluster: 'small', severity: 'warning', message: 'omitted' }));

test('the entries and baselines of 0.11.0 apply once the encoding is set', () => {
  const play = (node: string, name: string) =>
    `- hosts: ${node}\n  tasks:\n    - name: ${name}\n      command: kubectl cordon ${node}\n      delegate_to: localhost\n`;
  const config = `plans: [table.csv, de-script.sh, zh.yml, de.yml]\n${RELEASED_ENTRIES}`;
  const { write, concise } = project({
    'table.csv': gb18030('步骤,命令,备注\n1,ssh w-1 fwctl load 防火墙规则,这个步骤需要在维护窗口内执行并且通知值班人员\n'),
    'de-script.sh': western('#!/bin/bash\nset -e\nssh w-1 fwctl load --note "geprüft von Jürgen, 5 €"\n'),
    'zh.yml': gb18030(play('w-1', '这个步骤需要在维护窗口内执行并且通知值班人员')),
    'de.yml': western(play('w-2', 'Knoten sperren, geprüft von Jürgen')),
    'premortem.yaml': config,
    'premortem-baseline.json': JSON.stringify({ version: 1, findings: RELEASED_BASELINE }),
  });
  assert.is(concise().status, 2);
  write('premortem.yaml', `${config}encoding: gb18030\noverrides: [{ paths: de*, encoding: windows-1252 }]\n`);
  const { status, stdout } = concise('--only', RULE);
  assert.equal([status, /\d+ suppressed/.exec(stdout)[0]], [0, '6 suppressed'], stdout);
});

test.run();
