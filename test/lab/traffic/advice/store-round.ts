/** Follows all advice on a cluster with stores, then drains, and reads the data back after each step. */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '../cluster.js';
import { listPods, placementOf, podsOf, scheduleOn } from '../deploy.js';
import { NODES } from '../network.js';
import { collect, names, type Prediction } from '../premortem.js';
import type { Setting } from '../recording.js';
import { evictFrom } from '../round.js';
import { NAMESPACE } from '../workloads.js';
import { diverges, readMark, writeMark } from './data.js';
import { ask, commandsIn, paste } from './paste.js';
import { deployStores, untilRolledOut } from './store-deploy.js';
import { statelessOf, type Store, storesOf } from './workloads.js';

const [NODE] = NODES;

interface StoreSetting extends Setting {
  readonly stores: readonly Store[];
  /** Collects the commands that failed and the waits that timed out. */
  readonly problems: string[];
  /** Collects the stores whose password is in a snapshot. */
  readonly leaked: Set<string>;
}

async function takeSnapshot({ cluster, folder, stores, leaked }: StoreSetting, file: string) {
  const snapshot = join(folder, file);
  await collect(cluster.kubeconfig, snapshot);
  const text = readFileSync(snapshot, 'utf8');
  for (const { name, password } of stores) if (text.includes(password)) leaked.add(name);
  return snapshot;
}

const predict = async (setting: Setting, file: string, node: string, snapshot: string) =>
  (JSON.parse(await ask(setting, file, 'drainable', node, snapshot, '--format', 'json')) as Prediction).nodes[0];

/** The JSON shows whether the lab has overlooked a command in the text. */
async function drainableCommands(setting: StoreSetting, snapshot: string) {
  const [text, { preparation, forGood }] = await Promise.all([
    ask(setting, 'drainable.txt', 'drainable', NODE, snapshot),
    predict(setting, 'drainable.json', NODE, snapshot),
  ]);
  const commands = commandsIn(text);
  for (const command of [preparation, ...(forGood?.changes ?? [])].flatMap((advice) => advice?.commands ?? []))
    if (!commands.includes(command)) setting.problems.push(`not found in the text of drainable: ${command}`);
  return commands.join('\n');
}

async function uncordonAndWait({ cluster, problems }: StoreSetting) {
  await scheduleOn(cluster, NODES);
  await untilRolledOut(cluster).catch((error: Error) => problems.push(error.message));
}

async function follow(setting: StoreSetting, source: string, text: string) {
  const { cluster, stores, problems } = setting;
  await writeMark(cluster, stores, source);
  problems.push(...(await paste(setting, source, text)));
  await uncordonAndWait(setting);
  const outcomes = stores.map(async (store) => {
    const isLost = (await readMark(cluster, store, source)) === 'lost';
    return { name: store.name, source, isLost, isSplit: await diverges(cluster, store, `after ${source}`) };
  });
  return Promise.all(outcomes);
}

/** Judges the stores that have a pod on the node. A store has lost data if any of its pods lacks the mark. */
async function drain(setting: StoreSetting, node: string, stores: readonly Store[]) {
  await writeMark(setting.cluster, stores, node);
  const { harms } = await predict(setting, `drainable-${node}.json`, node, await takeSnapshot(setting, `snapshot-${node}.json`));
  await evictFrom(setting, node).catch((error: Error) => setting.problems.push(error.message));
  await uncordonAndWait(setting);
  const outcomes = stores.map(async (store) => ({
    name: store.name,
    isNamed: harms.some(({ result, target }) => result === 'data loss' && names(target, `${NAMESPACE}/${store.name}`)),
    isLost: (await readMark(setting.cluster, store, node)) !== 'kept',
  }));
  return Promise.all(outcomes);
}

/** Advice can move a store. So further nodes are drained in turn, until each store has had a pod evicted. */
async function drainEachStore(setting: StoreSetting) {
  const drained: Awaited<ReturnType<typeof drain>> = [];
  for (const node of NODES) {
    const pods = (await listPods(setting.cluster)).filter(({ spec }) => spec.nodeName === node);
    const due = setting.stores.filter(({ name }) => podsOf(pods, name).length > 0 && !drained.some((one) => one.name === name));
    if (due.length > 0) drained.push(...(await drain(setting, node, due)));
  }
  return drained;
}

/** The advice of `fix` and of `drainable` comes from the same snapshot. */
export async function playStores(cluster: Cluster, seed: number, folder: string) {
  mkdirSync(folder);
  const [stores, workloads] = [storesOf(seed), statelessOf(seed, 2)];
  const scalable = [workloads[seed % 2].name];
  const setting: StoreSetting = { cluster, workloads, folder, client: NODES.at(-1)!, stores, problems: [], leaked: new Set() };
  await deployStores(setting, stores, scalable, NODE);
  const snapshot = await takeSnapshot(setting, 'snapshot.json');
  const [fix, drainable] = await Promise.all([ask(setting, 'fix.txt', 'fix', snapshot), drainableCommands(setting, snapshot)]);
  const advised = [...(await follow(setting, 'fix', fix)), ...(await follow(setting, 'drainable', drainable))];
  const placement = await placementOf(cluster, workloads);
  const stateless = workloads.map(({ name }) => ({ isAnnotated: scalable.includes(name), isScaled: placement[name].length > 1 }));
  const drained = await drainEachStore(setting);
  return { stores, advised, stateless, drained, leaked: [...setting.leaked], problems: setting.problems };
}

export type StoreResults = Awaited<ReturnType<typeof playStores>>;
