/** Places in a runbook that ask a provider or a controller for an upgrade. What they do is decided once all other steps are known. */
import { memoize } from '../../../model/memoize.js';
import type { FileSpan, RunbookStep } from '../../runbook.js';
import { addInstruction, frameOf, type Outline } from '../outline.js';
import { DISRUPTION } from '../prose/vocabulary.js';
import type { Session } from '../session.js';

export interface UpgradeRequest {
  readonly at: FileSpan;
  /** `cluster` is the control plane and then every node. */
  readonly scope: 'cluster' | 'control-plane' | 'nodes';
  /** It changes a declared version, and does not just say to upgrade. */
  readonly isEdit: boolean;
  readonly isHeading?: boolean;
  readonly version?: string | undefined;
  /** The manifest of the repository that declares the version. */
  readonly file?: string | undefined;
}

/** By the steps that hold their places. */
export const requestsOf = memoize((_: Session) => new Map<RunbookStep, UpgradeRequest>());

/** A request among the steps for one node would end the loop over the nodes. */
function isInLoop(outline: Outline): boolean {
  const { scope } = frameOf(outline);
  return scope !== undefined && outline.instructions.slice(-50).some((earlier) => earlier.scope === scope && DISRUPTION.test(earlier.text));
}

export function requestUpgrade(outline: Outline, request: UpgradeRequest): void {
  if (isInLoop(outline)) return;
  const { at } = request;
  const holdPlace = (): RunbookStep[] => {
    const step = { at, document: { action: 'wait', duration: '0s' } };
    requestsOf(outline.session).set(step, request);
    return [step];
  };
  addInstruction(outline, { text: '', at }, holdPlace, { scope: undefined, host: undefined, together: undefined, numbers: [] });
}
