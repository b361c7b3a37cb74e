/** Bash judges which commands empty their file. A slow reader makes the race of a pipeline end the same way each time. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith } from '../../cli/premortem.js';
import { lint } from '../../input/assumed/helpers.js';
import { requiresPrograms } from '../../requires.js';

const test = suite('a filter that replaces its own input');

const COMMANDS = [
  'sed s/a/b/ "$file" > "$file"',
  'sed s/a/b/ < $file > "$file"',
  'grep a "$file" >| $file',
  'cat "$file" | sed s/a/b/ > "$file"',
  'cat "$file" | sed s/a/b/ | env tee "$file"',
  'sed s/a/b/ "$file" > "$file.new" && mv "$file.new" "$file"',
  'sed s/a/b/ "$file" > "${file%.yaml}"',
  'echo "$(sed s/a/b/ "$file")" > "$file"',
  'echo "$file" > "$file"',
  'echo "$file" | grep "$file" > "$file"',
  'cat "$file" | head -1 | tee -a "$file"',
  'cat "$file" | tee "$file.old"',
];

function isEmptied(command: string): boolean {
  const { folder, remove } = folderWith({ 'config.yaml': 'a\n' });
  spawnSync('bash', ['-c', `cat() { sleep 0.5; command cat "$@"; }; file=config.yaml; ${command}`], { cwd: folder });
  const text = readFileSync(join(folder, 'config.yaml'), 'utf8');
  remove();
  return text === '';
}

const isReported = (command: string): boolean =>
  lint({ 'plan.sh': `file=/var/lib/kubelet/config.yaml\n${command}\nsystemctl restart kubelet\n` }).items.includes(
    'plan/invalid-command:2',
  );

for (const command of COMMANDS)
  requiresPrograms(test, 'bash')(`${command} is a mistake if it empties the file`, () => {
    assert.is(isReported(command), isEmptied(command));
  });

test('the same path on another host is another file', () => {
  assert.not(isReported('cat "$file" | ssh w-1 sudo tee "$file"'));
  assert.not(isReported('ssh w-1 cat "$file" > "$file"'));
  assert.ok(isReported('ssh w-1 "sudo sed s/a/b/ $file | sudo tee $file"'));
});

test.run();
