import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { root } from '../cli/premortem.js';

const test = suite('npm scripts');
const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

test('labs, oracles and benchmarks refresh the build before they measure it', () => {
  const outsideRunner = Object.keys(scripts).filter((name) => /tsx test\/(?!run\.ts|runner\/)/.test(scripts[name]));
  const withoutRefresh = outsideRunner.filter((name) => !scripts[name].startsWith('npm run -s refresh && '));
  assert.ok(outsideRunner.includes('lab:validation'));
  assert.equal(withoutRefresh, []);
});

test.run();
