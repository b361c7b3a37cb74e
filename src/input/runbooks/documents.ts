/** Runbook steps as the documents of a ChangePlan. */
import { namesInventedObject } from '../../model/assumed-cluster.js';
import { PATCHING, withoutCommand } from '../../model/stand-ins.js';
import { simulatedCommand } from '../../kubernetes/platforms/stand-ins.js';
import { showUnknown } from '../../source/shell.js';
import { namedNodes } from './groups.js';
import type { FileSpan, RunbookStep } from './runbook.js';
import type { StepDocument } from '../../model/step-document.js';
import type { StepDraft } from '../../model/step-document.js';
import { isRecord } from '../../model/values.js';

/** For steps whose action is known only at run time, such as those in the user's text. The schema checks them with the rest of the plan. */
export const declaredSteps = (values: readonly unknown[]): StepDocument[] =>
  values.filter((value): value is StepDocument => isRecord(value));

/** The field under which a group lists its steps. */
export const listField = ({ parallel, sequence }: StepDraft): 'parallel' | 'sequence' | 'steps' =>
  parallel ? 'parallel' : sequence ? 'sequence' : 'steps';

/** Says what a step does and not where it stands, so that findings keep their fingerprints when lines move. */
function defaultId({ document, steps }: RunbookStep): string {
  if (steps) return 'each' in document ? 'each' : listField(document);
  const { action, component, workload, command } = document;
  const nodes = namedNodes(document);
  const program =
    typeof command === 'string'
      ? simulatedCommand(command)
          .split(' ')
          .find((word) => !word.includes('='))
      : undefined;
  const isOnNamedNode = nodes.length === 1 && !namesInventedObject(nodes[0]!);
  const parts = [action, component ?? workload ?? program, isOnNamedNode && nodes[0]].filter((part) => typeof part === 'string');
  return (
    parts
      .map((part) =>
        part
          .split('/')
          .at(-1)!
          .replaceAll(/[^\w.-]/g, ''),
      )
      .filter(Boolean)
      .join('-') || 'step'
  );
}

/** Gives every step a unique id, and spells out unknown values. */
export function withIds(steps: readonly RunbookStep[], used = new Map<string, number>()): RunbookStep[] {
  return steps.map((step) => {
    const { id: given, ...fields } = JSON.parse(showUnknown(JSON.stringify(step.document))) as StepDocument;
    const base = typeof given === 'string' && given !== '' ? given : defaultId(step);
    let id = base;
    while (used.has(id)) {
      used.set(base, used.get(base)! + 1);
      id = `${base}.${used.get(base)}`;
    }
    used.set(id, 1);
    if (base !== given && fields.command === withoutCommand(PATCHING.work)) id = id.replace(PATCHING.releasedId, PATCHING.id);
    return { ...step, document: { id, ...fields }, ...(step.steps && { steps: withIds(step.steps, used) }) };
  });
}

export const documentsOf = (steps: readonly RunbookStep[]): StepDocument[] =>
  steps.map(({ document, steps: inner }) => (inner ? { ...document, [listField(document)]: documentsOf(inner) } : document));

/** The reverse of `documentsOf`, for steps that all stand at one place. */
export function stepOf(document: StepDocument, at: FileSpan): RunbookStep {
  const field = listField(document);
  const inner = document[field];
  return inner ? { at, document: { ...document, [field]: [] }, steps: inner.map((one) => stepOf(one, at)) } : { at, document };
}
