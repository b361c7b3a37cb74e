/** Applies the diff and the suggestion of `fix --fail-on review-first` to a plan for a healthy kubeadm cluster. */
import { unified } from '../../../src/advice/repair/diff.js';
import { filesOf } from '../../procedures/files.js';
import { fixFiles } from '../repair/fix-project.js';

const HOSTS = '[servers]\ncp-[1:3]\n[workers]\nworker-[3:4]\n';

const fixed = (file: string, text: string) =>
  fixFiles({ [file]: text, ...filesOf('kubeadm') }, { 'hosts.ini': HOSTS }, { failOn: 'review-first' });

/** Without edits, the status of `fix` is that of `lint`. */
export function passes(file: string, text: string) {
  const { status, changes } = fixed(file, text);
  return status === 0 && changes.length === 0;
}

export function cure(file: string, text: string) {
  const { proposed, plans, printed } = fixed(file, text);
  const [change] = proposed;
  const added = change ? unified(change).flatMap((line) => (line.kind === '+' ? line.text : [])) : [];
  // With a diff, these are the findings of linting the edited text.
  const { problems } = plans[0]!.after;
  return { isCured: change !== undefined && problems.length === 0, after: change?.after ?? text, added, printed };
}
