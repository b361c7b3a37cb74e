/** `lint` of the upgrade playbook of Kubespray on nine nodes, with its sample variables. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const CONTROL_PLANE = ['cp-1', 'cp-2', 'cp-3'];
const WORKERS = ['w-1', 'w-2', 'w-3', 'w-4', 'w-5', 'w-6'];
const VERSION = 'v1.35.3';

/** Copies a checkout into a folder, and returns the arguments of the command. */
export function kubesprayCommand(checkout: string, folder: string): string[] {
  const copy = join(folder, 'kubespray');
  cpSync(checkout, copy, { recursive: true, verbatimSymlinks: true, filter: (path) => !path.endsWith('/.git') });
  mkdirSync(join(copy, '.git'));
  const hosts = ['[kube_control_plane]', ...CONTROL_PLANE, '[etcd:children]', 'kube_control_plane', '[kube_node]', ...WORKERS];
  const inventory = 'kubespray/inventory/sample/inventory.ini';
  writeFileSync(join(folder, inventory), `${hosts.join('\n')}\n`);
  const nodes = (names: string[], role: string) => names.map((name) => ({ name, kubeletVersion: VERSION, roles: [role] }));
  const spec = { kubernetesVersion: VERSION, nodes: [...nodes(CONTROL_PLANE, 'control-plane'), ...nodes(WORKERS, 'worker')] };
  const cluster = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'prod' }, spec };
  writeFileSync(join(copy, 'nodes.json'), JSON.stringify(cluster));
  return ['lint', 'kubespray/upgrade-cluster.yml', 'kubespray/nodes.json', '--', '-i', inventory];
}
