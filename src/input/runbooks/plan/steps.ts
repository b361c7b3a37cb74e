import { platformNamed } from '../../../kubernetes/platforms/detect.js';
import { actionsWith, hasTrait } from '../../../model/actions.js';
import type { Deadline } from '../../../model/deadline.js';
import { type Range, range } from '../../../model/duration.js';
import type { Finding } from '../../../model/finding.js';
import type { Origin, Place } from '../../../model/place.js';
import type { Action, ActionStep, NodeTarget, Step, TypedCommand, WrittenCommand } from '../../../model/plan.js';
import { definedFields, fieldOf, isList, omit, pick } from '../../../model/values.js';
import { identified } from '../../../model/wording.js';
import { below, problem, unorderedRange, unusedInput } from '../../read/explain/problem.js';
import { canonicalComponent, canonicalRole } from '../../read/native/spellings.js';
import { soleBalancerCommand } from '../commands/balancers/reading.js';
import { commandCaveats } from '../commands/caveats.js';
import { parseCommand } from '../commands/parse.js';
import { plainCommand, plainGate } from '../commands/run-step.js';
import { writtenCommand } from '../commands/written.js';
import { listField } from '../documents.js';
import { problemFinding } from '../problems.js';
import { partsOf, type Surroundings } from '../run-step.js';
import { asKubeProxyRestart } from './kube-proxy.js';
import type { StepDraft } from '../../../model/step-document.js';
import { gatesOf } from '../groups.js';

/** The actions that stop a host or process, and so inherit the plan's default `mode` (graceful or abrupt). A `run` step does not. */
const STOPPING_ACTIONS = actionsWith('stopsHost', 'restartsProcess');
/** The maximum length of a step's command in characters, which limits the time spent on parsing it. */
const MAX_COMMAND_LENGTH = 10_000;
/** For each field of a plan's `defaults`, a test for whether a step inherits the field. */
const INHERITS_PLAN_DEFAULT: Readonly<Record<string, (action: Action, step: StepDraft) => boolean>> = {
  mode: (action) => STOPPING_ACTIONS.has(action) && action !== 'disconnect',
  duration: (action) => action !== 'gate',
  downtime: (action) => hasTrait(action, 'hostReturns'),
  wait: () => true,
  gate: (action) => action !== 'gate',
  rollback: (action) => !hasTrait(action, 'onlyWaits'),
  batch: (_, step) => 'nodes' in step || 'role' in step,
  maxUnavailable: (_, step) => 'nodes' in step || 'role' in step,
};

/** Converts schema-valid step documents to steps: applies defaults, assigns ids and converts durations to milliseconds. */
export function stepsOf(
  documents: readonly StepDraft[],
  defaults: StepDraft,
  at: Origin,
  defaultsAt: Origin,
  surroundings: Surroundings = {},
): { steps: Step[]; problems: Finding[]; commands: ReadonlyMap<string, WrittenCommand>; typed: ReadonlyMap<string, TypedCommand> } {
  const problems: Finding[] = [];
  const commands = new Map<string, WrittenCommand>();
  const typed = new Map<string, TypedCommand>();
  /** Converts a list of step documents to steps. `inEach`: whether the steps act on the nodes of an enclosing `each` loop. */
  const readSteps = (list: readonly StepDraft[], origin: Origin, prefix: string, inEach: boolean): Step[] =>
    list.flatMap((document, index) => {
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
      problems.push(...rivalTargetProblems(document, at));
      const defaultId = `${prefix}${index + 1}`;
      const nodes = targetOf(document);
      const hasNodes = inEach || nodes !== undefined;
      const parts = partsOf(document, hasNodes, surroundings, (assumption) =>
        problems.push(problemFinding(assumption, { file: at.file, pointer: below(at.pointer, 'command') })),
      );
      const id = document.id ?? defaultId;
      if (document.action === 'run' && typeof command === 'string') {
        const isSplit = parts ?? soleBalancerCommand(parseCommand(command));
        const common = isSplit && commonFields({ ...pick(defaults, ['gate', 'wait']), ...document }, at, id);
        const batch =
          nodes &&
          (document.batch ?? defaults.batch ?? ((document.maxUnavailable ?? defaults.maxUnavailable) === undefined ? undefined : 1));
        const whole = common && ({ kind: 'action', action: 'run', ...common, ...definedFields({ nodes, batch }) } as const);
        const place = { file: at.file, pointer: below(at.pointer, 'command') };
        typed.set(id, { text: command, hasNodes, place, isDeclared: document.affects !== undefined, ...(whole && { whole }) });
      }
      if (!parts) return readStep(document, at, defaultId, inEach);
      return parts.map((part, turn) => readPart(part, at, parts.length === 1 ? id : `${id}/${turn + 1}`, inEach, document));
    });

  /** Reads one action or group that the command of the step `whole` was split into. Its source location is that command. */
  function readPart(part: StepDraft, origin: Origin, id: string, inEach: boolean, whole: StepDraft): Step {
    if ('action' in part) return readAction(part, origin, id, inEach, whole);
    const field = listField(part);
    const steps = part[field]!.map((inner, index) => readPart(inner, origin, `${id}/${index + 1}`, inEach || 'each' in part, whole));
    const group = readStep({ ...part, [field]: [] }, origin, id, inEach) as Exclude<Step, ActionStep>;
    return { ...group, at: { ...origin, fields: { nodes: 'command', batch: 'command' } }, unwritten: true, steps };
  }

  function readStep(document: StepDraft, origin: Origin, defaultId: string, inEach: boolean): Step {
    const id = document.id ?? defaultId;
    for (const kind of ['parallel', 'sequence'] as const) {
      const list = document[kind];
      if (!list) continue;
      const steps = readSteps(list, { file: origin.file, pointer: `${origin.pointer}/${kind}` }, `${id}/`, inEach);
      return { kind, ...commonFields(document, origin, id), steps };
    }
    const { each } = document;
    if (each) {
      const fields = { nodes: each.nodes === undefined ? 'each' : 'each/nodes', batch: 'each/batch' };
      return {
        kind: 'each',
        ...commonFields(document, { ...origin, fields }, id),
        nodes: targetOf(each) ?? { names: [], labels: {} },
        // `withBatchSizes` applies `maxUnavailable` once the inventory is known.
        batch: typeof each.batch === 'number' ? each.batch : each.maxUnavailable === undefined ? 1 : Number.POSITIVE_INFINITY,
        ...(each.maxUnavailable !== undefined && { maxUnavailable: each.maxUnavailable }),
        steps: readSteps(document.steps!, { file: origin.file, pointer: `${origin.pointer}/steps` }, `${id}/`, true),
      };
    }
    return readAction(document, origin, id, inEach);
  }

  /** Converts the document of one action to a step, with defaults. If a command was split into actions, `whole` is the original step. */
  function readAction(written: StepDraft, origin: Origin, id: string, inEach: boolean, whole = written): ActionStep {
    const document = plainCommand(written, inEach || targetOf(written) !== undefined);
    const name = document.action!;
    const fields: Record<string, string | Place> = {
      gates: 'gate',
      ...(document !== whole && locateFieldsAtCommand(document, whole)),
      ...(name === 'gate' && written.gate === undefined && { gate: 'command' }),
    };
    const filled = { ...document };
    for (const [field, takesDefault] of Object.entries(INHERITS_PLAN_DEFAULT)) {
      const value = fieldOf(defaults, field);
      if (fieldOf(filled, field) !== undefined || value === undefined || !takesDefault(name, document)) continue;
      Object.assign(filled, { [field]: value });
      fields[field] = { file: defaultsAt.file, pointer: below(defaultsAt.pointer, field) };
    }
    // In an `add` step, `role` is assigned to the new nodes and selects none.
    const target = targetOf(name === 'add' ? omit(filled, ['role']) : filled);
    if (target) fields.nodes ??= fields.node ?? (filled.node !== undefined ? 'node' : filled.nodes !== undefined ? 'nodes' : 'role');
    const operation = filled.operation ?? (name === 'label' ? filled.label : name === 'taint' ? filled.taint : undefined);
    const effects = typeof written.command === 'string' ? parseCommand(written.command) : undefined;
    const caveats = effects && (name !== 'run' || written.affects === undefined) ? commandCaveats(effects) : [];
    const own = effects && writtenCommand(written.command!, effects, filled.command === undefined);
    if (own) commands.set(id, { ...own, isDeclared: written.affects !== undefined });
    const pods = filled.pods;
    const rollout = filled.rollout;
    const step: ActionStep = {
      kind: 'action',
      // The source location is an object literal: in V8 11.3, an extended spread gets its own hidden class, which slows each access.
      ...commonFields(filled, { file: origin.file, pointer: origin.pointer, fields }, id),
      action: name,
      ...definedFields({
        nodes: target,
        role: name === 'add' ? canonicalRole(filled.role) : undefined,
        join: filled.join,
        batch: filled.batch,
        maxUnavailable: filled.maxUnavailable,
        rollout,
        controller: filled.controller,
        keepsEtcdMember: rollout && platformNamed(rollout.platform).findEtcdManager && true,
        osImage: filled.osImage,
        fault: filled.unplanned,
        mode: filled.mode,
        duration: readRange(filled, 'duration', origin),
        downtime: readRange(filled, 'downtime', origin),
        pods: pods === undefined ? undefined : typeof pods === 'string' ? [pods] : pods,
        replacement: filled.replacement,
        component: canonicalComponent(filled.component),
        to: filled.to,
        workload: filled.workload,
        replicas: filled.replicas,
        manifest: filled.manifest,
        set: filled.set,
        loadBalancer: filled.loadBalancer,
        instance: filled.instance,
        switches: filled.switches,
        member: filled.member,
        operation: operation === undefined ? undefined : typeof operation === 'string' ? operation : JSON.stringify(operation),
        flags: filled.flags,
        repeats: filled.repeats,
        module: filled.module && {
          retriesFor: range(filled.module.retriesFor)?.likely ?? 0,
          ...definedFields({ waitTimeout: range(filled.module.waitTimeout)?.likely }),
        },
        command: filled.command,
        effects: filled.command === undefined ? undefined : effects,
        caveats: caveats.length > 0 ? caveats : undefined,
        affects: filled.affects,
        continueAfter: readRange(filled, 'continueAfter', origin)?.likely,
        deadlines: filled.deadlines?.map(deadlineOf),
        cleansUp: filled.cleansUp,
        apiServer: filled.apiServer,
        until: filled.until,
        onFailure: filled.onFailure,
        async: filled.async,
        delay: range(filled.delay)?.likely,
      }),
      ...(name === 'reboot' && filled.async === undefined && lacksWaitForHost(whole) && { unawaited: true as const }),
    };
    return asKubeProxyRestart(step);
  }

  function commonFields(document: StepDraft, origin: Origin, id: string): Pick<ActionStep, 'id' | 'at' | 'gates' | 'wait' | 'rollback'> {
    return {
      id,
      at: origin,
      gates: gatesOf(document).map(plainGate),
      ...definedFields({ wait: readRange(document, 'wait', origin), rollback: document.rollback }),
    };
  }

  /** Reads a duration range, and reports one whose values are out of order. */
  function readRange(document: StepDraft, field: 'duration' | 'downtime' | 'wait' | 'continueAfter', origin: Origin): Range | undefined {
    const value = range(document[field]);
    const unordered = unorderedRange(value, field, origin);
    problems.push(...unordered);
    return unordered.length === 0 ? value : undefined;
  }

  return { steps: readSteps(documents, at, 'step-', false), problems, commands, typed };
}

function deadlineOf(document: NonNullable<StepDraft['deadlines']>[number], index: number): Deadline {
  const { after, skipsNode } = document;
  return { after: range(after)!.likely, gates: gatesOf(document).map(plainGate), index, ...definedFields({ skipsNode }) };
}

/** Whether a `run` step has no field that tells when its host is back. */
const lacksWaitForHost = (written: StepDraft): boolean =>
  written.action === 'run' && (written.async ?? written.duration ?? written.downtime ?? written.wait ?? written.gate) === undefined;

/** Maps each step field that was inferred from the step's command to `command`, so that findings point at the command. */
const locateFieldsAtCommand = (document: StepDraft, written: StepDraft): Record<string, string> => ({
  action: 'command',
  component: 'command',
  operation: 'command',
  ...Object.fromEntries(
    Object.keys(document)
      .filter((field) => field !== 'gate' && fieldOf(document, field) !== fieldOf(written, field))
      .map((field) => [field, 'command']),
  ),
});

/** Reports a step that selects its nodes in two ways, of which only one would count. The `role` of an `add` step selects none. */
function rivalTargetProblems(document: StepDraft, { file, pointer }: Origin): Finding[] {
  const target = document.each ?? document;
  const fields = document.action === 'add' ? ['node', 'nodes'] : ['node', 'nodes', 'role', 'labels'];
  const [first, second] = fields.filter((field) => fieldOf(target, field) !== undefined);
  if (second === undefined || first === 'role') return [];
  const place = { file, pointer: below(target === document ? pointer : below(pointer, 'each'), second) };
  const message = identified(
    `"${first}" and "${second}" both select the nodes of this step, and only "${first}" is simulated`,
    'step/rival-targets',
    first,
    second,
  );
  return [
    unusedInput('input/plan', place, message, 'not simulated', { doubt: { paths: [file] }, remediation: 'keep one of the two fields' }),
  ];
}

function targetOf({ node, nodes, role, labels }: StepDraft & Pick<NonNullable<StepDraft['each']>, 'labels'>): NodeTarget | undefined {
  if (typeof node === 'string') return { names: [node] };
  if (typeof nodes === 'string') return { names: [nodes] };
  if (isList(nodes)) return { names: nodes };
  const selector = nodes ?? { role, labels, names: undefined };
  if (selector.role === undefined && selector.labels === undefined && selector.names === undefined) return undefined;
  return { names: selector.names ?? [], ...definedFields({ role: canonicalRole(selector.role), labels: selector.labels }) };
}
