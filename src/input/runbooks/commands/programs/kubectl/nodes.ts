/** kubectl subcommands that act on nodes. */
import { isLabelKey, isLabelValue } from '../../../../../kubernetes/selector.js';
import type { Caveat } from '../../../../../model/plan.js';
import { hasUnknown, unknownNames } from '../../../../../source/shell.js';
import type { Arguments } from '../../flags.js';
import { refused } from '../../options.js';
import { clusterStep, INERT, type Reading, type Subcommand, UNKNOWN } from '../../program.js';
import { editedObjects, nodesOf, objectsOf } from './objects.js';
import { podLabelEditOf } from './pod-labels.js';
import type { StepDraft } from '../../../../../model/step-document.js';
import { addsNotesToWorkloads } from './annotations.js';

const DRAIN_SWITCHES = ['ignore-daemonsets', 'delete-emptydir-data', 'delete-local-data', 'force', 'disable-eviction'];
const DRAIN_NUMBERS = ['grace-period', 'skip-wait-for-delete-timeout', 'chunk-size'];
const DRAIN_VALUES = ['timeout', 'pod-selector', ...DRAIN_NUMBERS];

export function onNodes(operands: readonly string[], args: Arguments, document: StepDraft): Reading {
  const target = nodesOf(objectsOf(operands), args);
  return target ? clusterStep({ ...document, nodes: target.labels ? { labels: target.labels } : target.names }) : UNKNOWN;
}

/** Whether the node is drained does not depend on the limit, so the drain is simulated without it. */
function unknownTimeout(value: string): Caveat {
  const options = unknownNames(value).flatMap((name) => (name === 'output' ? [] : `--var ${name}=VALUE`));
  return {
    key: 'drain timeout',
    severity: 'warning',
    message: 'this drain is simulated without its timeout, whose value is unknown',
    advice: options.length > 0 ? `pass ${options.join(' ')}` : 'write the timeout in the command',
    incomplete: true,
  };
}

export const drain: Subcommand = {
  modelled: `l|selector= ${DRAIN_SWITCHES.join(' ')} ${DRAIN_VALUES.map((name) => `${name}=`).join(' ')}`,
  read(args) {
    const flags: Record<string, unknown> = {};
    const invalid = DRAIN_NUMBERS.filter((name) => args.has(name) && Number.isNaN(Number(args.value(name))));
    for (const [name] of args.given.filter(([one]) => !invalid.includes(one))) {
      const field = name.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
      if (DRAIN_SWITCHES.includes(name) && args.has(name)) flags[field] = true;
      if (DRAIN_VALUES.includes(name)) flags[field] = DRAIN_NUMBERS.includes(name) ? Number(args.value(name)) : args.value(name);
    }
    // A negative limit has expired before the first eviction.
    const timeout = args.value('timeout') ?? '';
    if (timeout.startsWith('-')) flags['timeout'] = '1ms';
    if (hasUnknown(timeout)) delete flags['timeout'];
    const step = onNodes(['node', ...args.operands], args, { action: 'drain', flags });
    const reading = hasUnknown(timeout) ? { ...step, caveat: unknownTimeout(timeout) } : step;
    return invalid.length > 0 ? { ...reading, unknownFlags: invalid.map((name) => `--${name}=${args.value(name)}`) } : reading;
  },
};

export const cordon = (action: 'cordon' | 'uncordon'): Subcommand => ({
  modelled: 'l|selector=',
  read: (args) => ({ ...onNodes(['node', ...args.operands], args, { action }), immediate: true }),
});

const isChange = (word: string): boolean => /[=:]|-$/.test(word);

/** Whether kubectl accepts a change (`kubectl label --help`, `kubectl taint --help`). A label has no colon, and a new taint needs its effect. */
function isValidChange(action: 'label' | 'taint', change: string): boolean {
  const isRemoval = change.endsWith('-');
  const [, key = '', value, effect] = /^([^=:]*)(?:=([^:]*))?(?::(.*))?$/s.exec(isRemoval ? change.slice(0, -1) : change) ?? [];
  if (!isLabelKey(key) || !isLabelValue(value ?? '')) return false;
  if (action === 'label') return effect === undefined && isRemoval === (value === undefined);
  return effect === undefined ? isRemoval : /^(?:NoSchedule|PreferNoSchedule|NoExecute)$/.test(effect);
}

/**
 * The scheduler, volumes and the routing of Services read these, also for objects that a snapshot leaves out
 * (https://kubernetes.io/docs/reference/labels-annotations-taints/). A CSI driver has a key of its own that begins with `topology.`.
 */
const PLACEMENT_LABEL = /^(?:kubernetes\.io\/(?:hostname|os|arch)(?:=|-$)|topology\.[\w.-]+\/)/;

const FORMS = { label: 'KEY=VALUE, or KEY- to remove it', taint: 'KEY=VALUE:NoSchedule or another effect, or KEY- to remove it' };

export const labelOrTaint = (action: 'label' | 'taint'): Subcommand => ({
  modelled: 'l|selector= all',
  irrelevant: 'overwrite validate',
  read(args) {
    const changes = args.operands.filter(isChange);
    const objects = args.operands.filter((word) => !isChange(word));
    const onlyNodes = objectsOf(objects).kinds.join() === 'Node' && args.unknown.length === 0;
    const invalid = onlyNodes ? changes.find((change) => !hasUnknown(change) && !isValidChange(action, change)) : undefined;
    if (invalid !== undefined)
      return refused({ key: `invalid ${action}`, reason: `"${invalid}" is not a valid ${action}`, repair: `write ${FORMS[action]}` });
    if (action === 'label' && addsNotesToWorkloads(changes, objects)) return { ...INERT, keepsWorkloads: true };
    const reading =
      changes.length === 0 ? UNKNOWN : onNodes(objects, args, { action, [action]: changes.length === 1 ? changes[0] : changes });
    const edited = objectsOf(objects).kinds.includes('Namespace') && editedObjects(objects, args);
    const podLabels = action === 'label' ? podLabelEditOf(objectsOf(objects), changes, args) : undefined;
    const movesNode = action === 'label' && onlyNodes && changes.some((change) => PLACEMENT_LABEL.test(change));
    const unread = movesNode && { unreadContent: 'the new place of the node for volumes and spreading' };
    return { ...reading, ...unread, ...edited, ...(podLabels && { podLabels }), immediate: true, keepsWorkloads: action === 'label' };
  },
});
