/**
 * `npm run lab -- corefile FIRST_SEED COUNT` compares the judgement of edited Corefiles with the real CoreDNS.
 * It starts CoreDNS with a randomly edited Corefile, before a stand-in API server, and resolves a Service.
 */
import { execFileSync, spawn } from 'node:child_process';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { certainProblems, judgeCorefile } from '../../../src/kubernetes/corefile/edit.js';
import { COREFILE, editedCorefile } from './edits.js';

if (Object.keys(networkInterfaces()).length > 0) throw new Error('run this in a new network namespace');
execFileSync('ip', ['link', 'set', 'lo', 'up']);

const ADDRESS = '10.96.0.7';
const service = {
  metadata: { name: 'web', namespace: 'default' },
  spec: { clusterIP: ADDRESS, clusterIPs: [ADDRESS], ports: [{ port: 80 }] },
};
const ITEMS = { services: [service], namespaces: [{ metadata: { name: 'default' } }] };
const api = createServer(({ url }, response) => {
  response.setHeader('content-type', 'application/json');
  if (url.includes('watch=')) return response.flushHeaders();
  const items = ITEMS[/(\w+)(?:\?|$)/.exec(url)[1]] ?? [];
  response.end(JSON.stringify(url.startsWith('/version') ? { major: '1', minor: '34' } : { metadata: { resourceVersion: '1' }, items }));
}).listen(8001, '127.0.0.1');
const folder = mkdtempSync(join(tmpdir(), 'pm-corefile-'));

/** Outside a pod, the kubernetes plugin needs the address of the API server. */
async function resolvesService(corefile) {
  writeFileSync(join(folder, 'Corefile'), corefile.replaceAll(/^ *kubernetes .* \{$/gm, '$&\nendpoint http://127.0.0.1:8001'));
  const coredns = spawn('coredns', [], { cwd: folder, stdio: ['ignore', 'pipe', 'ignore'] });
  const exit = once(coredns, 'exit');
  const started = new Promise((resolve) => coredns.stdout.on('data', (text) => String(text).includes('CoreDNS-') && resolve(true)));
  try {
    await Promise.race([started, exit]);
    for (let attempt = 0; attempt < 3 && coredns.exitCode === null; attempt++) {
      const resolver = new Resolver({ timeout: 1000, tries: 1 });
      resolver.setServers(['127.0.0.1']);
      if ((await resolver.resolve4('web.default.svc.cluster.local').catch(() => [])).includes(ADDRESS)) return true;
      await sleep(300);
    }
    return false;
  } finally {
    coredns.kill('SIGKILL');
    await exit;
  }
}

if (!(await resolvesService(COREFILE))) throw new Error('the unedited Corefile does not work');
const [first = 1, count = 50] = process.argv.slice(2).map(Number);
const totals = { broken: { error: 0, doubt: 0, passes: 0 }, working: { error: 0, doubt: 0, passes: 0 } };
for (let seed = first; seed < first + count; seed++) {
  const corefile = editedCorefile(seed);
  const edit = judgeCorefile(COREFILE, corefile);
  const verdict = edit.isHarmless ? 'passes' : certainProblems(edit).length > 0 ? 'error' : 'doubt';
  const works = await resolvesService(corefile);
  totals[works ? 'working' : 'broken'][verdict]++;
  if (verdict === (works ? 'error' : 'passes')) console.error(`seed ${seed}: ${verdict} ${certainProblems(edit).join()}\n${corefile}`);
}
console.log(JSON.stringify(totals));
api.closeAllConnections();
api.close();
rmSync(folder, { recursive: true });
process.exitCode = Number(totals.broken.passes > 0);
