/** Small clusters by hand, and the commands on them. */
import { folderWith, premortem } from '../cli/premortem.js';
import { inventoryText } from './clusters.js';

export { workload } from '../advice/repair/fix-project.js';

/** The workers w-1, w-2 and so on, with a Service for each workload. */
export function shop(workers: number, workloads: readonly { name: string }[], more: { node?: object; nodes?: object[] } = {}) {
  const nodes = Array.from({ length: workers }, (_, index) => ({
    name: `w-${index + 1}`,
    roles: ['worker'],
    labels: { pool: index % 2 === 0 ? 'odd' : 'even', ...(index === workers - 1 && { last: 'true' }) },
    ...more.node,
  }));
  const services = workloads.map(({ name }) => ({ name, namespace: 'shop', selector: { app: name } }));
  return inventoryText({ kubernetesVersion: 'v1.34.3', nodes: [...(more.nodes ?? []), ...nodes], workloads, services });
}

export function onFiles(files: Record<string, string>, ...args: string[]) {
  const { folder, remove } = folderWith(files);
  try {
    return premortem(args, { cwd: folder });
  } finally {
    remove();
  }
}

export const onCluster = (cluster: string, ...args: string[]) => onFiles({ 'cluster.json': cluster }, ...args, 'cluster.json');

/** The JSON output of a command. */
export function ask(cluster: string, ...args: string[]) {
  const { stdout, stderr } = onCluster(cluster, ...args, '-f', 'json');
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout);
}
