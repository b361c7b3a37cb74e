/**
 * The cases of the rules under every threshold, through every command that can judge them. The expected status is computed here, from the
 * table in docs/reference/verdicts.md. In a long run, every case goes through `lint` under the default, and every STRIDE-th through all the rest.
 * `npm run oracle -- thresholds` leaves none out.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { load } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem, root } from '../cli/premortem.js';
import { isLongRun, sampleOf } from '../long.js';

const test = suite('approval: the status follows from the verdict and the settings');
const STRIDE = Number(process.env.STRIDE ?? (isLongRun ? 37 : 15));
const CLEAN = 'no-impact-predicted';
const TODAY = '2026-11-24';
const SEVERITIES = ['info', 'warning', 'error'];
const SETTINGS = [
  {},
  { failOn: 'review-first' },
  ...[...SEVERITIES, 'never'].map((failOn) => ({ failOn })),
  { failOn: 'error', failOnDoubt: true },
];

const readRuleFile = (file: string) => readFileSync(join(root, 'rules', file), 'utf8');
const cases = readdirSync(join(root, 'rules'), { recursive: true, encoding: 'utf8' })
  .filter((file) => /\/(?:bad|good)[^/]*\.yaml$/.test(file))
  .sort();

function expectedStatus(code: string, findings, { failOn, failOnDoubt = false }, isOfManifests: boolean) {
  if (failOn === 'never') return 0;
  if (failOn === 'review-first') return Number(code !== CLEAN);
  // By default, the doubts about manifests pass.
  const isHarm = ({ severity, doubt, meaning }) => severity === 'error' || (severity === 'warning' && !doubt && meaning !== 'advice');
  const isOpen = ({ severity, meaning }) => severity !== 'info' && meaning !== 'advice';
  if (failOn === undefined && code === 'no-verdict') return Number(findings.some(isOpen));
  if (failOn === undefined) return Number(code !== CLEAN && (!isOfManifests || code !== 'incomplete' || findings.some(isHarm)));
  if (code === 'do-not-start' || (failOnDoubt && ['incomplete', 'start-only-if'].includes(code))) return 1;
  return Number(findings.some(({ severity }) => SEVERITIES.indexOf(severity) >= SEVERITIES.indexOf(failOn)));
}

/** `waves` and `upgradable` write their own plans, so they judge the cluster of a case. They refuse one that lacks nodes or versions. */
function checkCluster(run, { failOn }) {
  function answer(...args: string[]) {
    const { status, stdout } = run(...args, '-f', 'json');
    return status === 2 ? undefined : { status, ...JSON.parse(stdout) };
  }
  const waves = answer('waves');
  const isClean = waves?.verdict.code === CLEAN;
  if (waves?.verdict.code === 'do-not-start' && failOn !== 'never') assert.is(waves.status, 1, 'waves');
  if (isClean && ['error', 'never'].includes(failOn)) assert.is(waves.status, 0, 'waves');
  if (![undefined, 'review-first'].includes(failOn)) return;
  if (waves) assert.is(waves.status, Number(!isClean), `waves says ${waves.verdict.code}`);
  const { status, upgrade } = answer('upgradable') ?? {};
  if (upgrade?.verdict !== 'NOT READY') return;
  assert.is(status, 1, 'upgradable');
  assert.is.not(answer('waves', '--to', upgrade.path[0])?.verdict.code, CLEAN, 'upgradable says NOT READY');
}

async function checkCase(file: string, settings, isThorough: boolean) {
  const config = JSON.stringify(settings);
  const { folder, remove } = folderWith({
    'head/case.yaml': readRuleFile(file),
    'head/premortem.yaml': config,
    'base/premortem.yaml': config,
  });
  const cwd = join(folder, 'head');
  const run = (...args: string[]) => premortem([...args, ...(args[0] === 'merge' ? [] : ['--today', TODAY])], { cwd });
  function judged(...args: string[]) {
    const { status, stdout, stderr } = run(...args, '-f', 'json');
    assert.not.equal(stdout, '', stderr);
    const { verdict, differences, findings = differences.flatMap((one) => one.new) } = JSON.parse(stdout);
    assert.is(
      status,
      expectedStatus(verdict.code, findings, settings, file.startsWith('manifest/')),
      `${args[0]} with ${config} says ${verdict.code}`,
    );
    return { status, code: verdict.code, findings };
  }
  try {
    const gitops = file.startsWith('manifest/');
    const linted = judged('lint', '--no-mitigations', ...(gitops ? ['--gitops'] : []));
    const { meaning } = load(readRuleFile(`${dirname(file)}/rule.yaml`));
    const isReported = linted.findings.some(({ rule, severity }) => rule === dirname(file) && severity !== 'info');
    if (isReported && meaning !== 'advice') assert.is.not(linted.code, CLEAN);
    if (!isThorough) return linted.code;

    const { lint } = await import(pathToFileURL(join(root, 'dist/library.mjs')).href);
    const compared = judged('diff', '../base', '.');
    if (linted.code !== CLEAN) assert.is.not(compared.code, CLEAN, 'diff');
    if (gitops) return linted.code;
    const { status, verdict } = await lint([cwd], { today: TODAY });
    assert.equal([status, verdict], [linted.status, linted.code], 'library');
    run('lint', '--no-mitigations', '--shard', '1/1', '-o', '../shard.json');
    assert.is(judged('merge', '../shard.json').code, linted.code, 'merge');
    if (settings.failOn === 'review-first') {
      const { stdout } = premortem(['review', '--plain', '--today', TODAY], { cwd, input: '' });
      assert.match(stdout, linted.code === CLEAN ? /NO IMPACT PREDICTED|ONLY ACCEPTED/ : linted.code.replaceAll('-', ' ').toUpperCase());
    }
    checkCluster(run, settings);
    const fixed = run('fix', '--write');
    assert.is(fixed.status, judged('lint', '--no-mitigations').status, `fix with ${config}: ${fixed.stderr}`);
    return linted.code;
  } finally {
    remove();
  }
}

for (const [index, file] of sampleOf(cases, 30).entries())
  test(file, async () => {
    const isThorough = index % STRIDE === 0;
    const codes = new Set();
    for (const settings of isThorough ? SETTINGS : SETTINGS.slice(0, 1)) codes.add(await checkCase(file, settings, isThorough));
    assert.is(codes.size, 1, 'the verdict must not depend on the threshold');
  });

test.run();
