/** Patches one new cluster under traffic, in the way that the job on standard input names. */
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { startCluster } from '../cluster.js';
import { createWorkloads, untilServing } from '../deploy.js';
import { CLIENT_NODE, NODES } from '../network.js';
import { dump, record, runScript } from '../recording.js';
import type { Workload } from '../workloads.js';
import { startHosts } from './hosts.js';
import type { Way } from './judge.js';

const PLAIN_LOOP = `for node in ${NODES.join(' ')}; do
  kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=15m
  ssh "$node" sudo patch-host
  boot_id() { kubectl get node "$node" -o 'jsonpath={.status.nodeInfo.bootID}'; }
  old=$(boot_id)
  ssh "$node" sudo systemctl reboot || true
  while [ "$(boot_id)" = "$old" ]; do sleep 5; done
  kubectl wait --for=condition=Ready "node/$node" --timeout=15m
  kubectl uncordon "$node"
done
`;
const EMIT = `premortem waves ${NODES.join(' ')} --live --run patch-host --reboot --prepare --emit shell -o patch.sh\n`;
const FIX = 'premortem collect -o snapshot.json\npremortem fix snapshot.json --notes -o fixes.sh || [ $? -eq 1 ]\nbash -e fixes.sh\n';

const { workloads, folder, way } = (await json(process.stdin)) as { workloads: Workload[]; folder: string; way: Way };
const cluster = await startCluster(join(folder, 'logs'), [...NODES, CLIENT_NODE]);
const setting = { cluster, workloads, folder, client: CLIENT_NODE };
await cluster.kubectl(['taint', 'node', CLIENT_NODE, 'client:NoSchedule']);
const reboots = startHosts(cluster, folder);
await createWorkloads(cluster, workloads);
await untilServing(cluster, 180);
if (way === 'fix') {
  await runScript(setting, 'advice', FIX);
  await untilServing(cluster, 300);
}
await dump(setting, 'dump.json');
await record(setting, { kind: 'patch', promised: [], problems: [] }, async () => {
  await runScript(setting, way, way === 'plain' ? PLAIN_LOOP : `${EMIT}bash patch.sh --yes\n`);
  await untilServing(cluster, 180);
  const drained = reboots.flatMap(({ node, isDrained }) => (isDrained ? node : `${node} with pods`));
  if (drained.toSorted().join() !== NODES.join()) throw new Error(`the reboots were: ${drained.join(', ')}`);
});
process.exit(0);
