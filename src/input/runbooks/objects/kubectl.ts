/** Reads a kubectl command as a request to edit objects. Flags follow `kubectl SUBCOMMAND --help` of 1.34. */
import { kindNamed } from '../../../kubernetes/dependencies/object-name.js';
import type { Call } from '../../../model/effects.js';
import { lookUp } from '../../../model/values.js';
import { hasUnknown } from '../../../source/shell.js';
import { type Arguments, parseArguments } from '../commands/flags.js';
import { declaredFlags } from '../commands/program.js';
import { traitsOf } from '../commands/programs.js';
import { usualSpelling } from '../commands/programs/kubectl/options.js';
import { KUBECTL_FLAGS } from '../commands/programs/kubectl/kubectl.js';
import { objectsOf } from '../commands/programs/kubectl/objects.js';
import { patchChange, patchesOnlySelector, pauseChange, selectorChange, setChange } from './changes.js';
import { createdManifest } from './generated.js';
import { type ManifestSource, manifestsAt, kustomizedAt, documentsIn, textOfFile } from './manifests.js';
import { type EditRequest, KUBECTL_MANAGER, type ManifestVerb, type NamedObject } from './request.js';

/** A field manager that owns no field yet, so that its server-side apply removes none. It stands for the merge of Ansible's k8s module. */
export const MERGING_MANAGER = 'kubernetes.core';

const FILE_FLAGS = 'f|filename= k|kustomize= R|recursive wait timeout=';

/** A command with any other flag, such as `--prune`, `--selector` or `--force`, is not read. */
const FLAGS: Readonly<Record<string, string>> = {
  apply: `${FILE_FLAGS} server-side force-conflicts validate record`,
  create: `${FILE_FLAGS} save-config validate record`,
  replace: `${FILE_FLAGS} save-config validate`,
  delete: `${FILE_FLAGS} ignore-not-found grace-period= now cascade`,
  patch: 'p|patch= patch-file= type= record',
  set: 'c|containers= e|env= limits= requests= record',
  'set selector': 'record',
  'rollout pause': '',
  'rollout resume': '',
  'rollout undo': '',
};

/** Other mechanisms simulate the deletion of other kinds by name. */
const POLICY_KINDS = /^(?:pdb|hpa|(?:poddisruptionbudget|horizontalpodautoscaler|\w+webhookconfiguration)s?)(?:\.|$)/i;

const flagsOf = (subcommand: string): string | undefined => lookUp(FLAGS, subcommand) ?? lookUp(FLAGS, subcommand.split(' ')[0]!);

export const isEditingCall = ({ program, subcommand = '' }: Call): boolean =>
  traitsOf(program).isKubectl === true && flagsOf(subcommand) !== undefined;

function manifestRequest(verb: ManifestVerb, { all, value, has }: Arguments, source: ManifestSource): EditRequest | undefined {
  const folder = value('kustomize');
  const paths = all('filename').flatMap((names) => names.split(','));
  const manifests = folder === undefined ? manifestsAt(paths, has('recursive'), source) : kustomizedAt(folder, source);
  if (!manifests?.length) return undefined;
  const request = { verb, namespace: value('namespace'), manifests };
  const manager = value('field-manager') ?? KUBECTL_MANAGER;
  if (verb === 'apply' && manager === MERGING_MANAGER) return { ...request, verb: 'merge' };
  const forcesConflicts = has('force-conflicts');
  // kubectl refuses `--force-conflicts` without `--server-side`.
  if (!has('server-side')) return forcesConflicts ? undefined : request;
  return hasUnknown(manager) ? undefined : { ...request, serverSide: { manager, forcesConflicts } };
}

/** `kubectl create poddisruptionbudget`, with a selector of equalities. */
function budgetRequest(words: readonly string[]): EditRequest | undefined {
  const created = createdManifest(words, () => undefined);
  return created && { verb: 'create', namespace: created.args.value('namespace'), manifests: [created.manifest] };
}

const isService = ({ kind }: NamedObject): boolean => kindNamed(kind) === 'Service';

function patchRequest(named: readonly NamedObject[], { value }: Arguments, source: ManifestSource): EditRequest | undefined {
  const file = value('patch-file');
  const [body] = documentsIn(file === undefined ? value('patch') : textOfFile(file, source)) ?? [];
  const change = patchChange(body, value('type') ?? 'strategic');
  const isOfSelector = named.every(isService) && patchesOnlySelector(body);
  return change && { verb: 'patch', namespace: value('namespace'), named, change, isOfSelector };
}

/** The last operand of `kubectl set selector` is the selector, and all others name objects. */
function selectorRequest(operands: readonly string[], namespace: string | undefined): EditRequest | undefined {
  const { named } = objectsOf(operands.slice(0, -1));
  const change = named.length > 0 && named.every(isService) ? selectorChange(operands.at(-1)!) : undefined;
  return change && { verb: 'patch', namespace, named, change, isOfSelector: true };
}

/** `words` are the arguments of kubectl. Undefined unless all of the command is understood. */
export function editRequestOf(call: Call, words: readonly string[], source: ManifestSource): EditRequest | undefined {
  const [verb = '', subcommand = ''] = call.subcommand!.split(' ');
  if (verb === 'create' && subcommand !== '') return call.policy && budgetRequest(words);
  const args = parseArguments(usualSpelling(words), `${declaredFlags(KUBECTL_FLAGS)} ${flagsOf(call.subcommand!)}`);
  const namespace = args.value('namespace');
  const operands = args.operands.slice(subcommand === '' ? 1 : 2);
  if (args.unknown.length > 0 || [...operands, ...args.all('namespace', 'env', 'limits', 'requests')].some(hasUnknown)) return undefined;
  if (subcommand === 'selector') return selectorRequest(operands, namespace);
  const isOrphaning = /^(?:orphan|false)$/.test(args.value('cascade') ?? '');
  if (args.has('filename', 'kustomize'))
    return operands.length > 0 || isOrphaning ? undefined : manifestRequest(verb as ManifestVerb, args, source);
  const assignments = operands.filter((word) => /=|-$/.test(word));
  const { named } = objectsOf(operands.filter((word) => !assignments.includes(word)));
  if (named.length === 0) return undefined;
  if (isOrphaning) return { verb: 'orphan', namespace, named };
  if (verb === 'rollout' && subcommand === 'undo') return { verb: subcommand, namespace, named };
  if (verb === 'rollout') return { verb: 'patch', namespace, named, change: pauseChange(subcommand === 'pause') };
  if (verb === 'delete') return named.every(({ kind }) => POLICY_KINDS.test(kind)) ? { verb, namespace, named } : undefined;
  if (verb === 'patch') return patchRequest(named, args, source);
  const change = setChange(subcommand, assignments, args);
  return change && { verb: 'patch', namespace, named, change };
}
