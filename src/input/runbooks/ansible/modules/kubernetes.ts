/** The kubernetes.core modules, as the equivalent kubectl and helm commands. */
import type { Service } from '../../../../model/inventory.js';
import { MAX_DURATION } from '../../../../model/duration.js';
import { isEqual, jsonOrUndefined } from '../../../../model/values.js';
import { hasUnknown } from '../../../../source/shell.js';
import { isWorkloadKind } from '../../commands/programs/kubectl/objects.js';
import { MERGING_MANAGER } from '../../objects/kubectl.js';
import { documentsIn } from '../../objects/manifests.js';
import type { RunbookStep } from '../../runbook.js';
import { secondsOfRetries } from '../failures/tasks.js';
import { fromYaml } from '../jinja/filters.js';
import { isUnknown, isYes, listOf, type Mapping, mappingOf, textOf } from '../jinja/values.js';
import { report } from '../state.js';
import { type Call, NOTHING, notSimulated, type Outcome } from './call.js';
import { applyManifest, contentOf } from './manifests.js';
import { commandLine, isRetried, runEquivalent, runShell, withoutNulls } from './shell.js';
import { reportDroppedArguments } from './arguments.js';
import { noteFootprint } from '../minor-tasks.js';
import { isNote } from '../../../../kubernetes/annotations.js';

/** The default wait_timeout, from kubernetes.core's plugins/doc_fragments/k8s_wait_options.py. */
const WAIT_SECONDS = 120;

const flag = (name: string, value: unknown): string[] => (value === undefined ? [] : [`--${name}=${listOf(value).map(textOf).join(',')}`]);
const kubectl = (call: Call, ...words: readonly unknown[]): Outcome => runEquivalent(call, commandLine('kubectl', ...words));

interface DescribedObject {
  readonly kind: string;
  readonly words: string[];
  readonly spec: Mapping;
  readonly labels: Mapping;
  readonly annotations: Mapping;
  /** The task merges its name, labels and annotations into the object, and nothing else. */
  readonly hasOnlyMetadata: boolean;
}

function objectOf(args: Mapping): DescribedObject {
  const written = args['definition'] ?? args['resource_definition'];
  const definition = mappingOf(typeof written === 'string' ? fromYaml(written) : written);
  const {
    name,
    namespace,
    label_selectors: selectors,
    field_selectors: fields,
  } = { ...mappingOf(definition['metadata']), ...args } as Mapping;
  // A custom resource may have the name of a built-in kind, as the Node of Longhorn does.
  const [, group] = /^([\w.-]+\.[\w-]+)\//.exec(textOf(args['api_version'] ?? definition['apiVersion'])) ?? [];
  const metadata = mappingOf(definition['metadata']);
  const keys = [...Object.keys(definition), ...Object.keys(metadata)];
  const isMerged = !isYes(args['force']) && !isYes(args['apply']);
  return {
    annotations: mappingOf(metadata['annotations']),
    hasOnlyMetadata: isMerged && keys.every((key) => /^(?:apiVersion|kind|metadata|name|labels|annotations)$/.test(key)),
    kind: [textOf(args['kind'] ?? definition['kind']).toLowerCase(), ...(group ? [group] : [])].join('.'),
    words: [
      ...listOf(name).map(textOf),
      ...flag('namespace', namespace),
      ...flag('selector', selectors),
      ...flag('field-selector', fields),
    ],
    spec: mappingOf(definition['spec']),
    labels: mappingOf(mappingOf(definition['metadata'])['labels']),
  };
}

const DRAIN_SWITCHES = ['force', 'ignore_daemonsets', 'delete_emptydir_data', 'disable_eviction'];
const DRAIN_TIMES = ['terminate_grace_period', 'wait_timeout', 'wait_sleep'];

export function drain(call: Call): Outcome {
  const { name, state = 'drain', delete_options: deleteOptions, pod_selectors: selectors } = call.args();
  if (hasUnknown(textOf(state))) return notSimulated(call, state);
  if (state !== 'drain') return kubectl(call, state, name);
  const options = mappingOf(deleteOptions);
  // See delete_or_evict_pods in kubernetes.core's plugins/modules/k8s_drain.py.
  if (options['wait_timeout'] == null)
    report(
      call.run,
      'warning',
      call.at,
      'without wait_timeout, k8s_drain returns before the pods have terminated; it is simulated as if it waited',
      'set delete_options.wait_timeout',
    );
  const isDropped = (name: string): boolean => (DRAIN_SWITCHES.includes(name) ? isUnknown(options[name]) : !DRAIN_TIMES.includes(name));
  reportDroppedArguments(call, Object.keys(options).filter(isDropped));
  const switches = DRAIN_SWITCHES.filter((option) => isYes(options[option]));
  const flags = [
    ...switches.map((option) => `--${option.replaceAll('_', '-')}`),
    // The module takes zero for no value.
    ...flag('grace-period', textOf(options['terminate_grace_period']) === '0' ? undefined : options['terminate_grace_period']),
    ...flag('pod-selector', selectors),
  ];
  const module = { ...durationField('retriesFor', secondsOfRetries(call)), ...durationField('waitTimeout', options['wait_timeout']) };
  const asModule = (step: RunbookStep): RunbookStep =>
    step.document.action === 'drain' ? { ...step, document: { ...step.document, module } } : step;
  return { steps: kubectl(call, 'drain', name, flags).steps.map(asModule) };
}

/** Nothing for zero, or for an unknown value. */
function durationField(name: string, value: unknown): Record<string, string> {
  const seconds = Math.ceil(Number(textOf(value)));
  return seconds > 0 ? { [name]: `${Math.min(seconds, MAX_DURATION / 1000)}s` } : {};
}

export function scale(call: Call): Outcome {
  const { kind, words } = objectOf(call.args());
  return kubectl(call, 'scale', kind, words, flag('replicas', call.args()['replicas']));
}

const taintsOf = (taints: unknown): string[] =>
  listOf(taints)
    .map(mappingOf)
    .map(({ key, value, effect }) => `${textOf(key)}${value ? `=${textOf(value)}` : ''}${effect ? `:${textOf(effect)}` : ''}`);

export function taint(call: Call): Outcome {
  const { name, taints, state } = call.args();
  return kubectl(
    call,
    'taint',
    'node',
    name,
    taintsOf(taints).map((text) => (state === 'absent' ? `${text}-` : text)),
  );
}

/** The text of what the k8s module applies. */
function manifestOf(call: Call): string {
  const { definition, resource_definition: given = definition, template, src, kind, api_version: apiVersion } = call.args();
  if (typeof given === 'string') return given;
  if (given !== undefined)
    return listOf(given)
      .map((item) => textOf({ apiVersion, kind, ...mappingOf(item) }))
      .join('\n---\n');
  const written = call.run.host(call.host).manifests.get(textOf(src));
  return written ?? contentOf(call, textOf(mappingOf(template)['path'] ?? template ?? src), template !== undefined) ?? '';
}

/** The module patches an existing object, unless it is told to apply or to replace it. */
function verbOf({ apply, force }: Mapping): string[] {
  if (isYes(apply)) return ['apply'];
  return isYes(force) ? ['replace'] : ['apply', '--server-side', '--force-conflicts', `--field-manager=${MERGING_MANAGER}`];
}

/** These arguments change which objects the module edits, or how. */
const UNREAD_ARGUMENTS = ['merge_type', 'label_selectors', 'append_hash', 'generate_name', 'delete_all', 'delete_options'];

/** Whether a manifest gives a Service of the inventory another selector. */
function editsSelector({ kind, metadata, spec }: Mapping, services: readonly Service[]): boolean {
  const { name, namespace } = mappingOf(metadata);
  const { selector } = mappingOf(spec);
  const isNamed = (service: Service): boolean => service.name === name && (namespace ?? service.namespace) === service.namespace;
  return kind === 'Service' && selector !== undefined && services.some((one) => isNamed(one) && !isEqual(one.selector, selector));
}

/** Runs kubectl with the objects of the k8s module as its input. Undefined unless they are known, and the input has what they edit. */
function withManifest(call: Call, verb: readonly string[]): Outcome | undefined {
  const args = call.args();
  const { inventory } = call.run.context;
  if (!inventory || UNREAD_ARGUMENTS.some((name) => name in args)) return undefined;
  const { name, namespace, kind, api_version: apiVersion = 'v1', definition, resource_definition: given = definition } = args;
  const documents = given === undefined || typeof given === 'string' ? documentsIn(manifestOf(call)) : listOf(given);
  const objects = documents
    ?.map(mappingOf)
    .map((one) => ({ apiVersion, kind, ...one, metadata: { name, namespace, ...mappingOf(one['metadata']) } }));
  if (!objects?.length || hasUnknown(textOf(documents))) return undefined;
  if (!inventory.objects?.size && !objects.some((one) => editsSelector(one, inventory.services))) return undefined;
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
  const awaited = isYes(args['wait']) && verb[0] !== 'delete' ? objects.filter((one) => isWorkloadKind(textOf(one.kind))) : [];
  const timeout = `--timeout=${textOf(args['wait_timeout'] ?? WAIT_SECONDS)}s`;
  const outcomes = [
    runEquivalent(call, `${commandLine('kubectl', verb, '-f', '-')} <<< ${commandLine(input)}`),
    ...awaited.map((one) =>
      kubectl(call, 'rollout', 'status', one.kind, one.metadata.name, flag('namespace', one.metadata.namespace), timeout),
    ),
  ];
  return { steps: outcomes.flatMap(({ steps }) => steps) };
}

export function object(call: Call): Outcome {
  const { kind, words, spec, labels, annotations, hasOnlyMetadata } = objectOf(call.args());
  const manifest = call.args()['src'] ?? '-';
  if (call.args()['state'] === 'absent')
    return (!kind && withManifest(call, ['delete'])) || kubectl(call, 'delete', kind ? [kind, ...words] : ['-f', manifest]);
  const controlled = applyManifest(call, manifestOf(call));
  if (controlled) return controlled;
  if (textOf(spec).includes('restartedAt')) return kubectl(call, 'rollout', 'restart', kind, words);
  if (kind === 'node' && Object.keys(spec).join() === 'taints' && listOf(spec['taints']).length > 0)
    return kubectl(call, 'taint', 'node', words, taintsOf(spec['taints']));
  const notes = Object.keys(annotations);
  const hasOnlyNotes = kind === 'node' && notes.every((key) => !hasUnknown(key) && isNote('Node', key));
  if (hasOnlyNotes && Object.keys({ ...spec, ...labels }).length === 0 && notes.length > 0 && hasOnlyMetadata) return NOTHING;
  if (hasOnlyNotes && Object.keys(spec).length === 0 && Object.keys(labels).length > 0)
    return kubectl(
      call,
      'label',
      'node',
      words,
      Object.entries(labels).map(([key, value]) => (value === null ? `${key}-` : `${key}=${textOf(value)}`)),
    );
  if (kind === 'node' && 'unschedulable' in spec) return kubectl(call, isYes(spec['unschedulable']) ? 'cordon' : 'uncordon', words);
  if (isYes(call.args()['wait']) && !['definition', 'resource_definition', 'src', 'template'].some((key) => key in call.args()))
    return info(call);
  if (Object.keys(spec).join() === 'replicas') return kubectl(call, 'scale', kind, words, flag('replicas', spec['replicas']));
  const edited = withManifest(call, verbOf(call.args()));
  if (edited) return edited;
  if (/^(?:|node|deployment|statefulset|daemonset)$/.test(kind)) return kubectl(call, 'apply', '-f', manifest);
  noteFootprint(call, { calls: ['cluster'] });
  return NOTHING;
}

export function jsonPatch(call: Call): Outcome {
  const { kind, words } = objectOf(call.args());
  const [change, other] = listOf(call.args()['patch']).map(mappingOf);
  if (kind === 'node' && change?.['path'] === '/spec/unschedulable' && !other && !isUnknown(change['value']))
    return kubectl(call, isYes(change['value']) ? 'cordon' : 'uncordon', words);
  return kubectl(call, 'patch', kind, words, '--type=json', '-p', textOf(call.args()['patch']));
}

export function exec(call: Call): Outcome {
  const { namespace, pod, command } = call.args();
  return runShell(call, `${commandLine('kubectl', 'exec', flag('namespace', namespace), pod)} -- ${textOf(command)}`);
}

export function helm(call: Call): Outcome {
  const args = call.args();
  const release = args['release_name'] ?? args['name'];
  const namespace = flag('namespace', args['release_namespace'] ?? args['namespace']);
  if ((args['release_state'] ?? args['state']) === 'absent')
    return runEquivalent(call, commandLine('helm', 'uninstall', release, namespace));
  const options = [...namespace, ...flag('version', args['chart_version']), ...(isYes(args['wait']) ? ['--wait'] : [])];
  return runEquivalent(call, commandLine('helm', 'upgrade', '--install', release, args['chart_ref'], options));
}

export function info(call: Call): Outcome {
  const args = call.args();
  const { kind, words } = objectOf(args);
  const { type = kind === 'pod' ? 'Ready' : undefined, status = true } = mappingOf(args['wait_condition']);
  if (isYes(args['wait']) && type !== undefined)
    return kubectl(
      call,
      'wait',
      `--for=condition=${textOf(type)}${isYes(status) ? '' : `=${textOf(status)}`}`,
      kind,
      words.length > 0 ? words : '--all',
      `--timeout=${textOf(args['wait_timeout'] ?? WAIT_SECONDS)}s`,
    );
  if (isYes(args['wait']) && /^(?:deployment|statefulset|daemonset)$/.test(kind))
    return kubectl(call, 'rollout', 'status', kind, words, `--timeout=${textOf(args['wait_timeout'] ?? WAIT_SECONDS)}s`);
  if (!isRetried(call) && kind !== 'node') return NOTHING;
  return runShell(call, commandLine('kubectl', 'get', kind, words, '-o', 'json'), ({ stdout }) => {
    const found = jsonOrUndefined(withoutNulls(stdout));
    return found === undefined ? {} : { failed: false, resources: mappingOf(found)['items'] ?? [found] };
  });
}
