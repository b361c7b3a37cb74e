/** Measures the gate on seeded runs. See docs/lab.md. */
import { existsSync, mkdtempSync, readdirSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { entry } from '../../cli/premortem.js';
import { missing } from '../controllers/control-plane.js';
import { CAUSED_KINDS, KINDS, roundsOf, runSeed, TENANT_KINDS } from './scenario.js';

const USAGE = 'usage: npm run lab:gate -- FIRST COUNT [--caused | --tenants] [--kind NAME] [--cli PATH] [--speed N] [--keep]';

function stop(problem: string): never {
  console.error(problem);
  process.exit(2);
}

const { values, positionals } = parseArgs({
  options: {
    kind: { type: 'string' },
    caused: { type: 'boolean', default: false },
    tenants: { type: 'boolean', default: false },
    cli: { type: 'string', default: entry },
    speed: { type: 'string', default: '3' },
    keep: { type: 'boolean', default: false },
  },
  allowPositionals: true,
});
const [first, count] = positionals;
if (!/^\d+ [1-9]\d*$/.test(positionals.join(' ')) || !/^[123]$/.test(values.speed) || (values.caused && values.tenants)) stop(USAGE);
const inTurn = values.caused ? CAUSED_KINDS : values.tenants ? TENANT_KINDS : KINDS;
const kinds = inTurn === KINDS ? [...KINDS, ...TENANT_KINDS] : inTurn;
if (values.kind !== undefined && !kinds.includes(values.kind)) stop(`--kind must be one of: ${kinds.join(' ')}`);
const kindFor = (seed: number) => values.kind ?? inTurn[seed % inTurn.length]!;
const ROUNDS = roundsOf({ kind: kindFor(Number(first)), isCaused: values.caused });
const cli = resolve(values.cli);
if (!existsSync(cli)) stop(`${cli} does not exist: run npm run build`);
const reason = missing();
if (reason) stop(`the lab cannot run: ${reason}`);
// Exiting stops the control plane.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => stop(`stopped by ${signal}`));

const kept = mkdtempSync(join(tmpdir(), 'premortem-gate-'));
const results: Awaited<ReturnType<typeof runSeed>>[] = [];
for (let seed = Number(first); seed < Number(first) + Number(count); seed++) {
  const kind = kindFor(seed);
  const options = {
    seed,
    kind,
    isCaused: values.caused,
    cli,
    folder: join(kept, `${seed}`),
    speed: Number(values.speed),
    keep: values.keep,
  };
  const result = await runSeed(options, (round, { verdict, details }, folder) => {
    const head = `${seed} ${round === 'churn' ? round : kind}: ${verdict}`;
    console.log([head, ...details, ...(verdict === 'right' && !values.keep ? [] : [folder])].join(' | ').replace(/\s+/g, ' '));
  });
  results.push(result);
}
if (readdirSync(kept).length === 0) rmdirSync(kept);

for (const round of ROUNDS) {
  const verdicts = results.map((result) => result[round].verdict);
  const counts = [...new Set(verdicts)].sort().map((verdict) => `${verdicts.filter((other) => other === verdict).length} ${verdict}`);
  console.log(`${round}: ${counts.join(', ')}`);
}
process.exit(results.every((result) => ROUNDS.every((round) => result[round].verdict === 'right')) ? 0 : 1);
