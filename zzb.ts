import { readdirSync, readFileSync } from 'node:fs';
import { openResident } from './test/cli/resident.js';
const [dist, dir, ...only] = process.argv.slice(2);
const run = openResident(dist + '/cli/run.cjs');
let ok = 0, n = 0, pass = 0;
for (const name of readdirSync(dir).sort().filter((x) => !only.length || only.some((o) => x.includes(o)))) {
  const e = JSON.parse(readFileSync(`${dir}/${name}/expect.json`, 'utf8'));
  const { status, stdout, stderr } = run({ args: ['lint', e.entry, '--assume-cluster', '-f', 'json', '--no-mitigations'], cwd: `${dir}/${name}`, env: { PATH: process.env.PATH, LANG: 'C' } });
  const r = stdout ? JSON.parse(stdout) : { findings: [], timelines: [] };
  const open = r.findings.filter((f) => f.severity !== 'info');
  const mistakes = open.filter((f) => f.mistake && f.rule !== 'input/plan');
  const holds = e.sound ? mistakes.length === 0 && status !== 2 : open.some((f) => new RegExp(e.rules).test(f.rule));
  n++; ok += +holds; pass += +(!e.sound && status === 0);
  if (!holds) console.log(name, e.entry, 'exit', status, e.sound ? 'SOUND' : e.rules + ' ' + e.why, '\n   ', open.map((f) => `${f.rule}:${f.location?.line} ${f.message.slice(0, 70)}`).join('\n    '), '\n   ', (r.timelines[0]?.properties ?? []).map((p) => p.result[0] + (p.location?.line ?? '')).join(' '), stdout ? '' : stderr.slice(0, 200));
}
console.log(ok, 'of', n, 'faulty that pass', pass); process.exit(0);
