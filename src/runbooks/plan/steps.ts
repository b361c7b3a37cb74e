import { actionsWith, hasTrait } from '../../model/actions.js';
import { type Range, range } from '../../model/duration.js';
import type { Finding } from '../../model/finding.js';
import type { Origin, Place } from '../../model/place.js';
import type { Action, ActionStep, EachStep, Gate, NodeTarget, Step, WrittenCommand } from '../../model/plan.js';
import { identified } from '../../model/wording.js';
import { below, problem } from '../../read/explain/problem.js';
import { commandCaveats } from '../commands/caveats.js';
import { parseCommand } from '../commands/parse.js';
import { writtenCommand } from '../commands/written.js';
import { asRestart } from './kube-proxy.js';
import { plainCommand, plainGate } from '../commands/run-step.js';
import { partsOf, type Surroundings } from '../run-step.js';
import { canonicalComponent, canonicalRole } from '../../read/native/spellings.js';
import { listField } from '../documents.js';
import { problemFinding } from '../problems.js';
import { platformNamed } from '../../kubernetes/platforms/detect.js';

type Bag = Readonly<Record<string, unknown>>;

/** Actions that stop a host or a process: only these take a default `mode`. A command stops something only where its own step says so. */
const STOPPING = actionsWith('stopsHost', 'restartsProcess');
/** Limits the time spent on parsing one command. */
const MAX_COMMAND_LENGTH = 10_000;
/** Fields that `defaults` may give, and which steps take them. */
const DEFAULTS: Readonly<Record<string, (action: Action, step: Bag) => boolean>> = {
  mode: (action) => STOPPING.has(action),
  duration: (action) => action !== 'gate',
  downtime: (action) => hasTrait(action, 'hostReturns'),
  wait: () => true,
  gate: (action) => action !== 'gate',
  rollback: (action) => !hasTrait(action, 'onlyWaits'),
  batch: (_, step) => 'nodes' in step || 'role' in step,
  maxUnavailable: (_, step) => 'nodes' in step || 'role' in step,
};

/**
 * The steps of a document that fits its schema, with the defaults filled in (and their places), ids given and durations in milliseconds.
 */
export function stepsOf(
  documents: readonly unknown[],
  defaults: Bag,
  at: Origin,
  defaultsAt: Origin,
  surroundings: Surroundings = {},
): { steps: Step[]; problems: Finding[]; commands: ReadonlyMap<string, WrittenCommand> } {
  const problems: Finding[] = [];
  const commands = new Map<string, WrittenCommand>();
  /** `within`: whether the steps are done to the nodes of an `each`. */
  const read = (list: readonly unknown[], origin: Origin, prefix: string, within: boolean): Step[] =>
    list.flatMap((written, index) => {
      const document = written as Bag;
      const at = { file: origin.file, pointer: `${origin.pointer}/${index}` };
      const { command } = document;
      if (typeof command === 'string' && command.length > MAX_COMMAND_LENGTH) {
        const message = identified(
          `the command has ${command.length} characters, and the limit is ${MAX_COMMAND_LENGTH}: move it to a script`,
          'command-too-long',
          command.length,
          MAX_COMMAND_LENGTH,
        );
        problems.push(problem('input/schema', { file: at.file, pointer: below(at.pointer, 'command') }, message, 'too long'));
        return [];
      }
      const fallback = `${prefix}${index + 1}`;
      const parts = partsOf(document, within || targetOf(document) !== undefined, surroundings, (assumption) =>
        problems.push(problemFinding(assumption, { file: at.file, pointer: below(at.pointer, 'command') })),
      );
      if (!parts) return one(document, at, fallback, within);
      const id = typeof document['id'] === 'string' ? document['id'] : fallback;
      return parts.map((part, turn) => partOf(part, at, parts.length === 1 ? id : `${id}/${turn + 1}`, within, document));
    });

  /** A part of the command of `whole`, which may be a group. All of it is located at that command. */
  function partOf(part: Bag, origin: Origin, id: string, within: boolean, whole: Bag): Step {
    if ('action' in part) return action(part, origin, id, within, whole);
    const field = listField(part);
    const steps = (part[field] as Bag[]).map((inner, index) =>
      partOf(inner, origin, `${id}/${index + 1}`, within || 'each' in part, whole),
    );
    const group = one({ ...part, [field]: [] }, origin, id, within) as Exclude<Step, ActionStep>;
    return { ...group, at: { ...origin, fields: { nodes: 'command', batch: 'command' } }, unwritten: true, steps };
  }

  function one(document: Bag, origin: Origin, fallback: string, within: boolean): Step {
    const id = typeof document['id'] === 'string' ? document['id'] : fallback;
    for (const kind of ['parallel', 'sequence'] as const) {
      if (!(kind in document)) continue;
      const steps = read(document[kind] as unknown[], { file: origin.file, pointer: `${origin.pointer}/${kind}` }, `${id}/`, within);
      return { kind, ...common(document, origin, id), steps };
    }
    if ('each' in document) {
      const each = document['each'] as Bag;
      const step: EachStep = {
        kind: 'each',
        ...common(document, { ...origin, fields: { nodes: each['nodes'] === undefined ? 'each' : 'each/nodes', batch: 'each/batch' } }, id),
        nodes: targetOf(each) ?? { names: [], labels: {} },
        // How many `maxUnavailable` allows is settled with the inventory.
        batch: typeof each['batch'] === 'number' ? each['batch'] : each['maxUnavailable'] === undefined ? 1 : Number.POSITIVE_INFINITY,
        ...(each['maxUnavailable'] !== undefined && { maxUnavailable: each['maxUnavailable'] as number | string }),
        steps: read(document['steps'] as unknown[], { file: origin.file, pointer: `${origin.pointer}/steps` }, `${id}/`, true),
      };
      return step;
    }
    return action(document, origin, id, within);
  }

  /** `whole`: what the document says, where the step is one part of its command. */
  function action(written: Bag, origin: Origin, id: string, within: boolean, whole = written): ActionStep {
    const document = plainCommand(written, within || targetOf(written) !== undefined);
    const name = document['action'] as Action;
    const fields: Record<string, string | Place> = {
      gates: 'gate',
      ...(document !== whole && byCommand(document, whole)),
      ...(name === 'gate' && written['gate'] === undefined && { gate: 'command' }),
    };
    const filled: Record<string, unknown> = { ...document };
    for (const [field, takes] of Object.entries(DEFAULTS)) {
      if (filled[field] !== undefined || defaults[field] === undefined || !takes(name, document)) continue;
      filled[field] = defaults[field];
      fields[field] = { file: defaultsAt.file, pointer: below(defaultsAt.pointer, field) };
    }
    // Of nodes that are not there yet the role is what they get.
    const target = targetOf(name === 'add' ? { ...filled, role: undefined } : filled);
    if (target)
      fields['nodes'] ??= fields['node'] ?? (filled['node'] !== undefined ? 'node' : filled['nodes'] !== undefined ? 'nodes' : 'role');
    const operation = filled['operation'] ?? (name === 'label' ? filled['label'] : name === 'taint' ? filled['taint'] : undefined);
    const effects = typeof written['command'] === 'string' ? parseCommand(written['command']) : undefined;
    const caveats = effects && (name !== 'run' || written['affects'] === undefined) ? commandCaveats(effects) : [];
    const own = effects && writtenCommand(written['command'] as string, effects, filled['command'] === undefined);
    if (own) commands.set(id, { ...own, isDeclared: written['affects'] !== undefined });
    const pods = filled['pods'];
    const keep = <T>(field: string): T | undefined => filled[field] as T | undefined;
    const rollout = keep<NonNullable<ActionStep['rollout']>>('rollout');
    const step: ActionStep = {
      kind: 'action',
      // Written out: what is spread and then added to is of a kind of its own for V8 (11.3), and each later look at it takes a microsecond.
      ...common(filled, { file: origin.file, pointer: origin.pointer, fields }, id),
      action: name,
      ...(target && { nodes: target }),
      ...defined('role', name === 'add' ? canonicalRole(keep<string>('role')) : undefined),
      ...defined('join', keep<NonNullable<ActionStep['join']>>('join')),
      ...defined('batch', keep<number>('batch')),
      ...defined('maxUnavailable', keep<number | string>('maxUnavailable')),
      ...defined('rollout', rollout),
      ...(rollout && platformNamed(rollout.platform).etcdManager && { keepsEtcdMember: true }),
      ...defined('osImage', keep<string>('osImage')),
      ...defined('fault', keep<true>('unplanned')),
      ...defined('mode', keep<'graceful' | 'abrupt'>('mode')),
      ...defined('duration', time(filled, 'duration', origin)),
      ...defined('downtime', time(filled, 'downtime', origin)),
      ...defined('pods', pods === undefined ? undefined : typeof pods === 'string' ? [pods] : (pods as readonly string[])),
      ...defined('replacement', keep<NonNullable<ActionStep['replacement']>>('replacement')),
      ...defined('component', canonicalComponent(keep<string>('component'))),
      ...defined('to', keep<string>('to')),
      ...defined('workload', keep<string>('workload')),
      ...defined('replicas', keep<number>('replicas')),
      ...defined('manifest', keep<string>('manifest')),
      ...defined('set', keep<Readonly<Record<string, unknown>>>('set')),
      ...defined('loadBalancer', keep<string>('loadBalancer')),
      ...defined('member', keep<string>('member')),
      ...defined('operation', operation === undefined ? undefined : typeof operation === 'string' ? operation : JSON.stringify(operation)),
      ...defined('flags', keep<Readonly<Record<string, unknown>>>('flags')),
      ...defined('repeats', keep<boolean>('repeats')),
      ...defined('command', keep<string>('command')),
      ...defined('effects', filled['command'] === undefined ? undefined : effects),
      ...(caveats.length > 0 && { caveats }),
      ...defined('affects', keep<NonNullable<ActionStep['affects']>>('affects')),
      ...defined('continueAfter', time(filled, 'continueAfter', origin)?.likely),
      ...defined('async', keep<boolean>('async')),
      ...(name === 'reboot' && filled['async'] === undefined && isUnawaited(whole) && { unawaited: true as const }),
    };
    return asRestart(step);
  }

  function common(document: Bag, origin: Origin, id: string): Pick<ActionStep, 'id' | 'at' | 'gates' | 'wait' | 'rollback'> {
    const gate = document['gate'];
    return {
      id,
      at: origin,
      gates: gate === undefined ? [] : (Array.isArray(gate) ? (gate as Gate[]) : [gate as Gate]).map((one) => plainGate(one)),
      ...defined('wait', time(document, 'wait', origin)),
      ...defined('rollback', document['rollback'] as string | undefined),
    };
  }

  /** Reports a range whose values are out of order. */
  function time(document: Bag, field: string, origin: Origin): Range | undefined {
    const value = range(document[field] as Parameters<typeof range>[0]);
    if (!value || (value.least <= value.likely && value.likely <= value.most)) return value;
    const message = identified(`${field} must satisfy least <= likely <= most`, 'unordered-range', field);
    problems.push(problem('input/schema', { file: origin.file, pointer: below(origin.pointer, field) }, message, 'out of order'));
    return undefined;
  }

  return { steps: read(documents, at, 'step-', false), problems, commands };
}

/** Whether a command that takes its host down is all that a step says: nothing tells when the host is back. */
const isUnawaited = (written: Bag): boolean =>
  written['action'] === 'run' && ['async', 'duration', 'downtime', 'wait', 'gate'].every((field) => written[field] === undefined);

/** What a command says in the place of fields: they are found there. */
const byCommand = (document: Bag, written: Bag): Record<string, string> => ({
  action: 'command',
  component: 'command',
  operation: 'command',
  ...Object.fromEntries(
    Object.keys(document)
      .filter((field) => field !== 'gate' && document[field] !== written[field])
      .map((field) => [field, 'command']),
  ),
});

/** The nodes that a document names; undefined where it names none. */
function targetOf(document: Bag): NodeTarget | undefined {
  const { node, nodes, role, labels } = document;
  if (typeof node === 'string') return { names: [node] };
  if (typeof nodes === 'string') return { names: [nodes] };
  if (Array.isArray(nodes)) return { names: nodes as string[] };
  const selector = (nodes ?? { role, labels }) as { role?: string; labels?: Record<string, string>; names?: string[] };
  if (selector.role === undefined && selector.labels === undefined && selector.names === undefined) return undefined;
  return { names: selector.names ?? [], ...defined('role', canonicalRole(selector.role)), ...defined('labels', selector.labels) };
}

/** An object of that one field, or an empty one where there is no value. */
function defined<K extends string, T>(key: K, value: T | undefined): { [P in K]?: T } {
  return value === undefined ? {} : ({ [key]: value } as { [P in K]: T });
}
