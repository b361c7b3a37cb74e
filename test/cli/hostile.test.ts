/** Hostile text in arguments and input files never reaches the output as a terminal escape sequence or a CI workflow command. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { CONTROL_CHARACTERS, CI_COMMANDS } from '../report/nasty.js';
import { folderWith, INVENTORY, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('cli: hostile text');

const LINE = 'x\n::add-mask::y';
const TITLE = '\x1b]0;owned\x07';
const harmless = ({ stdout, stderr, status }: ReturnType<typeof premortem>, name: string) => {
  assert.ok(status !== 70 && status !== null, `${name}: ${stderr}`);
  // Annotations are commands; what stands in them is not.
  for (const text of [stdout.replaceAll(/^::(error|warning|notice) (file|title)=/gm, ''), stderr]) {
    assert.not.match(text, CONTROL_CHARACTERS, name);
    assert.not.match(text, CI_COMMANDS, name);
  }
};

long(test)('error messages escape terminal sequences and workflow commands in arguments', () => {
  const commands = (word: string) => [
    [word],
    ['lint', word],
    ['lint', `--${word}`],
    ['lint', '-f', word],
    ['lint', '--config', word],
    ['lint', '--only', word, 'examples/master-reboot'],
    ['lint', '--today', word],
    ['lint', '--shard', word],
    ['lint', '-o', `nowhere/${word}`, 'examples/gitops/clusters'],
    ['lint', '--changed-since', word],
    ['diff', word],
    ['merge', word],
    ['baseline', word],
    ['explain', word],
    ['simulate', 'examples/master-reboot/plan.yaml', '--fault', `${word}@x`],
    ['test', word],
    ['init', 'rule', word],
  ];
  for (const args of commands(`${LINE}${TITLE}##[add-mask]x`)) harmless(premortem(args), args.join(' '));
});

test('reports escape hostile text in the names of files, drills, steps, plans and clusters, and in the configuration', () => {
  const step = `{ id: ${JSON.stringify(LINE)}, action: reboot, node: cp-1, mode: abrupt, duration: 3m }`;
  const drill = (name: string) =>
    `apiVersion: premortem.dev/v1alpha1\nkind: Drill\nmetadata: { name: ${JSON.stringify(name)} }\nspec: { steps: [${step}] }\n`;
  const inventory = INVENTORY.replace('small', JSON.stringify('::set-output name=x::y'));
  const odd = `own${TITLE}${LINE.replaceAll('/', '')}.yaml`;
  const { folder, remove } = folderWith({
    'old/inventory.yaml': inventory,
    'new/inventory.yaml': inventory.replace('count: 4', 'count: 5'),
    [`new/${odd}`]: drill('::add-mask::z'),
    [`new/${LINE}/plan.yaml`]: drill(TITLE).replace('Drill', 'ChangePlan'),
    'new/premortem.yaml': `drills: [${JSON.stringify(odd)}, ${JSON.stringify(LINE)}]\ndisable: [etcd/x]\noverrides: [{ paths: ${JSON.stringify(LINE)}, failOn: never }]\nignores: [{ rule: etcd/no-snapshot, reason: ${JSON.stringify(TITLE)}, owner: ${JSON.stringify(LINE)} }]\n`,
  });
  try {
    for (const format of ['pretty', 'concise', 'json', 'sarif', 'junit', 'gitlab', 'markdown', 'html', 'github'])
      harmless(premortem(['lint', '-f', format], { cwd: `${folder}/new` }), format);
    for (const format of ['pretty', 'markdown', 'json', 'github'])
      for (const sides of [
        ['old', 'new'],
        ['new', 'old'],
      ])
        harmless(premortem(['diff', ...sides, '-f', format], { cwd: folder }), `diff ${format}`);
    harmless(premortem(['baseline', 'write'], { cwd: `${folder}/old` }), 'baseline');
    harmless(premortem(['lint', '--shard', '1/1'], { cwd: `${folder}/new` }), 'a shard');
  } finally {
    remove();
  }
});

test.run();
