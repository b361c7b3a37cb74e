/** Writes and reads the data of the stores with their own clients. A pod that does not answer is an error, and never counts as a loss. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Cluster } from '../cluster.js';
import { listPods, podsOf } from '../deploy.js';
import { storeProgram } from './store-images.js';
import type { Store } from './workloads.js';

/** Lost: no pod has the data. Split: the pods behind one Service have different data. */
export type Outcome = 'kept' | 'lost' | 'split';

async function query({ software, port, password }: Store, host: string, redis: readonly string[], sql: string) {
  const [program, ...args] =
    software === 'Redis'
      ? ['redis-cli', '-e', ...redis]
      : ['psql', '-XAtq', '-U', 'postgres', '-c', `CREATE TABLE IF NOT EXISTS marks (mark text); ${sql}`];
  const env = { ...process.env, REDISCLI_AUTH: password, PGPASSWORD: password };
  const { stdout } = await promisify(execFile)(storeProgram(program)!, ['-h', host, '-p', `${port}`, ...args], { env, timeout: 20_000 });
  return stdout.split('\n');
}

const has = async (store: Store, host: string, mark: string) =>
  (await query(store, host, ['SMEMBERS', 'marks'], 'TABLE marks')).includes(mark);

async function write(store: Store, host: string, mark: string) {
  await query(store, host, ['SADD', 'marks', mark], `INSERT INTO marks VALUES ('${mark}')`);
  if (!(await has(store, host, mark))) throw new Error(`${store.name} has not stored ${mark}`);
}

/** The addresses of all pods that the store's Service selects. */
async function hostsOf(cluster: Cluster, { name }: Store) {
  const hosts = podsOf(await listPods(cluster), name).flatMap(({ status }) => status.podIP ?? []);
  if (hosts.length === 0) throw new Error(`${name} has no running pod`);
  return hosts;
}

/** Every pod gets the mark, so that a later step is judged apart from the damage of an earlier step. */
export async function writeMark(cluster: Cluster, stores: readonly Store[], mark: string) {
  for (const store of stores) for (const host of await hostsOf(cluster, store)) await write(store, host, mark);
}

/** Reads the mark from every pod. */
export async function readMark(cluster: Cluster, store: Store, mark: string): Promise<Outcome> {
  const found = await Promise.all((await hostsOf(cluster, store)).map((host) => has(store, host, mark)));
  if (found.every(Boolean)) return 'kept';
  return found.some(Boolean) ? 'split' : 'lost';
}

/** Whether a write to one pod is missing from another. Two pods that started from one volume agree on the older data. */
export async function diverges(cluster: Cluster, store: Store, mark: string) {
  await write(store, (await hostsOf(cluster, store))[0], mark);
  return (await readMark(cluster, store, mark)) !== 'kept';
}
