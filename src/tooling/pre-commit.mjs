#!/usr/bin/env node
/** The pre-commit hook: builds the clone on first use, then runs premortem. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import './prepare.mjs';

// pre-commit appends the names of the files without `--`.
const args = process.argv.slice(2).map((word) => (word.startsWith('-') && existsSync(word) ? `./${word}` : word));
const { status } = spawnSync(process.execPath, [fileURLToPath(new URL('../../dist/cli.cjs', import.meta.url)), ...args], { stdio: 'inherit' });
process.exitCode = status ?? 70;
