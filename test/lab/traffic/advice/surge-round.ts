/** Runs the surges that `drainable` prints, and then the drain, under traffic. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '../cluster.js';
import { deploy, removeWorkloads, untilServing } from '../deploy.js';
import { measure } from '../measure.js';
import { NODES } from '../network.js';
import { collect } from '../premortem.js';
import { record, runScript } from '../recording.js';
import { readRecords } from '../records.js';
import { evictFrom } from '../round.js';
import { NAMESPACE, type Workload } from '../workloads.js';
import { ask, commandsIn } from './paste.js';

const [NODE] = NODES;

/** Only the paragraph with the cordon is run, so no lasting change helps a surge. */
export async function playSurges(cluster: Cluster, workloads: readonly Workload[], folder: string) {
  mkdirSync(folder);
  const setting = { cluster, workloads, folder, client: NODES.at(-1)! };
  await removeWorkloads(cluster);
  await deploy(cluster, workloads, NODE);
  const snapshot = join(folder, 'snapshot.json');
  await collect(cluster.kubeconfig, snapshot);
  const paragraphs = (await ask(setting, 'drainable.txt', 'drainable', NODE, snapshot)).split('\n\n').map(commandsIn);
  const script = paragraphs.find((commands) => commands.some((command) => command.includes(' cordon ')))?.join('\n') ?? '';
  const surged = workloads.filter(({ name }) => new RegExp(`rollout restart .*\\b${name}\\b`).test(script));
  await record(setting, { kind: 'preparation', promised: surged.map(({ name }) => `${NAMESPACE}/${name}`), problems: [] }, async () => {
    await runScript(setting, 'advice', `${script}\n`);
    await evictFrom(setting, NODE);
    await untilServing(cluster, 120);
  });
  const records = readRecords(folder);
  const rows = workloads.map((workload) => ({ workload, isSurged: surged.includes(workload), ...measure(records, workload.name) }));
  return { rows, problems: records.round.problems };
}

export type SurgeResults = Awaited<ReturnType<typeof playSurges>>;
