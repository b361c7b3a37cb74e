import './src/plugins/registry/all.js';
import { readFileSync } from 'node:fs';
import { shellReader } from './src/input/runbooks/shell/reader.js';
import { openRunbook } from './src/input/runbooks/open.js';
import { readProcedure } from './src/input/runbooks/paths/read.js';
import { checkProcedure } from './src/engine/checker/check.js';
const files = { read: (f) => { try { return readFileSync(f, 'utf8'); } catch { return undefined; } }, list: () => [] };
const seen = new Set(); let n = 0, refused = 0, faults = 0;
for (const file of readFileSync(process.argv[2], 'utf8').trim().split('\n')) {
  const text = files.read(file); if (!text) continue; const t = performance.now(); n++;
  try { const input = { file, text }; const p = readProcedure(input, openRunbook(input, shellReader, { files }).runbook, () => undefined);
    if (p.parts.length === 0) refused++;
    const r = checkProcedure(p); const f = r.outcomes.filter((o) => o.fault && !o.dependsOnRole);
    if (f.length) { faults++; console.log(file, [...new Set(f.map((o) => o.fault + '@' + files.read(o.place.file).slice(0, +o.place.pointer.match(/#(\d+)/)[1]).split('\n').length))].join(' ')); }
  } catch (e) { const k = e.stack.split('\n').slice(0, 3).join('\n'); if (!seen.has(k)) console.log('CRASH', file, k); seen.add(k); }
  if (performance.now() - t > 1500) console.log('SLOW', file, Math.round(performance.now() - t), text.length);
}
console.log({ n, refused, faults });
