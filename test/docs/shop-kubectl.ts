/** A kubectl that serves examples/shop, so that the manual can show `collect`, `--live` and the gate. */
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load, YAML11_SCHEMA } from 'js-yaml';
import { collectedResources } from '../../src/input/collect/resources.js';
import { folderWith, root } from '../cli/premortem.js';
import { KUBECTL } from '../input/collect/kubectl.js';

/** Adds what an API server reports and the example leaves out: the boot IDs of nodes, and the replicas of healthy workloads. */
function withStatus(item) {
  const { kind, metadata, spec, status } = item;
  if (kind === 'Node') return { ...item, status: { ...status, nodeInfo: { ...status.nodeInfo, bootID: `boot-${metadata.name}` } } };
  if (kind !== 'Deployment' && kind !== 'StatefulSet') return item;
  const { replicas } = spec;
  return { ...item, status: { replicas, updatedReplicas: replicas, readyReplicas: replicas, availableReplicas: replicas } };
}

/** Creates a folder for PATH that has this kubectl and the `scripts`. */
export function shopPrograms(scripts: Record<string, string> = {}) {
  const items = load(readFileSync(join(root, 'examples/shop/cluster.yaml'), 'utf8'), { schema: YAML11_SCHEMA }).items.map(withStatus);
  const lists = collectedResources().map(({ name, kind, group }) => [
    name,
    JSON.stringify({ items: items.filter((item) => item.kind === kind && item.apiVersion.replace(/\/?v1$/, '') === group) }),
  ]);
  const bin = folderWith({
    ...scripts,
    // The gate asks for several resources at once.
    kubectl: KUBECTL.replace('  get*)', '  get*,*) key=all ;;\n  get*)'),
    all: JSON.stringify({ items }),
    version: '{"serverVersion":{"gitVersion":"v1.34.3"}}',
    config: 'https://shop.invalid',
    metrics: 'apiserver_request_total 1\n',
    ...Object.fromEntries(items.filter(({ kind }) => kind === 'Node').map(({ metadata }) => [metadata.name, '{"kubeletconfig":{}}'])),
    ...Object.fromEntries(lists),
  });
  for (const name of ['kubectl', ...Object.keys(scripts)]) chmodSync(join(bin.folder, name), 0o755);
  return bin;
}
