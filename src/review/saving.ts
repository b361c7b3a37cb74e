/** What saving the trial changes writes, and what it leaves out. */
import { patchText } from '../advice/repair/diff.js';
import type { Repaired } from '../advice/repair/repair.js';
import { describeWhatIf } from '../advice/repair/what-if.js';
import { escape } from '../model/escape.js';
import { rowsOf } from './proposals.js';
import { opened, type State, withNotice } from './state.js';
import { wrap } from '../report/text/wrap.js';
import { withoutSecrets } from '../source/secrets/find.js';

const masked = ({ subject }: State, text: string): string => withoutSecrets(subject.sources.mask?.(text) ?? text);

function describeUnsaved(state: State, { one, why, changesCluster }: Repaired['unsaved'][number]): string[] {
  const words = describeWhatIf(one);
  const commands = rowsOf(state).find((row) => row.words === words)?.proposal?.commands ?? [];
  const advice = 'Its findings stay. Once the cluster has this change, update the inventory or take a new snapshot.';
  const sentences = [masked(state, `NOT SAVED: ${words}, because ${why}.`), ...(changesCluster ? [advice] : [])];
  return [...sentences.flatMap((text) => wrap(escape(text), state.size.columns)), ...(changesCluster ? commands : [])];
}

const unsavedLines = (state: State): string[] => (state.repaired?.unsaved ?? []).flatMap((one) => describeUnsaved(state, one));

/** Opens the diff of the plan, or else says why nothing can be saved. */
export function savingTrials(state: State): State {
  const { changes = [], steps = [] } = state.repaired ?? {};
  const summary = [
    ...steps.map((id) => `The new step ${id} changes the cluster. The result holds only if you carry it out.`),
    ...unsavedLines(state),
  ];
  if (changes.length > 0)
    return opened(state, { name: 'diff', title: 'Save the changes', ...(summary.length > 0 && { summary }), changes, top: 0, back: 1 })
      .state;
  if (summary.length === 0) return withNotice(state, 'nothing would be written', true).state;
  return opened(state, { name: 'text', title: 'Nothing can be saved', text: summary.map(escape).join('\n'), top: 0 }).state;
}

/** The same changes as a patch. `git apply` skips the comments above it. */
export function trialPatch(state: State): string {
  const comments = unsavedLines(state).map((text) => `# ${escape(text)}\n`);
  return comments.join('') + patchText(state.repaired?.changes ?? []);
}
