/** A real editor, with the settings of the guide. */
import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { HANG_TIMEOUT_MS } from '../../hang-timeout.js';
import { requiresPrograms } from '../../requires.js';
import { entry, folderWith, root } from '../premortem.js';
import { CARELESS } from './samples.js';

const test = suite('cli: the language server in Neovim');

const [, settings] = /```lua\n([^]*?)```/.exec(readFileSync(join(root, 'docs/guides/editor.md'), 'utf8'));

const SESSION = `
local function await(holds) assert(vim.wait(${HANG_TIMEOUT_MS}, holds, 20), 'timed out') end
vim.cmd.edit('patch.sh')
await(function() return #vim.diagnostic.get(0) > 0 end)
local mistake = vim.diagnostic.get(0)[1]
io.write(mistake.lnum + 1, ' ', mistake.code, '\\n')
vim.api.nvim_win_set_cursor(0, { mistake.lnum + 1, mistake.col })
vim.lsp.buf.code_action({ apply = true })
await(function() return #vim.diagnostic.get(0) == 0 end)
io.write(vim.api.nvim_get_current_line(), '\\n')
`;

requiresPrograms(test, 'nvim')('the quick fix of a careless script removes its diagnostic, and the file stays unsaved', () => {
  const { folder, remove } = folderWith({ 'patch.sh': CARELESS, 'init.lua': settings, 'session.lua': SESSION });
  try {
    symlinkSync(entry, join(folder, 'premortem'));
    const env = { PATH: `${folder}:${process.env.PATH}`, HOME: folder };
    const args = ['--headless', '-n', '-i', 'NONE', '-u', 'init.lua', '-l', 'session.lua'];
    const { status, stdout, stderr } = spawnSync('nvim', args, { cwd: folder, env, encoding: 'utf8', timeout: 2 * HANG_TIMEOUT_MS });
    assert.is(status, 0, stderr);
    assert.is(stdout, '4 drain/failure-ignored\n  kubectl drain "$node" --ignore-daemonsets --timeout=10m || exit 1\n');
    assert.is(readFileSync(join(folder, 'patch.sh'), 'utf8'), CARELESS);
  } finally {
    remove();
  }
});

test.run();
