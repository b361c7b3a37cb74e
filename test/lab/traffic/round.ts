/** A round deploys workloads, asks premortem, and drains a node under traffic. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from './cluster.js';
import { deploy, placementOf, removeWorkloads, scheduleOn, untilServing } from './deploy.js';
import { NODES } from './network.js';
import { type Advice, collect, fixOf, predict, preparationOf } from './premortem.js';
import { dump, record, runScript, type Setting } from './recording.js';
import type { Round } from './records.js';
import { NAMESPACE, type Workload } from './workloads.js';

const [NODE] = NODES;

/** Resolves when the pods have left the node, which may be before their replacements serve. */
export const evictFrom = (setting: Setting, node: string) =>
  runScript(setting, `drain-${node}`, `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --timeout=180s\n`);

async function drain(setting: Setting, node: string) {
  await evictFrom(setting, node);
  await untilServing(setting.cluster, 120);
}

/** A fix moves pods. So further nodes are drained in turn, until each promised workload has had a pod evicted. */
async function drainUntilEvicted(setting: Setting, promised: readonly string[]) {
  let untested = setting.workloads.filter(({ name }) => promised.includes(`${NAMESPACE}/${name}`));
  for (const node of NODES) {
    const placement = await placementOf(setting.cluster, untested);
    const elsewhere = untested.filter(({ name }) => !placement[name].includes(node));
    if (node !== NODE && elsewhere.length === untested.length) continue;
    await scheduleOn(setting.cluster, NODES);
    await drain(setting, node);
    untested = elsewhere;
  }
}

/** Deploys the workloads afresh and asks premortem. The dump keeps the fields that this build's `collect` drops. */
async function begin(setting: Setting) {
  const { cluster, workloads, folder } = setting;
  mkdirSync(folder, { recursive: true });
  await removeWorkloads(cluster);
  await deploy(cluster, workloads, NODE);
  const snapshot = join(folder, 'snapshot.json');
  await collect(cluster.kubeconfig, snapshot);
  const [prediction] = await Promise.all([predict(NODE, snapshot), dump(setting, 'dump.json')]);
  writeFileSync(join(folder, 'drainable.json'), JSON.stringify(prediction, undefined, 2));
  return { snapshot, preparation: preparationOf(prediction) };
}

async function playPreparation(setting: Setting) {
  const { preparation } = await begin(setting);
  if (!preparation) return;
  await record(setting, { kind: 'preparation', promised: preparation.promised, problems: [] }, async () => {
    await runScript(setting, 'advice', preparation.script);
    await drain(setting, NODE);
  });
}

async function playFix(setting: Setting) {
  const fix = await fixOf((await begin(setting)).snapshot);
  if (!fix) return;
  const problems: string[] = [];
  await runScript(setting, 'advice', fix.script)
    .then(() => untilServing(setting.cluster, 180))
    .catch((error: Error) => problems.push(error.message));
  await record(setting, { kind: 'fix', promised: fix.promised, problems }, () => drainUntilEvicted(setting, fix.promised));
}

/** The workloads that the advice promises or mentions. The others would only make a round longer. */
const concernedBy = ({ script, promised }: Advice, workloads: readonly Workload[]) =>
  workloads.filter(({ name }) => promised.includes(`${NAMESPACE}/${name}`) || new RegExp(`\\b${name}\\b`).test(script));

/** The plain drain, and one more round for each kind of advice. Each round takes its advice from its own snapshot. */
export async function playRounds(cluster: Cluster, workloads: readonly Workload[], parent: string, withAdvice: boolean) {
  const folderOf = (kind: Round['kind']) => join(parent, `${workloads[0].name}-${kind}`);
  const plain = { cluster, workloads, folder: folderOf('drain'), client: NODES.at(-1)! };
  const { snapshot, preparation } = await begin(plain);
  await record(plain, { kind: 'drain', promised: [], problems: [] }, () => drain(plain, NODE));
  if (!withAdvice) return;
  if (preparation) await playPreparation({ ...plain, workloads: concernedBy(preparation, workloads), folder: folderOf('preparation') });
  const fix = await fixOf(snapshot);
  if (fix) await playFix({ ...plain, workloads: concernedBy(fix, workloads), folder: folderOf('fix') });
}
