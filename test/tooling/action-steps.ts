/** Runs one shell step of `action.yml` as GitHub's runner does: expressions are put into its variables, and bash runs its script. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { root } from '../cli/premortem.js';

interface Action {
  readonly inputs: Record<string, { default: string }>;
  readonly outputs: Record<string, { value: string }>;
  readonly runs: { steps: { id?: string; shell?: string; env?: Record<string, string>; run?: string }[] };
}
export const action = load(readFileSync(join(root, 'action.yml'), 'utf8')) as Action;

/** `given` has inputs by name, and other values by their expression. The runner's own files are in the dot folder `.runner`. */
export function runStep(id: string, folder: string, given: Record<string, string> = {}, more: Record<string, string> = {}) {
  const step = action.runs.steps.find((one) => one.id === id)!;
  const temp = join(folder, '.runner');
  const known = { 'runner.temp': temp, 'steps.sources.outputs.hash': 'hash', ...given };
  const valueOf = (name: string) => known[name] ?? action.inputs[name]!.default;
  const variables = Object.entries(step.env ?? {}).map(([name, value]) => [
    name,
    value.replaceAll(/\$\{\{ (?:inputs\.)?(\S+) \}\}/g, (_, expression) => valueOf(expression)),
  ]);
  const files = { GITHUB_OUTPUT: `${temp}.output`, GITHUB_STEP_SUMMARY: `${temp}.summary`, GITHUB_ACTION_PATH: root };
  const env = { PATH: process.env.PATH, HOME: folder, LANG: 'C', ...Object.fromEntries(variables), ...files, ...more };
  const script = `: > "$GITHUB_OUTPUT"\n${step.run}`;
  const ended = spawnSync('bash', ['--noprofile', '--norc', '-e', '-o', 'pipefail', '-c', script], { cwd: folder, env, encoding: 'utf8' });
  const read = (name: string) => (existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : undefined);
  return { ...ended, read, outputs: read('.runner.output')! };
}
