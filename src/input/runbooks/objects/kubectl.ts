/** Reads a kubectl command as a request to edit objects. Flags follow `kubectl SUBCOMMAND --help` of 1.34. */
import { mergePatched } from '../../../kubernetes/patch.js';
import type { Call } from '../../../model/effects.js';
import { hasUnknown } from '../../../source/shell.js';
import { type Arguments, parseArguments } from '../commands/flags.js';
import { declaredFlags } from '../commands/program.js';
import { traitsOf } from '../commands/programs.js';
import { KUBECTL_FLAGS } from '../commands/programs/kubectl/kubectl.js';
import { objectsOf } from '../commands/programs/kubectl/objects.js';
import { type ObjectChange, patchChange, setChange } from './changes.js';
import { type ManifestSource, manifestsAt, kustomizedAt, documentsIn, textOfFile } from './manifests.js';
import type { ManifestVerb, EditRequest } from './request.js';

/** A field manager that owns no field yet, so that its server-side apply removes none. It stands for the merge of Ansible's k8s module. */
export const MERGING_MANAGER = 'kubernetes.core';

const FILE_FLAGS = 'f|filename= k|kustomize= R|recursive wait timeout=';

/** A command with any other flag, such as `--prune`, `--selector` or `--force`, is not read. */
const FLAGS: Readonly<Record<string, string>> = {
  apply: `${FILE_FLAGS} server-side force-conflicts validate record`,
  create: `${FILE_FLAGS} save-config validate record`,
  replace: `${FILE_FLAGS} save-config validate`,
  delete: `${FILE_FLAGS} ignore-not-found grace-period= now`,
  patch: 'p|patch= patch-file= type= record',
  set: 'c|containers= e|env= limits= requests= record',
};

/** Other mechanisms simulate the deletion of other kinds by name. */
const POLICY_KINDS = /^(?:pdb|hpa|(?:poddisruptionbudget|horizontalpodautoscaler|\w+webhookconfiguration)s?)(?:\.|$)/i;

export const isEditingCall = ({ program, subcommand = '' }: Call): boolean =>
  traitsOf(program).isKubectl === true && Object.hasOwn(FLAGS, subcommand.split(' ')[0]!);

function manifestRequest(verb: ManifestVerb, { all, value, has }: Arguments, source: ManifestSource): EditRequest | undefined {
  const folder = value('kustomize');
  const paths = all('filename').flatMap((names) => names.split(','));
  const manifests = folder === undefined ? manifestsAt(paths, has('recursive'), source) : kustomizedAt(folder, source);
  if (!manifests?.length) return undefined;
  const merges = verb === 'apply' && value('field-manager') === MERGING_MANAGER;
  return { verb: merges ? 'merge' : verb, namespace: value('namespace'), manifests };
}

/** `kubectl create poddisruptionbudget`, with a selector of equalities. */
function budgetRequest({ policy }: Call): EditRequest | undefined {
  if (policy?.kind !== 'budget' || !/^(?:[\w./-]+=[\w.-]*(?:,|$))+$/.test(policy.selector ?? '')) return undefined;
  const matchLabels = Object.fromEntries(policy.selector!.split(',').map((pair) => pair.split('=')));
  const spec = mergePatched({ selector: { matchLabels } }, policy.limits);
  const manifest = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: policy.name }, spec };
  return { verb: 'create', namespace: policy.namespace, manifests: [manifest] };
}

function patchOf({ value }: Arguments, source: ManifestSource): ObjectChange | undefined {
  const file = value('patch-file');
  const [body] = documentsIn(file === undefined ? value('patch') : textOfFile(file, source)) ?? [];
  return patchChange(body, value('type') ?? 'strategic');
}

/** `words` are the arguments of kubectl. Undefined unless all of the command is understood. */
export function editRequestOf(call: Call, words: readonly string[], source: ManifestSource): EditRequest | undefined {
  const [verb = '', subcommand = ''] = call.subcommand!.split(' ');
  if (verb === 'create' && subcommand !== '') return words.some(hasUnknown) ? undefined : budgetRequest(call);
  const args = parseArguments(words, `${declaredFlags(KUBECTL_FLAGS)} ${FLAGS[verb]}`);
  const namespace = args.value('namespace');
  const operands = args.operands.slice(subcommand === '' ? 1 : 2);
  if (args.unknown.length > 0 || [...operands, ...args.all('namespace', 'env', 'limits', 'requests')].some(hasUnknown)) return undefined;
  if (args.has('filename', 'kustomize')) return operands.length > 0 ? undefined : manifestRequest(verb as ManifestVerb, args, source);
  const assignments = operands.filter((word) => /=|-$/.test(word));
  const { named } = objectsOf(operands.filter((word) => !assignments.includes(word)));
  if (named.length === 0) return undefined;
  if (verb === 'delete') return named.every(({ kind }) => POLICY_KINDS.test(kind)) ? { verb, namespace, named } : undefined;
  const change = verb === 'patch' ? patchOf(args, source) : setChange(subcommand, assignments, args);
  return change && { verb: 'patch', namespace, named, change };
}
