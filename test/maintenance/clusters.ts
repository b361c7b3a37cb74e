/** Small random inventories, with budgets, quorums and little spare capacity. The same seed gives the same cluster. */
import { reportsHarms } from '../../src/check.js';
import type { ClusterWithPolicy } from '../../src/maintenance/cluster-with-policy.js';
import type { Inventory } from '../../src/model/inventory.js';
import { parseInput } from '../../src/input/read/parse.js';
import { read } from '../../src/input/load/read.js';
import { catalogueRules } from '../engine/judge/rules.js';
import { randomOf } from '../lab/differential/generate.js';

export const inventoryText = (spec: object) =>
  JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'shop' }, spec });

export function inventoryOf(text: string) {
  const { inventories, findings, invalid } = read([parseInput({ file: 'cluster.json', text })]);
  if (invalid) throw new Error(findings.map(({ message }) => message).join('; '));
  return inventories[0];
}

/** Decides by the rules alone, as for a user without any configuration. */
export function withoutPolicy(inventory: Inventory): ClusterWithPolicy {
  const rules = catalogueRules.filter(reportsHarms);
  return {
    inventory,
    rules,
    applyPolicy: (_, findings) => ({ findings, suppressed: [] }),
    toleratesAnyDowntime: () => false,
  };
}

export function randomSpec(seed: number, sizes = [3, 4, 5, 6, 7, 8]) {
  const { pick, chance } = randomOf(seed);
  const names = Array.from({ length: pick(sizes) }, (_, index) => `w-${index + 1}`);
  const cpu = pick([3, 4, 8, 16]);
  const used = new Map(names.map((name) => [name, 0]));
  const workloads = Array.from({ length: Math.ceil(names.length * pick([0.4, 0.7, 1])) }, (_, index) => {
    const name = `app-${index}`;
    const nodes = [...new Set(Array.from({ length: pick([1, 2, 2, 3, 3, 4]) }, () => pick(names)))].filter((node) => used.get(node)! < cpu);
    for (const node of nodes) used.set(node, used.get(node)! + 1);
    const budget = nodes.length > 1 && chance(0.5) ? { name, ...pick([{ maxUnavailable: 1 }, { minAvailable: 1 }]) } : undefined;
    const pods = nodes.map((node, number) => ({ name: `${name}-${number}`, node }));
    const kind = chance(0.2) ? 'StatefulSet' : 'Deployment';
    return { name, namespace: 'shop', kind, replicas: pods.length, labels: { app: name }, requests: { cpu: '1' }, budget, pods };
  }).filter(({ replicas }) => replicas > 0);
  const nodes = names.map((name, index) => ({ name, roles: ['worker'], zone: `z${index % 3}`, allocatable: { cpu: `${cpu}`, pods: 110 } }));
  const services = workloads.map(({ name }) => ({ name, namespace: 'shop', selector: { app: name } }));
  return { kubernetesVersion: 'v1.34.3', nodes, workloads, services };
}

export const randomInventory = (seed: number, sizes?: number[]) => inventoryOf(inventoryText(randomSpec(seed, sizes)));
