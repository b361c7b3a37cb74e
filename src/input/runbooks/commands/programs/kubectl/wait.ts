/** kubectl subcommands that are gates. */
import type { WorkloadQuery } from '../../../../../model/effects.js';
import type { ActionStep } from '../../../../../model/plan.js';
import { registered } from '../../../../../model/registry.js';
import { hasUnknown } from '../../../../../source/shell.js';
import type { Arguments } from '../../flags.js';
import { clusterStep, READ_ONLY, type Reading, type Subcommand } from '../../program.js';
import { onNodes } from './nodes.js';
import { objectsOf, queryOf } from './objects.js';
import type { GateName } from '../../../../../model/step-document.js';

/** `kubectl wait --help` */
export const DEFAULT_WAIT_TIMEOUT = '30s';
const OTHER_WAIT: Reading = { ...READ_ONLY, immediate: false };
const NODE_GATES: ReadonlyMap<string, GateName> = new Map([
  ['condition=ready', 'node-ready'],
  ['condition=ready=false', 'node-not-ready'],
  ['condition=ready=unknown', 'node-not-ready'],
]);

const podsReady = (query: WorkloadQuery | undefined, until?: ActionStep['until']): Reading =>
  query ? { effect: { kind: 'workloads', action: 'gate', query, ...(until && { until }) } } : OTHER_WAIT;

/** All pods of the cluster, except those that have finished. */
const isEveryRunningPod = ({ operands, has, value }: Arguments): boolean =>
  objectsOf(operands).kinds.join() === 'Pod' &&
  has('all-namespaces') &&
  !has('selector') &&
  /^(?:,?status\.phase!=(?:Succeeded|Failed))+$/.test(value('field-selector') ?? '');

/** Without names, it is taken to wait for every object of the kind. */
function completion(args: Arguments): Reading {
  const { kinds, named } = objectsOf(args.operands);
  const namespace = args.has('all-namespaces') ? '*' : args.value('namespace');
  const awaited = named.length > 0 ? named : kinds.map((kind) => ({ kind, name: '*' }));
  return { ...OTHER_WAIT, waits: true, objects: { verb: 'await-completion', namespace, named: awaited } };
}

export const wait: Subcommand = {
  modelled: 'for= l|selector= field-selector= all A|all-namespaces timeout=',
  read(args) {
    const condition = (args.value('for') ?? '').toLowerCase().replace(/=true$/, '');
    const timeout = args.value('timeout') ?? DEFAULT_WAIT_TIMEOUT;
    const [ofAddon] = registered('addonCommands').flatMap((addon) => addon.wait?.(objectsOf(args.operands), args.value('for') ?? '') ?? []);
    if (ofAddon) return { ...ofAddon, timeout, waits: true };
    const gate = NODE_GATES.get(condition);
    const nodeGate = gate && onNodes(args.operands, args, { action: 'gate', gate });
    if (nodeGate && nodeGate.effect.kind !== 'unknown') return { ...nodeGate, timeout, waits: true };
    if (condition === 'condition=complete') return completion(args);
    if (condition === 'condition=ready' && isEveryRunningPod(args))
      return { ...clusterStep({ action: 'gate', gate: 'pods-ready' }), timeout, waits: true };
    const [, count] = /^jsonpath=\{\.status\.readyreplicas\}=(\d+)$/.exec(condition) ?? [];
    const query = count === undefined ? undefined : queryOf(objectsOf(args.operands), args);
    if (query)
      return { effect: { kind: 'workloads', action: 'gate', query, replicas: Number(count), until: 'ready' }, timeout, waits: true };
    const waitsForPods = /^condition=(?:ready|available)$/.test(condition) && !args.has('field-selector');
    const until = condition === 'condition=ready' ? 'ready' : 'available';
    return { ...(waitsForPods ? { ...podsReady(queryOf(objectsOf(args.operands), args), until), timeout } : OTHER_WAIT), waits: true };
  },
};

export const rolloutStatus: Subcommand = {
  modelled: 'l|selector= w|watch timeout=',
  irrelevant: 'revision=',
  read(args) {
    if (args.value('watch') === 'false') return READ_ONLY;
    // Zero, the default, or less waits until the rollout has ended or failed.
    const given = args.value('timeout') ?? '0';
    const objects = objectsOf(args.operands);
    const hasLimit = /^[^-]*[1-9]/.test(given) || hasUnknown(given);
    return {
      ...podsReady(queryOf(objects, args, true)),
      ...(hasLimit && { timeout: given }),
      ...(objects.kinds.includes('Deployment') && { endsWithoutProgress: true }),
    };
  },
};
