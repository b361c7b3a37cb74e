/** `kubectl annotate`, and a patch that does the same. */
import { isNote } from '../../../../../kubernetes/annotations.js';
import { isRecord, jsonOrUndefined } from '../../../../../model/values.js';
import { hasUnknown } from '../../../../../source/shell.js';
import type { Arguments } from '../../flags.js';
import { INERT, QUICK_CHANGE, type Reading, type Subcommand, tagged, toggling } from '../../program.js';
import { isWorkloadKind, objectsOf } from './objects.js';
import { annotationToggles } from './pauses.js';

/** Annotations of controllers that only pause automation, or are notes. */
const INERT_ANNOTATION = /\/(?:scale-down-disabled|do-not-disrupt|skip-remediation|kured-node-lock|change-cause|description)=/;

const isChange = (operand: string): boolean => /=|-$/.test(operand);

function areNotes(keys: readonly string[], objects: readonly string[]): boolean {
  const { kinds } = objectsOf(objects);
  return kinds.length > 0 && keys.every((key) => !hasUnknown(key) && kinds.every((kind) => isNote(kind, key)));
}

export const annotate: Subcommand = {
  irrelevant: 'overwrite all l|selector=',
  read(args) {
    const { operands } = args;
    const sets = (annotation: RegExp): boolean => operands.some((operand) => annotation.test(operand));
    const changes = operands.filter(isChange);
    const objects = operands.filter((operand) => !isChange(operand));
    // An unknown operand behind the first name may be a further annotation.
    const hasUnknownChange = objects.slice(objects[0]?.includes('/') ? 1 : 2).some(hasUnknown);
    const isHarmless = (change: string): boolean => INERT_ANNOTATION.test(change) || areNotes([change.replace(/=.*|-$/s, '')], objects);
    const isInert = changes.length > 0 && !hasUnknownChange && changes.every(isHarmless);
    const reading = isInert ? INERT : { ...QUICK_CHANGE, description: 'changes annotations' };
    return tagged(toggling({ ...reading, keepsWorkloads: true }, annotationToggles(changes, args)), {
      'pauses-scale-down': sets(/\/(?:scale-down-disabled|do-not-disrupt)=true$/),
      'pauses-remediation': sets(/\/(?:skip-remediation|paused)=/),
      'pauses-kured': sets(/\/kured-node-lock=/),
    });
  },
};

const onlyField = (value: unknown, name: string): unknown =>
  isRecord(value) && Object.keys(value).join() === name ? value[name] : undefined;

/** Undefined unless a merge patch or a JSON patch only sets or removes annotations. A pointer has `~1` for a slash (RFC 6901). */
function patchedKeys(patch: unknown): string[] | undefined {
  const annotations = onlyField(onlyField(patch, 'metadata'), 'annotations');
  if (!Array.isArray(patch)) return isRecord(annotations) ? Object.keys(annotations) : undefined;
  const keys = patch.map((operation: unknown) => {
    const isSimple = isRecord(operation) && /^(?:add|replace|remove)$/.test(String(operation['op']));
    return isSimple ? /^\/metadata\/annotations\/(.+)$/.exec(String(operation['path']))?.[1]?.replace('~1', '/') : undefined;
  });
  return keys.every((key) => key !== undefined) ? keys : undefined;
}

/** Undefined unless the patch only changes notes. */
export function patchOfAnnotations({ operands, value }: Arguments): Reading | undefined {
  const keys = patchedKeys(jsonOrUndefined(value('patch') ?? ''));
  return keys && areNotes(keys, operands) ? { ...INERT, keepsWorkloads: true } : undefined;
}

/** A Service selects pods, and never their controller. So a further label of a workload, under the team's own prefix, is a note too. */
export function addsNotesToWorkloads(changes: readonly string[], objects: readonly string[]): boolean {
  const keys = changes.map((change) => /^([^/=]+\/[^=]+)=/.exec(change)?.[1]);
  const areAdded = keys.length > 0 && keys.every((key) => key !== undefined);
  return areAdded && objectsOf(objects).kinds.every(isWorkloadKind) && areNotes(keys as string[], objects);
}
