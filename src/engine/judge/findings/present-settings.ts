/** Recognizes the sentences of general advice that ask for what the cluster or a drain has already. */
import { workloadsNamed } from '../../../kubernetes/dependencies/selected-pods.js';
import { milliseconds } from '../../../model/duration.js';
import type { Inventory, LoadBalancer, Node, Workload } from '../../../model/inventory.js';
import type { Impact } from '../../../model/timeline.js';
import type { World } from '../relation.js';

const all = <T>(items: readonly T[], test: (item: T) => boolean): boolean => items.length > 0 && items.every(test);

const dnsNodes = ({ dns }: Inventory): (string | undefined)[] => dns?.pods?.map(({ node }) => node) ?? [];

/** A timeout or a grace period of zero is none. */
const isSet = (duration: unknown): boolean => typeof duration === 'string' && (milliseconds(duration) ?? 0) > 0;

function hasTimeouts({ timeline: { steps } }: World): boolean {
  const drains = steps.filter(({ action }) => action === 'drain');
  return all(drains, ({ step }) => isSet(step.flags?.timeout));
}

const shutsDownGracefully = ({ kubelet }: Node): boolean => isSet(kubelet?.shutdownGracePeriod);

const checksReadyz = ({ monitor }: LoadBalancer): boolean =>
  typeof monitor === 'object' && [monitor.path, monitor.send].some((request) => request?.includes('/readyz'));

const apiBalancers = ({ loadBalancers }: Inventory): LoadBalancer[] => loadBalancers.filter(({ fronts }) => fronts === 'kube-apiserver');

const hasBudget = ({ budget }: Workload): boolean => budget !== undefined;

const harmedWorkloads = (inventory: Inventory, impacts: readonly Impact[]): Workload[] =>
  impacts.flatMap(({ target = '' }) => workloadsNamed(inventory, target));

type Test = (world: World, impacts: readonly Impact[]) => boolean;

const SETTINGS: readonly (readonly [RegExp, Test])[] = [
  [/^Run at least two DNS replicas\.$/, ({ inventory }) => dnsNodes(inventory).length > 1],
  [/^Spread the DNS replicas over nodes\.$/, ({ inventory }) => new Set(dnsNodes(inventory)).size > 1],
  [/^Add a PodDisruptionBudget\b/, ({ inventory }, impacts) => all(harmedWorkloads(inventory, impacts), hasBudget)],
  [/^Set a drain timeout\.$/, hasTimeouts],
  [/\bset the kubelet's shutdownGracePeriod\b/, ({ inventory }) => all(inventory.nodes, shutsDownGracefully)],
  [/^Use a health check on \/readyz\.$/, ({ inventory }) => all(apiBalancers(inventory), checksReadyz)],
];

/** Whether the input has what a sentence of advice about these impacts asks for. */
export const isPresent = (sentence: string, world: World, impacts: readonly Impact[]): boolean =>
  SETTINGS.some(([pattern, test]) => pattern.test(sentence) && test(world, impacts));
