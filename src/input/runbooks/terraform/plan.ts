/** The resource changes of `terraform show -json PLAN` (hashicorp/terraform `website/docs/internals/json-format.mdx`). */
import { firstOf } from '../../../model/list.js';
import { isRecord, type Json, listAt, textAt, textsAt, valueAt } from '../../../model/values.js';
import type { Input } from '../../read/fragment.js';
import { parseJson } from '../../../source/json/parse.js';
import { isTerraformJson, maskTerraformJson } from '../../../source/terraform.js';
import { type FileSpan, RunbookError } from '../runbook.js';
import { changedPaths, isMarked, withoutMarked } from './values.js';

export interface ResourceChange {
  readonly address: string;
  readonly type: string;
  /** Its address in the file. */
  readonly at: FileSpan;
  /** In order. Empty if the resource stays as it is. */
  readonly actions: readonly ('create' | 'update' | 'delete')[];
  /** Neither has the sensitive values, so that no message can repeat one. */
  readonly before: unknown;
  readonly after: unknown;
  /** The attributes of an update that change, as paths through nested blocks. */
  readonly changed: readonly string[];
  /** Whether `after` lacks a part of an attribute, because it is sensitive or known only after the apply. */
  readonly isUnknown: (path: string) => boolean;
  /** The resources that it depends on according to the state, as addresses without instance keys. */
  readonly dependsOn: readonly string[];
  /** What forces a replacement, as a noun phrase, if the plan says so. */
  readonly forcedBy?: string | undefined;
  /** When the plan was made, in RFC 3339. */
  readonly plannedAt?: string | undefined;
}

/** As in `aws_instance.a is replaced`. */
export const passive = ({ actions }: ResourceChange): string => (actions.length > 1 ? 'is replaced' : `is ${actions[0]}d`);

/** Whether a text is meant to be a plan, as opposed to a state or a log. */
export const isPlanJson = (text: string): boolean => isTerraformJson(text) && /"(?:resource_changes|planned_values)"\s*:/.test(text);

/** `forget` removes a resource from the state and leaves it running. */
const ACTIONS = /^(?:no-op|read|create|update|delete|forget|create,(?:delete|forget)|(?:delete|forget),create)$/;
const HOW = 'save the output of terraform show -json PLAN';
/** The lines that the wrapper of hashicorp/setup-terraform prints around the output. */
const WRAPPER_LINE = /^(?:\[command\]|::(?:debug|set-output)\b)/m;
const WRAPPED = 'the wrapper of the GitHub action setup-terraform has added lines to this plan: set terraform_wrapper: false';

const REPLACEMENT_REASONS: ReadonlyMap<unknown, string> = new Map([
  ['replace_because_tainted', 'its tainted state'],
  ['replace_by_request', 'the option -replace'],
  ['replace_by_triggers', 'replace_triggered_by'],
]);

/** A path is cut down to the names of the schema, which stand first or after the index of a block. The key of a map is the user's text. */
function explainReplacement(entry: unknown): string | undefined {
  const isName = (key: unknown, index: number, keys: readonly unknown[]): boolean =>
    typeof key === 'string' && /^\w+$/.test(key) && (index === 0 || typeof keys[index - 1] === 'number');
  const paths = listAt(entry, 'change.replace_paths').flatMap((path) => [path].flat().filter(isName).join('.') || []);
  return paths.length > 0 ? `the change of ${firstOf([...new Set(paths)], 5)}` : REPLACEMENT_REASONS.get(textAt(entry, 'action_reason'));
}

/** The changes of managed resources. Throws a `RunbookError` if the text is not a complete plan. */
export function readChanges({ file, text }: Input): ResourceChange[] {
  const { source, documents, problems } = parseJson(file, text);
  const spanOf = (pointer: string): FileSpan => ({ file, ...source.locate(pointer) });
  const refuse = (pointer: string, message: string): never => {
    const { start } = spanOf(pointer);
    throw new RunbookError({ file, start, end: start + 1 }, message);
  };
  if (problems[0]) throw new RunbookError({ file, ...problems[0].span }, WRAPPER_LINE.test(text) ? WRAPPED : problems[0].message);
  const [plan] = documents;
  if (valueAt(plan, '@module') !== undefined) refuse('/0', `this is the log of terraform plan -json: ${HOW}`);
  if (documents.length > 1) refuse('/1', 'a file may contain only one Terraform plan');
  const entries = valueAt(plan, 'resource_changes') ?? (valueAt(plan, 'planned_values') === undefined ? undefined : []);
  if (entries === undefined) refuse('/0', `this has no resource_changes, so it may be a Terraform state and not a plan: ${HOW}`);
  if (!/^[01]\./.test(String(valueAt(plan, 'format_version') ?? '1.0')))
    refuse('/0/format_version', 'only format_version 0.x and 1.x are supported');
  if (valueAt(plan, 'errored') === true) refuse('/0/errored', 'Terraform failed to make this plan, so it is incomplete');
  if (!Array.isArray(entries)) return refuse('/0/resource_changes', 'resource_changes must be a list');

  const dependencies = new Map(storedResources(valueAt(plan, 'prior_state.values.root_module')));
  const changes = entries.flatMap((entry: unknown, index): ResourceChange[] => {
    const pointer = `/0/resource_changes/${index}`;
    const required = (field: string): string =>
      textAt(entry, field) ?? refuse(`${pointer}/${field}`, `a resource change must have a string in ${field}`);
    const [address, type] = [required('address'), required('type')];
    const written = listAt(entry, 'change.actions');
    if (!ACTIONS.test(written.join()))
      refuse(`${pointer}/change/actions`, 'change.actions must be a list such as ["update"] or ["delete", "create"]');
    const actions = written.filter((action) => action === 'create' || action === 'update' || action === 'delete');
    const change = valueAt(entry, 'change') as Json;
    for (const [side, needs] of [
      ['before', /update|delete/],
      ['after', /create|update/],
    ] as const)
      if (needs.test(actions.join()) && !isRecord(change[side])) refuse(`${pointer}/change/${side}`, `change.${side} must be an object`);
    if (textAt(entry, 'mode') === 'data') return [];
    return [
      {
        address,
        type,
        at: spanOf(`${pointer}/address`),
        actions,
        before: withoutMarked(change['before'], change['before_sensitive']),
        after: withoutMarked(change['after'], change['after_sensitive']),
        changed: actions.includes('update') ? changedPaths(change['before'], change['after'], change['after_unknown']) : [],
        isUnknown: (path) => isMarked(change['after_unknown'], path) || isMarked(change['after_sensitive'], path),
        dependsOn: dependencies.get(address) ?? [],
        forcedBy: actions.length > 1 ? explainReplacement(entry) : undefined,
        plannedAt: textAt(plan, 'timestamp'),
      },
    ];
  });
  // An action, which can stop a machine, counts as a new resource (hashicorp/terraform `internal/command/jsonplan/action_invocations.go`).
  const invocations = listAt(plan, 'action_invocations').map(
    (entry, index): ResourceChange => ({
      address: textAt(entry, 'address') ?? 'action',
      type: `action.${textAt(entry, 'type')}`,
      at: spanOf(`/0/action_invocations/${index}/address`),
      actions: ['create'],
      before: undefined,
      after: undefined,
      changed: [],
      isUnknown: () => true,
      dependsOn: [],
    }),
  );
  return [...changes, ...invocations];
}

const storedResources = (module: unknown): (readonly [string | undefined, readonly string[]])[] => [
  ...listAt(module, 'resources').map((resource) => [textAt(resource, 'address'), textsAt(resource, 'depends_on')] as const),
  ...listAt(module, 'child_modules').flatMap(storedResources),
];

/** The text of a plan or a state as reports may quote it. The versions that it does not mark as sensitive stay visible. */
export function quotableText(text: string): string {
  const [plan] = parseJson('', text).documents;
  const values = listAt(plan, 'resource_changes').flatMap((entry) =>
    ['before', 'after'].map((side) => withoutMarked(valueAt(entry, `change.${side}`), valueAt(entry, `change.${side}_sensitive`))),
  );
  const stored = (module: unknown): unknown[] => [
    ...listAt(module, 'resources').map((resource) => withoutMarked(valueAt(resource, 'values'), valueAt(resource, 'sensitive_values'))),
    ...listAt(module, 'child_modules').flatMap(stored),
  ];
  const versions = JSON.stringify([values, stored(valueAt(plan, 'values.root_module'))]).match(/(?<=version":")v?\d+\.\d+[\w.+-]*(?=")/g);
  return maskTerraformJson(text, new Set(versions));
}
