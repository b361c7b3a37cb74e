/** No output depends on the length of a credential. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { FORMATS } from '../../../src/report/reporters.js';
import { folderWith, INVENTORY, premortem } from '../../cli/premortem.js';
import { ARGUMENTS, OPTIONS, PLANTED } from './planted.js';
import { longExcept } from '../../long.js';

const test = suite('credentials: lengths');

/** A bootstrap token is recognized by its length. */
const lengthened = (credential: string) => (credential.startsWith('abc123.') ? credential : `${credential}longer`);
/** Findings are ordered by the text of their offsets, so all of those must have the same number of digits. */
const PADDING = `\n${'# padding\n'.repeat(100)}`;
/** Fingerprints and the keys of guesses are digests. */
const withoutDigests = (text: string) => text.replaceAll('<!---->', '').replaceAll(/\bg?[\da-f]{11,64}\b/g, 'DIGEST');

function outputsOf(file: string, spelled: (credential: string) => string) {
  const planted = (text: string) => text.replaceAll(/«(.*?)»/g, (_, credential) => spelled(credential));
  const files = Object.entries(PLANTED).map(([name, text]) => [name, planted(name === 'roll.sh' ? text.replace('\n', PADDING) : text)]);
  const { folder, remove } = folderWith({ ...Object.fromEntries(files), 'cluster.yaml': INVENTORY });
  const given = [file, 'cluster.yaml', ...OPTIONS, ...(file === 'play.yml' ? ARGUMENTS : [])].map(planted);
  const run = (...command: string[]) => premortem([...command, ...given], { cwd: folder }).stdout;
  run('lint', '--verbose', '--no-mitigations', ...FORMATS.flatMap((format) => ['-f', format, '-o', `out.${format}`]));
  const reports = FORMATS.map((format) => readFileSync(join(folder, `out.${format}`), 'utf8'));
  const others = [run('simulate', '--cards'), run(file === 'plan.yaml' ? 'fix' : 'import')];
  remove();
  return [...reports, ...others].map(withoutDigests);
}

for (const file of ['roll.sh', 'play.yml', 'recipes.sh', 'ticket.md', 'steps.csv', 'plan.yaml'])
  longExcept(test, ['play.yml'])(`longer credentials change no output for ${file}`, () => {
    const [usual, longer] = [(credential: string) => credential, lengthened].map((spelled) => outputsOf(file, spelled));
    assert.match(usual.join(), /[^*]\*{8}[^*]/);
    const linesOnlyIn = (outputs: string[], others: string[]) =>
      outputs.flatMap((text, index) => {
        const known = new Set(others[index].split('\n'));
        return text.split('\n').filter((line) => !known.has(line));
      });
    assert.equal([linesOnlyIn(usual, longer), linesOnlyIn(longer, usual)], [[], []]);
  });

const SCRIPT = (password: string) => `#!/bin/bash
ls /var/log/*.log # ***** logs *****
mysqladmin -p${password} status; ./notify.sh begin --token ${password} now
`;

for (const password of ['x7', 'hunter2', 'a-much-longer-passw0rd'])
  test(`carets and columns point at the command behind a credential of ${password.length} characters`, () => {
    const { folder, remove } = folderWith({ 'patch.sh': SCRIPT(password), 'cluster.yaml': INVENTORY });
    const lint = (...options: string[]) => premortem(['lint', 'patch.sh', 'cluster.yaml', ...options], { cwd: folder }).stdout;
    const [pretty, json, sarif, ticket] = [['--verbose'], ['-f', 'json'], ['-f', 'sarif'], ['-f', 'ticket']].map((options) =>
      lint(...options),
    );
    remove();
    const lines = pretty.split('\n');
    const row = lines.findLastIndex((line) => / 3 \| mysqladmin/.test(line));
    const carets = /\^+/.exec(lines[row + 1]);
    assert.is(lines[row].slice(carets.index, carets.index + carets[0].length), './notify.sh begin --token ******** now');
    const { location } = JSON.parse(json).findings.findLast(({ message }) => message.includes('notify.sh'));
    assert.equal(location, { file: 'patch.sh', line: 3, column: 1, endLine: 4, endColumn: 1 });
    const result = JSON.parse(sarif).runs[0].results.findLast(({ message }) => message.text.includes('notify.sh'));
    const snippet = { text: 'mysqladmin -p******** status; ./notify.sh begin --token ******** now' };
    assert.equal(result.locations[0].physicalLocation.region, { startLine: 3, startColumn: 1, endLine: 3, snippet });
    assert.match(ticket, 'ls /var/log/*.log # ***** logs *****');
  });

test.run();
